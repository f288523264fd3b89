//! The English formats of numbers, dates and lists, and the names of book formats. `languages` has the names of languages.

mod languages;

use crate::say::{Counted, Figures, Reads};

/// Formats of numbers, dates and lists.
pub(super) const FIGURES: Figures = Figures {
    decimal: '.',
    thousands: ',',
    months: [
        "January",
        "February",
        "March",
        "April",
        "May",
        "June",
        "July",
        "August",
        "September",
        "October",
        "November",
        "December",
    ],
    day: |day, month, year| format!("{day} {month} {year}"),
    moment: |day, time| format!("{day}, {time} UTC"),
    before_our_era: |year| format!("{year} BC"),
    and: " and ",
    seconds: "s",
    minutes: "min",
    hours: "h",
    days: "days",
    titles: Counted { one: "{n} title", other: "{n} titles" },
};

/// Names of book formats and languages.
pub(super) const READS: Reads = Reads {
    hardback: "Hardback",
    paperback: "Paperback",
    board_book: "Board book",
    e_book: "E-book",
    audio: "Audiobook",
    map: "Map",
    sheet_music: "Sheet music",
    other: "Other",
    unknown: "Unknown",
    languages: languages::LANGUAGES,
};
