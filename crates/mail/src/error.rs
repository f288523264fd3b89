//! Why a mail was not sent, and what a negative reply of the server means. Pure.
//!
//! The reply code alone does not say whose fault it is: 550 stands for an unknown mailbox, a forbidden sender and a daily limit,
//! and many servers report all three at `RCPT`. So the stage and the enhanced status code (RFC 3463) decide, and the server's
//! words where those say too little. In doubt a mail waits.

/// The stages of an SMTP session, in their sequence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// The connection, the greeting and TLS.
    Greeting,
    /// `AUTH`.
    Login,
    /// `MAIL`.
    Sender,
    /// `RCPT`.
    Recipient,
    /// `DATA` and the mail itself.
    Content,
}

/// Why a mail was not sent. Replies are given by their codes, such as `550 5.1.1`: the server's own words may repeat the
/// recipient's address.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SendError {
    /// The recipient's address can't be used. A retry does not help.
    #[error("the e-mail address can't be used")]
    Address,
    /// The server refused the recipient with this reply. A retry does not help.
    #[error("the mail server refused the recipient ({0})")]
    Refused(String),
    /// The server does not take this mail now, with this reply. Other mails are not affected.
    #[error("the mail server deferred the mail ({0})")]
    Deferred(String),
    /// The server can't be used now. At [`Stage::Content`], it may have taken the mail all the same.
    #[error(transparent)]
    Server(#[from] ServerError),
}

/// A failure that other mails are likely to have too.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the mail server can't be used: {cause:?} at stage {stage:?} ({detail})")]
pub struct ServerError {
    /// The stage that failed.
    pub stage: Stage,
    /// What has to be put right.
    pub cause: Cause,
    /// The codes of the reply, or the error of the connection.
    pub detail: String,
}

impl ServerError {
    /// The server did not answer in time.
    pub fn timeout(stage: Stage) -> Self {
        Self { stage, cause: Cause::Connection, detail: "timeout".into() }
    }
}

/// The cause of a [`ServerError`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The connection or its encryption failed, or the server is silent.
    Connection,
    /// The user or the password is wrong.
    Credentials,
    /// The account does not allow a login with its ordinary password.
    LoginMethod,
    /// The server demands a login or encryption first.
    LoginRequired,
    /// The sender's address is refused.
    Sender,
    /// The server does not pass mails on for this client.
    Relaying,
    /// A limit of the account is reached, such as the mails of a day.
    Limit,
    /// Any other reply.
    Other,
}

/// Words of replies that name a cause. The first match counts.
const KEYWORDS: [(Cause, &[&str]); 5] = [
    (Cause::LoginRequired, &["authenticat", "starttls"]),
    (Cause::Limit, &["limit", "quota", "too many", "exceeded", "throttl"]),
    (Cause::Relaying, &["relay", "rcpthosts"]),
    (Cause::Sender, &["sender", "sendas", "from address"]),
    (Cause::Other, &["helo", "client host", "spam", "blocked", "blacklist", "blocklist", "policy"]),
];

/// A negative reply.
struct Reply {
    code: u16,
    /// The subject and the detail of the enhanced status code.
    status: Option<(u16, u16)>,
    /// The text in lower case, without addresses, which may contain any word.
    words: String,
}

impl SendError {
    /// Classifies a reply with a code from 400.
    pub(crate) fn from_reply(stage: Stage, code: u16, text: &str) -> Self {
        let reply = Reply::new(code, text);
        let detail = match reply.status {
            Some((subject, detail)) => format!("{code} {}.{subject}.{detail}", code / 100),
            None => code.to_string(),
        };
        match stage {
            Stage::Recipient if reply.defers_recipient() => Self::Deferred(detail),
            Stage::Recipient | Stage::Content if reply.refuses_recipient(stage) => Self::Refused(detail),
            Stage::Content if reply.defers_content() => Self::Deferred(detail),
            _ => ServerError { stage, cause: reply.cause(stage), detail }.into(),
        }
    }
}

impl Reply {
    fn new(code: u16, text: &str) -> Self {
        let first = text.split_whitespace().next().unwrap_or_default();
        let numbers: Option<Vec<u16>> = first.split('.').map(|number| number.parse().ok()).collect();
        let status = match numbers.as_deref() {
            Some(&[4 | 5, subject, detail]) => Some((subject, detail)),
            _ => None,
        };
        let words: Vec<&str> = text.split_whitespace().filter(|word| !word.contains('@')).collect();
        Self { code, status, words: words.join(" ").to_lowercase() }
    }

    /// The cause that the codes or the words name.
    fn named_cause(&self) -> Option<Cause> {
        match (self.code, self.status) {
            // 5.7.30 and 5.7.139 are Microsoft's: logins with a password are turned off.
            (534, _) | (_, Some((7, 9 | 30 | 139))) => Some(Cause::LoginMethod),
            (535, _) => Some(Cause::Credentials),
            (530 | 538, _) => Some(Cause::LoginRequired),
            (_, Some((1, 7 | 8))) => Some(Cause::Sender),
            // Gmail's daily limit.
            (500.., Some((4, 5))) => Some(Cause::Limit),
            _ => KEYWORDS.iter().find(|(_, words)| self.has_any(words)).map(|(cause, _)| *cause),
        }
    }

    fn has_any(&self, words: &[&str]) -> bool {
        words.iter().any(|word| self.words.contains(word))
    }

    fn cause(&self, stage: Stage) -> Cause {
        match (stage, self.named_cause()) {
            (_, Some(cause @ (Cause::LoginMethod | Cause::Limit))) => cause,
            // At these stages a temporary failure says nothing about the settings.
            (Stage::Greeting | Stage::Login | Stage::Sender, _) if self.code < 500 => Cause::Other,
            (Stage::Login, _) if !matches!(self.code, 530 | 538) => Cause::Credentials,
            (Stage::Sender, None) => Cause::Sender,
            (_, cause) => cause.unwrap_or(Cause::Other),
        }
    }

