//! Short times for the page of an order: `Today, 09:14` and `18 Nov, 16:05`.

use super::badges::short_day;
use domain::calendar::{Date, Zone};
use settings::ShopSettings;
use text::Texts;
use text::formats::Moment;

/// Formats times as seen from today.
pub(super) struct Times {
    texts: Texts,
    zone: Zone,
    today: Date,
}

impl Times {
    pub(super) fn new(texts: Texts, settings: &ShopSettings) -> Self {
        Self { texts, zone: settings.zone().clone(), today: settings.today() }
    }

    /// Formats a time in Unix milliseconds. Only one of another year names its year.
    pub(super) fn at(&self, ms: u64) -> Moment {
        let day = self.zone.day(ms);
        let time = self.texts.time(ms, &self.zone);
        let shown = if day == self.today {
            self.texts.desk_order_page().today(time)
        } else if day.year() == self.today.year() {
            format!("{}, {time}", short_day(self.texts, day))
        } else {
            format!("{} {}, {time}", short_day(self.texts, day), day.year())
        };
        Moment { shown, ..self.texts.moment(ms, &self.zone) }
    }
}
