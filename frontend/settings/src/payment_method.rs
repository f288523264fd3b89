//! The ways to pay: their names and texts, and which fits a collection or a delivery.
//!
//! Each decision is an exhaustive match, so the compiler lists what a new value of [`Payment`] needs. No other source of the
//! product names a value; the test `only_one_module_decides_by_payment` checks that. The rules of an order ask only for its
//! deadline and for [`Payment::is_online`].

use crate::ShopSettings;
use domain::customer::{Handover, Payment};
use text::{Texts, TitledText};

/// The ways to pay, in the order of the checkout. The match stops the compilation until a new one has its place.
pub const CHOICES: [Payment; 4] = match Payment::OnReceipt {
    Payment::Online | Payment::OnReceipt | Payment::Invoice | Payment::InAdvance => {
        [Payment::Online, Payment::OnReceipt, Payment::Invoice, Payment::InAdvance]
    }
};

/// Returns the name in forms, in the settings and in the API.
pub const fn form_value(payment: Payment) -> &'static str {
    match payment {
        Payment::OnReceipt => "on-receipt",
        Payment::Invoice => "invoice",
        Payment::InAdvance => "in-advance",
        Payment::Online => "online",
    }
}

/// Returns the way to pay with this name.
pub fn from_form_value(value: &str) -> Option<Payment> {
    CHOICES.into_iter().find(|payment| form_value(*payment) == value)
}

/// Whether a shop offers this way to pay until its owner chooses.
pub const fn is_offered_by_default(payment: Payment, handover: Handover) -> bool {
    match payment {
        Payment::OnReceipt => matches!(handover, Handover::Collection),
        Payment::Invoice | Payment::Online => true,
        Payment::InAdvance => false,
    }
}

/// Returns the way to pay of a shop that would otherwise have none. It gives no credit.
pub const fn last_resort(handover: Handover, has_bank_details: bool) -> Payment {
    match (handover, has_bank_details) {
        (Handover::Collection, false) => Payment::OnReceipt,
        (Handover::Collection, true) | (Handover::Delivery, _) => Payment::InAdvance,
    }
}

/// Whether the books are packed only after the payment, and the order lapses without it.
pub const fn is_in_advance(payment: Payment) -> bool {
    match payment {
        Payment::InAdvance | Payment::Online => true,
        Payment::OnReceipt | Payment::Invoice => false,
    }
}

/// Whether the customer transfers the money, and so needs the shop's bank details.
pub const fn asks_for_transfer(payment: Payment) -> bool {
    match payment {
        Payment::Invoice | Payment::InAdvance => true,
        Payment::OnReceipt | Payment::Online => false,
    }
}

/// Whether the customer gets the books before the shop has the money.
pub const fn is_on_credit(payment: Payment) -> bool {
    asks_for_transfer(payment) && !is_in_advance(payment)
}

/// Whether staff take the money when they hand over the books.
pub const fn is_taken_at_handover(payment: Payment) -> bool {
    match payment {
        Payment::OnReceipt => true,
        Payment::Invoice | Payment::InAdvance | Payment::Online => false,
    }
}

/// Returns the name at the checkout and at the desk.
pub const fn label(payment: Payment, handover: Handover, texts: Texts) -> &'static str {
    match (payment, handover) {
        (Payment::OnReceipt, Handover::Collection) => texts.payments().on_collection(),
        (Payment::OnReceipt, Handover::Delivery) => texts.payments().on_delivery(),
        (Payment::Invoice, _) => texts.payments().by_invoice(),
        (Payment::InAdvance, _) => texts.payments().in_advance(),
        (Payment::Online, _) => texts.payments().online(),
    }
}

/// Returns its title in the settings, and what it means for the owner.
pub const fn owner_wording(payment: Payment, texts: Texts) -> TitledText {
    match payment {
        Payment::Online => texts.desk_stripe().online(),
        Payment::OnReceipt => texts.desk_stripe().on_receipt(),
        Payment::Invoice => texts.desk_stripe().invoice(),
        Payment::InAdvance => texts.desk_stripe().in_advance(),
    }
}

/// Returns the sentence below the [`label`] at the checkout.
pub fn checkout_hint(payment: Payment, handover: Handover, settings: &ShopSettings, texts: Texts) -> String {
    match (payment, handover) {
        (Payment::OnReceipt, Handover::Collection) => texts.payments().on_collection_hint().into(),
        (Payment::OnReceipt, Handover::Delivery) => texts.payments().on_delivery_hint().into(),
        (Payment::Invoice, _) => texts.payments().by_invoice_hint().into(),
        (Payment::InAdvance, _) => texts.payments().in_advance_hint(settings.advance_days().into()),
        (Payment::Online, _) => texts.payments().online_hint().into(),
    }
}

/// Returns the sentence on the page and in the mails of an unpaid order.
pub const fn instructions(payment: Payment, handover: Handover, texts: Texts) -> &'static str {
    match (payment, handover) {
        (Payment::OnReceipt, Handover::Collection) => texts.payments().pay_on_collection(),
        (Payment::OnReceipt, Handover::Delivery) => texts.payments().pay_on_receipt(),
        (Payment::Invoice, _) => texts.payments().pay_by_invoice(),
        (Payment::InAdvance, _) => texts.payments().pay_in_advance(),
        (Payment::Online, _) => texts.payments().pay_online(),
    }
}

/// Returns the way to pay of a customer who has chosen none of these. Nobody has to pay online without having seen that choice.
pub fn default_of(methods: &[Payment]) -> Payment {
    methods.iter().find(|method| !method.is_online()).or(methods.first()).copied().unwrap_or(Payment::InAdvance)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_form_names_a_payment_as_the_api_does() {
        for payment in CHOICES {
            assert_eq!(serde_json::json!(payment), form_value(payment));
            assert_eq!(from_form_value(form_value(payment)), Some(payment));
        }
        assert_eq!(from_form_value(""), None);
    }
}
