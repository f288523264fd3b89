//! The steps from a new shop to one's own, and which of them are done. Pure.
//!
//! A step is done when the shop shows it. Only what the shop can't know is stored: what the owner has skipped or confirmed.

use crate::duties::Duty;
use crate::{Setting, ShopSettings};
use std::collections::BTreeSet;
use strum::{EnumIter, IntoEnumIterator as _, IntoStaticStr};
use text::{Texts, TitledText};

/// A step of the checklist.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum SetupStep {
    /// Name and address.
    Name,
    /// Country, currency and time zone.
    Country,
    /// The sample books are removed.
    Samples,
    /// The shop has books of its own.
    Books,
    /// Customers can order books that are sold out.
    SoldOut,
    /// Tax and delivery.
    Tax,
    /// Ways to pay.
    Payment,
    Mail,
    /// A test mail has reached a mailbox at another provider.
    OutsideMail,
    /// The legal texts.
    Legal,
    DeliveryTime,
    Register,
    Guarantee,
    Manufacturer,
    Logo,
    /// Open purchases need a token.
    Purchases,
    /// Backups are arranged.
    Backups,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepState {
    /// It is still to do.
    Open,
    /// The owner does not need it.
    Skipped,
    Done,
}

/// The titles that are on sale.
#[derive(Clone, Copy, Debug)]
pub struct TitleCounts {
    /// All of them.
    pub all: u64,
    /// The samples among them.
    pub samples: u64,
}

impl SetupStep {
    /// Whether the shop's list has it.
    pub fn applies_to(self, settings: &ShopSettings) -> bool {
        match self {
            Self::DeliveryTime => settings.has_duty(Duty::DeliveryTime) && !settings.delivery().all().is_empty(),
            Self::OutsideMail => settings.sender().is_some(),
            Self::Register => settings.has_duty(Duty::Register),
            Self::Guarantee => settings.has_duty(Duty::Guarantee),
            Self::Manufacturer => settings.has_duty(Duty::Manufacturer),
            _ => true,
        }
    }

    /// The step that asks for a setting whose lack is a warning.
    pub const fn asking_for(setting: Setting) -> Option<Self> {
        match setting {
            Setting::Name | Setting::Address => Some(Self::Name),
            Setting::TimeZone => Some(Self::Country),
            Setting::Vat | Setting::TaxNumber => Some(Self::Tax),
            Setting::Bank => Some(Self::Payment),
            _ => None,
        }
    }

