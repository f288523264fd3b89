//! `/desk/settings/checklist`, which has the checklist also while Today does not show it.

use super::store_failure;
use askama::Template;
use desk_frame::access::{Administrator, AdministratorForm};
use desk_frame::page::{DeskFrame, PageResult, Section, ok_page};
use desk_frame::setup::Checklist;
use domain::Problem;
use serde::Deserialize;
use settings::SaveError;
use settings::checklist::Mark;
use shop::admin::checklist_marks::set_mark;
use web::page::see_other;

#[derive(Template)]
#[template(path = "pages/desk/checklist.html")]
struct ChecklistPage {
    frame: DeskFrame,
    checklist: Checklist,
}

/// A button of the checklist. It has the name of a [`Mark`] in `set` or in `unset`.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct MarkForm {
    set: Option<String>,
    unset: Option<String>,
    /// The address of the page with the button.
    back: String,
}

pub(crate) async fn show(Administrator(desk): Administrator) -> PageResult {
    desk.loaded_settings().await?;
    let (checklist, _) = Checklist::read(&desk).await;
    let page =
        ChecklistPage { frame: desk.frame(Section::Settings, desk.texts.desk_settings().checklist_title()), checklist };
    ok_page(&page)
}

/// Sets or removes a mark.
pub(crate) async fn mark(AdministratorForm(desk, form): AdministratorForm<MarkForm>) -> PageResult {
    let name = form.set.as_deref().or(form.unset.as_deref()).unwrap_or_default();
    let unknown = || Problem::invalid("set", desk.texts.desk_settings().no_setting(name));
    let mark = Mark::named(name).ok_or_else(unknown)?;
    match set_mark(&desk.shop, mark, form.set.is_some(), desk.texts).await {
        Ok(()) => (),
        Err(SaveError::Refused(_, errors)) => {
            let messages: Vec<String> = errors.into_iter().map(|error| error.message).collect();
            return Err(Problem::invalid("set", messages.join(" ")).into());
        }
        Err(SaveError::Store(error)) => {
            let problem = Problem::from(error);
            let detail = store_failure(&problem, desk.texts).to_owned();
            return Err(Problem { detail, ..problem }.into());
        }
    }
    let is_on_today = form.back.starts_with("/desk/today");
    Ok(see_other(if is_on_today { "/desk/today#checklist" } else { "/desk/settings/checklist" }))
}
