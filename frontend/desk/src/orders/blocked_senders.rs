//! `/desk/orders/blocked`: what the cancellation of fake orders has done, and the blocked senders, each with its way back.

use super::bulk::selection::CONCURRENCY;
use super::list::query::{ListQuery, address, encode_pairs};
use askama::Template;
use desk_frame::access::{Seller, SellerForm};
use desk_frame::page::{DeskFrame, Notice, PageResult, Section, ok_page};
use domain::{OrderNumber, Problem};
use futures::{StreamExt as _, stream};
use serde::Deserialize;
use serve::clock;
use settings::blocked_senders::Block;
use shop::Shop;
use shop::orders::fakes::unblock_sender;
use std::collections::BTreeSet;
use text::Texts;
use web::page::see_other;

pub(crate) const PATH: &str = "/desk/orders/blocked";

#[derive(Template)]
#[template(path = "pages/desk/blocked_senders.html")]
struct BlockedSendersPage {
    frame: DeskFrame,
    notice: Option<Notice>,
    /// `None` in a shop that is not public.
    senders: Option<Vec<BlockedSender>>,
    back: ListQuery,
}

struct BlockedSender {
    /// The fake order that stands for the sender.
    order: OrderNumber,
    /// The name in that order.
    name: String,
    /// The day on which the block ends.
    until: String,
}

/// What a form of fake orders has done.
pub(super) struct Tally {
    pub(super) cancelled: usize,
    /// The ticked orders that were not cancelled.
    pub(super) kept: usize,
    pub(super) has_blocked: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Parameters {
    cancelled: Option<usize>,
    kept: usize,
    blocked: bool,
    unblocked: bool,
    back: String,
}

#[derive(Deserialize)]
pub(crate) struct UnblockForm {
    order: String,
}

impl Tally {
    pub(super) fn href(&self, back: &ListQuery) -> String {
        let pairs = [
            ("cancelled", self.cancelled.to_string()),
            ("kept", self.kept.to_string()),
            ("blocked", self.has_blocked.to_string()),
            ("back", back.encode()),
        ];
        address(PATH, &encode_pairs(&pairs))
    }

    fn notice(&self, texts: Texts) -> Notice {
        let words = texts.desk_fakes();
        let cancelled = words.cancelled(self.cancelled as u64);
        match (self.cancelled, self.kept) {
            (0, 0) if self.has_blocked => Notice::done(words.blocked()),
            (0, 0) => Notice::refusal(words.none_ticked()),
            (_, 0) => Notice::done(cancelled),
            (0, kept) => Notice::refusal(words.kept(kept as u64)),
            (_, kept) => Notice::refusal(format!("{cancelled} {}", words.kept(kept as u64))),
        }
    }
}

pub(crate) async fn show(Seller(desk): Seller) -> PageResult {
    let texts = desk.texts;
    let Parameters { cancelled, kept, blocked, unblocked, back } = desk.query()?;
    // Another frontend may have taken the form.
    desk.shop.settings.refresh().await;
    let settings = desk.settings();
    let mut blocks = settings.blocked_senders(clock::now_ms());
    let mut listed = BTreeSet::new();
    blocks.retain(|block| listed.insert(block.order));
    let sender = async |block: &Block| BlockedSender {
        order: block.order,
        name: name_in(&desk.shop, block.order).await.unwrap_or_default(),
        until: texts.day(settings.zone().day(block.until_ms)),
    };
    let senders: Vec<_> = stream::iter(blocks.iter().rev()).map(sender).buffered(CONCURRENCY).collect().await;
    let tally = cancelled.map(|cancelled| Tally { cancelled, kept, has_blocked: blocked }.notice(texts));
    let page = BlockedSendersPage {
        frame: desk.frame(Section::Orders, texts.desk_fakes().fake_orders()),
        notice: tally.or_else(|| unblocked.then(|| Notice::done(texts.desk_fakes().unblocked()))),
        senders: settings.is_public().then_some(senders),
        back: ListQuery::parse(texts, &back)?,
    };
    ok_page(&page)
}

async fn name_in(shop: &Shop, number: OrderNumber) -> Option<String> {
    let order = shop.order_reader.by_number(number).await.ok()?;
    Some(format!("{:.40}", shop.order_reader.customer(&order).await?.name.as_str()))
}

pub(crate) async fn unblock(SellerForm(desk, form): SellerForm<UnblockForm>) -> PageResult {
    let unknown = |_| Problem::invalid("order", desk.texts.desk_bulk().is_unknown());
    let number: OrderNumber = form.order.parse().map_err(unknown)?;
    unblock_sender(&desk.shop, number).await?;
    tracing::info!(operator = desk.session.name(), who = %desk.who(), %number, "a sender was unblocked at the desk");
    Ok(see_other(&format!("{PATH}?unblocked=true")))
}
