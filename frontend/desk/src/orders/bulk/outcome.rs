//! The result of an action on several orders. The address of the next page carries it, so that a reload changes nothing.

use super::selection::{Omission, OmissionCause, SelectionQuery, format_numbers, parse_numbers};
use crate::orders::list::query::{ListQuery, address, optional};
use domain::{Fulfilment, OrderNumber, Problem};
use serde::Deserialize;
use serve::input::parse_pairs;
use text::{Link, Texts};
use web::page::Frame;

/// A change of several orders.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Change {
    Pack,
    Cancel,
}

impl Change {
    pub(super) const fn target(self) -> Fulfilment {
        match self {
            Self::Pack => Fulfilment::Packed,
            Self::Cancel => Fulfilment::Cancelled,
        }
    }
}

/// What a change has done. `parts/desk/orders/bulk_outcome.html` renders it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Outcome {
    pub(super) change: Change,
    pub(super) done: Vec<OrderNumber>,
    pub(crate) omissions: Vec<Omission>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Parameters {
    done: String,
    orders: String,
    left: String,
}

impl Outcome {
    /// The result of a form without any ticked order.
    pub(super) const NOTHING_SELECTED: Self = Self { change: Change::Pack, done: Vec::new(), omissions: Vec::new() };

    /// Returns the outcome that a query string carries, if any.
    pub(crate) fn parse(texts: Texts, query: &str) -> Result<Option<Self>, Problem> {
        let Parameters { done, orders, left } = parse_pairs(query.as_bytes())?;
        let change = optional(texts, "done", &done, |name| {
            [Change::Pack, Change::Cancel].into_iter().find(|change| change.target().as_str() == name)
        })?;
        let Some(change) = change else { return Ok(None) };
        let omission = |text: &str| {
            let (number, cause) = text.split_once('.')?;
            Some(Omission { number: number.parse().ok()?, cause: OmissionCause::from_name(cause)? })
        };
        let omissions =
            optional(texts, "left", &left, |left| left.split(',').map(omission).collect::<Option<Vec<_>>>())?;
        let done = parse_numbers(texts, orders.split_terminator(','))?;
        Ok(Some(Self { change, done, omissions: omissions.unwrap_or_default() }))
    }

    /// Returns the address of a list that shows this outcome.
    pub(super) fn href(&self, list: &ListQuery) -> String {
        let omission = |omission: &Omission| format!("{}.{}", omission.number.short(), omission.cause.name());
        let parameters = [
            ("done", self.change.target().to_string()),
            ("orders", format_numbers(&self.done)),
            ("left", self.omissions.iter().map(omission).collect::<Vec<_>>().join(",")),
        ];
        address("/desk/orders", &list.encode_with(&parameters))
    }

    /// Whether all selected orders were changed.
    pub(crate) fn is_complete(&self) -> bool {
        !self.done.is_empty() && self.omissions.is_empty()
    }

    /// Returns the sentence about the changed orders.
    pub(crate) fn summary(&self, frame: &Frame) -> String {
        match self.change {
            _ if self.done.is_empty() && self.omissions.is_empty() => frame.texts.desk_bulk().none_selected().into(),
            Change::Pack => frame.texts.desk_bulk().packed(self.done.len() as u64),
            Change::Cancel => frame.texts.desk_bulk().cancelled(self.done.len() as u64),
        }
    }

    /// Returns the links to the sheets for the packed orders, which have left their list by now.
    pub(crate) fn sheets(&self, frame: &Frame, list: &ListQuery) -> Vec<Link> {
        let selection = SelectionQuery { numbers: self.done.clone(), back: list.clone() };
        match self.change {
            Change::Pack if !self.done.is_empty() => vec![
                Link::new(selection.href("/desk/orders/slips"), frame.texts.desk_bulk().slips()),
                Link::new(selection.href("/desk/orders/labels"), frame.texts.desk_bulk().labels()),
            ],
            Change::Pack | Change::Cancel => Vec::new(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use text::ENGLISH;

    #[test]
    fn an_outcome_survives_the_redirect() {
        let omissions = vec![Omission { number: OrderNumber(27), cause: OmissionCause::Shipped }];
        let outcome = Outcome { change: Change::Cancel, done: vec![OrderNumber(26), OrderNumber(52)], omissions };
        let href = outcome.href(&ListQuery::default());
        assert_eq!(href, "/desk/orders?done=cancelled&orders=A1,A2&left=B1.shipped");
        let query = href.split_once('?').expect("a query").1;
        assert_eq!(Outcome::parse(ENGLISH, query).expect("an outcome"), Some(outcome));
    }
}
