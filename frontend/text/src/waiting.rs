//! The words about a book that has yet to come. Every page and every mail takes them from here.

use crate::Texts;
use domain::ItemId;
use domain::calendar::Date;
use domain::order::Order;
use domain::waiting::Expectation;

impl Texts {
    pub fn weekday(self, day: Date) -> &'static str {
        self.desk_today().weekdays()[usize::from(day.weekday().to_monday_zero_offset().unsigned_abs())]
    }

    /// Returns `Thursday, 14 January`.
    pub fn near_day(self, day: Date) -> String {
        format!(
            "{}, {}",
            self.weekday(day),
            self.formats().day_of_month(day.day(), self.month(day.month().unsigned_abs()))
        )
    }

    /// Returns `We order it for you` or `Preorder`.
    pub const fn wait_label(self, expectation: Expectation) -> &'static str {
        match expectation {
            Expectation::OnSale(_) => self.waiting().preorder(),
            Expectation::By(_) | Expectation::Month(_) | Expectation::NoDate => self.waiting().we_order(),
        }
    }

    /// Returns `Expected by Thursday, 14 January`.
    pub fn wait_date(self, expectation: Expectation) -> String {
        let words = self.waiting();
        match expectation {
            Expectation::By(day) => words.expected_by(self.near_day(day)),
            Expectation::Month(day) => {
                words.expected_in(format!("{} {}", self.month(day.month().unsigned_abs()), day.year()))
            }
            Expectation::OnSale(day) => words.on_sale_from(self.day(day)),
            Expectation::NoDate => words.no_date().into(),
        }
    }

    /// Returns the label and the date.
    pub fn wait_words(self, expectation: Expectation) -> String {
        format!("{}. {}", self.wait_label(expectation), self.wait_date(expectation))
    }

    /// Returns where the copies of a line are; `None` unless it is an open line of a waiting order.
    pub fn whereabouts(self, order: &Order, item: ItemId) -> Option<Whereabouts> {
        let open = Some(order.open_units(item)).filter(|open| *open > 0 && order.is_waiting())?;
        let held = order.held_units(item);
        let expectation =
            order.expectation(item).filter(|expectation| held < open || matches!(expectation, Expectation::OnSale(_)));
        let mut whereabouts = Whereabouts::new(self, expectation);
        if (1..open).contains(&held) {
            whereabouts.text = format!("{}. {}", whereabouts.text, self.waiting().partly_here(held, open));
        }
        Some(whereabouts)
    }
}

/// Whether the book of a line is in the shop, or when it is expected.
#[derive(Clone, Debug)]
pub struct Whereabouts {
    pub text: String,
    /// The name of its CSS class.
    pub style: &'static str,
}

impl Whereabouts {
    pub fn new(texts: Texts, expectation: Option<Expectation>) -> Self {
        match expectation {
            Some(expectation) => Self { text: texts.wait_words(expectation), style: "awaited" },
            None => Self { text: texts.book().in_stock().into(), style: "here" },
        }
    }
}
