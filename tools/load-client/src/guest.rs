//! Invents the guest of a purchase. Everything follows from the idempotency key, so a repeated request is the same.

use serde_json::{Value, json};
use std::net::Ipv6Addr;
use uuid::Uuid;

const GIVEN_NAMES: [&str; 20] = [
    "Ada",
    "Amira",
    "Anna",
    "Ben",
    "Charlotte",
    "David",
    "Elif",
    "Emma",
    "Felix",
    "Hannah",
    "Jan",
    "Johanna",
    "Jonas",
    "Katharina",
    "Leon",
    "Marie",
    "Mehmet",
    "Paul",
    "Sebastian",
    "Sofia",
];
const FAMILY_NAMES: [&str; 24] = [
    "Bauer",
    "Becker",
    "Braun",
    "Fischer",
    "Hartmann",
    "Hoffmann",
    "Klein",
    "Koch",
    "Kowalski",
    "Lange",
    "Meyer",
    "Miller",
    "Neumann",
    "Nguyen",
    "Petrov",
    "Richter",
    "Rossi",
    "Schmidt",
    "Schneider",
    "Wagner",
    "Weber",
    "Wolf",
    "Yilmaz",
    "Zimmermann",
];
const STREETS: [&str; 6] = ["Am Markt", "Bahnhofstraße", "Birkenallee", "Goethestraße", "Hauptstraße", "Lindenweg"];
/// Cities, each with its first postal code.
const CITIES: [(&str, u32); 6] = [
    ("Berlin", 10115),
    ("Bremen", 28195),
    ("Frankfurt am Main", 60306),
    ("Hamburg", 20095),
    ("Köln", 50667),
    ("München", 80331),
];

/// Returns the customer of a purchase, as the JSON API takes it: a delivery to Germany, paid by invoice.
///
/// Each guest has their own mailbox, because the shop limits the mails to one.
pub fn customer(key: Uuid) -> Value {
    let [given, family, street, house, city, district, ..] = key.into_bytes();
    let given = pick(&GIVEN_NAMES, given);
    let family = pick(&FAMILY_NAMES, family);
    let (city, first_postal_code) = pick(&CITIES, city);
    let mailbox = key.as_u128() & 0xffff_ffff_ffff;
    json!({
        "name": format!("{given} {family}"),
        "email": format!("{given}.{family}.{mailbox:x}@example.org").to_lowercase(),
        "address": {
            "street": format!("{} {}", pick(&STREETS, street), 1 + house / 2),
            "postal_code": (first_postal_code + u32::from(district)).to_string(),
            "city": city,
            "country": "DE",
        },
        "payment": "invoice",
    })
}

/// Returns the guest's address for `X-Forwarded-For`. The shop limits the anonymous writes of each address.
pub fn network_address(key: Uuid) -> Ipv6Addr {
    Ipv6Addr::from_bits(key.as_u128())
}

fn pick<T: Copy>(choices: &[T], byte: u8) -> T {
    choices[usize::from(byte) % choices.len()]
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::customer::Customer;

    #[test]
    fn guest_is_a_customer_of_the_api() {
        let guest = customer(Uuid::from_u128(0x010b_0508_0403_4000_8000_0000_00c0_ffee));
        let expected = json!({
            "name": "Amira Miller",
            "email": "amira.miller.c0ffee@example.org",
            "address": {"street": "Lindenweg 5", "postal_code": "50670", "city": "Köln", "country": "DE"},
            "payment": "invoice",
        });
        assert_eq!(guest, expected);
        serde_json::from_value::<Customer>(guest).expect("the API takes it");
    }
}
