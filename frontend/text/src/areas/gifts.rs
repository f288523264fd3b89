//! The texts of buying and marking gifts on a list.

use crate::macros::texts;

texts! {
    gifts: GiftTexts {
        instructions:
            en "To give a book, buy it here. Others then see that it is taken. If you bought it elsewhere, mark it, so that it is not given twice. The owner’s own page of the list does not show what is given.",
            de "Kaufen Sie ein Buch hier, um es zu schenken: Dann kann niemand sonst dasselbe Exemplar schenken. Haben Sie es von woanders, vermerken Sie es, damit es niemand doppelt schenkt. Wer die Liste angelegt hat, sieht auf der eigenen Seite nicht, was geschenkt wird.";
        buy: en "Buy as a gift", de "Als Geschenk kaufen";
        given: en "Given already", de "Schon geschenkt";
        partly_given(given, requested): en "{given} of {requested} given", de "{given} von {requested} geschenkt";
        mark: en "I have it from elsewhere", de "Ich habe es von woanders";
        marked: en "You are giving this, from elsewhere", de "Das schenken Sie, von woanders";
        unmark: en "Take that back", de "Doch nicht";
        given_by_other:
            en "Someone is already giving this. Nothing was marked.",
            de "Das schenkt schon jemand. Es wurde nichts vermerkt.";
        all_given:
            en "This has already been given. Nothing was bought.",
            de "Das ist schon geschenkt. Es wurde nichts gekauft.";
        sold_out:
            en "This book is sold out. Nothing was bought.",
            de "Dieses Buch ist ausverkauft. Es wurde nichts gekauft.";
        not_on_list:
            en "This is no longer on the list. Nothing was bought.",
            de "Das steht nicht mehr auf der Liste. Es wurde nichts gekauft.";
        not_a_book:
            en "Only books of this shop can be bought here; what you have from elsewhere can be marked.",
            de "Hier können nur Bücher dieses Ladens gekauft werden; was Sie von woanders haben, lässt sich vermerken.";
        not_a_gift_list:
            en "This is no longer a gift list. Nothing was bought.",
            de "Das ist keine Geschenkliste mehr. Es wurde nichts gekauft.";

        checkout_title: en "Your gift", de "Ihr Geschenk";
        checkout_hint:
            en "The owner of the list is not told. Others see only that the book is taken.",
            de "Die beschenkte Person erfährt nichts davon. Andere sehen nur, dass das Buch vergeben ist.";
    }
}
