//! What the law of its country asks of a web shop, and the settings for that. `docs/shop/legal-duties.md` names the sources.

use crate::delivery::read_days;
use crate::reader::Reader;
use crate::{Setting, ShopSettings};
use brand::Logo;
use domain::billing::DeliveryDays;
use domain::customer::{Country, Customer};
use pricing::is_in_eu;
use text::{BaseLanguage, ENGLISH, Language, MarkedText, Texts};

/// The largest German invoice that needs no address of the buyer.
const SMALL_INVOICE_CENTS: u64 = 25_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Duty {
    DeliveryTime,
    Guarantee,
    Manufacturer,
    WithdrawalLink,
    OrderButton,
    Register,
    BuyerAddress,
}

/// What customers read about withdrawing from a purchase.
#[derive(Clone, Copy, Debug)]
pub struct WithdrawalWording {
    /// The link to the form, and its heading.
    pub link: &'static str,
    /// What the customer declares by sending the form, for a whole order and for some of its books.
    pub order_declaration: &'static str,
    pub books_declaration: &'static str,
    pub button: &'static str,
    /// The title of the legal page.
    pub page_title: &'static str,
    /// The sentence at the checkout that links to that page.
    pub checkout_note: MarkedText,
}

/// The setting with the notice on the legal guarantee. A language shares it with its base.
pub const fn guarantee_setting(language: Language) -> Setting {
    match language.base() {
        BaseLanguage::English => Setting::GuaranteeEnglish,
        BaseLanguage::German => Setting::GuaranteeGerman,
    }
}

impl ShopSettings {
    pub fn has_duty(&self, duty: Duty) -> bool {
        self.country().is_some_and(|country| match duty {
            Duty::DeliveryTime | Duty::Guarantee | Duty::Manufacturer | Duty::WithdrawalLink | Duty::OrderButton => {
                is_in_eu(country)
            }
            Duty::Register | Duty::BuyerAddress => country.as_str() == "DE",
        })
    }

    /// The words that EU law prescribes, or everyday words for a shop outside the EU.
    pub fn withdrawal_wording(&self, texts: Texts) -> WithdrawalWording {
        if self.has_duty(Duty::WithdrawalLink) {
            WithdrawalWording {
                link: texts.withdrawal().eu_title(),
                order_declaration: texts.withdrawal().eu_declaration_for_order(),
                books_declaration: texts.withdrawal().eu_declaration_for_books(),
                button: texts.withdrawal().eu_button(),
                page_title: texts.legal().eu_withdrawal(),
                checkout_note: texts.checkout().see_eu_withdrawal(),
            }
        } else {
            WithdrawalWording {
                link: texts.withdrawal().title(),
                order_declaration: texts.withdrawal().declaration_for_order(),
                books_declaration: texts.withdrawal().declaration_for_books(),
                button: texts.withdrawal().button(),
                page_title: texts.legal().withdrawal(),
                checkout_note: texts.checkout().see_withdrawal(),
            }
        }
    }

    /// The title of one of the legal pages in this shop's country.
    pub fn page_title(&self, page: Setting, texts: Texts) -> &'static str {
        if page == Setting::Withdrawal { self.withdrawal_wording(texts).page_title } else { page.label(texts) }
    }

    /// The text of a setting; empty if it belongs to a duty that the shop does not have, and so can't be edited.
    fn duty_text(&self, duty: Duty, setting: Setting) -> &str {
        if self.has_duty(duty) { self.text(setting) } else { "" }
    }

    /// The time that a delivery to this country takes: `2–4 working days`. `own_days` are those of its rate, if that has any.
    pub fn delivery_time(&self, country: Country, own_days: Option<DeliveryDays>, texts: Texts) -> Option<String> {
        let (least, most) = own_days.or_else(|| self.general_days(country))?;
        let days = texts.duties().working_days().format(most.into());
        Some(if least == most { days } else { format!("{least}–{days}") })
    }

    fn general_days(&self, country: Country) -> Option<DeliveryDays> {
        let setting = if self.country() == Some(country) { Setting::DeliveryDays } else { Setting::DeliveryDaysAbroad };
        read_days(self.duty_text(Duty::DeliveryTime, setting), ENGLISH).ok()
    }

    pub(crate) fn has_delivery_times(&self) -> bool {
        self.delivery().all().iter().all(|rate| rate.days.is_some() || self.general_days(rate.country).is_some())
    }

    /// The picture of the notice on the legal guarantee, in another language if this one has none.
    pub fn guarantee_notice(&self, language: Language) -> Option<Logo> {
        std::iter::once(language)
            .chain(Language::ALL)
            .find_map(|language| self.duty_text(Duty::Guarantee, guarantee_setting(language)).parse().ok())
    }

    /// The lines about the register and the managers.
    pub fn register(&self) -> impl Iterator<Item = &str> {
        self.duty_text(Duty::Register, Setting::Register).lines()
    }

    pub fn needs_buyer_address(&self, total_cents: u64) -> bool {
        self.has_duty(Duty::BuyerAddress) && total_cents > SMALL_INVOICE_CENTS
    }

    /// Whether the invoice for this total needs an address that the customer has not given.
    pub fn lacks_buyer_address(&self, customer: &Customer, total_cents: u64) -> bool {
        self.needs_buyer_address(total_cents) && customer.address.is_none() && customer.billing_address.is_none()
    }
}

impl Reader<'_> {
    pub(super) fn check_delivery_days(&mut self, texts: Texts) {
        for setting in [Setting::DeliveryDays, Setting::DeliveryDaysAbroad] {
            self.read(setting, |text| read_days(text, texts));
        }
    }
}
