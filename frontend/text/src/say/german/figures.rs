//! The German formats of numbers, dates and lists, and the names of book formats. `languages` has the names of languages.

mod languages;

use crate::say::{Counted, Figures, Reads};

/// Formats of numbers, dates and lists.
pub(super) const FIGURES: Figures = Figures {
    decimal: ',',
    thousands: '.',
    months: [
        "Januar",
        "Februar",
        "März",
        "April",
        "Mai",
        "Juni",
        "Juli",
        "August",
        "September",
        "Oktober",
        "November",
        "Dezember",
    ],
    day: |day, month, year| format!("{day}. {month} {year}"),
    moment: |day, time| format!("{day}, {time} Uhr (UTC)"),
    before_our_era: |year| format!("{year} v. Chr."),
    and: " und ",
    seconds: "s",
    minutes: "Min.",
    hours: "Std.",
    days: "Tagen",
    titles: Counted { one: "{n} Titel", other: "{n} Titel" },
};

/// Names of book formats and languages.
pub(super) const READS: Reads = Reads {
    hardback: "Gebunden",
    paperback: "Taschenbuch",
    board_book: "Pappbilderbuch",
    e_book: "E-Book",
    audio: "Hörbuch",
    map: "Karte",
    sheet_music: "Noten",
    other: "Sonstiges",
    unknown: "Unbekannt",
    languages: languages::LANGUAGES,
};
