//! The shop's own texts in mails. Each begins with a line that names the mail and the language, such as `# ready de`.

use std::str::FromStr;
use text::{ENGLISH, Language, Texts};

/// Texts that replace the first paragraph of mails.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MailTexts(Vec<(&'static str, Language, String)>);

/// A mail whose first paragraph the shop can replace.
#[derive(Clone, Copy, Debug)]
pub struct EditableMail {
    /// Its name in forms and in the stored setting.
    pub name: &'static str,
    pub label: &'static str,
}

impl MailTexts {
    /// Returns the mails that can have a text, in the order in which staff see them.
    pub const fn mails(texts: Texts) -> [EditableMail; 19] {
        let words = texts.desk_settings();
        [
            EditableMail { name: "received", label: words.received_mail() },
            EditableMail { name: "arrived", label: words.arrived_mail() },
            EditableMail { name: "postponed", label: words.postponed_mail() },
            EditableMail { name: "unobtainable", label: words.unobtainable_mail() },
            EditableMail { name: "paid", label: words.paid_mail() },
            EditableMail { name: "reversed", label: words.reversed_mail() },
            EditableMail { name: "changed", label: words.changed_mail() },
            EditableMail { name: "ready", label: words.ready_mail() },
            EditableMail { name: "reminder", label: words.reminder_mail() },
            EditableMail { name: "uncollected", label: words.uncollected_mail() },
            EditableMail { name: "sent", label: words.sent_mail() },
            EditableMail { name: "tracking", label: words.tracking_mail() },
            EditableMail { name: "cancelled", label: words.cancelled_mail() },
            EditableMail { name: "lapsed", label: words.lapsed_mail() },
            EditableMail { name: "withdrawn", label: words.withdrawn_mail() },
            EditableMail { name: "refunded", label: words.refunded_mail() },
            EditableMail { name: "invoice", label: words.invoice_mail() },
            EditableMail { name: "credit", label: words.credit_mail() },
            EditableMail { name: "password", label: words.password_mail() },
        ]
    }

    /// Returns the name if it is that of one of the [mails](Self::mails).
    pub(crate) fn parse_name(name: &str) -> Option<&'static str> {
        Self::mails(ENGLISH).into_iter().map(|mail| mail.name).find(|candidate| *candidate == name)
    }

    /// The shop's text for this mail, if it has one. A text for `en` also serves `en-US`.
    pub fn get(&self, name: &str, language: Language) -> Option<&str> {
        let find = |language: Language| self.0.iter().rfind(|text| (text.0, text.1) == (name, language));
        find(language).or_else(|| find(language.without_region()?)).map(|(.., text)| text.trim())
    }

    /// The mails, languages and texts, without those that a later one replaces.
    pub(crate) fn in_force(&self) -> impl Iterator<Item = &(&'static str, Language, String)> {
        let is_replaced = move |position: usize| {
            let (name, language, _) = self.0[position];
            self.0[position + 1..].iter().any(|later| (later.0, later.1) == (name, language))
        };
        self.0.iter().enumerate().filter(move |(position, _)| !is_replaced(*position)).map(|(_, text)| text)
    }
}

impl FromStr for MailTexts {
    /// The line that names no mail and language.
    type Err = String;
    fn from_str(text: &str) -> Result<Self, String> {
        let heading = |line: &str| {
            let (name, language) = line.strip_prefix('#')?.trim().split_once(' ')?;
            Some((Self::parse_name(name)?, language.trim().parse().ok()?, String::new()))
        };
        let mut texts = Self::default();
        for line in text.lines() {
            match texts.0.last_mut().filter(|_| !line.starts_with('#')) {
                Some((.., text)) => text.extend([line, "\n"]),
                None => texts.0.push(heading(line).ok_or_else(|| line.to_owned())?),
            }
        }
        Ok(texts)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_belongs_to_one_mail_and_one_language() {
        let texts: MailTexts = "# ready de\nKommen Sie.\n\nBis bald.\n#sent en\nGone.".parse().expect("texts");
        assert_eq!(texts.get("ready", Language::German), Some("Kommen Sie.\n\nBis bald."));
        assert_eq!(
            (texts.get("ready", Language::English), texts.get("sent", Language::English)),
            (None, Some("Gone."))
        );
        for wrong in ["Hello", "# ready", "# ready fr", "# done en"] {
            assert!(wrong.parse::<MailTexts>().expect_err(wrong).contains(wrong));
        }
    }
}
