//! The texts that tell staff why mails are not sent.

use crate::pairs::texts;
use crate::say::Say;
use domain::OrderNumber;
use mail::{Cause, SendError, ServerError};

/// Maximum orders that one sentence names.
const MAX_ORDERS: usize = 5;

texts! {
    /// The texts about unsent mails in one language. Reasons continue a sentence after a colon.
    MailText {
        all_wait: "Mails wait in the outbox and are tried again. Saving the settings tries them at once.",
            "E-Mails warten im Postausgang und werden erneut versucht. Das Speichern der Einstellungen versucht es sofort.";
        some_wait(orders, reason): "Mail for {orders} waits and is tried again: {reason}.",
            "Post zu {orders} wartet und wird erneut versucht: {reason}.";
        and_more(orders, count): "{orders} and {count} more", "{orders} und {count} weiteren";
        recipient_limit: "the address has got many mails in a short time",
            "Die Adresse hat in kurzer Zeit viele E-Mails erhalten";
        address: "the recipient’s address can’t be used", "Die Empfängeradresse ist nicht verwendbar";
        refused(reply): "the mail server refuses the recipient ({reply})",
            "Der Mailserver weist die Empfängeradresse ab ({reply})";
        deferred(reply): "the mail server does not take it now ({reply})",
            "Der Mailserver nimmt sie derzeit nicht an ({reply})";
        connection: "the connection to the mail server failed; check its host and port",
            "Die Verbindung zum Mailserver ist gescheitert; prüfen Sie Host und Port";
        credentials: "the mail server does not accept the user and password",
            "Der Mailserver nimmt Benutzername und Passwort nicht an";
        login_method: "the mail server does not allow this kind of login; ask your provider for an application password",
            "Der Mailserver erlaubt diese Art der Anmeldung nicht; fragen Sie Ihren Anbieter nach einem App-Passwort";
        login_required: "the mail server requires a login or encryption; enter a user and password, and use port 587 or 465",
            "Der Mailserver verlangt eine Anmeldung oder Verschlüsselung; tragen Sie Benutzername und Passwort ein, mit Port 587 oder 465";
        sender: "the mail server refuses the shop’s e-mail address as the sender; use the address of your account there",
            "Der Mailserver weist die E-Mail-Adresse des Ladens als Absender ab; verwenden Sie die Adresse Ihres dortigen Kontos";
        relaying: "the mail server does not pass on the shop’s mails; check the user and password",
            "Der Mailserver leitet die E-Mails des Ladens nicht weiter; prüfen Sie Benutzername und Passwort";
        limit: "a limit of the account at the mail server is reached",
            "Ein Limit des Kontos am Mailserver ist erreicht";
        other: "the mail server answers with an error; ask your provider if it lasts",
            "Der Mailserver antwortet mit einem Fehler; fragen Sie Ihren Anbieter, wenn das anhält";
    }
}

impl Say {
    /// The texts about unsent mails.
    pub const fn mails(&self) -> MailText {
        MailText(self.language)
    }
}

impl MailText {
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
