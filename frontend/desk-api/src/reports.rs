//! Downloads of the desk's reports.

use super::docs::{choice, managing, text};
use crate::ApiResult;
use actix_web::HttpRequest;
use actix_web::web::Path;
use desk_frame::reports;
use domain::ProblemKind;
use serve::endpoint::{Endpoint, at};
use web::bearer::ManagerToken;
use web::openapi::{Described, part, query};

pub(super) fn endpoint() -> Endpoint {
    at("/desk/reports/{file}").get(download).operator().described(describe)
}

async fn download(ManagerToken(shop, _): ManagerToken, file: Path<String>, request: HttpRequest) -> ApiResult {
    Ok(reports::respond(shop, &file, &request, ::text::ENGLISH).await?)
}

fn describe() -> Described {
    managing(
        "deskReport",
        "Download a report",
        "The same files as under Reports at the desk. `accounts.zip` is a zip file, and the others are CSV in UTF-8. `stock.csv` \
         and `till-books.csv` always show today.",
    )
    .takes([
        part("file", choice(&reports::NAMES), "The report.", "takings.csv"),
        query("from", false, text(), "The first day, in the shop's time zone. The default is 29 days ago.", "2027-01-01"),
        query("to", false, text(), "The last day. The default is today.", "2027-01-31"),
        query("separator", false, choice(&["comma", "semicolon"]), "With `semicolon`, numbers have decimal commas.", "comma"),
    ])
    .answers_file(&["application/octet-stream", "text/csv", "application/zip"], "The file.", "day,vat_percent,net,…")
    .refuses(&[
        (ProblemKind::NoSuchReport, "There is no such report."),
        (ProblemKind::Invalid, "The last day is before the first."),
    ])
}
