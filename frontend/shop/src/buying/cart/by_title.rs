//! Carts for the classic cart APIs, which identify books by title.

use super::{CartError, Carts, key, put_in, put_units_in};
use crdt::{CounterMap, Object};
use domain::{Buyer, ItemId, Money, Problem, ProblemKind, Quantity};
use public_api::classic::carts::InCart;
use public_api::v1::Cart;
use session::Seen;
use session::contexts::Contexts;
use std::collections::BTreeMap;
use std::iter::once;
use std::sync::Arc;
use tier_clients::cache::Book;
use tier_clients::objects::{Author, counters};

/// Maximum lines of a version. Merged carts can have more than an order.
const MAX_READ_LINES: usize = 4 * domain::sale::Basket::MAX_LINES;
/// The field of a line that identifies the last [`LineChange`].
const LAST_CHANGE: &str = "last_change";

#[derive(Clone, Debug)]
pub struct ByTitle {
    /// The quantity of each title.
    pub cart: BTreeMap<String, u64>,
    /// The version of the cart that was read: its signed causal context, and then its quantities, such as `~12x2` for two of book 12.
    pub context: String,
}

/// What a client has changed about one book since it read the cart.
pub struct LineChange {
    book: Arc<Book>,
    before: i64,
    after: i64,
}

impl LineChange {
    /// Adds the difference to the line, which others may have changed too, or a checkout may have taken. The line remembers the last
    /// change by the `version` that it was based on, so that a repeated request adds nothing.
    fn apply(&self, cart: &mut CounterMap, author: Author, version: &str) -> Result<(), CartError> {
        let name = self.book.id().to_string();
        let mark = blake3::hash(format!("{version} {}", self.after).as_bytes()).to_hex()[..16].to_owned();
        if cart.field(&name, LAST_CHANGE) == Some(mark.as_str()) {
            return Ok(());
        }
        match (self.after - self.before).max(-cart.count(&name)) {
            0 => (),
            more @ 1.. => put_units_in(cart, author, self.book.state(), more)?,
            fewer => drop(cart.add(author.actor, &name, fewer)?),
        }
        if cart.count(&name) > 0 {
            cart.set(author.actor, &name, LAST_CHANGE, &mark, author.stamp)?;
        }
        Ok(())
    }
}

/// Returns the quantities in a version of this customer's cart.
///
/// # Errors
/// If it is not such a version.
pub fn read_version(buyer: &Buyer, version: &str, contexts: &Contexts) -> Result<BTreeMap<ItemId, u16>, Problem> {
    let mut parts = version.split('~');
    let is_own = contexts.open(&key(buyer), parts.next().unwrap_or_default()).is_ok();
    let line = |part: &str| part.split_once('x').and_then(|(item, count)| item.parse().ok().zip(count.parse().ok()));
    let lines: Option<BTreeMap<_, _>> = parts.map(line).collect();
    lines
        .filter(|lines| is_own && lines.len() <= MAX_READ_LINES)
        .ok_or_else(|| Problem::invalid("context", "context: send it as GET /user has returned it for this user."))
}

fn lookup_error(problem: impl Into<Problem>) -> CartError {
    CartError::Book(problem.into())
}

impl Carts {
    /// Returns the book with this title.
    ///
    /// # Errors
    /// [`CartError::Book`], with status 404 if the shop has no such book.
    pub async fn titled(&self, title: &str, seen: &Seen) -> Result<Arc<Book>, CartError> {
        let found = self.browse.titled(title, seen).await.map_err(lookup_error)?;
        found.ok_or_else(|| {
            let shown: String = title.chars().filter(|letter| !letter.is_control()).take(100).collect();
            CartError::Book(Problem::definite(
                ProblemKind::NoSuchTitle,
                format!("The shop has no book called {shown}."),
            ))
        })
    }

    /// Adds these quantities of these books to the cart: all or none.
    ///
    /// # Errors
    /// [`CartError`] of the first book that can't be added.
    pub async fn add_all(&self, buyer: &Buyer, additions: &[(Arc<Book>, Quantity)]) -> Result<(), CartError> {
        additions.iter().try_for_each(|(book, _)| check_stock(book))?;
        let edit = |object: &mut Object, author: Author| {
            let cart = counters(object)?;
            additions.iter().try_for_each(|(book, quantity)| put_in(cart, author, book.state(), *quantity))
        };
        self.changed(buyer, edit).await.map(|_| ())
    }

