//! The texts of the desk's list of the shop's own pages, and of their editor.

use crate::macros::texts;

texts! {
    desk_pages: DeskPageTexts {
        title: en "Pages", de "Seiten";
        introduction:
            en "A page has a text, a picture and books with your notes: staff picks, a themed table, events. The menu and the home page show pages in this order.",
            de "Eine Seite hat einen Text, ein Bild und Bücher mit Ihren Notizen: Empfehlungen, ein Thementisch, Veranstaltungen. Menü und Startseite zeigen die Seiten in dieser Reihenfolge.";
        new_page: en "Title of a new page", de "Titel einer neuen Seite";
        new_page_example: en "Winter reading", de "Bücher für den Winter";
        create: en "Create page", de "Seite anlegen";
        draft: en "Draft", de "Entwurf";
        published: en "Published", de "Veröffentlicht";
        unused: en "Shown once it has a book", de "Erscheint mit dem ersten Buch";
        deleted: en "Deleted", de "Gelöscht";
        in_menu: en "In the menu", de "Im Menü";
        on_home_page: en "On the home page", de "Auf der Startseite";
        two_versions: en "Two versions: please choose", de "Zwei Fassungen: bitte wählen";
        samples_hint:
            en "The sample pages disappear when you publish a page of your own, or remove the sample books.",
            de "Die Beispielseiten verschwinden, sobald Sie eine eigene Seite veröffentlichen oder die Beispielbücher entfernen.";
        deleted_pages: en "Deleted pages", de "Gelöschte Seiten";
        choose_page:
            en { One: "Choose the page for the book that you ticked, or create a new page.", Other: "Choose the page for the {n} books that you ticked, or create a new page." },
            de { One: "Wählen Sie die Seite für das markierte Buch, oder legen Sie eine neue an.", Other: "Wählen Sie die Seite für die {n} markierten Bücher, oder legen Sie eine neue an." };
        add_here: en "Add to this page", de "Zu dieser Seite hinzufügen";
        add_to_page: en "Add to a page", de "Zu einer Seite hinzufügen";
        home_settings: en "Headline and photo of the home page", de "Überschrift und Foto der Startseite";

        page_title: en "Title", de "Titel";
        address: en "Web address", de "Webadresse";
        address_hint: en "If you change it, the old address leads here.", de "Wenn Sie sie ändern, führt die alte Adresse hierher.";
        text: en "Text", de "Text";
        text_hint:
            en "Leave an empty line between paragraphs. Web and email addresses become links. The home page shows the first paragraph.",
            de "Lassen Sie zwischen Absätzen eine Leerzeile. Web- und E-Mail-Adressen werden zu Links. Die Startseite zeigt den ersten Absatz.";
        formatting:
            en ["# A heading", "- An item in a list", "*italic*", "**bold**", "[Get tickets](https://example.org)"],
            de ["# Eine Überschrift", "- Ein Punkt einer Liste", "*kursiv*", "**fett**", "[Karten kaufen](https://example.org)"];
        text_picture: en "Put a picture into the text", de "Ein Bild in den Text einfügen";
        text_picture_hint:
            en "The picture is added as a line at the end of the text. You can move that line.",
            de "Das Bild wird als Zeile am Ende des Textes angefügt. Sie können diese Zeile verschieben.";
        description: en "What the picture shows, for visitors who can’t see it", de "Was das Bild zeigt, für alle, die es nicht sehen können";
        insert: en "Add the picture", de "Bild einfügen";
        picture: en "Picture", de "Bild";
        picture_hint(megabytes): en "A JPEG or PNG file of up to {megabytes} MB.", de "Eine JPEG- oder PNG-Datei bis {megabytes} MB.";
        upload: en "Upload", de "Hochladen";
        remove_picture: en "Remove the picture", de "Bild entfernen";
        visibility: en "Visibility", de "Sichtbarkeit";
        publish: en "Publish", de "Veröffentlichen";
        unpublish: en "Make it a draft again", de "Wieder zum Entwurf machen";
        preview: en "Save and preview", de "Speichern und Vorschau";
        delete: en "Delete the page", de "Seite löschen";
        bring_back: en "Bring back", de "Zurückholen";
        saves_all: en "Every button also saves what you have typed.", de "Jede Schaltfläche speichert auch, was Sie eingegeben haben.";
        is_live: en "Customers see your changes at once.", de "Die Kundschaft sieht Ihre Änderungen sofort.";
        no_books: en "This page has no books yet.", de "Diese Seite hat noch keine Bücher.";
        book_query: en "Scan a book, or search by title or author", de "Buch scannen oder nach Titel oder Autor suchen";
        add: en "Add", de "Hinzufügen";
        tick_hint: en "To add many books, tick them under Books.", de "Um viele Bücher hinzuzufügen, markieren Sie sie unter Bücher.";
        note: en "Note", de "Notiz";
        signature: en "Signed", de "Unterschrift";
        signature_example: en "From the crime table", de "Vom Krimitisch";
        write_note: en "Write a note", de "Notiz schreiben";
        save_notes: en "Save notes", de "Notizen speichern";
        move_to_top: en "To the top", de "An den Anfang";
        move_up: en "Move up", de "Nach oben";
        move_down: en "Move down", de "Nach unten";
        hidden_book: en "Archived, not shown", de "Archiviert, nicht sichtbar";
        sold_copy: en "This copy is sold", de "Dieses Exemplar ist verkauft";
        choose_book: en "Which book do you mean?", de "Welches Buch meinen Sie?";
        more_books:
            en "More books match. Add the author’s name, or enter the ISBN.",
            de "Es passen noch mehr Bücher. Ergänzen Sie den Namen des Autors, oder geben Sie die ISBN ein.";

        created:
            en "The page is a draft. Customers will see it when you publish it.",
            de "Die Seite ist ein Entwurf. Die Kundschaft sieht sie, sobald Sie sie veröffentlichen.";
        was_published: en "The page is published.", de "Die Seite ist veröffentlicht.";
        was_unpublished: en "The page is a draft again. Customers can’t see it.", de "Die Seite ist wieder ein Entwurf. Die Kundschaft sieht sie nicht.";
        is_deleted: en "This page is deleted. Customers can’t see it.", de "Diese Seite ist gelöscht. Die Kundschaft sieht sie nicht.";
        was_restored: en "The page is back.", de "Die Seite ist wieder da.";
        not_linked:
            en "No link leads to this page yet. Tick “In the menu” or “On the home page”, and save.",
            de "Noch führt kein Link zu dieser Seite. Wählen Sie „Im Menü“ oder „Auf der Startseite“, und speichern Sie.";
        book_added(title): en "“{title}” is on the page.", de "„{title}“ steht auf der Seite.";
        books_added: en "The books are on the page, at the end of its list.", de "Die Bücher stehen auf der Seite, am Ende der Liste.";
        book_removed(title): en "“{title}” was taken off the page.", de "„{title}“ wurde von der Seite genommen.";
        picture_removed: en "The picture was removed.", de "Das Bild wurde entfernt.";
        pages_from_tags:
            en "Each ticked tag has a page now. New pages are drafts: open one to look it over and publish it.",
            de "Jedes markierte Schlagwort hat jetzt eine Seite. Neue Seiten sind Entwürfe: Öffnen Sie eine, um sie zu prüfen und zu veröffentlichen.";
        missing_pages(addresses):
            en "The text links to pages that are not published: {addresses}. Check the spelling, or publish them.",
            de "Der Text verweist auf Seiten, die nicht veröffentlicht sind: {addresses}. Prüfen Sie die Schreibweise, oder veröffentlichen Sie sie.";
        unusable_links(addresses):
            en "Customers won’t get these links or pictures: {addresses}. A link must begin with https://, http://, mailto:, tel: or /, and a picture must be uploaded here.",
            de "Diese Links oder Bilder erscheinen nicht: {addresses}. Ein Link muss mit https://, http://, mailto:, tel: oder / beginnen, und ein Bild muss hier hochgeladen sein.";

        other_version:
            en "A colleague has saved the version below. Copy what you want to keep into the field above, then save.",
            de "Diese Fassung wurde inzwischen von anderer Seite gespeichert. Kopieren Sie in das Feld darüber, was bleiben soll, und speichern Sie.";
        empty_version: en "(empty)", de "(leer)";
        conflict:
            en "Nothing was saved, because a colleague has changed the same part of this page. Both versions are shown below.",
            de "Nichts wurde gespeichert, weil derselbe Teil dieser Seite inzwischen geändert wurde. Unten stehen beide Fassungen.";
        note_without_book(title, note):
            en "Nothing was saved, because a colleague has taken “{title}” off this page. Your note on it was: {note}",
            de "Nichts wurde gespeichert, weil „{title}“ inzwischen von dieser Seite genommen wurde. Ihre Notiz dazu lautete: {note}";
        no_title: en "Give the page a title.", de "Geben Sie der Seite einen Titel.";
        too_long(field, length, most):
            en "Nothing was saved. {field}: {length} characters are too many. Shorten it to {most}.",
            de "Nichts wurde gespeichert. {field}: {length} Zeichen sind zu viele. Kürzen Sie auf {most}.";
        address_taken(title):
            en "Nothing was saved, because the page “{title}” has this address. Choose another one.",
            de "Nichts wurde gespeichert, weil die Seite „{title}“ diese Adresse hat. Wählen Sie eine andere.";
        too_many_pages(most):
            en "A shop can have {most} pages. Delete one first.",
            de "Ein Laden kann {most} Seiten haben. Löschen Sie zuerst eine.";
        too_many_books(most):
            en "Nothing was saved, because a page can have at most {most} books. Remove some, or use a second page.",
            de "Nichts wurde gespeichert, weil eine Seite höchstens {most} Bücher haben kann. Entfernen Sie einige, oder nehmen Sie eine zweite Seite.";
        too_large:
            en "Nothing was saved, because the text and the notes of this page are too long together. Shorten some, or use a second page.",
            de "Nichts wurde gespeichert, weil Text und Notizen dieser Seite zusammen zu lang sind. Kürzen Sie etwas, oder nehmen Sie eine zweite Seite.";
        always_published: en "The About page is always published.", de "Die Seite „Über uns“ ist immer veröffentlicht.";
        not_stored:
            en "This may not have been saved. What you typed is still here: try again in a moment.",
            de "Das wurde vielleicht nicht gespeichert. Ihre Eingaben stehen noch hier: Versuchen Sie es gleich noch einmal.";
        no_query: en "Enter an ISBN or a title.", de "Geben Sie eine ISBN oder einen Titel ein.";
        no_book(query):
            en "No book on sale matches “{query}”. Check the ISBN, or try fewer words.",
            de "Kein Buch im Verkauf passt zu „{query}“. Prüfen Sie die ISBN, oder versuchen Sie weniger Wörter.";
        no_search:
            en "Books can’t be looked up just now. Try again in a moment.",
            de "Bücher lassen sich gerade nicht suchen. Versuchen Sie es gleich noch einmal.";
    }
}
