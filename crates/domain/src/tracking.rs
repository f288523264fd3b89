//! The carrier and the tracking number of a parcel, and the link with which its customer follows it.

use crate::Problem;
use crate::characters::is_invisible;
use crate::code::{has_check_digit, is_digits, without_symbology};
use crate::customer::{Country, Customer, PersonalText};
use crate::event::EventKind;
use crate::order::Order;
use serde::{Deserialize, Serialize};

/// The carriers whose links are known, each with the address that the number is appended to.
const CARRIERS: [(&str, &str); 15] = [
    ("Australia Post", "https://auspost.com.au/mypost/track/details/"),
    ("Canada Post", "https://www.canadapost-postescanada.ca/track-reperage/en#/search?searchFor="),
    ("Colissimo", "https://www.laposte.fr/outils/suivre-vos-envois?code="),
    ("DHL", "https://www.dhl.de/de/privatkunden/pakete-empfangen/verfolgen.html?piececode="),
    ("DHL Express", "https://www.dhl.com/global-en/home/tracking/tracking-express.html?submit=1&tracking-id="),
    ("DPD", "https://tracking.dpd.de/parcelstatus?query="),
    ("Evri", EVRI),
    ("FedEx", "https://www.fedex.com/fedextrack/?trknbr="),
    ("GLS", "https://gls-group.eu/track/"),
    ("Hermes", "https://www.myhermes.de/empfangen/sendungsverfolgung/sendungsinformation#"),
    ("Royal Mail", "https://www.royalmail.com/track-your-item#/tracking-results/"),
    ("Swiss Post", "https://service.post.ch/ekp-web/ui/entry/search/"),
    ("UPS", "https://www.ups.com/track?tracknum="),
    ("USPS", "https://tools.usps.com/go/TrackConfirmAction?tLabels="),
    ("Österreichische Post", "https://www.post.at/s/sendungsdetails?snr="),
];

/// The pages of those carriers outside Germany, by the shop's country. An empty country stands for all others.
const NATIONAL_PAGES: [(&str, &str, &str); 6] = [
    ("DHL", "GB", "https://track.dhlecommerce.co.uk/?con="),
    ("DHL", "US", "https://www.dhl.com/us-en/home/tracking.html?submit=1&tracking-id="),
    ("DHL", "", "https://www.dhl.com/global-en/home/tracking.html?submit=1&tracking-id="),
    ("DPD", "GB", "https://track.dpd.co.uk/search?reference="),
    ("GLS", "US", "https://www.gls-us.com/track-and-trace?TrackingNumbers="),
    ("Hermes", "GB", EVRI),
];
const EVRI: &str = "https://www.evri.com/track/parcel/";

/// Other names of carriers, in lower case and without signs.
const ALIASES: [(&str, &str); 7] = [
    ("dhlpaket", "DHL"),
    ("dhlparcel", "DHL"),
    ("dhlgermany", "DHL"),
    ("deutschepostdhl", "DHL"),
    ("stampscom", "USPS"),
    ("endicia", "USPS"),
    ("hermesuk", "Evri"),
];

/// The carriers whose link does not fit a longer name, such as `DHL eCommerce` or `DPD UK`.
const WITH_NAMESAKES: [&str; 4] = ["DHL", "DPD", "GLS", "Hermes"];

/// No carrier's number has fewer characters.
const MIN_NUMBER: usize = 10;

/// How a parcel can be followed. It has a number or a link.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "StoredTracking")]
pub struct Tracking {
    #[serde(skip_serializing_if = "String::is_empty")]
    carrier: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    number: String,
    /// Only a link that staff have pasted. That of a known carrier is not stored, because carriers change their links.
    #[serde(skip_serializing_if = "String::is_empty")]
    link: String,
    /// The shop's country, if the carrier has a page of its own there.
    #[serde(skip_serializing_if = "Option::is_none")]
    country: Option<Country>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct StoredTracking {
    carrier: String,
    number: String,
    link: String,
    country: Option<Country>,
}

/// The field of a tracking that is not valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TrackingError {
    #[error("A carrier's name can have at most 40 characters, on one line.")]
    Carrier,
    #[error("A tracking number can have at most 64 letters, digits and hyphens.")]
    Number,
    #[error("A tracking link must begin with https://, and have at most 500 characters and no spaces.")]
    Link,
}

impl TrackingError {
    /// The name of the field in forms and in JSON.
    pub const fn field(self) -> &'static str {
        match self {
            Self::Carrier => "carrier",
            Self::Number => "number",
            Self::Link => "link",
        }
    }
}

impl From<TrackingError> for Problem {
    fn from(error: TrackingError) -> Self {
        Self::invalid(error.field(), error.to_string())
    }
}

