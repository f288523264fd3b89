//! `/desk/settings/checklist`, which has the checklist also while Today does not show it.

use super::store_failure;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use desk::access::{Administrator, AdministratorForm};
use desk::page::{DeskFrame, Section, frame};
use desk::setup::Checklist;
use domain::Problem;
use serde::Deserialize;
use settings::SaveError;
use settings::checklist::Mark;
use shop::Shop;
use shop::admin::checklist_marks::set_mark;
use web::failure::PageRefusal;
use web::page::{Frame, private_page, see_other};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/desk/checklist.html")]
struct ChecklistPage {
    frame: Frame,
    desk: DeskFrame,
    checklist: Checklist,
}

/// A button of the checklist. It has the name of a [`Mark`] in `set` or in `unset`.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct MarkForm {
    set: Option<String>,
    unset: Option<String>,
    /// The address of the page with the button.
    back: String,
}

pub(crate) async fn show(
    Administrator(session): Administrator,
    shop: Data<Shop>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    shop.settings.loaded().await.map_err(Problem::from)?;
    let texts = visitor::texts(&request);
    let (checklist, _) = Checklist::read(&shop, texts).await;
    let page = ChecklistPage {
        frame: frame(&request, texts.desk_settings().checklist_title()),
        desk: DeskFrame::new(&shop, &session, Section::Settings),
        checklist,
    };
    Ok(private_page(StatusCode::OK, &page))
}

/// Sets or removes a mark.
pub(crate) async fn mark(
    shop: Data<Shop>,
    AdministratorForm(_, form): AdministratorForm<MarkForm>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let texts = visitor::texts(&request);
    let name = form.set.as_deref().or(form.unset.as_deref()).unwrap_or_default();
    let unknown = || Problem::invalid("set", texts.desk_settings().no_setting(name));
    let mark = Mark::named(name).ok_or_else(unknown)?;
    match set_mark(&shop, mark, form.set.is_some(), texts).await {
        Ok(()) => (),
        Err(SaveError::Refused(_, errors)) => {
            let messages: Vec<String> = errors.into_iter().map(|error| error.message).collect();
            return Err(Problem::invalid("set", messages.join(" ")).into());
        }
        Err(SaveError::Store(error)) => {
            let problem = Problem::from(error);
            let detail = store_failure(&problem, texts).to_owned();
            return Err(Problem { detail, ..problem }.into());
        }
    }
    let is_on_today = form.back.starts_with("/desk/today");
    Ok(see_other(if is_on_today { "/desk/today#checklist" } else { "/desk/settings/checklist" }))
}
