//! Encodes a session as the text in its cookie, and decodes it. The decoder validates everything, even though the text is
//! signed.

use super::{MAX_JOINS, Member, Seen, Session, old_formats};
use base64::{Engine as _, prelude::BASE64_URL_SAFE_NO_PAD};
use uuid::Uuid;

/// Maximum bytes of a session. Browsers keep cookies of up to 4096 characters, with name and signature (RFC 6265 §6.1).
const MAX_BYTES: usize = 2_900;
/// The cookie's first byte.
pub(crate) const FORMAT: u8 = 4;

impl Session {
    pub(crate) fn encode(&self) -> String {
        let mut bytes = vec![FORMAT];
        bytes.extend_from_slice(self.id.as_bytes());
        bytes.push(self.member.is_some().into());
        if let Some(Member { account, name, fingerprint, since_s, session: _ }) = &self.member {
            bytes.extend_from_slice(account.as_bytes());
            bytes.extend_from_slice(name);
            bytes.extend_from_slice(fingerprint);
            bytes.extend_from_slice(&since_s.to_be_bytes());
        }
        encode_ids(&self.joins, &mut bytes);
        encode_ids(&self.guests, &mut bytes);
        bytes.push(self.in_cart.map_or(0, |units| units.saturating_add(1)));
        self.seen.encode(&mut bytes, MAX_BYTES);
        BASE64_URL_SAFE_NO_PAD.encode(bytes)
    }

    /// Decodes the output of [`encode`](Self::encode); `None` for any other text.
    pub(crate) fn decode(text: &str) -> Option<Self> {
        let bytes = old_formats::convert_session(BASE64_URL_SAFE_NO_PAD.decode(text).ok()?)?;
        let mut rest = bytes.strip_prefix(&[FORMAT])?;
        let id = uuid(&mut rest)?;
        let [is_member] = *take(&mut rest)?;
        let member = match is_member {
            0 => None,
            1 => Some(Member {
                account: uuid(&mut rest)?,
                name: *take(&mut rest)?,
                fingerprint: *take(&mut rest)?,
                since_s: u64::from_be_bytes(*take(&mut rest)?),
                session: id,
            }),
            _ => return None,
        };
        let joins = decode_ids(&mut rest)?;
        let guests = decode_ids(&mut rest)?;
        let [in_cart] = *take(&mut rest)?;
        Some(Self { id, member, joins, guests, in_cart: in_cart.checked_sub(1), seen: Seen::decode(rest)? })
    }
}

fn encode_ids(ids: &[Uuid], bytes: &mut Vec<u8>) {
    bytes.push(u8::try_from(ids.len()).unwrap_or(u8::MAX));
    for id in ids {
        bytes.extend_from_slice(id.as_bytes());
    }
}

fn decode_ids(bytes: &mut &[u8]) -> Option<Vec<Uuid>> {
    let [count] = *take(bytes)?;
    if usize::from(count) > MAX_JOINS {
        return None;
    }
    (0..count).map(|_| uuid(bytes)).collect()
}

pub(crate) fn uuid(bytes: &mut &[u8]) -> Option<Uuid> {
    take(bytes).map(|bits| Uuid::from_bytes(*bits))
}

pub(crate) fn take<'a, const N: usize>(bytes: &mut &'a [u8]) -> Option<&'a [u8; N]> {
    let (taken, rest) = bytes.split_first_chunk::<N>()?;
    *bytes = rest;
    Some(taken)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::{any, prop, proptest};

    proptest! {
        #[test]
        fn decoding_any_bytes_never_panics(bytes in prop::collection::vec(any::<u8>(), 0..200), format in 0..=FORMAT) {
            let mut bytes = bytes;
            bytes.insert(0, format);
            let _ = Session::decode(&BASE64_URL_SAFE_NO_PAD.encode(bytes));
        }
    }
}
