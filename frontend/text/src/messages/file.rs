//! The desk's words for messages about a file of books as a whole.

use super::{Wording, wording};
use crate::Language;
use domain::message::{ColumnError, FileError, ListNote, OnixError, ReadingNote, WorkbookError};

wording! {
    FileError {
        Folder: de "Das ist ein Ordner: Wählen Sie eine Datei darin";
        Replaced: de "Die Datei wurde ersetzt, während sie gelesen wurde";
        Empty: de "Die Datei ist leer";
        NoText: de "Diese Datei ist kein Text: Gelesen werden CSV, Excel und ONIX";
        Pdf: de "Aus einem PDF lassen sich keine Bücher lesen: Bitten Sie um eine CSV-, Excel- oder ONIX-Datei";
        Damaged: de "Die Datei ist nicht lesbar: Etwas darin ist beschädigt";
        ArchiveUnreadable(error): de "Dieses Archiv ist nicht lesbar: {error}";
        ArchiveEncrypted: de "Dieses Archiv hat ein Passwort: Entpacken Sie es zuerst";
        ArchiveDamaged(error): de "Das Archiv ist beschädigt: {error}";
        ArchiveEmpty: de "Dieses Archiv enthält keine Dateien";
        NestedArchive(name): de "Dieses Archiv enthält ein weiteres, {name}: Entpacken Sie es zuerst";
        SeveralFiles(n, names):
            de "Dieses Archiv enthält {n} Dateien ({names}): Entpacken Sie es und importieren Sie sie einzeln";
        UnknownEncoding(name): de "Der Zeichensatz {name:?} ist nicht bekannt: Wählen Sie einen aus der Liste";
        WrongEncoding(name):
            en "it has a letter that is not {name}: choose the file’s encoding under “More options”",
            de "Ein Buchstabe ist nicht {name}; wählen Sie den Zeichensatz unter „Weitere Optionen“";
        CutInLetter: de "Die Datei endet mitten in einem Buchstaben: Sie ist abgeschnitten";
        CutInRow: de "Die Datei endet mitten in dieser Zeile: Sie ist abgeschnitten";
        BookTooLarge(n): de "Ein Buch mit mehr als {n} MiB: Etwas darin ist nicht geschlossen";
        OpenQuote: de "In dieser Zeile beginnt ein Anführungszeichen, das nie geschlossen wird";
        MissingQuote(n):
            de "In Zeile {n} beginnt ein Text in Anführungszeichen und geht nach dem nächsten weiter: Ein Anführungszeichen fehlt";
    }
}

wording! {
    WorkbookError {
        Empty: de "Die sichtbaren Blätter dieser Arbeitsmappe sind leer";
        NoSpreadsheet: de "Diese OpenDocument-Datei ist keine Tabelle";
        Encrypted: de "Sie hat ein Passwort. Speichern Sie sie ohne";
        CutOff: de "Sie ist abgeschnitten";
        TooDeep: de "Ihre Elemente sind zu tief verschachtelt";
        UnknownEntity: de "Sie enthält eine unbekannte Entität";
        Span(n): de "Ihre Blätter umfassen {n} Zellen";
        Memory(n): de "Texte und Formate brauchen mehr als {n} MiB Speicher";
        UnpackedSize(n): de "Entpackt hat sie mehr als {n} GiB";
        LongText: de "Sie enthält einen Text von mehreren MiB";
        LongRecord: de "Sie enthält einen Text von mehr als 1 MiB";
        LargePart(n): de "Sie enthält ein Bild oder einen anderen Teil von mehr als {n} MiB";
        Rows(n): de "Ein Blatt hat mehr als {n} Zeilen";
        Sheets(n): de "Sie hat mehr als {n} Blätter";
        LongRow(line, n): de "Zeile {line} hat mehr als {n} KiB Text";
        Cells(n): de "Sie hat mehr als {n} Millionen Zellen";
        TextSize(n): de "Ihre Zellen haben mehr als {n} GiB Text";
    }
}

