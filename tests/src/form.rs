//! A form of a page, with the values that a browser would send.

use crate::{Answer, Customer};
use reqwest::Method;
use reqwest::header::ACCEPT;
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default)]
pub struct Form {
    pub action: String,
    pub fields: BTreeMap<String, String>,
}

impl Form {
    /// Reads the form that places an order, at the checkout or at the desk.
    pub fn order(page: &Answer) -> Self {
        Self::from_page(page, "id=\"checkout\"")
    }

    /// Like [`Self::order`], with the hidden fields only.
    pub fn blank_order(page: &Answer) -> Self {
        let mut form = Self::order(page);
        form.fields.retain(|name, _| page.text.contains(&format!("type=\"hidden\" name=\"{name}\"")));
        form
    }

    /// Like [`Self::blank_order`], filled in for Ann, who collects her books.
    pub fn for_ann(page: &Answer) -> Self {
        Self::blank_order(page).with(&[("handover", "collection"), ("name", "Ann Lee"), ("email", crate::trade::EMAIL)])
    }

    /// Reads the first form whose markup contains `marker`.
    pub fn from_page(page: &Answer, marker: &str) -> Self {
        let mut forms = page.text.split("<form").skip(1).filter_map(|rest| rest.split("</form>").next());
        let markup =
            forms.find(|form| form.contains(marker)).unwrap_or_else(|| panic!("no form with {marker}: {page}"));
        let mut fields = BTreeMap::new();
        let mut select = None;
        for tag in markup.split('<').filter_map(|rest| rest.split('>').next()) {
            let has = |word| tag.split_whitespace().any(|other| other == word);
            let is_unticked = (has("type=\"radio\"") || has("type=\"checkbox\"")) && !has("checked");
            let name = match tag.split_whitespace().next() {
                Some("input") if !is_unticked && !has("disabled") => attribute(tag, "name"),
                Some("option") if has("selected") => select.clone(),
                Some("select") => {
                    select = attribute(tag, "name");
                    None
                }
                _ => None,
            };
            fields.extend(name.zip(attribute(tag, "value")));
        }
        let text_areas =
            markup.split("<textarea").skip(1).filter_map(|rest| rest.split("</textarea>").next()?.split_once('>'));
        fields.extend(text_areas.filter_map(|(tag, text)| Some((attribute(tag, "name")?, text.trim().to_owned()))));
        Self { action: attribute(markup, "action").expect("a form has an action"), fields }
    }

    #[must_use]
    pub fn with(mut self, fields: &[(&str, &str)]) -> Self {
        self.fields.extend(fields.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())));
        self
    }

    pub async fn send(&self, browser: &Customer) -> Answer {
        browser.send(browser.request(Method::POST, &self.action).header(ACCEPT, "text/html").form(&self.fields)).await
    }

    pub(crate) fn set(&mut self, name: &str, value: &str) {
        self.fields.insert(name.to_owned(), value.to_owned());
    }
}

pub fn attribute(tag: &str, name: &str) -> Option<String> {
    let (_, rest) = tag.split_once(&format!(" {name}=\""))?;
    Some(rest.split('"').next()?.replace("&#34;", "\"").replace("&#38;", "&").replace("&amp;", "&"))
}
