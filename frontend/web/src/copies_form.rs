//! The fields with which customers and staff choose the copies of an order to cancel, or to withdraw from.
//!
//! A line with one copy has the checkbox `item=7`, which stands for a whole line. A line with more has a list whose values name
//! the copies that remain, `keep=7:2`. So a form that is sent twice counts once.

use crate::order_lines::OrderLine;
use domain::ItemId;
use domain::fulfilment::Remainder;
use domain::order::Order;
use text::Texts;

/// The field of one line.
pub struct CopiesField {
    pub item: ItemId,
    /// Its title, after the number of copies.
    pub label: String,
    /// Whether all copies are chosen; only for a checkbox.
    pub is_checked: bool,
    /// The choices of the list; empty for a checkbox.
    pub options: Vec<CopiesOption>,
}

/// A choice of a list.
pub struct CopiesOption {
    /// What the form sends.
    pub value: String,
    /// The number of copies that go.
    pub label: String,
    /// Whether it is chosen.
    pub is_selected: bool,
}

impl CopiesField {
    /// Returns a field for each line of which copies are `available`, with the `chosen` remainders filled in.
    pub fn all(
        texts: Texts,
        lines: &[OrderLine],
        available: impl Fn(ItemId) -> u32,
        chosen: &[Remainder],
    ) -> Vec<Self> {
        let field = |line: &OrderLine| {
            let item = line.item;
            let copies = Some(available(item)).filter(|copies| *copies > 0)?;
            let remaining = Remainder::smallest(chosen, item).map_or(copies, |remaining| remaining.min(copies));
            let option = |count: u32| CopiesOption {
                value: if count == 0 { String::new() } else { keep_value(Remainder { item, copies: copies - count }) },
                label: match count {
                    0 => texts.withdrawal().no_copy().into(),
                    _ => texts.withdrawal().some_copies(count, copies),
                },
                is_selected: copies - count == remaining,
            };
            Some(Self {
                item,
                label: format!("{copies} × {}", line.title),
                is_checked: remaining == 0,
                options: if copies == 1 { Vec::new() } else { (0..=copies).map(option).collect() },
            })
        };
        lines.iter().filter_map(field).collect()
    }
}

/// Returns the value of the field `keep` for a remainder.
pub fn keep_value(remainder: Remainder) -> String {
    format!("{}:{}", remainder.item, remainder.copies)
}

/// Returns the first value of a field.
pub fn value<'a>(form: &'a [(String, String)], name: &str) -> Option<&'a str> {
    form.iter().find(|(field, _)| field == name).map(|(_, value)| value.as_str())
}

/// Returns the remainders that a form chooses for the lines of an order. There are none if a value can't be read, so that no
/// part of a choice is carried out.
pub fn parse_remainders(form: &[(String, String)], order: &Order) -> Vec<Remainder> {
    let parse_keep = |value: &str| {
        let (item, copies) = value.split_once(':')?;
        Some(Remainder { item: item.parse().ok()?, copies: copies.parse().ok()? })
    };
    let fields = form.iter().filter_map(|(name, value)| match name.as_str() {
        "item" => Some(value.parse().ok().map(Remainder::nothing)),
        "keep" if !value.is_empty() => Some(parse_keep(value)),
        _ => None,
    });
    let chosen: Vec<Remainder> = fields.collect::<Option<_>>().unwrap_or_default();
    let remainders = order.lines.iter().filter_map(|line| {
        let copies = Remainder::smallest(&chosen, line.item).filter(|copies| *copies < line.quantity.units())?;
        Some(Remainder { item: line.item, copies })
    });
    remainders.collect()
}
