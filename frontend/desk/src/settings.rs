//! `/desk/settings`: the name and address of the shop, its prices of deliveries, tax rates, mail server, and legal texts.

mod payments;
mod section;

pub(crate) use section::tabs;

use crate::access::{form_session, redirect_to_sign_in, session};
use crate::field::{Checkbox, Field, FormPage};
use crate::page::{Notice, Section};
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use domain::Problem;
use domain::calendar::Zone;
use serve::input::Form;
use shop::Shop;
use shop::desk::OperatorSession;
use shop::settings::payments::{DEFAULT_ADVANCE_DAYS, DEFAULT_COLLECTION_DAYS};
use shop::settings::{Draft, MailTexts, SaveError, Setting, SettingError, SettingsForm, TAX_ADDED, TAX_INCLUDED};
use std::collections::BTreeMap;
use text::Texts;
use web::failure::PageRefusal;
use web::page::{see_other, status_of};
use web::visitor;

/// Maximum size of the form, in bytes: all texts at their limits, with every byte encoded as three.
pub(super) const FORM_BYTES: usize = 1280 * 1024;

/// The name of the hidden field with [`Draft::baseline`].
const BASELINE: &str = "baseline";
/// The name of the checkbox that removes the password.
const REMOVE_PASSWORD: &str = "remove_smtp_password";

/// Returns the empty field of a setting.
pub(super) fn field(texts: Texts, setting: Setting) -> Field {
    let mails_hint = texts.desk_settings().mails_hint(MailTexts::NAMES.join(", "));
    let advance_hint = texts.desk_payments().advance_days_hint(DEFAULT_ADVANCE_DAYS);
    let collection_hint = texts.desk_payments().collection_days_hint(DEFAULT_COLLECTION_DAYS);
    let (label, hint, rows) = match setting {
        Setting::Name => (texts.desk_settings().shop_name(), "", 1),
        Setting::Address => (texts.desk_settings().address(), texts.desk_settings().address_hint(), 4),
        Setting::Hours => (texts.desk_settings().hours(), "", 3),
        Setting::Email => (texts.accounts().email(), texts.desk_settings().email_hint(), 1),
        Setting::Phone => (texts.desk_orders().phone(), "", 1),
        Setting::Country => (texts.checkout().country(), texts.desk_settings().country_hint(), 1),
        Setting::Region => (texts.desk_settings().region(), texts.desk_settings().region_hint(), 1),
        Setting::TimeZone => (texts.desk_settings().time_zone(), texts.desk_settings().time_zone_hint(), 1),
        Setting::TaxMode => (texts.desk_settings().tax_mode(), "", 1),
        Setting::Delivery => (texts.desk_settings().delivery(), texts.desk_settings().delivery_hint(), 4),
        Setting::Vat => (texts.desk_settings().vat(), texts.desk_settings().vat_hint(), 4),
        Setting::CollectionPayments => (texts.desk_payments().for_collection(), "", 1),
        Setting::DeliveryPayments => (texts.desk_payments().for_delivery(), "", 1),
        Setting::AdvanceDays => (texts.desk_payments().advance_days(), advance_hint.as_str(), 1),
        Setting::CollectionDays => (texts.desk_payments().collection_days(), collection_hint.as_str(), 1),
        Setting::Bank => (texts.desk_settings().bank(), texts.desk_settings().bank_hint(), 3),
        Setting::TaxNumber => (texts.desk_settings().tax_number(), texts.desk_documents().tax_number_hint(), 1),
        Setting::PaymentDays => (texts.desk_documents().payment_days(), texts.desk_documents().payment_days_hint(), 1),
        Setting::RetentionYears => {
            (texts.desk_documents().retention_years(), texts.desk_documents().retention_years_hint(), 1)
        }
        Setting::Url => (texts.desk_settings().url(), texts.desk_settings().url_hint(), 1),
        Setting::Smtp => (texts.desk_settings().smtp(), texts.desk_settings().smtp_hint(), 1),
        Setting::SmtpUser => (texts.desk_settings().smtp_user(), "", 1),
        Setting::SmtpPassword => (texts.desk_settings().smtp_password(), texts.desk_settings().smtp_password_hint(), 1),
        Setting::Mails => (texts.desk_settings().mails(), mails_hint.as_str(), 6),
        Setting::Imprint | Setting::Terms | Setting::Privacy | Setting::Shipping | Setting::Withdrawal => {
            (setting.page_title(texts), texts.desk_settings().page_hint(), 8)
        }
        _ => (setting.name(), "", 1),
    };
    Field { name: setting.name(), label, hint: hint.into(), rows, ..Field::default() }
}

