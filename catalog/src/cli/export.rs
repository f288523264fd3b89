//! `catalog export`: writes the books as CSV, from the data of a replica that may be running or stopped.

use crate::store::{OfflineData, UnpackedOrders};
use anstream::eprintln;
use book_files::{ExportOptions, ExportWriter};
use domain::{ItemId, ItemState};
use serve::command_line::{Fatal, Listing, ReplicaConfig};
use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::path::Path;

/// Books per read.
const PAGE_SIZE: u32 = 1000;

/// With `shelf`, the units include the copies of unpacked orders.
pub(crate) fn export(
    configs: &[ReplicaConfig],
    file: Option<&Path>,
    form: ExportOptions,
    shelf: bool,
) -> Result<(), Fatal> {
    let missing = || Fatal::Failed("no catalog replica has data here yet; start the shop with `bookend up`".into());
    let config = configs.iter().find(|config| OfflineData::exists(config)).ok_or_else(missing)?;
    let data = OfflineData::open(config)?;
    let failed = |error: io::Error| Fatal::Failed(format!("can't write the file: {error}"));
    let to: Box<dyn Write> = match file {
        Some(path) => {
            Box::new(File::create(path).map_err(|error| Fatal::Failed(format!("{}: {error}", path.display())))?)
        }
        None => Box::new(Listing::default()),
    };
    let mut csv = ExportWriter::begin(BufWriter::new(to), form).map_err(failed)?;
    let (mut after, mut titles) = (None, 0_u64);
    let mut unpacked = UnpackedOrders::default();
    loop {
        let page = data.books_after(after, PAGE_SIZE)?;
        if page.is_empty() {
            break;
        }
        let books: Result<Vec<ItemState>, _> = page.iter().map(|state| serde_json::from_str(state)).collect();
        let books = books.map_err(|error| Fatal::Failed(error.to_string()))?;
        let items: Vec<ItemId> = books.iter().map(|book| book.id).collect();
        let shelves = if shelf { data.shelves(&mut unpacked, &items)? } else { BTreeMap::new() };
        for book in &books {
            let units = shelves.get(&book.id).map_or_else(|| book.count(), |shelf| shelf.copies());
            csv.write(book, units).map_err(failed)?;
            after = Some(book.id);
            titles += 1;
        }
    }
    csv.end().map_err(failed)?;
    eprintln!("{titles} titles exported from {}", config.member.name);
    Ok(())
}