impl Tracking {
    /// Maximum characters of a carrier.
    pub const MAX_CARRIER: usize = 40;
    /// Maximum characters of a number.
    pub const MAX_NUMBER: usize = 64;
    /// Maximum characters of a link.
    pub const MAX_LINK: usize = 500;

    /// The names of the carriers whose links are known.
    pub fn known_carriers() -> impl Iterator<Item = &'static str> {
        CARRIERS.into_iter().map(|(name, _)| name)
    }

    /// The known carrier that a text names, perhaps with a service: `USPS` for `usps Media Mail`.
    pub fn known_carrier(text: &str) -> Option<&'static str> {
        let begins_text = |name: &&str| {
            text.trim().split_at_checked(name.len()).is_some_and(|(start, rest)| {
                let is_service = !rest.starts_with(char::is_alphanumeric) && !WITH_NAMESAKES.contains(name);
                start.eq_ignore_ascii_case(name) && (rest.is_empty() || is_service)
            })
        };
        let letters = |text: &str| text.to_lowercase().replace(|letter: char| !letter.is_alphanumeric(), "");
        let mut spellings = Self::known_carriers().map(|name| (name, name)).chain(ALIASES);
        let by_spelling = spellings.find(|(spelling, _)| letters(spelling) == letters(text)).map(|(_, name)| name);
        by_spelling.or_else(|| Self::known_carriers().filter(begins_text).max_by_key(|name| name.len()))
    }

    /// Reads what staff have typed, scanned or pasted; `None` without a number and a link. `number` may hold the link.
    ///
    /// # Errors
    /// The field that is not valid.
    pub fn from_input(carrier: &str, number: &str, link: &str) -> Result<Option<Self>, TrackingError> {
        let (number, link) = match link.trim() {
            "" if number.contains("://") => ("", number.trim()),
            link => (number, link),
        };
        if several_numbers(number).is_some() {
            return Err(TrackingError::Number);
        }
        let number = parcel_number(number);
        if number.is_empty() && link.is_empty() {
            return Ok(None);
        }
        let known = Self::known_carriers().find(|name| name.eq_ignore_ascii_case(carrier.trim()));
        let carrier = known.unwrap_or(carrier.trim()).to_owned();
        Self::try_from(StoredTracking { carrier, number, link: link.to_owned(), country: None }).map(Some)
    }

    /// Returns the tracking with the link that suits a shop in this country.
    #[must_use]
    pub fn for_shop_in(self, country: Option<Country>) -> Self {
        Self { country: country.filter(|country| self.national_page(*country).is_some()), ..self }
    }

    /// Returns the tracking without a link that staff have given, unless that is all it has.
    #[must_use]
    pub fn without_link(self) -> Option<Self> {
        (!self.number.is_empty()).then_some(Self { link: String::new(), ..self })
    }

    /// Whether the pasted link has the customer's postal code or family name. Journals can't be erased, so they must not get it.
    pub fn link_reveals(&self, customer: &Customer) -> bool {
        let link = self.link.to_lowercase().replace("%20", " ");
        let after_host =
            link.trim_start_matches("https://").trim_start_matches(|letter| !matches!(letter, '/' | '?' | '#'));
        let words: Vec<&str> = after_host.split(|letter: char| !letter.is_alphanumeric()).collect();
        let postal_code = customer.address.as_ref().and_then(|address| address.postal_code.as_ref());
        let names = std::iter::once(&customer.name).chain(&customer.delivery_name);
        let family_names = names.filter_map(|name| name.as_str().split_whitespace().next_back());
        let mut details = family_names.chain(postal_code.map(PersonalText::as_str));
        details.any(|detail| {
            let detail = detail.to_lowercase().replace(|letter: char| !letter.is_alphanumeric(), "");
            // A postal code or a name may have two parts.
            detail.len() > 2
                && (words.contains(&detail.as_str()) || words.windows(2).any(|pair| pair.concat() == detail))
        })
    }

    fn national_page(&self, country: Country) -> Option<&'static str> {
        let carrier = Self::known_carrier(&self.carrier).filter(|_| country.as_str() != "DE")?;
        let fits = |(name, code, _): &(&str, &str, &str)| *name == carrier && ["", country.as_str()].contains(code);
        NATIONAL_PAGES.into_iter().find(fits).map(|(.., page)| page)
    }

    /// The carrier; empty if none was named.
    pub fn carrier(&self) -> &str {
        &self.carrier
    }

    /// The number; empty if there is only a link.
    pub fn number(&self) -> &str {
        &self.number
    }

    /// The link that staff have pasted; empty if there is none.
    pub fn pasted_link(&self) -> &str {
        &self.link
    }

    /// The address of the page that shows where the parcel is.
    pub fn link(&self) -> Option<String> {
        if !self.link.is_empty() {
            return Some(self.link.clone());
        }
        let carrier = Self::known_carrier(&self.carrier)?;
        let usual_page = CARRIERS.into_iter().find(|(name, _)| *name == carrier).map(|(_, page)| page);
        let page = self.country.and_then(|country| self.national_page(country)).or(usual_page)?;
        Some(format!("{page}{}", self.number))
    }

    /// The carrier and the number, such as `UPS 1Z999`; the link if it has neither.
    pub fn label(&self) -> String {
        match format!("{} {}", self.carrier, self.number).trim() {
            "" => self.link.clone(),
            label => label.to_owned(),
        }
    }
}

