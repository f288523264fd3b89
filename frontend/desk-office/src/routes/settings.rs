//! The routes of the settings, staff and API tokens.

use crate::settings::{
    self, backups, checklist, guarantee, index, legal, offsite, rates, square, test_mail, zip_table,
};
use crate::staff::{self, tokens};
use ::settings::SettingsSection;
use desk_frame::endpoint::{DeskEndpoint, page_at};
use strum::VariantArray as _;

const LEGAL_TEXTS: [&str; 5] = [
    "/desk/settings/legal/imprint",
    "/desk/settings/legal/terms",
    "/desk/settings/legal/privacy",
    "/desk/settings/legal/shipping",
    "/desk/settings/legal/withdrawal",
];

pub(super) fn endpoints() -> Vec<DeskEndpoint> {
    let legal_text = |path| page_at(path).body_up_to(settings::FORM_BYTES).read(legal::show).post(legal::change);
    let mut endpoints = vec![
        page_at("/desk/settings").body_up_to(settings::FORM_BYTES).read(index::show).post(settings::change),
        page_at(square::PATH).read(square::show).post(square::change),
        page_at(rates::PATH).body_up_to(settings::FORM_BYTES).read(rates::show).post(rates::change),
        page_at("/desk/settings/legal/guarantee").read(guarantee::show).post(guarantee::remove),
        page_at("/desk/settings/legal/guarantee/upload").read(guarantee::show).post(guarantee::upload),
        page_at(zip_table::PATH).read(zip_table::show).post(zip_table::choose),
        page_at(zip_table::UPLOAD_PATH).read(zip_table::show).post(zip_table::upload),
        page_at("/desk/staff").read(staff::show).post(staff::change),
        page_at("/desk/tokens").read(tokens::show).post(tokens::change),
        page_at("/desk/settings/checklist").read(checklist::show).post(checklist::mark),
        page_at("/desk/settings/test-mail").read(test_mail::show).post(test_mail::send),
        page_at("/desk/settings/backups").read(backups::show).post(backups::start),
        page_at("/desk/settings/backup-key").read(backups::key::show).post(backups::key::change),
        page_at("/desk/settings/offsite").read(offsite::show).post(offsite::change),
        page_at("/desk/settings/backups/events").get(backups::events),
        // No HEAD: a download is recorded.
        page_at("/desk/settings/backups/{name}").get(backups::download),
    ];
    // A form that is refused is shown at the address of its section.
    let section = |section: SettingsSection| {
        let page = page_at(section.path()).body_up_to(settings::FORM_BYTES);
        page.read(settings::show).post(settings::change)
    };
    endpoints.extend(SettingsSection::VARIANTS.iter().copied().map(section));
    endpoints.extend(LEGAL_TEXTS.map(legal_text));
    endpoints
}