wording! {
    ColumnError {
        MappingSyntax(systems): de "Schreiben Sie title=Titel,price=Preis oder nennen Sie ein System: {systems}";
        UnknownField(name, names): de "{name:?} ist keine Spalte; bekannt sind {names}";
        MappingWithoutName(name): de "Auf {name}= folgt der Name der Spalte in der Datei";
        MappedTwice(field): en "{field} was chosen for two columns", de "{field} ist zwei Spalten zugeordnet";
        Duplicate(name): de "Die Spalte {name} kommt zweimal vor";
        Missing(name, field): de "Es gibt keine Spalte {name:?} (zugeordnet als {field})";
        NoKey:
            en "a file needs a column with the ISBN or a number of your own, by which its books are found again",
            de "Eine Datei braucht eine Spalte mit der ISBN oder einer eigenen Nummer, an der die Bücher wiedererkannt werden";
        UnclearKey(names, option):
            en "a file needs a column with the ISBN or a number of your own; it has {names}",
            de "Eine Datei braucht eine Spalte mit der ISBN oder einer eigenen Nummer; sie hat {names}";
        OnlyKeys:
            en "this file names books, but says nothing about them: it needs a title, a price or copies",
            de "Diese Datei nennt Bücher, sagt aber nichts über sie: Sie braucht Titel, Preis oder Bestand";
        UnmappedId:
            en "if the column id has the numbers of this shop, add id=id to the names of the columns",
            de "Wenn die Spalte id die Nummern dieses Shops enthält, ergänzen Sie id=id bei den Namen der Spalten";
        UnclearId(option):
            en "if the column id has the numbers of this shop, add id=id to the names of the columns",
            de "Wenn die Spalte id die Nummern dieses Shops enthält, ergänzen Sie id=id bei den Namen der Spalten";
        ValueInHeader(value): de "Die erste Zeile muss die Spalten benennen, enthält aber den Wert {value}";
        NoHeader(known, names):
            de "Die erste Zeile muss die Spalten benennen, etwa ISBN, Titel und Preis; sie enthält {names}";
        Unknown(names, option):
            en "unknown columns: {names}. Name them as in the example",
            de "Unbekannte Spalten: {names}. Benennen Sie sie wie im Beispiel";
        Guessed(names, guess, option):
            en "unknown columns: {names}. Name them as in the example",
            de "Unbekannte Spalten: {names}. Benennen Sie sie wie im Beispiel";
        GuessedOptional(names, guess, option, without):
            en "unknown columns: {names}. Name them as in the example",
            de "Unbekannte Spalten: {names}. Benennen Sie sie wie im Beispiel";
    }
}

wording! {
    OnixError {
        LateDeclaration: de "Eine XML-Deklaration steht mitten in der Datei";
        OtherXml: de "Dieses XML ist keine ONIX-Nachricht";
        NoMessage: de "Diese Datei enthält keine ONIX-Nachricht";
        CutInMessage: de "Die Datei endet vor ihrer Nachricht: Sie ist abgeschnitten";
        CutInRecord: de "Die Datei endet mitten in diesem Datensatz: Sie ist abgeschnitten";
        TooDeep: de "Elemente sind zu tief verschachtelt";
        UnknownEntity(name): de "&{name}; ist kein Zeichen";
        OwnEntities: de "Die Datei deklariert eigene Entitäten, die nicht gelesen werden";
        Release2: de "Das ist ONIX 2.1, das 2014 endete: Bitten Sie den Absender um ONIX 3";
        OtherRelease(release): de "ONIX {release} wird nicht gelesen, nur ONIX 3";
        TestRecord: de "Das ist ein Testdatensatz";
        NotAnnounced(day):
            de "Der Verlag erlaubt vor dem {day} weder die Ankündigung noch Bestellungen: Importieren Sie den Titel an diesem Tag noch einmal";
        NoSalesRights(country): de "Der Verlag bietet den Titel in {country} nicht zum Verkauf an";
        TradePack: de "Das ist ein Paket für den Handel";
        NoBook(number): de "Die Nummer {number} gehört zu keinem Buch";
        NoIsbn: de "fehlt (ProductIDType 15, 03 oder 02), sodass das Buch nicht wiedererkannt würde";
        Missing: de "fehlt";
        Free: de "Das Buch ist kostenlos";
        NoPriceYet: de "Das Buch hat noch keinen Preis";
        NotSoldSeparately: de "Das Buch wird nicht einzeln verkauft";
        PriceOnRequest: de "Der Lieferant nennt den Preis auf Anfrage";
        OtherCountries: de "fehlt für das Land dieses Shops";
        NoConsumerPrice: de "Es gibt heute keinen Ladenpreis, nur andere wie den Einkaufspreis";
        UnknownCountry:
            en "it depends on the country: choose the shop’s country in the settings",
            de "hängt vom Land ab: Wählen Sie das Land des Shops in den Einstellungen";
        IncompleteTax: de "ist ohne Steuer, und die Steuer fehlt";
        NoTax: de "ist ohne Steuer, und der Datensatz nennt sie nicht";
        OtherCurrencies(ours, others, code):
            en "there is none in {ours}, only in {others}. With the currency {code} under “More options”, its number is taken as it is",
            de "fehlt in {ours}, es gibt ihn nur in {others}. Mit der Währung {code} unter „Weitere Optionen“ wird die Zahl unverändert übernommen";
        UnknownCurrency(others, code):
            en "there is one in {others}, and the currency of the shop is not known. With the currency {code} under “More options”, its number is taken as it is",
            de "steht in {others} da, und die Währung des Shops ist nicht bekannt. Mit der Währung {code} unter „Weitere Optionen“ wird die Zahl unverändert übernommen";
        LaterPrice(price, day):
            de "{price} gilt ab {day}: Importieren Sie die Datei an diesem Tag noch einmal";
    }
}

