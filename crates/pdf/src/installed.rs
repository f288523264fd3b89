//! Finds the fonts that are installed on the machine.

use crate::fonts::Typeface;
use fontdb::{Database, FaceInfo, Source, Style};
use std::path::PathBuf;
use std::sync::OnceLock;
use std::{env, fs};
use ttf_parser::{Face, Permissions, Tag, cmap};
use unicode_script::Script;

/// Returns the folders in which Linux and macOS keep fonts. `XDG_DATA_DIRS` replaces those of the system.
pub fn font_folders() -> Vec<PathBuf> {
    let system = env::var_os("XDG_DATA_DIRS").filter(|folders| !folders.is_empty());
    let system = system.unwrap_or_else(|| "/usr/local/share:/usr/share:/Library:/System/Library".into());
    let own = env::home_dir().map(|home| home.join(".local/share"));
    env::split_paths(&system).chain(own).map(|folder| folder.join("fonts")).collect()
}

/// An upright font with outlines that may be embedded.
pub(crate) struct InstalledFont {
    path: PathBuf,
    /// The file, which is kept in memory only once a text needs it.
    content: OnceLock<Option<Vec<u8>>>,
    /// Its position in the file.
    pub(crate) index: u32,
    /// Its PostScript name, such as `NotoSansArabic-Bold`.
    name: String,
    weight: u16,
    /// The table that maps characters to glyphs.
    cmap: Vec<u8>,
}

impl InstalledFont {
    fn new(info: &FaceInfo, content: &[u8]) -> Option<Self> {
        let Source::File(path) = &info.source else { return None };
        let face = Face::parse(content, info.index).ok()?;
        let tables = face.tables();
        let name = info.post_script_name.clone();
        let has_outlines = (tables.glyf.is_some() || tables.cff.is_some()) && tables.colr.is_none();
        let is_restricted = face.permissions() == Some(Permissions::Restricted);
        // LastResort, a font of macOS, has a box for every character.
        if !has_outlines || is_restricted || info.style != Style::Normal || name.starts_with("LastResort") {
            return None;
        }
        let cmap = face.raw_face().table(Tag::from_bytes(b"cmap"))?.to_vec();
        Some(Self {
            path: path.clone(),
            content: OnceLock::new(),
            index: info.index,
            name,
            weight: info.weight.0,
            cmap,
        })
    }

    /// Whether it has a glyph for the character.
    pub(crate) fn has(&self, character: char) -> bool {
        let subtables = cmap::Table::parse(&self.cmap).into_iter().flat_map(|table| table.subtables);
        let mut glyphs = subtables.filter(cmap::Subtable::is_unicode).map(|table| table.glyph_index(character.into()));
        glyphs.any(|glyph| glyph.is_some_and(|glyph| glyph.0 != 0))
    }

    /// Returns the file; `None` if it can no longer be read.
    pub(crate) fn content(&self) -> Option<&[u8]> {
        self.content.get_or_init(|| fs::read(&self.path).ok()).as_deref()
    }

    /// Returns a key that sorts the best substitute for a typeface first.
    ///
    /// A font that is made for the script comes first: others may have its letters without the rules that join them.
    pub(crate) fn rank(&self, typeface: Typeface, script: Script) -> impl Ord + use<> {
        let (families, weight) = match typeface {
            Typeface::Sans => (["NotoSans", "NotoNaskh", "Noto"], 400),
            Typeface::Bold => (["NotoSans", "NotoNaskh", "Noto"], 700),
            Typeface::Serif => (["NotoSerif", "NotoNaskh", "NotoSans"], 400),
        };
        let family = families.iter().position(|family| self.name.starts_with(family)).unwrap_or(families.len());
        (!self.name.contains(script.full_name()), family, self.weight.abs_diff(weight))
    }
}

/// Returns the fonts in these folders and below, in the order of their paths.
pub(crate) fn scan(folders: &[PathBuf]) -> Vec<InstalledFont> {
    let mut database = Database::new();
    for folder in folders {
        database.load_fonts_dir(folder);
    }
    let read = |info: &FaceInfo| database.with_face_data(info.id, |content, _| InstalledFont::new(info, content))?;
    let mut fonts: Vec<_> = database.faces().filter_map(read).collect();
    fonts.sort_by(|one, other| one.path.cmp(&other.path));
    fonts
}
