//! The texts of the desk for correcting the customer of an order, and for mails that did not reach the customer.

use crate::macros::texts;
use domain::customer_edit::{CustomerEdit, CustomerPart};
use domain::mail_detail::MailRefusal;

texts! {
    desk_customers: DeskCustomerTexts {
        correct: en "Edit customer details", de "Kundendaten bearbeiten";
        correct_email: en "Edit email address", de "E-Mail-Adresse bearbeiten";
        title(number):
            en "Edit customer details for order {number}",
            de "Kundendaten der Bestellung {number} bearbeiten";
        email_hint:
            en "If you change this, the order’s emails are sent again with a new link, and the old link stops working.",
            de "Nach einer Änderung werden die E-Mails zur Bestellung mit einem neuen Link noch einmal gesendet. Der alte Link gilt dann nicht mehr.";
        card_was_mailed:
            en "This order has a gift card. If its email went to someone else, block and replace the card.",
            de "Zu dieser Bestellung gehört ein Gutschein. Falls die E-Mail damit an jemand anderen ging, sperren und ersetzen Sie ihn.";
        invoice_stays(number):
            en "The name and address on invoice {number} won’t change until an administrator uses “Correct the invoice”.",
            de "Name und Anschrift auf der Rechnung {number} ändern sich erst, wenn ein Administrator „Rechnung korrigieren“ wählt.";
        amounts_stay:
            en "The tax and the delivery charge stay the same, even if you change the address.",
            de "Steuer und Versandkosten bleiben gleich, auch wenn Sie die Adresse ändern.";
        tax_follows:
            en "The tax depends on the delivery address. The delivery charge stays the same.",
            de "Die Steuer richtet sich nach der Lieferadresse. Die Versandkosten bleiben gleich.";
        only_email:
            en "This order has been shipped or cancelled, so you can only change the email address.",
            de "Die Bestellung ist ausgeliefert oder storniert. Nur die E-Mail-Adresse lässt sich noch korrigieren.";
        too_late:
            en "This order has no customer details that could be edited.",
            de "Zu dieser Bestellung gibt es keine Kundendaten, die sich ändern ließen.";
        no_delivery:
            en "Country: you don’t deliver to this country. Add it under “Delivery” in the settings first.",
            de "Land: In dieses Land liefern Sie nicht. Fügen Sie es zuerst in den Einstellungen unter „Versand“ hinzu.";
        original: en "Originally entered by the customer", de "Ursprüngliche Angaben";
        corrected(parts): en "Corrected: {parts}", de "Korrigiert: {parts}";
        name: en "name", de "Name";
        email: en "email address", de "E-Mail-Adresse";
        phone: en "phone", de "Telefon";
        company: en "company or VAT number", de "Firma oder USt-IdNr.";
        address: en "delivery address", de "Lieferadresse";
        billing_address: en "billing address", de "Rechnungsadresse";
        resend: en "Resend emails to the corrected address", de "E-Mails an die korrigierte Adresse senden";
        resend_hint(subjects): en "To be sent: {subjects}.", de "Gesendet wird: {subjects}.";
        unusable_address:
            en "This address can’t be used to send email.",
            de "An diese Adresse lassen sich keine E-Mails senden.";
        no_mailbox(reply): en "This mailbox doesn’t exist ({reply}).", de "Dieses Postfach gibt es nicht ({reply}).";
        no_domain(reply):
            en "The domain (the part after the @) is unknown or doesn’t accept email ({reply}).",
            de "Die Domain (der Teil nach dem @) ist unbekannt oder nimmt keine E-Mails an ({reply}).";
        mailbox_closed(reply): en "The mailbox has been disabled ({reply}).", de "Das Postfach ist gesperrt ({reply}).";
        mailbox_full(reply): en "The mailbox is full ({reply}).", de "Das Postfach ist voll ({reply}).";
        other_reply(reply): en "The mail server replied with {reply}.", de "Der Mailserver antwortete mit {reply}.";
    }
}

impl DeskCustomerTexts {
    /// Returns the line of a correction in the history of its order.
    pub fn customer_edit(self, edit: &CustomerEdit) -> String {
        let name = |part: &CustomerPart| match part {
            CustomerPart::Name => self.name(),
            CustomerPart::Email => self.email(),
            CustomerPart::Phone => self.phone(),
            CustomerPart::Company => self.company(),
            CustomerPart::Address => self.address(),
            CustomerPart::BillingAddress => self.billing_address(),
        };
        self.corrected(edit.parts.iter().map(name).collect::<Vec<_>>().join(", "))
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
