//! The fields of a customer, which the checkout and the desk's edit share: contact, company and both addresses.

use crate::address_form::{AddressForm, AddressKind};
use crate::field::{Choice, Control, Field};
use crate::form_error::Error;
use crate::form_fields::{FieldReader, Fields};
use domain::Problem;
use domain::account::Email;
use domain::customer::{Country, Customer, Handover};
use serde::de::DeserializeOwned;
use serve::input::parse_pairs;
use shop::people::customers::email::{self, Doubt};
use text::{Texts, countries};

/// A customer as typed. The names of the fields are those in the form.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CustomerForm {
    /// The full name.
    pub name: String,
    /// The e-mail address.
    pub email: String,
    /// A hidden field: the doubtful e-mail address about which the page has asked. See [`Self::email_to_confirm`].
    pub confirmed_email: String,
    pub phone: String,
    pub company: String,
    pub vat_number: String,
    pub purchase_order: String,
    /// The name on the parcel.
    pub delivery_name: String,
    pub delivery: AddressForm,
    /// A checkbox: the billing address counts only if this is not empty.
    pub has_billing: String,
    /// The name in the billing address.
    pub billing_name: String,
    pub billing: AddressForm,
}

/// The hints below the fields for the e-mail address and the phone number.
#[derive(Clone, Copy, Debug)]
pub struct ContactHints {
    pub email: &'static str,
    pub phone: &'static str,
}

/// Whether a form insists on an e-mail address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EmailRule {
    Required,
    /// A phone number will do, for an order that staff take by phone.
    OrPhone,
}

impl EmailRule {
    /// The rule for correcting this customer. Staff can add an address, but not remove one.
    pub const fn for_edit(customer: &Customer) -> Self {
        if customer.email.is_some() { Self::Required } else { Self::OrPhone }
    }
}

impl CustomerForm {
    /// Splits the fields of a request into those of the customer and the others.
    ///
    /// # Errors
    /// If the others are not a `T`.
    pub fn split<T: DeserializeOwned>(pairs: Vec<(String, String)>) -> Result<(Self, T), Problem> {
        let mut form = Self::default();
        let mut others = form_urlencoded::Serializer::new(String::new());
        for (name, value) in pairs {
            if let Some((_, field)) = form.values_mut().find(|(own, _)| *own == name) {
                *field = value;
            } else {
                others.append_pair(&name, &value);
            }
        }
        Ok((form, parse_pairs(others.finish().as_bytes())?))
    }

    /// Fills the fields with a customer.
    pub fn from_customer(customer: &Customer) -> Self {
        Self {
            name: customer.name.as_str().into(),
            email: customer.email_text().into(),
            confirmed_email: String::new(),
            phone: customer.phone.clone().map_or_default(String::from),
            company: customer.company.clone().map_or_default(String::from),
            vat_number: customer.vat_number.clone().map_or_default(String::from),
            purchase_order: customer.purchase_order.clone().map_or_default(String::from),
            delivery_name: customer.delivery_name.clone().map_or_default(String::from),
            delivery: customer.address.as_ref().map_or_default(AddressForm::from_address),
            has_billing: if customer.billing_address.is_some() { "yes".into() } else { String::new() },
            billing_name: customer.billing_name.clone().map_or_default(String::from),
            billing: customer.billing_address.as_ref().map_or_default(AddressForm::from_address),
        }
    }

    fn values_mut(&mut self) -> impl Iterator<Item = (&'static str, &mut String)> {
        let own = [
            ("name", &mut self.name),
            ("email", &mut self.email),
            ("confirmed_email", &mut self.confirmed_email),
            ("phone", &mut self.phone),
            ("company", &mut self.company),
            ("vat_number", &mut self.vat_number),
            ("purchase_order", &mut self.purchase_order),
            ("delivery_name", &mut self.delivery_name),
            ("has_billing", &mut self.has_billing),
            ("billing_name", &mut self.billing_name),
        ];
        own.into_iter()
            .chain(self.delivery.values_mut(AddressKind::Delivery))
            .chain(self.billing.values_mut(AddressKind::Billing))
    }

