//! The texts of invoices and credit notes.

use crate::macros::texts;

texts! {
    documents: DocumentTexts {
        invoice(number): en "Invoice {number}", de "Rechnung {number}";
        credit_note(number): en "Credit note {number}", de "Rechnungskorrektur {number}";
        corrects(number): en "Corrects invoice {number}", de "Korrigiert Rechnung {number}";
        void(number): en "Void: replaced by {number}", de "Ungültig: ersetzt durch {number}";
        issued_on(date): en "Date: {date}", de "Datum: {date}";
        supply_date:
            en "The date of supply is the date of this invoice.",
            de "Das Lieferdatum entspricht dem Rechnungsdatum.";
        paid_in_advance: en "Paid in advance of the supply.", de "Vor der Lieferung bezahlt.";
        tax_number(number): en "VAT or tax number: {number}", de "USt-IdNr. oder Steuernummer: {number}";
        price: en "Price", de "Preis";
        net: en "Net", de "Netto";
        vat(rate): en "VAT {rate} %", de "USt. {rate} %";
        download_pdf: en "Download as PDF", de "Als PDF herunterladen";
    }
}
