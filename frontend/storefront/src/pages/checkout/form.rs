//! The fields of the checkout's form, and the customer that they describe.

use domain::account::Email;
use domain::customer::{Country, Handover, PersonalText};
use domain::{ItemId, Problem, Quantity};
use public_api::customer::{Address, Customer};
use serde::Deserialize;
use shop::cart::CartSnapshot;
use shop::payment;
use shop::settings::ShopSettings;
use text::Texts;
use web::form_error::Error;

/// Value of `handover` for books that are collected in the shop.
const COLLECTION: &str = "collection";
/// Value of `handover` for books that are sent to an address.
const DELIVERY: &str = "delivery";

/// The content of the form. `lines`, `total` and `prices` are those that the customer has seen.
///
/// Forms of the first release have no `handover`: they place an order without a customer. Their `email` only helps to find it.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(in crate::pages) struct CheckoutForm {
    pub(super) token: Option<String>,
    pub(super) key: Option<String>,
    pub(super) lines: Option<String>,
    pub(super) total: Option<u64>,
    /// A short hash of the prices of deliveries.
    pub(super) prices: String,
    pub(super) name: String,
    pub(super) email: String,
    pub(super) phone: String,
    pub(super) handover: String,
    pub(super) street: String,
    pub(super) postal_code: String,
    pub(super) city: String,
    pub(super) country: String,
    pub(super) payment: String,
    pub(super) company: String,
    pub(super) vat_number: String,
    pub(super) note: String,
    pub(super) gift_message: String,
    /// A book of the cart and its new number of copies, such as `18 4`, from a button beside a line with too little stock.
    #[serde(rename = "mend")]
    pub(super) correction: String,
}

impl CheckoutForm {
    /// Prefills the form with a customer's earlier details, except those that applied to that order only.
    pub(super) fn from_customer(customer: Option<Customer>) -> Self {
        let empty = Self { handover: COLLECTION.into(), ..Self::default() };
        let Some(Customer { name, email, phone, company, vat_number, address, payment, .. }) = customer else {
            return empty;
        };
        let form = Self {
            name: name.into(),
            email: email.into(),
            phone: phone.map(String::from).unwrap_or_default(),
            company: company.map(String::from).unwrap_or_default(),
            vat_number: vat_number.map(String::from).unwrap_or_default(),
            payment: payment.map(payment::form_value).unwrap_or_default().into(),
            ..empty
        };
        match address {
            Some(Address { street, postal_code, city, country, .. }) => Self {
                handover: DELIVERY.into(),
                street: street.into(),
                postal_code: postal_code.map(String::from).unwrap_or_default(),
                city: city.into(),
                country: country.into(),
                ..form
            },
            None => form,
        }
    }

    /// Returns the change that a button beside a line asks for; `None` for another button. No quantity removes the line.
    ///
    /// # Errors
    /// If the change is not valid.
    pub(super) fn change(&self) -> Result<Option<(ItemId, Option<Quantity>)>, Problem> {
        let read = |(item, copies): (&str, &str)| {
            let quantity = if copies == "0" { None } else { Some(copies.parse().ok()?) };
            Some((item.parse().ok()?, quantity))
        };
        let wrong = || Problem::invalid("quantity", "The number of copies is not valid.".to_owned());
        let change = Some(self.correction.as_str()).filter(|correction| !correction.is_empty());
        change.map(|correction| correction.split_once(' ').and_then(read).ok_or_else(wrong)).transpose()
    }

    /// What the customer saw of the cart.
    pub(super) fn snapshot(&self) -> CartSnapshot {
        CartSnapshot { lines: self.lines.clone(), total: self.total }
    }

    /// Whether the books are sent to an address.
    pub(super) fn is_delivery(&self) -> bool {
        self.handover == DELIVERY
    }

    /// Returns the value and the label of each way to pay, and whether it is the chosen one.
    pub(super) fn payment_choices(
        &self,
        settings: &ShopSettings,
        texts: Texts,
    ) -> Vec<(&'static str, &'static str, bool)> {
        let offered = [Handover::Collection, Handover::Delivery].map(|handover| settings.payment_methods(handover));
        let chosen = payment::from_form_value(&self.payment).unwrap_or(offered[0][0]);
        let choice = |one| (payment::form_value(one), payment::label(one, Handover::Collection, texts), one == chosen);
        payment::CHOICES.into_iter().filter(|one| offered.concat().contains(one)).map(choice).collect()
    }

    /// Whether a field is filled in that most customers leave empty.
    pub(super) fn has_more(&self) -> bool {
        [&self.company, &self.vat_number, &self.note, &self.gift_message].iter().any(|text| !text.is_empty())
    }

    /// Returns the address that finds the order later, if there is one.
    pub(super) fn email(&self, texts: Texts) -> Result<Option<Email>, Vec<Error>> {
        let email = Some(self.email.trim()).filter(|email| !email.is_empty()).map(str::parse).transpose();
        email.map_err(|_| vec![Error::in_field("email", texts.accounts().invalid_email())])
    }

