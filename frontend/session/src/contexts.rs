//! Signs the causal contexts that clients receive, each for one object.
//!
//! A context lists the edits that its reader has seen. A write with a context replaces all of them, even those that this
//! frontend has not seen itself. A forged context could therefore remove values that the client never read, and the context of
//! another object has no meaning here. So a frontend accepts only contexts that a frontend of this shop issued for the same
//! object.

use crdt::Context;
use wire::cart::Key;

/// The context was not issued by this shop for this object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("context: this shop did not issue it for this object; send back exactly what was read")]
pub struct ForeignContext;

/// Signs contexts. All frontends of a cluster derive the same key from the cluster's token.
#[derive(Clone, Copy)]
pub struct Contexts([u8; 32]);

impl Contexts {
    /// Creates the signer for the cluster with this token.
    pub fn new(token: &str) -> Self {
        Self(blake3::derive_key("bookend frontend context v1", token.as_bytes()))
    }

    /// Signs a context of this object, as `<context>.<signature>`.
    pub fn seal(&self, of: &Key, context: &Context) -> String {
        let text = context.to_string();
        format!("{text}.{}", self.signature(of, &text).to_hex())
    }

    /// Checks and returns a context that was issued for this object.
    ///
    /// # Errors
    /// [`ForeignContext`]. Every wrong signature takes the same time.
    pub fn open(&self, of: &Key, sealed: &str) -> Result<Context, ForeignContext> {
        let (text, signature) = sealed.rsplit_once('.').ok_or(ForeignContext)?;
        let given = blake3::Hash::from_hex(signature).map_err(|_| ForeignContext)?;
        // Hashes compare in constant time.
        if given != self.signature(of, text) {
            return Err(ForeignContext);
        }
        text.parse().map_err(|_| ForeignContext)
    }

    fn signature(&self, of: &Key, text: &str) -> blake3::Hash {
        // A key contains no blank, so the boundary between key and context is unambiguous.
        blake3::Hasher::new_keyed(&self.0)
            .update(of.as_str().as_bytes())
            .update(b" ")
            .update(text.as_bytes())
            .finalize()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crdt::{Actor, CounterMap};

    fn key(name: &str) -> Key {
        Key::from_parts("list", name).expect("a key")
    }

    fn seen(actor: u128) -> Context {
        let mut map = CounterMap::new();
        map.add(Actor::from_bits(actor), "1", 1).expect("an edit");
        map.context()
    }

    #[test]
    fn every_frontend_of_the_shop_opens_a_context_unchanged() {
        for context in [Context::default(), seen(1)] {
            let sealed = Contexts::new("a token").seal(&key("a"), &context);
            assert_eq!(Contexts::new("a token").open(&key("a"), &sealed), Ok(context));
        }
    }

    #[test]
    fn a_context_of_another_object_or_shop_and_a_forged_one_are_refused() {
        let ours = Contexts::new("a token");
        let sealed = ours.seal(&key("a"), &seen(1));
        assert_eq!(ours.open(&key("b"), &sealed), Err(ForeignContext));
        assert_eq!(Contexts::new("another").open(&key("a"), &sealed), Err(ForeignContext));
        for wrong in ["", ".", "1.", &seen(1).to_string(), &format!("{}.{}", seen(1), "0".repeat(64))] {
            assert_eq!(ours.open(&key("a"), wrong), Err(ForeignContext), "{wrong:?}");
        }
    }

    #[test]
    fn a_changed_context_is_refused() {
        let ours = Contexts::new("a token");
        let sealed = ours.seal(&key("a"), &seen(1));
        for at in 0..sealed.len() {
            let mut changed = sealed.clone().into_bytes();
            changed[at] = if changed[at] == b'0' { b'1' } else { b'0' };
            let changed = String::from_utf8(changed).expect("ASCII");
            assert_eq!(ours.open(&key("a"), &changed), Err(ForeignContext), "byte {at}");
            assert_eq!(ours.open(&key("a"), &sealed[..at]), Err(ForeignContext), "the first {at} bytes");
        }
    }
}
