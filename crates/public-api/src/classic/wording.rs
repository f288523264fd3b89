//! Keeps the classic API's error messages as they were released.
//!
//! The classic API has no error types, so its clients can only match on the text. Many of its messages are shared with
//! `/api/v1` and the commands, where the wording may change. If you reword a message that can reach a classic route, add a row
//! to [`PHRASES`] or update its row.

/// Pairs of a current phrase and the released phrase that replaces it.
///
/// A phrase contains no interpolated values. It must be long enough not to occur in any other classic message.
pub const PHRASES: &[(&str, &str)] = &[
    // Requests
    ("Nothing was found at ", "Nothing is found at "),
    (" requests are not allowed at ", " is not possible at "),
    (" is not a known parameter. This route accepts: ", " is not known here; there is "),
    (" must be a text string.", " must be a text."),
    (
        "The request was made by another site. It must come from one of this shop's pages",
        "This request was made by another site; buying starts on a page of this shop",
    ),
    ("A purchase can't be made by a prefetch request", "A prefetch request can't buy"),
    ("There have been too many attempts; nothing was done.", "That was tried too often; nothing was done."),
    // Tokens
    ("A token is required. Send Authorization: Bearer", "This needs a token: Authorization: Bearer"),
    ("That token is not valid for this cluster.", "That is not the token of this cluster."),
    (
        ", not the one you specified. Compare the two env.cfg files.",
        ", not of the one you named: look at both env.cfg.",
    ),
    (
        "This token can only read orders. Create one that can sell",
        "This token may only read orders. Create one that may sell",
    ),
    (
        "This shop requires a token for orders without a customer;",
        "This shop takes orders without a customer only with a token;",
    ),
    // Values
    ("an item's id must be a whole number", "an item's id is a whole number"),
    ("a quantity must be a whole number", "a quantity is a whole number"),
    ("a limit must be a whole number", "a limit is a whole number"),
    ("a price must be a number from 0", "a price is a number from 0"),
    (" has none: the price must be a whole number", " has none: a price is a whole number"),
    ("a tax class must be one word", "a tax class is one word"),
    (
        "an email address must have a name, one @ and a domain, with no spaces and at most 254 characters",
        "an e-mail address is a name, one @ and a domain, at most 254 characters without blanks",
    ),
    ("an Idempotency-Key must be 1 to 255", "an Idempotency-Key is 1 to 255"),
    ("an Idempotency-Key must contain only ASCII characters", "an Idempotency-Key has ASCII characters only"),
    (" bytes: try a shorter search", " bytes: try a few words of it"),
    (" words: try a shorter search", " words: try a few of them"),
    // Books and stock
    (
        "The catalog is temporarily unavailable. Try again in a moment.",
        "The catalog does not answer at the moment; try again in a moment.",
    ),
    (" % of the books have been indexed", " % of the books are in it"),
    (" must be imported on its home catalog, ", " must be imported at its home, "),
    (" is not responding. Check the book, or retry", " does not answer. Check the book, or retry"),
    (" is not responding, and it may have sold", " does not answer, and it may have sold"),
    (
        "this Idempotency-Key has already been used for a different change",
        "this Idempotency-Key was used before, for another change",
    ),
    // Purchases
    (", which is not responding; try again in a moment", ", which does not answer; try again in a moment"),
    ("no catalog replica is responding; nothing was bought", "no catalog replica answers; nothing was bought"),
    (
        "The shop can't accept any more unpaid orders from you today",
        "The shop takes no further unpaid order from you today",
    ),
    (
        "No response was received, but the purchase may have gone through. Retry with",
        "No answer came in time, so the purchase may have gone through. Ask again with",
    ),
    (
        "Idempotency-Key: the order will only be placed once.",
        "Idempotency-Key: it will be bought once, whatever happened.",
    ),
    ("The purchase may still have gone through (", "It may have been bought all the same ("),
    ("); retry with the same Idempotency-Key", "); ask again with the same Idempotency-Key"),
    // Carts and accounts
    (
        "Carts and lists are temporarily unavailable. Nothing was changed.",
        "Carts and lists don't answer at the moment: nothing was changed.",
    ),
    (
        "No response was received, but the change may have been made. Check before you try again.",
        "No answer came in time, so the change may have been made. Look before you try again.",
    ),
    ("An account with this email address already exists.", "There is an account of this e-mail address."),
    (
        "No response was received, but it may have succeeded. Try signing in before you send it again.",
        "No answer came in time, so it may have been done. Try to sign in before you try again.",
    ),
    // Replicas and databases
    (" ended without a complete response: ", " broke off: "),
    ("the response sent by ", "the answer of "),
    (" returned an empty response", " answered nothing"),
    ("the database rejected the write, so nothing was written", "the database rejected the write, nothing was written"),
    (
        "the database did not respond, but the change may have been saved",
        "the database did not answer, so it may be written",
    ),
    ("a row of `sale` does not point to a sale", "a row of `sale` points to no sale"),
    ("a row of `advance` does not point to a step", "a row of `advance` points to no step"),
];

/// Returns `message` in its released wording.
pub(super) fn to_released(mut message: String) -> String {
    for &(current, released) in PHRASES {
        if message.contains(current) {
            message = message.replace(current, released);
        }
    }
    message
}

#[cfg(test)]
mod tests {
    use super::{PHRASES, to_released};
    use crate::classic::Failure;

    #[test]
    fn failures_have_the_released_wording() {
        let examples = [
            ("Nothing was found at /books.", "Nothing is found at /books."),
            (
                "colour is not a known parameter. This route accepts: id, quantity.",
                "colour is not known here; there is id, quantity.",
            ),
            (
                "The purchase may still have gone through (the call to catalogA ended without a complete response: reset); \
                 retry with the same Idempotency-Key",
                "It may have been bought all the same (the call to catalogA broke off: reset); ask again with the same \
                 Idempotency-Key",
            ),
            ("The item with id 1 has only 2 left", "The item with id 1 has only 2 left"),
        ];
        for (current, released) in examples {
            assert_eq!(Failure::new(400, current).message, released);
        }
    }

    #[test]
    fn rows_do_not_affect_each_other() {
        for &(current, released) in PHRASES {
            assert_eq!(to_released(current.into()), released);
            assert_eq!(to_released(released.into()), released);
        }
    }
}
