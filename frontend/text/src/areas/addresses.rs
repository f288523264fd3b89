//! The labels and errors of the fields for a customer's name and addresses.

use crate::macros::texts;
use domain::address::{AddressFormat, AddressPart, PostalCodeName, RegionName};

texts! {
    addresses: AddressTexts {
        name: en "Full name", de "Vor- und Nachname";
        phone: en "Phone", de "Telefon";
        company: en "Company", de "Firma";
        vat_number: en "VAT number", de "USt-IdNr.";
        delivery_address: en "Delivery address", de "Lieferadresse";
        billing_address: en "Billing address", de "Rechnungsadresse";
        use_billing_address: en "Use a separate billing address", de "Eigene Rechnungsadresse angeben";
        delivery_name: en "Name on the parcel", de "Name auf dem Paket";
        billing_name: en "Name on the invoice", de "Name auf der Rechnung";
        other_name_hint: en "If it is not the name above.", de "Falls es nicht der Name oben ist.";
        country: en "Country", de "Land";
        street: en "Street and number", de "Straße und Hausnummer";
        line2: en "Company, flat or c/o", de "Adresszusatz";
        city: en "Town or city", de "Ort";
        postal_code: en "Postal code", de "Postleitzahl";
        postcode: en "Postcode", de "Postleitzahl";
        zip_code: en "ZIP code", de "ZIP-Code";
        eircode: en "Eircode", de "Eircode";
        pin_code: en "PIN code", de "PIN-Code";
        state: en "State", de "Bundesstaat";
        province: en "Province", de "Provinz";
        county: en "County", de "Bezirk";
        prefecture: en "Prefecture", de "Präfektur";
        emirate: en "Emirate", de "Emirat";
        region: en "Region", de "Region";
        optional: en "(optional)", de "(freiwillig)";
        choose: en "Choose…", de "Bitte wählen …";
        in_billing_address(field): en "{field} (billing address)", de "{field} (Rechnungsadresse)";
        missing(field): en "{field}: please fill this in.", de "{field}: Bitte füllen Sie das aus.";
        not_chosen(field):
            en "{field}: please choose one from the list.",
            de "{field}: Bitte wählen Sie aus der Liste.";
        too_long(field, max):
            en "{field}: this text is too long. Please shorten it to {max} characters.",
            de "{field}: Dieser Text ist zu lang. Bitte kürzen Sie ihn auf {max} Zeichen.";
        wrong_postal_code(field, example):
            en "{field}: please check it. In this country it looks like {example}.",
            de "{field}: Bitte prüfen Sie die Angabe. In diesem Land sieht sie so aus: {example}.";
        doubtful_domain(email):
            en "Is {email} right? The part after the @ looks mistyped or incomplete. Correct it, or send the form again to keep it.",
            de "Stimmt {email}? Der Teil nach dem @ sieht vertippt oder unvollständig aus. Korrigieren Sie die Adresse, oder senden Sie das Formular noch einmal, um sie zu behalten.";
        doubtful_letters(email):
            en "Is {email} right? Mail may not arrive with accents or other scripts before the @. Correct it, or send the form again to keep it.",
            de "Stimmt {email}? Mit Umlauten oder anderen Schriften vor dem @ kommt Post oft nicht an. Korrigieren Sie die Adresse, oder senden Sie das Formular noch einmal, um sie zu behalten.";
    }
}

impl AddressTexts {
    /// Returns what a country with this format calls a part of an address.
    pub fn part_label(self, format: &AddressFormat, part: AddressPart) -> &'static str {
        match part {
            AddressPart::Street => self.street(),
            AddressPart::Line2 => self.line2(),
            AddressPart::City => self.city(),
            AddressPart::PostalCode => match format.postal_code.map(|code| code.name) {
                Some(PostalCodeName::PostalCode) | None => self.postal_code(),
                Some(PostalCodeName::Postcode) => self.postcode(),
                Some(PostalCodeName::Zip) => self.zip_code(),
                Some(PostalCodeName::Eircode) => self.eircode(),
                Some(PostalCodeName::Pin) => self.pin_code(),
            },
            AddressPart::Region => match format.region.map(|region| region.name) {
                Some(RegionName::State) => self.state(),
                Some(RegionName::Province) => self.province(),
                Some(RegionName::County) => self.county(),
                Some(RegionName::Prefecture) => self.prefecture(),
                Some(RegionName::Emirate) => self.emirate(),
                Some(RegionName::Region) | None => self.region(),
            },
        }
    }
}
