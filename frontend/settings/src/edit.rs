//! Decides what a form changes in the settings. Pure.
//!
//! A form sends all its fields, and the *baseline*: a fingerprint of each setting as the page showed it. A field that still has
//! that text changes nothing, whatever others have saved since. Without a baseline, every field that is sent counts.

use super::cipher::SettingsCipher;
use super::{Setting, SettingTexts, normalise};
use std::collections::BTreeMap;

/// What an administrator has sent.
#[derive(Clone, Default)]
pub struct SettingsForm {
    /// The fields. An empty password means the stored one.
    pub texts: SettingTexts,
    /// The [`Draft::baseline`] of the page; empty if the form has none.
    pub baseline: String,
    /// Whether the stored password is to be removed.
    pub removes_password: bool,
}

/// The stored settings with the changes of a form.
#[derive(Clone)]
pub struct Draft {
    /// Every setting as it is stored.
    pub stored: SettingTexts,
    /// The fingerprints of `stored`, for the next form.
    pub baseline: String,
    /// Every setting as it is to be stored.
    pub texts: SettingTexts,
    /// The settings that somebody else has changed to another text since the page was opened.
    pub conflicts: Vec<Setting>,
    /// Whether the password is removed only because the server changes.
    pub forgets_password: bool,
}

impl Draft {
    /// Applies a form to the stored settings.
    pub(super) fn new(cipher: &SettingsCipher, stored: &SettingTexts, form: &SettingsForm) -> Self {
        let stored: SettingTexts =
            Setting::ALL.map(|setting| (setting, stored.get(&setting).cloned().unwrap_or_default())).into();
        let opened: BTreeMap<&str, &str> = form.baseline.split(' ').filter_map(|pair| pair.split_once(':')).collect();
        let was_shown =
            |setting: Setting, text: &str| opened.get(setting.name()).map(|shown| *shown == cipher.fingerprint(text));

        let mut sent: SettingTexts = form.texts.iter().map(|(setting, text)| (*setting, normalise(text))).collect();
        let typed_password = sent.remove(&Setting::SmtpPassword).filter(|password| !password.is_empty());
        // A password is typed for the server in the form, so that field counts even if it is unchanged.
        let needs_server = |setting| setting == Setting::Smtp && typed_password.is_some();
        sent.retain(|setting, text| needs_server(*setting) || was_shown(*setting, text) != Some(true));
        let password = typed_password.or_else(|| form.removes_password.then(String::new));
        let changes_server = sent.get(&Setting::Smtp).is_some_and(|server| *server != stored[&Setting::Smtp]);
        let forgets_password = changes_server && password.is_none() && !stored[&Setting::SmtpPassword].is_empty();
        sent.extend(password.map(|password| (Setting::SmtpPassword, password)));
        sent.retain(|setting, text| *text != stored[setting]);

        let conflicts =
            sent.keys().copied().filter(|setting| was_shown(*setting, &stored[setting]) == Some(false)).collect();
        let mut texts = stored.clone();
        texts.extend(sent);
        if forgets_password {
            texts.insert(Setting::SmtpPassword, String::new());
        }
        let pairs = stored.iter().map(|(setting, text)| format!("{}:{}", setting.name(), cipher.fingerprint(text)));
        let baseline = pairs.collect::<Vec<_>>().join(" ");
        Self { stored, baseline, texts, conflicts, forgets_password }
    }

    /// The settings whose text changes.
    pub fn changed(&self) -> impl Iterator<Item = Setting> {
        Setting::ALL.into_iter().filter(|setting| self.texts[setting] != self.stored[setting])
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Setting::{Bank, Hours, Smtp, SmtpPassword};

    type Fields<'a> = &'a [(Setting, &'a str)];

    fn texts(fields: Fields<'_>) -> SettingTexts {
        fields.iter().map(|(setting, text)| (*setting, (*text).to_owned())).collect()
    }

    /// Sends the form of a page that showed `opened`, while `stored` is stored.
    fn send(opened: Option<Fields<'_>>, stored: Fields<'_>, sent: Fields<'_>) -> Draft {
        let cipher = SettingsCipher::new("secret");
        let page = opened.map(|opened| Draft::new(&cipher, &texts(opened), &SettingsForm::default()));
        let baseline = page.map(|page| page.baseline).unwrap_or_default();
        Draft::new(&cipher, &texts(stored), &SettingsForm { texts: texts(sent), baseline, removes_password: false })
    }

    fn changes(draft: &Draft) -> Vec<(Setting, &str)> {
        draft.changed().map(|setting| (setting, draft.texts[&setting].as_str())).collect()
    }

    #[test]
    fn an_untouched_field_keeps_what_another_saved() {
        let draft = send(Some(&[(Bank, "old\nbank")]), &[(Bank, "new")], &[(Bank, "old\r\nbank"), (Hours, "9-5")]);
        assert_eq!((changes(&draft), draft.conflicts.len()), (vec![(Hours, "9-5")], 0));
    }

    #[test]
    fn two_different_changes_of_a_field_conflict() {
        let conflicts = |mine| send(Some(&[(Bank, "old")]), &[(Bank, "theirs")], &[(Bank, mine)]).conflicts;
        assert_eq!([conflicts("mine"), conflicts(""), conflicts("theirs")], [vec![Bank], vec![Bank], vec![]]);
    }

    #[test]
    fn a_form_without_baseline_writes_what_it_sends() {
        let draft = send(None, &[(Bank, "theirs"), (Hours, "9-5")], &[(Bank, "mine")]);
        assert_eq!((changes(&draft), draft.conflicts.len()), (vec![(Bank, "mine")], 0));
    }

    #[test]
    fn a_new_server_gets_the_password_only_if_it_is_typed_again() {
        let password = |server, typed| {
            let draft = send(None, &[(Smtp, "a:25"), (SmtpPassword, "pw")], &[(Smtp, server), (SmtpPassword, typed)]);
            (draft.texts[&SmtpPassword].clone(), draft.forgets_password)
        };
        assert_eq!(password("a:25", ""), ("pw".into(), false));
        assert_eq!(password("b:25", ""), (String::new(), true));
        assert_eq!(password("b:25", "pw"), ("pw".into(), false));
    }

    #[test]
    fn a_password_for_a_server_that_was_replaced_conflicts() {
        let draft = send(Some(&[(Smtp, "a:25")]), &[(Smtp, "b:25")], &[(Smtp, "a:25"), (SmtpPassword, "pw")]);
        assert_eq!(draft.conflicts, [Smtp]);
    }
}
