//! The texts of the desk's page about the shop's appearance.

use crate::macros::texts;

texts! {
    desk_appearance: DeskAppearanceTexts {
        title: en "Appearance", de "Gestaltung";
        saved: en "Saved.", de "Gespeichert.";
        view: en "See it in the shop", de "Im Laden ansehen";
        conflict:
            en "Nothing was saved: somebody else has changed this in the meantime. Save again to replace their version.",
            de "Nichts wurde gespeichert: Jemand anderes hat dies inzwischen geändert. Speichern Sie erneut, um diese Fassung zu ersetzen.";
        not_stored:
            en "This could not be saved just now. Try again in a moment.",
            de "Das ließ sich gerade nicht speichern. Versuchen Sie es gleich noch einmal.";

        logo: en "Logo", de "Logo";
        logo_help:
            en "Shown on the shop’s pages, as its icon, in e-mails and on new invoices. Issued invoices stay as they are.",
            de "Erscheint auf den Seiten des Ladens, als Symbol, in E-Mails und auf neuen Rechnungen. Ausgestellte Rechnungen bleiben, wie sie sind.";
        logo_preview: en "The head of your pages", de "Der Kopf Ihrer Seiten";
        logo_file: en "Picture", de "Bild";
        logo_hint(megabytes):
            en "PNG or JPEG, up to {megabytes} MB. It is scaled down, and an empty margin is cut off.",
            de "PNG oder JPEG, bis {megabytes} MB. Es wird verkleinert, und ein leerer Rand wird abgeschnitten.";
        upload_logo: en "Upload logo", de "Logo hochladen";
        replace_logo: en "Replace logo", de "Logo ersetzen";
        remove_logo: en "Remove logo", de "Logo entfernen";
        restore_logo: en "Bring back the previous logo", de "Voriges Logo zurückholen";
        show_name: en "Show the name beside it", de "Namen daneben zeigen";
        hide_name: en "Hide the name beside it", de "Namen daneben ausblenden";
        no_file: en "Choose a picture first.", de "Wählen Sie zuerst ein Bild aus.";
        incomplete_upload:
            en "The picture did not arrive completely. Upload it again.",
            de "Das Bild ist nicht vollständig angekommen. Laden Sie es noch einmal hoch.";
        large_file(megabytes):
            en "This file has more than {megabytes} MB. Save a smaller copy, and upload that.",
            de "Diese Datei hat mehr als {megabytes} MB. Speichern Sie eine kleinere Kopie, und laden Sie diese hoch.";
        many_pixels(megapixels):
            en "This picture has more than {megapixels} megapixels, the limit for its kind of file. Save a smaller copy, and upload that.",
            de "Dieses Bild hat mehr als {megapixels} Megapixel, die Grenze für diese Dateiart. Speichern Sie eine kleinere Kopie, und laden Sie diese hoch.";
        other_format(format):
            en "{format} files can’t be used. Open the file, save or export it as PNG or JPEG, and upload that.",
            de "{format}-Dateien lassen sich nicht verwenden. Öffnen Sie die Datei, speichern oder exportieren Sie sie als PNG oder JPEG, und laden Sie diese hoch.";
        no_picture:
            en "This file is neither a PNG nor a JPEG picture. Choose another one.",
            de "Diese Datei ist weder ein PNG- noch ein JPEG-Bild. Wählen Sie eine andere.";
        damaged_picture:
            en "This picture can’t be read. Open it, save it again as PNG or JPEG, and upload that.",
            de "Dieses Bild lässt sich nicht lesen. Öffnen Sie es, speichern Sie es neu als PNG oder JPEG, und laden Sie es dann hoch.";
        blank_picture:
            en "This picture is all white or transparent. Choose another one.",
            de "Dieses Bild ist ganz weiß oder durchsichtig. Wählen Sie ein anderes.";
        unknown_logo:
            en "The shop does not have this logo. Upload it again.",
            de "Der Laden hat dieses Logo nicht. Laden Sie es noch einmal hoch.";

        accent: en "Accent colour", de "Akzentfarbe";
        accent_help:
            en "For buttons and links. Choose any: it is made darker or lighter where text would be hard to read.",
            de "Für Schaltflächen und Links. Wählen Sie frei: Die Farbe wird dunkler oder heller, wo Text schlecht lesbar wäre.";
        colour: en "Colour", de "Farbe";
        on_light: en "On light pages", de "Auf hellen Seiten";
        on_dark: en "On dark pages", de "Auf dunklen Seiten";
        save_accent: en "Save colour", de "Farbe speichern";
        reset_accent: en "Use the standard colour", de "Standardfarbe verwenden";
        no_colour:
            en "Enter a colour such as #1d6b4f.",
            de "Geben Sie eine Farbe wie #1d6b4f ein.";

        home: en "Home page", de "Startseite";
        home_help:
            en "The first words that visitors read, whichever language they have chosen. An empty field shows the standard text.",
            de "Die ersten Worte, die Besucher lesen, gleich in welcher Sprache. Ein leeres Feld zeigt den Standardtext.";
        headline: en "Headline", de "Überschrift";
        introduction: en "Introduction", de "Einleitung";
        save_home: en "Save home page", de "Startseite speichern";

        picks: en "Staff picks", de "Empfehlungen";
        about: en "About page", de "Seite „Über uns“";
        pages_hint:
            en ["Staff picks, the About page and the other rows of the home page are under ", "Pages", "."],
            de ["Die Empfehlungen, die Seite „Über uns“ und die weiteren Reihen der Startseite finden Sie unter ", "Seiten", "."];

        photo: en "Photo", de "Foto";
        photo_help:
            en "Shown beside the headline of the home page. A wide photo of your shop works best.",
            de "Steht neben der Überschrift der Startseite. Am besten wirkt ein Foto Ihres Ladens im Querformat.";
        upload_photo: en "Upload photo", de "Foto hochladen";
        remove_photo: en "Remove photo", de "Foto entfernen";
        restore_photo: en "Bring back the previous photo", de "Voriges Foto zurückholen";
        unknown_photo:
            en "The shop does not have this picture. Upload it again.",
            de "Der Laden hat dieses Bild nicht. Laden Sie es noch einmal hoch.";

        languages: en "Languages", de "Sprachen";
        languages_help:
            en "The languages of the shop’s pages, and so of the mails to customers. Staff can always choose their own at the desk.",
            de "Die Sprachen der Seiten des Ladens, und damit der E-Mails an die Kundschaft. Das Personal kann seine eigene immer wählen.";
        languages_question: en "Customers read the shop in", de "Die Kundschaft liest den Laden auf";
        any_language(languages): en "{languages}, as they prefer", de "{languages}, nach eigener Wahl";
        only_language(language): en "{language} only", de "Nur {language}";
        save_languages: en "Save languages", de "Sprachen speichern";

        public_status: en "Shop status", de "Status des Ladens";
        status_help:
            en "The about page can show which parts of the shop are working, and how many orders it has had.",
            de "Die Seite „Über uns“ kann zeigen, welche Teile des Ladens in Betrieb sind und wie viele Bestellungen er hatte.";
        status_question: en "Visitors see the status", de "Besucher sehen den Status";
        status_with_samples:
            en "Only while sample books are on sale, and the shop is not public",
            de "Nur solange Beispielbücher im Verkauf sind und der Shop nicht öffentlich ist";
        status_always: en "Always", de "Immer";
        status_never: en "Never", de "Nie";
        no_status: en "Choose one of the three.", de "Wählen Sie eine der drei Möglichkeiten.";
        save_status: en "Save choice", de "Auswahl speichern";
    }
}
