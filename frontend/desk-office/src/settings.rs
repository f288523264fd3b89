//! `/desk/settings`: an [`index`] of short pages, one for each [`SettingsSection`]. Any of their addresses saves any settings.

pub(crate) mod backups;
pub(crate) mod checklist;
mod choices;
mod field;
mod fields;
pub(crate) mod guarantee;
pub(crate) mod index;
pub(crate) mod legal;
pub(crate) mod offsite;
mod page;
mod payments;
pub(crate) mod rates;
mod shop_fields;
pub(crate) mod square;
mod stripe;
mod stripe_key;
mod submission;
mod table;
pub(crate) mod test_mail;
mod zip_file;
pub(crate) mod zip_table;

use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use desk_frame::access::{Administrator, AdministratorForm, Desk};
use desk_frame::page::{Notice, PageResult};
use domain::Problem;
use page::{Entries, SettingsPage};
use settings::stripe_key::can_mean;
use settings::{Draft, SaveError, Setting, SettingError, SettingsForm, SettingsSection};
use shop::Shop;
use shop::admin::currency_lock::CurrencyLock;
use std::collections::BTreeMap;
use strum::VariantArray as _;
use submission::{Action, Submission};
use text::Texts;
use web::page::{see_other, status_of};

/// Maximum size of the form, in bytes: all texts at their limits, with every byte encoded as three.
pub(super) const FORM_BYTES: usize = 1280 * 1024;

/// The word in the query after a change of the mail server has removed its password.
const WITHOUT_PASSWORD: &str = "without-password";
/// The word in the query after the country has filled in other settings.
const WITH_PROPOSALS: &str = "with-proposals";

pub(super) async fn show(Administrator(desk): Administrator) -> PageResult {
    // Another frontend may have changed the settings a moment ago.
    desk.shop.settings.refresh().await;
    desk.settings_for_editing().await?;
    let section = SettingsSection::VARIANTS.iter().copied().find(|section| section.path() == desk.request.path());
    let page = SettingsPage::new(&desk, &Entries::from_store(&desk.shop, section)).await;
    Ok(page.with_notice(saved_notice(&desk)).show(StatusCode::OK))
}

/// Returns the notice of a page to which a saved form has led.
fn saved_notice(desk: &Desk) -> Option<Notice> {
    let words: Vec<&str> = desk.request.query_string().split(['=', '&']).collect();
    let remarks = [
        (WITHOUT_PASSWORD, desk.texts.desk_settings().password_forgotten()),
        (WITH_PROPOSALS, desk.texts.desk_settings().proposals_saved()),
    ];
    let remarks = remarks.into_iter().filter(|(word, _)| words.contains(word)).map(|(_, remark)| remark);
    let sentences: Vec<&str> = std::iter::once(desk.texts.desk().saved()).chain(remarks).collect();
    words.contains(&"saved").then(|| Notice::done(sentences.join(" ")))
}

/// Saves the settings that the administrator has changed, all or none. Those that the form omits stay.
pub(super) async fn change(AdministratorForm(desk, fields): AdministratorForm<BTreeMap<String, String>>) -> PageResult {
    let settings = desk.settings_for_editing().await?;
    let mut submission = Submission::read(&desk, fields, &settings)?;
    if submission.action == Action::TestKey {
        submission.section = Some(SettingsSection::Payment);
        let (notice, errors) = stripe_key::check(&desk, &submission.form).await;
        let unsaved = Unsaved::unchecked(&desk.shop, &submission.form, StatusCode::OK, errors);
        return Ok(Unsaved { notice: Some(notice), ..unsaved }.show(&desk, submission).await);
    }
    let draft = match save_submission(&desk, &submission).await {
        Ok(draft) => draft,
        Err(unsaved) => return Ok(unsaved.show(&desk, submission).await),
    };
    // Also if nothing has changed: staff may have put things right at their provider.
    desk.shop.orders.retry_mails().await;
    if submission.action != Action::TestMail {
        return Ok(see_other(&address_after(&submission, &draft)));
    }
    let notice = mail_the_shop(&desk, &draft).await;
    let page = SettingsPage::new(&desk, &Entries::from_store(&desk.shop, Some(SettingsSection::Mail))).await;
    Ok(page.with_notice(Some(notice)).show(StatusCode::OK))
}

/// Why a form is shown again.
struct Unsaved {
    status: StatusCode,
    draft: Box<Draft>,
    errors: Vec<SettingError>,
    notice: Option<Notice>,
}

impl Unsaved {
    /// A form that was not compared with the changes of others. It keeps its baseline, so that saving it still finds them.
    fn unchecked(shop: &Shop, form: &SettingsForm, status: StatusCode, errors: Vec<SettingError>) -> Self {
        let mut draft = shop.settings.draft(form);
        draft.conflicts.clear();
        if !form.baseline.is_empty() {
            draft.baseline.clone_from(&form.baseline);
        }
        Self { status, draft: Box::new(draft), errors, notice: None }
    }

