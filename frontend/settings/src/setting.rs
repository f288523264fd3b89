//! The list of the settings. Forms, checks and typed values follow from it.

use crate::accepted_payments::STAFF;
use crate::kind::{self, Kind, LINE, PARAGRAPH, TABLE};
use crate::returns::STATUTORY_DAYS;
use crate::{EVERYONE, ShopSettings, TAX_ADDED, TAX_INCLUDED, WITH_TOKEN, typed};
use domain::billing::DEFAULT_RETENTION_YEARS;
use domain::follow_up::DEFAULT_CUSTOMER_WEEKS;
use text::Texts;

/// Declares [`Setting`] from entries of the form `Variant: "stored name", Kind => getter, area.label, area.hint;`.
/// The getter and the hint are optional.
macro_rules! settings {
    ($(
        $(#[$doc:meta])* $variant:ident: $name:literal, $kind:ident $(($($detail:tt)+))? $(=> $getter:ident)?,
        $area:ident.$label:ident $(, $hint_area:ident.$hint:ident $(($argument:ident))?)?;
    )+) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Setting {
            $($(#[$doc])* $variant,)+
        }

        impl Setting {
            pub const ALL: [Self; [$($name),+].len()] = [$(Self::$variant),+];

            /// Its name in forms, addresses and in the stored object.
            pub const fn name(self) -> &'static str {
                match self { $(Self::$variant => $name,)+ }
            }

            pub const fn kind(self) -> Kind {
                match self { $(Self::$variant => Kind::$kind $(($($detail)+))?,)+ }
            }

            pub fn label(self, texts: Texts) -> &'static str {
                match self { $(Self::$variant => texts.$area().$label(),)+ }
            }

            pub fn hint(self, texts: Texts) -> String {
                match self {
                    $($(Self::$variant => texts.$hint_area().$hint($(self.kind().$argument())?).into(),)?)+
                    _ => String::new(),
                }
            }
        }

        impl ShopSettings {
            $(getter!(Setting::$variant, $kind $(($($detail)+))? $(=> $getter)?);)+
        }
    };
}

/// Declares the method that returns a setting's value. The kind decides its type.
macro_rules! getter {
    ($setting:expr, Tick => $name:ident) => {
        pub fn $name(&self) -> bool {
            self.text($setting) == kind::YES
        }
    };
    ($setting:expr, Days($default:expr) => $name:ident) => {
        pub fn $name(&self) -> u16 {
            kind::parse_days(self.text($setting)).unwrap_or($default)
        }
    };
    ($setting:expr, OptionalDays => $name:ident) => {
        pub fn $name(&self) -> Option<u16> {
            kind::parse_days(self.text($setting))
        }
    };
    ($setting:expr, Copies($default:expr) => $name:ident) => {
        pub fn $name(&self) -> u32 {
            kind::parse_copies(self.text($setting)).unwrap_or($default)
        }
    };
    ($setting:expr, Period($default:expr, $range:expr) => $name:ident) => {
        pub fn $name(&self) -> u8 {
            typed::number(self.text($setting)).unwrap_or($default)
        }
    };
    ($setting:expr, $kind:ident $(($($detail:tt)+))?) => {};
}

