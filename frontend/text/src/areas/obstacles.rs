//! The texts about what may keep a customer from ordering: the limits of a public shop, and their own unfinished payments.

use crate::macros::texts;

texts! {
    obstacles: ObstacleTexts {
        large_order(most):
            en "You can order up to {most} items at a time online. Please choose fewer, or contact us and we’ll gladly take the whole order.",
            de "Online können Sie bis zu {most} Artikel auf einmal bestellen. Bitte wählen Sie weniger, oder melden Sie sich bei uns: Wir nehmen die ganze Bestellung gern auf.";
        copies_used(ordered, most):
            en "We can hold up to {most} unpaid items a day for one person or network. Orders from you or from others on your network, such as a school’s, already account for {ordered}.",
            de "Für eine Person oder ein Netzwerk reservieren wir pro Tag bis zu {most} unbezahlte Artikel. Davon entfallen schon {ordered} auf Bestellungen von Ihnen oder von anderen in Ihrem Netzwerk, etwa dem einer Schule.";
        copies_left(left):
            en "You can order {left} more now, or contact us and we’ll gladly take the whole order.",
            de "Sie können jetzt noch {left} bestellen, oder Sie melden sich bei uns: Wir nehmen die ganze Bestellung gern auf.";
        no_copies_left:
            en "Please try again tomorrow, or contact us and we’ll gladly take your order.",
            de "Bitte versuchen Sie es morgen noch einmal, oder melden Sie sich bei uns: Wir nehmen Ihre Bestellung gern auf.";
        mailbox_used(most):
            en "We can hold up to {most} unpaid items a day for one email address. Please choose fewer, pay for your earlier orders, or contact us and we’ll gladly take your order.",
            de "Für eine E-Mail-Adresse reservieren wir pro Tag bis zu {most} unbezahlte Artikel. Bitte wählen Sie weniger, bezahlen Sie Ihre früheren Bestellungen, oder melden Sie sich bei uns: Wir nehmen Ihre Bestellung gern auf.";
        busy_network:
            en "Many people on your network have used our shop today, as can happen at a school or an office. To guard against fake orders, we can’t accept any more new email addresses from it today. Please use another connection, such as the one at home, or contact us.",
            de "Aus Ihrem Netzwerk haben heute schon viele Personen unseren Shop genutzt, wie es in einer Schule oder einem Büro vorkommt. Zum Schutz vor Scheinbestellungen nehmen wir daraus heute keine weiteren E-Mail-Adressen an. Bitte nutzen Sie eine andere Verbindung, etwa die zu Hause, oder melden Sie sich bei uns.";
        blocked:
            en "We can’t do this for you online at the moment. Please contact us, and we’ll gladly help.",
            de "Das können wir online gerade nicht für Sie erledigen. Bitte melden Sie sich bei uns, wir helfen gern.";
        not_placed: en "Your order hasn’t been placed", de "Ihre Bestellung wurde nicht aufgegeben";
        unfinished(order, books):
            en "{order} is still waiting for your payment. We’ve reserved {books} for you.",
            de "{order} ist noch nicht bezahlt. Wir haben für Sie reserviert: {books}.";
        unfinished_card(order):
            en "{order} for a gift card is still waiting for your payment.", de "{order} über einen Gutschein ist noch nicht bezahlt.";
        cancel: en "Cancel that order", de "Bestellung stornieren";
    }
}
