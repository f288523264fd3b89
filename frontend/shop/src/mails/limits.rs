//! Limits the mails that visitors can make the shop send to one mailbox.
//!
//! Mails about orders and mails with a requested link are counted apart. Otherwise a flood of orders in somebody's name would keep
//! that person from resetting a password.

use crate::people::accounts::comparison_form;
use domain::account::Email;
use domain::event::Mail;
use order_rules::tasks::Task;
use session::rate_limiter::{Address, GuessLimiter, RateLimited, RateLimiter};
use std::time::Duration;

/// Rate limit of mails about orders to one mailbox: burst, and interval of one more mail.
const ORDER_MAILS: (u32, Duration) = (30, Duration::from_mins(5));
/// Rate limit of mails to the shop itself. A flood of orders must not use up its account at the mail server.
const SHOP_MAILS: (u32, Duration) = (100, Duration::from_mins(1));
/// Rate limit of links that one network address asks for.
const LINKS_PER_ADDRESS: (u32, Duration) = (60, Duration::from_secs(30));
/// Rate limit of links that one network address asks for to one mailbox.
const LINKS_PER_MAILBOX_AND_ADDRESS: (u32, Duration) = (5, Duration::from_mins(10));
/// Rate limit of links to one mailbox.
const LINKS_PER_MAILBOX: (u32, Duration) = (10, Duration::from_mins(10));
/// Rate limits of requests for books: from one network address, and in all. They are not counted with the shop's mails about orders.
const BOOK_REQUESTS_PER_ADDRESS: (u32, Duration) = (10, Duration::from_mins(30));
const BOOK_REQUESTS: (u32, Duration) = (60, Duration::from_mins(10));
/// Rate limits of sign-ups for the newsletter without an order: from one network address, and in all.
const SIGN_UPS_PER_ADDRESS: (u32, Duration) = (30, Duration::from_mins(10));
const SIGN_UPS: (u32, Duration) = (150, Duration::from_mins(10));
/// Rate limit of the mails that ask one mailbox to confirm the newsletter.
const SIGN_UPS_PER_MAILBOX: (u32, Duration) = (2, Duration::from_hours(24));

/// The limits of one frontend.
pub(crate) struct RecipientLimits {
    order_mails: RateLimiter,
    shop_mails: RateLimiter,
    links: GuessLimiter,
    book_requests_per_address: RateLimiter,
    book_requests: RateLimiter,
    sign_ups_per_address: RateLimiter,
    sign_ups: RateLimiter,
    sign_ups_per_mailbox: RateLimiter,
}

impl Default for RecipientLimits {
    fn default() -> Self {
        Self {
            order_mails: RateLimiter::new(ORDER_MAILS.0, ORDER_MAILS.1),
            shop_mails: RateLimiter::new(SHOP_MAILS.0, SHOP_MAILS.1),
            links: GuessLimiter::new(LINKS_PER_ADDRESS, LINKS_PER_MAILBOX_AND_ADDRESS, LINKS_PER_MAILBOX),
            book_requests_per_address: RateLimiter::new(BOOK_REQUESTS_PER_ADDRESS.0, BOOK_REQUESTS_PER_ADDRESS.1),
            book_requests: RateLimiter::new(BOOK_REQUESTS.0, BOOK_REQUESTS.1),
            sign_ups_per_address: RateLimiter::new(SIGN_UPS_PER_ADDRESS.0, SIGN_UPS_PER_ADDRESS.1),
            sign_ups: RateLimiter::new(SIGN_UPS.0, SIGN_UPS.1),
            sign_ups_per_mailbox: RateLimiter::new(SIGN_UPS_PER_MAILBOX.0, SIGN_UPS_PER_MAILBOX.1),
        }
    }
}

impl RecipientLimits {
    /// Counts a mail about an order.
    pub(crate) fn take_order_mail(&self, to: &Email, task: Task, steady_ms: u64) -> Result<(), RateLimited> {
        self.limiter(task).map_or(Ok(()), |limiter| limiter.take(&mailbox(to), steady_ms))
    }

