//! The page and the JSON file with the results.

use crate::error::{BenchError, While};
use crate::figures::Part;
use crate::parts::Name;
use crate::table;
use std::collections::BTreeMap;
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

/// The name of the marks around the sentence that states the machine.
const CONDITIONS: &str = "conditions";

/// The page with the tables, and the JSON file beside it.
pub(crate) struct Page {
    page: PathBuf,
    values: PathBuf,
}

impl Page {
    /// Opens the page at `path`, and adds the marks that it lacks for the conditions and for each of `parts`.
    pub(crate) fn open(path: &Path, parts: &[Name]) -> Result<Self, BenchError> {
        let mut text = match fs::read_to_string(path) {
            Err(error) if error.kind() == ErrorKind::NotFound => String::from("# Results of the benchmark\n"),
            text => text.during(format!("reading {}", path.display()))?,
        };
        for name in std::iter::once(CONDITIONS.to_owned()).chain(parts.iter().map(Name::to_string)) {
            text = table::with_marks(text, &name);
            table::placed(&text, &name, "").during(path.display())?;
        }
        fs::create_dir_all(path.parent().unwrap_or(path)).during(format!("making the folder of {}", path.display()))?;
        fs::write(path, text).during(format!("writing {}", path.display()))?;
        Ok(Self { page: path.to_owned(), values: path.with_extension("json") })
    }

    /// Writes the results of one part to both files, and keeps those of the others.
    pub(crate) fn take(&self, part: Part) -> Result<(), BenchError> {
        let writing_page = format!("writing {}", self.page.display());
        let writing_values = format!("writing {}", self.values.display());
        let page = fs::read_to_string(&self.page).during(&writing_page)?;
        let page = table::placed(&page, &part.name, &table::table(&part))?;
        let mut parts: BTreeMap<String, Part> = match fs::read_to_string(&self.values) {
            Ok(text) => serde_json::from_str(&text).during(&writing_values)?,
            Err(_) => BTreeMap::new(),
        };
        parts.insert(part.name.clone(), part);
        let page = table::placed(&page, CONDITIONS, &table::conditions(parts.values()))?;
        fs::write(&self.page, page).during(&writing_page)?;
        let values = serde_json::to_string_pretty(&parts).during(&writing_values)?;
        fs::write(&self.values, values + "\n").during(&writing_values)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn part(name: &str) -> Part {
        Part { name: name.to_owned(), machine: "a machine".to_owned(), rounds: 5, seconds: 4, figures: Vec::new() }
    }

    #[test]
    fn a_part_is_written_into_both_files_and_the_others_stay() {
        let directory = tempfile::tempdir().expect("a directory");
        let path = directory.path().join("figures.md");
        let marks = [CONDITIONS, "reads", "sale"].map(|name| format!("<!-- figures: {name} -->\n<!-- end -->\n"));
        fs::write(&path, marks.concat()).expect("writes");
        let page = Page::open(&path, &[Name::Reads, Name::Sale]).expect("the page has marks for both parts");
        page.take(part("reads")).expect("writes");
        page.take(part("sale")).expect("writes");
        let text = fs::read_to_string(&path).expect("reads");
        assert_eq!(text.matches("Medians of 5 rounds, 4 s a measurement, on a machine.").count(), 1);
        let values: BTreeMap<String, Part> =
            serde_json::from_slice(&fs::read(directory.path().join("figures.json")).expect("reads")).expect("JSON");
        assert_eq!(values.keys().collect::<Vec<_>>(), ["reads", "sale"]);
    }

    #[test]
    fn a_new_page_gets_one_section_for_each_part() {
        let directory = tempfile::tempdir().expect("a directory");
        let path = directory.path().join("figures.md");
        for parts in [[Name::Reads, Name::Sale], [Name::Sale, Name::Cache]] {
            Page::open(&path, &parts).expect("the page is written");
        }
        let text = fs::read_to_string(&path).expect("reads");
        let headings: Vec<_> = text.lines().filter_map(|line| line.strip_prefix("## ")).collect();
        assert_eq!(headings, ["conditions", "reads", "sale", "cache"]);
    }

    #[test]
    fn parts_from_different_machines_are_named() {
        let parts = [part("cache"), part("reads"), Part { machine: "another".to_owned(), ..part("sale") }];
        let expected = "- Medians of 5 rounds, 4 s a measurement, on a machine: cache, reads.\n\
                        - Medians of 5 rounds, 4 s a measurement, on another: sale.";
        assert_eq!(table::conditions(&parts), expected);
    }
}