    /// Returns the fields for a form that sends them again.
    pub fn pairs(&self) -> Vec<(&'static str, String)> {
        let mut form = self.clone();
        let values = form.values_mut().filter(|(_, value)| !value.is_empty());
        values.map(|(name, value)| (name, std::mem::take(value))).collect()
    }

    /// Whether the invoice has an address of its own.
    pub const fn uses_billing(&self) -> bool {
        !self.has_billing.is_empty()
    }

    /// Returns the value of the hidden field `confirmed_email` on a page with these errors.
    pub fn email_to_confirm(&self, errors: &[Error]) -> &str {
        if errors.iter().any(|error| error.field == "email") { &self.email } else { &self.confirmed_email }
    }

    /// Reads the customer, with the default payment and without messages; `None` if the reader got an error.
    pub fn read(&self, handover: Handover, reader: &mut FieldReader) -> Option<Customer> {
        self.read_with(EmailRule::Required, handover, reader)
    }

    /// Like [`Self::read`], with this rule for the e-mail address.
    pub fn read_with(&self, rule: EmailRule, handover: Handover, reader: &mut FieldReader) -> Option<Customer> {
        let labels = reader.texts.addresses();
        let earlier_errors = reader.errors.len();
        let name = reader.required("name", labels.name(), &self.name);
        let (email, phone) = if rule == EmailRule::OrPhone && self.email.trim().is_empty() {
            (None, reader.required("phone", labels.phone(), &self.phone))
        } else {
            (self.read_email(reader), reader.optional("phone", labels.phone(), &self.phone))
        };
        let address = match handover {
            Handover::Delivery => self.delivery.read(AddressKind::Delivery, reader),
            Handover::Collection => None,
        };
        let delivery_name = address
            .as_ref()
            .and_then(|_| reader.optional("delivery_name", labels.delivery_name(), &self.delivery_name));
        let (mut billing_name, mut billing_address) = (None, None);
        if self.uses_billing() {
            billing_name = reader.optional("billing_name", labels.billing_name(), &self.billing_name);
            billing_address = self.billing.read(AddressKind::Billing, reader);
        }
        let company = reader.optional("company", labels.company(), &self.company);
        let vat_number = reader.optional("vat_number", labels.vat_number(), &self.vat_number);
        let purchase_order = reader.optional("purchase_order", labels.purchase_order(), &self.purchase_order);
        let customer = Customer {
            name: name?,
            email,
            phone,
            company,
            vat_number,
            purchase_order,
            address,
            delivery_rate: None,
            delivery_name,
            billing_name,
            billing_address,
            payment: None,
            note: None,
            gift_message: None,
        };
        (reader.errors.len() == earlier_errors).then_some(customer)
    }

    /// Reads the e-mail address. A doubtful one is an error until it is sent a second time.
    pub fn read_email(&self, reader: &mut FieldReader) -> Option<Email> {
        let texts = reader.texts;
        let Some(address) = email::parse(&self.email) else {
            reader.refuse("email", texts.accounts().invalid_email());
            return None;
        };
        let is_confirmed = email::parse(&self.confirmed_email).as_ref() == Some(&address);
        let question = match email::doubt(&address).filter(|_| !is_confirmed) {
            None => return Some(address),
            Some(Doubt::Domain) => texts.addresses().doubtful_domain(address.as_str()),
            Some(Doubt::Letters) => texts.addresses().doubtful_letters(address.as_str()),
        };
        reader.refuse("email", question);
        None
    }

    /// Returns the fields for name, e-mail address and phone, with these hints below the last two.
    pub fn contact_fields(&self, texts: Texts, hints: ContactHints, errors: &[Error]) -> Fields {
        self.contact_fields_with(EmailRule::Required, texts, hints, errors)
    }

