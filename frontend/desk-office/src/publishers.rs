//! `/desk/publishers`: the publishers of the shop's books, and the addresses that their pages name as the manufacturer's.

use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use askama::Template;
use desk_frame::access::{Administrator, AdministratorForm, Desk};
use desk_frame::page::{DeskFrame, Notice, PageResult, Section};
use domain::{ItemId, Problem};
use settings::checklist::Mark;
use shop::Shop;
use shop::books::publishers::{PublisherContact, name_key};
use shop::people::customers::email;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use web::field::{Control, Field};
use web::form_error::Error;
use web::form_fields::Fields;
use web::page::{private_page, see_other};

/// Maximum bytes of a field, so that all fit into one value of the cart tier.
const MAX_BYTES: usize = 400;
/// Maximum books without a publisher that the page names.
const MAX_NAMED_BOOKS: usize = 20;

#[derive(Template)]
#[template(path = "pages/desk/publishers.html")]
struct PublishersPage {
    frame: DeskFrame,
    notice: Option<Notice>,
    errors: Vec<Error>,
    fields: Fields,
    census: Census,
    can_tick: bool,
}

/// The books that have had copies and name no manufacturer of their own.
#[derive(Default)]
struct Census {
    /// Each publisher with its number of books. Those without an address come first.
    publishers: Vec<(PublisherContact, u64)>,
    without_publisher: u64,
    examples: Vec<(ItemId, String)>,
}

impl Census {
    async fn take(shop: &Shop) -> Result<Self, Problem> {
        let mut publishers: BTreeMap<_, _> = shop
            .books
            .publishers
            .all()
            .await?
            .into_iter()
            .map(|contact| (name_key(&contact.publisher), (contact, 0)))
            .collect();
        let mut census = Self::default();
        let mut books = shop.buying.counter.stocked_books(None).await?;
        while let Some(last) = books.last().map(|book| book.id) {
            for book in books.into_iter().filter(|book| !book.is_archived() && book.manufacturer.value.is_empty()) {
                let key = name_key(&book.publisher.value);
                if key.is_empty() {
                    census.without_publisher += 1;
                    census
                        .examples
                        .extend((census.examples.len() < MAX_NAMED_BOOKS).then_some((book.id, book.title.value)));
                } else {
                    publishers
                        .entry(key)
                        .or_insert((
                            PublisherContact { publisher: book.publisher.value, ..PublisherContact::default() },
                            0,
                        ))
                        .1 += 1;
                }
            }
            books = shop.buying.counter.stocked_books(Some(last)).await?;
        }
        census.publishers = publishers.into_values().collect();
        census
            .publishers
            .sort_by_key(|(contact, books)| if contact.address.is_empty() { Reverse(*books) } else { Reverse(0) });
        Ok(census)
    }

    fn is_complete(&self) -> bool {
        self.without_publisher == 0 && self.publishers.iter().all(|(contact, _)| !contact.address.is_empty())
    }
}

pub(crate) async fn show(Administrator(desk): Administrator) -> PageResult {
    let query: PublisherContact = desk.query()?;
    let census = Census::take(&desk.shop).await?;
    let key = name_key(&query.publisher);
    // Without a choice, the form is for the next publisher that lacks an address.
    let chosen =
        census.publishers.iter().map(|(contact, _)| contact).find(|contact| {
            if key.is_empty() { contact.address.is_empty() } else { name_key(&contact.publisher) == key }
        });
    Ok(render(&desk, chosen.cloned().unwrap_or(query), census, Vec::new()))
}

pub(crate) async fn save(AdministratorForm(desk, mut contact): AdministratorForm<PublisherContact>) -> PageResult {
    let mut errors = Vec::new();
    for (name, text) in [
        ("publisher", &mut contact.publisher),
        ("address", &mut contact.address),
        ("email", &mut contact.email),
        ("representative", &mut contact.representative),
    ] {
        *text = text
            .lines()
            .map(|line| line.trim().trim_end_matches(','))
            .filter(|line| !line.is_empty())
            .collect::<Vec<_>>()
            .join(", ")
            .replace(char::is_control, " ");
        errors.extend(
            (text.len() > MAX_BYTES).then(|| Error::in_field(name, desk.texts.setup().too_long(text.len(), MAX_BYTES))),
        );
    }
    let is_removal = contact.address.is_empty() && contact.email.is_empty();
    let required = desk.texts.desk_books().required();
    let checks = [
        ("publisher", !name_key(&contact.publisher).is_empty(), required),
        ("address", is_removal || !contact.address.is_empty(), required),
        ("email", is_removal || email::parse(&contact.email).is_some(), desk.texts.accounts().invalid_email()),
    ];
    errors.extend(checks.into_iter().filter(|(_, holds, _)| !holds).map(|(name, _, text)| Error::in_field(name, text)));
    if !errors.is_empty() {
        return Ok(render(&desk, contact, Census::take(&desk.shop).await?, errors));
    }
    desk.shop.books.publishers.save(&contact).await?;
    Ok(see_other("/desk/publishers?saved"))
}

fn render(desk: &Desk, contact: PublisherContact, census: Census, errors: Vec<Error>) -> HttpResponse {
    let texts = desk.texts;
    let words = texts.duties();
    let field = |name, label, value, control| Field { value, control, class: "half", ..Field::new(name, label) };
    let fields = vec![
        field("publisher", words.publisher_name(), contact.publisher, Control::Line),
        field("email", texts.accounts().email(), contact.email, Control::Keyboard("email")),
        Field {
            hint: words.removal_hint().into(),
            ..field("address", words.publisher_address(), contact.address, Control::Lines(3))
        },
        Field {
            hint: words.representative_hint().into(),
            is_optional: true,
            ..field("representative", words.representative(), contact.representative, Control::Lines(3))
        },
    ];
    let status = if errors.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let page = PublishersPage {
        frame: desk.frame(Section::Books, words.publishers()),
        notice: (desk.request.query_string() == "saved").then(|| Notice::done(texts.desk().saved())),
        fields: Fields::new(texts, fields, &errors),
        errors,
        can_tick: census.is_complete() && !desk.settings().checklist_marks().has(Mark::ManufacturersNamed),
        census,
    };
    private_page(status, &page)
}
