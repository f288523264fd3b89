//! The texts of the desk's reports and their chart.

use crate::macros::texts;

texts! {
    desk_reports: DeskReportTexts {
        period: en "Period", de "Zeitraum";
        last_days(count): en "Last {count} days", de "Letzte {count} Tage";
        this_month: en "This month", de "Dieser Monat";
        last_month: en "Last month", de "Letzter Monat";
        this_year: en "This year", de "Dieses Jahr";
        last_year: en "Last year", de "Letztes Jahr";
        first_day: en "From", de "Von";
        last_day: en "To", de "Bis";
        show: en "Show", de "Anzeigen";
        invalid_period:
            en "Enter two dates such as 2027-01-31, the earlier one first.",
            de "Geben Sie zwei Daten wie 2027-01-31 ein, das frühere zuerst.";
        long_period:
            en "Choose a period of up to ten years.",
            de "Wählen Sie einen Zeitraum von höchstens zehn Jahren.";
        sales: en "Sales", de "Umsatz";
        sales_hint: en "including tax, by order date", de "inkl. Steuer, nach Bestelldatum";
        copies: en "Copies sold", de "Verkaufte Exemplare";
        average: en "Average order", de "Je Bestellung";
        chart(day, amount):
            en "Sales chart. Highest: {day}, {amount}.",
            de "Umsatzdiagramm. Höchster Wert: {day}, {amount}.";
        no_sales: en "Nothing was sold in this period.", de "In diesem Zeitraum wurde nichts verkauft.";
        by_day: en "Figures by day", de "Zahlen nach Tagen";
        day: en "Day", de "Tag";
        takings: en "Takings", de "Einnahmen";
        takings_hint:
            en "Payments less refunds, by the date they were recorded. Counter sales go through your till and aren’t included.",
            de "Zahlungen abzüglich Erstattungen, am Tag ihrer Erfassung. Ladenverkäufe laufen über Ihre Kasse und sind nicht enthalten.";
        unknown_method: en "Method not recorded", de "Zahlungsart nicht erfasst";
        best_sellers: en "Bestsellers", de "Bestseller";
        of_titles(shown, all):
            en "{shown} of {all} titles; see the restock suggestions for all of them",
            de "{shown} von {all} Titeln; alle stehen in den Nachbestellvorschlägen";
        title: en "Title", de "Titel";
        sold: en "Sold", de "Verkauft";
        left: en "In stock", de "Bestand";
        files: en "Download CSV", de "CSV herunterladen";
        takings_by_day: en "Takings by day", de "Einnahmen nach Tagen";
        documents: en "Invoices and credit notes", de "Rechnungen und Korrekturen";
        reorder: en "Restock suggestions", de "Nachbestellvorschläge";
        semicolons:
            en "For spreadsheets that use decimal commas (1,50)",
            de "Für deutsches Excel (Semikolon, Dezimalkomma)";

        distance_sales: en "Net sales to consumers in other EU countries", de "Nettoumsatz mit Privatkundschaft im EU-Ausland";
        distance_rule:
            en "If these sales exceed €10,000 this year or did so last year, VAT is due at the rate of the customer’s country. Your sales through other channels count too.",
            de "Liegt dieser Umsatz im laufenden Jahr oder im Vorjahr über 10.000 €, gilt die Umsatzsteuer des Ziellands. Verkäufe über andere Vertriebswege zählen mit.";
        distance_warning(amount, year):
            en "Your net sales to consumers in other EU countries in {year} come to {amount}. Ask your accountant when to add those countries’ VAT rates.",
            de "{year} haben Sie für {amount} netto an Privatkundschaft im EU-Ausland verkauft. Fragen Sie Ihre Steuerberatung, wann Sie die dortigen Sätze eintragen.";

        for_adviser: en "For your accountant", de "Für die Steuerberatung";
        month: en "Month", de "Monat";
        download_month: en "Download selected month", de "Monat herunterladen";
        month_hint:
            en "A zip file with every invoice and credit note as a PDF, plus spreadsheets of invoices, payments and takings. For counter sales, see your till records.",
            de "Eine Zip-Datei mit allen Rechnungen und Korrekturen als PDF sowie Tabellen der Rechnungen, Zahlungen und Einnahmen. Ladenverkäufe finden Sie in Ihrer Kasse.";
        stock: en "Stock valuation", de "Aktueller Bestand mit Warenwert";
        payments: en "Payments and refunds", de "Zahlungen und Erstattungen";
        whole_period: en "Everything for this period (zip)", de "Alles aus diesem Zeitraum (Zip)";
        lacks_font(file):
            en "{file}: this document needs a font that isn’t installed on the server. Search for its number at the desk and print it from there.",
            de "{file}: Auf dem Server fehlt eine Schrift für diesen Beleg. Suchen Sie in der Verwaltung nach seiner Nummer und drucken Sie ihn dort aus.";
        maybe_incomplete:
            en "Part of the shop was down, so some documents and payments may be missing. Download this file again later.",
            de "Ein Teil des Shops war ausgefallen, daher können Belege und Zahlungen fehlen. Laden Sie die Datei später noch einmal herunter.";
    }
}
