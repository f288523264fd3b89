//! The texts of corrected invoices, credited amounts and cancelled lines.

use crate::macros::texts;

texts! {
    amendments: AmendmentTexts {
        reversal: en "Cancellation invoice", de "Stornorechnung";
        reverses(number, date):
            en "This cancels invoice {number} of {date}. A new invoice replaces it.",
            de "Dies storniert die Rechnung {number} vom {date}. Eine neue Rechnung ersetzt sie.";
        reverses_all(number, date):
            en "This cancels invoice {number} of {date} with its credit notes. A new invoice replaces it.",
            de "Dies storniert die Rechnung {number} vom {date} samt ihren Korrekturen. Eine neue Rechnung ersetzt sie.";
        replaces(number, date):
            en "This replaces invoice {number} of {date}.",
            de "Diese Rechnung ersetzt die Rechnung {number} vom {date}.";
        replaced(title): en "{title} (replaced)", de "{title} (ersetzt)";
        discount(title): en "Price reduction: {title}", de "Preisnachlass: {title}";
        discount_ends(title):
            en "Earlier price reduction taken back: {title}",
            de "Früherer Preisnachlass zurückgenommen: {title}";
        credit_undone: en "Credit taken back", de "Nachlass zurückgenommen";
        reissue_subject: en "Your corrected invoice", de "Ihre berichtigte Rechnung";
        reissue_text:
            en "We have cancelled the invoice for your order and written a new one. What you have paid counts for the new one.",
            de "wir haben die Rechnung zu Ihrer Bestellung storniert und neu ausgestellt. Was Sie bezahlt haben, gilt für die neue.";
        not_found_text(copies):
            en "We are sorry: we can’t find {copies} in the shop.",
            de "Es tut uns leid: Wir können {copies} im Laden nicht finden.";
        damaged_text(copies):
            en "We are sorry: we found damage on {copies}.",
            de "Es tut uns leid: Wir haben an {copies} einen Schaden entdeckt.";

        damage: en "Damage", de "Beschädigung";
        delay: en "Late delivery", de "Verspätete Lieferung";
        wrong_price: en "Wrong price", de "Falscher Preis";
        goodwill: en "Goodwill", de "Kulanz";
        not_found: en "Can’t be found", de "Nicht auffindbar";
        damaged: en "Damaged", de "Beschädigt";
        customer_wish: en "The customer asked for it", de "Auf Kundenwunsch";
        wrong_recipient: en "Name, address or VAT number", de "Name, Anschrift oder USt-IdNr.";
        wrong_tax: en "Tax", de "Steuer";
        wrong_shop: en "The shop’s own details", de "Eigene Angaben des Ladens";

        reissue: en "Correct the invoice", de "Rechnung berichtigen";
        credit: en "Credit an amount", de "Betrag gutschreiben";
        remove: en "Cancel one line", de "Eine Position stornieren";
        reason: en "Reason", de "Grund";
        what_was_wrong: en "What was wrong", de "Was war falsch";
        recipient: en "Name and address on the invoice", de "Name und Anschrift auf der Rechnung";
        rate: en "Tax rate in %", de "Steuersatz in %";
        part: en "For", de "Wofür";
        part_with_rest(part, amount): en "{part} (up to {amount})", de "{part} (bis {amount})";
        with_tax: en "Including tax.", de "Einschließlich Steuer.";
        without_tax:
            en "Without tax. The tax on it is credited too.",
            de "Ohne Steuer. Die Steuer darauf wird mit gutgeschrieben.";
        copies: en "Copies to cancel", de "Zu stornierende Exemplare";
        copies_of(copies, all, title): en "{copies} of {all} × {title}", de "{copies} von {all} × {title}";
        preview: en "Show what happens", de "Vorschau anzeigen";
        not_saved: en "Nothing is saved yet. This will happen:", de "Noch ist nichts gespeichert. Das wird geschehen:";
        confirm(action): en "Confirm: {action}", de "Bestätigen: {action}";
        will_reissue(number):
            en "Invoice {number} is cancelled. The new invoice is made out to:",
            de "Die Rechnung {number} wird storniert. Die neue Rechnung lautet auf:";
        will_credit(what): en "A credit note is issued. {what}.", de "Eine Rechnungskorrektur wird ausgestellt. {what}.";
        will_write_off(copies):
            en "{copies}: cancelled and taken out of stock. This can’t be undone.",
            de "{copies}: wird storniert und aus dem Bestand genommen. Das lässt sich nicht rückgängig machen.";
        will_restock(copies):
            en "{copies}: cancelled. Copies in the shop are for sale again. This can’t be undone.",
            de "{copies}: wird storniert. Exemplare im Laden sind wieder verkäuflich. Das lässt sich nicht rückgängig machen.";
        will_cancel_order:
            en "No book remains, so the whole order is cancelled.",
            de "Es bleibt kein Buch übrig, also wird die ganze Bestellung storniert.";
        total_before: en "Total so far", de "Bisherige Summe";
        undo(credit): en "Take back: {credit}", de "Zurücknehmen: {credit}";
        undo_button: en "Take the credit back", de "Nachlass zurücknehmen";
        undo_hint:
            en "The customer gets an invoice correction, and owes the amount again, also if it was already paid back.",
            de "Die Kundschaft erhält eine Rechnungskorrektur und schuldet den Betrag wieder, auch wenn er schon erstattet wurde.";
        credited(amount, part, reason):
            en "Credit of {amount} for {part} ({reason})",
            de "Nachlass von {amount} für {part} ({reason})";
        reissued(reason): en "Invoice corrected: {reason}", de "Rechnung berichtigt: {reason}";
        done: en "The correction is saved.", de "Die Korrektur ist gespeichert.";

        choose: en "Choose one.", de "Bitte wählen Sie aus.";
        no_amount: en "Enter an amount, such as 2.50.", de "Geben Sie einen Betrag ein, etwa 2,50.";
        no_rate(title):
            en "{title}: enter a rate from 0 to 100, such as 7.",
            de "{title}: Geben Sie einen Satz von 0 bis 100 ein, etwa 7.";
        no_invoice:
            en "This order has no invoice yet. It gets one when it is packed or paid in full.",
            de "Diese Bestellung hat noch keine Rechnung. Sie erhält sie, sobald sie gepackt oder ganz bezahlt ist.";
        closed:
            en "Nothing can be corrected: this order is cancelled, returned, or too old.",
            de "Hier lässt sich nichts korrigieren: Die Bestellung ist storniert, zurückgegeben oder zu alt.";
        too_much(amount): en "Enter more than 0, and at most {amount}.", de "Geben Sie mehr als 0 ein, höchstens {amount}.";
        packed:
            en "This order is packed already. Cancel all of it, or record a return once it has left.",
            de "Diese Bestellung ist schon gepackt. Stornieren Sie sie ganz, oder erfassen Sie nach der Übergabe eine Rückgabe.";
        awaited:
            en "Copies of this book have yet to come. If they can’t be had, say so under “To order”.",
            de "Von diesem Buch stehen noch Exemplare aus. Sind sie nicht lieferbar, vermerken Sie das unter „Einkauf“.";
        no_recipient:
            en "Enter the name and the address, in at most 12 lines.",
            de "Geben Sie Namen und Anschrift ein, in höchstens 12 Zeilen.";
        no_vat_number:
            en "Enter the customer’s VAT number, with at most 20 characters.",
            de "Geben Sie die USt-IdNr. der Kundschaft ein, mit höchstens 20 Zeichen.";
        unchanged: en "You have changed nothing yet.", de "Sie haben noch nichts geändert.";
        accountant: en "Sell and correct invoices", de "Verkaufen und Rechnungen korrigieren";
        accountant_hint:
            en "May also replace an invoice and credit an amount, which can send money back.",
            de "Darf auch Rechnungen ersetzen und Beträge gutschreiben, wodurch Geld zurückfließen kann.";

        not_told:
            en "The shop can’t mail this customer, so tell them yourself.",
            de "Der Laden kann dieser Kundschaft keine E-Mail schicken; geben Sie selbst Bescheid.";

        odd_rate(rate):
            en "Check the rate: your settings have no {rate} % for this order.",
            de "Prüfen Sie den Steuersatz: Ihre Einstellungen haben keine {rate} % für diese Bestellung.";
        short_vat_number:
            en "Check the VAT number: it is unusually short.",
            de "Prüfen Sie die USt-IdNr.: Sie ist ungewöhnlich kurz.";
        after_credits: en "Total after credits", de "Summe nach Nachlässen und Rückgaben";
        line_credited(amount): en "{amount} credited", de "{amount} Nachlass";
    }
}