    /// Compares the `cart` that a client has sent with the lines that it had `read`.
    ///
    /// # Errors
    /// [`CartError::Book`] if a title is unknown, or if copies of one that is sold out are added.
    pub async fn changes(
        &self,
        read: &BTreeMap<ItemId, u16>,
        cart: &BTreeMap<String, Quantity>,
        seen: &Seen,
    ) -> Result<Vec<LineChange>, CartError> {
        let mut changes = Vec::new();
        for (item, count) in read {
            let book = self.browse.book(*item, seen).await.map_err(lookup_error)?.value;
            changes.push(LineChange { book, before: (*count).into(), after: 0 });
        }
        for (title, quantity) in cart {
            // Several books of the cart may have this title. Each keeps its copies, as far as the quantity goes.
            let mut rest = i64::from(quantity.units());
            for change in changes.iter_mut().filter(|change| change.book.state().title.value == *title) {
                change.after = change.before.min(rest);
                rest -= change.after;
            }
            let book = match changes.iter().find(|change| change.book.state().title.value == *title) {
                Some(change) => Arc::clone(&change.book),
                None => self.titled(title, seen).await?,
            };
            match changes.iter_mut().find(|change| change.book.id() == book.id()) {
                Some(change) => change.after += rest,
                None => changes.push(LineChange { book, before: 0, after: rest }),
            }
        }
        changes.retain(|change| change.after != change.before);
        changes.sort_by_key(|change| change.after > change.before);
        changes
            .iter()
            .filter(|change| change.after > change.before)
            .try_for_each(|change| check_stock(&change.book))?;
        Ok(changes)
    }

    /// Applies the changes that a client has made to this `version` of a cart: all or none.
    pub async fn apply(&self, buyer: &Buyer, version: &str, changes: &[LineChange]) -> Result<(), CartError> {
        let edit = |object: &mut Object, author: Author| {
            let cart = counters(object)?;
            changes.iter().try_for_each(|change| change.apply(cart, author, version))
        };
        if changes.is_empty() { Ok(()) } else { self.changed(buyer, edit).await.map(drop) }
    }

    /// Removes one unit of a book from the cart.
    ///
    /// # Errors
    /// [`CartError::NotInIt`] if the cart does not have the book.
    pub async fn take_one(&self, buyer: &Buyer, book: &Book) -> Result<(), CartError> {
        let edit = |object: &mut Object, author: Author| {
            let (cart, name) = (counters(object)?, book.id().to_string());
            if cart.count(&name) == 0 {
                return Err(CartError::NotInIt(book.id()));
            }
            cart.add(author.actor, &name, -1)?;
            Ok(())
        };
        self.changed(buyer, edit).await.map(|_| ())
    }

    /// Returns the lines of a cart, with title, price and topic.
    ///
    /// # Errors
    /// [`CartError`], with status 503 if no catalog knows one of the books.
    pub async fn lines(&self, buyer: &Buyer, seen: &Seen) -> Result<Vec<InCart>, CartError> {
        named(self.show(buyer, seen).await?)
    }

    /// Returns the quantity of each title in a cart, and the cart's context.
    pub async fn by_title(&self, buyer: &Buyer, seen: &Seen, contexts: &Contexts) -> Result<ByTitle, CartError> {
        let object = self.read(&key(buyer)).await?;
        let shown = self.shown(&object, seen).await;
        let quantities = shown.lines.iter().map(|line| format!("~{}x{}", line.item, line.quantity));
        let context = once(contexts.seal(&key(buyer), &object.context())).chain(quantities).collect();
        let mut cart = BTreeMap::new();
        for line in named(shown)? {
            *cart.entry(line.name).or_default() += line.qty;
        }
        Ok(ByTitle { cart, context })
    }
}

fn check_stock(book: &Book) -> Result<(), CartError> {
    if book.state().count() > 0 {
        return Ok(());
    }
    let message = format!("No unit of {} is left.", book.state().title.value);
    Err(CartError::Book(Problem::definite(ProblemKind::SoldOut, message).with_status(409)))
}

fn named(cart: Cart) -> Result<Vec<InCart>, CartError> {
    let named = cart.lines.into_iter().map(|line| {
        let book = line.book.ok_or_else(|| {
            let message = "The catalog is temporarily unavailable. Try again in a moment.";
            CartError::Book(Problem::definite(ProblemKind::CatalogUnavailable, message))
        })?;
        let price = Money::from_cents(book.price_cents.into()).unwrap_or_default();
        Ok(InCart { name: book.title, price, category: book.topic.unwrap_or_default(), qty: line.quantity })
    });
    named.collect()
}
