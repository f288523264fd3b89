//! Reads the form of the editor, and saves it. The field `do` names the button: `publish`, or with a value `up:12`.

use super::books::{Unclear, find_book};
use super::editor::{self, EditorQuery, Outcome, View};
use super::{explain, parse_page_id};
use crate::appearance::logo;
use crate::appearance::page::MAX_MEGABYTES;
use crate::appearance::stored_photo;
use crate::book_selection::parse_ids;
use actix_web::http::StatusCode;
use actix_web::web::{Bytes, Path};
use desk_frame::access::{AdministratorUpload, Desk, SellerForm, needs_administrator};
use desk_frame::page::{Notice, PageResult};
use desk_frame::upload::Upload;
use domain::note::Note;
use domain::{ItemId, Problem, ProblemKind};
use own_pages::{Action, MAX_BOOKS, PageField, PageForm, PageId, markdown};
use session::Seen;
use settings::appearance::{Logo, Photo, UploadError};
use std::collections::BTreeMap;
use web::page::{see_other, status_of};

/// Maximum bytes of the form without its files: a page at its limit, with every byte encoded as three.
pub(crate) const FORM_BYTES: usize = 1536 * 1024;
/// Each book has two fields.
const MAX_FIELDS: usize = 2 * MAX_BOOKS + 100;
/// The fields with the page's own picture, and with one for its text.
const PICTURE_FILE: &str = "picture_file";
const TEXT_FILE: &str = "text_file";

type Fields = BTreeMap<String, String>;
/// The status and the message for a form that is shown again.
type Refusal = (StatusCode, String);

struct Submission<'a> {
    desk: &'a Desk,
    id: PageId,
    fields: Fields,
    /// The chosen files by the names of their fields; `None` for one that is too large.
    files: BTreeMap<String, Option<Bytes>>,
}

/// Saves a form without files. Sellers may send only notes.
pub(crate) async fn save(SellerForm(desk, fields): SellerForm<Fields>, id: Path<String>) -> PageResult {
    let is_about_notes =
        |name: &String| name == "baseline" || name.starts_with("note-") || name.starts_with("signature-");
    if !desk.is_administrator() && !fields.keys().all(is_about_notes) {
        return Err(needs_administrator().into());
    }
    let id = parse_page_id(&id)?;
    Submission { desk: &desk, id, fields, files: BTreeMap::new() }.answer().await
}

/// Saves the form of an administrator, which may have pictures.
pub(crate) async fn upload(AdministratorUpload(desk, form): AdministratorUpload, id: Path<String>) -> PageResult {
    let (id, fields, files) = (parse_page_id(&id)?, Fields::new(), BTreeMap::new());
    let mut submission = Submission { desk: &desk, id, fields, files };
    submission.read_parts(form).await?;
    submission.answer().await
}

