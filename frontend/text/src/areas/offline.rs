//! The texts of the page that a browser shows instead of one that it can't load.

use crate::macros::texts;

texts! {
    offline: OfflineTexts {
        title: en "Offline", de "Keine Verbindung";
        heading: en "We can’t connect to the shop", de "Der Shop ist nicht erreichbar";
        help:
            en "The shop isn’t responding, and this page isn’t saved on your device. You can still open your lists and the pages you’ve already visited. Any changes to your lists will be saved on this device and sent when you’re connected again.",
            de "Der Shop antwortet nicht, und diese Seite ist nicht auf Ihrem Gerät gespeichert. Ihre Listen und bereits besuchte Seiten können Sie trotzdem öffnen. Änderungen an Ihren Listen werden auf diesem Gerät gespeichert und übertragen, sobald der Shop wieder erreichbar ist.";
        your_lists: en "Your lists", de "Ihre Listen";
    }
}
