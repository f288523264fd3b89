//! `/desk/books/samples`: asks before all sample books are archived, and brings them back.

use super::archive::Action;
use super::refusal;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use desk::access::{Administrator, AdministratorForm};
use desk::page::{DeskFrame, Notice, Section, frame};
use serde::Deserialize;
use serve::input::parse_pairs;
use shop::Shop;
use shop::people::staff_sessions::OperatorSession;
use web::failure::PageRefusal;
use web::page::{Frame, private_page, see_other, status_of};
use web::visitor;
use wire::item::{BookSelection, SampleCounts};

#[derive(Template)]
#[template(path = "pages/desk/samples.html")]
struct SamplesPage {
    frame: Frame,
    desk: DeskFrame,
    notice: Option<Notice>,
    samples: SampleCounts,
}

impl SamplesPage {
    fn state(&self) -> String {
        let texts = self.frame.texts.desk_books();
        match self.samples {
            SampleCounts { on_sale: 0, archived: 0 } => texts.no_samples().into(),
            SampleCounts { on_sale: 0, archived } => texts.samples_archived().format(archived),
            SampleCounts { on_sale, .. } => texts.samples_on_sale().format(on_sale),
        }
    }

    fn confirmation(&self) -> String {
        self.frame.texts.desk_books().confirm_samples().format(self.samples.on_sale)
    }
}

#[derive(Deserialize)]
struct SamplesQuery {
    done: Option<Action>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SamplesForm {
    what: Action,
}

pub(crate) async fn show(
    Administrator(session): Administrator,
    shop: Data<Shop>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let query: SamplesQuery = parse_pairs(request.query_string().as_bytes())?;
    let texts = visitor::texts(&request).desk_books();
    let notice = query.done.map(|action| match action {
        Action::Archive => Notice::done(texts.samples_removed()),
        Action::BringBack => Notice::done(texts.samples_back()),
    });
    render(&shop, &request, &session, StatusCode::OK, notice).await
}

pub(crate) async fn change(
    shop: Data<Shop>,
    request: HttpRequest,
    AdministratorForm(session, form): AdministratorForm<SamplesForm>,
) -> Result<HttpResponse, PageRefusal> {
    match shop.stock.inventory.set_archived(BookSelection::Samples, form.what.archives(), session.who()).await {
        Ok(_) => {
            shop.pages.recount_samples().await;
            Ok(see_other(&format!("/desk/books/samples?done={}", form.what.name())))
        }
        Err(problem) => {
            let notice = Notice::refusal(refusal(visitor::texts(&request), &problem));
            render(&shop, &request, &session, status_of(&problem), Some(notice)).await
        }
    }
}

async fn render(
    shop: &Shop,
    request: &HttpRequest,
    session: &OperatorSession,
    status: StatusCode,
    notice: Option<Notice>,
) -> Result<HttpResponse, PageRefusal> {
    let page = SamplesPage {
        frame: frame(request, visitor::texts(request).desk_books().samples()),
        desk: DeskFrame::new(shop, session, Section::Books),
        notice,
        samples: shop.stock.inventory.count_samples().await?,
    };
    Ok(private_page(status, &page))
}
