//! The pages of the settings, and which setting is on which page.

use crate::{Kind, Setting};
use strum::{IntoStaticStr, VariantArray};
use text::{Texts, TitledText};

/// A page of the settings, which is saved by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum SettingsSection {
    Shop,
    Delivery,
    #[strum(serialize = "vat")]
    Tax,
    Payment,
    /// Collections and returns.
    Orders,
    Suppliers,
    Books,
    Mail,
    Legal,
    /// Anonymous and unpaid orders.
    Strangers,
    Retention,
    FixedPrices,
}

/// The settings on the page **Appearance**, which has its own layout.
const APPEARANCE: [Setting; 5] =
    [Setting::Accent, Setting::Headline, Setting::Introduction, Setting::OnlyLanguage, Setting::PublicStatus];

const _: () = {
    let mut index = 0;
    while index < Setting::ALL.len() {
        let setting = Setting::ALL[index];
        let has_place = setting.section().is_some() || setting.is_among(&APPEARANCE);
        assert!(
            has_place || matches!(setting.kind(), Kind::Internal(_)),
            "add the new setting to `SettingsSection::settings`"
        );
        index += 1;
    }
};

impl SettingsSection {
    /// Its settings, in the order of its page.
    pub const fn settings(self) -> &'static [Setting] {
        use Setting as S;
        match self {
            Self::Shop => &[
                S::Name,
                S::Email,
                S::Phone,
                S::Country,
                S::TimeZone,
                S::Currency,
                S::Address,
                S::Region,
                S::Hours,
                S::Notice,
                S::Register,
            ],
            Self::Delivery => &[S::Delivery, S::DeliveryDays, S::DeliveryDaysAbroad],
            Self::Tax => &[S::TaxMode, S::TaxNumber, S::Vat],
            Self::Payment => &[
                S::CollectionPayments,
                S::DeliveryPayments,
                S::StripeKey,
                S::InvoiceFor,
                S::Bank,
                S::PaymentDays,
                S::AdvanceDays,
                S::Prepayment,
            ],
            Self::Orders => &[S::CollectionDays, S::ReminderDays, S::LapseDays, S::ReturnDays],
            Self::Suppliers => &[S::OffersSoldOut, S::Suppliers],
            Self::Books => &[S::IsbnLookup, S::SellersAddCopies],
            Self::Mail => &[S::Smtp, S::SmtpUser, S::SmtpPassword, S::Url, S::ShopMails, S::Language, S::Mails],
            Self::Legal => {
                &[S::Imprint, S::Terms, S::Privacy, S::Shipping, S::Withdrawal, S::GuaranteeEnglish, S::GuaranteeGerman]
            }
            Self::Strangers => &[S::OpenPurchases, S::UnpaidCopies],
            Self::Retention => &[S::CustomerWeeks, S::RetentionYears],
            Self::FixedPrices => &[
                S::FixedPrices,
                S::LibraryCap,
                S::SchoolCap,
                S::StaffCap,
                S::DamagedCap,
                S::TeacherCap,
                S::BookGroupCap,
                S::RegularCustomerCap,
                S::OtherCap,
            ],
        }
    }

    /// Its name in forms.
    pub fn name(self) -> &'static str {
        self.into()
    }

    pub const fn path(self) -> &'static str {
        match self {
            Self::Shop => "/desk/settings/shop",
            Self::Delivery => "/desk/settings/delivery",
            Self::Tax => "/desk/settings/tax",
            Self::Payment => "/desk/settings/payment",
            Self::Orders => "/desk/settings/orders",
            Self::Suppliers => "/desk/settings/suppliers",
            Self::Books => "/desk/settings/books",
            Self::Mail => "/desk/settings/mail",
            Self::Legal => "/desk/settings/legal",
            Self::Strangers => "/desk/settings/strangers",
            Self::Retention => "/desk/settings/retention",
            Self::FixedPrices => "/desk/settings/fixed-prices",
        }
    }

    /// Its title, and the sentences that say what it decides.
    pub const fn wording(self, texts: Texts) -> TitledText {
        let words = texts.desk_settings();
        let (title, help) = match self {
            Self::Shop => (words.shop_title(), words.shop_intro()),
            Self::Delivery => (words.delivery_title(), words.delivery_intro()),
            Self::Tax => (words.tax_title(), words.tax_intro()),
            Self::Payment => (words.payment_title(), words.payment_intro()),
            Self::Orders => (words.orders_title(), words.orders_intro()),
            Self::Suppliers => (texts.desk_supply().suppliers(), texts.desk_supply().suppliers_intro()),
            Self::Books => (texts.desk().books(), ""),
            Self::Mail => (words.mail_title(), words.mail_intro()),
            Self::Legal => (words.legal_title(), words.legal_intro()),
            Self::Strangers => (words.strangers_title(), ""),
            Self::Retention => (words.retention_title(), ""),
            Self::FixedPrices => (words.fixed_prices_title(), ""),
        };
        TitledText { title, help }
    }
}

impl Setting {
    const fn is_among(self, settings: &[Self]) -> bool {
        let mut index = 0;
        while index < settings.len() && settings[index] as usize != self as usize {
            index += 1;
        }
        index < settings.len()
    }

    /// The section that has its field.
    pub const fn section(self) -> Option<SettingsSection> {
        let mut index = 0;
        while index < SettingsSection::VARIANTS.len() {
            if self.is_among(SettingsSection::VARIANTS[index].settings()) {
                return Some(SettingsSection::VARIANTS[index]);
            }
            index += 1;
        }
        None
    }

    /// The address of its field.
    pub fn href(self) -> String {
        format!("{}#{}", self.section().map_or("/desk/settings", SettingsSection::path), self.name())
    }
}
