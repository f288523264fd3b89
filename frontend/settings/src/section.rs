//! The sections of `/desk/settings`.

use crate::{Kind, Setting};
use text::Texts;

/// A part of the page that is saved by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SettingsSection {
    Shop,
    Delivery,
    Tax,
    Payment,
    Orders,
    Suppliers,
    Mail,
    Legal,
}

impl SettingsSection {
    pub const ALL: [Self; 8] =
        [Self::Shop, Self::Delivery, Self::Tax, Self::Payment, Self::Orders, Self::Suppliers, Self::Mail, Self::Legal];

    pub fn ticks(self) -> impl Iterator<Item = Setting> {
        Setting::ALL.into_iter().filter(move |setting| setting.kind() == Kind::Tick(self))
    }

    /// Its name in forms, and its anchor.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Shop => "shop",
            Self::Delivery => "delivery",
            Self::Tax => "vat",
            Self::Payment => "payment",
            Self::Orders => "orders",
            Self::Suppliers => "suppliers",
            Self::Mail => "mail",
            Self::Legal => "legal",
        }
    }

    pub const fn title(self, texts: Texts) -> &'static str {
        let supply = texts.desk_supply();
        let texts = texts.desk_settings();
        match self {
            Self::Shop => texts.shop_title(),
            Self::Delivery => texts.delivery_title(),
            Self::Tax => texts.tax_title(),
            Self::Payment => texts.payment_title(),
            Self::Orders => texts.orders_title(),
            Self::Suppliers => supply.suppliers(),
            Self::Mail => texts.mail_title(),
            Self::Legal => texts.legal_title(),
        }
    }

    /// The sentences that say what it decides.
    pub const fn intro(self, texts: Texts) -> &'static str {
        let supply = texts.desk_supply();
        let texts = texts.desk_settings();
        match self {
            Self::Shop => texts.shop_intro(),
            Self::Delivery => texts.delivery_intro(),
            Self::Tax => texts.tax_intro(),
            Self::Payment => texts.payment_intro(),
            Self::Orders => texts.orders_intro(),
            Self::Suppliers => supply.suppliers_intro(),
            Self::Mail => texts.mail_intro(),
            Self::Legal => texts.legal_intro(),
        }
    }

    pub const fn save_label(self, texts: Texts) -> &'static str {
        let supply = texts.desk_supply();
        let texts = texts.desk_settings();
        match self {
            Self::Shop => texts.save_shop(),
            Self::Delivery => texts.save_delivery(),
            Self::Tax => texts.save_tax(),
            Self::Payment => texts.save_payment(),
            Self::Orders => texts.save_orders(),
            Self::Suppliers => supply.save_suppliers(),
            Self::Mail => texts.save_mail(),
            Self::Legal => texts.save_legal(),
        }
    }
}
