//! Chooses the font for a character: one of the program if possible, otherwise one of the machine.

use crate::installed::{self, InstalledFont};
use derive_more::Display;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::OnceLock;
use ttf_parser::Face;
use unicode_script::{Script, UnicodeScript as _};

/// The look of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Typeface {
    /// Without serifs.
    Sans,
    /// Without serifs, and bold.
    Bold,
    Serif,
}

/// A font of [`Fonts`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum FontId {
    BuiltIn(Typeface),
    Installed(usize),
}

/// The fonts of the program, and those of the machine. The latter are searched once, when a text first needs them.
pub struct Fonts {
    sans: Face<'static>,
    bold: Face<'static>,
    serif: Face<'static>,
    folders: Vec<PathBuf>,
    installed: OnceLock<Vec<InstalledFont>>,
}

impl Fonts {
    /// Takes the file of each typeface, and the folders with further fonts. Returns `None` if a file is no font.
    pub fn new(file: impl Fn(Typeface) -> &'static [u8], folders: Vec<PathBuf>) -> Option<Self> {
        let parse = |typeface| Face::parse(file(typeface), 0).ok();
        Some(Self {
            sans: parse(Typeface::Sans)?,
            bold: parse(Typeface::Bold)?,
            serif: parse(Typeface::Serif)?,
            folders,
            installed: OnceLock::new(),
        })
    }

    fn built_in(&self, typeface: Typeface) -> &Face<'static> {
        match typeface {
            Typeface::Sans => &self.sans,
            Typeface::Bold => &self.bold,
            Typeface::Serif => &self.serif,
        }
    }

    fn installed(&self) -> &[InstalledFont] {
        self.installed.get_or_init(|| installed::scan(&self.folders))
    }

    fn has(&self, font: FontId, text: &str) -> bool {
        text.chars().filter(|character| !is_invisible(*character)).all(|character| match font {
            FontId::BuiltIn(typeface) => self.built_in(typeface).glyph_index(character).is_some(),
            FontId::Installed(index) => self.installed()[index].has(character),
        })
    }

    /// Returns a font that has all characters of a letter with its marks. The font of the `previous` letter is preferred to other
    /// fonts of the machine, so that a word stays in one.
    pub(crate) fn choose(&self, letter: &str, typeface: Typeface, previous: Option<FontId>) -> Option<FontId> {
        let built_in = [typeface, Typeface::Sans, Typeface::Serif].map(FontId::BuiltIn);
        built_in.into_iter().chain(previous).find(|font| self.has(*font, letter)).or_else(|| {
            let script = letter.chars().next()?.script();
            let fonts = self.installed().iter().enumerate();
            let candidates = fonts.filter(|(index, _)| self.has(FontId::Installed(*index), letter));
            candidates.min_by_key(|(_, font)| font.rank(typeface, script)).map(|(index, _)| FontId::Installed(index))
        })
    }

    /// Returns the file of a font, and its position in it.
    pub(crate) fn file(&self, font: FontId) -> Option<(&[u8], u32)> {
        match font {
            FontId::BuiltIn(typeface) => Some((self.built_in(typeface).raw_face().data, 0)),
            FontId::Installed(index) => {
                let font = &self.installed()[index];
                Some((font.content()?, font.index))
            }
        }
    }
}

/// Whether a character needs no glyph: white space, controls, and the characters that Unicode calls default ignorable.
fn is_invisible(character: char) -> bool {
    character.is_whitespace()
        || character.is_control()
        || matches!(
            character,
            '\u{AD}'
                | '\u{34F}'
                | '\u{61C}'
                | '\u{180B}'..='\u{180E}'
                | '\u{200B}'..='\u{200F}'
                | '\u{202A}'..='\u{202E}'
                | '\u{2060}'..='\u{206F}'
                | '\u{FE00}'..='\u{FE0F}'
                | '\u{FEFF}'
                | '\u{E0000}'..='\u{E0FFF}'
        )
}

/// The characters of a document that no font has.
#[derive(Clone, Debug, Default, PartialEq, Eq, Display)]
#[display("no font has {} of the characters", self.0.len())]
pub struct MissingCharacters(pub BTreeSet<char>);

impl MissingCharacters {
    /// Returns the packages of Debian and Ubuntu that are most likely to have them.
    pub fn packages(&self) -> BTreeSet<&'static str> {
        let package = |character: &char| match (character.script(), character) {
            (Script::Han | Script::Hiragana | Script::Katakana | Script::Hangul | Script::Bopomofo, _)
            | (_, '\u{3000}'..='\u{33FF}' | '\u{FF00}'..='\u{FFEF}') => "fonts-noto-cjk",
            // Noto has emoji only as coloured pictures.
            (_, '\u{2600}'..='\u{27BF}' | '\u{1F000}'..='\u{1FAFF}') => "fonts-symbola",
            _ => "fonts-noto-core",
        };
        self.0.iter().map(package).collect()
    }
}

impl std::error::Error for MissingCharacters {}
