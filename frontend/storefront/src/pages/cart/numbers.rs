//! The form around the lines of the cart. Each of its buttons sends the numbers of all lines, so that a number that was typed
//! counts at the checkout too.

use domain::{ItemId, NotValid, Problem, Quantity};
use serve::input::parse_pairs;
use std::collections::BTreeMap;

/// Prefixes of two fields of a line, before the id of its book: the number that was typed, and the number that was shown.
const TYPED: &str = "quantity-";
const SHOWN: &str = "was-";
/// The field that contains all others when the form is sent again.
const AGAIN: &str = "again";

/// The button that was pressed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Button {
    /// Saves the numbers. Enter in a field presses the first of these buttons.
    Update(ItemId),
    /// Removes this line.
    Remove(ItemId),
    /// Continues to the checkout.
    #[default]
    Checkout,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct CartForm {
    pub(super) token: Option<String>,
    pub(super) button: Button,
    typed: BTreeMap<ItemId, String>,
    shown: BTreeMap<ItemId, String>,
    /// All fields except the token, as they were sent.
    sent: String,
}

/// A new number of copies for a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Change {
    pub(super) item: ItemId,
    /// `None` removes the line.
    pub(super) quantity: Option<Quantity>,
    /// The former number, if the form has it.
    pub(super) was: Option<Quantity>,
}

impl CartForm {
    /// Reads the fields.
    ///
    /// # Errors
    /// 422 for an unknown field.
    pub(super) fn read(fields: Vec<(String, String)>) -> Result<Self, Problem> {
        let (mut form, mut before) = (Self::default(), None);
        let mut sent = form_urlencoded::Serializer::new(String::new());
        for (name, value) in fields {
            match name.as_str() {
                AGAIN => before = Some(value),
                "token" => form.token = Some(value),
                _ => {
                    sent.append_pair(&name, &value);
                    form.take(&name, value)?;
                }
            }
        }
        form.sent = sent.finish();
        match before {
            Some(sent) => Ok(Self { token: form.token, ..Self::read(parse_pairs(sent.as_bytes())?)? }),
            None => Ok(form),
        }
    }

    fn take(&mut self, name: &str, value: String) -> Result<(), Problem> {
        let number = |text: &str| {
            text.parse::<ItemId>()
                .map_err(|error: NotValid| Problem::invalid(name, format!("{name} is wrong: {error}.")))
        };
        if let Some(item) = name.strip_prefix(TYPED) {
            self.typed.insert(number(item)?, value);
        } else if let Some(item) = name.strip_prefix(SHOWN) {
            self.shown.insert(number(item)?, value);
        } else {
            match name {
                "update" => self.button = Button::Update(number(&value)?),
                "remove" => self.button = Button::Remove(number(&value)?),
                "next" => self.button = Button::Checkout,
                _ => return Err(Problem::invalid(name, "The cart's form has no such field.")),
            }
        }
        Ok(())
    }

    /// Returns the field that sends the same form again, except for the token.
    pub(super) fn again(&self) -> (&'static str, String) {
        (AGAIN, self.sent.clone())
    }

    /// Returns the lines to change: those with another number than was shown, and the removed one. Other lines keep their
    /// current number, even if another tab has changed it.
    ///
    /// # Errors
    /// The first line with an invalid number.
    pub(super) fn changes(&self) -> Result<Vec<Change>, ItemId> {
        let was = |item: &ItemId| self.shown.get(item).and_then(|was| was.parse().ok());
        let mut changes = Vec::new();
        if let Button::Remove(item) = self.button {
            changes.push(Change { item, quantity: None, was: was(&item) });
        }
        for (item, typed) in &self.typed {
            if self.button == Button::Remove(*item) || self.shown.get(item) == Some(typed) {
                continue;
            }
            let quantity = typed.trim().parse().map_err(|_| *item)?;
            changes.push(Change { item: *item, quantity: Some(quantity), was: was(item) });
        }
        Ok(changes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn form(text: &str) -> CartForm {
        CartForm::read(parse_pairs(text.as_bytes()).expect("pairs")).expect("a form")
    }

    /// The id of a book, the new number of copies, and the former one.
    type Numbers = (u32, Option<u32>, Option<u32>);

    fn changes(text: &str) -> Result<Vec<Numbers>, ItemId> {
        let numbers =
            |change: Change| (change.item.0, change.quantity.map(Quantity::units), change.was.map(Quantity::units));
        Ok(form(text).changes()?.into_iter().map(numbers).collect())
    }

    #[test]
    fn every_button_saves_all_typed_numbers() {
        let lines = "token=t&was-1=2&quantity-1=3&was-4=1&quantity-4=1&was-7=5&quantity-7=6";
        let typed = [(1, Some(3), Some(2)), (7, Some(6), Some(5))];
        assert_eq!(changes(&format!("{lines}&next=%2Fcheckout")), Ok(typed.to_vec()));
        assert_eq!(changes(&format!("{lines}&update=4")), Ok(typed.to_vec()));
        assert_eq!(changes(&format!("{lines}&remove=7")), Ok(vec![(7, None, Some(5)), typed[0]]));
    }

    #[test]
    fn lines_with_the_shown_number_are_neither_changed_nor_checked() {
        assert_eq!(changes("was-1=150&quantity-1=150&next=%2Fcheckout"), Ok(vec![]));
        assert_eq!(changes("was-1=150&quantity-1=&remove=1"), Ok(vec![(1, None, None)]));
        for wrong in ["", "0", "101", "two", "-1"] {
            assert_eq!(changes(&format!("was-1=2&quantity-1={wrong}&update=1")), Err(ItemId(1)), "{wrong}");
        }
    }

    #[test]
    fn a_form_that_is_sent_again_has_the_same_content() {
        let first = form("token=t&was-1=2&quantity-1=3&update=1");
        let (name, value) = first.again();
        let again = CartForm::read(vec![("token".into(), "t".into()), (name.into(), value)]).expect("a form");
        assert_eq!(again, first);
        assert!(!first.sent.contains("token"));
    }

    #[test]
    fn unknown_fields_are_rejected() {
        for wrong in ["coupon=1", "quantity-x=1", "update=x", "was-=1"] {
            let refused = CartForm::read(parse_pairs(wrong.as_bytes()).expect("pairs"));
            assert_eq!(refused.map_err(|error| error.status), Err(422), "{wrong}");
        }
    }
}
