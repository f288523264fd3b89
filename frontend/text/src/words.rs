//! Formats numbers in the reader's language: stock, money and dates. Templates neither count nor compute.
//!
//! This module does no I/O. The templates lay out the pages, and `say` has the texts.

use crate::countries;
use crate::desk::DeskText;
use crate::language::Language;
use crate::say::{Counted, ENGLISH, Say};
use crate::service::Service;
use domain::money::has_decimals;
use domain::order::{Order, OrderState};
use domain::{Format, Fulfilment, ItemId, Published, VatRate};
use public_api::customer::Customer;
use time::OffsetDateTime;

/// Minimum units of a book that is shown as in stock, without their number.
const MIN_IN_STOCK: u64 = 4;

/// The stock of a book, as customers see it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StockWords {
    /// No unit is left.
    SoldOut,
    /// One unit is left.
    LastCopy,
    /// Two or three units are left.
    Few(u64),
    /// Enough units are left.
    InStock,
    /// All units that are left are at replicas that do not answer.
    HeldElsewhere,
}

impl StockWords {
    /// Returns the wording for `units` left.
    pub fn of(units: u64) -> Self {
        match units {
            0 => Self::SoldOut,
            1 => Self::LastCopy,
            few if few < MIN_IN_STOCK => Self::Few(few),
            _ => Self::InStock,
        }
    }

    /// Whether a customer can buy the book.
    pub fn can_buy(&self) -> bool {
        !matches!(self, Self::SoldOut)
    }

    /// Whether only replicas that do not answer have units.
    pub fn is_held_elsewhere(&self) -> bool {
        matches!(self, Self::HeldElsewhere)
    }

    /// Returns the name of the CSS class: `out`, `last`, `few`, `in` or `held`.
    pub fn style(&self) -> &'static str {
        match self {
            Self::SoldOut => "out",
            Self::LastCopy => "last",
            Self::Few(_) => "few",
            Self::InStock => "in",
            Self::HeldElsewhere => "held",
        }
    }
}

/// Formats `cents` in English: `12.50 €`.
pub fn money(cents: u64, currency: &str) -> String {
    ENGLISH.money(cents, currency)
}

/// Formats a number with its noun, in English: `1 title`, `12 titles`.
pub fn counted(number: u64, one: &str, many: &str) -> String {
    format!("{} {}", ENGLISH.number(number), if number == 1 { one } else { many })
}

/// A point in time, for people and for programs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// `21 November 2025, 03:32 UTC`.
    pub shown: String,
    /// `2025-11-21T03:32:09Z`, for the `datetime` of `<time>`.
    pub machine: String,
}

impl Moment {
    /// Formats a time in Unix milliseconds, in English.
    pub fn of(ms: u64) -> Self {
        ENGLISH.moment(ms)
    }
}

/// Returns a time in Unix milliseconds in UTC. A time after the year 9999 comes from a broken clock. It becomes 1970, which is
/// obviously wrong.
pub fn utc(ms: u64) -> OffsetDateTime {
    OffsetDateTime::from_unix_timestamp(i64::try_from(ms / 1000).unwrap_or(i64::MAX))
        .unwrap_or(OffsetDateTime::UNIX_EPOCH)
}

impl Say {
    /// The texts of the customer service in this language.
    pub const fn service(&self) -> Service {
        Service(self.language)
    }

    /// The texts of the desk in this language.
    pub const fn desk(&self) -> DeskText {
        DeskText(self.language)
    }