    /// Like [`Self::contact_fields`], with this rule for the e-mail address.
    pub fn contact_fields_with(&self, rule: EmailRule, texts: Texts, hints: ContactHints, errors: &[Error]) -> Fields {
        let labels = texts.addresses();
        let needs_email = rule == EmailRule::Required;
        let fields = vec![
            Field { is_required: true, ..text_field("name", labels.name(), &self.name, "name") },
            Field { is_required: needs_email, is_optional: !needs_email, ..self.email_field(texts, hints.email) },
            Field {
                control: Control::Input("tel"),
                max: 50,
                is_optional: needs_email,
                hint: hints.phone.into(),
                ..half_field("phone", labels.phone(), &self.phone, "tel")
            },
        ];
        Fields::new(texts, fields, errors)
    }

    /// Returns the field for the e-mail address.
    pub fn email_field(&self, texts: Texts, hint: &'static str) -> Field {
        Field {
            control: Control::Input("email"),
            max: Email::MAX,
            is_required: true,
            hint: hint.into(),
            class: "half",
            ..text_field("email", texts.accounts().email(), &self.email, "email")
        }
    }

    /// Returns the fields for the company, and for its VAT number if `asks_number`.
    pub fn company_fields(&self, texts: Texts, asks_number: bool, errors: &[Error]) -> Fields {
        let mut fields = self.company_list(texts);
        fields.truncate(if asks_number { 2 } else { 1 });
        Fields::new(texts, fields, errors)
    }

    /// Returns the fields that staff have for a company, a school or a library.
    pub fn organisation_fields(&self, texts: Texts, errors: &[Error]) -> Fields {
        Fields::new(texts, self.company_list(texts), errors).without_autocomplete()
    }

    fn company_list(&self, texts: Texts) -> Vec<Field> {
        let labels = texts.addresses();
        vec![
            half_field("company", labels.company(), &self.company, "organization"),
            Field { max: 20, ..half_field("vat_number", labels.vat_number(), &self.vat_number, "off") },
            Field { max: 50, ..half_field("purchase_order", labels.purchase_order(), &self.purchase_order, "off") },
        ]
    }

    /// Returns the fields of the delivery address, and that of the name on the parcel if `asks_name`.
    pub fn delivery_fields(&self, texts: Texts, offered: &[Country], asks_name: bool, errors: &[Error]) -> Fields {
        let mut fields = self.delivery.field_list(AddressKind::Delivery, texts, offered);
        if asks_name {
            fields.insert(0, self.delivery_name_field(texts, texts.addresses().other_name_hint()));
        }
        Fields::new(texts, fields, errors)
    }

    /// Returns the field for the name on the parcel.
    pub fn delivery_name_field(&self, texts: Texts, hint: &str) -> Field {
        let name = text_field("delivery_name", texts.addresses().delivery_name(), &self.delivery_name, "off");
        Field { is_optional: true, hint: hint.into(), ..name }
    }

    /// Returns the fields of the billing address with its name. It may be in any country; `home` is offered first.
    pub fn billing_fields(&self, texts: Texts, home: Option<Country>, errors: &[Error]) -> Fields {
        let labels = texts.addresses();
        let mut offered = countries::all(texts.language);
        offered.sort_by_key(|country| Some(*country) != home);
        let name = text_field("billing_name", labels.billing_name(), &self.billing_name, "billing name");
        let mut fields = vec![Field { is_optional: true, hint: labels.other_name_hint().into(), ..name }];
        let mut address = self.billing.field_list(AddressKind::Billing, texts, &offered);
        if let Some(country) = address.first_mut().filter(|_| home.or(self.billing.country()).is_none())
            && let Control::Choice(groups) = &mut country.control
        {
            let choices = &mut groups[0].choices;
            for choice in choices.iter_mut() {
                choice.is_selected = false;
            }
            choices.insert(0, Choice { is_selected: true, ..Choice::new("", labels.choose()) });
        }
        fields.extend(address);
        Fields::new(texts, fields, errors)
    }
}

fn text_field(name: &'static str, label: &'static str, value: &str, autocomplete: &str) -> Field {
    Field { value: value.into(), autocomplete: autocomplete.into(), max: 200, ..Field::new(name, label) }
}

