//! Sales as a bar chart. Positions along the time are percentages, so the chart fits any width without scaling its labels. This
//! module does no I/O and reads no clock.

use crate::orders::badges::short_day;
use askama::Template;
use domain::calendar::Date;
use text::Texts;

/// The height of the highest line above the base line, in pixels.
const PLOT_HEIGHT: u64 = 190;
/// Maximum lines above the base line.
const MAX_LINES: u64 = 4;
/// Maximum labels below the bars. More would overlap on a phone.
const MAX_LABELS: usize = 5;
/// Maximum days with a bar each. A longer period has a bar for each month.
const MAX_DAILY_BARS: usize = 62;

/// The sales of a day.
pub(crate) struct ChartDay {
    pub(crate) day: Date,
    pub(crate) cents: u64,
    /// The part of them that is drawn in the counter's colour.
    pub(crate) counter_cents: u64,
}

/// A chart, which renders itself.
#[derive(Debug, Template)]
#[template(path = "parts/desk/reports/chart.html")]
pub(crate) struct Chart {
    /// A description for screen readers.
    description: String,
    /// The vertical position of each line, and its amount.
    lines: Vec<(u64, String)>,
    bars: Vec<Bar>,
    /// The width of a bar, in percent.
    bar_width: String,
}

#[derive(Debug)]
struct Bar {
    /// Its left edge and its centre, in percent.
    left: String,
    centre: String,
    top: u64,
    height: u64,
    counter_height: u64,
    title: String,
    label: Option<String>,
    is_today: bool,
}

/// The sales of a day or a month.
struct Column {
    name: String,
    label: String,
    cents: u64,
    counter_cents: u64,
    is_today: bool,
}

impl Chart {
    /// Draws these days, which follow each other without a gap.
    pub(crate) fn from_days(texts: Texts, currency: &str, days: &[ChartDay], today: Option<Date>) -> Self {
        let columns = columns(texts, days, today);
        let best = columns.iter().filter(|column| column.cents > 0).max_by_key(|column| column.cents);
        let highest = best.map_or(10_000, |best| best.cents);
        let step = line_step(highest);
        let top_cents = highest.div_ceil(step).saturating_mul(step);
        let height = |cents: u64| {
            u64::try_from(u128::from(cents) * u128::from(PLOT_HEIGHT) / u128::from(top_cents)).unwrap_or(0)
        };
        // In sixths of a column, of which a bar takes the middle four.
        let percent = |sixths: usize| {
            let hundredths = sixths * 10_000 / (6 * columns.len().max(1));
            format!("{}.{:02}%", hundredths / 100, hundredths % 100)
        };
        let label_interval = match columns.len().div_ceil(MAX_LABELS) {
            // Labels on the same weekday are easier to compare.
            interval @ 5.. if days.len() <= MAX_DAILY_BARS => interval.next_multiple_of(7),
            interval => interval,
        };
        let bar = |(index, column): (usize, &Column)| {
            // A small sale still shows.
            let counter_height = height(column.counter_cents);
            let height = height(column.cents).max(u64::from(column.cents > 0));
            Bar {
                left: percent(6 * index + 1),
                centre: percent(6 * index + 3),
                top: PLOT_HEIGHT - height,
                height,
                counter_height,
                title: format!("{}: {}", column.name, texts.money(column.cents, currency)),
                label: (columns.len() - 1 - index).is_multiple_of(label_interval).then(|| column.label.clone()),
                is_today: column.is_today,
            }
        };
        let line = |cents| (PLOT_HEIGHT - height(cents), whole_amount(texts, cents, currency));
        Self {
            description: match best {
                Some(best) => texts.desk_reports().chart(&best.name, texts.money(best.cents, currency)),
                None => texts.desk_reports().no_sales().to_owned(),
            },
            lines: (0..=top_cents / step).map(|index| line(index * step)).collect(),
            bars: columns.iter().enumerate().map(bar).collect(),
            bar_width: percent(4),
        }
    }
}

fn columns(texts: Texts, days: &[ChartDay], today: Option<Date>) -> Vec<Column> {
    let is_daily = days.len() <= MAX_DAILY_BARS;
    let groups = days.chunk_by(|one, next| !is_daily && one.day.month() == next.day.month());
    let column = |group: &[ChartDay]| {
        let day = group[0].day;
        let is_today = group.iter().any(|sales| Some(sales.day) == today);
        let (name, label) = if is_daily {
            (texts.day(day), if is_today { texts.desk().today().to_owned() } else { short_day(texts, day) })
        } else {
            let month = usize::from(day.month().unsigned_abs()) - 1;
            let name = format!("{} {}", texts.formats().months()[month], day.year());
            (name, format!("{}/{}", day.month(), day.year()))
        };
        let (cents, counter_cents) =
            (group.iter().map(|sales| sales.cents).sum(), group.iter().map(|sales| sales.counter_cents).sum());
        Column { name, label, cents, counter_cents, is_today }
    };
    groups.map(column).collect()
}

/// Returns the distance of the lines in cents: the smallest of 1, 2, 5, 10, 20 … whole units that needs few enough lines.
fn line_step(highest_cents: u64) -> u64 {
    let mut steps = (2..19).flat_map(|power| [1, 2, 5].map(|factor| factor * 10_u64.pow(power)));
    steps.find(|step| highest_cents.div_ceil(*step) <= MAX_LINES).unwrap_or(highest_cents)
}

/// Formats an amount without cents: `€200`.
fn whole_amount(texts: Texts, cents: u64, currency: &str) -> String {
    texts.money(cents, currency).replace(&format!("{}00", texts.formats().decimal_separator()), "")
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::calendar::{add_days, parse_day};

    fn chart(cents: &[u64]) -> Chart {
        let first = parse_day("2026-10-21").expect("a day");
        let sales =
            |(index, cents): (i32, &u64)| ChartDay { day: add_days(first, index), cents: *cents, counter_cents: 0 };
        let days: Vec<ChartDay> = (0..).zip(cents).map(sales).collect();
        Chart::from_days(text::ENGLISH, "€", &days, days.last().map(|last| last.day))
    }

    fn labels(chart: &Chart) -> Vec<&str> {
        chart.bars.iter().filter_map(|bar| bar.label.as_deref()).collect()
    }

    #[test]
    fn bars_are_proportional_to_the_sales_below_a_round_amount() {
        let chart = chart(&[0, 1, 25_000, 50_000, 59_999]);
        assert_eq!(chart.lines, [(190, "€0".into()), (127, "€200".into()), (64, "€400".into()), (0, "€600".into())]);
        assert_eq!(chart.bars.iter().map(|bar| bar.height).collect::<Vec<_>>(), [0, 1, 79, 158, 189]);
        assert_eq!(chart.description, "Sales chart. Highest: 25 October 2026, €599.99.");
    }

    #[test]
    fn a_month_has_a_label_each_week_and_a_year_a_bar_each_month() {
        assert_eq!(labels(&chart(&[100; 30])), ["22 Oct", "29 Oct", "5 Nov", "12 Nov", "Today"]);
        let year = chart(&[100; 365]);
        assert_eq!((year.bars.len(), year.bars[1].title.as_str()), (13, "November 2026: €30.00"));
        assert_eq!(labels(&year), ["10/2026", "1/2027", "4/2027", "7/2027", "10/2027"]);
    }

    #[test]
    fn no_sales_and_huge_ones_can_be_drawn() {
        assert_eq!(chart(&[0; 3]).description, "Nothing was sold in this period.");
        assert!(chart(&[]).bars.is_empty());
        assert!(chart(&[u64::MAX]).bars[0].height <= PLOT_HEIGHT);
    }
}