    /// Its name in forms and in the stored list.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// The address of the place where it is done.
    pub const fn href(self) -> &'static str {
        match self {
            Self::Name => "/desk/settings/shop",
            Self::Country => "/desk/settings/shop#country",
            Self::Samples => "/desk/books/samples",
            Self::Books => "/desk/imports",
            Self::SoldOut => "/desk/settings/suppliers",
            Self::Tax => "/desk/settings/tax",
            Self::Payment => "/desk/settings/payment",
            Self::Mail => "/desk/settings/mail",
            Self::OutsideMail => "/desk/settings/test-mail",
            Self::Legal => "/desk/settings/legal",
            Self::DeliveryTime => "/desk/settings/delivery#delivery_days",
            Self::Register => "/desk/settings/shop#register",
            Self::Guarantee => "/desk/settings/legal/guarantee",
            Self::Manufacturer => "/desk/publishers",
            Self::Logo => "/desk/settings/appearance",
            Self::Purchases => "/desk/settings/strangers",
            Self::Backups => "/desk/settings/backups",
        }
    }

    /// Its title, and why it matters.
    pub const fn wording(self, texts: Texts) -> TitledText {
        let texts = texts.desk_checklist();
        match self {
            Self::Name => texts.name(),
            Self::Country => texts.country(),
            Self::Samples => texts.samples(),
            Self::Books => texts.books(),
            Self::SoldOut => texts.sold_out(),
            Self::Tax => texts.tax(),
            Self::Payment => texts.payment(),
            Self::Mail => texts.mail(),
            Self::OutsideMail => texts.outside_mail(),
            Self::Legal => texts.legal(),
            Self::DeliveryTime => texts.delivery_time(),
            Self::Register => texts.register(),
            Self::Guarantee => texts.guarantee(),
            Self::Manufacturer => texts.manufacturer(),
            Self::Logo => texts.logo(),
            Self::Purchases => texts.purchases(),
            Self::Backups => texts.backups(),
        }
    }

    /// Its state in a shop. The steps about books stay open while the titles can't be counted.
    pub fn state(self, settings: &ShopSettings, titles: Option<TitleCounts>) -> StepState {
        let has = |all: &[Setting]| all.iter().all(|setting| !settings.text(*setting).is_empty());
        let marks = settings.checklist_marks();
        let is_done = match self {
            Self::Name => has(&[Setting::Name, Setting::Address]),
            Self::Country => has(&[Setting::Country, Setting::TimeZone]),
            Self::Samples => titles.is_some_and(|titles| titles.samples == 0),
            Self::Books => titles.is_some_and(|titles| titles.all > titles.samples),
            Self::SoldOut => settings.offers_sold_out(),
            // A shop need not deliver.
            Self::Tax => has(&[Setting::TaxNumber]) && settings.has_rates_for_all_goods(),
            Self::Payment => !settings.lacks_bank_details() && !settings.is_payment_test(),
            Self::Mail => settings.sender().is_some(),
            Self::OutsideMail => marks.has(Mark::MailArrived),
            Self::Legal => has(&[Setting::Imprint, Setting::Terms, Setting::Privacy, Setting::Withdrawal]),
            Self::DeliveryTime => settings.has_delivery_times(),
            Self::Register => has(&[Setting::Register]),
            Self::Guarantee => has(&[Setting::GuaranteeEnglish]) || has(&[Setting::GuaranteeGerman]),
            Self::Manufacturer => marks.has(Mark::ManufacturersNamed),
            Self::Logo => has(&[Setting::Logo]),
            Self::Purchases => !settings.has_open_purchases(),
            Self::Backups => marks.has(Mark::BackedUp),
        };
        match (is_done, marks.has(Mark::Skipped(self))) {
            (true, _) => StepState::Done,
            (false, true) => StepState::Skipped,
            (false, false) => StepState::Open,
        }
    }
}

/// What the owner can mark in the checklist.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// Today does not show the list.
    Hidden,
    /// Backups are made.
    BackedUp,
    /// A test mail has arrived at another provider.
    MailArrived,
    /// All books of the shop named their manufacturer.
    ManufacturersNamed,
    /// A step is not needed.
    Skipped(SetupStep),
}

impl Mark {
    pub fn named(name: &str) -> Option<Self> {
        let mut all = SetupStep::iter().map(Self::Skipped).chain([
            Self::Hidden,
            Self::BackedUp,
            Self::MailArrived,
            Self::ManufacturersNamed,
        ]);
        all.find(|mark| mark.name() == name)
    }

    fn name(self) -> &'static str {
        match self {
            Self::Hidden => "hidden",
            Self::BackedUp => "backed-up",
            Self::MailArrived => "mail-arrived",
            Self::ManufacturersNamed => "manufacturers-named",
            Self::Skipped(step) => step.name(),
        }
    }
}

pub struct Marks<'a>(BTreeSet<&'a str>);

impl Marks<'_> {
    /// Whether a mark is set.
    pub fn has(&self, mark: Mark) -> bool {
        self.0.contains(mark.name())
    }

    /// Returns the text of [`Setting::Checklist`] after a mark is set or removed.
    pub fn text_with(mut self, mark: Mark, is_set: bool) -> String {
        if is_set {
            self.0.insert(mark.name());
        } else {
            self.0.remove(mark.name());
        }
        Vec::from_iter(self.0).join(" ")
    }
}

impl ShopSettings {
    /// What the owner has marked in the checklist.
    pub fn checklist_marks(&self) -> Marks<'_> {
        Marks(self.text(Setting::Checklist).split_whitespace().collect())
    }
}
