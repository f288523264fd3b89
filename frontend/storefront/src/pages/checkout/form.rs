//! The fields of the checkout's form, and the choices that they stand for. This module does no I/O.

use crate::pages::discount::{self, normal_name};
use actix_web::HttpRequest;
use domain::customer::{Customer, Handover, Payment};
use domain::draw::MAX_CARDS;
use domain::gift_card::CardCode;
use domain::{IdempotencyKey, ItemId, Problem, Quantity};
use pricing::Destination;
use serde::Deserialize;
use settings::{ShopSettings, payment_method};
use shop::buying::checkout::{Choices, Shown};
use web::customer_form::CustomerForm;
use web::draft::{Draft, Exit};
use web::rate_choice::RateFields;

/// Value of `handover` for books that are collected in the shop.
pub(super) const COLLECTION: &str = "collection";
/// Value of `handover` for books that are sent to an address.
const DELIVERY: &str = "delivery";
/// Value of a ticked checkbox.
pub(super) const YES: &str = "yes";

/// The content of the form. It has no `Debug`, because the codes of gift cards must not get into a log.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(in crate::pages) struct CheckoutForm {
    pub(super) token: String,
    pub(super) key: String,
    #[serde(skip)]
    pub(super) shown: Shown,
    /// The fields as they were sent, for a form that sends them again.
    #[serde(skip)]
    pub(super) sent: Vec<(String, String)>,
    /// Whether the details are filled in from an earlier order.
    #[serde(skip)]
    pub(super) is_from_earlier_order: bool,
    /// The gift cards of the browser's draft, with the one just entered. A tab from before an order can't bring its cards back.
    #[serde(skip)]
    pub(super) draft_cards: Vec<String>,
    pub(super) exit: Option<Exit>,
    /// The field for a discount code or a gift card. Its text moves to `code` or `gift_card` before anything else happens.
    pub(super) entry: String,
    /// Not empty if the button beside the discount code was pressed.
    pub(super) remove_code: String,
    /// The discount code as it is typed, and the one about which the page has said something.
    pub(super) code: String,
    pub(super) checked_code: String,
    /// Not empty if the total on the page includes that code's discount.
    pub(super) is_code_applied: String,
    /// The gift card that was just entered, and the one that the page has refused.
    pub(super) gift_card: String,
    pub(super) refused_card: String,
    /// The codes of the gift cards that the page has shown as applied.
    pub(super) gift_cards: String,
    /// The codes of those that could not pay at that moment, or have yet to be checked.
    pub(super) held_cards: String,
    /// The id of a card, from the button beside it.
    pub(super) remove_card: String,
    #[serde(skip)]
    pub(super) customer: CustomerForm,
    pub(super) handover: String,
    /// The name of a delivery rate; empty for the first one that applies.
    pub(super) delivery_rate: String,
    pub(super) default_rate: String,
    pub(super) payment: String,
    pub(super) note: String,
    /// A checkbox, which no page ticks for the customer.
    pub(super) newsletter: String,
    /// A checkbox: the name on the parcel and the gift message count only if this is not empty.
    pub(super) is_gift: String,
    pub(super) gift_message: String,
    /// A book and its new number of copies, such as `18 4`, from a button beside a line with too little stock.
    #[serde(rename = "mend")]
    pub(super) quantity_change: String,
    /// Not empty if the form asks for the page that fits its choices, and orders nothing.
    pub(super) update: String,
}

impl CheckoutForm {
    /// Reads the fields of a request.
    ///
    /// # Errors
    /// If a field is unknown.
    pub(super) fn from_fields(mut fields: Vec<(String, String)>) -> Result<Self, Problem> {
        let sent = fields.clone();
        let shown = Shown::take_fields(&mut fields);
        let (customer, form): (CustomerForm, Self) = CustomerForm::split(fields)?;
        let mut form = Self { shown, sent, customer, ..form };
        form.shown.proposed_rate = form.rate_fields().accepted();
        if !form.is_gift() {
            form.customer.delivery_name.clear();
            form.gift_message.clear();
        }
        Ok(form)
    }

