//! The page `/desk/settings`, with the stored settings or with a form that was not saved.
//!
//! Each section is a form. If saving one needs a change in another, as tax rates need the shop's country, the whole page is one
//! form, so that both are saved together and no entry is lost.

use super::choices::{self};
use super::field::draft_field;
use super::legal::{self, LegalLink};
use super::payments::{ONLINE_TICKS, PaymentsView};
use super::shop_fields;
use super::stripe::StripeView;
use super::submission::{Action, INVOICE_QUESTION, RATE_QUESTIONED, Submission, removal_name, ticks_name};
use super::table::TableView;
use crate::book_price::missing_rate;
use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use askama::Template;
use desk::access::Desk;
use desk::page::{DeskFrame, Notice, Section};
use settings::accepted_payments::STAFF;
use settings::discounts::usual_cap;
use settings::duties::Duty;
use settings::proposals::Proposal;
use settings::rows::Table;
use settings::{
    Deployment, Draft, EVERYONE, Setting, SettingError, SettingsForm, SettingsSection, TAX_ADDED, TAX_INCLUDED,
    WITH_TOKEN,
};
use shop::Shop;
use shop::admin::currency_lock::CurrencyLock;
use shop::orders::payment_provider::Status;
use std::num::NonZeroU16;
use std::time::Duration;
use text::{Language, Link, Texts};
use web::field::{ChoiceGroup, Control, Field};
use web::page::private_page;

/// Time for which the page waits to learn whether the currency is fixed. Saving checks it again.
const LOCK_TIMEOUT: Duration = Duration::from_secs(1);

/// What the fields show.
pub(super) struct Entries {
    pub(super) draft: Draft,
    pub(super) submission: Submission,
    pub(super) errors: Vec<SettingError>,
    pub(super) deployment: Deployment,
}

impl Entries {
    pub(super) fn from_store(shop: &Shop) -> Self {
        Self {
            draft: shop.settings.draft(&SettingsForm::default()),
            submission: Submission::default(),
            deployment: shop.settings.current().deployment().clone(),
            errors: Vec::new(),
        }
    }

    pub(super) fn field(&self, texts: Texts, setting: Setting) -> Field {
        draft_field(texts, setting, &self.draft, &self.errors)
    }

    /// Returns the usual tax rates for a shop that has a country and no rates. A page with other entries proposes none, because
    /// it may be one form, which would save them unseen.
    pub(super) fn proposed_rates(&self) -> Option<String> {
        let is_open = self.draft.texts[&Setting::Vat].is_empty()
            && self.submission.form.texts.is_empty()
            && self.submission.tables.is_empty();
        Proposal::from_country(self.draft.texts[&Setting::Country].to_uppercase().parse().ok()?)
            .tax_rates
            .filter(|_| is_open)
    }

    /// Returns the box that removes a secret.
    pub(super) fn removal(&self, secret: Setting, label: &'static str) -> Field {
        Field::tick(&removal_name(secret), label, self.submission.form.removals.contains(&secret))
    }

    fn choice(&self, texts: Texts, setting: Setting, list: Vec<ChoiceGroup>) -> Field {
        let field = self.field(texts, setting);
        Field { control: Control::Choice(choices::select(list, &field.value)), ..field }
    }
}

#[derive(Template)]
#[template(path = "pages/desk/settings.html")]
pub(super) struct SettingsPage {
    frame: DeskFrame,
    baseline: String,
    /// Whether all sections are one form.
    is_joint: bool,
    sections: Vec<SectionView>,
    legal_texts: Vec<LegalLink>,
    /// The links to the fields that have an error.
    invalid_fields: Vec<Link>,
    has_conflicts: bool,
    notice: Option<Notice>,
}

/// A section with its fields.
struct SectionView {
    section: SettingsSection,
    name: &'static str,
    title: &'static str,
    about: &'static str,
    save_label: &'static str,
    /// The names and values of hidden fields.
    hidden: Vec<(String, String)>,
    payments: Option<PaymentsView>,
    fields: Vec<Field>,
    table: Option<TableView>,
    /// Why mails wait, or that rates are only proposed.
    alarms: Vec<String>,
    /// The text of the link to the table of ZIP codes.
    zip_table_link: Option<String>,
    /// Whether it has entries that are not saved.
    is_unsaved: bool,
    notice: Option<Notice>,
}