wording! {
    ListNote {
        Totals(name, available, missing, gone):
            de "{name} meldet {available} Titel als lieferbar, {missing} als zurzeit nicht lieferbar und {gone} als vergriffen.";
        Dropped(n): de "Titel, die nicht mehr in der Liste stehen und über sie nicht mehr bestellbar sind: {n}.";
        Changed(n): de "Titel mit anderer Lieferbarkeit als in der letzten Liste: {n}.";
        Corrected(n): de "Bücher, die Titel, Autor, Thema oder Erstverkaufstag so behalten, wie Ihr Team sie erfasst hat: {n}.";
        Recalled: de "Die Datei wurde mit den Antworten zur letzten Datei dieses Lieferanten mit denselben Spalten gelesen.";
        NotRemembered: de "Die Antworten ließen sich nicht beim Lieferanten speichern. Der nächste Import fragt deshalb noch einmal.";
        NoWholeList: de "Der Shop hat keine Gesamtliste dieses Lieferanten. Bestellbar sind deshalb nur die Titel dieser Datei.";
    }
}

wording! {
    ReadingNote {
        Export(system): de "Gelesen als Export von {system}";
        Sheet(name, others): de "Gelesen wurde das Blatt {name:?}, nicht {others}";
        SheetAmongMany(name, others, n): de "Gelesen wurde das Blatt {name:?}, nicht {others} und {n} weitere";
        Encoding(name):
            en "Read as {name}. If letters are wrong, choose the file’s encoding under “More options”",
            de "Gelesen als {name}. Falls Buchstaben falsch sind, wählen Sie den Zeichensatz unter „Weitere Optionen“";
        RepairedLetters(n): de "Buchstaben, die nicht UTF-8 waren und als Windows-1252 gelesen wurden: {n}";
        IgnoredColumns(names): de "Nicht importierte Spalten: {names}";
        StrayCells(n): de "Zellen in Spalten ohne Namen wurden nicht importiert; die erste steht in Zeile {n}";
        PicturesNotImported(n):
            en "Pictures that the file names and that are not imported: {n}. To import them, upload a zip archive of the file and its pictures",
            de "Bilder, die die Datei nennt und die nicht importiert werden: {n}. Laden Sie dafür ein Zip-Archiv mit der Datei und ihren Bildern hoch";
        CoversOnline(n): de "Cover, die die Datei mit einer Webadresse nennt: {n}. Sie können sie nach dem Import abrufen";
        UnusedPictures(n, name):
            de "Bilder im Archiv, die zu keiner Zeile gehören: {n}, etwa „{name}“. Benennen Sie jedes nach seiner ISBN, oder nennen Sie es in einer Spalte Cover";
        CoversImported(n, failed):
            en "Covers imported: {n}. Not imported: {failed}.",
            de "Importierte Cover: {n}. Nicht importiert: {failed}.";
        TaxedAsBooks(n):
            de "Neue Artikel ohne ISBN und Steuerklasse, die wie Bücher besteuert werden: {n}. Geben Sie anderen Waren ihre Klasse";
        UnknownSuppliers(names):
            de "Die Spalte supply nennt Lieferanten, die der Shop nicht hat: {names}. Die Kundschaft kann diese Bücher erst bestellen, wenn Sie den Lieferanten in den Einstellungen anlegen";
        FarAboveNew(n):
            de "Gebrauchte Exemplare, die weit mehr kosten als das neue Buch: {n}";
        UsedBesideStock(n):
            de "Gebrauchte Varianten, die neben ein vorrätiges Buch kommen: {n}. Hat ein früherer Import sie zu dessen Bestand gezählt, importieren Sie diese Datei als Inventur";
    }
}
