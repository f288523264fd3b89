//! The suppliers from which the shop orders books, and the day on which a delivery can be expected.

use crate::calendar::{Date, Weekday, ZonedDateTime, add_days};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Supplier {
    pub name: String,
    /// The address for orders; may be empty.
    pub email: String,
    /// The hour and minute from which an order counts for the next working day.
    pub cut_off: Option<(i8, i8)>,
    /// From an order to its delivery, Monday to Friday.
    pub working_days: u8,
    /// Books, lists and orders with one of these names are still its own.
    pub former_names: Vec<String>,
}

impl Supplier {
    pub const MAX_NAME: usize = 60;

    pub fn is_named(&self, name: &str) -> bool {
        let name = name.to_lowercase();
        self.names().any(|own| own.to_lowercase() == name)
    }

    /// Its name, and then the former ones.
    pub fn names(&self) -> impl Iterator<Item = &String> {
        std::iter::once(&self.name).chain(&self.former_names)
    }

    /// Whether an order at this time counts for its own day.
    pub fn takes_orders(&self, now: &ZonedDateTime) -> bool {
        is_working_day(now.date()) && self.cut_off.is_none_or(|cut_off| (now.hour(), now.minute()) < cut_off)
    }

    /// The day on which an order at this time should be in the shop. Public holidays are not known.
    pub fn delivery_day(&self, now: &ZonedDateTime) -> Date {
        self.later_delivery_day(now, 0)
    }

    /// The same for a title that the supplier needs further working days to get.
    pub fn later_delivery_day(&self, now: &ZonedDateTime, further_days: u8) -> Date {
        let working_days = usize::from(self.working_days) + usize::from(further_days);
        let days = (i32::from(!self.takes_orders(now))..1000).map(|days| add_days(now.date(), days));
        days.filter(|day| is_working_day(*day)).nth(working_days).unwrap_or(Date::MAX)
    }

    /// The cut-off as `17:00`; empty without one.
    pub fn cut_off_text(&self) -> String {
        self.cut_off.map_or_default(|(hour, minute)| format!("{hour:02}:{minute:02}"))
    }
}

fn is_working_day(day: Date) -> bool {
    !matches!(day.weekday(), Weekday::Saturday | Weekday::Sunday)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::calendar::Zone;

    #[test]
    fn a_delivery_skips_the_evening_and_the_weekend() {
        let supplier = Supplier { cut_off: Some((17, 0)), working_days: 2, ..Supplier::default() };
        // The 12th is a Tuesday.
        for (day, hour, expected) in [(12, 16, 14), (12, 17, 15), (14, 9, 18), (15, 18, 20), (16, 9, 20)] {
            let now =
                Zone::UTC.local_time(Zone::UTC.start_ms(Date::new(2027, 1, day).expect("a day")) + hour * 3_600_000);
            assert_eq!(supplier.delivery_day(&now).day(), expected, "{day} {hour}");
        }
    }
}
