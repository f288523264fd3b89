//! The field of each setting, with its label and its hint.

use settings::accepted_payments::{DEFAULT_ADVANCE_DAYS, DEFAULT_COLLECTION_DAYS};
use settings::{DEFAULT_UNPAID_COPIES, Draft, Setting, SettingError};
use text::Texts;
use web::field::{Control, Field};

/// The field of a setting, with its text in a draft, its error, and its conflict. It has no text of a secret.
pub(super) fn draft_field(texts: Texts, setting: Setting, draft: &Draft, errors: &[SettingError]) -> Field {
    let mut field = Field { value: draft.texts[&setting].clone(), ..field(texts, setting) };
    if let Some(error) = errors.iter().find(|error| error.setting == setting) {
        field.error.clone_from(&error.message);
    }
    if draft.conflicts.contains(&setting) {
        field.error = format!("{} {}", texts.desk_settings().conflict(), field.error).trim_end().into();
        field.stored = Some(draft.stored[&setting].clone());
    }
    if setting.is_secret() { Field { value: String::new(), stored: None, ..field } } else { field }
}

/// Returns the empty field of a setting.
pub(crate) fn field(texts: Texts, setting: Setting) -> Field {
    let control = match setting {
        Setting::Address | Setting::Hours | Setting::Bank | Setting::Notice | Setting::Register => Control::Lines(3),
        Setting::Delivery | Setting::Vat | Setting::Suppliers | Setting::Mails => Control::Lines(6),
        Setting::Email => Control::Keyboard("email"),
        Setting::Phone => Control::Keyboard("tel"),
        Setting::Url => Control::Keyboard("url"),
        Setting::AdvanceDays
        | Setting::CollectionDays
        | Setting::ReminderDays
        | Setting::PaymentDays
        | Setting::UnpaidCopies
        | Setting::RetentionYears => Control::Keyboard("numeric"),
        Setting::LapseDays | Setting::ShopMails | Setting::IsbnLookup | Setting::SellersAddCopies => Control::Tick,
        _ if setting.is_secret() => Control::Password,
        _ if Setting::PAGES.contains(&setting) => Control::Lines(24),
        _ => Control::Line,
    };
    Field { hint: hint(texts, setting), control, ..Field::new(setting.name(), label(texts, setting)) }
}

fn label(texts: Texts, setting: Setting) -> &'static str {
    let words = texts.desk_settings();
    match setting {
        Setting::Name => words.shop_name(),
        Setting::Address => words.address(),
        Setting::Hours => words.hours(),
        Setting::Notice => words.notice(),
        Setting::InvoiceFor => words.invoice_for(),
        Setting::Email => texts.accounts().email(),
        Setting::Phone => texts.addresses().phone(),
        Setting::Country => texts.checkout().country(),
        Setting::Region => words.region(),
        Setting::TimeZone => words.time_zone(),
        Setting::Currency => words.currency(),
        Setting::Delivery => words.delivery(),
        Setting::Vat => words.vat(),
        Setting::DeliveryDays => texts.duties().days_at_home(),
        Setting::DeliveryDaysAbroad => texts.duties().days_abroad(),
        Setting::Register => texts.duties().register(),
        Setting::GuaranteeEnglish | Setting::GuaranteeGerman => texts.duties().guarantee_notice(),
        Setting::TaxMode => words.tax_mode(),
        Setting::CollectionPayments => texts.desk_payments().for_collection(),
        Setting::DeliveryPayments => texts.desk_payments().for_delivery(),
        Setting::AdvanceDays => texts.desk_payments().advance_days(),
        Setting::StripeKey => texts.desk_stripe().key(),
        Setting::CollectionDays => texts.desk_payments().collection_days(),
        Setting::ReminderDays => words.reminder_days(),
        Setting::LapseDays => words.lapse(),
        Setting::OpenPurchases => words.open_purchases(),
        Setting::UnpaidCopies => texts.desk_fakes().unpaid_copies(),
        Setting::BlockedSenders => texts.desk_fakes().blocked_senders(),
        Setting::ShopMails => words.shop_mails(),
        Setting::IsbnLookup => texts.used_books().lookup(),
        Setting::SellersAddCopies => texts.used_books().sellers_add_copies(),
        Setting::Photo => texts.desk_appearance().photo(),
        Setting::OnlyLanguage => texts.desk_appearance().languages(),
        Setting::Language => words.shop_language(),
        Setting::Bank => words.bank(),
        Setting::TaxNumber => words.tax_number(),
        Setting::PaymentDays => texts.desk_documents().payment_days(),
        Setting::RetentionYears => texts.desk_documents().retention_years(),
        Setting::Url => words.url(),
        Setting::Smtp => words.smtp(),
        Setting::SmtpUser => words.smtp_user(),
        Setting::SmtpPassword => words.smtp_password(),
        Setting::Mails => words.mails(),
        Setting::Suppliers | Setting::SupplierNames | Setting::SupplierLayouts => texts.desk_supply().suppliers(),
        Setting::Imprint | Setting::Terms | Setting::Privacy | Setting::Shipping | Setting::Withdrawal => {
            setting.page_label(texts)
        }
        Setting::Logo => texts.desk_appearance().logo(),
        Setting::Accent => texts.desk_appearance().accent(),
        Setting::Headline => texts.desk_appearance().headline(),
        Setting::Introduction => texts.desk_appearance().introduction(),
        Setting::Picks => texts.desk_appearance().picks(),
        Setting::About => texts.desk_appearance().about(),
        Setting::PublicStatus => texts.desk_appearance().public_status(),
        Setting::Offsite => texts.desk_offsite().title(),
        Setting::Checklist => words.checklist_title(),
    }
}

fn hint(texts: Texts, setting: Setting) -> String {
    let words = texts.desk_settings();
    match setting {
        Setting::Email => words.email_hint().into(),
        Setting::AdvanceDays => texts.desk_payments().advance_days_hint(DEFAULT_ADVANCE_DAYS),
        Setting::CollectionDays => texts.desk_payments().collection_days_hint(DEFAULT_COLLECTION_DAYS),
        Setting::ReminderDays => words.reminder_days_hint().into(),
        Setting::LapseDays => words.lapse_hint().into(),
        Setting::OpenPurchases => words.open_purchases_hint().into(),
        Setting::UnpaidCopies => texts.desk_fakes().unpaid_copies_hint(DEFAULT_UNPAID_COPIES),
        Setting::ShopMails => words.shop_mails_hint().into(),
        Setting::IsbnLookup => texts.used_books().lookup_hint().into(),
        Setting::SellersAddCopies => texts.used_books().sellers_add_copies_hint().into(),
        Setting::DeliveryDays | Setting::DeliveryDaysAbroad => texts.duties().days_hint().into(),
        Setting::Register => texts.duties().register_hint().into(),
        Setting::Bank => words.bank_hint().into(),
        Setting::TaxNumber => texts.desk_documents().tax_number_hint().into(),
        Setting::PaymentDays => texts.desk_documents().payment_days_hint().into(),
        Setting::RetentionYears => texts.desk_documents().retention_years_hint().into(),
        Setting::Notice => words.notice_hint().into(),
        Setting::Url => words.url_hint().into(),
        _ if Setting::PAGES.contains(&setting) => words.page_hint().into(),
        _ => String::new(),
    }
}
