//! Tells a line that was imported before from another till's line with the same day, receipt number and article.
//!
//! Such lines differ only in their place among those of their article, and each file counts the places anew. So when a line's key is
//! known with another time or price, the lines of that article get their keys again: each one that of the record which it fits, or a free
//! one. If a record is left over, staff are asked, because the till may have changed that sale.

use super::Till;
use super::facts::History;
use super::records::Question;
use book_files::till_file::line_key;
use domain::calendar::Zone;
use domain::order::Order;
use domain::till::TillLine;
use domain::{MINUTE_MS, Money, Problem};
use std::collections::BTreeMap;

/// The keys that are tried for an article, beyond those of its lines in the file.
const SPARE_KEYS: usize = 16;

/// What is remembered of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Stamp {
    /// Since 1970.
    pub(super) minute: u64,
    pub(super) price: Money,
    pub(super) copies: u32,
}

/// What has happened under a key.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Record {
    Free,
    /// It is empty if nothing but the key was stored. Any line then fits it.
    Used(Vec<Stamp>),
}

impl Stamp {
    pub(super) const fn from_line(line: &TillLine) -> Self {
        Self { minute: line.at_ms / MINUTE_MS, price: line.price, copies: line.copies }
    }

    pub(super) fn from_order(order: &Order) -> Option<Self> {
        let line = order.lines.first()?;
        Some(Self { minute: order.created_ms / MINUTE_MS, price: line.cost, copies: line.quantity.units() })
    }

    fn fits(self, line: &TillLine, zone: &Zone) -> bool {
        let lacks_time = line.lacks_time() || self.minute * MINUTE_MS == zone.start_ms(zone.day(line.at_ms));
        let has_time = lacks_time || self.minute == line.at_ms / MINUTE_MS;
        // A line whose total can't be divided evenly has a second order. Release 0.6 rounded its price instead.
        let has_copies = self.copies == line.copies || line.rest_cents > 0 && self.copies + 1 == line.copies;
        let prices = line.price.cents()..=line.price.cents() + line.rest_cents;
        has_time && has_copies && prices.contains(&self.price.cents())
    }
}

impl Till {
    /// Gives these lines the keys under which they count, and returns the history of those keys.
    pub(super) async fn settle_keys(
        &self,
        mut lines: Vec<&mut TillLine>,
        questions: &BTreeMap<String, Question>,
    ) -> Result<History, Problem> {
        let zone = self.counter.orders.settings.current().zone().clone();
        let history = self.history(&lines.iter().map(|line| &**line).collect::<Vec<_>>()).await?;
        let differs = |line: &TillLine| match self.record(&history, questions, line) {
            Record::Used(stamps) => !stamps.is_empty() && !stamps.iter().any(|stamp| stamp.fits(line, &zone)),
            Record::Free => false,
        };
        let mut articles: BTreeMap<String, Vec<&mut TillLine>> =
            lines.iter().filter(|line| differs(line)).map(|line| (line_key(line, 0), Vec::new())).collect();
        if articles.is_empty() {
            return Ok(history);
        }
        let mut all: Vec<TillLine> = lines.iter().map(|line| TillLine::clone(line)).collect();
        for line in lines.drain(..) {
            if let Some(own) = articles.get_mut(&line_key(line, 0)) {
                own.push(line);
            }
        }
        let candidates = |own: &[&mut TillLine]| -> Vec<TillLine> {
            (0..own.len() + SPARE_KEYS)
                .map(|place| TillLine { key: line_key(own[0], place), ..own[0].clone() })
                .collect()
        };
        all.extend(articles.values().flat_map(|own| candidates(own)));
        let history = self.history(&all.iter().collect::<Vec<_>>()).await?;
        for own in articles.into_values() {
            let record = |line: TillLine| (self.record(&history, questions, &line), line.key);
            let records = candidates(&own).into_iter().map(record).collect();
            assign_keys(own, records, &zone);
        }
        Ok(history)
    }

    fn record(&self, history: &History, questions: &BTreeMap<String, Question>, line: &TillLine) -> Record {
        if let Some(question) = questions.get(&line.key) {
            return Record::Used(vec![Stamp::from_line(&question.line)]);
        }
        if self.open_copies(history, line) == line.copies {
            return Record::Free;
        }
        let ticket = history.marks.ticket(&line.key);
        let stamps = history.marks.stamps(&ticket);
        let of_sale = history.till_sales.get(&self.order_id(&ticket)).filter(|_| stamps.is_empty());
        Record::Used(stamps.into_iter().chain(of_sale.and_then(Stamp::from_order)).collect())
    }
}

/// `records` are those of the lines' article, each with its key.
fn assign_keys(mut lines: Vec<&mut TillLine>, mut records: Vec<(Record, String)>, zone: &Zone) {
    let mut take_key = |line: &mut TillLine, is_own: &dyn Fn(&TillLine, &Record) -> bool| {
        let place = records.iter().position(|(record, _)| is_own(line, record));
        place.map(|place| line.key = records.remove(place).1).is_some()
    };
    let fits = |line: &TillLine, record: &Record| matches!(record, Record::Used(stamps) if stamps.iter().any(|stamp| stamp.fits(line, zone)));
    lines.retain_mut(|line| !take_key(line, &fits));
    lines.retain_mut(|line| !take_key(line, &|_, record| *record == Record::Used(Vec::new())));
    lines.retain_mut(|line| take_key(line, &|_, record| *record == Record::Free));
    let is_record_left = records.iter().any(|(record, _)| *record != Record::Free);
    for line in lines {
        line.shares_receipt = is_record_left;
    }
}
