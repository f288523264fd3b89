//! The texts of what the law asks of a web shop.

use crate::macros::texts;

texts! {
    duties: DutyTexts {
        working_days: en { One: "{n} working day", Other: "{n} working days" }, de { One: "{n} Werktag", Other: "{n} Werktage" };
        delivery_note(time):
            en "Domestic delivery of books in stock: {time}.",
            de "Lieferzeit im Inland für vorrätige Bücher: {time}.";
        delivery_promise(time):
            en "Delivery time: {time}. If you pay first, or we have to order a book, it begins when money and books are here.",
            de "Lieferzeit: {time}. Zahlen Sie vorab oder besorgen wir ein Buch, beginnt sie, sobald Geld und Bücher da sind.";
        days_at_home: en "Delivery time in your country", de "Lieferzeit im Inland";
        days_abroad: en "Delivery time abroad", de "Lieferzeit ins Ausland";
        days_hint: en "In working days, such as 2–4.", de "In Werktagen, etwa 2–4.";
        no_days:
            en "Enter the working days as a number or a range, such as 3 or 2–4.",
            de "Geben Sie die Werktage als Zahl oder Spanne ein, etwa 3 oder 2–4.";

        guarantee: en "Your legal guarantee rights", de "Ihre gesetzlichen Gewährleistungsrechte";
        guarantee_picture:
            en "The EU’s notice on the legal guarantee of at least two years. The link below explains your rights.",
            de "Die Mitteilung der EU zur gesetzlichen Gewährleistung von mindestens zwei Jahren. Der Link darunter erklärt Ihre Rechte.";
        your_europe: en "europa.eu/youreurope/guarantees", de "europa.eu/youreurope/garantien";
        guarantee_notice: en "Notice on the legal guarantee", de "Mitteilung zur Gewährleistung";
        guarantee_hint:
            en "Upload the EU’s official notice in colour and unchanged, as PNG or JPEG. Every page, the checkout and the confirmation then link to it. A language without a picture shows the other one.",
            de "Laden Sie die amtliche Mitteilung der EU farbig und unverändert hoch, als PNG oder JPEG. Jede Seite, die Kasse und die Bestätigung verweisen dann darauf. Eine Sprache ohne Bild zeigt das der anderen.";
        commission: en "Get the notice from the European Commission", de "Mitteilung bei der Europäischen Kommission holen";
        upload: en "Upload", de "Hochladen";
        not_uploaded: en "Not uploaded", de "Nicht hochgeladen";
        no_picture:
            en "This is no PNG or JPEG file. If you have the notice as PDF or SVG, export it as PNG first.",
            de "Das ist keine PNG- oder JPEG-Datei. Haben Sie die Mitteilung als PDF oder SVG, exportieren Sie sie zuerst als PNG.";
        small_picture:
            en "This picture is too small or too grainy to be read. Use the official PNG file.",
            de "Dieses Bild ist zu klein oder zu körnig, um lesbar zu sein. Nehmen Sie die amtliche PNG-Datei.";

        manufacturer: en "Manufacturer", de "Hersteller";
        manufacturer_field: en "Manufacturer’s contact", de "Kontakt des Herstellers";
        manufacturer_hint:
            en "Name, postal and e-mail address. Leave it empty to use those under Books › Publishers.",
            de "Name, Anschrift und E-Mail-Adresse. Bleibt es leer, gelten die unter Bücher › Verlage.";
        representative: en "Responsible in the EU", de "Verantwortlich in der EU";
        representative_hint:
            en "Only for a publisher outside the EU: name, postal and e-mail address.",
            de "Nur bei Verlagen außerhalb der EU: Name, Anschrift und E-Mail-Adresse.";
        publishers: en "Publishers", de "Verlage";
        publishers_hint:
            en "A book’s page names its manufacturer. Enter each publisher once. Listed are those of the books that you have stocked, unless these have a contact of their own.",
            de "Die Seite eines Buchs nennt den Hersteller. Tragen Sie jeden Verlag einmal ein. Aufgeführt sind die Verlage der Bücher, die Sie auf Lager hatten, sofern diese keinen eigenen Kontakt haben.";
        publisher_name: en "Publisher, as your books name it", de "Verlag, wie er bei Ihren Büchern steht";
        publisher_address: en "Company and postal address", de "Firma und Postanschrift";
        removal_hint:
            en "To remove an entry, empty both addresses.",
            de "Um einen Eintrag zu entfernen, leeren Sie Anschrift und E-Mail-Adresse.";
        address_missing: en "Address missing", de "Anschrift fehlt";
        without_publisher(shown, all):
            en "Books without a publisher ({shown} of {all})",
            de "Bücher ohne Verlag ({shown} von {all})";
        all_named:
            en "All books that you have stocked name their manufacturer.",
            de "Alle Bücher aus Ihrem Lager nennen ihren Hersteller.";
        tick_off: en "Tick off in the checklist", de "In der Checkliste abhaken";

        order_button: en "Order with obligation to pay", de "Zahlungspflichtig bestellen";
        register: en "Register and managers", de "Register und Geschäftsführung";
        register_hint:
            en "For invoices and mails: registered name with legal form, seat, register court and number, and all managers.",
            de "Für Rechnungen und E-Mails: Firma mit Rechtsform, Sitz, Registergericht und Nummer sowie alle Geschäftsführer.";
        needs_address:
            en "An invoice above €250 needs a billing address. Please enter it.",
            de "Eine Rechnung über 250 € braucht eine Rechnungsanschrift. Bitte geben Sie sie ein.";
        add_address:
            en "An invoice above €250 needs the buyer’s address. Add a billing address under “Customer” before you pack or record a payment.",
            de "Eine Rechnung über 250 € braucht die Anschrift. Ergänzen Sie die Rechnungsanschrift bei den Kundendaten, bevor Sie packen oder eine Zahlung erfassen.";
        correct_address:
            en "This invoice is above €250 and lacks the buyer’s address. An administrator can add it with “Correct the invoice”.",
            de "Dieser Rechnung über 250 € fehlt die Anschrift. Die Verwaltung kann sie mit „Rechnung berichtigen“ ergänzen.";

        enlarge: en "Enlarge the notice", de "Mitteilung vergrößern";
        give_publisher:
            en "Give each a publisher, or its manufacturer’s contact. Until then, the step in the checklist stays open.",
            de "Tragen Sie jeweils einen Verlag oder den Kontakt des Herstellers ein. Bis dahin bleibt der Schritt in der Checkliste offen.";
    }
}
