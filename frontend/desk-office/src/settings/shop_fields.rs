//! The fields of the section "Shop details". Its country decides the form of the address, and proposes the time zone and the currency.

use super::choices;
use super::page::Entries;
use super::submission::code_of;
use desk_frame::access::Desk;
use domain::address::{AddressPart, region_code};
use domain::customer::Country;
use settings::Setting;
use settings::address::{AddressFields, format_of};
use settings::proposals::default_country;
use shop::admin::currency_lock::CurrencyLock;
use text::Texts;
use web::field::{Control, Field};

/// Returns the text of the country. A new shop starts with that of its server.
fn country_text(entries: &Entries) -> String {
    let text = &entries.draft.texts[&Setting::Country];
    let is_new = text.is_empty() && entries.draft.stored[&Setting::Country].is_empty();
    default_country().filter(|_| is_new).map_or_else(|| text.clone(), String::from)
}

fn country(entries: &Entries) -> Option<Country> {
    country_text(entries).to_uppercase().parse().ok()
}

fn chosen_region(entries: &Entries) -> &'static str {
    country(entries)
        .and_then(|country| region_code(country, &entries.draft.texts[&Setting::Region]))
        .unwrap_or_default()
}

pub(super) fn country_field(entries: &Entries, texts: Texts) -> Field {
    let chosen = country(entries).map_or_else(|| country_text(entries), String::from);
    let list = choices::select(choices::shop_countries(texts), &chosen);
    entries.field(texts, Setting::Country).with_class("third").with_control(Control::Choice(list))
}

pub(super) fn region(entries: &Entries, texts: Texts) -> Field {
    let list = choices::select(choices::shop_regions(texts, country(entries)), chosen_region(entries));
    entries.field(texts, Setting::Region).with_class("third region").with_control(Control::Choice(list))
}

pub(super) fn time_zone(entries: &Entries, texts: Texts) -> Field {
    let is_new = entries.draft.stored[&Setting::Country].is_empty();
    let no_zone = if is_new { texts.desk_settings().as_in_country() } else { texts.desk_settings().no_time_zone() };
    entries.choice(texts, Setting::TimeZone, choices::time_zones(no_zone)).with_class("third")
}

/// Returns the field of the currency, which shows the one in force.
pub(super) fn currency(desk: &Desk, entries: &Entries, lock: Option<CurrencyLock>) -> Field {
    let texts = desk.texts;
    let words = texts.desk_settings();
    let is_open =
        lock.is_none() && !desk.shop.currency.is_chosen() && entries.draft.stored[&Setting::Country].is_empty();
    let sent = entries.submission.form.texts.get(&Setting::Currency).filter(|_| lock.is_none());
    let value = sent.map_or(if is_open { "" } else { code_of(&desk.shop.currency) }, String::as_str);
    let list = choices::shop_currencies(texts, is_open.then_some(words.as_in_country()));
    let field = entries.field(texts, Setting::Currency).with_class("third");
    let hint = lock.map_or(words.currency_hint(), |lock| lock.text(texts));
    Field {
        hint: if field.error == hint { String::new() } else { hint.into() },
        control: Control::Choice(choices::select(list, value)),
        is_disabled: lock.is_some(),
        ..field
    }
}

/// Returns the parts of the address, or its one field if the text does not have the country's format.
pub(super) fn address(entries: &Entries, texts: Texts) -> Vec<Field> {
    let (whole, country, region) = (entries.field(texts, Setting::Address), country(entries), chosen_region(entries));
    let Some(parts) = AddressFields::from_text(&whole.value, country, region) else { return vec![whole] };
    let format = format_of(country);
    let part = |name, part, value, class| Field {
        class,
        value,
        ..Field::new(name, texts.addresses().part_label(&format, part))
    };
    let street = part("address.street", AddressPart::Street, parts.street, "rest");
    let line2 = part("address.line2", AddressPart::Line2, parts.line2, "third");
    vec![
        Field { id: whole.id, error: whole.error, stored: whole.stored, ..street },
        Field { label: texts.desk_settings().address_line2(), ..line2 },
        part("address.postal_code", AddressPart::PostalCode, parts.postal_code, "third"),
        part("address.city", AddressPart::City, parts.city, "third"),
    ]
}
