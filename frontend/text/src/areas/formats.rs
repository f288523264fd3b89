//! The texts of numbers, dates and durations.

use crate::macros::texts;

texts! {
    formats: FormatTexts {
        decimal_separator: en ".", de ",";
        thousands_separator: en ",", de ".";
        months:
            en [
                "January", "February", "March", "April", "May", "June", "July", "August", "September", "October",
                "November", "December",
            ],
            de [
                "Januar", "Februar", "März", "April", "Mai", "Juni", "Juli", "August", "September", "Oktober",
                "November", "Dezember",
            ];
        date(day, month, year): en "{day} {month} {year}", de "{day}. {month} {year}";
        // The time of day, as a pattern for `strftime`.
        time_pattern: en "%H:%M", de "%H:%M";
        moment(day, time, zone): en "{day}, {time} {zone}", de "{day}, {time} Uhr ({zone})";
        money(sign, amount): en "{sign}{amount}", de "{amount}\u{a0}{sign}";
        money_with_letters(letters, amount): en "{letters}\u{a0}{amount}", de "{amount}\u{a0}{letters}";
        year_bc(year): en "{year} BC", de "{year} v. Chr.";
        last_separator: en " and ", de " und ";
        seconds: en "s", de "s";
        minutes: en "min", de "Min.";
        hours: en "h", de "Std.";
        days: en "days", de "Tagen";
        titles: en { One: "{n} title", Other: "{n} titles" }, de { One: "{n} Titel", Other: "{n} Titel" };

        day_of_month(day, month): en "{day} {month}", de "{day}. {month}";
    }
}
