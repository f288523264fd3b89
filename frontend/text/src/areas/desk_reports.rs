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
        zone(zone): en "Time zone: {zone}", de "Zeitzone: {zone}";
        invalid_period:
            en "Enter two dates such as 2027-01-31, the earlier one first.",
            de "Geben Sie zwei Daten wie 2027-01-31 ein, das frühere zuerst.";
        long_period:
            en "Choose a period of at most ten years.",
            de "Wählen Sie einen Zeitraum von höchstens zehn Jahren.";
        sales: en "Sales", de "Umsatz";
        sales_hint: en "including tax, by day of order", de "mit Steuer, nach Bestelltag";
        copies: en "Copies sold", de "Verkaufte Exemplare";
        average: en "Average order", de "Je Bestellung";
        chart(day, amount):
            en "Sales as a chart. The highest: {day}, {amount}.",
            de "Umsatz als Diagramm. Am höchsten: {day}, {amount}.";
        no_sales: en "Nothing was sold in this period.", de "In diesem Zeitraum wurde nichts verkauft.";
        by_day: en "Figures by day", de "Zahlen nach Tagen";
        day: en "Day", de "Tag";
        takings: en "Takings", de "Einnahmen";
        takings_hint:
            en "Payments less refunds, on the day they were recorded. Counter sales are paid at your till, and are not included.",
            de "Zahlungen abzüglich Erstattungen, am Tag ihrer Erfassung. Ladenverkäufe laufen über Ihre Kasse und sind nicht enthalten.";
        unknown_method: en "Method not recorded", de "Zahlungsart nicht erfasst";
        best_sellers: en "Best sellers", de "Bestseller";
        of_titles(shown, all):
            en "{shown} of {all} titles; the reorder list has all",
            de "{shown} von {all} Titeln; alle stehen in der Nachbestellliste";
        title: en "Title", de "Titel";
        sold: en "Sold", de "Verkauft";
        left: en "In stock", de "Bestand";
        files: en "Download as CSV", de "Als CSV herunterladen";
        takings_by_day: en "Takings by day", de "Einnahmen nach Tagen";
        documents: en "Invoices and credit notes", de "Rechnungen und Korrekturen";
        reorder: en "Reorder list", de "Nachbestellliste";
        semicolons: en "With semicolons and decimal commas", de "Für deutsches Excel (Semikolon, Dezimalkomma)";

        distance_sales: en "Net sales to consumers in other EU countries", de "Nettoumsatz mit Privatkundschaft im EU-Ausland";
        distance_rule:
            en "Above €10,000 in this year or the last, the VAT of the customer’s country applies. Your sales through other channels count too.",
            de "Über 10.000 € in diesem oder im letzten Jahr gilt die Umsatzsteuer des Ziellands. Ihre Verkäufe auf anderen Wegen zählen mit.";
        distance_warning(amount, year):
            en "In {year} you have sold {amount} net to consumers in other EU countries. Ask your tax adviser when to enter their rates.",
            de "{year} haben Sie für {amount} netto an Privatkundschaft im EU-Ausland verkauft. Fragen Sie Ihre Steuerberatung, wann Sie die dortigen Sätze eintragen.";

        for_adviser: en "For your tax adviser", de "Für die Steuerberatung";
        month: en "Month", de "Monat";
        download_month: en "Download the month", de "Monat herunterladen";
        month_hint:
            en "One zip file with every invoice and credit note as PDF, and tables of invoices, payments and takings. Counter sales are in your till.",
            de "Eine Zip-Datei mit allen Rechnungen und Korrekturen als PDF und Tabellen der Rechnungen, Zahlungen und Einnahmen. Ladenverkäufe stehen in Ihrer Kasse.";
        stock: en "Today’s stock with its value", de "Heutiger Bestand mit Wert";
        payments: en "Payments and refunds", de "Zahlungen und Erstattungen";
        whole_period: en "Everything of this period (zip)", de "Alles aus diesem Zeitraum (Zip)";
        lacks_font(file):
            en "{file}: the server lacks a font for it. Search for its number at the desk, and print its page.",
            de "{file}: Dem Server fehlt dafür eine Schrift. Suchen Sie im Büro nach der Nummer und drucken Sie die Seite.";
        maybe_incomplete:
            en "A part of the shop was down, so documents and payments may be missing. Download this file again later.",
            de "Ein Teil des Ladens war ausgefallen; Belege und Zahlungen können fehlen. Laden Sie die Datei später noch einmal herunter.";
    }
}
