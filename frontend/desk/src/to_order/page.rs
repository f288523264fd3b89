//! Loads and shows the three tabs of "Purchasing".

use super::SupplyTab;
use super::files::OrderMail;
use super::form::SupplyForm;
use super::rows::{BookCell, RowSource, SupplierCard, WaitingOrders, sum};
use super::title::Remedy;
use actix_web::http::StatusCode;
use askama::Template;
use desk_frame::access::Desk;
use desk_frame::page::{DeskFrame, Notice, PageResult, Section};
use domain::calendar::add_days;
use domain::{ItemId, Problem};
use shop::stock::order_book::SupplierLine;
use shop::stock::purchasing::{OverdueTitle, lines_by_book};
use uuid::Uuid;
use web::page::private_page;

/// Maximum delayed titles above the books to buy.
const MAX_ALARMS: usize = 3;

/// What a request adds to the page.
#[derive(Default)]
pub(super) struct View {
    pub(super) tab: SupplyTab,
    pub(super) marked: Option<Uuid>,
    pub(super) form: SupplyForm,
    pub(super) mail: Option<OrderMail>,
    pub(super) refusal: Option<(StatusCode, String)>,
}

#[derive(Template)]
#[template(path = "pages/desk/to_order.html")]
struct SupplyPage<'a> {
    frame: DeskFrame,
    date: String,
    tab: SupplyTab,
    tabs: [(SupplyTab, usize); 3],
    notice: Option<Notice>,
    /// The key of an order that can be undone, and what it has.
    marked: Option<(Uuid, String)>,
    mail: Option<OrderMail>,
    overdue: Vec<OverdueRow<'a>>,
    more_overdue: u64,
    cards: Vec<SupplierCard<'a>>,
    on_order: Vec<OnOrderRow<'a>>,
}

struct OverdueRow<'a> {
    item: ItemId,
    title: String,
    lead: String,
    orders: WaitingOrders<'a>,
}

struct OnOrderRow<'a> {
    book: BookCell,
    orders: WaitingOrders<'a>,
    key: &'a str,
    line: &'a SupplierLine,
    day: String,
    price_change: Option<String>,
}

pub(super) async fn render(desk: &Desk, view: View) -> PageResult {
    let shop = &desk.shop;
    let texts = desk.texts;
    let View { tab, marked, form, mail, refusal } = view;
    let settings = shop.settings.current();
    let today = settings.today();
    let ordered = shop.stock.on_order.order_book().await?;
    let (proposals, queue) =
        futures::try_join!(Box::pin(shop.stock.purchasing.proposals(&ordered)), shop.order_reader.queue(None))?;
    let waiting = lines_by_book(&queue, settings.zone());
    let late = shop.stock.purchasing.overdue(&waiting).await;
    let source = RowSource { desk, ordered: &ordered, waiting: &waiting, form: &form };
    let (alarms, cards, on_order) = match tab {
        SupplyTab::ToOrder if settings.suppliers().is_empty() => {
            (MAX_ALARMS, vec![source.card(None, &proposals)], Vec::new())
        }
        SupplyTab::ToOrder => (
            MAX_ALARMS,
            settings.suppliers().iter().map(|one| source.card(Some(one), &proposals)).collect(),
            Vec::new(),
        ),
        SupplyTab::OnOrder => (0, Vec::new(), on_order_rows(&source).await?),
        SupplyTab::Overdue => (late.len(), Vec::new(), Vec::new()),
    };
    let overdue_rows = late.iter().take(alarms).map(|OverdueTitle { item, last_day, lines }| OverdueRow {
        item: *item,
        title: texts.sold_title(&lines[0].listed.order, *item),
        lead: last_day.map_or_else(
            || format!("{}:", texts.waiting().unobtainable()),
            |day| texts.desk_supply().overdue_since(texts.near_day(add_days(day, 1))),
        ),
        orders: WaitingOrders::new(texts, *item, lines),
    });
    let marked = marked.and_then(|key| {
        let name = key.to_string();
        let copies: Vec<_> =
            ordered.open_lines().filter(|(_, other, _)| *other == name).map(|(.., line)| line.copies).collect();
        (!copies.is_empty()).then(|| (key, texts.desk_supply().marked(sum(texts, &copies))))
    });
    let (status, reason) = refusal.unzip();
    let page = SupplyPage {
        frame: desk.frame(Section::ToOrder, texts.desk_supply().to_order()),
        date: format!("{}, {}", texts.weekday(today), texts.day(today)),
        tab,
        tabs: [
            (SupplyTab::ToOrder, proposals.iter().filter(|proposal| !proposal.is_reorder).count()),
            (SupplyTab::OnOrder, ordered.open_lines().count()),
            (SupplyTab::Overdue, late.len()),
        ],
        notice: reason.map(Notice::refusal),
        marked,
        mail,
        overdue: overdue_rows.collect(),
        more_overdue: late.len().saturating_sub(alarms) as u64,
        cards,
        on_order,
    };
    Ok(private_page(status.unwrap_or_default(), &page))
}

async fn on_order_rows<'a>(source: &RowSource<'a>) -> Result<Vec<OnOrderRow<'a>>, Problem> {
    let mut lines: Vec<_> = source.ordered.open_lines().collect();
    lines.sort_by_key(|(.., line)| (line.day, &line.supplier));
    let books = source.desk.shop.books.browse.known_books(lines.iter().map(|(item, ..)| *item).collect()).await?;
    let rows = lines.into_iter().filter_map(|(item, key, line)| {
        Some(OnOrderRow {
            book: BookCell::new(source.desk.texts, books.get(&item)?),
            orders: source.orders(item),
            key,
            line,
            day: source.desk.texts.day(line.day),
            price_change: source.price_change(books[&item].state()),
        })
    });
    Ok(rows.collect())
}
