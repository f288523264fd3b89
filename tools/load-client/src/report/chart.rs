//! The charts of the page: positions, shapes and texts. The template and the stylesheet define their appearance.
//!
//! Positions are relative to the plot's size, so that one drawing fits wide screens, phones and paper.

mod columns;
mod faults;
mod flags;
mod histogram;
mod lanes;
mod latency;
mod rate;
mod scale;

pub(super) use columns::Columns;
pub(super) use histogram::histograms;
pub use lanes::Bar;
pub(super) use lanes::lanes;
pub(super) use latency::latency;
pub(super) use rate::rate;

use derive_more::Display;
use std::fmt::Write as _;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Chart {
    /// A short title.
    pub(super) title: String,
    /// A description for screen readers.
    pub(super) says: String,
    /// Height of the plot, in pixels.
    pub(super) height: u32,
    /// Space for labels above the plot, in pixels.
    pub(super) above: u32,
    /// The ticks of the horizontal axis.
    pub(super) x: Vec<Tick>,
    /// The ticks of the vertical axis.
    pub(super) y: Vec<Tick>,
    /// Areas and lines, from back to front.
    pub(super) shapes: Vec<Shape>,
    /// Labelled vertical lines.
    pub(super) flags: Vec<Flag>,
    /// Positions of crosses on the horizontal axis.
    pub(super) crosses: Vec<Share>,
    /// The tooltips of parts of the plot.
    pub(super) tips: Vec<Tip>,
    pub(super) legend: Vec<Key>,
}

/// A tick of an axis.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Tick {
    /// The position, from the left or from the top.
    pub(super) at: Share,
    /// The label; empty if there is no room for it.
    pub(super) label: String,
    /// Whether the label may be hidden on narrow screens.
    pub(super) fine: bool,
}

/// A line or an area.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Shape {
    pub(super) style: &'static str,
    pub(super) path: Path,
}

/// A vertical line with a label at its top.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Flag {
    pub(super) style: &'static str,
    /// The position, from the left.
    pub(super) at: Share,
    /// Height of the label above the plot, in pixels; none if there is no room for it.
    pub(super) lift: Option<u32>,
    /// The part of the label that is always visible.
    pub(super) short: String,
    /// The rest of the label, which is visible if there is room.
    pub(super) words: String,
    /// Whether the label is to the left of the line.
    pub(super) left: bool,
    pub(super) tip: String,
}

/// A strip of the plot with a tooltip.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Tip {
    /// The left edge.
    pub(super) at: Share,
    pub(super) wide: Share,
    pub(super) says: String,
}

/// An entry of the legend.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Key {
    pub(super) style: &'static str,
    /// The shape, in a box of 28 by 12.
    pub(super) sample: &'static str,
    pub(super) says: &'static str,
}

/// A share of the plot's width or height, displayed as a percentage.
#[derive(Clone, Copy, Debug, PartialEq, Display)]
#[display("{:.2}%", self.0 * 100.0)]
pub(super) struct Share(pub(super) f64);

/// An SVG path in a box of 1000 by 1000, which the page stretches to the plot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Display)]
pub(super) struct Path(String);

impl Path {
    /// Moves to a position, given as shares from the left and from the bottom.
    fn go(&mut self, x: f64, y: f64) {
        self.step('M', x, y);
    }

    /// Draws a straight line to a position.
    fn line(&mut self, x: f64, y: f64) {
        self.step('L', x, y);
    }

    /// Draws a bar from the bottom of the plot.
    fn bar(&mut self, left: f64, right: f64, height: f64) {
        self.go(left, 0.0);
        self.line(left, height);
        self.line(right, height);
        self.line(right, 0.0);
        self.close();
    }

    /// Closes the outline.
    fn close(&mut self) {
        self.0.push('Z');
    }

    fn step(&mut self, step: char, x: f64, y: f64) {
        write!(self.0, "{step}{:.1} {:.1}", x * 1000.0, (1.0 - y) * 1000.0).expect("writing to a String can't fail");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outline_grows_upwards_and_stays_in_its_square() {
        let mut path = Path::default();
        path.bar(0.0, 0.5, 1.0);
        assert_eq!(path.to_string(), "M0.0 1000.0L0.0 0.0L500.0 0.0L500.0 1000.0Z");
        assert_eq!(Share(0.12345).to_string(), "12.35%");
    }
}
