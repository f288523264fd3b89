//! A page or a part of it: lines of text, filled shapes and images at their positions.

use crate::POINT;
use crate::typesetter::{Line, Paragraph, Style};
use std::sync::Arc;

/// The distance of the baseline from the top of its line, as a multiple of the font size.
const ASCENT: f32 = 1.05;

/// Red, green and blue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Color(pub u8, pub u8, pub u8);

/// An opaque picture. A file contains it once, however often it is drawn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Image {
    /// Its width and height in pixels.
    pub size: (u16, u16),
    /// Red, green and blue of each pixel, row by row from the top.
    pub samples: Vec<u8>,
}

/// The edge of a text that its position names.
#[derive(Clone, Copy, Debug)]
pub enum Align {
    /// The left edge.
    Left,
    /// The right edge.
    Right,
}

#[derive(Clone, Debug)]
pub(crate) enum Item {
    /// A line with the left end of its baseline.
    Text {
        line: Line,
        style: Style,
        x: f32,
        y: f32,
    },
    Polygon {
        corners: Vec<(f32, f32)>,
        color: Color,
    },
    /// An image with its top left corner.
    Image {
        image: Arc<Image>,
        x: f32,
        y: f32,
        size: (f32, f32),
    },
}

/// Texts and shapes, in the order in which they are painted and read.
#[derive(Clone, Debug, Default)]
pub struct Drawing {
    pub(crate) items: Vec<Item>,
    height: f32,
}

impl Style {
    /// The distance from the top of a text to its first baseline.
    pub fn ascent(self) -> f32 {
        self.size * POINT * ASCENT
    }
}

impl Drawing {
    /// The position of the lowest edge of its content.
    pub fn height(&self) -> f32 {
        self.height
    }

    /// Adds empty space below its content.
    pub fn pad(&mut self, space: f32) {
        self.height += space;
    }

    /// Adds a text with its top at `y`, and returns the position of its bottom.
    pub fn text(&mut self, paragraph: Paragraph, align: Align, x: f32, mut y: f32) -> f32 {
        let style = paragraph.style;
        for line in paragraph.lines {
            let x = match align {
                Align::Left => x,
                Align::Right => x - line.width(style),
            };
            self.items.push(Item::Text { line, style, x, y: y + style.ascent() });
            y += style.line_height();
        }
        self.height = self.height.max(y);
        y
    }

    /// Adds a filled polygon.
    pub fn polygon(&mut self, corners: Vec<(f32, f32)>, color: Color) {
        self.height = corners.iter().fold(self.height, |height, (_, y)| height.max(*y));
        self.items.push(Item::Polygon { corners, color });
    }

    /// Adds a filled rectangle. A thin one is a rule.
    pub fn rectangle(&mut self, x: f32, y: f32, width: f32, height: f32, color: Color) {
        self.polygon(vec![(x, y), (x + width, y), (x + width, y + height), (x, y + height)], color);
    }

    /// Adds an image with its top left corner at this position, scaled to this width and height.
    pub fn image(&mut self, image: Arc<Image>, x: f32, y: f32, size: (f32, f32)) {
        self.height = self.height.max(y + size.1);
        self.items.push(Item::Image { image, x, y, size });
    }

    /// Adds another drawing below its content.
    pub fn append(&mut self, other: Self) {
        self.place(other, 0.0, self.height);
    }

    /// Adds another drawing with its origin at this position, and returns the position of its bottom.
    pub fn place(&mut self, mut other: Self, left: f32, top: f32) -> f32 {
        for item in &mut other.items {
            match item {
                Item::Text { x, y, .. } | Item::Image { x, y, .. } => (*x, *y) = (*x + left, *y + top),
                Item::Polygon { corners, .. } => {
                    for (x, y) in corners {
                        (*x, *y) = (*x + left, *y + top);
                    }
                }
            }
        }
        self.items.append(&mut other.items);
        self.height = self.height.max(top + other.height);
        top + other.height
    }
}
