//! Writes the shop's mails, which [`Mailer`] sends. `orders/outbox.rs` decides which mails about orders are due.

mod backoff;
mod limits;
mod mailer;
mod order_mail;

pub(crate) use backoff::{Failure, Verdict};
pub(crate) use mailer::ConnectionPermit;
pub use mailer::Mailer;
pub(crate) use order_mail::order_mail;
pub use order_mail::wording;

use crate::orders::lookups::FoundOrder;
use crate::settings::{Setting, ShopSettings};
use askama::Template;
use mail::Letter;
use text::language::Language;
use text::say::Say;
use uuid::Uuid;

/// The content of a mail.
#[derive(Template)]
#[template(path = "mail.html")]
struct Draft {
    language: Language,
    subject: String,
    paragraphs: Vec<String>,
    /// The label and the address of its link.
    link: (&'static str, String),
    signature: String,
}

impl Draft {
    fn new(settings: &ShopSettings, say: &Say, subject: &str, (label, path): (&'static str, &str)) -> Self {
        let signature: Vec<&str> = std::iter::once(settings.name()).chain(settings.contact()).collect();
        Self {
            language: say.language,
            subject: subject.into(),
            paragraphs: Vec::new(),
            link: (label, settings.link(path)),
            signature: signature.join("\n"),
        }
    }

    /// Returns the mail, with a random id.
    fn letter(self, to: &str) -> Letter {
        let (label, link) = &self.link;
        let text = format!("{}\n\n{label}:\n{link}\n\n-- \n{}\n", self.paragraphs.join("\n\n"), self.signature);
        Letter {
            id: Uuid::new_v4().to_string(),
            to: to.into(),
            html: self.to_string(),
            subject: self.subject,
            text,
            pdfs: Vec::new(),
        }
    }
}

/// Returns a mail to the shop itself.
fn test_mail(settings: &ShopSettings, say: &Say) -> Letter {
    Draft::new(settings, say, say.desk().test_subject(), (say.around.shop, "/")).letter(settings.text(Setting::Email))
}

/// Returns the mail with the link for a new password.
fn password_mail(settings: &ShopSettings, say: &Say, to: &str, path: &str) -> Letter {
    let text = say.service();
    let paragraphs = vec![settings.mails().get("password", say.language).unwrap_or(text.reset_text()).into()];
    Draft { paragraphs, ..Draft::new(settings, say, text.reset(), (text.reset(), path)) }.letter(to)
}

/// Returns the mail with the link of an order that a visitor has looked up.
pub(crate) fn order_link_mail(
    settings: &ShopSettings,
    say: &Say,
    found: &FoundOrder,
    subject: &str,
    paragraph: &str,
) -> Letter {
    let subject = format!("{subject}: {}", found.order.number.short());
    let draft =
        Draft::new(settings, say, &subject, (say.service().order_link(), &format!("/orders/{}", found.order.id)));
    Draft { paragraphs: vec![paragraph.into()], ..draft }.letter(&found.mailbox)
}
