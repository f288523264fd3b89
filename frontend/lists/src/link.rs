//! Links to a list: its id, which gives write access, and a read-only link.
//!
//! The read-only link is the encrypted id. It has an authentication tag of the id, made with a key of the cluster, and the id,
//! encrypted with a key stream that is derived from the tag. This is the SIV construction: an id has exactly one link, and a
//! forged link is detected without a request to a replica. So links need no storage, every frontend can open them, and they do
//! not reveal the id. If the cluster's token changes, old read-only links stop working. The ids do not.

use uuid::Uuid;

/// The link in the address of a list's page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Link {
    /// The id of a list. It gives write access.
    Write(Uuid),
    /// The id of a list from a read-only link.
    Read(Uuid),
}

impl Link {
    pub const fn list(self) -> Uuid {
        match self {
            Self::Write(id) | Self::Read(id) => id,
        }
    }
}

/// Creates and opens links. Every frontend of a cluster derives the same keys from the cluster's token.
#[derive(Clone, Copy)]
pub struct Links {
    tag: [u8; 32],
    stream: [u8; 32],
}

const HALF: usize = 16;

impl Links {
    /// Creates the links of the cluster with this token.
    pub fn new(token: &str) -> Self {
        let key = |context| blake3::derive_key(context, token.as_bytes());
        Self { tag: key("bookend frontend list link tag v1"), stream: key("bookend frontend list link stream v1") }
    }

    /// Returns the read-only link of this list: 64 hexadecimal digits.
    pub fn to_read(&self, list: Uuid) -> String {
        let tag = self.tag_of(list);
        let hidden = self.crypt(&tag, *list.as_bytes());
        tag.iter().chain(&hidden).flat_map(|byte| [byte >> 4, byte & 15]).filter_map(digit).collect()
    }

    /// Opens a link from an address; returns `None` if it is not a valid link of this shop. Each link has only one accepted
    /// spelling.
    pub fn open(&self, text: &str) -> Option<Link> {
        if let Ok(id) = text.parse::<Uuid>() {
            return (id.to_string() == text).then_some(Link::Write(id));
        }
        let bytes = blake3::Hash::from_hex(text).ok().filter(|hash| hash.to_hex().as_str() == text)?;
        let (tag, hidden) = bytes.as_bytes().split_at(HALF);
        let (tag, hidden): ([u8; HALF], [u8; HALF]) = (tag.try_into().ok()?, hidden.try_into().ok()?);
        let list = Uuid::from_bytes(self.crypt(&tag, hidden));
        // Compared in constant time, although the number of attempts is too small for a timing attack.
        let differs = tag.iter().zip(self.tag_of(list)).fold(0, |all, (one, other)| all | (one ^ other));
        (differs == 0).then_some(Link::Read(list))
    }

    fn tag_of(&self, list: Uuid) -> [u8; HALF] {
        first_half(blake3::keyed_hash(&self.tag, list.as_bytes()))
    }

    /// Encrypts or decrypts an id.
    fn crypt(&self, tag: &[u8; HALF], mut bytes: [u8; HALF]) -> [u8; HALF] {
        let stream = blake3::keyed_hash(&self.stream, tag);
        bytes.iter_mut().zip(stream.as_bytes()).for_each(|(byte, with)| *byte ^= with);
        bytes
    }
}

fn first_half(hash: blake3::Hash) -> [u8; HALF] {
    let mut half = [0; HALF];
    half.copy_from_slice(&hash.as_bytes()[..HALF]);
    half
}

fn digit(nibble: u8) -> Option<char> {
    char::from_digit(nibble.into(), 16)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::{any, proptest};

    fn links() -> Links {
        Links::new("a token")
    }

    proptest! {
        #[test]
        fn a_read_only_link_is_opened_by_every_frontend_of_the_shop_and_by_no_other(bits in any::<u128>()) {
            let list = Uuid::from_u128(bits);
            let link = links().to_read(list);
            assert_eq!(links().open(&link), Some(Link::Read(list)));
            assert_eq!(Links::new("another").open(&link), None);
            assert_eq!(links().open(&list.to_string()), Some(Link::Write(list)));
            assert_eq!(links().to_read(list), link, "a list has one link");
        }

        #[test]
        fn a_read_only_link_does_not_contain_the_id(bits in any::<u128>()) {
            let link = links().to_read(Uuid::from_u128(bits));
            assert!(!link.contains(&Uuid::from_u128(bits).simple().to_string()[..8]), "{link}");
        }
    }

    #[test]
    fn a_changed_or_forged_link_opens_nothing() {
        let link = links().to_read(Uuid::from_u128(7));
        for at in 0..link.len() {
            let mut changed = link.clone().into_bytes();
            changed[at] = if changed[at] == b'0' { b'1' } else { b'0' };
            assert_eq!(links().open(&String::from_utf8(changed).expect("ASCII")), None, "digit {at}");
            assert_eq!(links().open(&link[..at]), None);
        }
        let id = Uuid::from_u128(7);
        for wrong in [
            "",
            "4",
            &"0".repeat(64),
            &link.to_uppercase(),
            &id.simple().to_string(),
            &id.to_string().replace('7', "é"),
        ] {
            assert_eq!(links().open(wrong), None, "{wrong:?}");
        }
    }
}
