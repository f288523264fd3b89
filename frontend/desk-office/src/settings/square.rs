//! `/desk/settings/square`: switches the link to Square on and off. `shop::till::link` explains the link.
//!
//! The owner first pastes a token, and then chooses among its locations. In between, the page carries the token encrypted.

use actix_web::http::StatusCode;
use askama::Template;
use book_files::till_file::parse_moment;
use desk_frame::access::{Administrator, AdministratorForm, Desk};
use desk_frame::page::{DeskFrame, Notice, PageResult, Section};
use desk_frame::till::{begin_field, begin_text, describe_contact};
use domain::characters::is_invisible;
use domain::note::Note;
use serde::Deserialize;
use serve::clock;
use settings::Setting;
use shop::till::link::LinkError;
use square::SquareError;
use web::field::{Choice, Control, Field};
use web::form_error::Error;
use web::form_fields::Fields;
use web::page::{private_page, see_other};

pub(crate) const PATH: &str = "/desk/settings/square";
const TOKEN: &str = "access_token";

#[derive(Template)]
#[template(path = "pages/desk/square.html")]
struct SquarePage {
    frame: DeskFrame,
    notice: Option<Notice>,
    errors: Vec<Error>,
    /// The sentences about a link that is on.
    state: Option<String>,
    /// The encrypted token, while the page asks for the location.
    entry: Option<String>,
    fields: Fields,
}

