//! The desk's words for messages about the course of an import, its rows, and the stock.

use super::{Wording, wording};
use crate::Language;
use domain::message::{BookKey, ImportError, RowRemark, StockRemark};

wording! {
    ImportError {
        TooLarge(n):
            en "The file has more than {n} MiB. Send it in parts.",
            de "Die Datei hat mehr als {n} MiB. Senden Sie sie in Teilen.";
        DiskFull:
            en "The shop’s disk is full; nothing was imported.",
            de "Der Speicherplatz des Shops ist voll; nichts wurde importiert.";
        NotStored:
            en "The shop can’t store the file; nothing was imported.",
            de "Der Shop kann die Datei nicht speichern; nichts wurde importiert.";
        FileGone:
            en "The shop no longer has the file. Send it again.",
            de "Der Shop hat die Datei nicht mehr. Senden Sie sie noch einmal.";
        Busy:
            en "Other files are being imported; wait until one of them is done.",
            de "Andere Dateien werden gerade importiert; warten Sie, bis eine fertig ist.";
        UploadClosed: de "Dieser Import nimmt keine Daten mehr an.";
        UploadIncomplete: de "Die Datei kam nicht vollständig an.";
        ColumnsNotChosen: de "Die Spalten wurden nicht rechtzeitig zugeordnet. Senden Sie die Datei noch einmal.";
        BadRows:
            de "Die Datei hat fehlerhafte Zeilen; nichts wurde importiert. Korrigieren Sie sie oder importieren Sie nur die guten.";
        Unreadable: de "Die Datei war nicht lesbar.";
        EndUnreadable: de "Die Datei war nicht bis zum Ende lesbar.";
        ReplicaDown(error):
            en "A part of the shop does not answer, and an import needs all of them. Try again in a moment.",
            de "Ein Teil des Shops antwortet nicht, und ein Import braucht alle. Versuchen Sie es gleich noch einmal.";
        QueueDown(error):
            en "A part of the shop does not answer. Import the file again in a moment.",
            de "Ein Teil des Shops antwortet nicht. Importieren Sie die Datei gleich noch einmal.";
        LostTurn: de "Dieser Import stockte, und ein anderer hat begonnen. Importieren Sie die Datei noch einmal.";
        Interrupted(n, reason):
            en "The import stopped after {n} books. Import the file again: no book is added twice.",
            de "Der Import brach nach {n} Büchern ab. Importieren Sie die Datei noch einmal: Kein Buch entsteht doppelt.";
        Running: de "Ein Import läuft gerade. Speichern Sie das Buch noch einmal, wenn er fertig ist.";
        FileChanged:
            de "Die Datei wurde nach der Prüfung geändert. Importieren Sie sie noch einmal.";
        ShopChanged:
            de "Bücher dieser Datei wurden nach der Prüfung geändert, deshalb wurde nichts importiert. Dies ist die neue Prüfung.";
        Restarted:
            de "Der Shop wurde während dieses Imports neu gestartet. Senden Sie die Datei noch einmal, um den Rest zu importieren.";
        UnknownSupplier(name, others): en "The shop has no supplier “{name}”. Add it under Settings first.", de "Der Shop hat keinen Lieferanten „{name}“. Legen Sie ihn zuerst in den Einstellungen an.";
        ListAsCount: de "Die Liste eines Lieferanten kann keine Inventur Ihres Bestands sein. Wählen Sie eines von beiden.";
        LayoutUnreadable:
            en "The shop’s settings can’t be read right now. Nothing was imported; try again in a moment.",
            de "Die Einstellungen des Shops sind gerade nicht lesbar. Nichts wurde importiert; versuchen Sie es gleich noch einmal.";
        EmptyList:
            en "No row of this list can be used, so nothing was imported.",
            de "Keine Zeile dieser Liste ist brauchbar, deshalb wurde nichts importiert.";
        LongList(n, max):
            en "The list has {n} titles, and the limit is {max}. Nothing was imported.",
            de "Die Liste hat {n} Titel; erlaubt sind {max}. Nichts wurde importiert.";
        ListNotStored(error):
            en "The titles were imported, but not their availability. Import the file again.",
            de "Die Titel wurden importiert, ihre Lieferbarkeit aber nicht. Importieren Sie die Datei noch einmal.";
        NothingToUndo:
            de "Dieser Import hat keine Änderungen, die sich jetzt zurücknehmen lassen.";
    }
}

wording! {
    BookKey {
        Sku(sku): de "die Nummer {sku}";
        Isbn(isbn): de "die ISBN {isbn}";
        Id(id): de "die Nummer {id}";
        None: de "keine Nummer";
    }
}

