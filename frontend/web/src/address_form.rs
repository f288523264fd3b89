//! The part of a form for one postal address. Its fields, their order and their labels follow the chosen country.

use crate::field::{Choice, Control, Field};
use crate::form_fields::FieldReader;
use domain::address::{AddressFormat, AddressPart, has_regions, region_code, regions, split_region};
use domain::customer::{Address, Country, PersonalText};
use pricing::Destination;
use text::{Texts, countries};

/// What an address is for. It decides the prefix of the fields' names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AddressKind {
    /// The fields have no prefix.
    Delivery,
    /// The fields begin with `billing_`.
    Billing,
}

impl AddressKind {
    const fn name(self, part: AddressPart) -> &'static str {
        match part {
            AddressPart::Street => self.choose("street", "billing_street"),
            AddressPart::Line2 => self.choose("line2", "billing_line2"),
            AddressPart::PostalCode => self.choose("postal_code", "billing_postal_code"),
            AddressPart::City => self.choose("city", "billing_city"),
            AddressPart::Region => self.choose("region", "billing_region"),
        }
    }

    const fn country_name(self) -> &'static str {
        self.choose("country", "billing_country")
    }

    fn autocomplete(self, token: &str) -> String {
        format!("{} {token}", self.choose("shipping", "billing"))
    }

    const fn choose(self, delivery: &'static str, billing: &'static str) -> &'static str {
        match self {
            Self::Delivery => delivery,
            Self::Billing => billing,
        }
    }

    /// Returns what an error calls a field. The list of a form's errors has those of both addresses.
    fn error_label(self, texts: Texts, label: &str) -> String {
        match self {
            Self::Delivery => label.to_owned(),
            Self::Billing => texts.addresses().in_billing_address(label),
        }
    }
}

/// An address as it was typed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AddressForm {
    /// The code of the country.
    pub country: String,
    /// The street and number.
    pub street: String,
    /// The second line.
    pub line2: String,
    pub postal_code: String,
    pub city: String,
    /// The code or name of the region.
    pub region: String,
}

impl AddressForm {
    /// Fills the fields with an address.
    pub fn from_address(address: &Address) -> Self {
        let region = address.region.clone().map_or_default(String::from);
        let (city, region) = city_and_region(Some(address.country), address.city.as_str(), &region);
        Self {
            country: address.country.into(),
            street: address.street.as_str().replace('\n', ", "),
            line2: address.line2.clone().map_or_default(String::from),
            postal_code: address.postal_code.clone().map_or_default(String::from),
            city: city.into(),
            region: region.into(),
        }
    }

    /// Returns the name and the value of each field.
    pub(crate) fn values_mut(&mut self, kind: AddressKind) -> [(&'static str, &mut String); 6] {
        [
            (kind.country_name(), &mut self.country),
            (kind.name(AddressPart::Street), &mut self.street),
            (kind.name(AddressPart::Line2), &mut self.line2),
            (kind.name(AddressPart::PostalCode), &mut self.postal_code),
            (kind.name(AddressPart::City), &mut self.city),
            (kind.name(AddressPart::Region), &mut self.region),
        ]
    }

    /// The chosen country.
    pub fn country(&self) -> Option<Country> {
        self.country.trim().to_ascii_uppercase().parse().ok().filter(|country| countries::is_known(*country))
    }

    /// Where a parcel would go, as far as the form says; to the first of the shop's `countries` until it names one of them.
    pub fn destination(&self, countries: &[Country]) -> Option<Destination> {
        match self.country().filter(|country| countries.contains(country)) {
            Some(country) => Some(Destination::new(country, self.region_code()).with_postal_code(&self.postal_code)),
            None => Some(Destination::new(*countries.first()?, None)),
        }
    }

    /// The code of the chosen region, in a country with a list of them. It is known before the address is complete.
    pub fn region_code(&self) -> Option<&'static str> {
        region_code(self.country()?, city_and_region(self.country(), &self.city, &self.region).1)
    }

