//! Reads the customer of the checkout's form. This module does no I/O.

use super::form::CheckoutForm;
use domain::customer::{Customer, Handover};
use settings::ShopSettings;
use text::Texts;
use web::customer_form::CustomerForm;
use web::form_error::Error;
use web::form_fields::FieldReader;
use web::rate_choice;

impl CheckoutForm {
    /// Reads whom the order is for.
    pub(super) fn read_customer(&self, settings: &ShopSettings, texts: Texts) -> Result<Customer, Vec<Error>> {
        let mut reader = FieldReader::new(texts);
        let labels = texts.checkout();
        let handover = if self.is_delivery() { Handover::Delivery } else { Handover::Collection };
        let customer = self.visible_customer().read(handover, &mut reader);
        // Browsers send a line break as two characters.
        let note = reader.paragraphs("note", labels.note(), &self.note.replace("\r\n", "\n"));
        let gift_message = self.gift_message.replace("\r\n", "\n");
        let gift_message = reader.paragraphs("gift_message", labels.gift_message(), &gift_message);
        let rate = self.rate_fields().chosen().unwrap_or_default();
        let delivery_rate = reader.optional(rate_choice::FIELD, texts.rates().choice(), &rate);
        let customer = customer.filter(|_| reader.errors.is_empty()).ok_or(reader.errors)?;
        Ok(Customer { payment: self.chosen_payment(settings), delivery_rate, note, gift_message, ..customer })
    }

    /// Returns the customer's fields without those that the page hides. The company is among the billing fields.
    fn visible_customer(&self) -> CustomerForm {
        let mut customer = self.customer.clone();
        if !customer.uses_billing() {
            customer.company.clear();
            customer.vat_number.clear();
        } else if self.has_only_company() {
            customer.has_billing.clear();
        }
        customer
    }

    /// Whether the billing fields name a company and nothing else. The invoice then has the address of the delivery, if any.
    fn has_only_company(&self) -> bool {
        let CustomerForm { billing_name, billing, .. } = &self.customer;
        let others = [billing_name, &billing.street, &billing.line2, &billing.postal_code, &billing.city];
        self.has_company() && others.iter().all(|text| text.trim().is_empty())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use settings::Setting;
    use text::ENGLISH;

    const ANN: &str = "name=Ann+Lee&email=ann%40example.org";
    const DELIVERY: &str = "handover=delivery&amount=1390&street=Musterweg+1&postal_code=10115&city=Berlin&country=DE";

    fn settings() -> ShopSettings {
        ShopSettings::read([(Setting::Delivery, "DE 3.90".to_owned())].into(), ENGLISH).expect("valid settings")
    }

    fn form(fields: &str) -> CheckoutForm {
        CheckoutForm::from_fields(form_urlencoded::parse(fields.as_bytes()).into_owned().collect()).expect("a form")
    }

    fn customer(form: &CheckoutForm) -> Customer {
        form.read_customer(&settings(), ENGLISH).expect("nothing is wrong")
    }

    fn wrong_fields(fields: &str) -> Vec<&'static str> {
        let errors = form(fields).read_customer(&settings(), ENGLISH).err().unwrap_or_default();
        errors.iter().map(|error| error.field).collect()
    }

    #[test]
    fn the_next_form_describes_the_same_customer() {
        for fields in [DELIVERY, "handover=collection&payment=on-receipt&has_billing=yes&company=Town+Library"] {
            let first = customer(&form(&format!("{ANN}&{fields}")));
            let next = CheckoutForm::from_customer(Some(&first), &settings());
            assert_eq!(customer(&next), first);
        }
    }

    #[test]
    fn every_missing_field_is_named() {
        assert_eq!(wrong_fields("handover=collection"), ["name", "email"]);
        assert_eq!(
            wrong_fields("handover=delivery&amount=1&country=DE"),
            ["name", "email", "street", "postal_code", "city"]
        );
        assert_eq!(
            wrong_fields(&format!("{ANN}&handover=collection&has_billing=yes&billing_country=DE")),
            ["billing_street", "billing_postal_code", "billing_city"]
        );
    }

    #[test]
    fn a_line_break_counts_as_one_character() {
        let note = |last: &str| format!("{ANN}&handover=collection&note={}{last}", "x%0D%0A".repeat(499));
        assert_eq!(wrong_fields(&note("yz")), [""; 0]);
        assert_eq!(wrong_fields(&note("xyz")), ["note"]);
    }

    #[test]
    fn a_company_needs_no_second_address_and_counts_only_while_it_is_shown() {
        let company = |fields: &str| {
            let customer = customer(&form(&format!("{ANN}&{DELIVERY}&company=Town+Library{fields}")));
            assert_eq!(customer.billing_address, None);
            customer.company.is_some()
        };
        assert!(company("&has_billing=yes&billing_country=DE&billing_street="));
        assert!(!company("&billing_country=DE&billing_street="));
    }
}
