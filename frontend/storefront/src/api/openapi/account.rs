//! Descriptions of the account and session endpoints of `/api/v1`.

use domain::ProblemKind;
use domain::account::{Credentials, Email, NewPassword, Visitor};
use serde_json::{Value, json};
use web::openapi::{Described, ErrorRow, V1, json_body_of};

const EMAIL: &str = "ada@example.org";
const BROKEN: ErrorRow = (ProblemKind::BrokenJson, "The body is not JSON.");
const WRONG: ErrorRow = (ProblemKind::WrongPassword, "The email address or password is incorrect.");
const OTHER_SITE: ErrorRow =
    (ProblemKind::CrossSite, "The request was made by another site. It must come from one of this shop's pages.");
const NO_ACCOUNTS: ErrorRow = (ProblemKind::NoAccounts, "This shop has no accounts; customers buy as guests.");
const TOO_LARGE: ErrorRow = (ProblemKind::TooLarge, "The body is larger than this route allows.");
const UNREADABLE: ErrorRow = (ProblemKind::WrongMediaType, "The body must be sent as Content-Type: application/json.");
const INVALID: ErrorRow = (ProblemKind::Invalid, "password: a password must have 8 to 200 characters.");
const TOO_OFTEN: ErrorRow =
    (ProblemKind::RateLimited, "There have been too many attempts; nothing was done. Try again in 10 s.");
const NO_QUORUM: ErrorRow = (
    ProblemKind::AccountsUnavailable,
    "Accounts are unavailable at the moment; nothing was done. Try again in a moment.",
);

fn member() -> Visitor {
    // `EMAIL` is valid, so the guest is never used.
    EMAIL.parse().map_or(Visitor::GUEST, |email: Email| Visitor::member(email))
}

fn credentials() -> Value {
    json!({"email": EMAIL, "password": "correct horse"})
}

pub(in crate::api) fn sign_up() -> Described {
    Described::new(
        V1,
        "signUp",
        "Sign up",
        "Creates an account and signs in. Guests can buy too. The guest's cart is merged into the account's cart.",
    )
    .takes_body(json_body_of::<Credentials>(&credentials(), "The new account."))
    .answers(201, "The account was created. The response sets the session cookie.", &member())
    .refuses(&[
        BROKEN,
        OTHER_SITE,
        NO_ACCOUNTS,
        (ProblemKind::AccountExists, "An account with this email address already exists."),
        TOO_LARGE,
        UNREADABLE,
        INVALID,
        TOO_OFTEN,
        NO_QUORUM,
    ])
}

pub(in crate::api) fn sign_in() -> Described {
    Described::new(
        V1,
        "signIn",
        "Sign in",
        "The cookie lasts for thirty days. The response to a wrong password does not reveal whether the address has \
         an account. The guest's cart is merged into the account's cart.",
    )
    .takes_body(json_body_of::<Credentials>(&credentials(), "The account."))
    .answers(200, "Signed in. The response sets the session cookie.", &member())
    .refuses(&[BROKEN, WRONG, OTHER_SITE, NO_ACCOUNTS, TOO_LARGE, UNREADABLE, INVALID, TOO_OFTEN, NO_QUORUM])
}

pub(in crate::api) fn show() -> Described {
    Described::new(V1, "session", "Show the visitor", "A guest, or a customer with an account.")
        .answers(200, "The visitor.", &member())
        .refuses(&[BROKEN, TOO_LARGE, UNREADABLE, INVALID, NO_QUORUM])
}

pub(in crate::api) fn sign_out() -> Described {
    Described::new(
        V1,
        "signOut",
        "Sign out",
        "Replaces the session cookie with a guest cookie. Any copies of the old cookie stop working within 30 seconds.",
    )
    .answers(200, "A guest.", &Visitor::GUEST)
    .refuses(&[BROKEN, OTHER_SITE, TOO_LARGE, UNREADABLE, INVALID])
}

pub(in crate::api) fn set_password() -> Described {
    let given = json!({"old": "correct horse", "new": "battery staple"});
    Described::new(V1, "setPassword", "Change the password", "Ends all the account's other sessions within 30 seconds.")
        .takes_body(json_body_of::<NewPassword>(&given, "The current password and the new one."))
        .answers(200, "Changed. The session has a new cookie.", &member())
        .refuses(&[BROKEN, WRONG, OTHER_SITE, NO_ACCOUNTS, TOO_LARGE, UNREADABLE, INVALID, TOO_OFTEN, NO_QUORUM])
}
