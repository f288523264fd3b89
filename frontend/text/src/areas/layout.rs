//! The texts of the header and footer, and those that several pages share.

use crate::macros::texts;

texts! {
    layout: LayoutTexts {
        skip: en "Skip to content", de "Zum Inhalt springen";
        search_label:
            en "Find a book by title, author, series, category or ISBN",
            de "Bücher nach Titel, Autor, Reihe, Kategorie oder ISBN suchen";
        search_hint: en "Title, author, series, ISBN", de "Titel, Autor, Reihe, ISBN";
        catalogue_feed(shop): en "{shop}: catalogue", de "{shop}: Katalog";
        new_titles_feed(shop): en "{shop}: new titles", de "{shop}: neue Titel";
        search: en "Search", de "Suchen";
        suggestions: en "Titles", de "Titel";
        suggestion_count:
            en { One: "{n} title suggested", Other: "{n} titles suggested" },
            de { One: "{n} Titel vorgeschlagen", Other: "{n} Titel vorgeschlagen" };
        shop: en "Shop", de "Shop";
        topics: en "Categories", de "Kategorien";
        menu: en "Menu", de "Menü";
        browse: en "Browse", de "Stöbern";
        visit: en "Visit us", de "Besuchen Sie uns";
        hours: en "Opening hours", de "Öffnungszeiten";
        help: en "Help", de "Service";
        lists: en "Lists", de "Listen";
        cart: en "Basket", de "Warenkorb";
        in_cart: en "in your basket", de "im Warenkorb";
        sign_in: en "Sign in", de "Anmelden";
        account: en "Account", de "Konto";
        about: en "About us", de "Über uns";
        home: en "Home", de "Startseite";
        language_menu: en "Language", de "Sprache";
        breadcrumbs: en "You are here", de "Sie sind hier";
        pagination: en "Pages", de "Seiten";
        first_page: en "Back to the first page", de "Zurück zum Anfang";
        browse_books: en "Browse books", de "Bücher ansehen";
        try_again: en "Try again", de "Noch einmal versuchen";
        your_orders: en "Your orders", de "Ihre Bestellungen";
        your_cart: en "Your basket", de "Ihr Warenkorb";
        copies: en "Copies", de "Exemplare";
        quantity: en "Quantity", de "Anzahl";
        add_to_cart: en "Add to basket", de "In den Warenkorb";
        remove: en "Remove", de "Entfernen";
        check_form: en "Please check the details", de "Bitte prüfen Sie Ihre Angaben";
        check_form_title(page): en "Please check the details: {page}", de "Bitte Angaben prüfen: {page}";
        unnamed_book(number): en "Book no. {number}", de "Buch Nr. {number}";
        app_description(shop): en "Find and order books at {shop}.", de "Bücher finden und bestellen bei {shop}.";
        search_description: en "Books by title, author, series, category or ISBN", de "Bücher nach Titel, Autor, Reihe, Kategorie oder ISBN";

        rehearsal:
            en "Rehearsal: this is a copy restored from a backup, not the real shop. No emails are sent and no money changes hands.",
            de "Probelauf: Dies ist eine Kopie aus einer Sicherung, nicht der echte Shop. Es werden keine E-Mails versendet und keine Zahlungen ausgeführt.";
    }
}
