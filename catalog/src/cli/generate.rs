//! `catalog generate`: writes a file of invented books, to try out or measure a shop.

use book_files::{BookGenerator, MAX_GENERATED, Target, Writer};
use serve::command_line::{Fatal, Listing};
use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::path::PathBuf;

#[derive(clap::Args)]
pub(crate) struct Generate {
    /// The number of books, at most a hundred million.
    #[arg(value_parser = clap::value_parser!(u64).range(..=MAX_GENERATED))]
    number: u64,
    /// The seed. The same seed always gives the same file, byte for byte.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Write ONIX 3.0 instead of CSV.
    #[arg(long)]
    onix: bool,
    /// The currency of the prices in ONIX, as an ISO 4217 code.
    #[arg(long, default_value = "EUR", requires = "onix")]
    currency: String,
    /// The output file. Default: standard output.
    #[arg(long, short)]
    output: Option<PathBuf>,
}

pub(crate) fn generate(options: &Generate) -> Result<(), Fatal> {
    let (to, name): (Box<dyn Write>, String) = match &options.output {
        Some(path) => {
            let name = path.display().to_string();
            (Box::new(File::create(path).map_err(|error| Fatal::Failed(format!("{name}: {error}")))?), name)
        }
        None => (Box::new(Listing::default()), "standard output".into()),
    };
    let target = if options.onix { Target::Onix { currency: options.currency.clone() } } else { Target::Csv };
    write(options, target, BufWriter::with_capacity(1 << 16, to))
        .map_err(|error| Fatal::Failed(format!("{name}: {error}")))
}

fn write(options: &Generate, target: Target, to: impl Write) -> io::Result<()> {
    let mut writer = Writer::begin(to, target)?;
    for book in BookGenerator::new(options.number, options.seed) {
        writer.write(&book)?;
    }
    writer.end()
}
