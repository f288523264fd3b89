//! The texts of the scripts of lists. The page contains them as JSON, with their names as keys.

use crate::macros::texts;

texts! {
    scripts: ScriptTexts as json {
        saved: en "All changes saved", de "Alle Änderungen gespeichert";
        saving: en "Saving", de "Wird gespeichert";
        offline: en "Offline: saved on this device", de "Offline: auf diesem Gerät gespeichert";
        missing:
            en "Offline: this list is not on this device yet",
            de "Offline: Diese Liste ist noch nicht auf diesem Gerät";
        unknown:
            en "The shop does not know this list; what is here is on this device only",
            de "Der Laden kennt diese Liste nicht; was hier steht, ist nur auf diesem Gerät";
        refused: en "The shop did not accept the last change", de "Der Laden hat die letzte Änderung nicht angenommen";
        no_line:
            en "Enter the number of a book, or a few words.",
            de "Geben Sie die Nummer eines Buches ein, oder ein paar Worte.";
        no_count: en "From 1 to 100 copies.", de "Von 1 bis 100 Exemplare.";
        full:
            en "A list has room for 500 lines: remove some.",
            de "Auf einer Liste ist Platz für 500 Zeilen: Entfernen Sie welche.";
        book: en "Book no. {n}", de "Buch Nr. {n}";
        unnamed: en "Unnamed list", de "Liste ohne Namen";
        put_on: en "Add to a list", de "Auf eine Liste setzen";
        titles: en { One: "{n} title", Other: "{n} titles" }, de { One: "{n} Titel", Other: "{n} Titel" };
        others:
            en {
                One: "open in at least {n} other browser in the last minute",
                Other: "open in at least {n} other browsers in the last minute",
            },
            de {
                One: "in der letzten Minute in mindestens {n} anderem Browser offen",
                Other: "in der letzten Minute in mindestens {n} anderen Browsern offen",
            };
    }
}