impl Submission<'_> {
    fn text(&self, name: &str) -> &str {
        self.fields.get(name).map_or("", |text| text.trim())
    }

    /// The name of the button, and its value.
    fn button(&self) -> (&str, &str) {
        self.text("do").split_once(':').unwrap_or((self.text("do"), ""))
    }

    async fn read_parts(&mut self, mut form: Upload) -> Result<(), Problem> {
        let broken = |_| Problem::definite(ProblemKind::BrokenForm, "Only part of the form was received.");
        let too_large = || Problem::definite(ProblemKind::TooLarge, "The form is too large.");
        let mut room = FORM_BYTES;
        for _ in 0..MAX_FIELDS {
            let Some(mut part) = form.next_field().await.map_err(broken)? else { return Ok(()) };
            let name = part.name().unwrap_or_default().to_owned();
            if [PICTURE_FILE, TEXT_FILE].contains(&name.as_str()) {
                let file = part.bytes(Logo::MAX_UPLOAD_BYTES).await.ok().transpose().map_err(broken)?;
                if file.as_ref().is_none_or(|file| !file.is_empty()) {
                    self.files.insert(name, file);
                }
            } else {
                let text = part.bytes(room).await.map_err(|_| too_large())?.map_err(broken)?;
                room = room.saturating_sub(name.len() + text.len());
                self.fields.insert(name, String::from_utf8_lossy(&text).into_owned());
            }
        }
        Err(too_large())
    }

    /// Reads what was typed. A field that is not sent stays as it is.
    fn typed_form(&self) -> PageForm {
        let mut form = PageForm::new(Action::Save, self.text("baseline"));
        for field in [PageField::Title, PageField::Address, PageField::Picture, PageField::Text] {
            if let Some(text) = self.fields.get(&field.name()) {
                form.set(field, text);
            }
        }
        // A browser sends only the boxes that have a tick.
        for field in [PageField::Menu, PageField::Home].into_iter().filter(|_| self.fields.contains_key("ticks")) {
            form.set(field, if self.text(&field.name()).is_empty() { "" } else { "yes" });
        }
        for (name, note) in &self.fields {
            if let Some(item) = name.strip_prefix("note-").and_then(|id| id.parse::<ItemId>().ok()) {
                form.set_note(item, note, self.text(&format!("signature-{item}")));
            }
        }
        form
    }

    async fn answer(self) -> PageResult {
        let mut view = View { form: self.typed_form(), ..View::default() };
        if let Err((status, text)) = self.add_pictures(&mut view.form).await {
            return self.show_again(status, View { notice: Some(Notice::refusal(text)), ..view }).await;
        }
        let (button, query) = (self.button().0, self.text("q"));
        view.form.action = if button == "find" || button.is_empty() && !query.is_empty() {
            match find_book(self.desk, query).await {
                Ok(item) => Action::AddBooks(vec![item]),
                Err(unclear) => {
                    (view.query, view.unclear) = (query.into(), Some(unclear));
                    Action::Save
                }
            }
        } else {
            self.action().await?
        };
        match self.desk.shop.pages.save(&self.id, &view.form).await {
            Ok(changes_field) => self.record(&view.form.action, changes_field).await,
            Err(error) => {
                let (status, text) = explain(self.desk, error, &view.form).await?;
                return self
                    .show_again(status, View { notice: Some(Notice::refusal(text)), unclear: None, ..view })
                    .await;
            }
        }
        let status = match &view.unclear {
            None => return Ok(see_other(&self.next_href(&view.form.action))),
            Some(Unclear::Candidates { .. }) => StatusCode::OK,
            Some(Unclear::Error(status, _)) => *status,
        };
        self.show_again(status, View { form: PageForm::default(), ..view }).await
    }

    async fn show_again(&self, status: StatusCode, view: View) -> PageResult {
        editor::render(self.desk, &self.id, status, &view).await
    }

    /// Stores the chosen files, and puts them into the form.
    async fn add_pictures(&self, form: &mut PageForm) -> Result<(), Refusal> {
        let invalid = |text: &str| (StatusCode::UNPROCESSABLE_ENTITY, text.to_owned());
        if let Some(photo) = self.store_file(PICTURE_FILE).await? {
            form.set(PageField::Picture, &photo.to_string());
        }
        if let Some(photo) = self.store_file(TEXT_FILE).await? {
            let picture = markdown::picture(photo, self.text("description"));
            let text = format!("{}\n\n{picture}", form.get(PageField::Text).unwrap_or_default());
            form.set(PageField::Text, &text);
        }
        match self.button() {
            ("upload", _) if self.files.is_empty() => return Err(invalid(self.desk.texts.desk_appearance().no_file())),
            ("picture", "") => form.set(PageField::Picture, ""),
            ("picture", photo) => {
                let photo = stored_photo(self.desk, photo).await.map_err(invalid)?;
                form.set(PageField::Picture, &photo.to_string());
            }
            _ => (),
        }
        Ok(())
    }

    async fn store_file(&self, name: &str) -> Result<Option<Photo>, Refusal> {
        let texts = self.desk.texts;
        let Some(file) = self.files.get(name).cloned() else { return Ok(None) };
        let file =
            file.ok_or_else(|| (StatusCode::PAYLOAD_TOO_LARGE, texts.desk_appearance().large_file(MAX_MEGABYTES)))?;
        match self.desk.shop.settings.logos.upload(file, Photo::from_upload).await {
            Ok(photo) => Ok(Some(photo)),
            Err(UploadError::Picture(error)) => Err((StatusCode::UNPROCESSABLE_ENTITY, logo::explain(texts, error))),
            Err(UploadError::Store(error)) => Err((status_of(&error.into()), texts.desk_pages().not_stored().into())),
        }
    }

    async fn action(&self) -> Result<Action, Problem> {
        let (button, value) = self.button();
        Ok(match (button, value.parse::<ItemId>()) {
            ("" | "save" | "preview" | "upload" | "picture", _) => Action::Save,
            ("publish", _) => Action::Publish,
            ("unpublish", _) => Action::Unpublish,
            ("delete", _) => Action::Delete,
            ("bring-back", _) => Action::Restore,
            ("add", Ok(item)) => {
                Action::AddBooks(vec![self.desk.shop.books.browse.book(item, &Seen::default()).await?.value.id()])
            }
            ("add", Err(_)) => Action::AddBooks(parse_ids(value)),
            ("remove", Ok(item)) => Action::RemoveBook(item),
            ("restore", Ok(item)) => Action::RestoreBook(item),
            ("up", Ok(item)) => Action::MoveUp(item),
            ("down", Ok(item)) => Action::MoveDown(item),
            ("top", Ok(item)) => Action::MoveToTop(item),
            _ => return Err(Problem::invalid("do", self.desk.texts.desk_books().unreadable_form())),
        })
    }

    /// Adds the change to the record. Adding and moving books is left out, because a scanned table would fill the list.
    async fn record(&self, action: &Action, changes_field: bool) {
        let note: fn(String) -> Note = match action {
            Action::Publish => Note::PagePublished,
            Action::Unpublish => Note::PageUnpublished,
            Action::Delete => Note::PageDeleted,
            Action::Restore => Note::PageRestored,
            _ if changes_field => Note::PageChanged,
            _ => return,
        };
        let site = self.desk.shop.pages.current();
        let title = site.page(&self.id).map_or("", |page| page.title(self.desk.texts));
        self.desk.shop.changes.record(self.desk.who(), note(title.into())).await;
    }

    fn next_href(&self, action: &Action) -> String {
        let editor = format!("/desk/pages/{}", self.id);
        let (done, book) = match action {
            Action::Save if self.button().0 == "preview" => return self.desk.shop.pages.preview_href(&self.id),
            Action::Delete => return editor,
            Action::MoveUp(item) | Action::MoveDown(item) | Action::MoveToTop(item) | Action::RestoreBook(item) => {
                return format!("{editor}#book-{item}");
            }
            Action::Save if self.button() == ("picture", "") => (Outcome::PictureRemoved, None),
            Action::Save | Action::Create(_) => (Outcome::Saved, None),
            Action::Publish => (Outcome::Published, None),
            Action::Unpublish => (Outcome::Unpublished, None),
            Action::Restore => (Outcome::Restored, None),
            Action::AddBooks(items) => (Outcome::Added, items.first().filter(|_| items.len() == 1)),
            Action::RemoveBook(item) => (Outcome::Removed, Some(item)),
        };
        let picture = matches!(done, Outcome::PictureRemoved).then(|| self.text("picture").to_owned());
        let query = EditorQuery { done: Some(done), book: book.map(|item| item.0), picture };
        format!("{editor}?{}", serde_urlencoded::to_string(query).unwrap_or_default())
    }
}