    /// Prefills the form with a customer's earlier details, except those that applied to that order only.
    pub(super) fn from_customer(customer: Option<&Customer>, settings: &ShopSettings) -> Self {
        let Some(customer) = customer else { return Self { handover: COLLECTION.into(), ..Self::default() } };
        let can_deliver = customer.address.as_ref().is_some_and(|address| settings.delivery().reach(address.country));
        // A gift goes to the recipient's address, which must not fill in the buyer's next checkout.
        let address = customer
            .address
            .clone()
            .filter(|_| customer.delivery_name.as_ref().is_none_or(|name| *name == customer.name));
        let own = Customer { address, delivery_name: None, purchase_order: None, ..customer.clone() };
        let mut form = Self {
            customer: CustomerForm::from_customer(&own),
            handover: if can_deliver { DELIVERY } else { COLLECTION }.into(),
            payment: customer.payment.map_or_default(payment_method::form_value).into(),
            is_from_earlier_order: true,
            ..Self::default()
        };
        // The page has the company among the billing fields.
        if form.has_company() {
            form.customer.has_billing = YES.into();
        }
        form
    }

    /// Whether a company or its VAT number is filled in.
    pub(super) fn has_company(&self) -> bool {
        [&self.customer.company, &self.customer.vat_number].iter().any(|text| !text.trim().is_empty())
    }

    /// Returns the form of an order that is to be placed again.
    pub(in crate::pages) fn from_same_order(customer: &Customer, settings: &ShopSettings) -> Self {
        let mut form = Self::from_customer(Some(customer), settings);
        form.customer =
            CustomerForm { has_billing: form.customer.has_billing, ..CustomerForm::from_customer(customer) };
        form.note = customer.note.clone().map_or_default(String::from);
        form.gift_message = customer.gift_message.clone().map_or_default(String::from);
        if customer.gift_message.is_some() || customer.delivery_name.is_some() {
            form.is_gift = YES.into();
        }
        form
    }

    /// Returns this prefilled form with what the customer has entered since. A guest who signs in to get the details of their last
    /// order gets those that they have not typed yet.
    pub(super) fn with_draft(self, draft: &Draft) -> Self {
        let Some(mut form) = Self::from_fields(draft.fields.clone()).ok().filter(|_| !draft.fields.is_empty()) else {
            return self;
        };
        let is_blank = |text: &str| text.trim().is_empty();
        let (typed, earlier) = (&mut form.customer, self.customer);
        if self.is_from_earlier_order
            && [&typed.name, &typed.email, &typed.delivery.street].iter().all(|text| is_blank(text))
        {
            *typed = earlier.clone();
            form.payment.clear();
            form.is_from_earlier_order = true;
            form.handover.clone_from(&self.handover);
        }
        if is_blank(&typed.delivery.street) && !is_blank(&earlier.delivery.street) {
            typed.delivery = earlier.delivery;
            form.handover = self.handover;
        }
        for (field, earlier) in
            [(&mut typed.name, earlier.name), (&mut typed.email, earlier.email), (&mut form.payment, self.payment)]
        {
            if is_blank(field) {
                *field = earlier;
            }
        }
        form
    }

    pub(in crate::pages) fn to_draft(&self, subject: String) -> Draft {
        let choices = [
            ("handover", &self.handover),
            ("delivery_rate", &self.delivery_rate),
            ("default_rate", &self.default_rate),
            ("payment", &self.payment),
            ("is_gift", &self.is_gift),
            ("note", &self.note),
            ("newsletter", &self.newsletter),
            ("gift_message", &self.gift_message),
        ];
        let fields = choices.map(|(name, value)| (name, value.clone())).into_iter().chain(self.customer.pairs());
        let fields = fields.filter(|(_, value)| !value.is_empty()).map(|(name, value)| (name.into(), value)).collect();
        Draft { subject, fields, cards: self.draft_cards.clone(), placed: None }
    }

    fn entered_cards(&self) -> Vec<String> {
        let held = self.held_cards.split_whitespace().take(2 * MAX_CARDS);
        let others = held.chain(Some(self.gift_card.trim()).filter(|typed| !typed.is_empty()));
        self.applied_cards().into_iter().chain(others.map(String::from)).collect()
    }

