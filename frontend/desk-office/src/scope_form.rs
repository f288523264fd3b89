//! The field "Applies to" of a discount code or a sale: everything, a category, or the books on a page.

use desk_frame::access::Desk;
use domain::topic;
use pricing::Scope;
use web::field::{Choice, ChoiceGroup};

const TOPIC: &str = "topic:";
const PAGE: &str = "page:";
/// Maximum bytes of a scope, so that a thousand codes fit into one object of the cart tier.
const MAX_SCOPE: usize = 410;

pub(crate) fn read_scope(value: &str) -> Option<Scope> {
    let value = Some(value).filter(|value| value.len() <= MAX_SCOPE)?;
    let topic = value.strip_prefix(TOPIC).map(|path| Scope::Topic(path.into()));
    let page = value.strip_prefix(PAGE).map(|id| Scope::Page(id.into()));
    topic.or(page).or(value.is_empty().then_some(Scope::Everything))
}

pub(crate) fn scope_value(scope: &Scope) -> String {
    match scope {
        Scope::Everything => String::new(),
        Scope::Topic(path) => format!("{TOPIC}{path}"),
        Scope::Page(id) => format!("{PAGE}{id}"),
    }
}

pub(crate) fn scope_name(desk: &Desk, scope: &Scope) -> String {
    let words = desk.texts.desk_discounts();
    match scope {
        Scope::Everything => words.everything().into(),
        Scope::Topic(path) => path.clone(),
        Scope::Page(id) => {
            let site = desk.shop.pages.current();
            let page = site.all().find(|page| page.id.to_string() == *id && !page.is_deleted());
            page.map_or_else(|| words.deleted_page().into(), |page| words.books_on_page(page.title(desk.texts)))
        }
    }
}

pub(crate) async fn scope_choices(desk: &Desk, selected: &str) -> Vec<ChoiceGroup> {
    let words = desk.texts.desk_discounts();
    let counts = desk.shop.books.browse.topics().await.map_or_default(|found| found.value);
    let paths = topic::with_parents(counts.iter().map(|count| (count.topic.as_str(), count.titles)));
    let topics = paths.into_iter().filter(|(path, _)| !text::desk_topic(path).is_empty());
    let topics: Vec<Scope> = topics.map(|(path, _)| Scope::Topic(path.into())).collect();
    let site = desk.shop.pages.current();
    let pages = site.all().filter(|page| !page.is_deleted() && !page.books.is_empty());
    let pages: Vec<Scope> = pages.map(|page| Scope::Page(page.id.to_string())).collect();
    // A scope that has no books any more stays selected. Otherwise saving the form would extend it to everything.
    let own =
        read_scope(selected).filter(|own| *own != Scope::Everything && !topics.contains(own) && !pages.contains(own));
    let group = |label: &str, scopes: Vec<Scope>| {
        let choice = |scope: &Scope| {
            Choice::new(scope_value(scope), scope_name(desk, scope)).selected_if(scope_value(scope) == selected)
        };
        ChoiceGroup { label: label.into(), country: String::new(), choices: scopes.iter().map(choice).collect() }
    };
    let first = std::iter::once(Scope::Everything).chain(own).collect();
    let groups = [group("", first), group(words.pages(), pages), group(words.categories(), topics)];
    groups.into_iter().filter(|group| !group.choices.is_empty()).collect()
}
