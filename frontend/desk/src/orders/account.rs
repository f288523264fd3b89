//! `/desk/customers/account`: an administrator downloads or deletes the account of a customer who asks for that.

use super::person::{self, PersonPage};
use crate::access::AdministratorForm;
use crate::page::Notice;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use domain::Problem;
use serde::Deserialize;
use serde_json::json;
use session::Member;
use shop::Shop;
use shop::admin::privacy::{Deletion, delete_account, export_account_for_staff};
use shop::people::customers::email;
use web::failure::PageRefusal;
use web::visitor;

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum AccountAction {
    Download,
    Ask,
    Delete,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct AccountForm {
    /// The e-mail address.
    q: String,
    #[serde(rename = "do")]
    action: AccountAction,
}

/// Returns the member whose e-mail address a text is.
pub(super) async fn find(shop: &Shop, text: &str) -> Result<Option<Member>, Problem> {
    match email::parse(text).filter(|_| shop.buying.carts.are_enabled()) {
        Some(email) => Ok(shop.people.accounts.find_member(&email).await?),
        None => Ok(None),
    }
}

pub(crate) async fn submit(
    shop: Data<Shop>,
    request: HttpRequest,
    AdministratorForm(session, form): AdministratorForm<AccountForm>,
) -> Result<HttpResponse, PageRefusal> {
    let words = visitor::texts(&request).desk_person();
    let mut page = PersonPage::new(&shop, &request, &session, &form.q);
    let (status, notice) = match (find(&shop, &form.q).await?, form.action) {
        (None, _) => (StatusCode::CONFLICT, Notice::refusal(words.no_account())),
        (Some(member), AccountAction::Download) => {
            let settings = shop.settings.current();
            let account = export_account_for_staff(&shop, &member, session.who()).await?;
            let data = json!({"shop": settings.name(), "day": settings.today(), "account": account});
            return Ok(person::file("account.json", "application/json", format!("{data:#}")));
        }
        (Some(_), AccountAction::Ask) => return Ok(page.ask_about_account()),
        (Some(member), AccountAction::Delete) => match delete_account(&shop, &member, true, session.who()).await? {
            Deletion::Done => (StatusCode::OK, Notice::done(words.account_deleted())),
            Deletion::OpenOrder(number) => {
                (StatusCode::CONFLICT, Notice::refusal(words.account_needed(number.short())))
            }
        },
    };
    page.notice = Some(notice);
    let found = page.search(&shop).await?;
    Ok(page.show(&shop, found, status).await)
}
