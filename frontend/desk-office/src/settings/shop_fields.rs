//! The fields of the section "Shop". Its country decides the form of the address, and proposes the time zone and the currency.

use super::choices;
use super::page::Entries;
use super::submission::code_of;
use desk::access::Desk;
use domain::address::{AddressPart, region_code};
use domain::customer::Country;
use settings::Setting;
use settings::address::{AddressFields, format_of};
use settings::proposals::default_country;
use shop::admin::currency_lock::CurrencyLock;
use text::Texts;
use web::field::{Control, Field};

/// Returns the fields, and the names and values of the hidden ones.
pub(super) fn fields(
    desk: &Desk,
    entries: &Entries,
    lock: Option<CurrencyLock>,
) -> (Vec<Field>, Vec<(String, String)>) {
    let texts = desk.texts;
    let field = |setting| entries.field(texts, setting).with_class("third");
    let stored_country = &entries.draft.stored[&Setting::Country];
    let is_new = stored_country.is_empty();
    let mut country_field = field(Setting::Country);
    if is_new && country_field.value.is_empty() {
        country_field.value = default_country().map(String::from).unwrap_or_default();
    }
    let country: Option<Country> = country_field.value.to_uppercase().parse().ok();
    let chosen = country.map_or_else(|| country_field.value.clone(), String::from);
    country_field.control = Control::Choice(choices::select(choices::shop_countries(texts), &chosen));

    let mut region = field(Setting::Region).with_class("third region");
    let code = country.and_then(|country| region_code(country, &region.value)).unwrap_or_default();
    region.control = Control::Choice(choices::select(choices::shop_regions(texts, country), code));

    let mut zone = field(Setting::TimeZone);
    let no_zone = if is_new { texts.desk_settings().as_in_country() } else { texts.desk_settings().no_time_zone() };
    zone.control = Control::Choice(choices::select(choices::time_zones(no_zone), &zone.value));

    let mut fields = vec![field(Setting::Name), field(Setting::Email), field(Setting::Phone)];
    fields.extend([country_field, zone, currency(desk, entries, lock)]);
    fields.extend(address(entries.field(texts, Setting::Address), country, code, texts));
    fields.extend([region, entries.field(texts, Setting::Hours), entries.field(texts, Setting::Notice)]);
    let hidden = vec![
        ("country.shown".to_owned(), stored_country.clone()),
        ("currency.shown".to_owned(), code_of(&desk.shop.currency).to_owned()),
    ];
    (fields, hidden)
}

/// Returns the field of the currency, which shows the one in force.
fn currency(desk: &Desk, entries: &Entries, lock: Option<CurrencyLock>) -> Field {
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
fn address(whole: Field, country: Option<Country>, region: &str, texts: Texts) -> Vec<Field> {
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
