//! The routes of signing in and out. Only these may have handlers that need no session.

use crate::sign_in::{self, welcome};
use crate::{endpoint, paths};
use serve::endpoint::{Endpoint, page_at};
use shop::people::accounts::invitation;

pub fn endpoints() -> Vec<Endpoint> {
    vec![
        page_at(invitation::PATH).read(welcome::show).post(welcome::submit),
        page_at(paths::SIGN_IN).read(sign_in::show).post(sign_in::sign_in),
        endpoint::page_at("/desk/sign-out").post(sign_in::sign_out).into(),
    ]
}