settings! {
    Name: "name", Line, desk_settings.shop_name;
    Address: "address", Paragraph, desk_settings.address;
    Hours: "hours", Paragraph, desk_settings.hours;
    /// A notice on every page for customers, such as one about holidays.
    Notice: "notice", Paragraph, desk_settings.notice, desk_settings.notice_hint;
    Email: "email", Contact("email"), accounts.email, desk_settings.email_hint;
    Phone: "phone", Contact("tel"), addresses.phone;
    /// Its country, which determines the tax of collected books.
    Country: "country", Line, checkout.country;
    /// Its state or province, where the tax depends on that.
    Region: "region", Line, desk_settings.region;
    TimeZone: "time_zone", Line, desk_settings.time_zone;
    /// The code of the currency that was last chosen at the desk. The one in force is that of the catalogs.
    Currency: "currency", Line, desk_settings.currency;
    /// The delivery rates, one on each line; see `delivery.rs`.
    Delivery: "delivery", Table, desk_settings.delivery;
    /// The working days of a delivery in the shop's country, such as `2-4`.
    DeliveryDays: "delivery_days", Line, duties.days_at_home, duties.days_hint;
    DeliveryDaysAbroad: "delivery_days_abroad", Line, duties.days_abroad, duties.days_hint;
    /// Its legal form, seat, register and managers, for invoices and mails.
    Register: "register", Paragraph, duties.register, duties.register_hint;
    /// The stored picture of the EU's notice on the legal guarantee, in each language.
    GuaranteeEnglish: "guarantee_en", Line, duties.guarantee_notice;
    GuaranteeGerman: "guarantee_de", Line, duties.guarantee_notice;
    /// The tax rates, one on each line.
    Vat: "vat", Table, desk_settings.vat;
    /// The stored table of sales tax by ZIP code; see [`zip_table`](crate::zip_table).
    ZipTable: "zip_table", Internal(LINE), zip_tax.title;
    /// Whether tax is [included](crate::TAX_INCLUDED) in the prices or [added](crate::TAX_ADDED).
    TaxMode: "tax_mode", Choice(&[TAX_INCLUDED, TAX_ADDED]), desk_settings.tax_mode;
    /// The ways to pay for a collection; see [`payments`](crate::accepted_payments).
    CollectionPayments: "collection_payments", Line, desk_payments.for_collection;
    /// The ways to pay for a delivery.
    DeliveryPayments: "delivery_payments", Line, desk_payments.for_delivery;
    /// Which orders can be paid by invoice: `everyone` for all, `staff` or empty for those that staff enter.
    InvoiceFor: "invoice_for", Choice(&[EVERYONE, STAFF]), desk_settings.invoice_for;
    /// The days after which an order that is not paid in advance lapses.
    AdvanceDays: "advance_days", Days(7) => advance_days,
        desk_payments.advance_days, desk_payments.advance_days_hint(default_text);
    /// The secret key of the shop's Stripe account. It is stored encrypted, and no page shows it.
    StripeKey: "stripe_key", Password, desk_stripe.key;
    /// The days for which a packed collection is kept.
    CollectionDays: "collection_days", Days(14) => collection_days,
        desk_payments.collection_days, desk_payments.collection_days_hint(default_text);
    /// The days after packing at which the customer of a collection is reminded.
    ReminderDays: "reminder_days", OptionalDays => reminder_days,
        desk_settings.reminder_days, desk_settings.reminder_days_hint;
    /// The days after packing at which an uncollected order is cancelled.
    LapseDays: "lapse_days", OptionalDays => lapse_days, desk_settings.lapse, desk_settings.lapse_hint;
    /// The days in which a customer can ask to return books.
    ReturnDays: "return_days", Days(STATUTORY_DAYS) => chosen_return_days, returns.days, returns.days_hint(default_text);
    /// Who may buy without naming a customer: [everyone](crate::EVERYONE), or programs [with a token](crate::WITH_TOKEN).
    OpenPurchases: "open_purchases", Choice(&[EVERYONE, WITH_TOKEN]),
        desk_settings.open_purchases, desk_settings.open_purchases_hint;
    /// The copies that one visitor of a public shop may order in a day without paying.
    UnpaidCopies: "unpaid_copies", Copies(50) => max_unpaid_copies,
        desk_fakes.unpaid_copies, desk_fakes.unpaid_copies_hint(default_text);
    /// The senders of fake orders; see [`blocked_senders`](crate::blocked_senders).
    BlockedSenders: "blocked_senders", Internal(TABLE), desk_fakes.blocked_senders;
    Prepayment: "prepayment", Tick => takes_prepayment,
        desk_discounts.prepayment, desk_discounts.prepayment_hint;
    /// The highest discount on new books; empty for that of the shop's country.
    FixedPrices: "fixed_prices", DiscountCap, desk_discounts.fixed_prices, desk_discounts.fixed_prices_hint;
    /// The highest discounts that staff can give on new books, one for each reason.
    TeacherCap: "cap_teacher", DiscountCap, desk_discounts.teacher_cap, desk_discounts.teacher_cap_hint;
    BookGroupCap: "cap_book_group", DiscountCap, desk_discounts.book_group_cap;
    RegularCustomerCap: "cap_regular_customer", DiscountCap, desk_discounts.regular_customer_cap;
    StaffCap: "cap_staff", DiscountCap, desk_discounts.staff_cap;
    LibraryCap: "cap_library", DiscountCap, desk_discounts.library_cap, desk_discounts.library_cap_hint;
    SchoolCap: "cap_school", DiscountCap, desk_discounts.school_cap;
    DamagedCap: "cap_damaged", DiscountCap, desk_discounts.damaged_cap;
    OtherCap: "cap_other", DiscountCap, desk_discounts.other_cap;
    /// Not empty once the shop has had a discount code, so that the checkout of other shops need not read the codes.
    HasCodes: "has_codes", Internal(LINE), desk_discounts.codes;
    /// Not empty once the shop has issued a gift card.
    HasGiftCards: "has_gift_cards", Internal(LINE), gift_cards.title;
    /// The amounts of the gift cards that are sold online, in cents.
    GiftCardAmounts: "gift_card_amounts", Internal(LINE), desk_gift_cards.amounts;
    /// Not empty while customers can sign up for the newsletter.
    Newsletter: "newsletter", Internal(LINE), newsletter.title;
    /// Whether the shop gets mails about its orders.
    ShopMails: "shop_mails", Tick => mails_the_shop, desk_settings.shop_mails, desk_settings.shop_mails_hint;
    /// Whether unknown ISBNs are sent to library catalogues.
    IsbnLookup: "isbn_lookup", Tick => has_isbn_lookup, used_books.lookup, used_books.lookup_hint;
    /// Whether sellers may enter used copies.
    SellersAddCopies: "sellers_add_copies", Tick => sellers_may_add_copies,
        used_books.sellers_add_copies, used_books.sellers_add_copies_hint;
    /// A supplier on each line: `name; e-mail; cut-off; working days`.
    Suppliers: "suppliers", Table, desk_supply.suppliers;
    /// Whether customers can order any new book with an ISBN from the main supplier.
    OffersSoldOut: "offers_sold_out", Tick => offers_sold_out, desk_supply.offers_sold_out, desk_supply.offers_sold_out_hint;
    /// What the shop remembers about suppliers; see [`supplier_records`](crate::supplier_records).
    SupplierNames: "supplier_names", Internal(TABLE), desk_supply.suppliers;
    SupplierLayouts: "supplier_layouts", Internal(TABLE), desk_supply.suppliers;
    /// The language of the mails to the shop.
    Language: "language", Language, desk_settings.shop_language;
    /// How customers pay an invoice: the bank account, or any other instruction.
    Bank: "bank", Paragraph, desk_settings.bank, desk_settings.bank_hint;
    /// Its VAT or tax number, for invoices.
    TaxNumber: "tax_number", Line, desk_settings.tax_number, desk_documents.tax_number_hint;
    /// The days from the date of an invoice to its due date.
    PaymentDays: "payment_days", Period(14, 0..=180) => payment_days,
        desk_documents.payment_days, desk_documents.payment_days_hint(default_text);
    /// The weeks for which a completed order keeps its customer.
    CustomerWeeks: "customer_weeks", Period(DEFAULT_CUSTOMER_WEEKS, 4..=255) => customer_weeks,
        desk_documents.customer_weeks, desk_documents.customer_weeks_hint(default_text);
    /// The years for which an invoice keeps the customer's address.
    RetentionYears: "retention_years", Period(DEFAULT_RETENTION_YEARS, 1..=30) => retention_years,
        desk_documents.retention_years, desk_documents.retention_years_hint(default_text);
    /// The shop's address for links in mails. The address in a request can be forged, so it is not used.
    Url: "url", Contact("url"), desk_settings.url, desk_settings.url_hint;
    /// The host and port of the mail server.
    Smtp: "smtp", Line, desk_settings.smtp;
    /// The user name at the mail server.
    SmtpUser: "smtp_user", Line, desk_settings.smtp_user;
    /// The password at the mail server. It is stored encrypted, and no page shows it.
    SmtpPassword: "smtp_password", Password, desk_settings.smtp_password;
    /// The shop's own texts in mails; see [`MailTexts`](crate::MailTexts).
    Mails: "mails", Table, desk_settings.mails;
    /// Legal notice that names the owner of the shop.
    Imprint: "imprint", Page, legal.imprint, desk_settings.page_hint;
    Terms: "terms", Page, legal.terms, desk_settings.page_hint;
    Privacy: "privacy", Page, legal.privacy, desk_settings.page_hint;
    Shipping: "shipping", Page, legal.shipping, desk_settings.page_hint;
    /// How to withdraw from a purchase.
    Withdrawal: "withdrawal", Page, legal.withdrawal, desk_settings.page_hint;
    /// The stored pictures of the logo.
    Logo: "logo", Internal(LINE), desk_appearance.logo;
    Accent: "accent", Line, desk_appearance.accent;
    /// The headline of the home page.
    Headline: "headline", Line, desk_appearance.headline;
    /// The introduction of the home page.
    Introduction: "introduction", Paragraph, desk_appearance.introduction;
    /// The stored photo of the home page.
    Photo: "photo", Internal(LINE), desk_appearance.photo;
    /// The language of all pages for customers; empty if they can choose.
    OnlyLanguage: "only_language", Language, desk_appearance.languages;
    /// Whether visitors see the state of the replicas and the number of orders.
    PublicStatus: "public_status", Line, desk_appearance.public_status;
    /// The bucket of the off-site copy with its key, and the public key for its files, as JSON. It is stored encrypted.
    Offsite: "offsite", Internal(TABLE), desk_offsite.title;
    /// The public key for backups whose private key was saved at the desk.
    BackupKey: "backup_key", Internal(LINE), desk_backups.key;
    /// The token with which the shop reads Square's sales. It is stored encrypted, and no page shows it.
    SquareToken: "square_token", Internal(LINE), desk_square.token;
    /// What the owner has skipped, confirmed or hidden in the checklist of a new shop.
    Checklist: "checklist", Internal(PARAGRAPH), desk_settings.checklist_title;
}

impl Setting {
    /// The legal texts. Each has a page of its own.
    pub const PAGES: [Self; 5] = [Self::Imprint, Self::Terms, Self::Privacy, Self::Shipping, Self::Withdrawal];

    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|setting| setting.name() == name)
    }
}
