//! The texts of errors that say why a field of a form or a part of an address is invalid.

use crate::macros::texts;

texts! {
    invalid: InvalidTexts {
        token:
            en "This form is from another session, so nothing was bought and nothing was changed. Cookies may be switched off, or the page may be old: open it again and try there.",
            de "Dieses Formular gehört zu einer anderen Sitzung, darum wurde nichts gekauft und nichts geändert. Vielleicht sind Cookies abgeschaltet, oder die Seite ist alt: Öffnen Sie sie neu und versuchen Sie es dort.";
        read_only:
            en "With this link you can read the list, but not change it.",
            de "Mit diesem Link können Sie die Liste lesen, aber nicht ändern.";
        topic: en "We have no books under this topic.", de "Zu diesem Thema haben wir keine Bücher.";
        book: en "There is no book with this number.", de "Ein Buch mit dieser Nummer gibt es nicht.";
        copies:
            en "Enter the number of copies: a whole number from 1 to 100.",
            de "Geben Sie die Zahl der Exemplare ein: eine ganze Zahl von 1 bis 100.";
        key:
            en "Something is missing in the form: open its page again and press the button there.",
            de "Im Formular fehlt etwas: Öffnen Sie seine Seite neu und drücken Sie dort den Knopf.";
        form:
            en "The form is incomplete: open its page again and try there.",
            de "Das Formular ist nicht vollständig: Öffnen Sie seine Seite neu und versuchen Sie es dort.";
        query:
            en "That is a very long search: try a few words of it.",
            de "Das ist eine sehr lange Suche: Versuchen Sie es mit ein paar Worten daraus.";
        cursor:
            en "This link is not valid: start at the first page.",
            de "Dieser Link ist ungültig: Beginnen Sie auf der ersten Seite.";
        price:
            en "A price is a number such as 12.50, and the highest is not below the lowest.",
            de "Ein Preis ist eine Zahl wie 12.50, und der höchste liegt nicht unter dem niedrigsten.";
        basket:
            en "This form was already used for another order: open its page again.",
            de "Mit diesem Formular wurde schon etwas anderes bestellt: Öffnen Sie seine Seite neu.";
        line:
            en "Enter the title or the number of a book, or a few words: at most 120 characters.",
            de "Geben Sie den Titel oder die Nummer eines Buches ein, oder ein paar Worte: höchstens 120 Zeichen.";
        name: en "A name has at most 80 characters.", de "Ein Name hat höchstens 80 Zeichen.";
        added_by: en "Your name has at most 40 characters here.", de "Ihr Name hat hier höchstens 40 Zeichen.";
        note: en "A note has at most 300 characters.", de "Eine Notiz hat höchstens 300 Zeichen.";
        kind:
            en "A list is a wish list, a reading list or a gift list.",
            de "Eine Liste ist eine Wunschliste, eine Leseliste oder eine Geschenkliste.";
        missing_line: en "It is no longer on the list.", de "Das steht nicht mehr auf der Liste.";
        full_list: en "The list is full: remove something first.", de "Die Liste ist voll: Entfernen Sie erst etwas.";
        link:
            en "This is not a link to a list in this shop: check that you copied all of it.",
            de "Das ist kein Link zu einer Liste dieses Ladens: Prüfen Sie, ob Sie ihn ganz kopiert haben.";
    }
}
