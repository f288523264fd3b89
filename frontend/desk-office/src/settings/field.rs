//! The field of each setting, with its label and its hint.

use settings::{Draft, Kind, Setting, SettingError};
use text::Texts;
use web::field::{Control, Field};

/// The field of a setting, with its text in a draft, its error, and its conflict. It has no text of a secret.
pub(super) fn draft_field(texts: Texts, setting: Setting, draft: &Draft, errors: &[SettingError]) -> Field {
    let mut field = Field { value: draft.texts[&setting].clone(), ..field(texts, setting) };
    if let Some(error) = errors.iter().find(|error| error.setting == setting) {
        field.error.clone_from(&error.message);
    }
    if draft.conflicts.contains(&setting) {
        field.error = format!("{} {}", texts.desk_settings().conflict(), field.error).trim_end().into();
        field.stored = Some(draft.stored[&setting].clone());
    }
    if setting.is_secret() { Field { value: String::new(), stored: None, ..field } } else { field }
}

/// Returns the empty field of a setting.
fn field(texts: Texts, setting: Setting) -> Field {
    let control = match setting.kind() {
        Kind::Password => Control::Password,
        // The page adds the options of a choice, because they can depend on the shop.
        Kind::Line | Kind::Choice(_) | Kind::Language | Kind::Internal(_) => Control::Line,
        Kind::Contact(keyboard) => Control::Keyboard(keyboard),
        Kind::Paragraph => Control::Lines(3),
        Kind::Table => Control::Lines(6),
        Kind::Page => Control::Lines(24),
        Kind::Tick => Control::Tick,
        Kind::Days(_) | Kind::OptionalDays | Kind::Copies(_) | Kind::DiscountCap | Kind::Period(..) => {
            Control::Keyboard("numeric")
        }
    };
    Field { hint: setting.hint(texts), control, ..Field::new(setting.name(), setting.label(texts)) }
}
