//! "Ask us to find it": mails a customer's request for a book to the shop. Nothing is stored, and the customer gets no mail, because
//! a visitor can type any address.

use super::typed_text::with_defused_links;
use super::{Draft, Mailer};
use domain::account::Email;
use mail::Letter;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serve::clock;
use session::rate_limiter::Address;
use settings::{Setting, ShopSettings};
use text::Link;

#[derive(Debug)]
pub struct BookRequest {
    /// What the customer knows about the book.
    pub book: String,
    /// May be empty.
    pub name: String,
    pub email: Email,
}

/// Why the shop did not get a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BookRequestError {
    RateLimited,
    NotSent,
}

impl BookRequest {
    /// Maximum characters of the book, and of the name.
    pub const MAX_TEXT: usize = 600;

    /// Whether the shop can receive requests.
    pub fn is_offered(settings: &ShopSettings) -> bool {
        settings.sender().is_some() && !settings.text(Setting::Email).is_empty()
    }

    fn letter(&self, settings: &ShopSettings) -> Letter {
        let texts = settings.language().texts();
        let words = texts.shop_mails();
        let (book, name) = (with_defused_links(&self.book), with_defused_links(&self.name));
        let facts = [
            (words.requested_book(), &*book),
            (texts.checkout().name(), &name),
            (texts.accounts().email(), self.email.as_str()),
        ];
        let facts = facts.into_iter().filter(|(_, value)| !value.is_empty());
        let facts: Vec<String> = facts.map(|(label, value)| format!("{label}: {value}")).collect();
        let (mailbox, domain) = self.email.as_str().rsplit_once('@').unwrap_or_default();
        let [mailbox, domain] = [mailbox, domain].map(|part| utf8_percent_encode(part, NON_ALPHANUMERIC));
        let draft = Draft {
            paragraphs: vec![words.book_request_text().into(), facts.join("\n")],
            link: Link::new(format!("mailto:{mailbox}@{domain}").replace("%2E", "."), words.reply()),
            ..Draft::new(settings, texts, &words.book_request_subject(format!("{book:.80}")), Link::new("/", ""))
        };
        // Mail programs drop the second mail of a form that was sent twice, because it has the same id.
        let id = blake3::hash(format!("{} {facts:?}", settings.today()).as_bytes()).to_hex()[..32].to_owned();
        Letter { id, reply_to: Some(self.email.as_str().into()), ..draft.letter(settings.text(Setting::Email)) }
    }
}

impl Mailer {
    /// Sends a request while the customer waits, so that the page can say whether the shop has it.
    pub async fn send_book_request(
        &self,
        request: &BookRequest,
        settings: &ShopSettings,
        from: Address,
    ) -> Result<(), BookRequestError> {
        if !BookRequest::is_offered(settings) || self.is_paused() {
            return Err(BookRequestError::NotSent);
        }
        self.limits.take_book_request(from, clock::steady_ms()).map_err(|_| BookRequestError::RateLimited)?;
        self.send(request.letter(settings)).await.map_err(|_| BookRequestError::NotSent)
    }
}
