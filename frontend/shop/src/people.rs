//! Customers and staff: their details, accounts and sessions.

pub mod accounts;
pub mod customers;
pub mod staff_sessions;
pub mod subscribers;

pub struct PeopleServices {
    pub accounts: accounts::Accounts,
    pub staff: staff_sessions::StaffSessions,
    pub subscribers: subscribers::Subscribers,
    /// Signs the sessions and forms of visitors.
    pub signer: session::Signer,
    /// The rate limit for new lists, carts and accounts of guests.
    pub newcomers: session::rate_limiter::RateLimiter,
}