wording! {
    RowRemark {
        Width(n, width): de "{n} Felder, aber die erste Zeile nennt {width}";
        NoKey: de "Ein Buch braucht eine ISBN oder eine eigene Artikelnummer, an der es wiedererkannt wird";
        Duplicate(number): de "{number} steht schon in einer früheren Zeile";
        SharedIsbn(isbn, n): de "{isbn} ist auch die ISBN des Buchs in Zeile {n}: Zwei Bücher können nicht dieselbe haben";
        SameRecord(isbn, n): de "{isbn} steht unverändert auch in Datensatz {n}";
        Revision(isbn, n):
            de "{isbn} steht auch in Datensatz {n} und wird dort importiert, mit den Änderungen dieses Datensatzes";
        TooManyRevisions(isbn, n, max):
            de "{isbn} steht auch in Datensatz {n}, wie mehr als {max} andere: Teilen Sie die Datei";
        FurtherCopy(isbn, n):
            en "{isbn} is in line {n} too: its copy is added there. To sell copies apart, give each a number in a column sku",
            de "{isbn} steht auch in Zeile {n}: Das Exemplar wird dort mitgezählt. Um Exemplare einzeln zu verkaufen, geben Sie jedem eine Artikelnummer";
        FurtherCopies(isbn, n, units):
            en "{isbn} is in line {n} too: its {units} copies are added there. To sell copies apart, give each a number in a column sku",
            de "{isbn} steht auch in Zeile {n}: Die {units} Exemplare werden dort mitgezählt. Um Exemplare einzeln zu verkaufen, geben Sie jedem eine Artikelnummer";
        Unused(isbn, n):
            de "{isbn} steht auch in Zeile {n}: Diese Zeile wird nicht verwendet. Um Exemplare einzeln zu verkaufen, geben Sie jedem eine Artikelnummer";
        EmptyInNewBook: de "ist leer, und der Shop hat dieses Buch noch nicht";
        NeedsTitle(number): de "Kein Buch hat {number}, und ein neues braucht einen Titel";
        NeedsPrice(number): de "Kein Buch hat {number}, und ein neues braucht einen Preis";
        UnknownId(id): de "Buch {id} gibt es nicht, und ein neues braucht Titel und Preis";
        KeyTaken(number, id): de "{number} gehört zu Buch {id}";
        Retitled(old, new): de "{old:?} wird zu {new:?}";
        Deleted(title, id, n): de "{title:?} (Buch {id}), zu verkaufen: {n}";
        DeletesUnknown: de "löscht ein Buch, das dieser Shop nicht hat";
        NoNewBook: de "Die Liste eines Lieferanten bringt nur neue Bücher mit ISBN";
        OwnPrice(title): de "„{title}“ hat eine eigene Nummer und einen eigenen Preis, ist also vielleicht ein besonderes Exemplar, und bleibt unverändert";
        Download: de "Das ist ein Download, den der Shop nicht ausliefern kann";
        ZeroPrice: de "ist null: In einer Liste heißt das, dass der Titel noch keinen Preis hat";
        UsedWithoutNumber:
            de "ein gebrauchtes oder beschädigtes Exemplar braucht eine eigene Nummer";
        SeveralOffers(isbn):
            de "mehrere Bücher haben die ISBN {isbn}: Nennen Sie eines in einer Spalte Artikelnummer";
        UnclearCopy(sku, title, price):
            de "{sku} hat die ISBN von {title:?}, das {price} kostet";
        FarAboveNew(price):
            de "Dieses gebrauchte Exemplar kostet {price}, weit mehr als das neue Buch. Stimmt das?";
        OffSale(title, value):
            de "{title:?} war im anderen Shop nicht im Verkauf ({value})";
        ProductGroup(title):
            de "{title:?} fasst nur die Produkte anderer Zeilen zusammen";
        NoGoods(title): de "{title:?} ist ein Gutschein oder ein Abonnement. Beides verkauft dieser Shop nicht";
        SalePrice(price):
            de "der Angebotspreis {price} wird nicht übernommen: Das Buch bekommt seinen regulären Preis";
        SecondNumber(code):
            de "der Strichcode {code} ist keine ISBN, und der Artikel behält seine eigene Nummer. Zum Scannen machen Sie den Strichcode zu seiner Nummer";
        StaysArchived(title):
            de "„{title}“ bleibt archiviert";
        MissingPicture(name):
            de "das Archiv hat kein Bild {name:?}";
    }
}

wording! {
    StockRemark {
        CountOutdated(id):
            en "Book {id}: its stock changed during the count",
            de "Buch {id}: Der Bestand hat sich während der Zählung geändert";
        CountFailed(id, reason):
            en "Book {id}: a part of the shop did not answer",
            de "Buch {id}: Ein Teil des Shops hat nicht geantwortet";
        Counted(id, counted, ordered, n): de "Buch {id}: {counted} gezählt, {ordered} bestellt, {n} zu verkaufen.";
        CountedTooFew(id, counted, ordered, n, missing):
            de "Buch {id}: {counted} gezählt, {ordered} bestellt, {n} zu verkaufen. Für Bestellungen fehlen: {missing}. Diese Bestellungen warten auf das nächste Exemplar.";
        MoreWithOrders(n): de "Weitere Bücher mit bestellten Exemplaren: {n}.";
        CountedBefore(n):
            de "Bücher, die mit derselben Datei schon gezählt wurden: {n}. Sie behalten ihren Bestand, damit kein verkauftes Exemplar zurückkommt. Zählen Sie auf der Seite des Buchs neu oder importieren Sie eine Datei mit anderem Inhalt.";
        Negative(id, n):
            en "The book has only {n} copies for sale; the stock can’t be negative.",
            de "Das Buch hat nur {n} Exemplare zu verkaufen; der Bestand kann nicht negativ werden.";
    }
}
