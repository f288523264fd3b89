//! How many copies of a book each catalog may sell alone, drawn as bars.
//!
//! A catalog's numbers for other catalogs may be out of date. Its own number is exact, and it sells only its own copies without
//! asking.

use askama::Template;
use domain::ItemId;
use shop::Shop;
use shop::stock::inventory::{HolderState, Holding};
use text::Texts;

/// Width of the drawing, in SVG units.
const WIDTH: u32 = 720;
/// Start of the bars, and the space for text to their right.
const MARGINS: (u32, u32) = (180, 240);
/// Distance between the bars, and their thickness.
const ROW: (u32, u32) = (34, 16);

/// The copies of a book, with a bar for each holder.
#[derive(Debug, PartialEq, Eq, Template)]
#[template(path = "parts/desk/system/rights.html")]
pub(crate) struct Rights {
    width: u32,
    height: u32,
    bars: Vec<Bar>,
    /// A description for screen readers.
    words: String,
}

#[derive(Debug, PartialEq, Eq)]
struct Bar {
    holder: String,
    says: String,
    /// The style of the bar: `up`, `down` or `unknown`.
    style: &'static str,
    top: u32,
    length: u32,
    thickness: u32,
    left: u32,
    /// The start and the baseline of its text.
    end: u32,
    line: u32,
}

/// A catalog with copies of the book, or a name for copies that no catalog can sell.
struct Holder {
    name: String,
    units: u64,
    says: String,
    style: &'static str,
}

impl Holder {
    fn from_holding(texts: Texts, Holding { holder, units, state }: Holding) -> Self {
        let texts = texts.desk_books();
        let may_sell = units.map_or_else(|| texts.holds_unknown().into(), |units| texts.may_sell(units));
        let units = units.unwrap_or(0);
        let (says, style) = match state {
            HolderState::Up => (may_sell, "up"),
            HolderState::Down => (format!("{may_sell}, {}", texts.holder_down()), "down"),
            HolderState::Stranded => (texts.stranded(units), "unknown"),
        };
        Self { name: holder, units, says, style }
    }
}

impl Rights {
    /// Returns what each catalog holds of this book, and the copies that no catalog can sell.
    pub(crate) async fn load(shop: &Shop, texts: Texts, item: ItemId) -> Self {
        let holdings = shop.stock.inventory.holdings(item).await;
        Self::drawn(holdings.into_iter().map(|holding| Holder::from_holding(texts, holding)).collect())
    }

    fn drawn(holders: Vec<Holder>) -> Self {
        let maximum = u128::from(holders.iter().map(|holder| holder.units).max().unwrap_or(0).max(1));
        let room = WIDTH - MARGINS.0 - MARGINS.1;
        let says: Vec<String> = holders.iter().map(|holder| format!("{} {}", holder.name, holder.says)).collect();
        let bar = |(nth, Holder { name, units, says, style }): (u32, Holder)| {
            let length = u32::try_from(u128::from(units) * u128::from(room) / maximum).unwrap_or(room);
            let top = nth * ROW.0 + 2;
            let (left, end) = (MARGINS.0, MARGINS.0 + length + 10);
            Bar { holder: name, says, style, top, length, thickness: ROW.1, left, end, line: top + 13 }
        };
        let bars: Vec<Bar> = (0..).zip(holders).map(bar).collect();
        let height = bars.last().map_or(0, |bar| bar.top + ROW.0);
        Self { width: WIDTH, height, bars, words: says.join("; ") }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn holder(name: &str, units: u64) -> Holder {
        Holder { name: name.into(), units, says: format!("may sell {units} alone"), style: "up" }
    }

    #[test]
    fn bars_are_proportional_to_the_copies_and_fit_into_the_drawing() {
        let rights = Rights::drawn(vec![holder("catalogA", 30), holder("catalogB", 10), holder("catalogC", 0)]);
        let lengths: Vec<u32> = rights.bars.iter().map(|bar| bar.length).collect();
        assert_eq!(lengths, [300, 100, 0]);
        assert!(rights.bars.array_windows().all(|[a, b]| a.top + ROW.1 < b.top), "none stands on another");
        assert!(rights.words.starts_with("catalogA may sell 30 alone; catalogB"), "{}", rights.words);
        assert_eq!(Rights::drawn(vec![holder("a", u64::MAX)]).bars[0].length, 300);
        assert_eq!(Rights::drawn(Vec::new()).height, 0);
    }
}
