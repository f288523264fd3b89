//! The basket's field for a discount code or a gift card.

use crate::pages::discount::{self, EnteredCode};
use crate::pages::gift_cards::explain;
use actix_web::HttpRequest;
use domain::draw::MAX_CARDS;
use domain::gift_card::CardCode;
use public_api::v1::Cart;
use serde::Deserialize;
use session::Seen;
use shop::Shop;
use web::visitor;

/// The field, or a newsletter's link.
#[derive(Default, Deserialize)]
pub(in crate::pages) struct CodeEntry {
    /// An empty code removes the one that the browser remembers.
    code: Option<String>,
    /// The end of the code of a gift card that is to be removed.
    remove_card: Option<String>,
}

#[derive(Default)]
pub(super) struct CartCodes {
    /// `None` in a shop without codes and cards.
    pub(super) label: Option<&'static str>,
    /// What stays in the field, because it was refused.
    pub(super) typed: String,
    pub(super) answers: Vec<CodeAnswer>,
    pub(super) card_codes: Vec<String>,
}

pub(super) struct CodeAnswer {
    pub(super) text: String,
    pub(super) is_refusal: bool,
    /// The query and the label of the link that removes the code.
    pub(super) removal: Option<(String, &'static str)>,
}

impl CartCodes {
    /// Checks what the browser remembers and what was just typed. Returns the discount code too.
    pub(super) async fn check(
        shop: &Shop,
        request: &HttpRequest,
        entry: CodeEntry,
        cart: &Cart,
        seen: &Seen,
    ) -> (Self, Option<EnteredCode>) {
        let texts = visitor::texts(request);
        let mut codes = Self { label: discount::field_label(shop, texts).await, ..Self::default() };
        let is_card = discount::is_card(shop, request, entry.code.as_deref().unwrap_or_default()).await;
        let (new_card, new_code) = if is_card { (entry.code, None) } else { (None, entry.code) };

        let typed = new_code.unwrap_or_else(|| discount::remembered(request));
        let code = EnteredCode::check(shop, request, &typed, cart, seen).await;
        if let Some(code) = &code {
            let field = code.field(shop, texts, cart);
            let removal = code.is_worth_keeping().then(|| ("code=".into(), texts.discounts().remove()));
            codes.typed = if removal.is_some() { String::new() } else { field.name };
            codes.answers.push(CodeAnswer { text: field.answer, is_refusal: field.is_refused, removal });
        }

        let remembered = discount::remembered_cards(request);
        let stays = |code: &&str| {
            code.parse::<CardCode>().is_ok_and(|code| Some(code.ending().to_string()) != entry.remove_card)
        };
        for typed in remembered.split(' ').filter(stays).take(MAX_CARDS).chain(new_card.as_deref()) {
            codes.add_card(shop, request, typed).await;
        }
        (codes, code)
    }

    pub(super) fn is_only_a_valid_code(&self) -> bool {
        matches!(self.answers.as_slice(), [answer] if !answer.is_refusal)
    }

    async fn add_card(&mut self, shop: &Shop, request: &HttpRequest, typed: &str) {
        let texts = visitor::texts(request);
        let words = texts.gift_cards();
        let code = typed.parse::<CardCode>().ok();
        if code.as_ref().is_some_and(|code| self.card_codes.contains(&code.reveal())) {
            return;
        }
        let card = shop.gift_cards.find(typed, Some(visitor::address(request))).await.and_then(|card| card.offer(&[]));
        let refusal = match (card, code) {
            (Ok(card), Some(code)) if self.card_codes.len() < MAX_CARDS => {
                let balance = words.applied(card.ending, texts.money(card.cents, &shop.currency));
                let (text, removal) = (
                    format!("{balance} {}", words.at_checkout()),
                    (format!("remove_card={}", code.ending()), words.remove_card()),
                );
                self.answers.push(CodeAnswer { text, is_refusal: false, removal: Some(removal) });
                self.card_codes.push(code.reveal());
                return;
            }
            (Ok(_), _) => words.too_many_cards(MAX_CARDS),
            (Err(error), _) => explain(texts, error),
        };
        typed.clone_into(&mut self.typed);
        self.answers.push(CodeAnswer { text: refusal, is_refusal: true, removal: None });
    }
}
