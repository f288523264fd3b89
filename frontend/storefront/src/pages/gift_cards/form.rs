//! The form with which a customer buys a gift card: reads it, and shows it.

use domain::Money;
use domain::customer::{Customer, Handover, Payment};
use serde::Deserialize;
use settings::{ShopSettings, payment_method};
use shop::Shop;
use text::Texts;
use text::typed_amounts::parse_amount;
use uuid::Uuid;
use web::customer_form::CustomerForm;
use web::field::{Control, Field};
use web::form_error::Error;
use web::form_fields::{FieldReader, Fields};

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(in crate::pages) struct CardForm {
    pub(super) token: String,
    pub(super) key: String,
    /// The cents of a suggested amount.
    amount: String,
    other_amount: String,
    recipient: String,
    message: String,
    name: String,
    email: String,
    confirmed_email: String,
    payment: String,
}

/// The form as the page shows it.
pub(super) struct CardFields {
    pub(super) key: String,
    pub(super) confirmed_email: String,
    pub(super) amounts: Vec<RadioButton>,
    pub(super) other_amount: Fields,
    pub(super) dedication: Fields,
    pub(super) buyer: Fields,
    pub(super) payments: Vec<RadioButton>,
}

pub(super) struct RadioButton {
    pub(super) value: String,
    pub(super) label: String,
    pub(super) is_chosen: bool,
}

impl CardForm {
    fn customer(&self) -> CustomerForm {
        let (name, email, confirmed_email) = (self.name.clone(), self.email.clone(), self.confirmed_email.clone());
        CustomerForm { name, email, confirmed_email, ..CustomerForm::default() }
    }

    pub(super) fn read(
        &self,
        shop: &Shop,
        settings: &ShopSettings,
        texts: Texts,
    ) -> Result<(Money, Customer), Vec<Error>> {
        let words = texts.gift_cards();
        if !settings.sells_gift_cards() {
            return Err(vec![Error::in_field("", words.sold_in_shop())]);
        }
        let mut reader = FieldReader::new(texts);
        let amount = self.read_amount(settings, &shop.currency, &mut reader);
        let delivery_name = reader.optional("recipient", words.recipient(), &self.recipient);
        let gift_message = reader.paragraphs("message", words.message(), &self.message);
        let customer = self.customer().read(Handover::Collection, &mut reader);
        let payment = payment_method::from_form_value(&self.payment);
        if payment.is_none() {
            reader.refuse("payment", words.payment_changed());
        }
        let (Some(amount), Some(customer), true) = (amount, customer, reader.errors.is_empty()) else {
            return Err(reader.errors);
        };
        Ok((amount, Customer { delivery_name, gift_message, payment, ..customer }))
    }

    fn has_typed_amount(&self) -> bool {
        !self.other_amount.trim().is_empty()
    }

    fn read_amount(&self, settings: &ShopSettings, currency: &str, reader: &mut FieldReader) -> Option<Money> {
        let chosen = self.amount.parse().ok().and_then(|cents| Money::from_cents(cents).ok());
        let typed = parse_amount(&self.other_amount, currency);
        if chosen.zip(typed).is_some_and(|(chosen, typed)| chosen != typed) {
            reader.refuse("other_amount", reader.texts.gift_cards().two_amounts());
            return None;
        }
        let amount = if self.has_typed_amount() { typed } else { chosen };
        let [least, most] = limits(settings);
        let is_valid = |amount: &Money| {
            (least..=most).contains(&amount.cents().into()) && domain::money::check_price(*amount, currency).is_ok()
        };
        let amount = amount.filter(is_valid);
        if amount.is_none() {
            let [least, most] = [least, most].map(|cents| reader.texts.money(cents, currency));
            reader.refuse("other_amount", reader.texts.gift_cards().invalid_amount(least, most));
        }
        amount
    }

    pub(super) fn fields(&self, settings: &ShopSettings, texts: Texts, currency: &str, errors: &[Error]) -> CardFields {
        let words = texts.gift_cards();
        let customer = self.customer();
        let optional = |name, label, value: &String, max| Field {
            value: value.clone(),
            is_optional: true,
            max,
            ..Field::new(name, label)
        };
        let [least, most] = limits(settings).map(|cents| texts.money(cents, currency));
        let other_amount = Field {
            hint: words.amount_range(least, most),
            control: Control::Keyboard("decimal"),
            ..optional("other_amount", words.other_amount(), &self.other_amount, 20).with_class("half")
        };
        let name = Field {
            value: self.name.clone(),
            autocomplete: "name".into(),
            is_required: true,
            max: 200,
            ..Field::new("name", texts.addresses().name()).with_class("half")
        };
        let email_hint = if settings.sender().is_some() { words.email_hint() } else { "" };
        let dedication = vec![
            optional("recipient", words.recipient(), &self.recipient, 200),
            optional("message", words.message(), &self.message, 2000).with_control(Control::Lines(3)),
        ];
        let amounts =
            settings.gift_card_amounts().into_iter().map(|cents| (cents.to_string(), texts.money(cents, currency)));
        let payment = |payment: Payment| {
            (
                payment_method::form_value(payment).into(),
                payment_method::label(payment, Handover::Collection, texts).into(),
            )
        };
        let methods = settings.gift_card_methods();
        let chosen = payment_method::from_form_value(&self.payment).filter(|method| methods.contains(method));
        let chosen = chosen.or(methods.first().copied()).map_or("", payment_method::form_value);
        CardFields {
            key: if self.key.is_empty() { Uuid::new_v4().to_string() } else { self.key.clone() },
            confirmed_email: customer.email_to_confirm(errors).into(),
            amounts: radio_buttons(amounts.collect(), if self.has_typed_amount() { "" } else { &self.amount }),
            other_amount: Fields::new(texts, vec![other_amount], errors),
            dedication: Fields::new(texts, dedication, errors),
            buyer: Fields::new(texts, vec![name, customer.email_field(texts, email_hint)], errors),
            payments: radio_buttons(methods.into_iter().map(payment).collect(), chosen),
        }
    }
}

/// The smallest and the largest amount, in cents.
fn limits(settings: &ShopSettings) -> [u64; 2] {
    let amounts = settings.gift_card_amounts();
    [amounts.first(), amounts.last()].map(|cents| cents.copied().unwrap_or(0))
}

/// Returns buttons with these values and labels.
fn radio_buttons(choices: Vec<(String, String)>, chosen: &str) -> Vec<RadioButton> {
    choices.into_iter().map(|(value, label)| RadioButton { is_chosen: value == chosen, value, label }).collect()
}