impl SettingsPage {
    pub(super) async fn new(desk: &Desk, entries: &Entries) -> Self {
        let lock = tokio::time::timeout(LOCK_TIMEOUT, CurrencyLock::find(&desk.shop));
        let (lock, status) = futures::join!(lock, desk.shop.orders.payments.current_status());
        let lock = lock.ok().and_then(Result::ok).flatten();
        let sections = SettingsSection::ALL.map(|section| SectionView::new(desk, section, entries, lock, &status));
        let sent = entries.submission.section;
        let has_foreign_errors =
            sections.iter().any(|view| Some(view.section) != sent && !view.invalid_fields().is_empty());
        let has_entries = !entries.submission.form.texts.is_empty() || !entries.submission.tables.is_empty();
        let mut invalid_fields: Vec<_> = sections.iter().flat_map(SectionView::invalid_fields).collect();
        if invalid_fields.is_empty() {
            // A program has sent a setting of another page.
            let settings = entries.errors.iter().map(|error| (error.setting, error.message.as_str()));
            let settings = settings.chain(entries.draft.conflicts.iter().map(|setting| (*setting, "")));
            let line = |(setting, message): (Setting, &str)| {
                Link::new("#main", format!("{}: {message}", setting.label(desk.texts)))
            };
            invalid_fields.extend(settings.map(line));
        }
        Self {
            frame: desk.frame(Section::Settings, desk.texts.desk().settings()),
            baseline: entries.draft.baseline.clone(),
            is_joint: has_foreign_errors || entries.submission.is_joint || (sent.is_none() && has_entries),
            sections: sections.into(),
            legal_texts: legal::links(&desk.settings(), desk.texts),
            invalid_fields,
            has_conflicts: !entries.draft.conflicts.is_empty(),
            notice: None,
        }
    }

    /// Adds the result of a form, in a section or above all.
    pub(super) fn with_notice(mut self, section: Option<SettingsSection>, notice: Option<Notice>) -> Self {
        match self.sections.iter_mut().find(|view| Some(view.section) == section) {
            Some(view) => view.notice = notice,
            None => self.notice = notice,
        }
        self
    }

    pub(super) fn show(&self, status: StatusCode) -> HttpResponse {
        private_page(status, self)
    }
}

