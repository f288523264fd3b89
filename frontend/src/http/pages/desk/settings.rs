//! `/desk/settings`: the name and address of the shop, its prices of deliveries, VAT rates, and legal texts.

use super::{Around, Notice, meant, session, to_the_way_in};
use crate::http::pages::failure::PageRefusal;
use crate::http::pages::{Frame, own_page, see_other, status_of};
use crate::http::static_files::DESK_STYLE_HREF;
use crate::shop::Shop;
use crate::shop::settings::{ChangeError, Setting, SettingError, ShopSettings};
use crate::tiers::objects::ObjectsError;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::Problem;
use serve::input::Form;
use std::collections::BTreeMap;

/// Maximum size of the form, in bytes: all texts at their limits, with every byte encoded as three.
pub(super) const FORM_BYTES: usize = 1024 * 1024;

#[derive(Template)]
#[template(path = "pages/desk/settings.html")]
struct SettingsPage {
    frame: Frame,
    style: &'static str,
    around: Around,
    fields: Vec<Field>,
    notice: Option<Notice>,
}

/// A field of the form.
struct Field {
    name: &'static str,
    label: &'static str,
    hint: &'static str,
    /// The number of lines; a field with one line is no text area.
    rows: u8,
    value: String,
    /// What is wrong; empty if nothing is.
    wrong: String,
}

impl Field {
    fn of(setting: Setting, value: &str, errors: &[SettingError]) -> Self {
        let (label, hint, rows) = match setting {
            Setting::Name => ("Name of the shop", "", 1),
            Setting::Address => ("Address", "Pages show it, and customers collect their books there.", 4),
            Setting::Hours => ("Opening hours", "", 3),
            Setting::Email => ("E-mail address", "", 1),
            Setting::Phone => ("Phone", "", 1),
            Setting::Country => {
                ("Country", "Its two capital letters, such as DE. The VAT rate of collected books depends on it.", 1)
            }
            Setting::Delivery => (
                "Prices of deliveries",
                "A line for each country, such as “DE 3.90”, or “DE 3.90; 0 from 30” if larger orders cost less. \
                 Without a line, the shop does not deliver.",
                4,
            ),
            Setting::Vat => (
                "VAT rates of books",
                "A line for each country, such as “DE 7”. For a change, add “DE 9 from 2027-01-01”. All prices \
                 include the tax.",
                4,
            ),
            Setting::Bank => ("Payment of invoices", "The bank account, and the time to pay.", 3),
            Setting::Imprint => ("Imprint", "Lines that start with # become headings.", 8),
            Setting::Terms => ("Terms of sale", "", 8),
            Setting::Privacy => ("Privacy", "", 8),
            Setting::Shipping => ("Delivery and payment", "", 8),
            Setting::Withdrawal => ("Right of withdrawal", "", 8),
        };
        let wrong = errors.iter().find(|error| error.setting == setting).map(|error| error.why.clone());
        Self { name: setting.name(), label, hint, rows, value: value.to_owned(), wrong: wrong.unwrap_or_default() }
    }
}

pub(super) async fn show(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, PageRefusal> {
    let Some(session) = session(&shop, &request) else { return Ok(to_the_way_in()) };
    // Another frontend may have changed them a moment ago.
    shop.settings.refresh().await;
    let settings = shop.settings.current();
    let notice = (request.query_string() == "saved").then(|| Notice { text: "Saved.".into(), refused: false });
    let fields = Setting::ALL.map(|setting| Field::of(setting, settings.text(setting), &[]));
    Ok(render(StatusCode::OK, Around::of(&shop, &session, "settings"), fields.into(), notice))
}

/// Saves the settings, all or none, and redirects to the page.
pub(super) async fn change(
    shop: Data<Shop>,
    Form(fields): Form<Vec<(String, String)>>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let token = fields.iter().find(|(name, _)| name == "token").map_or("", |(_, token)| token);
    let session = meant(&shop, &request, token)?;
    let unknown = |name: &str| Problem::invalid(name, format!("There is no setting “{name}”."));
    let mut typed = BTreeMap::new();
    for (name, text) in fields.iter().filter(|(name, _)| name != "token") {
        typed.insert(Setting::named(name).ok_or_else(|| unknown(name))?, text.clone());
    }
    let settings = shop.settings.current();
    // Programs may send some settings only.
    let all = Setting::ALL.map(|setting| {
        let text = typed.get(&setting).cloned();
        (setting, text.unwrap_or_else(|| settings.text(setting).to_owned()))
    });
    let (status, errors, text) = match ShopSettings::read(all.iter().cloned().collect()) {
        Ok(wanted) => match shop.settings.change(&wanted).await {
            Ok(()) => {
                tracing::info!(operator = session.name(), who = %session.who(), "the settings of the shop were changed");
                return Ok(see_other("/desk/settings?saved"));
            }
            Err(why) => {
                let problem = problem(&why);
                (status_of(&problem), Vec::new(), problem.detail)
            }
        },
        Err(errors) => (StatusCode::UNPROCESSABLE_ENTITY, errors, "Nothing was saved: see below.".to_owned()),
    };
    let fields = all.iter().map(|(setting, text)| Field::of(*setting, text, &errors)).collect();
    let notice = Notice { text, refused: true };
    Ok(render(status, Around::of(&shop, &session, "settings"), fields, Some(notice)))
}

fn problem(why: &ChangeError) -> Problem {
    match why {
        ChangeError::Objects(ObjectsError::None) => {
            let detail =
                "The settings are stored in the cart tier, and this shop has no cart replicas. Add some to env.cfg.";
            Problem::definite(404, "no-carts", detail)
        }
        ChangeError::Objects(why) => (*why).into(),
        ChangeError::Edit(why) => Problem::definite(500, "internal", format!("Nothing was saved: {why}.")),
    }
}

fn render(status: StatusCode, around: Around, fields: Vec<Field>, notice: Option<Notice>) -> HttpResponse {
    let frame = Frame::new("Settings · Desk · Bookend").unlisted();
    own_page(status, &SettingsPage { frame, style: &DESK_STYLE_HREF, around, fields, notice })
}
