//! `/desk/today`: the first page of the desk, with the open work, the sales and takings, sold-out titles, and alarms.

use crate::access::{redirect_to_sign_in, session};
use crate::orders::{document_warnings, work_lists};
use crate::page::{DeskFrame, Section, frame};
use crate::reports::default_period;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::calendar::{Date, add_days};
use domain::{ItemId, OrderNumber, Problem};
use futures::future::try_join_all;
use order_rules::report::{Period, Report};
use order_rules::tasks::ToDo;
use shop::Shop;
use shop::orders::listing::{Page, Tab};
use shop::setup::{self, SetupWarning};
use text::Texts;
use web::page::{Frame, private_page};
use web::visitor;

/// Maximum orders that the page shows of a work list.
const MAX_ORDERS: u32 = 60;
/// Maximum titles of the week whose stock is looked up, unless the operator asks for all.
const MAX_TITLES: usize = 500;

#[derive(Template)]
#[template(path = "pages/desk/today.html")]
struct TodayPage {
    frame: Frame,
    desk: DeskFrame,
    alarms: Vec<String>,
    warnings: Vec<SetupWarning>,
    /// `None` if the orders can't be read.
    lists: Option<Vec<ListSection>>,
    sums: Vec<Sum>,
    sold_out: Vec<(ItemId, String)>,
    /// The number of titles that were sold this week and whose stock was not looked up.
    unchecked_titles: usize,
    /// The first and last day in the form for reports.
    period: (Date, Date),
    zone: String,
}

/// The oldest orders of a work list.
struct ListSection {
    name: &'static str,
    /// The number of orders in the whole list.
    total: u64,
    orders: Vec<OrderNumber>,
    /// The address and the text of the link to the other orders.
    more: Option<(String, String)>,
}

/// The figures of one period.
struct Sum {
    period: &'static str,
    orders: u64,
    sales: String,
    takings: String,
}

pub(super) async fn show(shop: Data<Shop>, request: HttpRequest) -> HttpResponse {
    let Some(session) = session(&shop, &request) else { return redirect_to_sign_in() };
    let texts = visitor::texts(&request);
    let settings = shop.settings.current();
    let Period { first, last: today, zone } = default_period(&settings);
    let monday = add_days(today, -i32::from(today.weekday().to_monday_zero_offset()));
    let this_week = Period { first: monday, last: today, zone };
    let (lists, week) = futures::join!(sections(&shop, texts), shop.orders.report(&this_week));
    let mut alarms = shop.about.alarms(texts);
    alarms.extend(shop.mailer.alarms(texts));
    alarms.extend(document_warnings::font_alarm(&shop, texts).await);
    alarms.extend((lists.is_err() || week.is_err()).then(|| texts.desk_today().orders_unavailable().into()));
    let sums = |week| {
        [(texts.desk().today(), today), (texts.desk_today().week(), monday)]
            .map(|period| sum(texts, &shop.currency, week, period))
    };
    let sums = week.iter().flat_map(sums).collect();
    let week = week.unwrap_or_default();
    let max_titles = if request.query_string() == "titles=all" { usize::MAX } else { MAX_TITLES };
    let sold = shop.orders.best_sellers(&week, max_titles).await.unwrap_or_default();
    let sold_out = sold.iter().map(|(book, _)| book.state()).filter(|state| state.count() == 0);
    let page = TodayPage {
        frame: frame(&request, texts.desk().today()),
        desk: DeskFrame::new(&shop, &session, Section::Today),
        alarms,
        warnings: setup::warnings(&settings, &shop.currency, texts),
        lists: lists.ok(),
        sums,
        sold_out: sold_out.map(|state| (state.id, state.title.value.clone())).collect(),
        unchecked_titles: week.sold.len() - sold.len(),
        period: (first, today),
        zone: this_week.zone.to_string(),
    };
    private_page(StatusCode::OK, &page)
}

fn sum(texts: Texts, currency: &str, report: &Report, (period, since): (&'static str, Date)) -> Sum {
    let days = || report.days.range(since..).map(|(_, day)| day);
    let takings: i64 = days().flat_map(|day| &day.takings).map(|takings| takings.amount.gross).sum();
    Sum {
        period,
        orders: days().map(|day| day.orders).sum(),
        sales: texts.money(days().map(|day| day.sales_cents).sum(), currency),
        takings: texts.signed_money(takings, currency),
    }
}

/// Returns the work lists that have orders.
async fn sections(shop: &Shop, texts: Texts) -> Result<Vec<ListSection>, Problem> {
    let section = async |tab: Tab| {
        let part = shop.orders.list(&tab.into(), Page::first(MAX_ORDERS)).await?;
        let more = part.total.saturating_sub(part.orders.len() as u64);
        Ok::<_, Problem>(ListSection {
            name: work_lists::heading(texts, tab),
            total: part.total,
            orders: part.orders.iter().map(|listed| listed.order.number).collect(),
            more: part.next.map(|_| (work_lists::href(tab), texts.desk_today().later_orders(more))),
        })
    };
    let to_dos = ToDo::ALL.into_iter().filter(|to_do| !matches!(to_do, ToDo::MissingFont)).map(Tab::ToDo);
    let tabs = [Tab::ToPack, Tab::ToShip, Tab::ToCollect].into_iter().chain(to_dos);
    let mut sections = try_join_all(tabs.map(section)).await?;
    sections.retain(|section| section.total > 0);
    Ok(sections)
}
