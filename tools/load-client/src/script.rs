//! The behaviour of customers: returns the sequence of requests that belongs to a seed.

use crate::plan::Scenario;
use crate::question::{Purchase, Question};
use crate::title_picker::{Title, TitlePicker};
use domain::ItemId;
use rand::rngs::SmallRng;
use rand::{RngExt, SeedableRng};
use std::sync::Arc;
use uuid::{Builder, Uuid};

/// One of this many requests is a search when a customer browses.
const SEARCHES_ONE_IN: u32 = 10;

/// A customer, who has an endless sequence of requests.
pub(crate) struct Customer {
    behaviour: Behaviour,
    choices: SmallRng,
    keys: SmallRng,
}

/// The behaviour of a customer.
#[derive(Clone, Debug)]
enum Behaviour {
    Always(Question),
    Browse,
    /// The title that was found, and the next step for it.
    Mixed(Option<(ItemId, ScriptStep)>),
    BuyOne(ItemId),
    BuyAny,
    CheckOutAny {
        has_customer: bool,
    },
    /// The id of the customer's list, and whether the next request reads it.
    Lists(Option<Uuid>, bool),
}

#[derive(Clone, Copy, Debug)]
enum ScriptStep {
    Lookup,
    Buy,
}

/// The parameters that all customers of a run share.
#[derive(Clone, Debug)]
pub(crate) struct Crowd {
    behaviour: Behaviour,
    seed: u64,
    /// Differs between runs. Otherwise a run would repeat the idempotency keys of an earlier one, and get its orders.
    nonce: u64,
}

impl Crowd {
    /// Creates the customers of a scenario, with the `title` and `topic` that some scenarios need.
    pub(crate) fn new(scenario: Scenario, title: ItemId, topic: Arc<str>, seed: u64, nonce: u64) -> Self {
        let behaviour = match scenario {
            Scenario::Lookup => Behaviour::Always(Question::Lookup(title)),
            Scenario::Search => Behaviour::Always(Question::Search(topic)),
            Scenario::Browse | Scenario::HitMiss | Scenario::Invalidation => Behaviour::Browse,
            Scenario::Mixed | Scenario::Failover => Behaviour::Mixed(None),
            Scenario::FlashSale => Behaviour::BuyOne(title),
            Scenario::LongTail => Behaviour::BuyAny,
            Scenario::Checkout => Behaviour::CheckOutAny { has_customer: false },
            Scenario::Delivery => Behaviour::CheckOutAny { has_customer: true },
            Scenario::Lists => Behaviour::Lists(None, false),
        };
        Self { behaviour, seed, nonce }
    }

    /// Returns customer number `number`.
    pub(crate) fn customer(&self, number: u64) -> Customer {
        // Spreads the seeds, so that customers with consecutive numbers behave differently.
        let apart = number.wrapping_mul(0x9E37_79B9_7F4A_7C15);
        Customer {
            behaviour: self.behaviour.clone(),
            choices: SmallRng::seed_from_u64(self.seed ^ apart),
            keys: SmallRng::seed_from_u64(self.nonce ^ apart),
        }
    }
}

impl Customer {
    /// Returns the next request of this customer.
    pub(crate) fn next(&mut self, title_picker: &TitlePicker) -> Question {
        match &mut self.behaviour {
            Behaviour::Always(question) => question.clone(),
            Behaviour::Browse => {
                let title = title_picker.popular(&mut self.choices);
                let searches = self.choices.random_ratio(1, SEARCHES_ONE_IN);
                match title {
                    Title { topic: Some(topic), .. } if searches => Question::Search(topic.clone()),
                    title => Question::Lookup(title.id),
                }
            }
            Behaviour::Mixed(at) => match at.take() {
                None => {
                    let title = title_picker.popular(&mut self.choices);
                    *at = Some((title.id, if title.topic.is_some() { ScriptStep::Lookup } else { ScriptStep::Buy }));
                    title.topic.clone().map_or(Question::Lookup(title.id), Question::Search)
                }
                Some((id, ScriptStep::Lookup)) => {
                    *at = Some((id, ScriptStep::Buy));
                    Question::Lookup(id)
                }
                Some((id, ScriptStep::Buy)) => self.buy(id),
            },
            Behaviour::BuyOne(id) => {
                let id = *id;
                self.buy(id)
            }
            Behaviour::BuyAny => {
                let id = title_picker.any(&mut self.choices).id;
                self.buy(id)
            }
            Behaviour::CheckOutAny { has_customer } => {
                let has_customer = *has_customer;
                let id = title_picker.any(&mut self.choices).id;
                Question::FillCart(Purchase { has_customer, ..self.purchase(id) })
            }
            Behaviour::Lists(list, reads) => {
                let keys = &mut self.keys;
                let list = *list.get_or_insert_with(|| Builder::from_random_bytes(keys.random()).into_uuid());
                let read = std::mem::replace(reads, !*reads);
                if read { Question::ReadList(list) } else { Question::WriteList(list) }
            }
        }
    }