    /// Returns the idempotency key.
    ///
    /// # Errors
    /// If the form has no valid one.
    pub(super) fn key(&self) -> Result<IdempotencyKey, Problem> {
        let missing = "The form's key is missing. Reopen the checkout and try again.";
        self.key.parse().map_err(|_| Problem::missing("key", missing))
    }

    /// Returns the change that a button beside a line asks for; `None` for another button. No quantity removes the line.
    pub(super) fn change(&self) -> Result<Option<(ItemId, Option<Quantity>)>, Problem> {
        let read = |(item, copies): (&str, &str)| {
            let quantity = if copies == "0" { None } else { Some(copies.parse().ok()?) };
            Some((item.parse().ok()?, quantity))
        };
        let wrong = || Problem::invalid("quantity", "The number of copies is not valid.".to_owned());
        let change = Some(self.quantity_change.as_str()).filter(|quantity_change| !quantity_change.is_empty());
        change.map(|quantity_change| quantity_change.split_once(' ').and_then(read).ok_or_else(wrong)).transpose()
    }

    /// Returns the choices for the next page, with every code that is typed.
    pub(super) fn typed_choices(&self, request: &HttpRequest, settings: &ShopSettings) -> Choices {
        Choices {
            destination: self.destination(settings).filter(|_| self.is_delivery()),
            rate: self.rate_fields().chosen(),
            payment: self.chosen_payment(settings),
            ..discount::choices(request, &self.code, self.entered_cards())
        }
    }

    /// Returns the choices for the order, with the codes and waits that the page has shown. So a repeat asks for the same order,
    /// whatever the stock is by then.
    pub(super) fn agreed_choices(&self, request: &HttpRequest) -> Choices {
        Choices {
            may_wait: self.shown.awaited(),
            lacking: self.shown.to_come(),
            ..discount::choices(request, self.applied_code(), self.applied_cards())
        }
    }

    /// The code whose discount the total on the page includes; empty if there is none.
    pub(super) fn applied_code(&self) -> &str {
        if self.is_code_applied.is_empty() { "" } else { &self.code }
    }

    pub(super) fn applied_cards(&self) -> Vec<String> {
        self.gift_cards.split_whitespace().take(MAX_CARDS).map(String::from).collect()
    }

    /// Whether the form lacks a handover, or has a code or a card whose effect the customer has not seen.
    pub(super) fn has_unseen_choice(&self) -> bool {
        !self.is_delivery() && self.handover != COLLECTION || self.has_unchecked_code() || self.has_unchecked_card()
    }

    /// Whether the customer has typed or removed a code, and has not seen what that does.
    pub(super) fn has_unchecked_code(&self) -> bool {
        normal_name(&self.code) != self.checked_code
    }

    /// The same for a gift card.
    pub(super) fn has_unchecked_card(&self) -> bool {
        let code = |text: &str| text.parse::<CardCode>().ok().map(|code| code.canonical());
        let typed = self.gift_card.trim();
        let is_applied = self.gift_cards.split_whitespace().any(|applied| code(applied) == code(typed));
        !typed.is_empty() && typed != self.refused_card && !is_applied
    }

    pub(super) const fn is_update(&self) -> bool {
        !self.update.is_empty() || !self.remove_card.is_empty() || !self.remove_code.is_empty()
    }

    /// Whether the customer asks for a delivery.
    pub(super) fn is_delivery(&self) -> bool {
        self.handover == DELIVERY
    }

    /// The destination that the page's address stands for, also while a collection is chosen; `None` if the shop does not deliver.
    pub(super) fn destination(&self, settings: &ShopSettings) -> Option<Destination> {
        self.customer.delivery.destination(&settings.delivery().countries())
    }

    pub(super) fn rate_fields(&self) -> RateFields<'_> {
        RateFields { sent: &self.delivery_rate, proposed: &self.default_rate }
    }

    pub(super) fn chosen_payment(&self, settings: &ShopSettings) -> Option<Payment> {
        let is_delivery = self.is_delivery() && !settings.delivery().all().is_empty();
        settings.payment_from_form(if is_delivery { Handover::Delivery } else { Handover::Collection }, &self.payment)
    }

    pub(super) const fn is_gift(&self) -> bool {
        !self.is_gift.is_empty()
    }
}
