//! [`Shown`]: what a page has shown of an offer. Its form sends that back, and the checkout sells exactly that or nothing. Pure.

use super::offer::Offer;
use domain::sale::{Basket, QuoteLine};
use domain::waiting::{AwaitedLine, Expectation};
use domain::{ItemId, Total};
use std::collections::{BTreeMap, BTreeSet};

/// The name of [`Expectation::Unconfirmed`] among the dates.
const UNCONFIRMED: &str = "unconfirmed";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Shown {
    /// A fingerprint of the books and their quantities.
    lines: Option<String>,
    /// The price of the goods before the discount.
    pub goods: Option<Total>,
    /// `None` if the page has named no total. Such a form orders nothing.
    pub total: Option<Total>,
    /// What the gift cards pay.
    pub card_share: Total,
    /// The name of the delivery rate, unless the customer has chosen one.
    pub proposed_rate: Option<String>,
    /// When the awaited books are expected.
    dates: BTreeMap<ItemId, String>,
    /// A fingerprint of the copies that get a later order.
    later: Option<String>,
}

impl Shown {
    pub fn from_offer(offer: &Offer) -> Self {
        Self {
            lines: offer.is_priced().then(|| fingerprint(&offer.quote)),
            goods: offer.is_priced().then(|| offer.goods() + offer.saving()),
            total: offer.total(),
            card_share: offer.card_share(),
            proposed_rate: offer.delivery().map(|shipment| shipment.rate.name.clone()),
            dates: offer.awaited.iter().map(|line| (line.item, date_name(line.expectation))).collect(),
            later: offer.later.as_ref().map(|later| fingerprint(&later.lines)),
        }
    }

    /// Returns the hidden fields of a form. The delivery rate has a visible one.
    pub fn to_fields(&self) -> Vec<(&'static str, String)> {
        let dates: Vec<String> = self.dates.iter().map(|(item, date)| format!("{item}:{date}")).collect();
        let fields = [
            ("lines", self.lines.clone()),
            ("total", self.goods.map(|goods| goods.to_string())),
            ("amount", self.total.map(|total| total.to_string())),
            ("card_cents", Some(self.card_share.to_string())),
            ("dates", Some(dates.join(" ")).filter(|dates| !dates.is_empty())),
            ("later", self.later.clone()),
        ];
        fields.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
    }

    /// Takes those fields out of a form.
    pub fn take_fields(fields: &mut Vec<(String, String)>) -> Self {
        let mut take = |name: &str| {
            let value = fields.extract_if(.., |(other, _)| other == name).last();
            value.map(|(_, value)| value).filter(|value| !value.is_empty())
        };
        let date = |entry: &str| entry.split_once(':').and_then(|(item, date)| Some((item.parse().ok()?, date.into())));
        Self {
            lines: take("lines"),
            goods: take("total").and_then(|cents| cents.parse().ok()),
            total: take("amount").and_then(|cents| cents.parse().ok()),
            card_share: take("card_cents").and_then(|cents| cents.parse().ok()).unwrap_or_default(),
            proposed_rate: None,
            dates: take("dates")
                .map_or_default(|dates| dates.split(' ').take(Basket::MAX_LINES).filter_map(date).collect()),
            later: take("later"),
        }
    }

    /// Whether the customer who has seen this has agreed to the offer.
    pub(super) fn agrees_to(&self, offer: &Offer) -> bool {
        let now = Self::from_offer(offer);
        let has_other_rate = differs(self.proposed_rate.as_ref(), now.proposed_rate.as_ref());
        self.total.is_some()
            && self.total == now.total
            && self.card_share == now.card_share
            && !self.has_other_lines(&now)
            && !differs(self.goods, now.goods)
            && !has_other_rate
            && offer.awaited.iter().all(|line| self.has_date(line))
            && !self.has_other_division(&now)
    }

    /// Whether the other one has other books or quantities.
    pub fn has_other_lines(&self, other: &Self) -> bool {
        differs(self.lines.as_ref(), other.lines.as_ref())
    }

    /// Whether the other one has other copies in a later order. That is no news to a customer who has seen no wait at all.
    pub fn has_other_division(&self, other: &Self) -> bool {
        !self.dates.is_empty() && !other.dates.is_empty() && self.later != other.later
    }

    /// Whether the page has named this date for this book.
    pub fn has_date(&self, line: &AwaitedLine) -> bool {
        self.dates.get(&line.item) == Some(&date_name(line.expectation))
    }

    /// The books for which the customer has agreed to wait.
    pub fn awaited(&self) -> BTreeSet<ItemId> {
        self.dates.keys().copied().collect()
    }

    /// Those of them that have yet to come.
    pub fn to_come(&self) -> BTreeSet<ItemId> {
        self.dates.iter().filter(|(_, date)| *date != UNCONFIRMED).map(|(item, _)| *item).collect()
    }
}

/// Whether both values are known and differ.
fn differs<T: PartialEq>(one: Option<T>, other: Option<T>) -> bool {
    one.zip(other).is_some_and(|(one, other)| one != other)
}

fn fingerprint(lines: &[QuoteLine]) -> String {
    let copies: BTreeMap<u32, u32> = lines.iter().map(|one| (one.line.item.0, one.line.quantity.units())).collect();
    blake3::hash(format!("{copies:?}").as_bytes()).to_hex()[..16].to_owned()
}

/// Returns a name that differs exactly if the customer reads other words.
fn date_name(expectation: Expectation) -> String {
    match expectation {
        Expectation::By(day) => format!("by-{day}"),
        Expectation::Usually(days, _) => format!("usually-{days}"),
        Expectation::Month(day) => format!("in-{}", day.last_of_month()),
        Expectation::OnSale(day) => format!("from-{day}"),
        Expectation::NoDate => "none".into(),
        Expectation::Unconfirmed => UNCONFIRMED.into(),
    }
}
