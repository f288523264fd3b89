//! The lines of a basket for which the shop has too few units.
//!
//! All lines of a basket are sold or none, so a refusal names each line with too few units: the customer corrects the basket
//! once. One line is described in the words of the published API. [`crate::sale::Refused`] has the other reasons.

use crate::calendar::Date;
use crate::{ItemId, Problem, ProblemKind, Quantity, range};
use serde::{Deserialize, Serialize};

/// A line with too few units.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Shortfall {
    /// The requested book.
    pub item: ItemId,
    /// The requested units.
    #[serde(rename = "wanted")]
    pub requested: Quantity,
    /// The units in stock, as far as any replica knows; `null` if the shop does not have this book.
    #[serde(deserialize_with = "range::count_if_any")]
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub left: Option<u64>,
    /// The first day of sale, if the book must not be sold yet. `left` is 0 then.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>, format = Date, nullable = false))]
    pub on_sale: Option<Date>,
}

impl Shortfall {
    /// The problem of this line, in the words of the published API.
    fn problem(&self) -> Problem {
        let Self { item, left, .. } = self;
        match left {
            None => no_such_item(*item),
            Some(0) if self.on_sale.is_some() => Problem::definite(ProblemKind::SoldOut, self.words()),
            Some(0) => {
                let detail = format!("The item with id {item} is no longer present in the catalog server");
                Problem::definite(ProblemKind::SoldOut, detail)
            }
            Some(left) => {
                Problem::definite(ProblemKind::NotEnough, format!("The item with id {item} has only {left} left"))
                    .at("quantity")
            }
        }
    }

    fn words(&self) -> String {
        let Self { item, requested, left, on_sale } = self;
        if let Some(day) = on_sale {
            return format!("item {item} is not on sale before {day}");
        }
        match left {
            None => format!("there is no item with id {item}"),
            Some(0) => format!("item {item} is sold out"),
            Some(left) => format!("item {item} has only {left} left, but {} were requested", requested.units()),
        }
    }
}

/// The type of the problem, as in responses and metrics.
pub fn kind(lines: &[Shortfall]) -> &'static str {
    match lines {
        [Shortfall { left: None, .. }] => ProblemKind::NoSuchItem.as_str(),
        [Shortfall { left: Some(0), .. }] => ProblemKind::SoldOut.as_str(),
        _ => ProblemKind::NotEnough.as_str(),
    }
}

/// The problem of a book that the shop does not have.
pub fn no_such_item(item: ItemId) -> Problem {
    Problem::definite(ProblemKind::NoSuchItem, format!("Item with id {item} not found in the catalog server."))
}

/// The problem for callers of the published API. For a single line it has the published text.
pub(crate) fn published(lines: &[Shortfall]) -> Problem {
    match lines {
        [one] => one.problem(),
        several => not_enough(several),
    }
}

/// The problem of a basket: 409 with each line that has too few units.
pub fn not_enough(lines: &[Shortfall]) -> Problem {
    let words: Vec<String> = lines.iter().map(Shortfall::words).collect();
    let problem = Problem::definite(
        ProblemKind::NotEnough,
        format!("The order can't be supplied in full, so nothing was bought: {}.", words.join("; ")),
    );
    Problem { lines: lines.into(), ..problem.at("lines") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn short(item: u32, left: Option<u64>) -> Shortfall {
        Shortfall { item: ItemId(item), requested: Quantity::try_from(3).expect("a quantity"), left, on_sale: None }
    }

    #[test]
    fn one_line_alone_is_refused_in_the_published_words() {
        for (left, status, kind, detail) in [
            (None, 404, "no-such-item", "Item with id 99 not found in the catalog server."),
            (Some(0), 404, "sold-out", "The item with id 99 is no longer present in the catalog server"),
            (Some(2), 409, "not-enough", "The item with id 99 has only 2 left"),
        ] {
            let problem = published(&[short(99, left)]);
            assert_eq!((problem.status, problem.kind.as_str(), problem.detail.as_str()), (status, kind, detail));
            assert!(problem.definite && problem.lines.is_empty());
            assert_eq!(super::kind(&[short(99, left)]), kind);
        }
    }

    #[test]
    fn several_lines_are_one_problem_that_names_them_all() {
        let problem = published(&[short(1, Some(0)), short(2, Some(2)), short(99, None)]);
        assert_eq!(
            serde_json::to_value(problem).expect("JSON"),
            json!({
                "type": "not-enough", "status": 409, "definite": true, "field": "lines",
                "detail": "The order can't be supplied in full, so nothing was bought: item 1 is sold out; item 2 has only 2 left, but 3 \
                           were requested; there is no item with id 99.",
                "lines": [
                    {"item": 1, "wanted": 3, "left": 0},
                    {"item": 2, "wanted": 3, "left": 2},
                    {"item": 99, "wanted": 3, "left": null},
                ],
            })
        );
    }

    #[test]
    fn a_shortfall_out_of_range_is_refused() {
        let reads = |left| serde_json::from_value::<Shortfall>(json!({"item": 1, "wanted": 3, "left": left})).is_ok();
        assert!(reads(json!(null)) && reads(json!(0)) && reads(json!(range::MAX)));
        assert!(!reads(json!(range::MAX + 1)) && !reads(json!(-1)));
    }
}
