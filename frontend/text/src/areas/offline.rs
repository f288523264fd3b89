//! The texts of the page that a browser shows instead of one that it can't load.

use crate::macros::texts;

texts! {
    offline: OfflineTexts {
        title: en "Offline", de "Ohne Verbindung";
        heading: en "The shop can’t be reached", de "Der Laden ist nicht zu erreichen";
        help:
            en "This page is not on your device, and the shop does not answer. You can still open your lists and the pages you have seen. Changes to your lists are saved here and sent when the shop is back.",
            de "Diese Seite ist nicht auf Ihrem Gerät, und der Laden antwortet nicht. Ihre Listen und Seiten, die Sie schon gesehen haben, können Sie trotzdem öffnen. Änderungen an Ihren Listen werden hier gespeichert und gesendet, sobald der Laden wieder da ist.";
        your_lists: en "Your lists", de "Ihre Listen";
    }
}
