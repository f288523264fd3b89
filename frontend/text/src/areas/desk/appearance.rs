//! The texts of the desk's page about the shop's appearance.

use crate::macros::texts;

texts! {
    desk_appearance: DeskAppearanceTexts {
        title: en "Appearance", de "Gestaltung";
        saved: en "Saved.", de "Gespeichert.";
        view: en "View in the shop", de "Im Shop ansehen";
        conflict:
            en "Nothing was saved, because another administrator has changed this in the meantime. Save again to replace their version.",
            de "Es wurde nichts gespeichert, weil jemand aus Ihrem Team dies inzwischen geändert hat. Speichern Sie erneut, um diese Änderung zu überschreiben.";
        not_stored:
            en "This couldn’t be saved just now. Try again in a moment.",
            de "Das ließ sich gerade nicht speichern. Versuchen Sie es gleich noch einmal.";

        logo: en "Logo", de "Logo";
        logo_help:
            en "Your logo appears on the shop’s pages, as its browser icon, in emails and on new invoices. Invoices you’ve already issued won’t change.",
            de "Ihr Logo erscheint auf den Seiten des Shops, als Browser-Symbol, in E-Mails und auf neuen Rechnungen. Bereits ausgestellte Rechnungen bleiben unverändert.";
        logo_preview: en "Your page header", de "Ihre Kopfzeile";
        logo_file: en "Picture", de "Bild";
        logo_hint(megabytes):
            en "PNG or JPEG, up to {megabytes} MB. The picture is scaled down, and any blank margin is trimmed.",
            de "PNG oder JPEG, bis {megabytes} MB. Das Bild wird verkleinert, leere Ränder werden abgeschnitten.";
        upload_logo: en "Upload logo", de "Logo hochladen";
        replace_logo: en "Replace logo", de "Logo ersetzen";
        remove_logo: en "Remove logo", de "Logo entfernen";
        restore_logo: en "Restore previous logo", de "Voriges Logo wiederherstellen";
        show_name: en "Show shop name", de "Shopnamen anzeigen";
        hide_name: en "Hide shop name", de "Shopnamen ausblenden";
        no_file: en "Choose a picture first.", de "Wählen Sie zuerst ein Bild aus.";
        incomplete_upload:
            en "The upload didn’t finish. Upload the file again.",
            de "Die Datei wurde nicht vollständig übertragen. Laden Sie sie noch einmal hoch.";
        large_file(megabytes):
            en "This file is larger than {megabytes} MB. Save a smaller copy and upload that.",
            de "Diese Datei ist größer als {megabytes} MB. Speichern Sie eine kleinere Kopie und laden Sie diese hoch.";
        many_pixels(megapixels):
            en "This picture is over {megapixels} megapixels, the limit for this file type. Save a smaller copy and upload that.",
            de "Bei diesem Dateityp sind höchstens {megapixels} Megapixel möglich. Speichern Sie eine kleinere Kopie des Bildes und laden Sie diese hoch.";
        other_format(format):
            en "{format} files can’t be used. Open the file, save or export it as PNG or JPEG, and upload that.",
            de "{format}-Dateien werden nicht unterstützt. Speichern oder exportieren Sie das Bild als PNG oder JPEG und laden Sie es dann hoch.";
        no_picture:
            en "This file isn’t a PNG or JPEG picture. Choose a different one.",
            de "Diese Datei ist weder ein PNG- noch ein JPEG-Bild. Wählen Sie eine andere.";
        damaged_picture:
            en "This picture can’t be read. Open it, save it again as PNG or JPEG, and upload that.",
            de "Dieses Bild lässt sich nicht lesen. Öffnen Sie es, speichern Sie es neu als PNG oder JPEG, und laden Sie es dann hoch.";
        blank_picture:
            en "This picture is completely white or transparent. Choose a different one.",
            de "Dieses Bild ist ganz weiß oder durchsichtig. Wählen Sie ein anderes.";
        unknown_logo:
            en "This logo couldn’t be found. Upload it again.",
            de "Dieses Logo wurde nicht gefunden. Laden Sie es noch einmal hoch.";

        accent: en "Accent colour", de "Akzentfarbe";
        accent_help:
            en "Used for buttons and links. Choose any colour: it’s darkened or lightened automatically wherever text would be hard to read.",
            de "Für Schaltflächen und Links. Sie haben freie Wahl: Wo Text schlecht lesbar wäre, wird die Farbe automatisch abgedunkelt oder aufgehellt.";
        colour: en "Colour", de "Farbe";
        on_light: en "On light pages", de "Auf hellen Seiten";
        on_dark: en "On dark pages", de "Auf dunklen Seiten";
        save_accent: en "Save colour", de "Farbe speichern";
        reset_accent: en "Use the default colour", de "Standardfarbe verwenden";
        no_colour:
            en "Enter a colour such as #1d6b4f.",
            de "Geben Sie eine Farbe wie #1d6b4f ein.";

        home: en "Home page", de "Startseite";
        home_help:
            en "The first thing visitors read. Your text is shown whichever language they choose. Leave a field blank to use the default text.",
            de "Das lesen Besucher als Erstes, unabhängig von der gewählten Sprache. Bleibt ein Feld leer, erscheint der Standardtext.";
        headline: en "Headline", de "Überschrift";
        introduction: en "Introduction", de "Einleitung";
        save_home: en "Save home page", de "Startseite speichern";

        pages_hint:
            en {
                before: "You’ll find staff picks, the About page and the other sections of the home page under ",
                marked: "Pages",
                after: ".",
            },
            de {
                before: "Die Empfehlungen, die Seite „Über uns“ und die weiteren Bereiche der Startseite finden Sie unter ",
                marked: "Seiten",
                after: ".",
            };

        photo: en "Photo", de "Foto";
        photo_help:
            en "Shown beside the headline on the home page. A landscape photo of your shop works best.",
            de "Steht neben der Überschrift der Startseite. Am besten wirkt ein Foto Ihres Ladens im Querformat.";
        upload_photo: en "Upload photo", de "Foto hochladen";
        remove_photo: en "Remove photo", de "Foto entfernen";
        restore_photo: en "Restore previous photo", de "Voriges Foto wiederherstellen";
        unknown_photo:
            en "This picture couldn’t be found. Upload it again.",
            de "Dieses Bild wurde nicht gefunden. Laden Sie es noch einmal hoch.";

        languages: en "Languages", de "Sprachen";
        languages_help:
            en "The languages used for the shop’s pages and for emails to customers. Staff can always choose their own language at the desk.",
            de "Die Sprachen für die Seiten des Shops und die E-Mails an Ihre Kundschaft. In der Verwaltung kann das Personal seine Sprache immer selbst wählen.";
        languages_question: en "Show the shop in", de "Shop anzeigen auf";
        any_language(languages): en "{languages}, as each customer prefers", de "{languages}, nach Wahl der Kundschaft";
        only_language(language): en "{language} only", de "Nur {language}";
        save_languages: en "Save languages", de "Sprachen speichern";

        public_status: en "Shop status", de "Shop-Status";
        status_help:
            en "The About page can show which parts of the shop are working and how many orders it has received.",
            de "Die Seite „Über uns“ kann zeigen, welche Teile des Shops in Betrieb sind und wie viele Bestellungen eingegangen sind.";
        status_question: en "Show the status to visitors", de "Status für Besucher anzeigen";
        status_with_samples:
            en "Only while sample books are on sale and the shop isn’t public",
            de "Nur solange Beispielbücher im Verkauf sind und der Shop nicht öffentlich ist";
        status_always: en "Always", de "Immer";
        status_never: en "Never", de "Nie";
        no_status: en "Choose one of the three options.", de "Wählen Sie eine der drei Möglichkeiten.";
        save_status: en "Save choice", de "Auswahl speichern";
    }
}
