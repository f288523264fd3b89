//! The fields of a book, as files, forms and the record of changes name them.

use serde::de::value::{Error, StrDeserializer};
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BookField {
    Id,
    Isbn,
    Sku,
    Title,
    Authors,
    Price,
    Units,
    Topic,
    Publisher,
    Published,
    Year,
    Language,
    Format,
    Description,
    TaxClass,
    Shelf,
    Cover,
    Archived,
    Condition,
    ConditionNote,
    #[serde(rename = "manufacturer_contact")]
    Manufacturer,
    Supply,
    Expected,
    OnSale,
    Subtitle,
    Series,
    Volume,
    Handle,
}

impl BookField {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Id => "id",
            Self::Isbn => "isbn",
            Self::Sku => "sku",
            Self::Title => "title",
            Self::Authors => "authors",
            Self::Price => "price",
            Self::Units => "units",
            Self::Topic => "topic",
            Self::Publisher => "publisher",
            Self::Published => "published",
            Self::Year => "year",
            Self::Language => "language",
            Self::Format => "format",
            Self::Description => "description",
            Self::TaxClass => "tax_class",
            Self::Shelf => "shelf",
            Self::Cover => "cover",
            Self::Archived => "archived",
            Self::Condition => "condition",
            Self::ConditionNote => "condition_note",
            Self::Manufacturer => "manufacturer_contact",
            Self::Supply => "supply",
            Self::Expected => "expected",
            Self::OnSale => "on_sale",
            Self::Subtitle => "subtitle",
            Self::Series => "series",
            Self::Volume => "volume",
            Self::Handle => "handle",
        }
    }

    pub fn from_name(name: &str) -> Option<Self> {
        Self::deserialize(StrDeserializer::<Error>::new(name)).ok()
    }
}
