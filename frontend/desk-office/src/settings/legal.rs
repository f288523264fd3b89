//! `/desk/settings/legal/{name}`: the page on which a legal text is edited, and the list of them in the settings.

use super::field::draft_field;
use super::{Unsaved, save};
use askama::Template;
use desk_frame::access::{Administrator, AdministratorForm, Desk};
use desk_frame::page::{DeskFrame, Notice, PageResult, Section, ok_page};
use domain::{Problem, ProblemKind};
use serde::Deserialize;
use settings::duties::Duty;
use settings::{Draft, Setting, SettingError, SettingsForm, ShopSettings};
use text::Texts;
use web::field::{Control, Field};
use web::page::{private_page, see_other};

/// A legal text in the list.
pub(super) struct LegalLink {
    pub(super) name: &'static str,
    pub(super) title: &'static str,
    pub(super) state: &'static str,
    /// The class of its badge.
    pub(super) tone: &'static str,
}

/// Returns the legal texts with their states.
pub(super) fn links(settings: &ShopSettings, texts: Texts) -> Vec<LegalLink> {
    let words = texts.desk_settings();
    let link = |setting: Setting| {
        let (state, tone) = match (settings.text(setting).is_empty(), settings.pages().any(|page| page == setting)) {
            (false, _) => (words.published(), "good"),
            (true, true) => (words.only_prices(), "good"),
            (true, false) => (words.not_written(), "wait"),
        };
        LegalLink { name: setting.name(), title: settings.page_title(setting, texts), state, tone }
    };
    let (state, tone) = if settings.guarantee_notice(texts.language).is_some() {
        (words.published(), "good")
    } else {
        (texts.duties().not_uploaded(), "wait")
    };
    let guarantee = LegalLink { name: "guarantee", title: texts.duties().guarantee_notice(), state, tone };
    Setting::PAGES.map(link).into_iter().chain(settings.has_duty(Duty::Guarantee).then_some(guarantee)).collect()
}

#[derive(Template)]
#[template(path = "pages/desk/legal_text.html")]
struct LegalPage {
    frame: DeskFrame,
    name: &'static str,
    baseline: String,
    field: Field,
    is_published: bool,
    notice: Option<Notice>,
}

impl LegalPage {
    fn new(desk: &Desk, setting: Setting, (draft, errors): (&Draft, &[SettingError])) -> Self {
        let field = draft_field(desk.texts, setting, draft, errors);
        let title = desk.settings().page_title(setting, desk.texts);
        Self {
            frame: desk.frame(Section::Settings, title),
            name: setting.name(),
            baseline: draft.baseline.clone(),
            field: Field { name: "text".into(), label: title, ..field },
            is_published: desk.settings().pages().any(|page| page == setting),
            notice: None,
        }
    }
}

#[derive(Deserialize)]
pub(crate) struct LegalForm {
    #[serde(default)]
    baseline: String,
    text: String,
}

/// Returns the legal text that the address of a request ends with.
fn find(desk: &Desk) -> Result<Setting, Problem> {
    let name = desk.request.path().rsplit('/').next().unwrap_or_default();
    let setting = Setting::PAGES.into_iter().find(|page| page.name() == name);
    setting.ok_or_else(|| Problem::definite(ProblemKind::NoSuchPage, desk.texts.desk_settings().no_setting(name)))
}

pub(crate) async fn show(Administrator(desk): Administrator) -> PageResult {
    let setting = find(&desk)?;
    desk.shop.settings.refresh().await;
    desk.loaded_settings().await?;
    let draft = desk.shop.settings.draft(&SettingsForm::default());
    let notice = (desk.request.query_string() == "saved").then(|| Notice::done(desk.texts.desk().saved()));
    let page = LegalPage::new(&desk, setting, (&draft, &[]));
    ok_page(&LegalPage { notice, ..page })
}

pub(crate) async fn change(
    AdministratorForm(desk, LegalForm { baseline, text }): AdministratorForm<LegalForm>,
) -> PageResult {
    let setting = find(&desk)?;
    desk.loaded_settings().await?;
    let form = SettingsForm { texts: [(setting, text)].into(), baseline, ..SettingsForm::default() };
    let Err(Unsaved { status, draft, errors, notice }) = save(&desk, &form).await else {
        return Ok(see_other(&format!("/desk/settings/legal/{}?saved", setting.name())));
    };
    let notice = notice.or_else(|| Some(Notice::refusal(desk.texts.desk_settings().unsaved())));
    let page = LegalPage::new(&desk, setting, (&draft, &errors));
    Ok(private_page(status, &LegalPage { notice, ..page }))
}
