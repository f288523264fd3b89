//! The sections of `/desk/settings`, and the tabs that lead to them and to the other pages of the settings.

use text::Texts;
use web::page::Frame;

/// A part of the page that is saved by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SettingsSection {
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
    pub(super) const ALL: [Self; 8] =
        [Self::Shop, Self::Delivery, Self::Tax, Self::Payment, Self::Orders, Self::Suppliers, Self::Mail, Self::Legal];

    /// Its name in forms, and its anchor.
    pub(super) const fn name(self) -> &'static str {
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

    pub(super) const fn title(self, texts: Texts) -> &'static str {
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
    pub(super) const fn intro(self, texts: Texts) -> &'static str {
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

    pub(super) const fn save_label(self, texts: Texts) -> &'static str {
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

/// A link above the pages of the settings.
pub(crate) struct Tab {
    pub(crate) href: String,
    pub(crate) title: &'static str,
}

impl Tab {
    /// Whether it leads to the page whose address ends with this name.
    pub(crate) fn is_page(&self, name: impl AsRef<str>) -> bool {
        self.href.rsplit('/').next() == Some(name.as_ref())
    }
}

/// Returns the links to all parts of the settings.
pub(crate) fn tabs(frame: &Frame) -> Vec<Tab> {
    let texts = frame.texts;
    let section = |section: SettingsSection| Tab {
        href: format!("/desk/settings#{}", section.name()),
        title: section.title(texts),
    };
    let pages = [
        ("/desk/settings/appearance", texts.desk_settings().appearance_title()),
        ("/desk/staff", texts.desk().staff()),
        ("/desk/tokens", texts.desk_settings().tokens_title()),
        ("/desk/settings/backups", texts.desk_backups().title()),
        ("/desk/settings/checklist", texts.desk_settings().checklist_title()),
    ];
    let pages = pages.map(|(href, title)| Tab { href: href.into(), title });
    SettingsSection::ALL.map(section).into_iter().chain(pages).collect()
}
