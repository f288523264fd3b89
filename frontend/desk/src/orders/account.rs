//! `/desk/customers/account`: an administrator downloads or deletes the account of a customer who asks for that.

use super::person::{self, PersonPage};
use actix_web::http::StatusCode;
use desk_frame::access::AdministratorForm;
use desk_frame::page::{Notice, PageResult};
use domain::Problem;
use serde::Deserialize;
use serde_json::json;
use session::Member;
use shop::Shop;
use shop::admin::privacy::{Deletion, delete_account, export_account_for_staff};
use shop::people::customers::email;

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

pub(crate) async fn submit(AdministratorForm(desk, form): AdministratorForm<AccountForm>) -> PageResult {
    let shop = &desk.shop;
    let words = desk.texts.desk_person();
    let mut page = PersonPage::new(&desk, &form.q);
    let (status, notice) = match (find(shop, &form.q).await?, form.action) {
        (None, _) => (StatusCode::CONFLICT, Notice::refusal(words.no_account())),
        (Some(member), AccountAction::Download) => {
            let settings = shop.settings.current();
            let account = export_account_for_staff(shop, &member, desk.who()).await?;
            let data = json!({"shop": settings.name(), "day": settings.today(), "account": account});
            return Ok(person::file("account.json", "application/json", format!("{data:#}")));
        }
        (Some(_), AccountAction::Ask) => return Ok(page.ask_about_account()),
        (Some(member), AccountAction::Delete) => match delete_account(shop, &member, true, desk.who()).await? {
            Deletion::Done => (StatusCode::OK, Notice::done(words.account_deleted())),
            Deletion::OpenOrder(number) => {
                (StatusCode::CONFLICT, Notice::refusal(words.account_needed(number.short())))
            }
        },
    };
    page.notice = Some(notice);
    let found = page.search(shop).await?;
    Ok(page.show(&desk, found, status).await)
}
