//! The texts of the desk's list of the shop's own pages, and of their editor.

use crate::macros::texts;

texts! {
    desk_pages: DeskPageTexts {
        title: en "Pages", de "Seiten";
        introduction:
            en "A page can have text, a picture and books with your own notes. Use pages for staff picks, a themed table or events. They appear in the menu and on the home page in this order.",
            de "Eine Seite kann Text, ein Bild und Bücher mit Ihren Notizen enthalten, etwa für Empfehlungen, einen Thementisch oder Veranstaltungen. Im Menü und auf der Startseite erscheinen die Seiten in dieser Reihenfolge.";
        new_page: en "New page title", de "Titel der neuen Seite";
        new_page_example: en "Winter reading", de "Bücher für den Winter";
        create: en "Create page", de "Seite anlegen";
        draft: en "Draft", de "Entwurf";
        published: en "Published", de "Veröffentlicht";
        unused: en "Hidden until you add a book", de "Erscheint mit dem ersten Buch";
        deleted: en "Deleted", de "Gelöscht";
        in_menu: en "In the menu", de "Im Menü";
        on_home_page: en "On the home page", de "Auf der Startseite";
        two_versions: en "Two versions: please choose", de "Zwei Fassungen: bitte wählen";
        samples_hint:
            en "The sample pages disappear when you publish a page of your own or remove the sample books.",
            de "Die Beispielseiten verschwinden, sobald Sie eine eigene Seite veröffentlichen oder die Beispielbücher entfernen.";
        deleted_pages: en "Deleted pages", de "Gelöschte Seiten";
        choose_page:
            en { One: "Choose a page for the book you ticked, or create a new one.", Other: "Choose a page for the {n} books you ticked, or create a new one." },
            de { One: "Wählen Sie die Seite für das markierte Buch, oder legen Sie eine neue an.", Other: "Wählen Sie die Seite für die {n} markierten Bücher, oder legen Sie eine neue an." };
        add_here: en "Add to this page", de "Zu dieser Seite hinzufügen";
        add_to_page: en "Add to a page", de "Zu einer Seite hinzufügen";
        home_settings: en "Home page headline and photo", de "Überschrift und Foto der Startseite";

        page_title: en "Title", de "Titel";
        address: en "Web address", de "Webadresse";
        address_hint:
            en "If you change this, the old address will redirect here.",
            de "Wenn Sie die Adresse ändern, leitet die alte hierher weiter.";
        text: en "Text", de "Text";
        text_hint:
            en "Leave a blank line between paragraphs. Web and email addresses become links. The home page shows the first paragraph.",
            de "Lassen Sie zwischen Absätzen eine Leerzeile. Web- und E-Mail-Adressen werden zu Links. Die Startseite zeigt den ersten Absatz.";
        formatting:
            en ["# A heading", "- An item in a list", "*italic*", "**bold**", "[Get tickets](https://example.org)"],
            de ["# Eine Überschrift", "- Ein Listenpunkt", "*kursiv*", "**fett**", "[Karten kaufen](https://example.org)"];
        text_picture: en "Add a picture to the text", de "Ein Bild in den Text einfügen";
        text_picture_hint:
            en "The picture is added as a line at the end of the text. Move that line to wherever you want the picture.",
            de "Das Bild wird als Zeile am Ende des Textes angefügt. Sie können diese Zeile verschieben.";
        description:
            en "Describe the picture for visitors who can’t see it",
            de "Bildbeschreibung für alle, die das Bild nicht sehen können";
        insert: en "Add picture", de "Bild einfügen";
        picture: en "Picture", de "Bild";
        picture_hint(megabytes): en "A JPEG or PNG file of up to {megabytes} MB.", de "Eine JPEG- oder PNG-Datei bis {megabytes} MB.";
        upload: en "Upload", de "Hochladen";
        remove_picture: en "Remove picture", de "Bild entfernen";
        visibility: en "Visibility", de "Sichtbarkeit";
        publish: en "Publish", de "Veröffentlichen";
        unpublish: en "Unpublish", de "Auf Entwurf zurücksetzen";
        preview: en "Save and preview", de "Speichern und Vorschau";
        delete: en "Delete page", de "Seite löschen";
        bring_back: en "Restore", de "Wiederherstellen";
        saves_all:
            en "Whichever button you press, what you’ve typed is saved too.",
            de "Ihre Eingaben werden bei jeder Schaltfläche mitgespeichert.";
        is_live:
            en "Customers will see your changes straight away.",
            de "Ihre Änderungen sind sofort im Shop sichtbar.";
        no_books: en "This page has no books yet.", de "Auf dieser Seite stehen noch keine Bücher.";
        book_query: en "Scan a book, or search by title or author", de "Buch scannen oder nach Titel oder Autor suchen";
        add: en "Add", de "Hinzufügen";
        tick_hint:
            en "To add several books at once, tick them under Books.",
            de "Um mehrere Bücher auf einmal hinzuzufügen, markieren Sie sie unter „Bücher“.";
        note: en "Note", de "Notiz";
        signature: en "Signed by", de "Unterschrift";
        signature_example: en "From the crime table", de "Vom Krimitisch";
        write_note: en "Write a note", de "Notiz schreiben";
        save_notes: en "Save notes", de "Notizen speichern";
        move_to_top: en "Move to top", de "An den Anfang";
        move_up: en "Move up", de "Nach oben";
        move_down: en "Move down", de "Nach unten";
        hidden_book: en "Archived, not shown", de "Archiviert, nicht sichtbar";
        sold_copy: en "This copy has been sold", de "Dieses Exemplar ist verkauft";
        choose_book: en "Which book do you mean?", de "Welches Buch meinen Sie?";
        more_books:
            en "There are more matches. Add the author’s name, or enter the ISBN.",
            de "Es gibt weitere Treffer. Ergänzen Sie den Autorennamen oder geben Sie die ISBN ein.";

        created:
            en "The page has been created as a draft. Customers will see it when you publish it.",
            de "Die Seite wurde als Entwurf angelegt. Im Shop erscheint sie, sobald Sie sie veröffentlichen.";
        was_published: en "The page has been published.", de "Die Seite wurde veröffentlicht.";
        was_unpublished:
            en "The page is a draft again. Customers can’t see it.",
            de "Die Seite ist wieder ein Entwurf und im Shop nicht sichtbar.";
        is_deleted:
            en "This page has been deleted. Customers can’t see it.",
            de "Diese Seite wurde gelöscht und ist im Shop nicht sichtbar.";
        was_restored: en "The page has been restored.", de "Die Seite wurde wiederhergestellt.";
        not_linked:
            en "Nothing links to this page yet. Tick “In the menu” or “On the home page”, then save.",
            de "Noch führt kein Link zu dieser Seite. Wählen Sie „Im Menü“ oder „Auf der Startseite“, und speichern Sie.";
        book_added(title): en "“{title}” has been added to the page.", de "„{title}“ wurde zur Seite hinzugefügt.";
        books_added:
            en "The books have been added to the end of the page’s list.",
            de "Die Bücher wurden am Ende der Liste hinzugefügt.";
        book_removed(title):
            en "“{title}” has been removed from the page.",
            de "„{title}“ wurde von der Seite entfernt.";
        picture_removed: en "The picture has been removed.", de "Das Bild wurde entfernt.";
        pages_from_tags:
            en "Each tag you ticked now has a page. New pages start as drafts: open each one to check it and publish it.",
            de "Jedes markierte Schlagwort hat jetzt eine Seite. Neue Seiten sind Entwürfe: Öffnen Sie eine, um sie zu prüfen und zu veröffentlichen.";
        missing_pages(addresses):
            en "The text links to pages that aren’t published: {addresses}. Check the spelling, or publish those pages.",
            de "Der Text verweist auf Seiten, die nicht veröffentlicht sind: {addresses}. Prüfen Sie die Schreibweise, oder veröffentlichen Sie sie.";
        unusable_links(addresses):
            en "Customers won’t see these links or pictures: {addresses}. Links must begin with https://, http://, mailto:, tel: or /, and pictures must be uploaded here.",
            de "Diese Links oder Bilder erscheinen nicht: {addresses}. Ein Link muss mit https://, http://, mailto:, tel: oder / beginnen, und ein Bild muss hier hochgeladen sein.";

        other_version:
            en "A colleague has saved the version below. Copy what you want to keep into the field above, then save.",
            de "Jemand aus Ihrem Team hat inzwischen die folgende Fassung gespeichert. Kopieren Sie, was Sie behalten möchten, in das Feld darüber und speichern Sie dann.";
        empty_version: en "(empty)", de "(leer)";
        conflict:
            en "Nothing was saved, because a colleague has changed the same part of this page. Both versions are shown below.",
            de "Nichts wurde gespeichert, weil derselbe Teil dieser Seite inzwischen geändert wurde. Unten stehen beide Fassungen.";
        note_without_book(title, note):
            en "Nothing was saved, because a colleague has taken “{title}” off this page. Your note on it was: {note}",
            de "Nichts wurde gespeichert, weil „{title}“ inzwischen von dieser Seite genommen wurde. Ihre Notiz dazu lautete: {note}";
        no_title: en "Enter a title for the page.", de "Geben Sie der Seite einen Titel.";
        too_long(field, length, most):
            en "Nothing was saved. “{field}” is {length} characters long. Shorten it to {most} or fewer.",
            de "Nichts wurde gespeichert. „{field}“ ist {length} Zeichen lang. Kürzen Sie auf höchstens {most} Zeichen.";
        address_taken(title):
            en "Nothing was saved, because the page “{title}” already uses this address. Choose a different one.",
            de "Nichts wurde gespeichert, weil die Seite „{title}“ diese Adresse bereits verwendet. Wählen Sie eine andere.";
        too_many_pages(most):
            en "You can have up to {most} pages. Delete one first.",
            de "Sie können höchstens {most} Seiten anlegen. Löschen Sie zuerst eine.";
        too_many_books(most):
            en "Nothing was saved, because a page can only hold {most} books. Remove some, or use a second page.",
            de "Nichts wurde gespeichert, weil auf eine Seite höchstens {most} Bücher passen. Entfernen Sie einige oder legen Sie eine zweite Seite an.";
        too_large:
            en "Nothing was saved, because this page’s text and notes are too long in total. Shorten them, or use a second page.",
            de "Nichts wurde gespeichert, weil Text und Notizen dieser Seite zusammen zu lang sind. Kürzen Sie sie oder legen Sie eine zweite Seite an.";
        always_published: en "The About page is always published.", de "Die Seite „Über uns“ ist immer veröffentlicht.";
        not_stored:
            en "Your changes may not have been saved. What you typed is still here, so try again in a moment.",
            de "Ihre Änderungen wurden möglicherweise nicht gespeichert. Ihre Eingaben sind noch da: Versuchen Sie es gleich noch einmal.";
        no_query: en "Enter an ISBN or a title.", de "Geben Sie eine ISBN oder einen Titel ein.";
        no_book(query):
            en "No listed book matches “{query}”. Check the ISBN, or try fewer words.",
            de "Kein Buch im Verkauf passt zu „{query}“. Prüfen Sie die ISBN oder suchen Sie mit weniger Wörtern.";
        no_search:
            en "The book search isn’t available right now. Try again in a moment.",
            de "Die Buchsuche ist gerade nicht verfügbar. Versuchen Sie es gleich noch einmal.";
    }
}
