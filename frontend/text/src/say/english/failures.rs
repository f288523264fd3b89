//! The English error texts: what happened, and what the customer can do now.

use crate::say::{Failures, Wrong};

/// The texts of error pages.
pub(super) const FAILURES: Failures = Failures {
    incomplete: (
        "That did not work",
        "Something was missing in the request. Going back and trying again usually helps.",
    ),
    not_of_list: (
        "Please start from the list",
        "For your safety, a list can only be changed on a page of this shop that you opened.",
    ),
    not_of_page: (
        "Please start from the shop’s own page",
        "For your safety, a form only works on a page of this shop that you opened.",
    ),
    no_carts: (
        "Not in this shop",
        "This shop has no carts, no lists and no accounts. Buy one book at a time, with “Buy now” on its page.",
    ),
    no_order: ("Order not found", "Check that you copied the whole link. It is long because it is secret."),
    no_list: ("List not found", "Check that you copied the whole link. It is long because it is secret."),
    not_here: (
        "Page not found",
        "The page may have moved, or the link may have a typing mistake. The search box above finds every book we have.",
    ),
    not_like_that: ("That does not work here", "This address does not accept this kind of request."),
    gone: ("No longer here", "This page was removed on purpose."),
    too_large: ("Too much at once", "You sent more than this shop accepts."),
    other_form: ("Wrong format", "This page can’t read what was sent."),
    wrong: ("Something is not right", "One of the values is not valid."),
    slower: ("A little slower, please", "Too many attempts in a short time. Nothing was done."),
    no_catalog: (
        "Books are unavailable right now",
        "Our catalog does not answer at the moment. It is usually back within seconds: reload this page.",
    ),
    no_search: (
        "The search is being set up",
        "That takes a few minutes at most: reload this page. Until then you can find every book by topic.",
    ),
    orders_out_of_reach: (
        "Orders are unavailable right now",
        "The order desks do not answer at the moment. Your orders are safe; try again in a moment.",
    ),
    list_unsure: ("No answer came in time", "Your change may have been saved: check the list before you try again."),
    lists_out_of_reach: (
        "Lists are unavailable right now",
        "Nothing was changed. What is on your device is safe; reload this page in a moment.",
    ),
    copy_out_of_reach: (
        "This copy is unavailable right now",
        "The catalog that has the last copy does not answer at the moment. Nothing was bought; it is usually back within seconds.",
    ),
    copy_stranded: (
        "Not for sale at the moment",
        "The shop has to repair its stock before it can sell the remaining copies of this book, and that can take a while. Nothing was bought.",
    ),
    carts_out_of_reach: (
        "Carts are unavailable right now",
        "Your cart is safe, and nothing was changed. You can still browse, and buy without a cart: press “Buy now” on the page of a book.",
    ),
    cart_unsure: ("No answer came in time", "Your change may have been saved. Check your cart before you try again."),
    checkout_unsure: (
        "We can’t tell yet",
        "Your order may have been placed, but we can’t check that right now. Nothing is lost: try again, and you see that order or it is placed now.",
    ),
    accounts_out_of_reach: (
        "Accounts are unavailable right now",
        "Nothing was done. You can still buy without an account.",
    ),
    order_unsure: ("No answer came in time", "Your order may have gone through. Press the button to find out."),
    not_bought: ("Checkout is paused", "Browsing still works, and nothing you chose is lost. Nothing was bought."),
    paused: ("Checkout is paused", "Browsing still works, and nothing you chose is lost."),
    broken: ("Something broke here", "That was our fault, not yours. It has been noted; trying again may help."),
    lists_work: ["Your ", "lists", " still work."],
    buys_once: "Trying again is safe: you will not buy twice.",
    nothing_changed: "Nothing was changed yet.",
    back: "Back to the previous page",
    back_to_list: "Back to the list",
    back_to_lists: "Back to the lists",
    report: ["If you report this, mention ", "."],
};

/// The reasons why a field of a form or a part of an address is invalid.
pub(super) const WRONG: Wrong = Wrong {
    token: "This form is from another session, so nothing was bought and nothing was changed. Cookies may be switched off, or the page may be old: open it again and try there.",
    read_only: "With this link you can read the list, but not change it.",
    topic: "We have no books under this topic.",
    book: "There is no book with this number.",
    copies: "Enter the number of copies: a whole number from 1 to 100.",
    key: "Something is missing in the form: open its page again and press the button there.",
    form: "The form is incomplete: open its page again and try there.",
    query: "That is a very long search: try a few words of it.",
    cursor: "This link is not valid: start at the first page.",
    price: "A price is a number such as 12.50, and the highest is not below the lowest.",
    basket: "This form was already used for another order: open its page again.",
    line: "Enter the title or the number of a book, or a few words: at most 120 characters.",
    name: "A name has at most 80 characters.",
    by: "Your name has at most 40 characters here.",
    note: "A note has at most 300 characters.",
    kind: "A list is a wish list, a reading list or a gift list.",
    not_there: "It is no longer on the list.",
    full: "The list is full: remove something first.",
    link: "This is not a link to a list in this shop: check that you copied all of it.",
};