    /// Returns a purchase of one unit, with a new idempotency key.
    pub(crate) fn buy(&mut self, item: ItemId) -> Question {
        Question::Buy(self.purchase(item))
    }

    fn purchase(&mut self, item: ItemId) -> Purchase {
        let key = Builder::from_random_bytes(self.keys.random()).into_uuid();
        Purchase { key, item, cart: None, has_customer: false }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::title_picker::tests::book;
    use std::assert_matches;
    use std::collections::BTreeSet;

    fn title_picker() -> TitlePicker {
        let books: Vec<_> = (1..=20).map(|id| book(id, if id == 20 { None } else { Some("measuring") }, 5)).collect();
        TitlePicker::from_books(&books, 3).expect("there are books")
    }

    fn crowd(scenario: Scenario, nonce: u64) -> Crowd {
        Crowd::new(scenario, ItemId(7), "measuring".into(), 1, nonce)
    }

    fn questions(scenario: Scenario, number: u64, nonce: u64) -> Vec<Question> {
        let (title_picker, mut customer) = (title_picker(), crowd(scenario, nonce).customer(number));
        (0..600).map(|_| customer.next(&title_picker)).collect()
    }

    fn keys(questions: &[Question]) -> BTreeSet<Uuid> {
        let key = |question: &Question| if let Question::Buy(purchase) = question { Some(purchase.key) } else { None };
        questions.iter().filter_map(key).collect()
    }

    #[test]
    fn the_classic_client_searches_looks_up_what_it_found_and_buys_that() {
        for visit in questions(Scenario::Mixed, 1, 1).windows(3) {
            if let [Question::Search(_), second, third] = visit {
                let Question::Lookup(found) = second else { panic!("{visit:?}") };
                let Question::Buy(bought) = third else { panic!("{visit:?}") };
                assert_eq!(*found, bought.item);
            }
        }
    }

    #[test]
    fn a_title_without_a_topic_is_looked_up_and_bought_without_a_search() {
        let sequence = questions(Scenario::Mixed, 1, 1);
        let without = sequence.windows(2).find(|pair| pair[0] == Question::Lookup(ItemId(20)));
        assert_matches!(without, Some([_, Question::Buy(bought)]) if bought.item == ItemId(20));
    }

    #[test]
    fn about_one_question_in_ten_of_those_who_look_around_is_a_search() {
        let searches = questions(Scenario::Browse, 1, 1).iter().filter(|question| question.kind() == "search").count();
        assert!((30..100).contains(&searches), "{searches}");
    }

    #[test]
    fn a_run_repeated_wants_the_same_books_under_other_keys() {
        let (once, again) = (questions(Scenario::LongTail, 1, 1), questions(Scenario::LongTail, 1, 2));
        let items = |questions: &[Question]| {
            let item =
                |question: &Question| if let Question::Buy(purchase) = question { purchase.item } else { ItemId(0) };
            questions.iter().map(item).collect::<Vec<_>>()
        };
        assert_eq!(items(&once), items(&again));
        assert_eq!(keys(&once).len(), 600);
        assert!(keys(&once).is_disjoint(&keys(&again)));
    }

    #[test]
    fn a_list_is_its_customers_own_and_read_after_each_write() {
        let sequence = questions(Scenario::Lists, 1, 1);
        let Question::WriteList(own) = sequence[0] else { panic!("{:?}", sequence[0]) };
        let pair = [Question::WriteList(own), Question::ReadList(own)];
        assert!(sequence.chunks(2).all(|sequence| sequence == pair));
        assert_ne!(questions(Scenario::Lists, 2, 1)[0], sequence[0]);
    }

    #[test]
    fn no_two_customers_have_a_key_in_common() {
        let all: BTreeSet<Uuid> = (0..50).flat_map(|number| keys(&questions(Scenario::FlashSale, number, 1))).collect();
        assert_eq!(all.len(), 50 * 600);
    }
}
