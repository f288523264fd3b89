//! The way of an uploaded table to its preview: sales, gift cards, tracking numbers or tax rates.
//!
//! The preview carries the file, compressed, in a hidden field, and sends it again with the answers about its rows. So any frontend can
//! take the next step, and the shop never stores the codes and names that such files have.

use super::rows::{RowQuestions, read_answers};
use super::{FileRefusal, Upload};
use crate::access::Desk;
use actix_web::http::StatusCode;
use actix_web::web::block;
use askama::Template;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine as _};
use book_files::plain_table::{MAX_TEXT_MEGABYTES, RowAnswers, RowFilter, Subject};
use book_files::{ColumnNames, PlainTable, TableError, TableRow};
use domain::Problem;
use domain::calendar::Date;
use domain::customer::Country;
use domain::till::MAX_FILE_BYTES;
use flate2::Compression;
use flate2::read::{ZlibDecoder, ZlibEncoder};
use std::collections::BTreeMap;
use std::io::Read as _;
use text::Texts;

/// Maximum size of a form with a file that doesn't get smaller when it is packed.
pub const FORM_BYTES: usize = MAX_FILE_BYTES / 2 * 3;
/// The field with the packed file.
const PACKED: &str = "packed";
const MAX_ANSWERS: usize = 2_000;
const MAX_ANSWER_BYTES: usize = 20;

pub fn pack(file: &[u8]) -> String {
    let mut compressed = Vec::new();
    ZlibEncoder::new(file, Compression::fast()).read_to_end(&mut compressed).expect("it reads from memory");
    BASE64_URL_SAFE_NO_PAD.encode(compressed)
}

pub fn unpack(packed: &[u8]) -> Option<Vec<u8>> {
    let mut file = Vec::new();
    let compressed = BASE64_URL_SAFE_NO_PAD.decode(packed).ok()?;
    ZlibDecoder::new(&compressed[..]).take(MAX_FILE_BYTES as u64).read_to_end(&mut file).ok()?;
    Some(file)
}

pub fn explain(texts: Texts, error: &TableError, no_header: &str) -> String {
    match error {
        TableError::NoHeader => no_header.into(),
        TableError::TooLong(max_rows) => texts.parcels().long_file(texts.number(*max_rows as u64)),
        TableError::TooLarge => texts.desk_appearance().large_file(MAX_TEXT_MEGABYTES),
        TableError::Unreadable(reason) => texts.parcels().unreadable(texts.message(reason)),
    }
}

/// Returns the place of each column in a table.
type FindPlaces<const N: usize> = fn(&PlainTable) -> [Option<usize>; N];

/// A kind of table whose columns are known by their names.
#[derive(Clone, Copy)]
pub struct TableUpload<const N: usize> {
    pub subject: Subject,
    /// The address that takes the file.
    pub path: &'static str,
    pub columns: ColumnNames<N>,
    /// Finds the columns, if their names are not enough for that.
    pub places: Option<FindPlaces<N>>,
    pub max_rows: usize,
    /// The messages for a file without the required columns, and for one without rows.
    pub no_header: &'static str,
    pub no_rows: &'static str,
}

/// The part of a preview that says how its file was read, and takes other answers.
#[derive(Template)]
#[template(path = "parts/desk/upload_form.html")]
pub struct ReadingForm {
    path: &'static str,
    token: String,
    packed: String,
    questions: RowQuestions,
    /// Whether it is clear for each row if it counts. Until then, the page shows no result and can't be confirmed.
    pub is_settled: bool,
}

struct ReadTable {
    table: PlainTable,
    filter: RowFilter,
    packed: String,
}

impl<const N: usize> TableUpload<N> {
    /// Returns the rows that count. The table has at least one row, but all may be left out.
    pub async fn read(
        self,
        desk: &Desk,
        form: &mut Upload,
    ) -> Result<Result<(Vec<TableRow<N>>, ReadingForm), FileRefusal>, Problem> {
        let (texts, today, Self { subject, path, .. }) = (desk.texts, desk.settings().today(), self);
        let (file, answers) = match receive(form).await {
            Ok(received) => received,
            Err(refusal) => return Ok(Err(refusal)),
        };
        let country = desk.settings().country();
        let read = block(move || self.read_table(texts, &file, country, today)).await;
        let (ReadTable { table, mut filter, packed }, places) =
            match read.unwrap_or_else(|error| Err(texts.parcels().unreadable(error))) {
                Ok(read) => read,
                Err(message) => return Ok(Err((StatusCode::UNPROCESSABLE_ENTITY, message))),
            };
        desk.shop.upload_answers.apply(&mut filter, &answers).await?;
        if !answers.by_key.is_empty() {
            desk.shop.upload_answers.remember(&filter).await?;
        }
        let token = desk.shop.people.staff.gate.form_token(&desk.session);
        let questions = RowQuestions::new(texts, &filter, subject);
        let is_settled = filter.unclear_values().next().is_none();
        Ok(Ok((table.rows(places, &filter), ReadingForm { path, token, packed, questions, is_settled })))
    }

    fn read_table(
        &self,
        texts: Texts,
        file: &[u8],
        country: Option<Country>,
        today: Date,
    ) -> Result<(ReadTable, [Option<usize>; N]), String> {
        let table = PlainTable::with_columns(file, country, self.columns, self.max_rows);
        let table = table.map_err(|error| explain(texts, &error, self.no_header))?;
        if table.is_empty() {
            return Err(self.no_rows.into());
        }
        let places = self.places.map_or_else(|| table.places(self.columns), |places| places(&table));
        let filter = table.row_filter(self.subject, &places, today);
        let packed = if filter.questions.is_empty() { String::new() } else { pack(file) };
        Ok((ReadTable { table, filter, packed }, places))
    }
}

/// Reads a form with a new file, or with a packed one and answers about it.
async fn receive(form: &mut Upload) -> Result<(Vec<u8>, RowAnswers), FileRefusal> {
    let texts = form.texts;
    let refusal = |message: &str| (StatusCode::UNPROCESSABLE_ENTITY, message.to_owned());
    let too_large = || (StatusCode::PAYLOAD_TOO_LARGE, texts.desk_appearance().large_file(MAX_FILE_BYTES / 1_000_000));
    let field = form.read_field(FORM_BYTES).await;
    let field =
        field.map_err(|refusal| if refusal.0 == StatusCode::PAYLOAD_TOO_LARGE { too_large() } else { refusal })?;
    let (name, content) =
        field.filter(|(_, content)| !content.is_empty()).ok_or_else(|| refusal(texts.parcels().empty_file()))?;
    if name != PACKED {
        return if content.len() > MAX_FILE_BYTES {
            Err(too_large())
        } else {
            Ok((content.into(), RowAnswers::default()))
        };
    }
    let mut values = BTreeMap::new();
    for _ in 0..MAX_ANSWERS {
        let Some((name, value)) = form.read_field(MAX_ANSWER_BYTES).await? else { break };
        values.insert(name, String::from_utf8_lossy(&value).into_owned());
    }
    let file = block(move || unpack(&content)).await.ok().flatten();
    Ok((file.ok_or_else(|| refusal(texts.desk_till().upload_again()))?, read_answers(&values)))
}