    /// The texts for the mails and documents of an order.
    pub fn of_order(order: &Order) -> &'static Self {
        order.terms.as_ref().and_then(|terms| terms.language.parse::<Language>().ok()).unwrap_or_default().say()
    }

    /// Returns `Order B17`.
    pub fn order_name(&self, order: &Order) -> String {
        (self.orders.order)(&order.number.short())
    }

    /// Returns the title under which a book was sold to a customer.
    pub fn sold_title(&self, order: &Order, item: ItemId) -> String {
        order.sold_book(item).map_or_else(|| self.unnamed(item), |book| book.title.clone())
    }

    /// Returns the lines of an address label.
    pub fn label(&self, customer: &Customer) -> Vec<String> {
        let mut lines: Vec<String> =
            customer.company.iter().chain([&customer.name]).map(|line| line.as_str().into()).collect();
        if let Some(address) = &customer.address {
            lines.extend(address.street.as_str().lines().map(str::to_owned));
            lines.push(format!("{} {}", address.postal_code.as_str(), address.city.as_str()));
            lines.push(countries::name(address.country, self.language));
        }
        lines
    }

    /// Formats a VAT rate without its sign: `5.5`.
    pub fn percent(&self, rate: VatRate) -> String {
        rate.to_string().replace('.', &self.figures.decimal.to_string())
    }

    /// Formats the day of a time in Unix milliseconds.
    pub fn day(&self, ms: u64) -> String {
        let at = utc(ms);
        (self.figures.day)(&at.day().to_string(), self.month(at.month().into()), &at.year().to_string())
    }

    /// Formats a whole number: `1,250`.
    pub fn number(&self, number: u64) -> String {
        let digits = number.to_string();
        let mut grouped = String::with_capacity(digits.len() + digits.len() / 3);
        for (place, digit) in digits.chars().enumerate() {
            if place > 0 && (digits.len() - place).is_multiple_of(3) {
                grouped.push(self.figures.thousands);
            }
            grouped.push(digit);
        }
        grouped
    }

    /// Inserts a number into a text, in singular or plural: `1 title`, `12 titles`.
    pub fn counted(&self, text: &Counted, number: u64) -> String {
        let text = if number == 1 { text.one } else { text.other };
        text.replace("{n}", &self.number(number))
    }

    /// Formats a number of titles: `1 title`, `12 titles`.
    pub fn titles(&self, titles: u64) -> String {
        self.counted(&self.figures.titles, titles)
    }

    /// Formats an amount: `12.50 €`, `1,500 ¥`, with a non-breaking space.
    pub fn money(&self, cents: u64, currency: &str) -> String {
        let (whole, hundredths) = (self.number(cents / 100), cents % 100);
        // A part of a yen can't be paid, but an operator who entered one has to see it.
        if hundredths == 0 && !has_decimals(currency) {
            return format!("{whole}\u{a0}{currency}");
        }
        format!("{whole}{}{hundredths:02}\u{a0}{currency}", self.figures.decimal)
    }

    /// Formats the stored names `A; B; C` as `A, B and C`.
    pub fn authors(&self, stored: &str) -> String {
        let names: Vec<&str> = stored.split(';').map(str::trim).filter(|name| !name.is_empty()).collect();
        match names.as_slice() {
            [] => String::new(),
            [one] => (*one).to_owned(),
            [first @ .., last] => format!("{}{}{last}", first.join(", "), self.figures.and),
        }
    }

    /// Returns the text for the stock of a book: `Last copy`.
    pub fn stock(&self, stock: &StockWords) -> String {
        match stock {
            StockWords::SoldOut => self.stock.out.into(),
            StockWords::LastCopy => self.stock.last.into(),
            StockWords::Few(left) => (self.stock.few)(*left),
            StockWords::InStock => self.stock.plenty.into(),
            StockWords::HeldElsewhere => self.stock.held.into(),
        }
    }

    /// Formats a time in Unix milliseconds.
    pub fn moment(&self, ms: u64) -> Moment {
        let at = utc(ms);
        let (year, month, day) = (at.year(), u8::from(at.month()), at.day());
        let (hour, minute, second) = (at.hour(), at.minute(), at.second());
        let date = self.day(ms);
        Moment {
            shown: (self.figures.moment)(&date, &format!("{hour:02}:{minute:02}")),
            machine: format!("{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}Z"),
        }
    }

    fn month(&self, month: u8) -> &'static str {
        self.figures.months.get(usize::from(month).wrapping_sub(1)).copied().unwrap_or_default()
    }

    /// Formats a date with its known parts: `17 May 2024`, `May 2024`, `2024`.
    pub fn date(&self, date: Published) -> String {
        let (month, year) = (date.month().map(|month| self.month(month)), date.year().to_string());
        match (month, date.day()) {
            (Some(month), Some(day)) => (self.figures.day)(&day.to_string(), month, &year),
            (Some(month), None) => format!("{month} {year}"),
            _ => year,
        }
    }

    /// Formats a year, also a year BC: `1813`, `44 BC`.
    pub fn year(&self, year: i16) -> String {
        if year < 0 { (self.figures.before_our_era)(&year.unsigned_abs().to_string()) } else { year.to_string() }
    }

    /// Returns the name of a book's format.
    pub fn format(&self, format: Format) -> &'static str {
        match format {
            Format::Hardback => self.reads.hardback,
            Format::Paperback => self.reads.paperback,
            Format::BoardBook => self.reads.board_book,
            Format::EBook => self.reads.e_book,
            Format::Audio => self.reads.audio,
            Format::Map => self.reads.map,
            Format::SheetMusic => self.reads.sheet_music,
            Format::Other => self.reads.other,
        }
    }

    /// Returns the name of a book's language, or its code if there is no name.
    pub fn language(&self, code: &str) -> String {
        let name = self.reads.languages.iter().find(|(known, _)| *known == code);
        name.map_or(code, |(_, name)| name).to_owned()
    }

    /// Formats a duration, rounded: `12 s`, `4 min`, `3 h`, `2 days`.
    pub fn span(&self, seconds: u64) -> String {
        match seconds {
            0..120 => format!("{seconds} {}", self.figures.seconds),
            120..7_200 => format!("{} {}", seconds / 60, self.figures.minutes),
            7_200..172_800 => format!("{} {}", seconds / 3_600, self.figures.hours),
            _ => format!("{} {}", self.number(seconds / 86_400), self.figures.days),
        }
    }

    /// Returns the text for the fulfilment of an order.
    pub fn fulfilment(&self, order: &Order) -> &'static str {
        let is_collected = order.terms.is_some() && !order.is_delivery();
        match order.fulfilment() {
            Fulfilment::Packed if is_collected => self.service().ready(),
            Fulfilment::Shipped if is_collected => self.service().collected(),
            Fulfilment::Placed => self.orders.sold,
            Fulfilment::Packed => self.orders.packed,
            Fulfilment::Shipped => self.orders.shipped,
            Fulfilment::Cancelled => self.orders.cancelled,
        }
    }

    /// Returns the name of a book whose title is not known.
    pub fn unnamed(&self, item: ItemId) -> String {
        (self.around.unnamed)(&item.to_string())
    }

    /// Returns the text that tells a customer how safely their order is stored.
    pub fn kept(&self, copies: usize, state: OrderState) -> &'static str {
        match (state, copies) {
            (OrderState::Settled, _) => self.orders.everywhere,
            (OrderState::Confirmed, 0 | 1) => self.orders.once,
            (OrderState::Confirmed, _) => self.orders.twice,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::say::GERMAN;

    #[test]
    fn stock_is_shown_in_words() {
        for (units, english, german) in [
            (0, "Sold out", "Ausverkauft"),
            (1, "Last copy", "Letztes Exemplar"),
            (2, "Only 2 left", "Nur noch 2 da"),
            (3, "Only 3 left", "Nur noch 3 da"),
            (4, "In stock", "Vorrätig"),
            (500, "In stock", "Vorrätig"),
        ] {
            let stock = StockWords::of(units);
            assert_eq!((ENGLISH.stock(&stock), GERMAN.stock(&stock)), (english.to_owned(), german.to_owned()));
        }
        assert!(!StockWords::of(0).can_buy());
        assert!(StockWords::of(1).can_buy());
    }

    #[test]
    fn money_has_the_decimals_of_its_currency_and_the_separators_of_the_language() {
        for (cents, currency, english, german) in [
            (150_000, "¥", "1,500\u{a0}¥", "1.500\u{a0}¥"),
            (150_000, "JPY", "1,500\u{a0}JPY", "1.500\u{a0}JPY"),
            (150_050, "JPY", "1,500.50\u{a0}JPY", "1.500,50\u{a0}JPY"),
            (150_000, "kr", "1,500.00\u{a0}kr", "1.500,00\u{a0}kr"),
        ] {
            assert_eq!(
                (ENGLISH.money(cents, currency), GERMAN.money(cents, currency)),
                (english.into(), german.into())
            );
        }
        for (cents, english, german) in [
            (1250, "12.50\u{a0}€", "12,50\u{a0}€"),
            (5, "0.05\u{a0}€", "0,05\u{a0}€"),
            (99_999, "999.99\u{a0}€", "999,99\u{a0}€"),
            (123_456_789, "1,234,567.89\u{a0}€", "1.234.567,89\u{a0}€"),
        ] {
            assert_eq!((ENGLISH.money(cents, "€"), GERMAN.money(cents, "€")), (english.into(), german.into()));
        }
    }

    #[test]
    fn numbers_use_singular_or_plural() {
        for (number, english, german) in [
            (0, "0 orders", "0 Bestellungen"),
            (1, "1 order", "1 Bestellung"),
            (2, "2 orders", "2 Bestellungen"),
            (1_000, "1,000 orders", "1.000 Bestellungen"),
        ] {
            let said = |say: &Say| say.counted(&say.doing.orders_kept, number);
            assert_eq!((said(&ENGLISH), said(&GERMAN)), (english.to_owned(), german.to_owned()));
        }
    }

    #[test]
    fn authors_are_listed_the_way_people_write_them() {
        for (stored, english, german) in
            [("", "", ""), ("A", "A", "A"), ("A; B", "A and B", "A und B"), ("A; B;C ;", "A, B and C", "A, B und C")]
        {
            assert_eq!((ENGLISH.authors(stored), GERMAN.authors(stored)), (english.to_owned(), german.to_owned()));
        }
    }

    #[test]
    fn a_date_shows_only_its_known_parts() {
        for (read, english, german) in [
            ("2024", "2024", "2024"),
            ("2024-05", "May 2024", "Mai 2024"),
            ("2024-12-01", "1 December 2024", "1. Dezember 2024"),
        ] {
            let date = read.parse().expect("a date");
            assert_eq!((ENGLISH.date(date), GERMAN.date(date)), (english.to_owned(), german.to_owned()));
        }
        assert_eq!((ENGLISH.language("la"), ENGLISH.language("qaa")), ("Latin".to_owned(), "qaa".to_owned()));
        assert_eq!((ENGLISH.year(1813), ENGLISH.year(-44)), ("1813".to_owned(), "44 BC".to_owned()));
        assert_eq!(GERMAN.year(-44), "44 v. Chr.");
    }

    #[test]
    fn a_moment_is_shown_in_utc() {
        let moment = ENGLISH.moment(1_763_695_929_123);
        assert_eq!(moment.shown, "21 November 2025, 03:32 UTC");
        assert_eq!(GERMAN.moment(1_763_695_929_123).shown, "21. November 2025, 03:32 Uhr (UTC)");
        assert_eq!(moment.machine, "2025-11-21T03:32:09Z");
        assert_eq!(ENGLISH.moment(u64::MAX).machine, "1970-01-01T00:00:00Z");
    }

    #[test]
    fn a_span_is_rounded_to_its_largest_unit() {
        for (seconds, words) in [(0, "0 s"), (119, "119 s"), (120, "2 min"), (7_200, "2 h"), (172_800, "2 days")] {
            assert_eq!(ENGLISH.span(seconds), words);
        }
        assert_eq!(GERMAN.span(172_800), "2 Tagen");
    }
}
