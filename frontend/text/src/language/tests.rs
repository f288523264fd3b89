//! A language with a region and ten texts, which exists only in these tests. `XA` is a code for private use.

use crate::translation::translation;
use crate::{Language, PluralCategory, Texts, countries, currencies};
use domain::calendar::Zone;
use domain::message::{Message, Position};

translation! {
    Test:
    formats {
        decimal_separator: ".";
        thousands_separator: "’";
        money(sign, amount): "{sign} {amount}";
        // The order of the parameters differs from that in the area.
        date(month, day, year): "{month} {day}, {year}";
        time_pattern: "%-I:%M %p";
        moment(day, time, zone): "{day}, {time} {zone}";
        titles: { One: "ein Buch", Two: "beide Bücher", Other: "{n} Bücher" };
    }
    layout {
        cart: "Körbli";
        unnamed_book(number): "Büchli {number}";
    }
    scripts {
        saved: "Gesichert";
    }
}

pub(super) const fn one_two_or_other(number: u64) -> PluralCategory {
    match number {
        1 => PluralCategory::One,
        2 => PluralCategory::Two,
        _ => PluralCategory::Other,
    }
}

const TEXTS: Texts = Language::Test.texts();

#[test]
fn own_texts_replace_those_of_the_base() {
    assert_eq!(TEXTS.layout().cart(), "Körbli");
    assert_eq!(TEXTS.layout().unnamed_book(7), "Büchli 7");
    assert!(TEXTS.scripts().to_json().starts_with(r#"{"saved":"Gesichert","saving":"Wird gespeichert","#));
    assert_eq!(Language::German.texts().layout().cart(), "Warenkorb");
}

#[test]
fn other_texts_and_names_come_from_the_base() {
    assert_eq!(TEXTS.layout().search(), "Suchen");
    assert_eq!(TEXTS.cart().unit_price(5), "je 5");
    assert_eq!(TEXTS.message(&Message::Place(Position::Line(2))), "Zeile 2");
    assert_eq!(countries::name("AT".parse().expect("a code"), Language::Test), "Österreich");
    assert_eq!(currencies::all(Language::Test), currencies::all(Language::German));
}

#[test]
fn dates_and_money_have_their_own_formats() {
    assert_eq!(TEXTS.money(123_450, "EUR"), "€ 1’234.50");
    assert_eq!(TEXTS.moment(1_763_695_929_123, &Zone::UTC).shown, "November 21, 2025, 3:32 AM UTC");
}

#[test]
fn a_plural_follows_the_rule_of_the_language_that_wrote_it() {
    assert_eq!([1, 2, 3].map(|number| TEXTS.titles(number)), ["ein Buch", "beide Bücher", "3 Bücher"]);
    let orders = TEXTS.status().orders_stored();
    assert_eq!([2, 1_000].map(|number| orders.format(number)), ["2 Bestellungen", "1’000 Bestellungen"]);
}

#[test]
fn every_language_is_read_from_its_tag() {
    for language in Language::ALL {
        assert_eq!(language.tag().parse().ok(), Some(language));
    }
}

#[test]
fn lookup_finds_the_closest_language() {
    for (tag, expected) in [
        ("DE-xa", Some(Language::Test)),
        ("de-XA-1996", Some(Language::Test)),
        ("de-XB", Some(Language::German)),
        ("de", Some(Language::German)),
        ("den-XA", None),
        ("", None),
    ] {
        assert_eq!(Language::lookup(tag), expected, "{tag}");
    }
}

#[test]
fn a_regional_variety_knows_its_language() {
    assert_eq!(Language::Test.without_region(), Some(Language::German));
    assert_eq!(Language::German.without_region(), None);
}
