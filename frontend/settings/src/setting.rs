//! The list of the settings, with their stored names and their limits.

use crate::record;
use text::Texts;

/// Maximum bytes of a word, a number or a line.
const LINE: usize = 200;
/// Maximum bytes of a few lines.
const PARAGRAPH: usize = 1_000;
/// Maximum bytes of a text with a line for each row.
const TABLE: usize = 20_000;
/// Maximum bytes of the text of a page.
const PAGE: usize = record::MAX_BYTES;

/// Declares [`Setting`] from the variant, the name and the limit of each.
macro_rules! settings {
    ($($(#[$doc:meta])* $variant:ident: $name:literal, $max_bytes:ident;)+) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Setting {
            $($(#[$doc])* $variant,)+
        }

        impl Setting {
            pub const ALL: [Self; [$($name),+].len()] = [$(Self::$variant),+];

            /// Its name in forms, addresses and in the stored object.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)+
                }
            }

            /// Maximum length in bytes.
            pub const fn max_bytes(self) -> usize {
                [$($max_bytes),+][self as usize]
            }
        }
    };
}

settings! {
    Name: "name", LINE;
    /// Its postal address.
    Address: "address", PARAGRAPH;
    /// Its opening hours.
    Hours: "hours", PARAGRAPH;
    /// A notice on every page for customers, such as one about holidays.
    Notice: "notice", PARAGRAPH;
    /// Its e-mail address.
    Email: "email", LINE;
    Phone: "phone", LINE;
    /// Its country, which determines the tax of collected books.
    Country: "country", LINE;
    /// Its state or province, where the tax depends on that.
    Region: "region", LINE;
    TimeZone: "time_zone", LINE;
    /// The code of the currency that was last chosen at the desk. The one in force is that of the catalogs.
    Currency: "currency", LINE;
    /// What a delivery costs, one line per country; see [`DeliveryCosts`](pricing::DeliveryCosts).
    Delivery: "delivery", TABLE;
    /// The working days of a delivery in the shop's country, such as `2-4`.
    DeliveryDays: "delivery_days", LINE;
    DeliveryDaysAbroad: "delivery_days_abroad", LINE;
    /// Its legal form, seat, register and managers, for invoices and mails.
    Register: "register", PARAGRAPH;
    /// The stored picture of the EU's notice on the legal guarantee, in each language.
    GuaranteeEnglish: "guarantee_en", LINE;
    GuaranteeGerman: "guarantee_de", LINE;
    /// The tax rates, one on each line.
    Vat: "vat", TABLE;
    /// Whether tax is [included](crate::TAX_INCLUDED) in the prices or [added](crate::TAX_ADDED).
    TaxMode: "tax_mode", LINE;
    /// The ways to pay for a collection; see [`payments`](crate::accepted_payments).
    CollectionPayments: "collection_payments", LINE;
    /// The ways to pay for a delivery.
    DeliveryPayments: "delivery_payments", LINE;
    /// Which orders can be paid by invoice: `everyone` or empty for all, `staff` for those that staff enter.
    InvoiceFor: "invoice_for", LINE;
    /// The days after which an order that is not paid in advance lapses.
    AdvanceDays: "advance_days", LINE;
    /// The secret key of the shop's Stripe account. It is stored encrypted, and no page shows it.
    StripeKey: "stripe_key", PARAGRAPH;
    /// The days for which a packed collection is kept.
    CollectionDays: "collection_days", LINE;
    /// The days after packing at which the customer of a collection is reminded.
    ReminderDays: "reminder_days", LINE;
    /// The days after packing at which an uncollected order is cancelled.
    LapseDays: "lapse_days", LINE;
    /// Who may buy without naming a customer: [everyone](crate::EVERYONE), or programs [with a token](crate::WITH_TOKEN).
    OpenPurchases: "open_purchases", LINE;
    /// The copies that one visitor of a public shop may order in a day without paying.
    UnpaidCopies: "unpaid_copies", LINE;
    /// The senders of fake orders; see [`blocked_senders`](crate::blocked_senders).
    BlockedSenders: "blocked_senders", TABLE;
    /// Whether the shop gets mails about its orders: [`YES`](crate::YES) or nothing.
    ShopMails: "shop_mails", LINE;
    /// Whether unknown ISBNs are sent to library catalogues.
    IsbnLookup: "isbn_lookup", LINE;
    /// Whether sellers may enter used copies.
    SellersAddCopies: "sellers_add_copies", LINE;
    /// A supplier on each line: `name; e-mail; cut-off; working days`.
    Suppliers: "suppliers", TABLE;
    /// What the shop remembers about suppliers; see [`supplier_records`](crate::supplier_records).
    SupplierNames: "supplier_names", TABLE;
    SupplierLayouts: "supplier_layouts", TABLE;
    /// The language of the mails to the shop.
    Language: "language", LINE;
    /// How customers pay an invoice, such as the bank account.
    Bank: "bank", PARAGRAPH;
    /// Its VAT or tax number, for invoices.
    TaxNumber: "tax_number", LINE;
    /// The days from the date of an invoice to its due date.
    PaymentDays: "payment_days", LINE;
    /// The years for which an invoice keeps the customer's address.
    RetentionYears: "retention_years", LINE;
    /// The shop's address for links in mails. The address in a request can be forged, so it is not used.
    Url: "url", LINE;
    /// The host and port of the mail server.
    Smtp: "smtp", LINE;
    /// The user name at the mail server.
    SmtpUser: "smtp_user", LINE;
    /// The password at the mail server. It is stored encrypted, and no page shows it.
    SmtpPassword: "smtp_password", PARAGRAPH;
    /// The shop's own texts in mails; see [`MailTexts`](crate::MailTexts).
    Mails: "mails", TABLE;
    /// Legal notice that names the owner of the shop.
    Imprint: "imprint", PAGE;
    /// The terms of sale.
    Terms: "terms", PAGE;
    /// The privacy policy.
    Privacy: "privacy", PAGE;
    /// The shipping information.
    Shipping: "shipping", PAGE;
    /// How to withdraw from a purchase.
    Withdrawal: "withdrawal", PAGE;
    /// The stored pictures of the logo.
    Logo: "logo", LINE;
    /// The accent colour.
    Accent: "accent", LINE;
    /// The headline of the home page.
    Headline: "headline", LINE;
    /// The introduction of the home page.
    Introduction: "introduction", PARAGRAPH;
    /// The stored photo of the home page.
    Photo: "photo", LINE;
    /// The language of all pages for customers; empty if they can choose.
    OnlyLanguage: "only_language", LINE;
    /// The books with which the page of staff picks begins.
    Picks: "picks", PARAGRAPH;
    /// The text with which the page about the shop begins.
    About: "about", PAGE;
    /// Whether visitors see the state of the replicas and the number of orders.
    PublicStatus: "public_status", LINE;
    /// The bucket of the off-site copy with its key, and the public key for its files, as JSON. It is stored encrypted.
    Offsite: "offsite", TABLE;
    /// What the owner has skipped, confirmed or hidden in the checklist of a new shop.
    Checklist: "checklist", PARAGRAPH;
}

impl Setting {
    /// The legal texts. Each has a page of its own.
    pub const PAGES: [Self; 5] = [Self::Imprint, Self::Terms, Self::Privacy, Self::Shipping, Self::Withdrawal];

    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|setting| setting.name() == name)
    }

    /// Returns the name of a legal page in any country; empty for other settings. Customers read `ShopSettings::page_title`.
    pub fn page_label(self, texts: Texts) -> &'static str {
        match self {
            Self::Imprint => texts.legal().imprint(),
            Self::Terms => texts.legal().terms(),
            Self::Privacy => texts.legal().privacy(),
            Self::Shipping => texts.legal().shipping(),
            Self::Withdrawal => texts.legal().withdrawal(),
            _ => "",
        }
    }
}
