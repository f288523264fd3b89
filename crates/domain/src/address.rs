//! How countries write postal addresses: the fields, their order, and the forms of postal codes.

mod formats;
mod postal_area;
mod postal_code;
mod regions;

pub use postal_area::{area_covers, normal_area};
pub use postal_code::{PostalCodeFormat, PostalCodeName, normal_postal_code};
pub use regions::{Region, RegionFormat, RegionName, has_regions, region_code, regions, split_region};

/// A part of an address, between the recipient's name and the country.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AddressPart {
    /// The street with the number of the house.
    Street,
    /// A flat, a company, or a "care of".
    Line2,
    PostalCode,
    City,
    /// The state or province.
    Region,
}

/// How a country writes addresses.
#[derive(Clone, Copy, Debug)]
pub struct AddressFormat {
    /// The lines of a label. They have a place for every part, also for those that the country does not use.
    pub lines: &'static [&'static [AddressPart]],
    /// The postal codes; `None` if the country has none.
    pub postal_code: Option<PostalCodeFormat>,
    /// The regions; `None` if addresses do not name one.
    pub region: Option<RegionFormat>,
}

impl AddressFormat {
    /// Whether an address is incomplete without a postal code.
    pub fn needs_postal_code(&self) -> bool {
        self.postal_code.is_some_and(|format| format.is_required)
    }

    /// Returns the lines of a label that have any text.
    pub fn label<'a>(&self, text_of: impl Fn(AddressPart) -> Option<&'a str>) -> Vec<String> {
        let mut label = Vec::new();
        for parts in self.lines {
            let texts: Vec<&str> = parts.iter().filter_map(|part| text_of(*part)).collect();
            label.extend(texts.join(" ").lines().map(str::to_owned));
        }
        label
    }
}
