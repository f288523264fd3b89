//! Reads whom a record names for the safety of the product.

use super::Element;
use super::price::in_markets;
use crate::markup::unescaped_line;

/// The contacts of the publisher and of the shop's market, in one line. One without a postal or an e-mail address is left out, so
/// that it does not hide what the shop has entered for the publisher.
pub(super) fn manufacturer(record: &Element, country: Option<&str>) -> String {
    let mut contacts = record.at(&["PublishingDetail", "ProductContact"]);
    contacts.extend(in_markets(record, &["MarketPublishingDetail", "ProductContact"], country));
    // List 198.
    let mut lines: Vec<String> =
        contacts.into_iter().filter(|contact| contact.says("ProductContactRole") == "10").filter_map(line).collect();
    lines.dedup();
    lines.join("; ")
}

fn line(contact: &Element) -> Option<String> {
    let [name, person, street, email] =
        ["ProductContactName", "ContactName", "StreetAddress", "EmailAddress"].map(|part| contact.says(part));
    // Before release 3.1.2, an address has no elements, and can only be part of a name.
    let has_address = !street.is_empty() || name.chars().chain(person.chars()).filter(char::is_ascii_digit).count() > 2;
    let town = format!("{} {}", contact.says("PostalCode"), contact.says("LocationName"));
    let parts = [name, person, street, &town, contact.says("CountryCode"), email].map(unescaped_line);
    (has_address && !email.is_empty())
        .then(|| parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", "))
}
