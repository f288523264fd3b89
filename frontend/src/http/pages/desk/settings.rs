//! `/desk/settings`: the name and address of the shop, its prices of deliveries, VAT rates, mail server, and legal texts.

use super::field::{Field, FormPage};
use super::{Notice, form_session, redirect_to_sign_in, session};
use crate::http::pages::failure::PageRefusal;
use crate::http::pages::{see_other, status_of};
use crate::session::visitor;
use crate::shop::Shop;
use crate::shop::desk::OperatorSession;
use crate::shop::mails::test_mail;
use crate::shop::settings::{MailTexts, Setting, SettingError, ShopSettings};
use crate::text::say::Say;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use domain::Problem;
use serve::input::Form;
use std::collections::BTreeMap;

/// Maximum size of the form, in bytes: all texts at their limits, with every byte encoded as three.
pub(super) const FORM_BYTES: usize = 1280 * 1024;

fn field(say: &Say, setting: Setting, value: &str, errors: &[SettingError]) -> Field {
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
            (say.shop_page(setting), text.page_hint(), 8)
        }
    };
    let error = errors.iter().find(|error| error.setting == setting).map(|error| error.why.clone()).unwrap_or_default();
    Field {
        name: setting.name(),
        label,
        hint: hint.into(),
        rows,
        value: value.into(),
        is_secret: setting == Setting::SmtpPassword,
        error,
    }
}

fn page(
    shop: &Shop,
    request: &HttpRequest,
    session: &OperatorSession,
    texts: &BTreeMap<Setting, String>,
    errors: &[SettingError],
) -> FormPage {
    let say = visitor::say(request);
    let mut page = FormPage::new(shop, request, session, "settings", say.desk().settings());
    page.fields = texts.iter().map(|(setting, value)| field(say, *setting, value, errors)).collect();
    page.second_button = Some(("test", say.desk().test_mail()));
    page
}

/// Reads the settings again, because another frontend may have changed them a moment ago.
async fn stored_texts(shop: &Shop) -> Result<BTreeMap<Setting, String>, Problem> {
    shop.settings.refresh().await;
    let settings = shop.settings.loaded().await?;
    Ok(Setting::ALL.map(|setting| (setting, settings.text(setting).to_owned())).into())
}

pub(super) async fn show(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, PageRefusal> {
    let Some(session) = session(&shop, &request) else { return Ok(redirect_to_sign_in()) };
    let notice = (request.query_string() == "saved").then(|| Notice::done(visitor::say(&request).desk().saved()));
    Ok(page(&shop, &request, &session, &stored_texts(&shop).await?, &[]).show(StatusCode::OK, notice))
}

/// Saves the settings, all or none. Those that the form omits stay.
pub(super) async fn change(
    shop: Data<Shop>,
    Form(mut sent): Form<BTreeMap<String, String>>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let session = form_session(&shop, &request, &sent.remove("token").unwrap_or_default())?;
    let (say, is_test, mut texts) = (visitor::say(&request), sent.remove("test").is_some(), stored_texts(&shop).await?);
    for (name, text) in sent {
        let setting =
            Setting::named(&name).ok_or_else(|| Problem::invalid(&name, format!("There is no setting “{name}”.")))?;
        if setting != Setting::SmtpPassword || !text.is_empty() {
            texts.insert(setting, text);
        }
    }
    let again = |status, notice, errors: &[SettingError]| {
        Ok(page(&shop, &request, &session, &texts, errors).show(status, Some(notice)))
    };
    let wanted = match ShopSettings::read(texts.clone()) {
        Ok(wanted) => wanted,
        Err(errors) => {
            return again(StatusCode::UNPROCESSABLE_ENTITY, Notice::refusal(say.desk().not_saved()), &errors);
        }
    };
    if let Err(problem) = shop.settings.change(&wanted).await.map_err(Problem::from) {
        return again(status_of(&problem), Notice::refusal(problem.detail), &[]);
    }
    tracing::info!(operator = session.name(), who = %session.who(), "the settings of the shop were changed");
    if !is_test {
        return Ok(see_other("/desk/settings?saved"));
    }
    let notice = match shop.mailer.send(&wanted, test_mail(&wanted, say)).await {
        Ok(()) => Notice::done(say.desk().test_sent()),
        Err(why) => Notice::refusal(format!("{} {}", say.desk().saved(), say.desk().mail_failed(why))),
    };
    again(StatusCode::OK, notice, &[])
}