impl SectionView {
    fn new(
        desk: &Desk,
        section: SettingsSection,
        entries: &Entries,
        lock: Option<CurrencyLock>,
        status: &Status,
    ) -> Self {
        let texts = desk.texts;
        let is_only_test = entries.submission.action == Action::TestKey && entries.draft.changed().next().is_none();
        let mut view = Self {
            section,
            name: section.name(),
            title: section.title(texts),
            about: section.intro(texts),
            save_label: section.save_label(texts),
            hidden: Vec::new(),
            payments: None,
            fields: Vec::new(),
            table: None,
            alarms: Vec::new(),
            zip_table_link: None,
            is_unsaved: entries.submission.section == Some(section) && !is_only_test,
            notice: None,
        };
        let half = |setting| entries.field(texts, setting).with_class("half");
        let has_duty = |duty| desk.settings().has_duty(duty);
        match section {
            SettingsSection::Shop => {
                (view.fields, view.hidden) = shop_fields::fields(desk, entries, lock);
                view.fields.extend(has_duty(Duty::Register).then(|| entries.field(texts, Setting::Register)));
            }
            SettingsSection::Delivery => {
                if has_duty(Duty::DeliveryTime) {
                    view.fields = vec![half(Setting::DeliveryDays), half(Setting::DeliveryDaysAbroad)];
                }
                view.fields.extend(invoice_question(entries, texts));
                view.add_table(desk, Table::Delivery, entries);
            }
            SettingsSection::Suppliers => view.add_table(desk, Table::Suppliers, entries),
            SettingsSection::Tax => view.add_tax(desk, entries),
            SettingsSection::Payment => {
                let stripe = StripeView::new(desk, entries, status);
                view.hidden.extend(stripe.has_key.then(|| (ONLINE_TICKS.to_owned(), String::new())));
                view.payments = Some(PaymentsView::new(entries, stripe, texts));
                let words = texts.desk_settings();
                let credit = choices::pairs([
                    ("", words.invoice_not_set()),
                    (EVERYONE, words.invoice_for_everyone()),
                    (STAFF, words.invoice_for_staff()),
                ]);
                view.fields = vec![
                    entries.choice(texts, Setting::InvoiceFor, credit),
                    entries.field(texts, Setting::Bank),
                    half(Setting::PaymentDays),
                    half(Setting::AdvanceDays),
                ];
            }
            SettingsSection::Orders => view.fields = order_fields(entries, texts),
            SettingsSection::Mail => {
                view.fields = mail_fields(entries, texts);
                view.add_table(desk, Table::Mails, entries);
                if desk.settings().sender().is_some() {
                    view.alarms = desk.shop.mailer.alarms(texts);
                }
            }
            // They have fields here only if a program has sent them, so that its texts are not lost.
            SettingsSection::Legal => {
                let sent = Setting::PAGES.into_iter().filter(|page| entries.submission.form.texts.contains_key(page));
                view.fields = sent.map(|page| entries.field(texts, page)).collect();
            }
        }
        // The tick boxes that have no place yet come last.
        for setting in section.ticks() {
            if view.fields.iter().all(|field| field.name != setting.name()) {
                view.fields.push(entries.field(texts, setting));
            }
        }
        view.hidden.extend(ticks_name(section).map(|name| (name, String::new())));
        view
    }

    fn add_tax(&mut self, desk: &Desk, entries: &Entries) {
        let texts = desk.texts;
        let settings = desk.settings();
        self.fields = vec![tax_mode(entries, texts), entries.field(texts, Setting::TaxNumber).with_class("half")];
        self.add_table(desk, Table::Tax, entries);
        self.hidden.extend(entries.submission.has_questioned_rate.then(|| (RATE_QUESTIONED.to_owned(), String::new())));
        self.alarms.extend(entries.proposed_rates().map(|_| texts.desk_settings().proposed_rates().into()));
        self.zip_table_link = settings.is_american().then(|| match settings.pricing.zip_rates.0.len() {
            0 => texts.zip_tax().title().into(),
            codes => texts.zip_tax().in_use(texts.number(codes as u64)),
        });
        self.alarms.extend(settings.tax_classes().iter().filter_map(|class| missing_rate(&settings, texts, class)));
    }

    fn add_table(&mut self, desk: &Desk, table: Table, entries: &Entries) {
        self.table = TableView::new(table, entries, &desk.settings(), &desk.shop.currency, desk.texts);
        if self.table.is_none() {
            let text = entries.field(desk.texts, table.setting());
            self.fields.push(Field { id: format!("{}-text", text.id), ..text });
        }
    }

    /// Whether it has no fields, and lists the legal texts instead.
    fn is_list(&self) -> bool {
        self.section == SettingsSection::Legal && self.fields.is_empty()
    }

    fn has_test_mail(&self) -> bool {
        self.section == SettingsSection::Mail
    }

    fn links_to_appearance(&self) -> bool {
        self.section == SettingsSection::Shop
    }

    /// Returns the links to the fields with errors.
    fn invalid_fields(&self) -> Vec<Link> {
        let payments = self.payments.iter().flat_map(|view| view.stripe.fields.iter().chain(&view.wholes));
        let wholes = payments.chain(self.table.iter().map(|table| &table.whole));
        let fields = self.fields.iter().chain(wholes).map(|field| (field, field.label.to_owned()));
        let rows = self.table.iter().flat_map(|table| &table.rows);
        let cells = rows.flat_map(|row| row.cells.iter().map(|cell| (cell, format!("{}, {}", cell.label, row.title))));
        let wrong = fields.chain(cells).filter(|(field, _)| !field.error.is_empty());
        wrong.map(|(field, label)| Link::new(format!("#{}", field.id), label)).collect()
    }
}

