//! The desk's words for messages about one value in a file or a form.

use super::{Wording, wording};
use crate::Language;
use domain::message::{CoverError, ValueError};

wording! {
    ValueError {
        Empty: de "ist leer";
        ControlCharacter: de "enthält ein Steuerzeichen";
        Length(n, max): de "hat {n} Zeichen; erlaubt sind {max}";
        TooLong(n): de "hat mehr als {n} Zeichen";
        LeftOutAsTooLong(n, max): de "wurde ausgelassen: {n} Zeichen, erlaubt sind {max}";
        NamesCut(n): de "hat mehr als {n} Zeichen: Die letzten Namen wurden ausgelassen";
        TextCut(n, max): de "hat {n} Bytes und wurde gekürzt; erlaubt sind {max}";
        TooManyBytes(n, max): en "is too long: {n} bytes, at most {max}", de "ist zu lang: {n} Bytes, erlaubt sind {max}";
        Price: de "Ein Preis ist eine Zahl von 0 bis 10000000 mit höchstens zwei Nachkommastellen";
        ComputedPrice: de "Ein Preis ist eine Zahl von 0 bis 10000000";
        AmbiguousPrice(text, whole, part):
            de "{text:?} ist nicht eindeutig: Schreiben Sie {whole},00 oder zwei Nachkommastellen";
        Decimals(price, code): de "{price} hat Nachkommastellen, {code} aber keine: Ein Preis ist eine ganze Zahl";
        RoundedPrice(text, price): de "{text} wurde auf {price} gerundet";
        Units(n): en "copies are a whole number from 0 to {n}", de "Exemplare sind eine ganze Zahl von 0 bis {n}";
        WholeUnits: en "copies are a whole number", de "Exemplare sind eine ganze Zahl";
        FractionOfUnits(text): en "{text}: copies are a whole number", de "{text}: Exemplare sind eine ganze Zahl";
        AmbiguousUnits(text, many, few): de "{text:?} kann {many} oder {few} sein: Schreiben Sie eine dieser Zahlen";
        GuessedUnits(text, n, few): de "{text:?} wurde als {n} gelesen, nicht als {few}";
        Isbn: de "Eine ISBN hat 13 Ziffern und beginnt mit 978 oder 979, oder sie hat 10, deren letzte ein X sein darf";
        CheckDigit: de "Die Prüfziffer dieser ISBN passt nicht: Eine Ziffer ist falsch";
        ShortenedNumber:
            de "Eine Tabellenkalkulation hat diese Nummer gekürzt. Formatieren Sie die Spalte als Text und speichern Sie die Datei noch einmal";
        RoundedNumber:
            de "Eine Tabellenkalkulation hat diese Nummer wohl gerundet. Formatieren Sie die Spalte als Text und geben Sie die ISBN neu ein; stimmt die Nummer, schreiben Sie sie mit Bindestrich";
        Id:
            en "a book’s number is a whole number from 0 to 4294967295",
            de "Die Nummer eines Buchs ist eine ganze Zahl von 0 bis 4294967295";
        Year: de "Ein Jahr ist eine ganze Zahl von -5000 bis 3000";
        Century(late, early): de "Das Jahrhundert ist unklar; schreiben Sie vier Ziffern, etwa {late} oder {early}";
        Date: de "Ein Datum ist 2024, 2024-05 oder 2024-05-17";
        CoarseDate: de "Ein Datum ist ein Jahr, ein Monat oder ein Tag";
        OtherCalendar: de "Das Datum gehört zu einem anderen Kalender";
        Format: de "Eine Ausgabe ist etwa gebunden, Taschenbuch, Pappbuch, E-Book, Hörbuch, Karte oder Noten";
        TaxClass: de "Eine Steuerklasse ist ein Wort aus höchstens 30 Buchstaben, etwa books, standard oder e-books";
        Language: en "write a known code or name, such as en or English", de "Diese Sprache ist nicht bekannt; möglich ist etwa de oder Deutsch";
        Availability: de "Diese Lieferbarkeit kennt der Shop nicht; bekannt sind etwa ja, nein und vergriffen";
        OrderTime: de "Das ist keine Dauer wie 3 Tage oder 2 Wochen, deshalb bekommt der Titel keinen Termin";
        OtherCurrency(theirs, ours):
            en "it is in {theirs}, and the shop sells in {ours}. To take such numbers as they are, enter that currency under “More options”",
            de "ist in {theirs}, der Shop verkauft aber in {ours}. Um solche Zahlen unverändert zu übernehmen, tragen Sie die Währung unter „Weitere Optionen“ ein";
        Topic: de "Jedes Thema eines Pfads hat einen Namen: Belletristik / Krimi";
        Currency: de "Eine Währung hat drei Großbuchstaben, etwa EUR";
        Country: de "Ein Land hat zwei Buchstaben, etwa DE oder AT";
    }
}

wording! {
    CoverError {
        Empty: de "Es ist leer";
        TooLarge(n): de "Es ist größer als {n} KiB";
        OtherKind: de "Es ist weder PNG noch JPEG noch WebP";
        NotWhole: de "Es ist beschädigt oder unvollständig";
        Sides(n): de "Seine Seiten messen nicht 1 bis {n} Pixel";
        PhotoTooLarge(mib):
            de "es hat mehr als {mib} MiB";
        NotReducible:
            de "speichern Sie es als JPEG- oder PNG-Datei mit höchstens 12 Megapixeln";
    }
}