    /// Takes back the count of a mail that was not sent.
    pub(crate) fn give_back_order_mail(&self, to: &Email, task: Task) {
        if let Some(limiter) = self.limiter(task) {
            limiter.give_back(&mailbox(to));
        }
    }

    fn limiter(&self, task: Task) -> Option<&RateLimiter> {
        match task {
            Task::Mail(mail) if is_counted(mail) => Some(&self.order_mails),
            Task::ShopMail(_) => Some(&self.shop_mails),
            _ => None,
        }
    }

    pub(crate) fn take_book_request(&self, from: Address, steady_ms: u64) -> Result<(), RateLimited> {
        self.book_requests_per_address.take_from(from, &from, steady_ms)?;
        self.book_requests.take(&(), steady_ms)
    }

    /// Counts a sign-up for the newsletter that comes without an order.
    pub(crate) fn take_sign_up(&self, from: Address, steady_ms: u64) -> Result<(), RateLimited> {
        self.sign_ups_per_address.take_from(from, &from, steady_ms)?;
        self.sign_ups.take(&(), steady_ms)
    }

    pub(crate) fn take_consent_mail(&self, to: &Email, steady_ms: u64) -> Result<(), RateLimited> {
        self.sign_ups_per_mailbox.take(&mailbox(to), steady_ms)
    }

    /// Counts a request for a link. Callers count it whether or not there is a link to send, so that the limit reveals nothing.
    pub(crate) fn take_link(&self, to: &Email, from: Address, steady_ms: u64) -> Result<(), RateLimited> {
        self.links.take(&mailbox(to), from, steady_ms)
    }
}

/// Whether a visitor can cause this mail without any step of staff.
const fn is_counted(mail: Mail) -> bool {
    match mail {
        Mail::Received | Mail::Changed(_) | Mail::Cancelled | Mail::Lapsed | Mail::Withdrawn(_) => true,
        Mail::Arrived
        | Mail::Postponed(_)
        | Mail::Unobtainable(_)
        | Mail::Ready
        | Mail::Sent
        | Mail::Paid(_)
        | Mail::Reversed(_)
        | Mail::Refunded(_)
        | Mail::Document(_)
        | Mail::Reissue(_)
        | Mail::Removed(_)
        | Mail::Tracking(_)
        | Mail::GiftCard(_)
        | Mail::Reminder
        | Mail::Uncollected => false,
    }
}

/// Returns an address without what many providers ignore: dots in the name, and everything after a `+`.
pub(crate) fn mailbox(email: &Email) -> String {
    let address = comparison_form(email);
    let (name, domain) = address.split_once('@').unwrap_or_default();
    let name = name.split('+').next().unwrap_or_default().replace('.', "");
    format!("{name}@{domain}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::net::IpAddr;

    fn email(text: &str) -> Email {
        text.parse().expect("an address")
    }

    #[test]
    fn all_spellings_of_a_mailbox_share_a_limit_that_spares_mails_of_staff() {
        let limits = RecipientLimits::default();
        let take = |to: &str, mail, steady_ms| limits.take_order_mail(&email(to), Task::Mail(mail), steady_ms).is_ok();
        assert_eq!((0..100).filter(|nth| take(&format!("A.da+{nth}@example.org"), Mail::Received, 0)).count(), 30);
        assert!(!take("ada@example.org", Mail::Cancelled, 0));
        assert!(take("ada@example.org", Mail::Sent, 0));
        assert!(take("bob@example.org", Mail::Received, 0));
        assert!(take("ada@example.org", Mail::Received, 5 * 60_000));
    }

    #[test]
    fn one_stranger_does_not_use_up_the_links_of_a_mailbox() {
        let limits = RecipientLimits::default();
        let ada = email("ada@example.org");
        let links = |from: u8| {
            (0..20).filter(|_| limits.take_link(&ada, Address::Own(IpAddr::from([192, 0, 2, from])), 0).is_ok()).count()
        };
        assert_eq!([1, 2, 3].map(links), [5, 5, 0]);
    }
}
