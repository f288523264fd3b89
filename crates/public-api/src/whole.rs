//! Reads maps of numbers that accept every JSON form of a whole number, such as `2.0`.

use crdt::{Actor, VersionVector};
use domain::Quantity;
use serde::{Deserialize, Deserializer, de::Error};
use std::collections::BTreeMap;

/// Reads the quantity of each title.
pub(crate) fn quantities<'de, D: Deserializer<'de>>(from: D) -> Result<BTreeMap<String, Quantity>, D::Error> {
    #[derive(Deserialize)]
    struct Many(#[serde(deserialize_with = "domain::whole::quantity")] Quantity);

    let many = BTreeMap::<String, Many>::deserialize(from)?;
    Ok(many.into_iter().map(|(title, Many(quantity))| (title, quantity)).collect())
}

pub(crate) fn some_quantities<'de, D: Deserializer<'de>>(
    from: D,
) -> Result<Option<BTreeMap<String, Quantity>>, D::Error> {
    quantities(from).map(Some)
}

pub(crate) fn version<'de, D: Deserializer<'de>>(from: D) -> Result<VersionVector, D::Error> {
    #[derive(Deserialize)]
    struct Number(#[serde(deserialize_with = "domain::whole::number")] i64);

    let numbers = BTreeMap::<Actor, Number>::deserialize(from)?;
    // A negative number is as invalid as 0.
    let seen = numbers.into_iter().map(|(actor, Number(number))| (actor, u64::try_from(number).unwrap_or(0)));
    seen.collect::<BTreeMap<_, _>>().try_into().map_err(D::Error::custom)
}

#[cfg(test)]
mod tests {
    use crate::classic::carts::AddToCart;
    use crate::v1::ListSync;

    #[test]
    fn the_numbers_of_a_map_are_read_from_every_json_form() {
        let cart = |number: &str| {
            let text = format!(r#"{{"email":"ada@example.org","cart":{{"Emma":{number}}}}}"#);
            serde_json::from_str::<AddToCart>(&text).ok().map(|added| added.cart["Emma"].units())
        };
        let actor = "f0000000000000000000000000000001";
        let sync = |number: &str| {
            let text = format!(r#"{{"actor":"{actor}","since":{{"{actor}":{number}}}}}"#);
            serde_json::from_str::<ListSync>(&text).ok().map(|request| request.since.get(request.actor))
        };
        for number in ["3", "3.0", "0.3e1"] {
            assert_eq!((cart(number), sync(number)), (Some(3), Some(3)), "{number}");
        }
        for wrong in ["0", "-1", "-1.0", "1.5", "\"3\"", "null", "1e300"] {
            assert_eq!((cart(wrong), sync(wrong)), (None, None), "{wrong}");
        }
    }
}
