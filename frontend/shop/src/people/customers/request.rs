//! Checks the customer in a request to the API. Pure.
//!
//! Programs send addresses that their own forms have checked, so the API keeps them as they are. It refuses only what the shop
//! can't mail, deliver or tax.

use super::{email, with_single_lines};
use domain::Problem;
use domain::account::Email;
use domain::address::{AddressFormat, has_regions};
use domain::customer::{Address, Customer, PersonalText};

/// Returns the customer as the shop stores it. `adds_tax` says whether the tax depends on the region of a delivery.
///
/// # Errors
/// 400 without an e-mail address, and 422 with the first field that can't be used.
pub fn check_customer(customer: Customer, adds_tax: bool) -> Result<Customer, Problem> {
    let mut customer = with_single_lines(customer);
    check_visible("customer.name", &customer.name)?;
    let email = customer.email.take();
    let email = email.ok_or_else(|| Problem::missing("customer.email", "customer.email is missing."))?;
    customer.email = Some(check_email("customer.email", &email)?);
    customer.phone.take_if(|text| !text.is_visible());
    customer.company.take_if(|text| !text.is_visible());
    customer.vat_number.take_if(|text| !text.is_visible());
    customer.purchase_order.take_if(|text| !text.is_visible());
    customer.delivery_rate.take_if(|text| !text.is_visible());
    customer.delivery_name.take_if(|text| !text.is_visible());
    customer.billing_name.take_if(|text| !text.is_visible());
    if let Some(address) = &mut customer.address {
        check_address("customer.address", address)?;
        if adds_tax && has_regions(address.country) && address.region_code().is_none() {
            let detail = "The tax depends on the state or province: give its code or name as customer.address.region.";
            return Err(Problem::invalid("customer.address.region", detail));
        }
    }
    if let Some(address) = &mut customer.billing_address {
        check_address("customer.billing_address", address)?;
    }
    Ok(customer)
}

/// Returns an e-mail address without invisible characters.
///
/// # Errors
/// 422 if the mailer would refuse it.
pub fn check_email(field: &str, address: &Email) -> Result<Email, Problem> {
    let detail = || format!("{field}: no mail can be sent to this address. Check its punctuation.");
    email::parse(address.as_str()).ok_or_else(|| Problem::invalid(field, detail()))
}

fn check_address(field: &str, address: &mut Address) -> Result<(), Problem> {
    check_visible(&format!("{field}.street"), &address.street)?;
    check_visible(&format!("{field}.city"), &address.city)?;
    address.line2.take_if(|text| !text.is_visible());
    address.postal_code.take_if(|text| !text.is_visible());
    address.region.take_if(|text| !text.is_visible());
    if address.postal_code.is_none() && AddressFormat::from_country(address.country).needs_postal_code() {
        let field = format!("{field}.postal_code");
        return Err(Problem::invalid(&field, format!("{field}: required for an address in {}.", address.country)));
    }
    Ok(())
}

fn check_visible<const MAX: usize>(field: &str, text: &PersonalText<MAX>) -> Result<(), Problem> {
    let detail = || format!("{field}: must contain at least one visible character.");
    if text.is_visible() { Ok(()) } else { Err(Problem::invalid(field, detail())) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};

    /// Returns the field that is refused.
    fn refusal(name: &str, address: &Value, adds_tax: bool) -> Option<String> {
        let customer = json!({"name": name, "email": "ann@example.org", "address": address});
        let result = check_customer(serde_json::from_value(customer.clone()).expect("it can be read"), adds_tax);
        match result {
            Ok(checked) => {
                assert_eq!(json!(checked)["address"], customer["address"]);
                None
            }
            Err(problem) => json!(problem)["field"].as_str().map(str::to_owned),
        }
    }

    #[test]
    fn a_region_is_needed_only_where_it_decides_the_tax() {
        let address = |city: &str| json!({"street": "1 Elm St", "postal_code": "1", "city": city, "country": "US"});
        assert_eq!(refusal("Ann", &address("Salem"), false), None);
        assert_eq!(refusal("Ann", &address("Salem, OR"), true), None);
        assert_eq!(refusal("Ann", &address("Salem"), true).as_deref(), Some("customer.address.region"));
    }

    #[test]
    fn a_postal_code_is_needed_only_where_all_addresses_have_one() {
        let address = |country: &str| json!({"street": "1 Sample Road", "city": "Town", "country": country});
        for country in ["HK", "AE", "IE", "KE"] {
            assert_eq!(refusal("Ann", &address(country), true), None);
        }
        assert_eq!(refusal("Ann", &address("DE"), false).as_deref(), Some("customer.address.postal_code"));
        assert_eq!(refusal("\u{200b}", &address("HK"), false).as_deref(), Some("customer.name"));
    }
}
