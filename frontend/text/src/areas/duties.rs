//! The texts of what the law asks of a web shop.

use crate::macros::texts;

texts! {
    duties: DutyTexts {
        working_days: en { One: "{n} working day", Other: "{n} working days" }, de { One: "{n} Werktag", Other: "{n} Werktage" };
        delivery_note(time):
            en "Domestic delivery takes {time} for books in stock.",
            de "Lieferzeit im Inland für vorrätige Bücher: {time}.";
        delivery_promise(time):
            en "Delivery time: {time}. If you pay in advance or we need to order a book in, this starts when we have both your payment and the books.",
            de "Lieferzeit: {time}. Wenn Sie vorab zahlen oder wir ein Buch erst besorgen müssen, beginnt die Lieferzeit, sobald Zahlung und Bücher bei uns eingegangen sind.";
        days_at_home: en "Domestic delivery time", de "Lieferzeit im Inland";
        days_abroad: en "International delivery time", de "Lieferzeit ins Ausland";
        days_hint: en "In working days, such as 2–4.", de "In Werktagen, etwa 2–4.";
        no_days:
            en "Enter the working days as a number or a range, such as 3 or 2–4.",
            de "Geben Sie die Werktage als Zahl oder Spanne ein, etwa 3 oder 2–4.";

        guarantee: en "Your legal guarantee rights", de "Ihre gesetzlichen Gewährleistungsrechte";
        guarantee_picture:
            en "The EU’s notice on the legal guarantee of at least two years. The link below explains your rights.",
            de "Die Mitteilung der EU zur gesetzlichen Gewährleistung von mindestens zwei Jahren. Der Link darunter erklärt Ihre Rechte.";
        your_europe: en "europa.eu/youreurope/guarantees", de "europa.eu/youreurope/garantien";
        guarantee_notice: en "Legal guarantee notice", de "Mitteilung zur Gewährleistung";
        guarantee_hint:
            en "Upload the EU’s official notice as a PNG or JPEG, in colour and unaltered. Every page, the checkout and the order confirmation will then link to it. If you only upload it in one language, that version is shown for both.",
            de "Laden Sie die amtliche Mitteilung der EU farbig und unverändert als PNG oder JPEG hoch. Jede Seite, die Kasse und die Bestellbestätigung verweisen dann darauf. Laden Sie sie nur in einer Sprache hoch, wird diese Fassung für beide Sprachen angezeigt.";
        commission:
            en "Get the notice from the European Commission",
            de "Mitteilung bei der Europäischen Kommission herunterladen";
        upload: en "Upload", de "Hochladen";
        not_uploaded: en "Not uploaded", de "Nicht hochgeladen";
        no_picture:
            en "This isn’t a PNG or JPEG file. If you have the notice as a PDF or SVG, export it as a PNG first.",
            de "Das ist keine PNG- oder JPEG-Datei. Haben Sie die Mitteilung als PDF oder SVG, exportieren Sie sie zuerst als PNG.";
        small_picture:
            en "This picture is too small or too grainy to read. Use the official PNG file.",
            de "Dieses Bild ist zu klein oder zu körnig, um lesbar zu sein. Nehmen Sie die amtliche PNG-Datei.";

        manufacturer: en "Manufacturer", de "Hersteller";
        manufacturer_field: en "Manufacturer’s contact details", de "Kontaktdaten des Herstellers";
        manufacturer_hint:
            en "Name, postal address and email address. Leave this blank to use the details under Books › Publishers.",
            de "Name, Anschrift und E-Mail-Adresse. Bleibt das Feld leer, gelten die Angaben unter Bücher › Verlage.";
        representative: en "Responsible person in the EU", de "Verantwortliche Person in der EU";
        representative_hint:
            en "Only for publishers outside the EU: name, postal address and email address.",
            de "Nur bei Verlagen außerhalb der EU: Name, Anschrift und E-Mail-Adresse.";
        publishers: en "Publishers", de "Verlage";
        publishers_hint:
            en "Each book’s page shows its manufacturer. You only need to enter each publisher once. The list covers the publishers of all books you’ve stocked, except books that have their own manufacturer’s contact details.",
            de "Bei jedem Buch wird der Hersteller angegeben. Sie müssen jeden Verlag nur einmal eintragen. Die Liste enthält die Verlage aller Bücher, die Sie auf Lager hatten, sofern beim Buch selbst keine Kontaktdaten des Herstellers stehen.";
        publisher_name: en "Publisher’s name, as entered for your books", de "Verlag, wie er bei Ihren Büchern steht";
        publisher_address: en "Company and postal address", de "Firma und Postanschrift";
        removal_hint:
            en "To remove an entry, clear both the postal address and the email address.",
            de "Um einen Eintrag zu entfernen, leeren Sie Anschrift und E-Mail-Adresse.";
        address_missing: en "Address missing", de "Anschrift fehlt";
        without_publisher(shown, all):
            en "Books without a publisher ({shown} of {all})",
            de "Bücher ohne Verlag ({shown} von {all})";
        all_named:
            en "Every book you’ve stocked has manufacturer details.",
            de "Bei allen Büchern, die Sie auf Lager hatten, ist der Hersteller angegeben.";
        tick_off: en "Tick off on the checklist", de "In der Checkliste abhaken";

        order_button: en "Order with obligation to pay", de "Zahlungspflichtig bestellen";
        register: en "Company registration and directors", de "Register und Geschäftsführung";
        register_hint:
            en "Shown on invoices and emails: your registered name and legal form, registered office, court of registration, company number and all directors.",
            de "Für Rechnungen und E-Mails: Firma mit Rechtsform, Sitz, Registergericht und Nummer sowie alle Geschäftsführer.";
        needs_address:
            en "We need a billing address for invoices over €250. Please enter one.",
            de "Für Rechnungen über 250 € benötigen wir eine Rechnungsanschrift. Bitte geben Sie sie ein.";
        add_address:
            en "Invoices over €250 must show the buyer’s address. Add a billing address under “Customer”. The invoice will wait until you do.",
            de "Auf Rechnungen über 250 € muss die Anschrift stehen. Ergänzen Sie die Rechnungsanschrift bei den Kundendaten. So lange ist die Rechnung zurückgestellt.";
        correct_address:
            en "This invoice is over €250 but doesn’t show the buyer’s address. An administrator can add it with “Correct the invoice”.",
            de "Auf dieser Rechnung über 250 € fehlt die Anschrift. Die Administration kann sie mit „Rechnung korrigieren“ ergänzen.";

        enlarge: en "Enlarge the notice", de "Mitteilung vergrößern";
        give_publisher:
            en "Add a publisher or the manufacturer’s contact details to each of these books. Until then, this step of the checklist can’t be completed.",
            de "Tragen Sie bei jedem dieser Bücher einen Verlag oder die Kontaktdaten des Herstellers ein. Bis dahin bleibt der Schritt in der Checkliste offen.";
    }
}
