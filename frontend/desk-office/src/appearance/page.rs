//! The page with the forms of the shop's appearance.

use actix_web::http::StatusCode;
use askama::Template;
use desk_frame::access::Desk;
use desk_frame::page::{DeskFrame, PageResult, Section};
use domain::Problem;
use settings::appearance::{Accent, Logo, Photo, PublicStatus};
use settings::{Draft, Setting, SettingsForm};
use strum::{EnumString, IntoEnumIterator as _, IntoStaticStr};
use text::Language;
use text::areas::DeskAppearanceTexts;
use web::field::Choice;
use web::page::private_page;

/// Maximum size of a file, as the page names it.
pub(crate) const MAX_MEGABYTES: usize = Logo::MAX_UPLOAD_BYTES / 1_000_000;

/// A section of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(super) enum Part {
    Logo,
    #[strum(serialize = "colour")]
    Accent,
    Home,
    Photo,
    Languages,
    Status,
}

impl Part {
    /// The id of its element.
    pub(super) fn id(self) -> &'static str {
        self.into()
    }

    pub(super) fn from_id(id: &str) -> Option<Self> {
        id.parse().ok()
    }

    /// Returns the part whose form has a setting as a field.
    pub(super) const fn with_field(setting: Setting) -> Option<Self> {
        match setting {
            Setting::Logo => Some(Self::Logo),
            Setting::Accent => Some(Self::Accent),
            Setting::Headline | Setting::Introduction => Some(Self::Home),
            Setting::Photo => Some(Self::Photo),
            Setting::OnlyLanguage => Some(Self::Languages),
            Setting::PublicStatus => Some(Self::Status),
            _ => None,
        }
    }
}

/// What the page shows besides the stored settings.
#[derive(Default)]
pub(super) struct View {
    /// The form that was not saved.
    pub(super) form: SettingsForm,
    pub(super) saved: Option<Part>,
    /// The part that was not saved, and why.
    pub(super) error: Option<(Part, String)>,
    /// The field that the error is about.
    pub(super) invalid: Option<Setting>,
    /// The logo that can be brought back.
    pub(super) previous_logo: Option<Logo>,
    pub(super) previous_photo: Option<Photo>,
}

#[derive(Template)]
#[template(path = "pages/desk/appearance.html")]
struct AppearancePage {
    frame: DeskFrame,
    words: DeskAppearanceTexts,
    view: View,
    draft: Draft,
    accent: Accent,
}

impl AppearancePage {
    /// Returns the text of the field with this name.
    fn value(&self, name: &str) -> &str {
        Setting::named(name).map_or("", |setting| self.draft.texts[&setting].as_str())
    }

    fn is_invalid(&self, name: &str) -> bool {
        self.view.invalid.is_some_and(|setting| setting.name() == name)
    }

    fn is_saved(&self, id: &str) -> bool {
        self.view.saved.is_some_and(|part| part.id() == id)
    }

    /// Returns the error of the part with this id.
    fn error(&self, id: &str) -> Option<&str> {
        self.view.error.as_ref().filter(|(part, _)| part.id() == id).map(|(_, message)| message.as_str())
    }

    /// Returns the value and the label of the button that shows or hides the name beside the logo.
    fn name_switch(&self) -> Option<(Logo, &'static str)> {
        let mut logo = self.frame.shop.logo()?;
        logo.has_name = !logo.has_name;
        Some((logo, if logo.has_name { self.words.hide_name() } else { self.words.show_name() }))
    }

    fn logo_hint(&self) -> String {
        self.frame.texts.desk_appearance().logo_hint(MAX_MEGABYTES)
    }

    fn photo_hint(&self) -> String {
        self.frame.texts.desk_pages().picture_hint(MAX_MEGABYTES)
    }

    /// Returns the choices about the languages.
    fn language_choices(&self) -> impl Iterator<Item = Choice> {
        let all = Language::choices().map(Language::name).collect::<Vec<_>>().join(" / ");
        let single =
            Language::choices().map(|language| Choice::new(language.tag(), self.words.only_language(language.name())));
        std::iter::once(Choice::new("", self.words.any_language(all))).chain(single)
    }

    /// Returns the choices about the status.
    fn status_choices(&self) -> impl Iterator<Item = Choice> {
        PublicStatus::iter().map(|choice| {
            let label = match choice {
                PublicStatus::WithSamples => self.words.status_with_samples(),
                PublicStatus::Always => self.words.status_always(),
                PublicStatus::Never => self.words.status_never(),
            };
            Choice::new(choice.value(), label).selected_if(choice.value() == self.draft.texts[&Setting::PublicStatus])
        })
    }
}

pub(super) async fn render(desk: &Desk, status: StatusCode, view: View) -> PageResult {
    let (shop, texts) = (&desk.shop, desk.texts);
    shop.settings.loaded().await.map_err(Problem::from)?;
    let draft = shop.settings.draft(&view.form);
    let page = AppearancePage {
        frame: desk.frame(Section::Settings, texts.desk_appearance().title()),
        words: texts.desk_appearance(),
        accent: draft.texts[&Setting::Accent].parse().map_or_default(Accent),
        draft,
        view,
    };
    Ok(private_page(status, &page))
}