    /// Whether the recipient may get the mail later: the mailbox is full or busy, or the server uses greylisting.
    fn defers_recipient(&self) -> bool {
        match (self.code, self.status) {
            (450..=452, Some((1, 1..=3) | (2, 1 | 2))) | (550 | 552, Some((2, 2))) => true,
            (450..=452 | 552, _) => self.named_cause().is_none(),
            _ => false,
        }
    }

    fn refuses_recipient(&self, stage: Stage) -> bool {
        match (self.code, self.status) {
            // No such mailbox or domain, a malformed address, or a disabled mailbox.
            (500.., Some((1, 1..=4 | 6 | 10) | (2, 1))) => !self.has_any(&["sender address"]),
            // These codes leave open what is wrong, so they count only in the answer to the recipient's address.
            (500 | 501 | 504 | 550 | 551 | 553 | 555 | 556, None | Some((0 | 1, 0) | (4, 4) | (5, 0 | 2 | 4))) => {
                stage == Stage::Recipient && self.named_cause().is_none()
            }
            _ => false,
        }
    }

    /// Whether the reply is about this mail alone, such as its size or its format.
    fn defers_content(&self) -> bool {
        match (self.code, self.status) {
            (_, Some((2, 3) | (3, 4) | (6, _))) => true,
            (450 | 550 | 552 | 554, _) => self.named_cause().is_none(),
            _ => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    fn classify(stage: Stage, reply: &str) -> SendError {
        SendError::from_reply(stage, reply[..3].parse().expect("a code"), &reply[4..])
    }

    #[test]
    fn a_refused_recipient_is_final() {
        for reply in [
            "550 no such user",
            "550 no mailbox <relay-sender@example.org>",
            "550 5.1.1 <a@example.org>: Recipient address rejected: User unknown in relay recipient table",
            "550 5.2.1 account disabled",
            "501 5.1.3 bad address",
            "501 the address needs a domain",
            "504 5.5.2 <ada@gmail>: Recipient address rejected: need fully-qualified address",
            "553 5.1.3 not a valid address",
            "553 mailbox name not allowed",
            "556 5.1.10 the domain takes no mail",
        ] {
            assert_matches!(classify(Stage::Recipient, reply), SendError::Refused(_), "{reply}");
        }
        assert_eq!(classify(Stage::Content, "550 5.1.1 a@example.org unknown"), SendError::Refused("550 5.1.1".into()));
    }

    #[test]
    fn a_fault_of_the_account_or_the_server_is_named_and_not_final() {
        for (stage, reply, cause) in [
            (Stage::Greeting, "554 no service", Cause::Other),
            (Stage::Login, "535 5.7.8 authentication failed", Cause::Credentials),
            (Stage::Login, "550 authentication failed", Cause::Credentials),
            (Stage::Login, "534 5.7.9 use a password for applications", Cause::LoginMethod),
            (Stage::Login, "550 5.7.30 no basic authentication", Cause::LoginMethod),
            (Stage::Login, "454 4.7.0 temporary authentication failure", Cause::Other),
            (Stage::Sender, "530 5.7.0 no", Cause::LoginRequired),
            (Stage::Sender, "550 no", Cause::Sender),
            (Stage::Sender, "501 5.1.7 bad address", Cause::Sender),
            (Stage::Sender, "550 5.4.5 enough for today", Cause::Limit),
            (Stage::Recipient, "550 authentication required", Cause::LoginRequired),
            (Stage::Recipient, "553 5.7.1 <s@example.org>: Sender address rejected: not owned", Cause::Sender),
            (Stage::Recipient, "504 5.5.2 <s@shop>: Sender address rejected: need a domain", Cause::Sender),
            (Stage::Recipient, "550 Sender verify failed", Cause::Sender),
            (Stage::Recipient, "550 5.1.8 access denied", Cause::Sender),
            (Stage::Recipient, "504 5.5.2 <shop>: Helo command rejected", Cause::Other),
            (Stage::Recipient, "550 relay not permitted", Cause::Relaying),
            (Stage::Recipient, "554 5.7.1 <a@example.org>: Relay access denied", Cause::Relaying),
            (Stage::Recipient, "550 5.7.1 no", Cause::Other),
            (Stage::Recipient, "550 5.4.5 enough for today", Cause::Limit),
            (Stage::Recipient, "450 mail send limit exceeded", Cause::Limit),
            (Stage::Recipient, "421 4.3.2 closing", Cause::Other),
            (Stage::Content, "554 5.2.0 SubmissionQuotaExceededException", Cause::Limit),
            (Stage::Content, "554 5.2.252 SendAsDenied", Cause::Sender),
            (Stage::Content, "432 4.3.2 concurrent connections limit exceeded", Cause::Limit),
        ] {
            let error = classify(stage, reply);
            assert_matches!(&error, SendError::Server(server) if server.cause == cause, "{reply}: {error}");
        }
    }

    #[test]
    fn a_busy_mailbox_or_refused_content_defers_only_its_mail() {
        for (stage, reply) in [
            (Stage::Recipient, "450 4.2.0 greylisted"),
            (Stage::Recipient, "451 try later"),
            (Stage::Recipient, "452 4.2.2 over quota"),
            (Stage::Recipient, "552 5.2.2 over quota"),
            (Stage::Content, "552 5.3.4 size limit exceeded"),
            (Stage::Content, "554 transaction failed"),
        ] {
            assert_matches!(classify(stage, reply), SendError::Deferred(_), "{reply}");
        }
    }
}
