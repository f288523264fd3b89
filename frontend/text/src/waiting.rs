//! The words about a book that has yet to come. Every page and every mail takes them from here.

use crate::Texts;
use crate::formats::Moment;
use domain::ItemId;
use domain::calendar::{Date, Zone};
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

    /// Returns `Available to order` or `Pre-order`.
    pub const fn wait_label(self, expectation: Expectation) -> &'static str {
        match expectation {
            Expectation::OnSale(_) => self.waiting().preorder(),
            Expectation::Unconfirmed => self.waiting().unconfirmed(),
            Expectation::By(_) | Expectation::Usually(..) | Expectation::Month(_) | Expectation::NoDate => {
                self.waiting().we_order()
            }
        }
    }

    /// Returns `Expected by Thursday, 14 January`.
    pub fn wait_date(self, expectation: Expectation) -> String {
        let words = self.waiting();
        match expectation {
            Expectation::By(day) => words.expected_by(self.near_day(day)),
            Expectation::Usually(days, _) => {
                let days = days.max(1);
                let number = words.small_numbers().get(usize::from(days) - 1).map(ToString::to_string);
                words.usually_within(days.into(), number.unwrap_or_else(|| days.to_string()))
            }
            Expectation::Month(day) => {
                words.expected_in(format!("{} {}", self.month(day.month().unsigned_abs()), day.year()))
            }
            Expectation::OnSale(day) => words.on_sale_from(self.day(day)),
            Expectation::NoDate => words.no_date().into(),
            Expectation::Unconfirmed => words.unconfirmed_reason().into(),
        }
    }

    /// Returns a deadline, in Unix milliseconds, as it follows "by" or "until". Midnight reads as the end of the day before.
    pub fn deadline(self, ms: u64, zone: &Zone) -> Moment {
        let moment = self.moment(ms, zone);
        let last_day = zone.day(ms.saturating_sub(1));
        if last_day == zone.day(ms) {
            moment
        } else {
            Moment { shown: self.waiting().end_of(self.day(last_day)), ..moment }
        }
    }

    /// Returns the label and the date.
    pub fn wait_words(self, expectation: Expectation) -> String {
        format!("{}. {}", self.wait_label(expectation), self.wait_date(expectation))
    }

    /// Returns where the copies of a line are; `None` unless it is an open line of a waiting order, or lacks a lost copy.
    pub fn whereabouts(self, order: &Order, item: ItemId) -> Option<Whereabouts> {
        if !order.is_waiting() && order.missing_units(item) > 0 {
            let (held, open) = (order.held_units(item), order.open_units(item));
            let state = if held > 0 {
                self.waiting().partly_on_shelf(open - held, open)
            } else {
                self.waiting().not_on_shelf().into()
            };
            let text = format!("{state}. {}", self.wait_date(order.expectation(item)?));
            return Some(Whereabouts { text, style: "awaited" });
        }
        let open = Some(order.open_units(item)).filter(|open| *open > 0 && order.is_waiting())?;
        let held = order.held_units(item);
        let expectation =
            order.expectation(item).filter(|expectation| held < open || matches!(expectation, Expectation::OnSale(_)));
        let mut whereabouts = Whereabouts::new(self, expectation);
        // "Available to order" would be wrong for a book that the customer has already ordered.
        let is_special_order =
            |expectation: &_| !matches!(expectation, Expectation::OnSale(_) | Expectation::Unconfirmed);
        if let Some(expectation) = expectation.filter(is_special_order) {
            whereabouts.text = format!("{}. {}", self.waiting().special_order(), self.wait_date(expectation));
        }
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
