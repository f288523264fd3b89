//! Reads from a record whether its suppliers have the book, and from when it may be sold.

use super::price::in_markets;
use super::{Element, dates};
use domain::calendar::Date;
use domain::supply::Availability;

/// The best answer of any supplier for the shop's country.
pub(super) fn availability(record: &Element, country: Option<&str>) -> Option<Availability> {
    let answer = |detail: &Element| {
        let code = detail.says("ProductAvailability");
        // List 166: the expected day. List 163: the day of publication.
        let expected = supply_day(detail, "08").or_else(|| publishing_day(record, "01").filter(|_| code == "10"));
        crate::availability::parse(code, expected)
    };
    in_markets(record, &["SupplyDetail"], country).into_iter().filter_map(answer).min()
}

/// The end of the sales embargo of the supplier, or else of the market, or else of the publisher.
pub(super) fn on_sale(record: &Element, country: Option<&str>) -> Option<Date> {
    in_markets(record, &["SupplyDetail"], country)
        .into_iter()
        .find_map(|detail| supply_day(detail, "02"))
        .or_else(|| {
            day(in_markets(record, &["MarketPublishingDetail", "MarketDate"], country)
                .into_iter()
                .find(|date| date.says("MarketDateRole") == "02")?)
        })
        .or_else(|| publishing_day(record, "02"))
}

fn supply_day(detail: &Element, role: &str) -> Option<Date> {
    day(detail.all("SupplyDate").find(|date| date.says("SupplyDateRole") == role)?)
}

fn publishing_day(record: &Element, role: &str) -> Option<Date> {
    day(record
        .at(&["PublishingDetail", "PublishingDate"])
        .into_iter()
        .find(|date| date.says("PublishingDateRole") == role)?)
}

fn day(date: &Element) -> Option<Date> {
    dates::read(date.says("DateFormat"), date.says("Date")).0?.first_day()
}