    fn from_problem(shop: &Shop, form: &SettingsForm, problem: &Problem, text: &str) -> Self {
        Self { notice: Some(Notice::refusal(text)), ..Self::unchecked(shop, form, status_of(problem), Vec::new()) }
    }

    /// Shows the form again, with all its entries.
    async fn show(self, desk: &Desk, submission: Submission) -> HttpResponse {
        let stored = Entries::from_store(&desk.shop, submission.section);
        let entries = Entries { draft: *self.draft, submission, errors: self.errors, ..stored };
        SettingsPage::new(desk, &entries).await.with_notice(self.notice).show(self.status)
    }
}

/// Saves a form, and records its changes.
async fn save(desk: &Desk, form: &SettingsForm) -> Result<Draft, Unsaved> {
    let currency = form.texts.get(&Setting::Currency).map_or(&**desk.shop.currency, String::as_str);
    match desk.shop.settings.save(form, currency, desk.texts).await {
        Ok(draft) => {
            tracing::info!(operator = desk.session.name(), who = %desk.who(), "the settings of the shop were changed");
            desk.shop.changes.record_settings(desk.who(), &draft).await;
            Ok(draft)
        }
        Err(SaveError::Refused(draft, errors)) => {
            let status =
                if draft.conflicts.is_empty() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::CONFLICT };
            Err(Unsaved { status, draft, errors, notice: None })
        }
        Err(SaveError::Store(error)) => {
            let problem = Problem::from(error);
            Err(Unsaved::from_problem(&desk.shop, form, &problem, store_failure(&problem, desk.texts)))
        }
    }
}

/// Returns what to do after the settings could not be stored.
fn store_failure(problem: &Problem, texts: Texts) -> &str {
    match problem.status {
        404 => texts.desk_settings().no_store(),
        503 => texts.desk_settings().store_unavailable(),
        507 => texts.desk_failures().disk_full().help,
        _ => &problem.detail,
    }
}

/// Saves a form, unless it only adds or removes a row.
async fn save_submission(desk: &Desk, submission: &Submission) -> Result<Draft, Unsaved> {
    let shop = &desk.shop;
    let texts = desk.texts;
    let form = &submission.form;
    let refused = |errors| Unsaved::unchecked(shop, form, StatusCode::UNPROCESSABLE_ENTITY, errors);
    if matches!(submission.action, Action::AddRow(_) | Action::RemoveRow(..)) {
        return Err(Unsaved::unchecked(shop, form, StatusCode::OK, Vec::new()));
    }
    if submission.has_errors() {
        return Err(refused(submission.errors.clone()));
    }
    let failed = |problem: Problem, text| Unsaved::from_problem(shop, form, &problem, text);
    let obstacle = stripe_key::obstacle(desk, form).await;
    if let Some(error) = obstacle.map_err(|problem| failed(problem, texts.desk_stripe().payments_unknown()))? {
        return Err(refused(vec![error]));
    }
    let Some(currency) = form.texts.get(&Setting::Currency) else { return save(desk, form).await };
    // The code of the same currency changes nothing that an order says.
    let lock = if can_mean(&shop.currency, currency) { Ok(None) } else { CurrencyLock::find(shop).await };
    if let Some(lock) = lock.map_err(|problem| failed(problem, texts.desk_settings().store_unavailable()))? {
        return Err(refused(vec![SettingError { setting: Setting::Currency, message: lock.text(texts).into() }]));
    }
    let draft = save(desk, form).await?;
    let chosen = shop.currency.choose(currency).await;
    chosen.map_err(|problem| failed(problem, texts.desk_settings().currency_unconfirmed()))?;
    Ok(draft)
}

/// Returns the address that confirms a saved form, at its section.
fn address_after(submission: &Submission, draft: &Draft) -> String {
    let path = submission.section.map_or("/desk/settings", SettingsSection::path);
    let remarks =
        [(true, "saved"), (draft.forgets_password, WITHOUT_PASSWORD), (submission.has_proposals, WITH_PROPOSALS)];
    let words: Vec<&str> = remarks.into_iter().filter_map(|(applies, word)| applies.then_some(word)).collect();
    format!("{path}?{}", words.join("&"))
}

async fn mail_the_shop(desk: &Desk, draft: &Draft) -> Notice {
    let settings = desk.settings();
    let mut notice = match test_mail::send_test_mail(desk, settings.text(Setting::Email)).await {
        Ok(()) => Notice::done(desk.texts.desk_settings().test_sent()),
        Err(reason) => Notice::refusal(format!("{} {reason}", desk.texts.desk().saved())),
    };
    if draft.forgets_password {
        notice.text = format!("{} {}", notice.text, desk.texts.desk_settings().password_forgotten());
    }
    notice
}