    /// Reads the address; `None` if the reader got an error. Fields that the country lacks are ignored: the page does not
    /// show them, so they are left over from another country.
    pub fn read(&self, kind: AddressKind, reader: &mut FieldReader) -> Option<Address> {
        let texts = reader.texts;
        let earlier_errors = reader.errors.len();
        let country = self.country();
        let format = country.map_or(AddressFormat::FREE, AddressFormat::from_country);
        let (city_text, region_text) = city_and_region(country, &self.city, &self.region);
        if country.is_none() {
            let label = kind.error_label(texts, texts.addresses().country());
            reader.refuse(kind.country_name(), texts.addresses().not_chosen(label));
        }
        let (mut street, mut line2, mut postal_code, mut city, mut region) = (None, None, None, None, None);
        for part in parts(&format) {
            let name = kind.name(part);
            let label = kind.error_label(texts, texts.addresses().part_label(&format, part));
            match part {
                AddressPart::Street => street = reader.required(name, &label, &self.street),
                AddressPart::Line2 => line2 = reader.optional(name, &label, &self.line2),
                AddressPart::PostalCode => postal_code = self.read_postal_code(&format, name, &label, reader),
                AddressPart::City => city = reader.required(name, &label, city_text),
                AddressPart::Region if country.is_some_and(has_regions) => {
                    region = self.region_code().and_then(|code| code.parse().ok());
                    if region.is_none() {
                        reader.refuse(name, texts.addresses().not_chosen(label));
                    }
                }
                AddressPart::Region => region = reader.optional(name, &label, region_text),
            }
        }
        let address = Address { street: street?, line2, postal_code, city: city?, region, country: country? };
        (reader.errors.len() == earlier_errors).then_some(address)
    }

    fn read_postal_code(
        &self,
        format: &AddressFormat,
        name: &'static str,
        label: &str,
        reader: &mut FieldReader,
    ) -> Option<PersonalText<20>> {
        let format = format.postal_code?;
        let text: PersonalText<20> = if format.is_required {
            reader.required(name, label, &self.postal_code)?
        } else {
            reader.optional(name, label, &self.postal_code)?
        };
        let code = format.normalise(self.country()?, text.as_str());
        if code.is_none() {
            reader.refuse(name, reader.texts.addresses().wrong_postal_code(label, format.example));
        }
        code?.parse().ok()
    }

    /// Returns the fields for a page. `offered` are the countries to choose from. While none of them is chosen, the fields are
    /// those of the first.
    pub(crate) fn field_list(&self, kind: AddressKind, texts: Texts, offered: &[Country]) -> Vec<Field> {
        let country = self.country().filter(|country| offered.contains(country)).or(offered.first().copied());
        let format = country.map_or(AddressFormat::FREE, AddressFormat::from_country);
        let choice = |country: &Country| Choice::new(country.to_string(), countries::name(*country, texts.language));
        let mut fields = vec![Field {
            autocomplete: kind.autocomplete("country"),
            control: Control::from_choices(offered.iter().map(choice).collect(), &country.map_or_default(String::from)),
            ..Field::new(kind.country_name(), texts.addresses().country())
        }];
        let (city, region) = city_and_region(country, &self.city, &self.region);
        let parts = parts(&format);
        let city_width = city_width(&parts);
        for part in parts {
            let (value, token, max, width) = match part {
                AddressPart::Street => (self.street.as_str(), "address-line1", 200, "half"),
                AddressPart::Line2 => (self.line2.as_str(), "address-line2", 200, "half"),
                AddressPart::PostalCode => (self.postal_code.as_str(), "postal-code", 20, "third"),
                AddressPart::City => (city, "address-level2", 100, city_width),
                AddressPart::Region => (region, "address-level1", 100, "half"),
            };
            let (is_optional, choices) = match part {
                AddressPart::Street | AddressPart::City => (false, Vec::new()),
                AddressPart::Line2 => (true, Vec::new()),
                AddressPart::PostalCode => (!format.needs_postal_code(), Vec::new()),
                AddressPart::Region => (!country.is_some_and(has_regions), region_choices(texts, country)),
            };
            fields.push(Field {
                value: value.into(),
                autocomplete: kind.autocomplete(token),
                max,
                is_optional,
                control: Control::from_choices(choices, value),
                class: width,
                ..Field::new(kind.name(part), texts.addresses().part_label(&format, part))
            });
        }
        fields
    }
}

/// Returns the parts that a form asks for, in their order.
fn parts(format: &AddressFormat) -> Vec<AddressPart> {
    let is_below_street = |part: &AddressPart| match part {
        AddressPart::Street | AddressPart::Line2 => false,
        AddressPart::PostalCode => format.postal_code.is_some(),
        AddressPart::City => true,
        AddressPart::Region => format.region.is_some(),
    };
    let below_street = format.lines.concat().into_iter().filter(is_below_street);
    [AddressPart::Street, AddressPart::Line2].into_iter().chain(below_street).collect()
}

/// Returns the width with which the town fills a row together with its neighbour.
fn city_width(parts: &[AddressPart]) -> &'static str {
    let is_beside = |other| parts.windows(2).any(|pair| pair.contains(&AddressPart::City) && pair.contains(&other));
    if is_beside(AddressPart::PostalCode) {
        "rest"
    } else if is_beside(AddressPart::Region) {
        "half"
    } else {
        ""
    }
}

