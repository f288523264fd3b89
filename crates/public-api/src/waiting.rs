//! Books that the shop has to order, in requests and answers.

use domain::calendar::Date;
use domain::order::Order;
use domain::sale::{Basket, Line};
use domain::supply::Supply;
use domain::waiting::Expectation;
use domain::{ItemId, NotValid, Quantity, whole};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Whether the shop can get more copies of a book.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct BookSupply {
    /// An order line can only wait for stock if this is `orderable` or `preorder`.
    pub state: SupplyState,
    /// The date by which the book is expected in the shop or, for a preorder, its release date. `null` if there is no date.
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>, format = Date, required = true))]
    pub expected: Option<Date>,
}

/// Whether a book is available to order, available to preorder, or no longer available.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum SupplyState {
    Orderable,
    Preorder,
    Unobtainable,
}

impl BookSupply {
    pub fn new(supply: Supply) -> Option<Self> {
        let state = match supply {
            Supply::Orderable(Expectation::OnSale(_)) => SupplyState::Preorder,
            Supply::Orderable(_) => SupplyState::Orderable,
            Supply::Unobtainable => SupplyState::Unobtainable,
            Supply::Unknown => return None,
        };
        Some(Self { state, expected: supply.expectation().and_then(Expectation::last_day) })
    }
}

/// A book that an order is waiting for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct AwaitedBook {
    /// The book.
    pub item: ItemId,
    /// The number of copies that have not arrived yet.
    pub missing: u32,
    /// The date by which the book is expected to be in the shop and on sale; `null` if there is no date.
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>, format = Date, required = true))]
    pub expected: Option<Date>,
}

impl AwaitedBook {
    pub fn all(order: &Order) -> Vec<Self> {
        let book = |item| {
            Some(Self { item, missing: order.missing_units(item), expected: order.expectation(item)?.last_day() })
        };
        order.lines.iter().filter_map(|line| book(line.item)).collect()
    }
}

/// One line of a new order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[cfg_attr(feature = "openapi", schema(as = Line))]
#[serde(deny_unknown_fields)]
pub struct NewLine {
    /// The book.
    #[serde(deserialize_with = "whole::item")]
    pub item: ItemId,
    /// The number of units.
    #[serde(deserialize_with = "whole::quantity")]
    pub quantity: Quantity,
    /// Whether the line may wait for stock if there are too few copies. Requires a `customer`, and a book whose `supply` allows it.
    /// During an outage, a line of any book may also wait for copies that the shop can't confirm.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub wait: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Vec<NewLine>", into = "Vec<NewLine>")]
pub struct NewLines {
    pub basket: Basket,
    pub may_wait: BTreeSet<ItemId>,
}

impl TryFrom<Vec<NewLine>> for NewLines {
    type Error = NotValid;

    fn try_from(lines: Vec<NewLine>) -> Result<Self, NotValid> {
        let basket = lines
            .iter()
            .map(|line| Line { item: line.item, quantity: line.quantity })
            .collect::<Vec<_>>()
            .try_into()?;
        Ok(Self { basket, may_wait: lines.iter().filter(|line| line.wait).map(|line| line.item).collect() })
    }
}

impl From<NewLines> for Vec<NewLine> {
    fn from(NewLines { basket, may_wait }: NewLines) -> Self {
        basket
            .lines()
            .iter()
            .map(|&Line { item, quantity }| NewLine { item, quantity, wait: may_wait.contains(&item) })
            .collect()
    }
}
