//! Reads the customer of the checkout's form, with the shop's terms. This module does no I/O.

use super::form::{COLLECTION, CheckoutForm};
use domain::customer::{Customer, Handover};
use pricing::Contents;
use settings::{Recipient, RecipientError, ShopSettings};
use text::Texts;
use web::customer_form::CustomerForm;
use web::form_error::Error;
use web::form_fields::FieldReader;
use web::rate_choice;

/// Why a form orders nothing.
#[derive(Debug)]
pub(super) enum DetailsError {
    /// All validation errors.
    Fields(Vec<Error>),
    /// The form has no handover, or its way to pay does not go with the handover.
    ChoiceNotOffered,
}

impl CheckoutForm {
    /// Reads whom the order is for.
    pub(super) fn recipient(
        &self,
        settings: &ShopSettings,
        contents: Contents,
        texts: Texts,
        currency: &str,
    ) -> Result<Recipient, DetailsError> {
        if !self.is_delivery() && self.handover != COLLECTION {
            return Err(DetailsError::ChoiceNotOffered);
        }
        let mut reader = FieldReader::new(texts);
        let customer = self.read_customer(settings, &mut reader);
        self.check_delivery(settings, &mut reader);
        let Some(customer) = customer.filter(|_| reader.errors.is_empty()) else {
            return Err(DetailsError::Fields(reader.errors));
        };
        if self.lacks_offered_payment(settings) {
            return Err(DetailsError::ChoiceNotOffered);
        }
        settings.recipient(customer, contents, texts.language, currency).map_err(|error| match error {
            RecipientError::NoDelivery(error) => DetailsError::Fields(vec![rate_choice::explain(error, texts)]),
            RecipientError::PaymentNotOffered(..) => DetailsError::ChoiceNotOffered,
        })
    }

    fn read_customer(&self, settings: &ShopSettings, reader: &mut FieldReader) -> Option<Customer> {
        let labels = reader.texts.checkout();
        let handover = if self.is_delivery() { Handover::Delivery } else { Handover::Collection };
        let customer = self.visible_customer().read(handover, reader);
        // Browsers send a line break as two characters.
        let note = reader.paragraphs("note", labels.note(), &self.note.replace("\r\n", "\n"));
        let gift_message = self.gift_message.replace("\r\n", "\n");
        let gift_message = reader.paragraphs("gift_message", labels.gift_message(), &gift_message);
        let delivery_rate = reader.optional(rate_choice::FIELD, reader.texts.rates().choice(), &self.delivery_rate);
        Some(Customer { payment: Some(self.payment(settings)), delivery_rate, note, gift_message, ..customer? })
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

    fn check_delivery(&self, settings: &ShopSettings, reader: &mut FieldReader) {
        let Some(country) = self.customer.delivery.country().filter(|_| self.is_delivery()) else { return };
        if !settings.delivery().reach(country) {
            reader.refuse("country", reader.texts.checkout().no_delivery());
        }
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
        form.recipient(&settings(), Contents::OnlyBooks, ENGLISH, "€").expect("nothing is wrong").customer
    }

    fn wrong_fields(fields: &str) -> Vec<&'static str> {
        match form(fields).recipient(&settings(), Contents::OnlyBooks, ENGLISH, "€") {
            Err(DetailsError::Fields(errors)) => errors.iter().map(|error| error.field).collect(),
            Ok(_) | Err(DetailsError::ChoiceNotOffered) => Vec::new(),
        }
    }

    #[test]
    fn the_next_form_describes_the_same_customer() {
        for fields in [DELIVERY, "handover=collection&payment=on-receipt&has_billing=yes&company=Town+Library"] {
            let first = customer(&form(&format!("{ANN}&{fields}")));
            let next = CheckoutForm { amount: "1".into(), ..CheckoutForm::from_customer(Some(&first), &settings()) };
            assert_eq!(customer(&next), first);
        }
    }

    #[test]
    fn a_retry_sends_the_same_form() {
        let first =
            form(&format!("token=t&key=k&lines=ab&total=1000&{ANN}&{DELIVERY}&company=X&note=Ring&payment=invoice"));
        let fields = first.clone().into_fields().into_iter().map(|(name, value)| (name.to_owned(), value));
        assert_eq!(CheckoutForm::from_fields(fields.collect()).expect("a form"), first);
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
