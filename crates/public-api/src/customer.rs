//! The customer of an order, as programs send and read it.

use crate::given::given;
use domain::account::Email;
use domain::customer::{Country, Payment, PersonalText};
#[cfg(feature = "openapi")]
use domain::schema::personal_text;
use serde::{Deserialize, Serialize};

/// A customer, with the delivery and the payment of an order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct Customer {
    /// The full name.
    #[cfg_attr(feature = "openapi", schema(schema_with = personal_text::<200>))]
    pub name: PersonalText<200>,
    /// The e-mail address.
    pub email: Email,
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
    /// The address for a delivery. Without it, the customer collects the books in the shop.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub address: Option<Address>,
    /// How the customer pays.
    #[serde(default)]
    pub payment: Payment,
    /// A note for the shop.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(required = false, schema_with = personal_text::<1000>))]
    pub note: Option<PersonalText<1000>>,
    /// A message that comes with a gift.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(required = false, schema_with = personal_text::<1000>))]
    pub gift_message: Option<PersonalText<1000>>,
}

/// A request to buy everything in the cart.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct CartOrder {
    /// The customer, with the delivery and the payment. An order without a customer is collected by its number.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub customer: Option<Customer>,
}

/// A postal address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct Address {
    /// The street with the number of the house, and further lines if necessary.
    #[cfg_attr(feature = "openapi", schema(schema_with = personal_text::<200>))]
    pub street: PersonalText<200>,
    /// The postal code.
    #[cfg_attr(feature = "openapi", schema(schema_with = personal_text::<20>))]
    pub postal_code: PersonalText<20>,
    /// The town.
    #[cfg_attr(feature = "openapi", schema(schema_with = personal_text::<100>))]
    pub city: PersonalText<100>,
    /// The country.
    pub country: Country,
}
