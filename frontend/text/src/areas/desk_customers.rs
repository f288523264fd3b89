//! The texts of the desk for correcting the customer of an order, and for mails that did not reach the customer.

use crate::macros::texts;
use domain::correction::{Correction, CustomerPart};
use domain::mail_detail::MailRefusal;

texts! {
    desk_customers: DeskCustomerTexts {
        correct: en "Correct the customer’s details", de "Kundendaten korrigieren";
        correct_email: en "Correct the e-mail address", de "E-Mail-Adresse korrigieren";
        title(number): en "Correct the customer of order {number}", de "Kundendaten der Bestellung {number} korrigieren";
        email_hint:
            en "After a change you can send the order’s mails again.",
            de "Nach einer Änderung können Sie die E-Mails der Bestellung erneut senden.";
        invoice_stays(number):
            en "Invoice {number} keeps its name and address until an administrator uses “Correct the invoice”.",
            de "Die Rechnung {number} behält Namen und Anschrift, bis die Verwaltung „Rechnung berichtigen“ wählt.";
        amounts_stay:
            en "The tax and the price of the delivery stay as they are, also with another address.",
            de "Steuer und Lieferpreis bleiben auch mit einer anderen Adresse, wie sie sind.";
        tax_follows:
            en "The tax follows the delivery address. The price of the delivery stays as it was ordered.",
            de "Die Steuer richtet sich nach der Lieferadresse. Der Lieferpreis bleibt wie bestellt.";
        only_email:
            en "The order is shipped or cancelled, so only its e-mail address can be corrected.",
            de "Die Bestellung ist ausgeliefert oder storniert. Nur die E-Mail-Adresse lässt sich noch korrigieren.";
        too_late:
            en "Nothing can be corrected: the order is shipped or cancelled, or has no customer’s data.",
            de "Es lässt sich nichts korrigieren: Die Bestellung ist ausgeliefert oder storniert oder hat keine Kundendaten.";
        no_delivery:
            en "Country: the shop does not deliver there. Add it to the deliveries in the settings first.",
            de "Land: Dorthin liefert der Laden nicht. Tragen Sie es zuerst in den Einstellungen bei den Lieferungen ein.";
        original: en "As the customer entered it", de "Ursprüngliche Angaben";
        corrected(parts): en "Corrected: {parts}", de "Korrigiert: {parts}";
        name: en "name", de "Name";
        email: en "e-mail address", de "E-Mail-Adresse";
        phone: en "phone", de "Telefon";
        company: en "company or VAT number", de "Firma oder USt-IdNr.";
        address: en "delivery address", de "Lieferadresse";
        billing_address: en "billing address", de "Rechnungsadresse";
        resend: en "Send the mails to the corrected address", de "E-Mails an die korrigierte Adresse senden";
        resend_hint(subjects): en "To be sent: {subjects}.", de "Gesendet wird: {subjects}.";
        unusable_address:
            en "The address can’t be passed to the mail server.",
            de "Die Adresse lässt sich nicht an den Mailserver übergeben.";
        no_mailbox(reply):
            en "There is no such mailbox ({reply}).",
            de "Dieses Postfach gibt es nicht ({reply}).";
        no_domain(reply):
            en "The part after the @ is unknown or takes no mail ({reply}).",
            de "Der Teil nach dem @ ist unbekannt oder nimmt keine Post an ({reply}).";
        mailbox_closed(reply): en "The mailbox is closed ({reply}).", de "Das Postfach ist gesperrt ({reply}).";
        mailbox_full(reply): en "The mailbox is full ({reply}).", de "Das Postfach ist voll ({reply}).";
        other_reply(reply): en "The mail server answered {reply}.", de "Der Mailserver antwortete mit {reply}.";
    }
}

impl DeskCustomerTexts {
    /// Returns the line of a correction in the history of its order.
    pub fn correction(self, correction: &Correction) -> String {
        let name = |part: &CustomerPart| match part {
            CustomerPart::Name => self.name(),
            CustomerPart::Email => self.email(),
            CustomerPart::Phone => self.phone(),
            CustomerPart::Company => self.company(),
            CustomerPart::Address => self.address(),
            CustomerPart::BillingAddress => self.billing_address(),
        };
        self.corrected(correction.parts.iter().map(name).collect::<Vec<_>>().join(", "))
    }

    /// Returns a sentence that says why a mail was refused.
    pub fn refusal(self, refusal: &MailRefusal) -> String {
        let MailRefusal::Reply(code) = refusal else { return self.unusable_address().into() };
        let reply = code.as_str();
        match code.status() {
            Some("1.1" | "1.6") => self.no_mailbox(reply),
            Some("1.2" | "1.10" | "4.4") => self.no_domain(reply),
            Some("2.1") => self.mailbox_closed(reply),
            Some("2.2") => self.mailbox_full(reply),
            _ => self.other_reply(reply),
        }
    }
}
