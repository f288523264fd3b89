//! The delivery rates as a list, in which the owner adds, changes, moves and removes one rate at a time. Pure.

use crate::delivery::{line, read_rates};
use crate::rows::{CellError, Column, Row, Table};
use pricing::DeliveryRate;
use text::Texts;

/// The rates in the order of their setting. Among those of one country, the checkout preselects the first that fits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RateList(Vec<DeliveryRate>);

impl RateList {
    /// Returns `None` if the setting's text can't be read.
    pub fn read(text: &str, texts: Texts) -> Option<Self> {
        read_rates(text, texts).ok().map(|rates| Self(rates.0))
    }

    pub fn to_text(&self) -> String {
        self.0.iter().map(line).collect::<Vec<_>>().join("\n")
    }

    pub fn rates(&self) -> &[DeliveryRate] {
        &self.0
    }

    /// Returns the fields of a rate: a row for any order, and one for each other price of larger orders.
    pub fn rows(&self, position: usize, currency: &str, texts: Texts) -> Option<Vec<Row>> {
        Table::Delivery.to_rows(&line(self.0.get(position)?), currency, texts)
    }

    /// Returns the position of the rate above this one in its country.
    pub fn above(&self, position: usize) -> Option<usize> {
        let country = self.0.get(position)?.country;
        self.0[..position].iter().rposition(|rate| rate.country == country)
    }

    /// Returns the position of the rate below this one in its country.
    pub fn below(&self, position: usize) -> Option<usize> {
        (position + 1..self.0.len()).find(|other| self.above(*other) == Some(position))
    }

    /// Lets a rate change places with the one above it, if there is one.
    pub fn move_up(&mut self, position: usize) {
        if let Some(above) = self.above(position) {
            self.0.swap(above, position);
        }
    }

    pub fn remove(&mut self, position: usize) -> Option<DeliveryRate> {
        (position < self.0.len()).then(|| self.0.remove(position))
    }

    /// Replaces the rate at `position` by the one that these rows describe, or adds it.
    ///
    /// A new rate for some postal codes comes first, because a rate for the whole country would always be preselected before it.
    pub fn with_rate(
        mut self,
        position: Option<usize>,
        rows: &[Row],
        currency: &str,
        texts: Texts,
    ) -> Result<Self, Vec<CellError>> {
        let error = |column, message: &str| vec![CellError { row: 0, column, message: message.into() }];
        let rate =
            Self::read(&Table::Delivery.to_text(rows, currency, texts)?, texts).and_then(|mut list| list.0.pop());
        let rate = rate.ok_or_else(|| error(Column::Country, texts.setup().choose_country()))?;
        let position = position.filter(|position| self.remove(*position).is_some());
        for other in self.0.iter_mut().filter(|other| other.country == rate.country) {
            // Only the single rate of a country can do without a name.
            if other.name.is_empty() {
                other.name = texts.rates().standard().into();
            }
            if rate.name.is_empty() {
                return Err(error(Column::RateName, texts.rates().needs_name()));
            } else if other.is_named(&rate.name) {
                return Err(error(Column::RateName, texts.rates().name_is_taken()));
            }
        }
        let first = self.0.iter().position(|other| other.country == rate.country);
        let position = position.or(first.filter(|_| !rate.postal_codes.is_empty())).unwrap_or(self.0.len());
        self.0.insert(position, rate);
        Ok(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use text::ENGLISH;

    fn list(text: &str) -> RateList {
        RateList::read(text, ENGLISH).expect("rates")
    }

    fn with_rate(text: &str, position: Option<usize>, rate: &str) -> Result<String, Column> {
        let rows = list(rate).rows(0, "€", ENGLISH).expect("a rate");
        list(text)
            .with_rate(position, &rows, "€", ENGLISH)
            .map(|list| list.to_text())
            .map_err(|errors| errors[0].column)
    }

    #[test]
    fn a_rate_moves_within_its_country() {
        let mut rates = list("DE 3; name A\nAT 9\nDE 5; name B");
        assert_eq!([rates.above(0), rates.below(0), rates.below(1)], [None, Some(2), None]);
        rates.move_up(2);
        assert_eq!(rates.to_text(), "DE 5.00; name B\nAT 9.00\nDE 3.00; name A");
    }

    #[test]
    fn a_local_rate_comes_first_and_the_old_one_gets_a_name() {
        assert_eq!(
            with_rate("AT 9\nDE 3", None, "DE 0; name Bike; codes 10115"),
            Ok("AT 9.00\nDE 0.00; name Bike; codes 10115\nDE 3.00; name Standard".into())
        );
    }

    #[test]
    fn a_changed_rate_keeps_its_place_and_takes_no_name_of_another() {
        let rates = "DE 3; name A\nDE 5; name B";
        assert_eq!(
            with_rate(rates, Some(0), "DE 4; 1 from 20; name A"),
            Ok("DE 4.00; 1.00 from 20.00; name A\nDE 5.00; name B".into())
        );
        assert_eq!(with_rate(rates, Some(0), "DE 4; name b"), Err(Column::RateName));
        assert_eq!(with_rate(rates, None, "DE 4"), Err(Column::RateName));
    }
}
