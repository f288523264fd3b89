//! The tabs that lead to the sections of `/desk/settings` and to the other pages of the settings.

use settings::SettingsSection;
use web::page::Frame;

/// A link above the pages of the settings.
pub(crate) struct Tab {
    pub(crate) href: String,
    pub(crate) title: &'static str,
}

impl Tab {
    /// Whether it leads to the page whose address ends with this name.
    pub(crate) fn is_page(&self, name: impl AsRef<str>) -> bool {
        self.href.rsplit('/').next() == Some(name.as_ref())
    }
}

/// Returns the links to all parts of the settings.
pub(crate) fn tabs(frame: &Frame) -> Vec<Tab> {
    let texts = frame.texts;
    let section = |section: SettingsSection| Tab {
        href: format!("/desk/settings#{}", section.name()),
        title: section.title(texts),
    };
    let pages = [
        ("/desk/settings/appearance", texts.desk_settings().appearance_title()),
        ("/desk/staff", texts.desk().staff()),
        ("/desk/tokens", texts.desk_settings().tokens_title()),
        ("/desk/settings/backups", texts.desk_backups().title()),
        ("/desk/settings/checklist", texts.desk_settings().checklist_title()),
    ];
    let pages = pages.map(|(href, title)| Tab { href: href.into(), title });
    SettingsSection::ALL.map(section).into_iter().chain(pages).collect()
}