/// Returns the question for a shop that has no delivery rate yet, and has not said who may pay by invoice.
fn invoice_question(entries: &Entries, texts: Texts) -> Option<Field> {
    let is_open =
        entries.draft.stored[&Setting::Delivery].is_empty() && entries.draft.texts[&Setting::InvoiceFor].is_empty();
    let words = texts.desk_settings();
    let answers = choices::pairs([(STAFF, words.invoice_for_staff()), (EVERYONE, words.invoice_for_everyone())]);
    let answer = entries.submission.invoice_answer.as_deref().unwrap_or(STAFF);
    is_open.then(|| Field {
        control: Control::Choice(choices::select(answers, answer)),
        hint: texts.rates().invoice_hint().into(),
        ..Field::new(INVOICE_QUESTION, texts.rates().invoice_question())
    })
}

fn tax_mode(entries: &Entries, texts: Texts) -> Field {
    let words = texts.desk_settings();
    let modes = [("", words.no_tax_mode()), (TAX_INCLUDED, words.tax_included()), (TAX_ADDED, words.tax_added())];
    entries.choice(texts, Setting::TaxMode, choices::pairs(modes)).with_class("half")
}

fn order_fields(entries: &Entries, texts: Texts) -> Vec<Field> {
    let words = texts.desk_settings();
    let half = |setting| entries.field(texts, setting).with_class("half");
    let mut days = half(Setting::CollectionDays);
    let mut lapse =
        Field { name: "lapse_days.tick".into(), control: Control::Tick, ..entries.field(texts, Setting::LapseDays) };
    if !lapse.value.is_empty() {
        days.value.clone_from(&lapse.value);
    }
    if lapse.error == days.error {
        lapse.error.clear();
    }
    let languages = Language::choices().map(|language| (language.tag(), language.name()));
    let languages = choices::pairs(std::iter::once(("", words.as_in_country())).chain(languages));
    // Saving the section must not turn the default into a choice.
    let default = if entries.deployment.is_public { WITH_TOKEN } else { EVERYONE };
    let value =
        |choice| if choice == default && entries.draft.texts[&Setting::OpenPurchases] != choice { "" } else { choice };
    let purchases = choices::pairs([(value(EVERYONE), words.for_everyone()), (value(WITH_TOKEN), words.with_token())]);
    let mut fields = vec![
        days,
        half(Setting::ReminderDays),
        lapse,
        half(Setting::ShopMails),
        entries.choice(texts, Setting::Language, languages).with_class("half"),
        entries.choice(texts, Setting::OpenPurchases, purchases).with_class("half"),
        half(Setting::RetentionYears),
        half(Setting::ReturnDays),
    ];
    fields.push(fixed_prices_field(entries, texts));
    fields.extend(entries.deployment.is_public.then(|| half(Setting::UnpaidCopies)));
    fields
}

fn fixed_prices_field(entries: &Entries, texts: Texts) -> Field {
    let words = texts.desk_discounts();
    let label = |cap: Option<u8>| match cap {
        None => words.no_cap().to_owned(),
        Some(0) => words.no_discounts().to_owned(),
        Some(percent) => words.cap(percent),
    };
    let country = entries.draft.texts[&Setting::Country].parse().ok();
    let field = entries.field(texts, Setting::FixedPrices).with_class("half");
    Field { hint: format!("{} {}", field.hint, words.as_in_country(label(usual_cap(country).0))), ..field }
}

fn mail_fields(entries: &Entries, texts: Texts) -> Vec<Field> {
    let words = texts.desk_settings();
    let server = entries.field(texts, Setting::Smtp);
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
    let mut fields = vec![host, port, entries.field(texts, Setting::SmtpUser).with_class("half")];
    fields.extend(password_fields(entries, texts));
    let mut url = entries.field(texts, Setting::Url);
    if !entries.deployment.url.is_empty() {
        url.hint = words.default_url_hint(&entries.deployment.url);
    }
    fields.push(url);
    fields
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