/// Returns the town and the region, as its code if it has one. People also write the region behind the town.
fn city_and_region<'a>(country: Option<Country>, city: &'a str, region: &'a str) -> (&'a str, &'a str) {
    let Some(country) = country else { return (city, region) };
    let region = region_code(country, region).unwrap_or(region);
    match split_region(country, city) {
        Some((town, code)) if region.trim().is_empty() || region == code => (town, code),
        _ => (city, region),
    }
}

fn region_choices(texts: Texts, country: Option<Country>) -> Vec<Choice> {
    let regions = country.map_or_default(regions);
    let nothing = (!regions.is_empty()).then_some(("", texts.addresses().choose()));
    nothing.iter().chain(regions).map(|(code, name)| Choice::new(*code, *name)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use text::{ENGLISH, Language};

    fn form(country: &str, postal_code: &str, city: &str, region: &str) -> AddressForm {
        AddressForm {
            country: country.into(),
            street: "1 Sample Road".into(),
            line2: "Flat 2".into(),
            postal_code: postal_code.into(),
            city: city.into(),
            region: region.into(),
        }
    }

    fn errors(form: &AddressForm, kind: AddressKind, texts: Texts) -> Vec<String> {
        let mut reader = FieldReader::new(texts);
        assert_eq!(form.read(kind, &mut reader), None);
        reader.errors.iter().map(|error| format!("{} | {}", error.field, error.text)).collect()
    }

    #[test]
    fn a_label_follows_the_country() {
        for (form, label) in [
            (form("DE", "D-10115", "Berlin", "IL"), "Flat 2 / 1 Sample Road / 10115 Berlin"),
            (form("US", "62701", "Springfield IL", ""), "1 Sample Road / Flat 2 / Springfield IL 62701"),
            (form("US", "62701", "Springfield, IL", "Illinois"), "1 Sample Road / Flat 2 / Springfield IL 62701"),
            (form("AU", "2000", "Sydney", "nsw"), "1 Sample Road / Flat 2 / Sydney NSW 2000"),
            (form("CA", "k1a0b1", "Ottawa", "ON"), "1 Sample Road / Flat 2 / Ottawa ON K1A 0B1"),
            (form("gb", "sw1a1aa", "London", ""), "1 Sample Road / Flat 2 / London / SW1A 1AA"),
            (form("IE", "", "Ennis", "Co. Clare"), "1 Sample Road / Flat 2 / Ennis / Co. Clare"),
            (form("HK", "10115", "Kowloon", ""), "1 Sample Road / Flat 2 / Kowloon"),
            (form("AE", "", "Dubai", ""), "1 Sample Road / Flat 2 / Dubai"),
            (form("KE", "", "Nairobi", ""), "1 Sample Road / Flat 2 / Nairobi"),
        ] {
            let address = form.read(AddressKind::Delivery, &mut FieldReader::new(ENGLISH)).expect(label);
            assert_eq!(address.lines().join(" / "), label);
        }
    }

    #[test]
    fn errors_name_the_fields_as_the_country_does() {
        assert_eq!(
            errors(&form("US", "627", "\u{200b}", "Ontario"), AddressKind::Delivery, ENGLISH),
            [
                "city | Please fill in “Town or city”.",
                "region | Please choose an option for “State”.",
                "postal_code | Please check “ZIP code”. It should look like 62701.",
            ]
        );
        assert_eq!(
            errors(&form("DE", "", "Berlin", ""), AddressKind::Billing, Language::German.texts()),
            ["billing_postal_code | Bitte füllen Sie das Feld „Postleitzahl (Rechnungsadresse)“ aus."]
        );
        assert_eq!(
            errors(&form("ZZ", "", "Berlin", ""), AddressKind::Delivery, ENGLISH),
            ["country | Please choose an option for “Country”."]
        );
    }

    #[test]
    fn the_fields_follow_the_country() {
        let offered = ["DE", "US", "HK", "GB"].map(|code| code.parse().expect("a country"));
        for (country, labels) in [
            ("", "Postal code, Town or city"),
            ("US", "Town or city, State, ZIP code"),
            ("GB", "Town or city, Postcode"),
            ("HK", "Town or city"),
        ] {
            let fields = form(country, "", "", "").field_list(AddressKind::Delivery, ENGLISH, &offered);
            let below_street: Vec<&str> = fields.iter().skip(3).map(|field| field.label).collect();
            assert_eq!(below_street.join(", "), labels);
        }
    }
}