/// Returns the values and labels among which a setting is chosen; none if it is typed.
fn options(texts: Texts, setting: Setting, current: &str) -> Vec<(String, String)> {
    let option = |(value, label): (&str, &str)| (value.to_owned(), label.to_owned());
    let mut options: Vec<(String, String)> = match setting {
        Setting::TaxMode => [
            ("", texts.desk_settings().no_tax_mode()),
            (TAX_INCLUDED, texts.desk_settings().tax_included()),
            (TAX_ADDED, texts.desk_settings().tax_added()),
        ]
        .map(option)
        .into(),
        Setting::TimeZone => {
            let zones = Zone::names().map(|name| (name.clone(), name.replace('_', " ")));
            std::iter::once(option(("", texts.desk_settings().no_time_zone()))).chain(zones).collect()
        }
        _ => return Vec::new(),
    };
    // A program may have saved another spelling, which the form must not change.
    if options.iter().all(|(value, _)| value != current) {
        options.push(option((current, current)));
    }
    options
}

/// Returns the field of the password, which shows only whether there is one.
fn password_field(texts: Texts, draft: &Draft, form: &SettingsForm, mut field: Field) -> Field {
    field.is_secret = true;
    if draft.stored[&Setting::SmtpPassword].is_empty() {
        field.hint = texts.desk_settings().no_password().into();
    } else {
        field.hint = format!("{} {}", texts.desk_settings().has_password(), field.hint);
        field.checkbox = Some(Checkbox {
            name: REMOVE_PASSWORD,
            label: texts.desk_settings().remove_password(),
            is_checked: form.removes_password,
        });
    }
    if draft.conflicts.contains(&Setting::SmtpPassword) {
        field.error = texts.desk_settings().password_conflict().into();
    } else if field.error.is_empty() && form.texts.get(&Setting::SmtpPassword).is_some_and(|typed| !typed.is_empty()) {
        field.error = texts.desk_settings().retype_password().into();
    }
    field
}

/// Returns the page with a draft and the form that it was made from. Sending it again overrides the conflicts that it shows.
fn page(
    shop: &Shop,
    request: &HttpRequest,
    session: &OperatorSession,
    (draft, form): (&Draft, &SettingsForm),
    errors: &[SettingError],
) -> FormPage {
    let texts = visitor::texts(request);
    let filled = |setting| {
        let error = errors.iter().find(|error| error.setting == setting).map(|error| error.message.clone());
        let mut field = Field { error: error.unwrap_or_default(), ..field(texts, setting) };
        if setting == Setting::SmtpPassword {
            return password_field(texts, draft, form, field);
        }
        field.value.clone_from(&draft.texts[&setting]);
        field.options = options(texts, setting, &field.value);
        field.ticks = payments::ticks(texts, setting, &field.value);
        if draft.conflicts.contains(&setting) {
            field.error = format!("{} {}", texts.desk_settings().conflict(), field.error).trim_end().into();
            field.stored = Some(draft.stored[&setting].clone());
        }
        field
    };
    let mut page = FormPage::new(shop, request, session, Section::Settings, texts.desk().settings());
    page.fields = Setting::ALL.map(filled).into();
    page.hidden = Some((BASELINE, draft.baseline.clone()));
    page.second_button = Some(("test", texts.desk_settings().test_mail()));
    page
}

/// Shows the stored settings.
fn stored_page(shop: &Shop, request: &HttpRequest, session: &OperatorSession, notice: Option<Notice>) -> HttpResponse {
    let form = SettingsForm::default();
    page(shop, request, session, (&shop.settings.draft(&form), &form), &[]).show(StatusCode::OK, notice)
}

