//! Everything that depends on how a customer pays.
//!
//! Each decision is an exhaustive match, so the compiler lists what a new value of [`Payment`] needs. No other source of the
//! product names a value; the test `only_one_module_decides_by_payment` checks that.

use domain::billing::Letterhead;
use domain::customer::Payment;
use text::Texts;

/// The ways to pay, in the order of the checkout. The match stops the compilation until a new one has its place.
pub const CHOICES: [Payment; 2] = match Payment::OnReceipt {
    Payment::OnReceipt | Payment::Invoice => [Payment::OnReceipt, Payment::Invoice],
};

/// Returns the value of the checkout's field `payment`.
pub const fn form_value(payment: Payment) -> &'static str {
    match payment {
        Payment::OnReceipt => "on-receipt",
        Payment::Invoice => "invoice",
    }
}

/// Reads the checkout's field `payment`. A form without a valid one pays on receipt.
pub fn from_form_value(value: &str) -> Payment {
    CHOICES.into_iter().find(|payment| form_value(*payment) == value).unwrap_or_default()
}

/// Returns how a customer pays who made this choice at the checkout, and has the books delivered.
///
/// There is only one such way, so `static/shop.css` hides the choice for a delivery.
pub const fn for_delivery(choice: Payment) -> Payment {
    match choice {
        Payment::OnReceipt | Payment::Invoice => Payment::Invoice,
    }
}

/// Returns the label of the choice at the checkout.
pub fn checkout_label(payment: Payment, texts: Texts) -> &'static str {
    match payment {
        Payment::OnReceipt => texts.checkout().on_receipt(),
        Payment::Invoice => texts.checkout().by_invoice(),
    }
}

/// Returns the name on the desk's page of an order.
pub fn desk_label(payment: Payment, texts: Texts) -> &'static str {
    match payment {
        Payment::OnReceipt => texts.desk_orders().on_receipt(),
        Payment::Invoice => texts.checkout().by_invoice(),
    }
}

/// Returns the sentence on the customer's page of an unpaid order.
pub fn instructions(payment: Payment, texts: Texts) -> &'static str {
    match payment {
        Payment::OnReceipt => texts.orders().pay_on_receipt(),
        Payment::Invoice => texts.orders().pay_by_invoice(),
    }
}

/// Returns what an unpaid invoice says about its payment.
pub(crate) fn invoice_remark(payment: Payment, texts: Texts, letterhead: &Letterhead) -> String {
    match payment {
        Payment::OnReceipt => instructions(payment, texts).into(),
        Payment::Invoice => letterhead.bank.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_form_names_a_payment_as_the_api_does() {
        for payment in CHOICES {
            assert_eq!(serde_json::json!(payment), form_value(payment));
            assert_eq!(from_form_value(form_value(payment)), payment);
        }
        assert_eq!(from_form_value(""), Payment::OnReceipt);
    }
}
