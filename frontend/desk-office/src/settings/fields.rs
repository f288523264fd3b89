//! The fields with which a page asks for each setting. A setting that is not named here gets the plain field of its kind.

use super::page::Entries;
use super::{choices, shop_fields};
use desk_frame::access::Desk;
use domain::discount::DiscountReason;
use settings::accepted_payments::STAFF;
use settings::discounts::{cap_setting, usual_cap, usual_reason_cap};
use settings::duties::Duty;
use settings::{EVERYONE, Kind, Setting, TAX_ADDED, TAX_INCLUDED, WITH_TOKEN};
use shop::admin::currency_lock::CurrencyLock;
use std::num::NonZeroU16;
use strum::IntoEnumIterator as _;
use text::{Language, Texts};
use web::field::{Control, Field};

/// Returns the fields of a setting that is no table; none if the shop does not need it, or another part of the page has it.
pub(super) fn of_setting(desk: &Desk, entries: &Entries, lock: Option<CurrencyLock>, setting: Setting) -> Vec<Field> {
    let (texts, settings) = (desk.texts, desk.settings());
    let words = texts.desk_settings();
    let plain = entries.field(texts, setting);
    let choice = |pairs: &[(&str, &str)]| entries.choice(texts, setting, choices::pairs(pairs.iter().copied()));
    // A text that a program has sent must not be lost.
    let is_sent = entries.submission.form.texts.contains_key(&setting);
    let field = match setting {
        Setting::Address => return shop_fields::address(entries, texts),
        Setting::Smtp => return mail_server(plain, texts),
        Setting::SmtpPassword => return password_fields(entries, texts),
        Setting::CollectionPayments
        | Setting::DeliveryPayments
        | Setting::StripeKey
        | Setting::GuaranteeEnglish
        | Setting::GuaranteeGerman => return Vec::new(),
        _ if setting.kind() == Kind::Page && !is_sent => return Vec::new(),
        Setting::Register if !settings.has_duty(Duty::Register) => return Vec::new(),
        Setting::DeliveryDays | Setting::DeliveryDaysAbroad if !settings.has_duty(Duty::DeliveryTime) => {
            return Vec::new();
        }
        Setting::UnpaidCopies if !entries.is_public => return Vec::new(),

        Setting::Name | Setting::Email | Setting::Phone => plain.with_class("third"),
        Setting::Country => shop_fields::country_field(entries, texts),
        Setting::TimeZone => shop_fields::time_zone(entries, texts),
        Setting::Currency => shop_fields::currency(desk, entries, lock),
        Setting::Region => shop_fields::region(entries, texts),
        Setting::TaxMode => {
            choice(&[("", words.no_tax_mode()), (TAX_INCLUDED, words.tax_included()), (TAX_ADDED, words.tax_added())])
                .with_class("half")
        }
        Setting::InvoiceFor => {
            // Saving the page must not turn the default into a choice.
            let staff = if plain.value == STAFF { STAFF } else { "" };
            let field = choice(&[(staff, words.invoice_for_staff()), (EVERYONE, words.invoice_for_everyone())]);
            Field { hint: words.invoice_for_hint().into(), ..field }
        }
        Setting::CollectionDays | Setting::LapseDays => collection_field(entries, texts, setting),
        Setting::Language => {
            let languages = Language::choices().map(|language| (language.tag(), language.name()));
            choice(&std::iter::once(("", words.as_in_country())).chain(languages).collect::<Vec<_>>())
                .with_class("half")
        }
        Setting::OpenPurchases => {
            // Saving the page must not turn the default into a choice.
            let default = if entries.is_public { WITH_TOKEN } else { EVERYONE };
            let value = |choice| if choice == default && plain.value != choice { "" } else { choice };
            choice(&[(value(EVERYONE), words.for_everyone()), (value(WITH_TOKEN), words.with_token())])
        }
        _ if setting.kind() == Kind::DiscountCap => cap_field(desk, entries, setting),
        Setting::Url if !entries.deployment.url.is_empty() => {
            Field { hint: words.default_url_hint(&entries.deployment.url), ..plain }
        }
        Setting::DeliveryDays | Setting::DeliveryDaysAbroad | Setting::TaxNumber | Setting::SmtpUser => {
            plain.with_class("half")
        }
        _ if matches!(plain.control, Control::Keyboard("numeric")) => plain.with_class("half"),
        _ => plain,
    };
    vec![field]
}

/// An order lapses after the days to collect, so the two settings are one number and a tick box.
fn collection_field(entries: &Entries, texts: Texts, setting: Setting) -> Field {
    let [days, lapse] = [Setting::CollectionDays, Setting::LapseDays].map(|setting| entries.field(texts, setting));
    if setting == Setting::CollectionDays {
        let value = if lapse.value.is_empty() { days.value.clone() } else { lapse.value };
        return Field { value, ..days.with_class("half") };
    }
    let error = if lapse.error == days.error { String::new() } else { lapse.error.clone() };
    Field { name: "lapse_days.tick".into(), control: Control::Tick, error, ..lapse }
}

/// Describes the highest discount on new books.
pub(super) fn cap_label(cap: Option<u8>, texts: Texts) -> String {
    let words = texts.desk_discounts();
    match cap {
        None => words.no_cap().to_owned(),
        Some(0) => words.no_discounts().to_owned(),
        Some(percent) => words.cap(percent),
    }
}

fn cap_field(desk: &Desk, entries: &Entries, setting: Setting) -> Field {
    let country = entries.draft.texts[&Setting::Country].parse().ok();
    let usual = match DiscountReason::iter().find(|reason| cap_setting(*reason) == setting) {
        Some(reason) => usual_reason_cap(reason, country, desk.settings().discount_cap()),
        None => usual_cap(country),
    };
    let default = desk.texts.desk_discounts().as_in_country(cap_label(usual.0, desk.texts));
    let field = entries.field(desk.texts, setting);
    Field { hint: format!("{} {default}", field.hint).trim_start().to_owned(), ..field }
}

/// Returns the fields of the host and the port.
fn mail_server(server: Field, texts: Texts) -> Vec<Field> {
    let words = texts.desk_settings();
    let (host, port) = server.value.rsplit_once(':').unwrap_or((server.value.as_str(), ""));
    let has_wrong_port = !port.is_empty() && port.parse::<NonZeroU16>().is_err();
    let mut port = Field {
        value: port.to_owned(),
        placeholder: "587",
        ..Field::new("smtp.port", words.smtp_port()).with_class("third").with_control(Control::Keyboard("numeric"))
    };
    let value = host.to_owned();
    let mut host = Field { name: "smtp.host".into(), value, ..server.with_class("rest") };
    if has_wrong_port {
        port.error = std::mem::take(&mut host.error);
    }
    vec![host, port]
}

/// Returns the field of the password, which shows only whether there is one, and the box that removes it.
fn password_fields(entries: &Entries, texts: Texts) -> Vec<Field> {
    let words = texts.desk_settings();
    let form = &entries.submission.form;
    let mut field = entries.field(texts, Setting::SmtpPassword).with_class("half");
    if entries.draft.conflicts.contains(&Setting::SmtpPassword) {
        field.error = words.password_conflict().into();
    } else if field.error.is_empty() && form.secret(Setting::SmtpPassword).is_some() {
        field.error = words.retype_password().into();
    }
    if entries.draft.stored[&Setting::SmtpPassword].is_empty() {
        return vec![Field { hint: words.no_password().into(), ..field }];
    }
    let remove = entries.removal(Setting::SmtpPassword, words.remove_password());
    vec![Field { hint: words.has_password().into(), ..field }, remove]
}
