//! `/desk/settings`: the name and address of the shop, its prices of deliveries, VAT rates, mail server, and legal texts.

use crate::access::{form_session, redirect_to_sign_in, session};
use crate::field::{Checkbox, Field, FormPage};
use crate::page::Notice;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use domain::Problem;
use serve::input::Form;
use shop::Shop;
use shop::desk::OperatorSession;
use shop::settings::{Draft, MailTexts, SaveError, Setting, SettingError, SettingsForm};
use std::collections::BTreeMap;
use text::desk::DeskText;
use text::say::Say;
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
pub(super) fn field(say: &Say, setting: Setting) -> Field {
    let text = say.desk();
    let mails_hint = text.mails_hint(MailTexts::NAMES.join(", "));
    let (label, hint, rows) = match setting {
        Setting::Name => (text.shop_name(), "", 1),
        Setting::Address => (text.address(), text.address_hint(), 4),
        Setting::Hours => (text.hours(), "", 3),
        Setting::Email => (say.accounts.email, text.email_hint(), 1),
        Setting::Phone => (text.phone(), "", 1),
        Setting::Country => (say.checkout.country, text.country_hint(), 1),
        Setting::Delivery => (text.delivery(), text.delivery_hint(), 4),
        Setting::Vat => (text.vat(), text.vat_hint(), 4),
        Setting::Bank => (text.bank(), text.bank_hint(), 3),
        Setting::TaxNumber => (text.tax_number(), "", 1),
        Setting::Url => (text.url(), text.url_hint(), 1),
        Setting::Smtp => (text.smtp(), text.smtp_hint(), 1),
        Setting::SmtpUser => (text.smtp_user(), "", 1),
        Setting::SmtpPassword => (text.smtp_password(), text.smtp_password_hint(), 1),
        Setting::Mails => (text.mails(), mails_hint.as_str(), 6),
        Setting::Imprint | Setting::Terms | Setting::Privacy | Setting::Shipping | Setting::Withdrawal => {
            (setting.page_title(say), text.page_hint(), 8)
        }
    };
    Field { name: setting.name(), label, hint: hint.into(), rows, ..Field::default() }
}

/// Returns the field of the password, which shows only whether there is one.
fn password_field(text: DeskText, draft: &Draft, form: &SettingsForm, mut field: Field) -> Field {
    field.is_secret = true;
    if draft.stored[&Setting::SmtpPassword].is_empty() {
        field.hint = text.no_password().into();
    } else {
        field.hint = format!("{} {}", text.has_password(), field.hint);
        field.checkbox =
            Some(Checkbox { name: REMOVE_PASSWORD, label: text.remove_password(), is_checked: form.removes_password });
    }
    if draft.conflicts.contains(&Setting::SmtpPassword) {
        field.error = text.password_conflict().into();
    } else if field.error.is_empty() && form.texts.get(&Setting::SmtpPassword).is_some_and(|typed| !typed.is_empty()) {
        field.error = text.retype_password().into();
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
    let say = visitor::say(request);
    let text = say.desk();
    let filled = |setting| {
        let error = errors.iter().find(|error| error.setting == setting).map(|error| error.why.clone());
        let mut field = Field { error: error.unwrap_or_default(), ..field(say, setting) };
        if setting == Setting::SmtpPassword {
            return password_field(text, draft, form, field);
        }
        field.value.clone_from(&draft.texts[&setting]);
        if draft.conflicts.contains(&setting) {
            field.error = format!("{} {}", text.conflict(), field.error).trim_end().into();
            field.stored = Some(draft.stored[&setting].clone());
        }
        field
    };
    let mut page = FormPage::new(shop, request, session, "settings", text.settings());
    page.fields = Setting::ALL.map(filled).into();
    page.hidden = Some((BASELINE, draft.baseline.clone()));
    page.second_button = Some(("test", text.test_mail()));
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
    let text = visitor::say(&request).desk();
    let notice = match request.query_string() {
        "saved" => Some(Notice::done(text.saved())),
        "saved=without-password" => Some(Notice::done(format!("{} {}", text.saved(), text.password_forgotten()))),
        _ => None,
    };
    Ok(stored_page(&shop, &request, &session, notice))
}

fn read_form(mut sent: BTreeMap<String, String>) -> Result<SettingsForm, Problem> {
    let baseline = sent.remove(BASELINE).unwrap_or_default();
    let removes_password = sent.remove(REMOVE_PASSWORD).is_some();
    let setting = |(name, text): (String, String)| match Setting::named(&name) {
        Some(setting) => Ok((setting, text)),
        None => Err(Problem::invalid(&name, format!("There is no setting “{name}”."))),
    };
    Ok(SettingsForm { texts: sent.into_iter().map(setting).collect::<Result<_, _>>()?, baseline, removes_password })
}

/// Saves the settings that the administrator has changed, all or none. Those that the form omits stay.
pub(super) async fn change(
    shop: Data<Shop>,
    Form(mut sent): Form<BTreeMap<String, String>>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let session = form_session(&shop, &request, &sent.remove("token").unwrap_or_default())?;
    let is_test = sent.remove("test").is_some();
    let form = read_form(sent)?;
    let say = visitor::say(&request);
    let text = say.desk();
    shop.settings.loaded().await.map_err(Problem::from)?;
    let again = |status, notice: &str, draft: &Draft, errors: &[SettingError]| {
        Ok(page(&shop, &request, &session, (draft, &form), errors).show(status, Some(Notice::refusal(notice))))
    };
    let draft = match shop.settings.save(&form).await {
        Ok(draft) => draft,
        Err(SaveError::Refused(draft, errors)) if draft.conflicts.is_empty() => {
            let labels: Vec<&str> = errors.iter().map(|error| field(say, error.setting).label).collect();
            return again(StatusCode::UNPROCESSABLE_ENTITY, &text.invalid_fields(labels.join(", ")), &draft, &errors);
        }
        Err(SaveError::Refused(draft, errors)) => {
            let labels: Vec<&str> = draft.conflicts.iter().map(|setting| field(say, *setting).label).collect();
            return again(StatusCode::CONFLICT, &text.conflicts(labels.join(", ")), &draft, &errors);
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
    let mut notice = match shop.mailer.send_test_mail(say).await {
        Ok(()) => Notice::done(text.test_sent()),
        Err(_) if settings.sender().is_none() => Notice::refusal(format!("{} {}", text.saved(), text.no_server())),
        Err(error) => Notice::refusal(format!("{} {}", text.saved(), text.mail_failed(say.mails().send_error(&error)))),
    };
    if draft.forgets_password {
        notice.text = format!("{} {}", notice.text, text.password_forgotten());
    }
    Ok(stored_page(&shop, &request, &session, Some(notice)))
}
