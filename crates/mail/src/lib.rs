//! Sends a mail through an SMTP server. Callers write the texts, and retry.

use lettre::message::header::{ContentTransferEncoding, ContentType};
use lettre::message::{Attachment, Mailbox, MultiPart, SinglePart};
use lettre::transport::smtp::authentication::Credentials;
use lettre::transport::smtp::extension::ClientId;
use lettre::{Address, AsyncSmtpTransport, AsyncTransport as _, Message, Tokio1Executor};
use std::net::IpAddr;
use std::str::FromStr;
use std::time::Duration;

/// Timeout of one mail, with its connection.
const TIMEOUT: Duration = Duration::from_secs(30);
/// The port at which TLS starts before SMTP (RFC 8314). At all others, STARTTLS is required.
const IMPLICIT_TLS_PORT: u16 = 465;
const SUBMISSION_PORT: u16 = 587;

/// The host and port of an SMTP server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Server {
    host: String,
    port: u16,
}

impl FromStr for Server {
    type Err = ();
    fn from_str(text: &str) -> Result<Self, ()> {
        let (host, port) = match text.rsplit_once(':') {
            Some((host, port)) => (host, port.parse().map_err(drop)?),
            None => (text, SUBMISSION_PORT),
        };
        let is_host =
            !host.is_empty() && host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-_".contains(&byte));
        if is_host && port > 0 { Ok(Self { host: host.to_owned(), port }) } else { Err(()) }
    }
}

/// Whether mail can be sent from or to this address.
pub fn is_address(text: &str) -> bool {
    text.parse::<Address>().is_ok()
}

/// A sender with its server.
pub struct Sender<'a> {
    /// The server. Only one on this machine is used without encryption.
    pub server: Server,
    /// The user name at the server; empty if it needs none.
    pub user: &'a str,
    /// The user's password.
    pub password: &'a str,
    /// The sender's name.
    pub name: &'a str,
    /// The sender's address.
    pub address: &'a str,
}

/// A mail.
pub struct Letter {
    /// The first part of the Message-ID. A repeated mail has the same one, so that mail programs can drop it.
    pub id: String,
    /// The recipient's address.
    pub to: String,
    /// The subject.
    pub subject: String,
    /// The content as plain text.
    pub text: String,
    /// The same content as HTML.
    pub html: String,
    /// The name and the content of each attached PDF file.
    pub pdfs: Vec<(String, Vec<u8>)>,
}

/// Why a mail was not sent. No variant has the server's own words, because they may repeat the recipient's address.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SendError {
    /// An address can't be used. A retry does not help.
    #[error("the e-mail address can't be used")]
    Address,
    /// The server refused this mail, with this reply code. A retry does not help.
    #[error("the mail server refused the mail with code {0}")]
    Refused(u16),
    /// The server asked for a later attempt, with this reply code.
    #[error("the mail server deferred the mail with code {0}")]
    Deferred(u16),
    /// The server can't be used. It may have taken the mail all the same.
    #[error("the mail server can't be used: {0}")]
    Server(String),
}

impl From<lettre::transport::smtp::Error> for SendError {
    fn from(error: lettre::transport::smtp::Error) -> Self {
        match error.status().map(u16::from) {
            Some(code @ (501 | 550..=556)) => Self::Refused(code),
            Some(code @ 450..=452) => Self::Deferred(code),
            Some(code @ 530..=538) => Self::Server(format!("it does not accept the user and password (code {code})")),
            Some(code) => Self::Server(format!("it answers with code {code}")),
            None => Self::Server(error.to_string()),
        }
    }
}

impl Sender<'_> {
    /// Sends a mail.
    ///
    /// # Errors
    /// [`SendError`] says whether a retry can help.
    pub async fn send(&self, letter: Letter) -> Result<(), SendError> {
        let from: Address = self.address.parse().map_err(|_| SendError::Address)?;
        let (transport, is_ascii) = (self.transport(from.domain())?, letter.to.is_ascii());
        let message = self.message(from, letter).ok_or(SendError::Address)?;
        match tokio::time::timeout(TIMEOUT, transport.send(message)).await {
            // The server lacks SMTPUTF8.
            Ok(Err(error)) if error.is_client() && !is_ascii => Err(SendError::Address),
            Ok(sent) => Ok(sent.map(drop)?),
            Err(_) => Err(SendError::Server("it does not answer in time".into())),
        }
    }

    fn transport(&self, domain: &str) -> Result<AsyncSmtpTransport<Tokio1Executor>, SendError> {
        type Transport = AsyncSmtpTransport<Tokio1Executor>;
        let Server { host, port } = &self.server;
        let builder = if *port == IMPLICIT_TLS_PORT {
            Transport::relay(host)?
        } else if host == "localhost" || host.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback()) {
            Transport::builder_dangerous(host)
        } else {
            Transport::starttls_relay(host)?
        };
        let builder = builder.port(*port).hello_name(ClientId::Domain(domain.to_owned()));
        Ok(match self.user {
            "" => builder.build(),
            user => builder.credentials(Credentials::new(user.into(), self.password.into())).build(),
        })
    }

    fn message(&self, from: Address, Letter { id, to, subject, text, html, pdfs }: Letter) -> Option<Message> {
        let part = |kind, body: String| {
            SinglePart::builder().header(kind).header(ContentTransferEncoding::QuotedPrintable).body(body)
        };
        let mut body = MultiPart::alternative()
            .singlepart(part(ContentType::TEXT_PLAIN, text))
            .singlepart(part(ContentType::TEXT_HTML, html));
        if !pdfs.is_empty() {
            body = MultiPart::mixed().multipart(body);
        }
        for (name, content) in pdfs {
            let file = Attachment::new(name).body(content, ContentType::parse("application/pdf").ok()?);
            body = body.singlepart(file);
        }
        let one_line = |text: &str| text.replace(char::is_control, " ");
        Message::builder()
            .message_id(Some(format!("<{id}@{}>", from.domain())))
            .from(Mailbox::new(Some(one_line(self.name)), from))
            .to(Mailbox::new(None, to.parse().ok()?))
            .subject(one_line(&subject))
            .multipart(body)
            .ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_is_a_host_with_an_optional_port() {
        assert_eq!("mail.example".parse(), Ok(Server { host: "mail.example".into(), port: 587 }));
        for wrong in ["", ":25", "mail.example:", "mail.example:0", "smtp://mail.example:25", "mail example"] {
            assert_eq!(wrong.parse::<Server>(), Err(()), "{wrong}");
        }
    }

    #[test]
    fn no_text_adds_a_header() {
        let (server, name) = ("localhost".parse().expect("a server"), "Bücher, \"alt\"\r\nBcc: eve@example.org");
        let sender = Sender { server, user: "", password: "", name, address: "shop@example.org" };
        let letter = Letter {
            id: "1".into(),
            to: "ada@example.org".into(),
            subject: name.into(),
            text: String::new(),
            html: String::new(),
            pdfs: Vec::new(),
        };
        let message = sender.message(sender.address.parse().expect("an address"), letter).expect("a message");
        let text = String::from_utf8(message.formatted()).expect("text");
        assert!(!text.contains("\nBcc") && text.contains("Message-ID: <1@example.org>"), "{text}");
    }
}