#[derive(Deserialize)]
pub(crate) struct SquareForm {
    what: Action,
    #[serde(default)]
    access_token: String,
    #[serde(default)]
    entry: String,
    #[serde(default)]
    location: String,
    begin: Option<String>,
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Action {
    Token,
    SwitchOn,
    Fetch,
    SwitchOff,
}

pub(crate) async fn show(Administrator(desk): Administrator) -> PageResult {
    let notice = (desk.request.query_string() == "saved").then(|| Notice::done(desk.texts.desk_square().token_saved()));
    render(&desk, notice, Vec::new()).await
}

pub(crate) async fn change(AdministratorForm(desk, form): AdministratorForm<SquareForm>) -> PageResult {
    let link = &desk.shop.square;
    match form.what {
        Action::Fetch => link.fetch_now().await?,
        Action::SwitchOff => {
            link.switch_off().await?;
            desk.shop.changes.record(desk.who(), Note::SquareUnlinked).await;
        }
        Action::Token => {
            let token = form.access_token.replace(|letter: char| letter.is_whitespace() || is_invisible(letter), "");
            if link.state().await?.current().is_none() {
                return ask_for_location(&desk, &token, &form, None).await;
            }
            return match link.switch_on(&token, "", 0).await {
                Ok(period) => {
                    desk.shop.changes.record(desk.who(), Note::SquareLinked(period.location_name)).await;
                    link.fetch_now().await?;
                    Ok(see_other(&format!("{PATH}?saved")))
                }
                Err(error) => render(&desk, None, vec![Error { field: TOKEN, ..explain(&desk, error)? }]).await,
            };
        }
        Action::SwitchOn => {
            let token = desk.shop.settings.open_entry(Setting::SquareToken, &form.entry).unwrap_or_default();
            let begin_ms = parse_moment(form.begin.as_deref().unwrap_or_default(), desk.settings().zone()).unwrap_or(0);
            match link.switch_on(&token, &form.location, begin_ms).await {
                Ok(period) => desk.shop.changes.record(desk.who(), Note::SquareLinked(period.location_name)).await,
                Err(error) => return ask_for_location(&desk, &token, &form, Some(explain(&desk, error)?)).await,
            }
        }
    }
    Ok(see_other(PATH))
}

fn explain(desk: &Desk, error: LinkError) -> Result<Error, domain::Problem> {
    let words = desk.texts.desk_square();
    Ok(match error {
        LinkError::Square(SquareError::Token) => Error::in_field(TOKEN, words.token_refused()),
        LinkError::Square(SquareError::Unreadable(detail)) => Error::in_field("", words.unreadable(detail)),
        LinkError::Square(SquareError::Cursor | SquareError::RateLimited | SquareError::Unavailable(_)) => {
            Error::in_field("", words.no_answer())
        }
        LinkError::Rehearsal => Error::in_field("", words.rehearsal()),
        LinkError::Location => Error::in_field("location", words.unknown_location()),
        LinkError::Currency(theirs) => Error::in_field("location", words.other_currency(theirs, &**desk.shop.currency)),
        LinkError::Begin(earliest_ms) => {
            Error::in_field("begin", words.wrong_begin(desk.texts.moment(earliest_ms, desk.settings().zone()).shown))
        }
        LinkError::UnfinishedImport => Error::in_field("", desk.texts.desk_till().unfinished()),
        LinkError::Shop(problem) => return Err(problem),
    })
}

async fn ask_for_location(desk: &Desk, token: &str, form: &SquareForm, error: Option<Error>) -> PageResult {
    let (link, words) = (&desk.shop.square, desk.texts.desk_square());
    let locations = match link.locations(token).await {
        Ok(locations) => locations,
        Err(error) => return render(desk, None, vec![explain(desk, error)?]).await,
    };
    let prompt = (locations.len() != 1).then(|| Choice::new("", words.choose_location()));
    let choices =
        prompt.into_iter().chain(locations.into_iter().map(|location| Choice::new(location.id, location.name)));
    let location = Control::from_choices(choices.collect(), &form.location);
    let seam_ms = link.seam_ms().await?;
    let proposal = || begin_text(desk.settings().zone(), seam_ms.unwrap_or_else(clock::now_ms));
    let fields = vec![
        Field { is_required: true, ..Field::new("location", words.location()).with_control(location) },
        Field {
            label: words.begin(),
            hint: if seam_ms.is_some() { words.seam_hint() } else { words.begin_hint() }.into(),
            ..begin_field(desk.texts, form.begin.clone().unwrap_or_else(proposal))
        },
    ];
    let entry = Some(desk.shop.settings.seal_entry(Setting::SquareToken, token));
    Ok(SquarePage { entry, ..SquarePage::new(desk, fields, Vec::from_iter(error)) }.show())
}

async fn render(desk: &Desk, notice: Option<Notice>, errors: Vec<Error>) -> PageResult {
    let (state, words) = (desk.shop.square.state().await?, desk.texts.desk_square());
    let moment = |at_ms| desk.texts.moment(at_ms, desk.settings().zone()).shown;
    let current = state.current();
    let own_notice = match &current {
        Some((_, status)) => status.failure.as_ref().map(|failure| Notice::refusal(failure.describe(desk.texts))),
        None => {
            state.periods.last().and_then(|last| last.end_ms).map(|end_ms| Notice::done(words.ended(moment(end_ms))))
        }
    };
    let label = if current.is_some() { words.new_token() } else { words.token() };
    let token = Field::new(TOKEN, label).with_control(Control::Password);
    let fields = vec![Field { hint: words.token_hint().into(), is_required: true, ..token }];
    let state = current.map(|(period, status)| {
        format!("{} {}", words.is_on(&period.location_name, moment(period.begin_ms)), describe_contact(desk, &status))
    });
    Ok(SquarePage { notice: own_notice.or(notice), state, ..SquarePage::new(desk, fields, errors) }.show())
}

impl SquarePage {
    fn new(desk: &Desk, fields: Vec<Field>, errors: Vec<Error>) -> Self {
        Self {
            frame: desk.frame(Section::Settings, desk.texts.desk_square().title()),
            notice: None,
            state: None,
            entry: None,
            fields: Fields::new(desk.texts, fields, &errors),
            errors,
        }
    }

    fn show(&self) -> actix_web::HttpResponse {
        private_page(if self.errors.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY }, self)
    }
}