/// Returns an optional field that takes half a row.
fn half_field(name: &'static str, label: &'static str, value: &str, autocomplete: &str) -> Field {
    Field { is_optional: true, class: "half", ..text_field(name, label, value, autocomplete) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;
    use text::ENGLISH;

    const ANN: &str = "name=Ann Lee&email=ann@example.org";
    const BERLIN: &str = "street=Musterweg 1&postal_code=10115&city=Berlin&country=DE";

    fn form(body: &str) -> CustomerForm {
        let pairs = parse_pairs(body.as_bytes()).expect("pairs");
        CustomerForm::split::<BTreeMap<String, String>>(pairs).expect("a form").0
    }

    fn read(form: &CustomerForm, handover: Handover) -> Result<Customer, Vec<Error>> {
        let mut reader = FieldReader::new(ENGLISH);
        form.read(handover, &mut reader).ok_or(reader.errors)
    }

    #[test]
    fn hidden_addresses_are_ignored_also_when_sent_again() {
        let first = form(&format!("{ANN}&handover=collection&{BERLIN}&billing_street="));
        let pairs: Vec<String> = first.pairs().iter().map(|(name, value)| format!("{name}={value}")).collect();
        assert_eq!(form(&format!("handover=collection&{}", pairs.join("&"))), first);
        let customer = read(&first, Handover::Collection).expect("valid");
        assert_eq!((customer.address, customer.billing_address), (None, None));
    }

    #[test]
    fn a_gift_and_its_invoice_go_to_different_addresses() {
        let billing = "has_billing=yes&billing_name=Bo Lee&billing_street=1 Elm St&billing_city=Salem\
                       &billing_region=OR&billing_postal_code=97301&billing_country=US";
        let customer = read(&form(&format!("{ANN}&company=Lee Inc&{BERLIN}&{billing}")), Handover::Delivery);
        let customer = customer.expect("valid");
        assert_eq!(ENGLISH.address_label(&customer), ["Ann Lee", "Musterweg 1", "10115 Berlin", "Germany"]);
        assert_eq!(
            ENGLISH.billing_address(&customer, "US".parse().ok()),
            ["Lee Inc", "Bo Lee", "1 Elm St", "Salem OR 97301"]
        );
        assert_eq!(read(&CustomerForm::from_customer(&customer), Handover::Delivery).expect("valid"), customer);
    }

    #[test]
    fn an_invisible_name_is_missing() {
        for name in ["%E2%80%8B", "%E3%80%80", "%E2%80%8D%E3%85%A4"] {
            let errors = read(&form(&format!("name={name}&email=ann@example.org")), Handover::Collection);
            let texts: Vec<String> = errors.expect_err(name).into_iter().map(|error| error.text).collect();
            assert_eq!(texts, ["Please fill in “Full name”."]);
        }
    }

    #[test]
    fn an_order_by_phone_needs_an_email_address_or_a_phone_number() {
        let wrong_fields = |body: &str| {
            let mut reader = FieldReader::new(ENGLISH);
            let customer = form(body).read_with(EmailRule::OrPhone, Handover::Collection, &mut reader);
            assert_eq!(customer.is_some(), reader.errors.is_empty());
            reader.errors.iter().map(|error| error.field).collect::<Vec<_>>()
        };
        assert_eq!(wrong_fields("name=Ann&phone=030 1234"), [""; 0]);
        assert_eq!(wrong_fields(ANN), [""; 0]);
        assert_eq!(wrong_fields("name=Ann"), ["phone"]);
        assert_eq!(wrong_fields("name=Ann&phone=030 1234&email=ann"), ["email"]);
    }

    #[test]
    fn a_doubtful_email_is_accepted_the_second_time() {
        let first = form("name=Ann&email=ann@gmail");
        assert_eq!(first.email_to_confirm(&[]), "", "a page that has not asked confirms nothing");
        let errors = read(&first, Handover::Collection).expect_err("a question");
        let second = CustomerForm { confirmed_email: first.email_to_confirm(&errors).into(), ..first };
        assert!(read(&second, Handover::Collection).is_ok());
        assert!(read(&CustomerForm { email: "ann@gmx".into(), ..second }, Handover::Collection).is_err());
    }
}
