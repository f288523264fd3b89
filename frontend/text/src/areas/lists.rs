//! The texts of the overview of lists and a list's page.

use crate::macros::texts;

texts! {
    lists: ListTexts {
        wish_list: en "Wish list", de "Wunschliste";
        reading_list: en "Reading list", de "Leseliste";
        gift_list: en "Gift list", de "Geschenkliste";

        add_to_list: en "Add to a list", de "Auf eine Liste setzen";
        add_to_list_hint:
            en "can go on any list that you have the link to.",
            de "kann auf jeder Liste stehen, deren Link Sie haben.";
        intro:
            en "For wishes, plans and presents. Everyone with the link can edit a list, also offline. If two people edit it at once, nothing is lost.",
            de "Für Wünsche, Pläne und Geschenke. Wer den Link hat, kann eine Liste bearbeiten, auch offline. Wenn zwei sie zugleich bearbeiten, geht nichts verloren.";
        on_this_device: en "On this device", de "Auf diesem Gerät";
        no_lists: en "No list yet.", de "Noch keine Liste.";
        no_script:
            en "Without JavaScript this browser does not remember your lists: bookmark each of them.",
            de "Ohne JavaScript merkt sich dieser Browser Ihre Listen nicht: Legen Sie für jede ein Lesezeichen an.";
        new_list: en "A new list", de "Eine neue Liste";
        name: en "Name", de "Name";
        kind: en "Kind", de "Art";
        create: en "Create list", de "Anlegen";
        open_by_link: en "A list you have the link to", de "Eine Liste, deren Link Sie haben";
        link: en "Link to the list", de "Link der Liste";
        add_to_this_list: en "Add to this list", de "Auf diese Liste setzen";
        open: en "Open list", de "Liste öffnen";
        list: en "List", de "Liste";
        read_only: en ", read-only", de ", nur zum Lesen";
        empty: en "Nothing is on this list yet.", de "Auf dieser Liste steht noch nichts.";
        line_label:
            en "Title or number of a book, or any text",
            de "Titel oder Nummer eines Buches, oder ein beliebiger Text";
        add_line: en "Add to the list", de "Auf die Liste setzen";
        name_and_kind: en "Name and kind", de "Name und Art";
        save: en "Save", de "Speichern";
        share: en "Share this list", de "Diese Liste teilen";
        edit_link_hint:
            en [
                "The address of this page is the link to your list: ",
                "everyone with the link can edit this list",
                ". Save it as a bookmark.",
            ],
            de [
                "Die Adresse dieser Seite ist der Link zu Ihrer Liste: ",
                "Wer den Link hat, kann diese Liste bearbeiten",
                ". Speichern Sie ihn als Lesezeichen.",
            ];
        read_link_hint:
            en [
                "The read-only link",
                " is safe to pass on: it does not lead to this page. On a gift list, people can buy from it and see what others give. Don’t open it if you want to be surprised.",
            ],
            de [
                "Den Link nur zum Lesen",
                " können Sie weitergeben: Zu dieser Seite führt er nicht. Auf einer Geschenkliste kann man damit kaufen und sieht, was andere schenken. Öffnen Sie ihn nicht, wenn Sie sich überraschen lassen wollen.",
            ];
        qr_code: en "The same link as a QR code", de "Derselbe Link als QR-Code";
        qr_code_label: en "QR code of this link", de "QR-Code dieses Links";
        update: en "Update", de "Ändern";
        note: en "Note", de "Notiz";
        added_by: en "Added by", de "Eingetragen von";
        your_name: en "Your name; others see it", de "Ihr Name; andere sehen ihn";
    }
}
