//! All texts in English and German, with a file for each area of the shop. `macros.rs` describes their syntax.

pub(crate) mod accounts;
pub(crate) mod addresses;
pub(crate) mod alarms;
pub(crate) mod book;
pub(crate) mod browse;
pub(crate) mod cart;
pub(crate) mod checkout;
pub(crate) mod corrections;
pub(crate) mod desk;
pub(crate) mod desk_access;
pub(crate) mod desk_appearance;
pub(crate) mod desk_backups;
pub(crate) mod desk_badges;
pub(crate) mod desk_books;
pub(crate) mod desk_bulk;
pub(crate) mod desk_changes;
pub(crate) mod desk_checklist;
pub(crate) mod desk_collections;
pub(crate) mod desk_customers;
pub(crate) mod desk_discounts;
pub(crate) mod desk_documents;
pub(crate) mod desk_failures;
pub(crate) mod desk_fakes;
pub(crate) mod desk_gift_cards;
pub(crate) mod desk_imports;
pub(crate) mod desk_lists;
pub(crate) mod desk_offsite;
pub(crate) mod desk_online;
pub(crate) mod desk_order_page;
pub(crate) mod desk_orders;
pub(crate) mod desk_outcomes;
pub(crate) mod desk_pages;
pub(crate) mod desk_payments;
pub(crate) mod desk_person;
pub(crate) mod desk_plans;
pub(crate) mod desk_reports;
pub(crate) mod desk_scan;
pub(crate) mod desk_settings;
pub(crate) mod desk_stripe;
pub(crate) mod desk_supply;
pub(crate) mod desk_system;
pub(crate) mod desk_till;
pub(crate) mod desk_today;
pub(crate) mod desk_waiting;
pub(crate) mod desk_withdrawals;
pub(crate) mod discounts;
pub(crate) mod documents;
pub(crate) mod duties;
pub(crate) mod failures;
pub(crate) mod formats;
pub(crate) mod gift_cards;
pub(crate) mod gifts;
pub(crate) mod invalid;
pub(crate) mod layout;
pub(crate) mod legal;
pub(crate) mod lists;
pub(crate) mod mail_errors;
pub(crate) mod mails;
pub(crate) mod obstacles;
pub(crate) mod offline;
pub(crate) mod order_page;
pub(crate) mod orders;
pub(crate) mod parcels;
pub(crate) mod payments;
pub(crate) mod rates;
pub(crate) mod returns;
pub(crate) mod scripts;
pub(crate) mod search;
pub(crate) mod setup;
pub(crate) mod shop_mails;
pub(crate) mod status;
pub(crate) mod supplier_lists;
pub(crate) mod tax;
pub(crate) mod used_books;
pub(crate) mod waiting;
pub(crate) mod withdrawal;
pub(crate) mod zip_tax;

pub use accounts::AccountTexts;
pub use addresses::AddressTexts;
pub use book::BookTexts;
pub use browse::BrowseTexts;
pub use cart::CartTexts;
pub use checkout::CheckoutTexts;
pub use desk::DeskTexts;
pub use desk_access::DeskAccessTexts;
pub use desk_appearance::DeskAppearanceTexts;
pub use desk_books::DeskBookTexts;
pub use desk_changes::DeskChangeTexts;
pub use desk_checklist::DeskChecklistTexts;
pub use desk_collections::DeskCollectionTexts;
pub use desk_customers::DeskCustomerTexts;
pub use desk_failures::DeskFailureTexts;
pub use desk_fakes::DeskFakeTexts;
pub use desk_imports::DeskImportTexts;
pub use desk_online::DeskOnlineTexts;
pub use desk_order_page::DeskOrderPageTexts;
pub use desk_orders::DeskOrderTexts;
pub use desk_outcomes::DeskOutcomeTexts;
pub use desk_pages::DeskPageTexts;
pub use desk_payments::DeskPaymentTexts;
pub use desk_plans::DeskPlanTexts;
pub use desk_scan::DeskScanTexts;
pub use desk_settings::DeskSettingTexts;
pub use desk_stripe::DeskStripeTexts;
pub use desk_till::DeskTillTexts;
pub use desk_today::DeskTodayTexts;
pub use desk_withdrawals::DeskWithdrawalTexts;
pub use documents::DocumentTexts;
pub use failures::FailureTexts;
pub use formats::FormatTexts;
pub use gifts::GiftTexts;
pub use invalid::InvalidTexts;
pub use layout::LayoutTexts;
pub use legal::LegalTexts;
pub use lists::ListTexts;
pub use mail_errors::MailErrorTexts;
pub use mails::MailTexts;
pub use obstacles::ObstacleTexts;
pub use offline::OfflineTexts;
pub use order_page::OrderPageTexts;
pub use orders::OrderTexts;
pub use payments::PaymentTexts;
pub use scripts::ScriptTexts;
pub use search::SearchTexts;
pub use setup::SetupTexts;
pub use shop_mails::ShopMailTexts;
pub use status::StatusTexts;
pub use supplier_lists::SupplierListTexts;
pub use tax::TaxTexts;
pub use withdrawal::WithdrawalTexts;

/// Declares [`Phrasebook`]. An area that is missing here does not compile. The modules stay outside, where `rustfmt` finds them.
macro_rules! areas {
    ($($area:ident,)+) => {
        /// The forms of all texts in one language.
        pub(crate) struct Phrasebook {
            $(pub(crate) $area: &'static $area::Forms,)+
        }

        pub(crate) static ENGLISH: Phrasebook = Phrasebook { $($area: &$area::ENGLISH),+ };
        pub(crate) static GERMAN: Phrasebook = Phrasebook { $($area: &$area::GERMAN),+ };
    };
}

areas! {
    accounts, addresses, alarms, book, browse, cart, checkout, corrections, desk, desk_access, desk_appearance,
    desk_backups, desk_badges, desk_books, desk_bulk, desk_changes, desk_checklist, desk_collections, desk_customers,
    desk_discounts, desk_gift_cards, gift_cards,
    desk_documents, desk_failures, desk_fakes, desk_imports, desk_lists, desk_offsite, desk_online, desk_order_page,
    desk_orders, desk_outcomes, desk_pages, desk_payments, desk_person, desk_plans, desk_reports, desk_scan,
    desk_settings, desk_stripe, desk_supply, desk_system, desk_till, desk_today, desk_waiting, desk_withdrawals, discounts,
    documents, duties,
    failures, formats, gifts, invalid, layout, legal, lists, mail_errors, mails, obstacles, offline, order_page, orders, parcels,
    payments, rates, returns, scripts, search, setup, shop_mails, status, supplier_lists, tax, used_books, waiting,
    withdrawal, zip_tax,
}