/// Returns the tracking number in what was typed or scanned. The barcode of a label often has the recipient's postal code too,
/// which must not reach a journal.
#[must_use]
pub fn parcel_number(input: &str) -> String {
    // Labels print numbers in groups, and GS1 codes have brackets or a control character between their fields.
    let is_separator = |letter: char| is_invisible(letter) || matches!(letter, '\u{1d}' | '(' | ')');
    let code = without_symbology(input.trim()).replace(is_separator, "");
    let number = usps_number(&code).or_else(|| fedex_number(&code)).or_else(|| dpd_number(&code));
    number.unwrap_or(&code).to_owned()
}

/// Returns the first number of a text that lists several. The groups in which one number is printed are shorter than any number.
pub fn several_numbers(text: &str) -> Option<&str> {
    let is_number = |part: &&str| part.len() >= MIN_NUMBER && part.contains(|letter: char| letter.is_ascii_digit());
    let mut numbers = text.split(|sign: char| sign.is_whitespace() || ",;/|".contains(sign)).filter(is_number);
    numbers.next().filter(|_| numbers.next().is_some())
}

/// Returns the carrier whose numbers alone have this form.
pub fn carrier_of_number(number: &str) -> Option<&'static str> {
    let is_international =
        |country: &str| number.len() == 13 && number.ends_with(country) && number.get(2..11).is_some_and(is_digits);
    if number.len() == 18 && number.starts_with("1Z") {
        Some("UPS")
    } else if is_international("GB") {
        Some("Royal Mail")
    } else if is_international("US") || is_digits(number) && is_usps_parcel(number) {
        Some("USPS")
    } else {
        None
    }
}

fn is_usps_parcel(digits: &str) -> bool {
    matches!(digits.len(), 22 | 26) && ("91"..="95").contains(&&digits[..2])
}

/// `420`, a ZIP code of 5 or 9 digits, and 22 or 26 digits that begin with 91 to 95 (USPS Publication 199), or 20 of an older kind.
fn usps_number(code: &str) -> Option<&str> {
    let rest = code.strip_prefix("420").filter(|rest| is_digits(rest))?;
    let numbers = [5, 9].into_iter().filter_map(|zip_digits| rest.get(zip_digits..));
    let numbers = numbers.filter(|number| is_usps_parcel(number) || number.len() == 20 && has_check_digit(number));
    numbers.max_by_key(|number| has_check_digit(number))
}

/// 34 digits, of which the last 14 are the number. One of 12 digits has two zeros before it.
fn fedex_number(code: &str) -> Option<&str> {
    let number = code.get(20..).filter(|_| code.len() == 34 && is_digits(code))?;
    Some(number.strip_prefix("00").unwrap_or(number))
}

/// `%`, a postal code of 7 characters, the number of 14, and 3 digits each for the service and the country. The printed line
/// has no `%`, and ends with a check character.
fn dpd_number(code: &str) -> Option<&str> {
    let fields = code.strip_prefix('%').unwrap_or(code);
    let is_whole = fields.len() == 27 && (code.starts_with('%') || code.starts_with('0'))
        || fields.len() == 28 && has_check_character(fields);
    fields.get(7..21).filter(|_| is_whole)
}

/// Whether a text ends with its check character of ISO 7064, MOD 37,36.
fn has_check_character(text: &str) -> bool {
    let next = |carry: u32, letter: char| Some(((carry + letter.to_digit(36)? - 1) % 36 + 1) * 2 % 37);
    text.chars().try_fold(36, next) == Some(2)
}

impl TryFrom<StoredTracking> for Tracking {
    type Error = TrackingError;

    fn try_from(StoredTracking { carrier, number, link, country }: StoredTracking) -> Result<Self, TrackingError> {
        if carrier.chars().count() > Self::MAX_CARRIER || carrier.contains(char::is_control) {
            return Err(TrackingError::Carrier);
        }
        let is_number = number.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
        if !is_number || number.len() > Self::MAX_NUMBER || (number.is_empty() && link.is_empty()) {
            return Err(TrackingError::Number);
        }
        let has_host = link.strip_prefix("https://").is_some_and(|rest| rest.starts_with(char::is_alphanumeric));
        let is_link = has_host && link.len() <= Self::MAX_LINK && link.bytes().all(|byte| byte.is_ascii_graphic());
        if !link.is_empty() && !is_link {
            return Err(TrackingError::Link);
        }
        Ok(Self { carrier, number, link, country })
    }
}

