//! Signs cookies and forms with keys that every frontend of a cluster derives from the cluster's token.
//!
//! The callers decide about a cookie's content, lifetime and scope.

use actix_web::cookie::{Cookie, CookieJar, Key};
use uuid::Uuid;

/// The names from which the keys of one kind of session are derived. Each kind needs its own names.
#[derive(Clone, Copy, Debug)]
pub struct Purpose {
    /// Name of the key that signs the cookies.
    pub cookies: &'static str,
    /// Name of the key that signs the forms.
    pub forms: &'static str,
}

/// Signs the cookies of one kind of session, and the forms of its pages.
pub struct Seal {
    cookies: Key,
    forms: [u8; 32],
}

impl Seal {
    /// Derives the keys for this purpose from the cluster's token.
    pub fn new(purpose: Purpose, token: &str) -> Self {
        let mut cookies = [0; 64];
        blake3::Hasher::new_derive_key(purpose.cookies).update(token.as_bytes()).finalize_xof().fill(&mut cookies);
        Self { cookies: Key::from(&cookies), forms: blake3::derive_key(purpose.forms, token.as_bytes()) }
    }

    /// Returns the value of a browser's cookie; `None` if the signature is not valid.
    pub fn open(&self, cookie: Cookie<'static>) -> Option<String> {
        let name = cookie.name().to_owned();
        let mut jar = CookieJar::new();
        jar.add_original(cookie);
        Some(jar.signed(&self.cookies).get(&name)?.value().to_owned())
    }

    /// Returns the cookie with a signature.
    pub fn sealed(&self, cookie: Cookie<'static>) -> Cookie<'static> {
        let mut jar = CookieJar::new();
        jar.signed_mut(&self.cookies).add(cookie.clone());
        jar.get(cookie.name()).cloned().unwrap_or(cookie)
    }

    /// Returns the cookie with its value encrypted.
    pub fn encrypt(&self, cookie: Cookie<'static>) -> Cookie<'static> {
        let (name, mut jar) = (cookie.name().to_owned(), CookieJar::new());
        jar.private_mut(&self.cookies).add(cookie);
        jar.get(&name).expect("it was just added").clone()
    }

    /// Returns the value of an encrypted cookie; `None` if it was changed.
    pub fn decrypt(&self, cookie: Cookie<'static>) -> Option<String> {
        Some(CookieJar::new().private(&self.cookies).decrypt(cookie)?.value().to_owned())
    }

    /// Returns the token that the forms of this session's pages must send back.
    pub fn form_token(&self, session: Uuid) -> String {
        self.form(session).to_hex().to_string()
    }

    /// Whether `token` came from a form of this session. Compares in constant time.
    pub fn is_form_token(&self, session: Uuid, token: &str) -> bool {
        blake3::Hash::from_hex(token).is_ok_and(|token| token == self.form(session))
    }

    fn form(&self, session: Uuid) -> blake3::Hash {
        blake3::keyed_hash(&self.forms, session.as_bytes())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PURPOSE: Purpose = Purpose { cookies: "bookend test cookie", forms: "bookend test form" };

    fn seal() -> Seal {
        Seal::new(PURPOSE, "a token")
    }

    #[test]
    fn only_an_unchanged_cookie_opens_and_only_with_the_token_that_sealed_it() {
        let cookie = seal().sealed(Cookie::new("a", "something"));
        assert_eq!(seal().open(cookie.clone()).as_deref(), Some("something"));
        assert_eq!(Seal::new(PURPOSE, "another token").open(cookie.clone()), None);
        let other = Purpose { cookies: "bookend test other cookie", ..PURPOSE };
        assert_eq!(Seal::new(other, "a token").open(cookie.clone()), None, "no kind of session passes for another");
        for position in 0..cookie.value().len() {
            let mut changed = cookie.value().as_bytes().to_vec();
            changed[position] = if changed[position] == b'A' { b'B' } else { b'A' };
            let changed = Cookie::new("a", String::from_utf8(changed).expect("ASCII"));
            assert_eq!(seal().open(changed), None, "byte {position}");
        }
        assert_eq!(seal().open(Cookie::new("a", "")), None);
    }

    #[test]
    fn a_form_token_fits_one_session_only() {
        let (seal, mine) = (seal(), Uuid::from_u128(7));
        let token = seal.form_token(mine);
        assert!(seal.is_form_token(mine, &token));
        assert!(!seal.is_form_token(Uuid::from_u128(8), &token));
        for wrong in ["", "0", &token[1..], &format!("{token}0"), "é"] {
            assert!(!seal.is_form_token(mine, wrong), "{wrong:?}");
        }
    }
}
