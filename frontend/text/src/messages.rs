//! The desk's words for the messages of catalogs, and for the notes in the record of changes. They exist only in the
//! base languages.

mod file;
mod import;
mod note;
mod value;

use crate::{BaseLanguage, Language, Texts};
use domain::message::{FieldName, Message, Position};
use domain::note::Note;
use domain::{BookField, Isbn, ItemId, Money, OperatorName};

impl Texts {
    pub fn message(self, message: &Message) -> String {
        message.wording(self.language)
    }

    pub fn note(self, note: &Note) -> String {
        note.wording(self.language)
    }
}

/// A message or one of its values.
trait Wording: ToString {
    fn wording(&self, _: Language) -> String {
        self.to_string()
    }
}

impl Wording for String {}
impl Wording for u8 {}
impl Wording for u32 {}
impl Wording for u64 {}
impl Wording for usize {}
impl Wording for Isbn {}
impl Wording for ItemId {}
impl Wording for Money {}
impl Wording for OperatorName {}

/// Gives each variant of an enum its forms, in which its values are worded too. Without `en`, the desk says the same as the
/// command line. A missing variant or language does not compile.
macro_rules! wording {
    ($type:ident { $($variant:ident $(($($value:ident),+))?: $(en $en:literal,)? de $de:literal;)+ }) => {
        impl Wording for $type {
            fn wording(&self, language: Language) -> String {
                match self {
                    $(Self::$variant $(($($value),+))? => {
                        // A form may omit a value.
                        $($(let $value = $value.wording(language); let _ = &$value;)+)?
                        match language.base() {
                            $crate::BaseLanguage::English => wording!(@first $(format!($en),)? self.to_string()),
                            $crate::BaseLanguage::German => format!($de),
                        }
                    })+
                }
            }
        }
    };
    (@first $first:expr $(, $other:expr)?) => { $first };
}
use wording;

wording! {
    Message {
        Place(value): de "{value}";
        Field(value): de "{value}";
        File(value): en "{value}", de "{value}";
        Workbook(value): en "{value}", de "{value}";
        Column(value): en "{value}", de "{value}";
        Onix(value): en "{value}", de "{value}";
        Reading(value): en "{value}", de "{value}";
        List(value): en "{value}", de "{value}";
        Value(value): en "{value}", de "{value}";
        Row(value): en "{value}", de "{value}";
        Import(value): en "{value}", de "{value}";
        Stock(value): en "{value}", de "{value}";
        Cover(reason):
            en "This picture can’t be used as a cover: {reason}.",
            de "Das Bild eignet sich nicht als Cover: {reason}.";
        At(place, reason): en "{place}: {reason}", de "{place}: {reason}";
        InField(place, field, reason): en "{place}, {field}: {reason}", de "{place}, {field}: {reason}";
        Named(field, error): en "{field} {error}", de "{field} {error}";
        Quoted(text, reason): en "{text:?}: {reason}", de "{text:?}: {reason}";
        LeftOut(text, reason): en "{text:?} was left out: {reason}", de "{text:?} wurde ausgelassen: {reason}";
        TakenAs(text, part, reason):
            en "{text:?} was read as {part}: {reason}",
            de "{text:?} wurde als {part} gelesen: {reason}";
        DefaultPrice(reason): en "the price for new books: {reason}", de "Der Preis für neue Bücher: {reason}";
        ShopCountry(reason): en "SHOP_COUNTRY: {reason}", de "SHOP_COUNTRY: {reason}";
        AsExport(system, reason):
            en "read as an export from {system}: {reason}",
            de "Gelesen als Export aus {system}: {reason}";
        WithNote(reason, note): en "{reason}", de "{reason}";
        WorkbookUnreadable(reason):
            en "this workbook can’t be read: {reason}",
            de "Diese Arbeitsmappe ist nicht lesbar: {reason}";
        WorkbookTooLarge(reason):
            en "this workbook is too large: {reason}. Save the sheet that lists your books as a CSV file",
            de "Diese Arbeitsmappe ist zu groß: {reason}. Speichern Sie das Blatt mit den Büchern als CSV";
        AfterBytes(n, error): en "after {n} bytes: {error}", de "Nach {n} Bytes: {error}";
        ReadingStopped(reason, n):
            en "{reason}. Reading stopped after {n} records",
            de "{reason}. Das Einlesen wurde nach {n} Datensätzen abgebrochen";
        NothingImported(reason): en "{reason}. Nothing was imported", de "{reason}. Nichts wurde importiert";
        NotCompared(reason):
            en "The file couldn’t be compared with your catalogue: {reason}",
            de "Die Datei ließ sich nicht mit Ihrem Katalog vergleichen: {reason}";
        Text(value): de "{value}";
    }
}

impl Wording for Position {
    fn wording(&self, language: Language) -> String {
        match (language.base(), self) {
            (BaseLanguage::English, _) => self.to_string(),
            (BaseLanguage::German, Self::Line(line)) => format!("Zeile {line}"),
            (BaseLanguage::German, Self::Record(number, name)) if name.is_empty() => format!("Datensatz {number}"),
            (BaseLanguage::German, Self::Record(number, name)) => format!("Datensatz {number} ({name})"),
        }
    }
}

impl Wording for FieldName {
    fn wording(&self, language: Language) -> String {
        let label =
            BookField::from_name(&self.name).map_or(self.name.as_str(), |field| language.texts().book_field(field));
        match (language.base(), self.column) {
            (BaseLanguage::English, _) => self.to_string(),
            (BaseLanguage::German, Some(column)) => format!("Spalte {column} ({label})"),
            (BaseLanguage::German, None) => label.into(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ENGLISH;
    use domain::message::{ImportError, ValueError};

    #[test]
    fn inner_messages_are_translated_and_texts_of_files_are_not() {
        let reason = Message::LeftOut("this file is empty".into(), Box::new(ValueError::Year.into()));
        let message = Message::InField(Position::Line(2), FieldName::in_column("year", 5), Box::new(reason));
        let sent: Message = serde_json::from_value(serde_json::json!(message)).expect("a message");
        let german = r#"Zeile 2, Spalte 5 (Jahr der Erstausgabe): "this file is empty" wurde ausgelassen: Das Jahr muss eine ganze Zahl von -5000 bis 3000 sein"#;
        assert_eq!(Language::German.texts().message(&sent), german);
        let english = r#"line 2, column 5 (year): "this file is empty" was left out: the year must be a whole number from -5000 to 3000"#;
        assert_eq!(ENGLISH.message(&sent), english);
    }

    #[test]
    fn the_desk_does_not_speak_of_replicas() {
        let message =
            Message::NotCompared(Box::new(ImportError::ReplicaDown("catalogB does not answer".into()).into()));
        let expected = "The file couldn’t be compared with your catalogue: Part of the shop isn’t responding, and imports need every \
                        part to be running. Try again in a moment.";
        assert_eq!(ENGLISH.message(&message), expected);
    }
}