/// Staff recorded, corrected or removed the tracking of an order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct TrackingChange {
    /// The tracking from now on.
    pub tracking: Option<Tracking>,
    /// Whether the order was shipped already, so that the mail which says so may lack it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_late: bool,
}

impl Order {
    /// The changes of its tracking, by time.
    pub fn tracking_changes(&self) -> impl Iterator<Item = &TrackingChange> {
        self.events.iter().filter_map(|event| match &event.kind {
            EventKind::Tracked(change) => Some(&**change),
            _ => None,
        })
    }

    /// The tracking of its parcel. It leads to the customer's address, so an erased order has none.
    pub fn tracking(&self) -> Option<&Tracking> {
        self.tracking_changes().last()?.tracking.as_ref().filter(|_| !self.has_event(&EventKind::Erased))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(carrier: &str, number: &str) -> Result<Option<(String, Option<String>)>, TrackingError> {
        Ok(Tracking::from_input(carrier, number, "")?.map(|tracking| (tracking.label(), tracking.link())))
    }

    #[test]
    fn a_known_carrier_or_a_pasted_link_gives_a_link() {
        let ups = Some("https://www.ups.com/track?tracknum=1Z999AA1".to_owned());
        assert_eq!(read(" ups ", "1Z 999 AA1\n"), Ok(Some(("UPS 1Z999AA1".into(), ups))));
        assert_eq!(read("Bike courier", "17"), Ok(Some(("Bike courier 17".into(), None))));
        let link = "https://parcels.example/?id=1";
        assert_eq!(read("", link), Ok(Some((link.into(), Some(link.into())))));
        assert_eq!(read("DHL", " "), Ok(None));
    }

    #[test]
    fn a_link_suits_the_country_of_the_shop() {
        let host = |carrier, country: &str| {
            let tracking = Tracking::from_input(carrier, "12345", "").expect("valid").expect("a number");
            let link = tracking.for_shop_in(country.parse().ok()).link().expect("a link");
            link.split('/').nth(2).expect("a host").to_owned()
        };
        let hosts =
            [host("DHL", "DE"), host("DHL", "US"), host("DPD", "GB"), host("Hermes", "GB"), host("DHL Paket", "")];
        assert_eq!(hosts, ["www.dhl.de", "www.dhl.com", "track.dpd.co.uk", "www.evri.com", "www.dhl.de"]);
    }

    #[test]
    fn a_number_cannot_change_the_link_and_a_link_is_https() {
        assert_eq!(read("DHL", "1&next=2"), Err(TrackingError::Number));
        assert_eq!(read("DHL", &"1".repeat(65)), Err(TrackingError::Number));
        assert_eq!(read("D\nHL", "1"), Err(TrackingError::Carrier));
        for link in ["javascript://x", "http://parcels.example", "https://", "https://a b"] {
            assert_eq!(read("", link), Err(TrackingError::Link), "{link}");
        }
        assert!(serde_json::from_str::<Tracking>(r#"{"link":"javascript:x"}"#).is_err());
    }

    #[test]
    fn a_scanned_label_gives_its_number() {
        for (scan, number) in [
            ("420100019400111206206406260787", "9400111206206406260787"),
            ("]C1420100019312\u{1d}9400111206206406260787", "9400111206206406260787"),
            ("4201000192748931507708513018050063", "92748931507708513018050063"),
            ("%008182709980000020033350276", "09980000020033"),
            ("0081 827 0998 0000 0200 33 350 276 C", "09980000020033"),
            ("1001921334250001000300779017972697", "779017972697"),
            ("]C100340434161094042557", "00340434161094042557"),
            ("420123456789", "420123456789"),
            ("4201000103071790000523483741", "03071790000523483741"),
            ("1234567890123456789012345678", "1234567890123456789012345678"),
        ] {
            assert_eq!(Tracking::from_input("", scan, "").expect("valid").expect("a number").number(), number);
        }
    }

    #[test]
    fn a_carrier_is_known_with_its_service_or_by_its_numbers() {
        let named = ["usps Media Mail", "USPS®", "DHL Express 12:00", "UPSala Couriers", "DPD UK"];
        assert_eq!(named.map(Tracking::known_carrier), [Some("USPS"), Some("USPS"), Some("DHL Express"), None, None]);
        let numbers = ["9400111899223197428490", "1Z999AA10123456784", "AB123456785GB", "123456789012"];
        assert_eq!(numbers.map(carrier_of_number), [Some("USPS"), Some("UPS"), Some("Royal Mail"), None]);
    }
}
