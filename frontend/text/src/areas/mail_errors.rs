//! The texts of alarms that tell staff why mails are not sent. Reasons continue a sentence after a colon.

use crate::macros::texts;
use domain::OrderNumber;
use mail::{Cause, SendError, ServerError};

/// Maximum orders that one sentence names.
const MAX_ORDERS: usize = 5;

texts! {
    mail_errors: MailErrorTexts {
        no_server:
            en "No mail server is set: customers get no mail.",
            de "Kein Mailserver ist eingerichtet: Die Kundschaft erhält keine E-Mails.";
        last_failure(reason): en "The last mail was not sent: {reason}.", de "Die letzte E-Mail wurde nicht versandt: {reason}.";

        all_wait:
            en "Mails wait in the outbox and are tried again. Saving the settings tries them at once.",
            de "E-Mails warten im Postausgang und werden erneut versucht. Das Speichern der Einstellungen versucht es sofort.";
        some_wait(orders, reason):
            en "Mail for {orders} waits and is tried again: {reason}.",
            de "Post zu {orders} wartet und wird erneut versucht: {reason}.";
        and_more(orders, count): en "{orders} and {count} more", de "{orders} und {count} weiteren";
        recipient_limit:
            en "the address has got many mails in a short time",
            de "Die Adresse hat in kurzer Zeit viele E-Mails erhalten";
        address: en "the recipient’s address can’t be used", de "Die Empfängeradresse ist nicht verwendbar";
        refused(reply):
            en "the mail server refuses the recipient ({reply})",
            de "Der Mailserver weist die Empfängeradresse ab ({reply})";
        deferred(reply):
            en "the mail server does not take it now ({reply})",
            de "Der Mailserver nimmt sie derzeit nicht an ({reply})";
        connection:
            en "the connection to the mail server failed; check its host and port, and that it offers encryption",
            de "Die Verbindung zum Mailserver ist gescheitert; prüfen Sie Host und Port, und ob er Verschlüsselung anbietet";
        credentials:
            en "the mail server does not accept the user and password",
            de "Der Mailserver nimmt Benutzername und Passwort nicht an";
        login_method:
            en "the mail server does not allow this kind of login; ask your provider for an application password",
            de "Der Mailserver erlaubt diese Art der Anmeldung nicht; fragen Sie Ihren Anbieter nach einem App-Passwort";
        login_required:
            en "the mail server requires a login or encryption; enter a user and password, and use port 587 or 465",
            de "Der Mailserver verlangt eine Anmeldung oder Verschlüsselung; tragen Sie Benutzername und Passwort ein, mit Port 587 oder 465";
        sender:
            en "the mail server refuses the shop’s e-mail address as the sender; use the address of your account there",
            de "Der Mailserver weist die E-Mail-Adresse des Ladens als Absender ab; verwenden Sie die Adresse Ihres dortigen Kontos";
        relaying:
            en "the mail server does not pass on the shop’s mails; check the user and password",
            de "Der Mailserver leitet die E-Mails des Ladens nicht weiter; prüfen Sie Benutzername und Passwort";
        limit:
            en "a limit of the account at the mail server is reached",
            de "Ein Limit des Kontos am Mailserver ist erreicht";
        other:
            en "the mail server answers with an error; ask your provider if it lasts",
            de "Der Mailserver antwortet mit einem Fehler; fragen Sie Ihren Anbieter, wenn das anhält";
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
