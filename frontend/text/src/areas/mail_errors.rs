//! The texts of alarms that tell staff why mails are not sent. Reasons continue a sentence after a colon.

use crate::macros::texts;
use domain::OrderNumber;
use mail::{Cause, SendError, ServerError};

/// Maximum orders that one sentence names.
const MAX_ORDERS: usize = 5;

texts! {
    mail_errors: MailErrorTexts {
        no_server:
            en "No mail server has been set up, so customers aren’t getting any emails.",
            de "Es ist kein Mailserver eingerichtet, daher erhält Ihre Kundschaft keine E-Mails.";
        last_failure(reason):
            en "The last email couldn’t be sent: {reason}.",
            de "Die letzte E-Mail konnte nicht versandt werden: {reason}.";

        all_wait:
            en "Emails are waiting in the outbox, and the shop will keep trying to send them. Save the settings to try again straight away.",
            de "Die E-Mails bleiben im Postausgang, und der Shop versucht weiter, sie zu versenden. Wenn Sie die Einstellungen speichern, versucht er es sofort.";
        some_wait(orders, reason):
            en "Emails about {orders} are delayed, and the shop will try again: {reason}.",
            de "E-Mails zu {orders} verzögern sich, der Shop versucht es erneut: {reason}.";
        and_more(orders, count): en "{orders} and {count} more", de "{orders} und {count} weiteren";
        recipient_limit:
            en "too many emails have been sent to this address in a short time",
            de "An diese Adresse gingen in kurzer Zeit zu viele E-Mails";
        address: en "the recipient’s address can’t be used", de "Die Empfängeradresse ist nicht verwendbar";
        refused(reply):
            en "the mail server rejected the recipient’s address ({reply})",
            de "Der Mailserver weist die Empfängeradresse ab ({reply})";
        deferred(reply):
            en "the mail server isn’t accepting the message at the moment ({reply})",
            de "Der Mailserver nimmt die Nachricht derzeit nicht an ({reply})";
        connection:
            en "the connection to the mail server failed; check the host and port, and that the server supports encryption",
            de "Die Verbindung zum Mailserver ist fehlgeschlagen; prüfen Sie Host und Port und ob der Server Verschlüsselung unterstützt";
        credentials:
            en "the mail server rejected the username or password",
            de "Der Mailserver akzeptiert den Benutzernamen oder das Passwort nicht";
        login_method:
            en "the mail server doesn’t allow this kind of login; ask your provider for an app password",
            de "Der Mailserver erlaubt diese Art der Anmeldung nicht; fragen Sie Ihren Anbieter nach einem App-Passwort";
        login_required:
            en "the mail server requires a login or encryption; enter a username and password, and use port 587 or 465",
            de "Der Mailserver verlangt eine Anmeldung oder Verschlüsselung; tragen Sie Benutzername und Passwort ein, und verwenden Sie Port 587 oder 465";
        sender:
            en "the mail server won’t send from the shop’s email address; use the address that belongs to your email account",
            de "Der Mailserver weist die E-Mail-Adresse des Shops als Absender ab; verwenden Sie die Adresse Ihres E-Mail-Kontos";
        relaying:
            en "the mail server won’t deliver the shop’s emails; check the username and password",
            de "Der Mailserver leitet die E-Mails des Shops nicht weiter; prüfen Sie Benutzername und Passwort";
        limit: en "your email account has reached one of its limits", de "Ihr E-Mail-Konto hat ein Limit erreicht";
        other:
            en "the mail server returned an error; contact your provider if this keeps happening",
            de "Der Mailserver meldet einen Fehler; wenden Sie sich an Ihren Anbieter, wenn das anhält";
    }
}

impl MailErrorTexts {
    /// Returns the reason why a mail was not sent.
    pub fn send_error(self, error: &SendError) -> String {
        match error {
            SendError::Address => self.address().into(),
            SendError::Refused(reply) => self.refused(reply),
            SendError::Deferred(reply) => self.deferred(reply),
            SendError::Server(error) => self.server_error(error),
        }
    }

    /// Returns the reason why the server can't be used.
    pub fn server_error(self, error: &ServerError) -> String {
        let reason = match error.cause {
            Cause::Connection => self.connection(),
            Cause::Credentials => self.credentials(),
            Cause::LoginMethod => self.login_method(),
            Cause::LoginRequired => self.login_required(),
            Cause::Sender => self.sender(),
            Cause::Relaying => self.relaying(),
            Cause::Limit => self.limit(),
            Cause::Other => self.other(),
        };
        format!("{reason} ({})", error.detail)
    }

    /// Returns a sentence about orders whose mails wait for the same reason.
    pub fn deferred_orders(self, mut orders: Vec<OrderNumber>, reason: &str) -> String {
        orders.sort_unstable();
        let numbers: Vec<_> = orders.iter().take(MAX_ORDERS).map(|number| number.short()).collect();
        match orders.len() - numbers.len() {
            0 => self.some_wait(numbers.join(", "), reason),
            more => self.some_wait(self.and_more(numbers.join(", "), more), reason),
        }
    }
}
