//! The fields of the checkout's form, and the choices that they stand for. This module does no I/O.

use crate::pages::discount::normal_name;
use domain::customer::{Customer, Handover, Payment};
use domain::gift_card::CardCode;
use domain::sale::Basket;
use domain::{IdempotencyKey, ItemId, Problem, Quantity};
use pricing::{Contents, Destination};
use serde::Deserialize;
use settings::{ShopSettings, payment_method};
use shop::buying::cart::CartSnapshot;
use std::collections::BTreeSet;
use web::customer_form::CustomerForm;
use web::rate_choice::RateChoice;

/// Value of `handover` for books that are collected in the shop.
pub(super) const COLLECTION: &str = "collection";
/// Value of `handover` for books that are sent to an address.
const DELIVERY: &str = "delivery";
/// Value of a ticked checkbox.
pub(super) const YES: &str = "yes";
/// Value of `amount` on a page that names no total.
pub(super) const OPEN: &str = "open";

/// The content of the form. `lines`, `total` and `amount` are those that the customer has seen.
#[derive(Clone, Default, PartialEq, Eq, Deserialize)]
// It has the codes of gift cards, which must not get into a log.
#[cfg_attr(test, derive(Debug))]
#[serde(default, deny_unknown_fields)]
pub(super) struct CheckoutForm {
    pub(super) token: String,
    pub(super) key: String,
    pub(super) lines: Option<String>,
    /// The price of the goods, in cents.
    pub(super) total: Option<u64>,
    /// The total on the page, in cents, or [`OPEN`].
    pub(super) amount: String,
    /// The ids of the books that the page has shown as still to come.
    pub(super) awaited: String,
    /// Their dates, and the copies that get a later order; see [`super::waits`].
    pub(super) dates: String,
    pub(super) later: String,
    /// Whether any book has to come first, which can limit the ways to pay.
    #[serde(skip)]
    pub(super) waits: bool,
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
    /// The codes of the gift cards that the page has shown as applied, and the cents that they pay.
    pub(super) gift_cards: String,
    pub(super) card_cents: u64,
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
    /// If a field is unknown, or is not a number where one belongs.
    pub(super) fn from_fields(fields: Vec<(String, String)>) -> Result<Self, Problem> {
        let (customer, form): (CustomerForm, Self) = CustomerForm::split(fields)?;
        let waits = form.awaited_items().into_iter().any(|item| !super::waits::is_shown_as_unconfirmed(&form, item));
        let mut form = Self { waits, customer, ..form };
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

    /// Returns all fields, for a form that sends them again.
    pub(super) fn into_fields(self) -> Vec<(&'static str, String)> {
        let own = [
            ("token", self.token),
            ("key", self.key),
            ("lines", self.lines.unwrap_or_default()),
            ("total", self.total.map_or_default(|cents| cents.to_string())),
            ("amount", self.amount),
            ("awaited", self.awaited),
            ("dates", self.dates),
            ("later", self.later),
            ("code", self.code),
            ("checked_code", self.checked_code),
            ("is_code_applied", self.is_code_applied),
            ("gift_card", self.gift_card),
            ("refused_card", self.refused_card),
            ("card_cents", if self.card_cents == 0 { String::new() } else { self.card_cents.to_string() }),
            ("gift_cards", self.gift_cards),
            ("handover", self.handover),
            ("delivery_rate", self.delivery_rate),
            ("default_rate", self.default_rate),
            ("payment", self.payment),
            ("is_gift", self.is_gift),
            ("note", self.note),
            ("newsletter", self.newsletter),
            ("gift_message", self.gift_message),
            ("mend", self.quantity_change),
        ];
        own.into_iter().filter(|(_, value)| !value.is_empty()).chain(self.customer.pairs()).collect()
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

    pub(super) fn awaited_items(&self) -> BTreeSet<ItemId> {
        self.awaited.split(' ').take(Basket::MAX_LINES).filter_map(|id| id.parse().ok()).collect()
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

    /// What the customer saw of the lines.
    pub(super) fn snapshot(&self) -> CartSnapshot {
        CartSnapshot { lines: self.lines.clone(), total: self.total }
    }

    /// The total that the customer saw when ordering, in cents; `None` if the page named none.
    pub(super) fn shown_total(&self) -> Option<u64> {
        self.amount.parse().ok()
    }

    /// Whether the customer asks for a delivery.
    pub(super) fn is_delivery(&self) -> bool {
        self.handover == DELIVERY
    }

    /// The handover that the page shows as chosen.
    pub(super) fn handover(&self, settings: &ShopSettings) -> Handover {
        if self.is_delivery() && !settings.delivery().all().is_empty() {
            Handover::Delivery
        } else {
            Handover::Collection
        }
    }

    /// The destination that the page's address stands for, also while a collection is chosen; `None` if the shop does not deliver.
    pub(super) fn destination(&self, settings: &ShopSettings) -> Option<Destination> {
        self.customer.delivery.destination(&settings.delivery().countries())
    }

    pub(super) fn rate_choice<'a>(
        &'a self,
        settings: &'a ShopSettings,
        contents: Contents,
        goods_cents: Option<u64>,
    ) -> Option<RateChoice<'a>> {
        Some(RateChoice {
            settings,
            destination: self.destination(settings)?,
            contents,
            sent: &self.delivery_rate,
            sent_default: &self.default_rate,
            goods_cents: goods_cents.unwrap_or(0),
            free_from: None,
        })
    }

    /// The way to pay that the page shows as chosen: the customer's if the shop offers it, otherwise the shop's default.
    /// Nobody has to pay online without having seen that choice.
    pub(super) fn payment(&self, settings: &ShopSettings) -> Payment {
        let offered = self.offered_payments(settings);
        let default = offered.iter().find(|method| !method.is_online()).unwrap_or(&offered[0]);
        self.chosen_payment(settings).unwrap_or(*default)
    }

    fn offered_payments(&self, settings: &ShopSettings) -> Vec<Payment> {
        settings.checkout_methods(self.handover(settings), self.waits)
    }

    fn chosen_payment(&self, settings: &ShopSettings) -> Option<Payment> {
        let offered = self.offered_payments(settings);
        payment_method::from_form_value(&self.payment).filter(|payment| offered.contains(payment))
    }

    /// Selects the first way to pay that works, unless the customer's does. For a page that the customer is about to see.
    pub(super) fn preselect_payment(&mut self, settings: &ShopSettings, is_provider_failing: bool) {
        let works = |method: &Payment| !(is_provider_failing && method.is_online());
        let offered = self.offered_payments(settings);
        if let Some(method) = self.chosen_payment(settings).into_iter().chain(offered).find(works) {
            self.payment = payment_method::form_value(method).into();
        }
    }

    /// Whether the customer asks for a way to pay that the shop does not offer with this handover.
    pub(super) fn lacks_offered_payment(&self, settings: &ShopSettings) -> bool {
        let requested = settings.payment_from_form(self.handover(settings), &self.payment);
        requested.is_some_and(|requested| requested != self.payment(settings))
    }

    pub(super) const fn is_gift(&self) -> bool {
        !self.is_gift.is_empty()
    }
}
