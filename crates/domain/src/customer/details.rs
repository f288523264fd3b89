//! A customer's personal details, as programs send and read them.

use super::{Country, Payment, PersonalText};
use crate::account::Email;
use crate::address::{AddressFormat, AddressPart, normal_postal_code, region_code, split_region};
use crate::given::given;
#[cfg(feature = "openapi")]
use crate::schema::personal_text;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};

/// A customer, including the order's delivery and payment details.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct Customer {
    /// The full name.
    #[cfg_attr(feature = "openapi", schema(schema_with = personal_text::<200>))]
    pub name: PersonalText<200>,
    /// The email address. Required for a purchase; it can only be absent from orders that staff took by phone.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub email: Option<Email>,
    /// The phone number.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(required = false, schema_with = personal_text::<50>))]
    pub phone: Option<PersonalText<50>>,
    /// The company, if the invoice is for one.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(required = false, schema_with = personal_text::<200>))]
    pub company: Option<PersonalText<200>>,
    /// The company's VAT number.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(required = false, schema_with = personal_text::<20>))]
    pub vat_number: Option<PersonalText<20>>,
    /// The number of the company's purchase order, which the invoice repeats.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(required = false, schema_with = personal_text::<50>))]
    pub purchase_order: Option<PersonalText<50>>,
    /// The delivery address. If it is omitted, the customer collects the books from the shop.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub address: Option<Address>,
    /// The name of a delivery rate that `GET /api/v1/shop` lists. Defaults to the first one that applies. An order has the name
    /// in its own field `delivery_rate`.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(required = false, schema_with = personal_text::<60>))]
    pub delivery_rate: Option<PersonalText<60>>,
    /// The name on the parcel, if it is not `name`.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(required = false, schema_with = personal_text::<200>))]
    pub delivery_name: Option<PersonalText<200>>,
    /// The name on the invoice, if it is not `name`.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(required = false, schema_with = personal_text::<200>))]
    pub billing_name: Option<PersonalText<200>>,
    /// The billing address, which can also be given for a collection. Defaults to the delivery address.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub billing_address: Option<Address>,
    /// The payment method. Defaults to the first one that `GET /api/v1/shop` lists, and is always present in an order.
    /// With `online`, send the customer to the order's `payment_url`.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub payment: Option<Payment>,
    /// A note for the shop.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(required = false, schema_with = personal_text::<1000>))]
    pub note: Option<PersonalText<1000>>,
    /// A gift message.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(required = false, schema_with = personal_text::<1000>))]
    pub gift_message: Option<PersonalText<1000>>,
}

impl Customer {
    pub fn name_on_parcel(&self) -> &str {
        self.delivery_name.as_ref().unwrap_or(&self.name).as_str()
    }

    /// The company belongs to the billing address if there is one, and not on a gift.
    pub fn company_on_parcel(&self) -> Option<&str> {
        let is_own_address = self.billing_address.is_none() && self.delivery_name.is_none();
        self.company.as_ref().filter(|_| is_own_address).map(PersonalText::as_str)
    }

    /// Whether the order has a gift message, or a name on the parcel that is not the buyer's.
    pub fn orders_gift(&self) -> bool {
        self.gift_message.is_some() || self.delivery_name.as_ref().is_some_and(|name| *name != self.name)
    }

    /// The e-mail address; empty if there is none.
    pub fn email_text(&self) -> &str {
        self.email.as_ref().map_or("", Email::as_str)
    }
}

/// A postal address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct Address {
    /// The street and house number, with further lines if necessary.
    #[cfg_attr(feature = "openapi", schema(schema_with = personal_text::<200>))]
    pub street: PersonalText<200>,
    /// A flat, a company, or a "care of".
    #[serde(default, deserialize_with = "unless_blank", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(required = false, value_type = String, max_length = 200))]
    pub line2: Option<PersonalText<200>>,
    /// The postal code. It may be empty or omitted in countries where not every address has one.
    #[serde(default, deserialize_with = "unless_blank", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(required = false, value_type = String, max_length = 20))]
    pub postal_code: Option<PersonalText<20>>,
    /// The town.
    #[cfg_attr(feature = "openapi", schema(schema_with = personal_text::<100>))]
    pub city: PersonalText<100>,
    /// The state or province, by its code or name. A shop that adds tax needs it for deliveries to the US, Canada and
    /// Australia, unless `city` ends with it.
    #[serde(default, deserialize_with = "unless_blank", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(required = false, value_type = String, max_length = 100))]
    pub region: Option<PersonalText<100>>,
    /// The country.
    pub country: Country,
}

impl Address {
    /// The code of the region, in a country with a list of them. An address without a region may have it behind the town.
    pub fn region_code(&self) -> Option<&'static str> {
        match &self.region {
            Some(region) => region_code(self.country, region.as_str()),
            None => split_region(self.country, self.city.as_str()).map(|(_, code)| code),
        }
    }

    /// Returns the lines between the recipient's name and the country, as that country writes them.
    pub fn lines(&self) -> Vec<String> {
        let format = AddressFormat::from_country(self.country);
        let postal_code = self.written_postal_code();
        format.label(|part| match part {
            AddressPart::Street => Some(self.street.as_str()),
            AddressPart::Line2 => self.line2.as_ref().map(PersonalText::as_str),
            AddressPart::PostalCode => postal_code.as_deref(),
            AddressPart::City => Some(self.town()),
            AddressPart::Region => self.written_region(),
        })
    }

    /// The postal code as the post writes it, or else as it was typed.
    pub fn written_postal_code(&self) -> Option<String> {
        let typed = self.postal_code.as_ref()?.as_str();
        Some(normal_postal_code(self.country, typed).unwrap_or_else(|| typed.into()))
    }

    /// The code of the region, or else its name as it was typed.
    pub fn written_region(&self) -> Option<&str> {
        self.region_code().or(self.region.as_ref().map(PersonalText::as_str))
    }

    /// The town alone. People paste the whole last line of an address into its field.
    pub fn town(&self) -> &str {
        let city = self.city.as_str();
        let without_code =
            self.postal_code.as_ref().and_then(|code| city.strip_suffix(code.as_str())?.strip_suffix(' '));
        let city = without_code.unwrap_or(city);
        match split_region(self.country, city) {
            Some((town, code)) if Some(code) == self.written_region() => town,
            _ => city,
        }
    }
}

/// Reads a text that counts as omitted if it is blank.
fn unless_blank<'de, D: Deserializer<'de>, const MAX: usize>(from: D) -> Result<Option<PersonalText<MAX>>, D::Error> {
    let text = String::deserialize(from)?;
    if text.chars().all(|letter| letter.is_whitespace() || letter.is_control()) && text.chars().count() <= MAX {
        return Ok(None);
    }
    text.parse().map(Some).map_err(D::Error::custom)
}
