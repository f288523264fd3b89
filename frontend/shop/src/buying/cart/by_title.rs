//! Carts for the classic cart APIs, which identify books by title.

use super::{CartError, Carts, key, put_in};
use crdt::Object;
use domain::{Buyer, Money, Problem, ProblemKind, Quantity};
use public_api::classic::carts::InCart;
use public_api::v1::Cart;
use session::Seen;
use session::contexts::Contexts;
use std::collections::BTreeMap;
use std::sync::Arc;
use tier_clients::cache::Book;
use tier_clients::objects::{Author, counters};

#[derive(Clone, Debug)]
pub struct ByTitle {
    /// The quantity of each title.
    pub cart: BTreeMap<String, u64>,
    /// The signed causal context of the cart that was read.
    pub context: String,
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
                404,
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
        for (book, _) in additions {
            if book.state().count() == 0 {
                let message = format!("No unit of {} is left.", book.state().title.value);
                return Err(CartError::Book(Problem::definite(409, ProblemKind::SoldOut, message)));
            }
        }
        let edit = |object: &mut Object, author: Author| {
            let cart = counters(object)?;
            additions.iter().try_for_each(|(book, quantity)| put_in(cart, author, book.state(), *quantity))
        };
        self.changed(buyer, edit).await.map(|_| ())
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
        let mut cart = BTreeMap::new();
        for line in named(self.shown(&object, seen).await)? {
            *cart.entry(line.name).or_default() += line.qty;
        }
        Ok(ByTitle { cart, context: contexts.seal(&key(buyer), &object.context()) })
    }
}

fn named(cart: Cart) -> Result<Vec<InCart>, CartError> {
    let named = cart.lines.into_iter().map(|line| {
        let book = line.book.ok_or_else(|| {
            let message = "The catalog is temporarily unavailable. Try again in a moment.";
            CartError::Book(Problem::definite(503, ProblemKind::CatalogUnavailable, message))
        })?;
        let price = Money::from_cents(book.price_cents.into()).unwrap_or_default();
        Ok(InCart { name: book.title, price, category: book.topic.unwrap_or_default(), qty: line.quantity })
    });
    named.collect()
}
