//! Converts the cells of a row to a book.

use super::columns::Columns;
use super::systems::Authors;
use crate::files::optional::{self, Taken};
use crate::files::{FiledBook, Found, MAX_PLACE, Wrong, markup, values};
use domain::{Isbn, ItemId, Money, NotValid, topic};
use stock::Fields;
use stock::command::{MAX_PUBLISHER, MAX_SKU, MAX_TITLE, MAX_TOPIC};

/// Converts a row. `price` is that of books without one.
pub(super) fn book(cells: &[String], columns: &Columns, price: Option<Money>) -> Found {
    let mut row = Row { cells, columns, lost: Vec::new() };
    match row.book(price) {
        Ok(book) => Found::Book(Box::new(book), row.lost),
        Err(wrong) => Found::Bad(wrong),
    }
}

/// A row during parsing.
struct Row<'a> {
    cells: &'a [String],
    columns: &'a Columns,
    /// The fields that were omitted or changed.
    lost: Vec<Wrong>,
}

impl<'a> Row<'a> {
    fn book(&mut self, price: Option<Money>) -> Result<FiledBook, Wrong> {
        let (isbn, sku) = self.numbers()?;
        let system = self.columns.system;
        let authors = system.map_or(Authors::Plain, |system| system.authors);
        let fields = Fields {
            title: self.title()?,
            authors: self.optional("authors", |text| optional::names(&written(text, authors))),
            year: self.optional("year", optional::year),
            language: self.optional("language", values::language),
            topic: self.optional("topic", |text| path(text, system.is_some())),
            cost: self.price(price)?,
            isbn,
            publisher: self.optional("publisher", |text| optional::short(text, MAX_PUBLISHER)),
            published: self.optional("published", optional::date),
            format: self.optional("format", optional::format),
            description: self.optional("description", |text| optional::description(&markup::text(text))),
            sku,
            cover: None,
        };
        let cover = self.optional("cover", |text| optional::short(text, MAX_PLACE));
        let id = self.id()?;
        Ok(FiledBook { id, fields, units: self.units()?, cover, ..FiledBook::default() })
    }

    fn bad(&self, name: &'static str, why: impl Into<String>) -> Wrong {
        let number = self.columns.places(name).first().map_or(0, |place| place + 1);
        (Some(format!("column {number} ({name})")), why.into())
    }

    /// The first value of a field; empty if there is none.
    fn get(&self, name: &str) -> &'a str {
        let cells = self.columns.places(name).iter().filter_map(|place| self.cells.get(*place));
        cells.map(|cell| values::bare(cell)).find(|cell| !cell.is_empty()).unwrap_or("")
    }

    /// Parses an optional field as far as possible. An empty field returns `None`, which leaves a known book's value unchanged.
    fn optional<T>(&mut self, name: &'static str, read: impl FnOnce(&str) -> Taken<T>) -> Option<T> {
        let text = Some(self.get(name)).filter(|text| !values::is_nothing(text))?;
        let (taken, why) = if name == "description" { read(text) } else { read(&markup::line_of(text)) };
        let wrong = why.map(|why| self.bad(name, why));
        self.lost.extend(wrong);
        taken
    }

    fn title(&self) -> Result<Option<String>, Wrong> {
        if !self.columns.has("title") {
            return Ok(None);
        }
        let text = self.get("title");
        if text.chars().any(|letter| letter.is_control() && !letter.is_whitespace()) {
            return Err(self.bad("title", "has a control character"));
        }
        let title = markup::line_of(text);
        match title.chars().count() {
            0 => Err(self.bad("title", "is empty")),
            length if length > MAX_TITLE => {
                Err(self.bad("title", format!("has {length} characters; at most {MAX_TITLE}")))
            }
            _ => Ok(Some(title)),
        }
    }

    fn price(&self, usual: Option<Money>) -> Result<Option<Money>, Wrong> {
        let text = self.get("price");
        // A file without titles updates known books, and an empty field changes nothing.
        let is_update = !self.columns.has("title");
        match values::is_nothing(text) {
            true if usual.is_some() || is_update || !self.columns.has("price") => Ok(usual),
            true => Err(self.bad("price", "is empty")),
            false => values::price(text).map(Some).map_err(|why| self.bad("price", why)),
        }
    }

    fn id(&self) -> Result<Option<ItemId>, Wrong> {
        let text = self.get("id");
        if text.is_empty() {
            return Ok(None);
        }
        let id = text.trim_end_matches(".0").parse();
        id.map(Some).map_err(|error: NotValid| self.bad("id", format!("{text:.100?}: {error}")))
    }

    /// Parses the ISBN and the SKU, the shop's own number. Some shops put the ISBN into the SKU column.
    fn numbers(&self) -> Result<(Option<Isbn>, Option<String>), Wrong> {
        let isbn = match self.get("isbn") {
            text if values::is_nothing(text) => None,
            text => Some(values::isbn(text).map_err(|why| self.bad("isbn", why))?),
        };
        let sku = Some(markup::line_of(self.get("sku"))).filter(|sku| !values::is_nothing(sku));
        match sku {
            Some(sku) if isbn.is_none() && sku.len() >= 13 && sku.parse::<Isbn>().is_ok() => {
                Ok((sku.parse().ok(), None))
            }
            Some(sku) if sku.chars().count() > MAX_SKU => {
                Err(self.bad("sku", format!("has more than {MAX_SKU} characters")))
            }
            sku => Ok((isbn, sku)),
        }
    }

    /// The units of all branches.
    fn units(&self) -> Result<Option<u64>, Wrong> {
        let cells = self.columns.places("units").iter().filter_map(|place| self.cells.get(*place));
        let mut units = None;
        for cell in cells.map(|cell| values::bare(cell)).filter(|cell| !values::is_nothing(cell)) {
            let more = values::units(cell).map_err(|why| self.bad("units", why))?;
            units = Some(units.unwrap_or(0) + more);
        }
        Ok(units)
    }
}

/// Returns the names of authors as the shop writes them: `Ann Lee; Ben Ray`.
fn written(text: &str, authors: Authors) -> String {
    match authors {
        Authors::Ampersand => text.replace(" & ", "; "),
        Authors::Inverted => {
            let turned = text.split(';').map(str::trim).map(|name| match name.split_once(',') {
                Some((last, first)) if !first.contains(',') => format!("{} {}", first.trim(), last.trim()),
                _ => name.to_owned(),
            });
            turned.collect::<Vec<_>>().join("; ")
        }
        Authors::Plain => text.to_owned(),
    }
}

/// Parses a topic, or the first of a list of them: `Fiction > Crime, Sale`.
fn path(text: &str, is_list: bool) -> Taken<String> {
    let first = if is_list { text.split([',', ';', '|']).next().unwrap_or(text) } else { text };
    let path: Vec<&str> = first.split(" > ").map(str::trim).collect();
    let path = path.join(topic::SEPARATOR);
    match path.chars().count() {
        0 => (None, None),
        length if length > MAX_TOPIC => {
            (None, Some(format!("was left out: it has {length} characters; at most {MAX_TOPIC}")))
        }
        _ if !topic::is_whole(&path) => {
            (None, Some(format!("{path:?} was left out: each topic of a path has a name: fiction / crime")))
        }
        _ => (Some(path), None),
    }
}
