//! The kinds of problems, with their HTTP statuses and their names in JSON and logs.
//!
//! The names are public: clients of the API compare them, so they never change.

use serde::{Deserialize, Serialize};
use std::fmt;

/// Defines [`ProblemKind`] with one table of statuses and names.
macro_rules! problem_kinds {
    ($($(#[$doc:meta])* $variant:ident = ($status:literal, $name:literal),)+) => {
        /// The kind of a [`Problem`](super::Problem). Programs decide by it, never by the text.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub enum ProblemKind {
            $($(#[$doc])* #[serde(rename = $name)] $variant,)+
        }

        impl ProblemKind {
            #[cfg(test)]
            const KNOWN: &[Self] = &[$(Self::$variant),+];

            /// The name in JSON and logs, such as `sold-out`.
            pub const fn as_str(&self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)+
                }
            }

            /// The HTTP status, unless a problem [has another](super::Problem::with_status).
            pub const fn status(&self) -> u16 {
                match self {
                    $(Self::$variant => $status,)+
                }
            }
        }
    };
}

problem_kinds! {
    // Requests that can't be read or served.
    /// A parameter is missing.
    Missing = (400, "missing"),
    /// A parameter has the wrong type or is out of range.
    Invalid = (422, "invalid"),
    /// The body can't be read.
    BrokenBody = (400, "broken-body"),
    /// A form with a file can't be parsed.
    BrokenForm = (400, "broken-form"),
    /// The body is not JSON.
    BrokenJson = (400, "broken-json"),
    /// The route does not accept the media type of the body.
    WrongMediaType = (415, "wrong-media-type"),
    /// The body or the file exceeds its limit.
    TooLarge = (413, "too-large"),
    /// The body did not arrive in time.
    BodyTimeout = (408, "too-slow"),
    /// The caller has sent too many requests.
    RateLimited = (429, "too-often"),
    /// The visitor has too many unpaid copies or recipients, or is blocked.
    OrderLimit = (403, "order-limit"),
    /// No more event streams can be opened.
    TooManyWatchers = (503, "too-many-watchers"),
    /// The request has no `Host` header, and the response needs it.
    MissingHost = (400, "no-host"),
    /// No route has this path.
    NoSuchRoute = (404, "no-such-address"),
    /// The route does not have this method.
    MethodNotAllowed = (405, "method-not-allowed"),
    /// The idempotency key belongs to another change of stock.
    KeyReused = (422, "other-use"),
    /// An error that has no kind of its own, such as one of the web framework.
    Refused = (409, "refused"),
    /// An internal error; the log has the cause.
    Internal = (500, "internal"),

    // Access.
    /// The request needs an encrypted connection.
    NotEncrypted = (403, "not-encrypted"),
    /// The request lacks the cluster's token.
    MissingToken = (401, "no-token"),
    /// The cluster's token or the token of a form is wrong.
    WrongToken = (401, "wrong-token"),
    /// A request that only replicas may send does not name its cluster.
    MissingCluster = (401, "no-cluster"),
    /// The request names another cluster.
    WrongCluster = (403, "another-cluster"),
    /// Another site, or a prefetch of the browser, made the request.
    CrossSite = (403, "not-meant"),
    /// The request lacks the session cookie of the cart.
    MissingSession = (401, "no-session"),
    /// The session belongs to another user.
    WrongUser = (403, "not-yours"),
    /// The caller is not signed in, or the session has ended.
    NotSignedIn = (401, "not-signed-in"),
    /// The role of the staff account or the API token does not allow this.
    WrongRole = (403, "wrong-role"),

    // Replicas and calls between them.
    /// The caller and the replica have different versions.
    OtherVersion = (503, "other-version"),
    /// The replica is still checking its identity.
    Starting = (503, "starting"),
    Stopping = (503, "stopping"),
    /// Another catalog does this work now, because a catalog is stopping or coming back.
    HandedOver = (503, "handed-over"),
    /// The replica accepts no writes, because its actor is frozen or retired.
    ActorEnded = (503, "ended"),
    /// A queue is full.
    Busy = (503, "busy"),
    /// A replica can't serve the request at the moment.
    NotNow = (503, "not-now"),
    /// The request arrived after its caller had stopped waiting.
    Expired = (503, "expired"),
    /// No connection to a replica could be made.
    Unreachable = (503, "unreachable"),
    /// No answer came in time, so the operation may have happened.
    NoAnswer = (503, "no-answer"),
    /// A catalog replica that has to take part does not answer.
    PeerUnavailable = (503, "member-missing"),
    DiskFull = (507, "disk-full"),
    /// The shared database did not take the write.
    DatabaseUnavailable = (503, "no-database"),
    /// Stored data or an uploaded picture can't be read.
    Unreadable = (503, "unreadable"),
    /// The journal entries of another replica can't be accepted.
    EntriesRejected = (422, "not-taken"),

    // Books and stock.
    /// The shop has no book with this id.
    NoSuchItem = (404, "no-such-item"),
    /// The book is archived.
    NoLongerSold = (404, "no-longer-sold"),
    /// The shop has no book with this title.
    NoSuchTitle = (404, "no-such-title"),
    /// The shop has no books under this topic.
    NoSuchTopic = (404, "no-such-topic"),
    NoSuchCover = (404, "no-such-cover"),
    /// The id belongs to another book.
    IdTaken = (409, "other-book"),
    /// No catalog replica answers the frontend.
    CatalogUnavailable = (503, "no-catalog"),
    /// The search index is being built.
    SearchNotReady = (503, "search-building"),
    /// The book's home does not answer.
    HomeUnavailable = (503, "home-away"),
    /// The book must be imported at its home.
    NotHome = (409, "not-home"),
    /// The units are moving between replicas.
    UnitsMoving = (503, "moving"),
    /// The stock was changed, but the price was not.
    PartlyApplied = (503, "half"),
    /// The change was saved, but the book can't be read back.
    SavedButUnreadable = (503, "done-unseen"),
    /// The price changes so much that the operator has to confirm it.
    PriceJump = (409, "price-jump"),
    /// Several books have this ISBN: name one by its item number.
    SeveralOffers = (409, "several-offers"),
    /// The stock has changed since the operator began to count.
    CountOutdated = (409, "count-outdated"),
    /// A note was not written into the record of changes.
    NoteRejected = (500, "not-noted"),

    // Purchases.
    /// No unit of the book is left.
    SoldOut = (404, "sold-out"),
    /// Fewer units are left than requested.
    NotEnough = (409, "not-enough"),
    /// The idempotency key belongs to an order with another basket or another customer.
    OtherBasket = (422, "other-basket"),
    /// The remaining units belong to a replica that does not answer.
    HeldElsewhere = (503, "held-elsewhere"),
    /// The remaining units are stranded. Only pages use it; the API says [`Self::HeldElsewhere`].
    Stranded = (503, "stranded"),
    /// The units are at another replica, so the purchase needs a request of its own.
    NeedsPatience = (503, "ask-alone"),
    /// No order replica answers, so nothing was bought.
    CheckoutUnavailable = (503, "no-order-replica"),
    /// No catalog replica answers the order replica.
    SellerUnavailable = (503, "no-catalog-replica"),
    /// The shop does not deliver to this country.
    NoDelivery = (409, "no-delivery"),
    /// The shop does not offer this way to pay.
    PaymentNotOffered = (409, "payment-not-offered"),
    /// The discount code is unknown, or does not apply.
    CodeRefused = (409, "code-refused"),
    /// The gift card is unknown, blocked or expired, or has too little on it.
    GiftCardRefused = (409, "gift-card-refused"),
    /// There is no gift card with this id or code.
    NoSuchGiftCard = (404, "no-such-gift-card"),
    /// Gift cards and limited codes can't be used now, because a catalog is down or the shop was restored.
    BalancesUnavailable = (503, "balances-unavailable"),

    // Orders.
    NoSuchOrder = (404, "no-such-order"),
    /// The order has a new link, because this one may have reached a stranger. Only pages use it.
    LinkReplaced = (410, "link-replaced"),
    /// The replica has no customer data with this id.
    NoSuchCustomer = (404, "no-such-customer"),
    /// The order has no document with this number.
    NoSuchDocument = (404, "no-such-document"),
    /// The order can't get from its state to the requested one.
    StepNotAllowed = (409, "no-such-step"),
    /// The state of the order no longer allows the change.
    OrderChanged = (409, "order-changed"),
    /// The order is paid in advance, and money is missing.
    NotPaid = (409, "not-paid"),
    /// No order replica answers, so orders can't be shown or changed.
    OrdersUnavailable = (503, "order-out-of-reach"),
    /// The order has to be advanced at another catalog replica.
    DecidedElsewhere = (421, "decided-elsewhere"),
    /// A catalog has recorded the step, but the order replica has not stored it yet.
    StepNotStored = (503, "not-kept"),
    /// The mail server refuses the mail.
    MailRefused = (422, "mail-refused"),
    /// The mail server did not take the mail; a later attempt may succeed.
    MailNotSent = (503, "mail-not-sent"),

    // Carts and lists.
    /// The shop has no cart replicas.
    NoCarts = (404, "no-carts"),
    /// Too few cart replicas answer.
    CartReplicasUnavailable = (503, "no-cart-replica"),
    /// [`Self::CartReplicasUnavailable`] on a page of the cart.
    CartUnavailable = (503, "carts-out-of-reach"),
    /// [`Self::NoAnswer`] on a page of the cart.
    CartUncertain = (503, "cart-unsure"),
    /// The book is not in the cart.
    NotInCart = (404, "not-in-the-cart"),
    /// The cart would exceed one of its limits.
    CartFull = (409, "too-much"),
    /// The cart has nothing to buy.
    CartEmpty = (409, "cart-empty"),
    /// The cart's content or total has changed since the customer saw it.
    CartChanged = (409, "cart-changed"),
    /// The cart may have been ordered, but no order replica can confirm it.
    CheckoutUncertain = (503, "checkout-unsure"),
    /// There is no such list, or its replicas do not answer.
    NoSuchList = (404, "no-such-list"),
    /// The number of a book that is added to a list is unknown.
    NoSuchBookForList = (422, "no-such-book"),
    /// The link only allows reading the list.
    ReadOnlyLink = (403, "read-only"),
    /// [`Self::WrongToken`] in a form of a list.
    WrongListToken = (403, "wrong-list-token"),
    /// [`Self::NoAnswer`] on a page of a list.
    ListUncertain = (503, "list-in-doubt"),
    /// The cart replica does not know the layout yet.
    LayoutUnknown = (503, "no-layout"),
    /// The cart replicas share their data in PostgreSQL, so they have no layout.
    SharedStore = (409, "shared"),

    // Accounts.
    NoAccounts = (404, "no-accounts"),
    /// Too few replicas of the account answer.
    AccountsUnavailable = (503, "no-quorum"),
    /// No account has this e-mail address.
    NoSuchUser = (404, "no-such-user"),
    /// An account has this e-mail address already.
    AccountExists = (409, "account-exists"),
    /// No account has this e-mail address and this password.
    WrongPassword = (401, "wrong-password"),

    // Imports.
    NoSuchImport = (404, "no-such-import"),
    /// The catalog runs as many imports as it allows.
    TooManyImports = (429, "too-many-imports"),
    /// The catalog of the import does not answer.
    ImportUnavailable = (503, "import-away"),
    /// The import has started or ended already. A caller that repeats its request learns that the first one arrived.
    ImportBegun = (409, "begun"),
    /// The upload accepts no more data.
    UploadClosed = (409, "not-arriving"),
    /// A part of the file does not begin where the last one ended.
    WrongUploadOffset = (409, "wrong-place"),
    /// The catalog's disk has no room for the file.
    NoRoomForUpload = (507, "no-room"),
    /// The catalog can't store the file.
    UploadNotStored = (503, "not-written"),
    /// The task that writes the file has failed.
    UploadFailed = (500, "broken"),

    // Retirements.
    /// No replica of this name was ever in the shop.
    NeverMember = (404, "never-there"),
    /// The replica answers and has no former actor, so there is nothing to retire.
    StillRunning = (409, "it-answers"),
    /// Another catalog replica runs this retirement.
    WrongTaker = (409, "not-here"),
    /// The catalog replica that runs retirements does not answer.
    TakerUnavailable = (503, "taker-away"),
    /// An order replica that may know the last sales does not answer.
    EvidenceUnavailable = (503, "order-missing"),
    /// The retirement is refused for another reason.
    RetirementRefused = (409, "not-retired"),

    // Other pages.
    /// The shop has no such legal page.
    NoSuchPage = (404, "no-such-page"),
    NoSuchSitemapPart = (404, "no-such-part"),
    /// There is no such replica, or no action for it.
    NoSuchReplica = (404, "no-such-replica"),
    NoSuchReport = (404, "no-such-report"),
}

impl fmt::Display for ProblemKind {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.as_str())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    /// The published names, in the order of the variants.
    const NAMES: &str = "
        missing invalid broken-body broken-form broken-json wrong-media-type too-large too-slow too-often order-limit
        too-many-watchers no-host no-such-address method-not-allowed other-use refused internal not-encrypted no-token
        wrong-token no-cluster another-cluster not-meant no-session not-yours not-signed-in wrong-role
        other-version starting stopping
        handed-over ended
        busy not-now expired unreachable no-answer member-missing disk-full no-database unreadable not-taken
        no-such-item no-longer-sold no-such-title no-such-topic no-such-cover other-book no-catalog search-building home-away
        not-home moving half done-unseen price-jump several-offers count-outdated not-noted sold-out not-enough other-basket
        held-elsewhere stranded ask-alone no-order-replica no-catalog-replica no-delivery payment-not-offered code-refused gift-card-refused no-such-gift-card
        balances-unavailable
        no-such-order link-replaced
        no-such-customer no-such-document no-such-step order-changed not-paid order-out-of-reach decided-elsewhere not-kept
        mail-refused mail-not-sent no-carts no-cart-replica carts-out-of-reach cart-unsure not-in-the-cart too-much
        cart-empty cart-changed checkout-unsure no-such-list no-such-book read-only wrong-list-token list-in-doubt
        no-layout shared no-accounts no-quorum no-such-user account-exists wrong-password no-such-import
        too-many-imports import-away begun not-arriving wrong-place no-room not-written broken never-there it-answers
        not-here taker-away order-missing not-retired no-such-page no-such-part no-such-replica no-such-report";

    #[test]
    fn published_names_stay() {
        let names: Vec<&str> = NAMES.split_whitespace().collect();
        assert_eq!(json!(ProblemKind::KNOWN), json!(names));
        assert_eq!(serde_json::from_value::<Vec<ProblemKind>>(json!(names)).expect("kinds"), ProblemKind::KNOWN);
    }
}
