//! The texts of the desk's record of changes.

use crate::macros::texts;

texts! {
    desk_changes: DeskChangeTexts {
        title: en "Changes", de "Änderungen";
        of_book(book): en "Changes of book {book}", de "Änderungen an Buch {book}";
        book_number: en "Number of a book", de "Nummer eines Buchs";
        show: en "Show", de "Anzeigen";
        show_all: en "Show all changes", de "Alle Änderungen anzeigen";
        invalid_number:
            en "A book’s number is a whole number, such as 48. Its page shows it.",
            de "Die Nummer eines Buchs ist eine ganze Zahl, etwa 48. Sie steht auf seiner Seite.";
        none: en "No changes are recorded.", de "Es sind keine Änderungen verzeichnet.";
        none_of_book: en "No changes of this book are recorded.", de "Zu diesem Buch sind keine Änderungen verzeichnet.";
        when: en "When", de "Wann";
        who: en "Who", de "Wer";
        what: en "What", de "Was";
        no_name: en "no name", de "ohne Namen";
        newest_first: en "Newest first", de "Neueste zuerst";
        latest: en "The latest", de "Die neuesten";
        earlier: en "Earlier changes", de "Frühere Änderungen";
        no_earlier: en "There are no earlier changes.", de "Frühere Änderungen gibt es nicht.";
        export: en "Export CSV", de "CSV exportieren";
        hint:
            en "“No name” means the command line or another program. Names are verified for staff accounts only. What an import changed is listed with each book. Of a long setting, the part from its first difference on is shown.",
            de "„Ohne Namen“ steht für die Kommandozeile oder ein anderes Programm. Geprüft sind nur die Namen von Personalkonten. Was ein Import geändert hat, steht beim jeweiligen Buch. Von einer langen Einstellung erscheint der Teil ab dem ersten Unterschied.";

        counted: en "Counted", de "Gezählt";
        imported: en "Import", de "Import";
        retired: en "Retired", de "Stillgelegt";
        added: en "A new book.", de "Ein neues Buch.";
        archived: en "Archived.", de "Archiviert.";
        brought_back: en "Brought back from the archive.", de "Aus dem Archiv zurückgeholt.";
        cover_set: en "A new cover.", de "Ein neuer Umschlag.";
        cover_removed: en "The cover was removed.", de "Der Umschlag wurde entfernt.";
        unknown_order: en "with an unknown number", de "mit unbekannter Nummer";
        order_placed(order): en "Order {order} is placed.", de "Bestellung {order} ist eingegangen.";
        order_packed(order): en "Order {order} is packed.", de "Bestellung {order} ist gepackt.";
        order_shipped(order): en "Order {order} is shipped.", de "Bestellung {order} ist versandt oder übergeben.";
        order_cancelled(order): en "Order {order} is cancelled.", de "Bestellung {order} ist storniert.";
        server_retired(server):
            en "The server {server} was taken out of service.",
            de "Der Server {server} wurde außer Betrieb genommen.";
        setting(name): en "Setting: {name}", de "Einstellung: {name}";
        empty: en "(empty)", de "(leer)";
    }
}
