//! Finds the fonts that are installed on the machine.

use crate::fonts::Typeface;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};
use std::{env, fs};
use ttf_parser::{Face, Permissions, Tag, cmap};
use unicode_script::Script;

/// Ends the search in folders that link to each other.
const MAX_DEPTH: usize = 6;

/// Returns the folders in which Linux and macOS keep fonts. `XDG_DATA_DIRS` replaces those of the system.
pub fn font_folders() -> Vec<PathBuf> {
    let system = env::var_os("XDG_DATA_DIRS").filter(|folders| !folders.is_empty());
    let system = system.unwrap_or_else(|| "/usr/local/share:/usr/share:/Library:/System/Library".into());
    let own = env::home_dir().map(|home| home.join(".local/share"));
    env::split_paths(&system).chain(own).map(|folder| folder.join("fonts")).collect()
}

/// A file with one or more fonts. It is kept in memory only once a text needs it.
struct FontFile {
    path: PathBuf,
    content: OnceLock<Option<Vec<u8>>>,
}

/// An upright font with outlines that may be embedded.
pub(crate) struct InstalledFont {
    file: Arc<FontFile>,
    /// Its position in the file.
    pub(crate) index: u32,
    /// The name of the file, without its folder.
    name: String,
    weight: u16,
    /// The table that maps characters to glyphs.
    cmap: Vec<u8>,
}

impl InstalledFont {
    fn new(file: &Arc<FontFile>, content: &[u8], index: u32) -> Option<Self> {
        let face = Face::parse(content, index).ok()?;
        let tables = face.tables();
        let name = file.path.file_name()?.to_string_lossy().into_owned();
        let has_outlines = (tables.glyf.is_some() || tables.cff.is_some()) && tables.colr.is_none();
        let is_restricted = face.permissions() == Some(Permissions::Restricted);
        // That font of macOS has a box for every character.
        if !has_outlines || is_restricted || face.is_italic() || name.starts_with("LastResort") {
            return None;
        }
        let cmap = face.raw_face().table(Tag::from_bytes(b"cmap"))?.to_vec();
        Some(Self { file: Arc::clone(file), index, name, weight: face.weight().to_number(), cmap })
    }

    /// Whether it has a glyph for the character.
    pub(crate) fn has(&self, character: char) -> bool {
        let subtables = cmap::Table::parse(&self.cmap).into_iter().flat_map(|table| table.subtables);
        let mut glyphs = subtables.filter(cmap::Subtable::is_unicode).map(|table| table.glyph_index(character.into()));
        glyphs.any(|glyph| glyph.is_some_and(|glyph| glyph.0 != 0))
    }

    /// Returns the file; `None` if it can no longer be read.
    pub(crate) fn content(&self) -> Option<&[u8]> {
        self.file.content.get_or_init(|| fs::read(&self.file.path).ok()).as_deref()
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
    let mut paths: Vec<PathBuf> = folders.iter().flat_map(|folder| font_files(folder, MAX_DEPTH)).collect();
    paths.sort();
    paths.dedup();
    let mut fonts = Vec::new();
    for path in paths {
        let Ok(content) = fs::read(&path) else { continue };
        let file = Arc::new(FontFile { path, content: OnceLock::new() });
        let count = ttf_parser::fonts_in_collection(&content).unwrap_or(1);
        fonts.extend((0..count).map_while(|index| InstalledFont::new(&file, &content, index)));
    }
    fonts
}

fn font_files(folder: &Path, depth: usize) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for path in fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path()) {
        let extension = path.extension().unwrap_or_default();
        if ["ttf", "otf", "ttc", "otc"].iter().any(|known| extension.eq_ignore_ascii_case(known)) {
            files.push(path);
        } else if depth > 0 && path.is_dir() {
            files.extend(font_files(&path, depth - 1));
        }
    }
    files
}
