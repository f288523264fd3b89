//! Requests that add a book at a catalog, or change its price or stock.

use domain::tax::TaxClass;
use domain::{ItemId, Money, OperatorName};
use serde::{Deserialize, Serialize};

/// The body of `PUT /item/{id}`: a new price or tax class, and a change of stock by a count or by a difference, not both.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ItemUpdate {
    /// The new number of units for sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<i64>,
    /// The new price.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cost: Option<Money>,
    /// The new tax class.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tax_class: Option<TaxClass>,
    /// The units to add, or to remove if negative.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub delta: Option<i64>,
    /// The operator.
    #[serde(default)]
    pub by: OperatorName,
}

/// A relative change of stock. The book's home applies each reference once.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StockAdjustment {
    /// The book.
    pub item: ItemId,
    /// The units to add, or to remove if negative.
    pub delta: i64,
    /// The name by which a repetition is detected.
    pub reference: String,
    /// The operator.
    #[serde(default)]
    pub by: OperatorName,
}

/// A book that a frontend adds. A catalog reads it as a book of an import, which may have more fields.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct BookAddition<'a> {
    /// The id of the book.
    pub id: ItemId,
    /// Its title, topic and price.
    pub fields: AddedFields<'a>,
    /// Its units.
    pub units: u64,
}

/// The fields of a [`BookAddition`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct AddedFields<'a> {
    /// The title.
    pub title: &'a str,
    /// The topic.
    pub topic: &'a str,
    /// The price.
    pub cost: Money,
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn price_update_names_no_stock() {
        let update = ItemUpdate { cost: Some(Money::from_cents(1250).expect("a price")), ..ItemUpdate::default() };
        assert_eq!(json!(update), json!({"cost": 12.5, "by": ""}));
    }
}