pub(super) async fn show(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, PageRefusal> {
    let Some(session) = session(&shop, &request) else { return Ok(redirect_to_sign_in()) };
    // Another frontend may have changed the settings a moment ago.
    shop.settings.refresh().await;
    shop.settings.loaded().await.map_err(Problem::from)?;
    let texts = visitor::texts(&request);
    let notice = match request.query_string() {
        "saved" => Some(Notice::done(texts.desk().saved())),
        "saved=without-password" => {
            Some(Notice::done(format!("{} {}", texts.desk().saved(), texts.desk_settings().password_forgotten())))
        }
        _ => None,
    };
    Ok(stored_page(&shop, &request, &session, notice))
}

fn read_form(mut sent: BTreeMap<String, String>) -> Result<SettingsForm, Problem> {
    let baseline = sent.remove(BASELINE).unwrap_or_default();
    let removes_password = sent.remove(REMOVE_PASSWORD).is_some();
    payments::read_ticks(&mut sent);
    let setting = |(name, text): (String, String)| match Setting::named(&name) {
        Some(setting) => Ok((setting, text)),
        None => Err(Problem::invalid(&name, format!("There is no setting “{name}”."))),
    };
    Ok(SettingsForm { texts: sent.into_iter().map(setting).collect::<Result<_, _>>()?, baseline, removes_password })
}

/// Saves the settings that the administrator has changed, all or none. Those that the form omits stay.
pub(super) async fn change(
    shop: Data<Shop>,
    Form(mut form): Form<BTreeMap<String, String>>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let session = form_session(&shop, &request, &form.remove("token").unwrap_or_default())?;
    let is_test = form.remove("test").is_some();
    let form = read_form(form)?;
    let texts = visitor::texts(&request);
    shop.settings.loaded().await.map_err(Problem::from)?;
    let again = |status, notice: &str, draft: &Draft, errors: &[SettingError]| {
        Ok(page(&shop, &request, &session, (draft, &form), errors).show(status, Some(Notice::refusal(notice))))
    };
    let draft = match shop.settings.save(&form, &shop.currency, texts).await {
        Ok(draft) => draft,
        Err(SaveError::Refused(draft, errors)) if draft.conflicts.is_empty() => {
            let labels: Vec<&str> = errors.iter().map(|error| field(texts, error.setting).label).collect();
            return again(
                StatusCode::UNPROCESSABLE_ENTITY,
                &texts.desk().invalid_fields(labels.join(", ")),
                &draft,
                &errors,
            );
        }
        Err(SaveError::Refused(draft, errors)) => {
            let labels: Vec<&str> = draft.conflicts.iter().map(|setting| field(texts, *setting).label).collect();
            return again(StatusCode::CONFLICT, &texts.desk_settings().conflicts(labels.join(", ")), &draft, &errors);
        }
        Err(SaveError::Store(error)) => {
            let problem = Problem::from(error);
            return again(status_of(&problem), &problem.detail, &shop.settings.draft(&form), &[]);
        }
    };
    tracing::info!(operator = session.name(), who = %session.who(), "the settings of the shop were changed");
    shop.changes.record_settings(session.who(), &draft).await;
    // Also if nothing has changed: staff may have put things right at their provider.
    shop.orders.retry_mails().await;
    if !is_test {
        let query = if draft.forgets_password { "saved=without-password" } else { "saved" };
        return Ok(see_other(&format!("/desk/settings?{query}")));
    }
    let settings = shop.settings.current();
    let mut notice = match shop.mailer.send_test_mail(texts).await {
        Ok(()) => Notice::done(texts.desk_settings().test_sent()),
        Err(_) if settings.sender().is_none() => {
            Notice::refusal(format!("{} {}", texts.desk().saved(), texts.mail_errors().no_server()))
        }
        Err(error) => Notice::refusal(format!(
            "{} {}",
            texts.desk().saved(),
            texts.mail_errors().last_failure(texts.mail_errors().send_error(&error))
        )),
    };
    if draft.forgets_password {
        notice.text = format!("{} {}", notice.text, texts.desk_settings().password_forgotten());
    }
    Ok(stored_page(&shop, &request, &session, Some(notice)))
}