    /// Returns the customer; `None` for a form of the first release.
    ///
    /// # Errors
    /// All validation errors.
    pub(super) fn customer(&self, texts: Texts) -> Result<Option<Customer>, Vec<Error>> {
        if self.handover.is_empty() {
            return Ok(None);
        }
        let mut read = Reader { texts, errors: Vec::new() };
        let name = read.needed("name", texts.checkout().name(), &self.name);
        let email = self.email.trim().parse::<Email>().ok();
        if email.is_none() {
            read.errors.push(Error::in_field("email", texts.accounts().invalid_email()));
        }
        let address = if self.is_delivery() { read.address(self) } else { None };
        let phone = read.optional("phone", texts.checkout().phone(), &self.phone);
        let company = read.optional("company", texts.checkout().company(), &self.company);
        let vat_number = read.optional("vat_number", texts.checkout().vat_number(), &self.vat_number);
        let note = read.optional("note", texts.checkout().note(), &self.note);
        let gift_message = read.optional("gift_message", texts.checkout().gift_message(), &self.gift_message);
        let payment = payment::from_form_value(&self.payment);
        match (name, email) {
            (Some(name), Some(email)) if read.errors.is_empty() => Ok(Some(Customer {
                name,
                email,
                phone,
                company,
                vat_number,
                address,
                billing_name: None,
                billing_address: None,
                payment,
                note,
                gift_message,
            })),
            _ => Err(read.errors),
        }
    }

    /// Returns all fields but the token and the key, for a form that sends them again.
    pub(super) fn again(&self) -> Vec<(&'static str, String)> {
        let total = self.total.map(|cents| cents.to_string()).unwrap_or_default();
        let fields = [
            ("lines", self.lines.as_deref().unwrap_or_default()),
            ("total", &total),
            ("prices", &self.prices),
            ("name", &self.name),
            ("email", &self.email),
            ("phone", &self.phone),
            ("handover", &self.handover),
            ("street", &self.street),
            ("postal_code", &self.postal_code),
            ("city", &self.city),
            ("country", &self.country),
            ("payment", &self.payment),
            ("company", &self.company),
            ("vat_number", &self.vat_number),
            ("note", &self.note),
            ("gift_message", &self.gift_message),
        ];
        let sent = fields.into_iter().filter(|(_, value)| !value.is_empty());
        sent.map(|(name, value)| (name, value.to_owned())).collect()
    }
}

/// Reads fields, and collects their validation errors.
struct Reader {
    texts: Texts,
    errors: Vec<Error>,
}

impl Reader {
    fn needed<const MAX: usize>(&mut self, field: &'static str, label: &str, text: &str) -> Option<PersonalText<MAX>> {
        let read = self.optional(field, label, text);
        if read.is_none() && text.trim().is_empty() {
            self.errors.push(Error::in_field(field, self.texts.checkout().field_missing(label)));
        }
        read
    }

    fn optional<const MAX: usize>(
        &mut self,
        field: &'static str,
        label: &str,
        text: &str,
    ) -> Option<PersonalText<MAX>> {
        let read = text.parse().ok();
        if read.is_none() && !text.trim().is_empty() {
            self.errors.push(Error::in_field(field, self.texts.checkout().field_too_long(label)));
        }
        read
    }

    fn address(&mut self, form: &CheckoutForm) -> Option<Address> {
        let checkout_texts = self.texts.checkout();
        let street = self.needed("street", checkout_texts.street(), &form.street);
        let postal_code = self.needed("postal_code", checkout_texts.postal_code(), &form.postal_code);
        let city = self.needed("city", checkout_texts.city(), &form.city);
        let country = form.country.parse::<Country>().ok();
        if country.is_none() {
            self.errors.push(Error::in_field("country", checkout_texts.field_missing(checkout_texts.country())));
        }
        Some(Address { street: street?, line2: None, postal_code, city: city?, region: None, country: country? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use text::ENGLISH;

    fn filled() -> CheckoutForm {
        CheckoutForm {
            name: "Ada Lovelace".into(),
            email: "ada@example.org".into(),
            handover: DELIVERY.into(),
            street: "Main St 1".into(),
            postal_code: "10719".into(),
            city: "Berlin".into(),
            country: "DE".into(),
            ..CheckoutForm::default()
        }
    }

    #[test]
    fn a_form_that_was_filled_in_describes_the_same_customer_the_next_time() {
        for form in [filled(), CheckoutForm { handover: COLLECTION.into(), payment: "invoice".into(), ..filled() }] {
            let customer = form.customer(ENGLISH).expect("nothing is wrong").expect("a customer");
            assert_eq!(customer.address.is_some(), form.is_delivery());
            assert_eq!(
                CheckoutForm::from_customer(Some(customer.clone())).customer(ENGLISH).expect("valid"),
                Some(customer)
            );
        }
        assert_eq!(CheckoutForm::default().customer(ENGLISH).expect("a form of the first release"), None);
    }

    #[test]
    fn every_missing_field_is_named_and_a_collection_needs_no_address() {
        let errors = |form: CheckoutForm| {
            let wrong = form.customer(ENGLISH).err().unwrap_or_default();
            wrong.iter().map(|error| error.field).collect::<Vec<_>>()
        };
        let empty = |handover: &str| CheckoutForm { handover: handover.into(), ..CheckoutForm::default() };
        assert_eq!(errors(empty(COLLECTION)), ["name", "email"]);
        assert_eq!(errors(empty(DELIVERY)), ["name", "email", "street", "postal_code", "city", "country"]);
        assert_eq!(errors(CheckoutForm { note: "x".repeat(1001), ..filled() }), ["note"]);
    }

    #[test]
    fn a_form_that_is_sent_again_has_all_that_was_typed() {
        let again = filled().again();
        assert!(again.contains(&("city", "Berlin".into())) && again.len() == 7, "{again:?}");
    }
}
