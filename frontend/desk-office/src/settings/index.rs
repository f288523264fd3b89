//! `/desk/settings`: a link to each page of the settings, with a line about its state.

use super::fields::cap_label;
use super::saved_notice;
use askama::Template;
use desk_frame::access::{Administrator, Desk};
use desk_frame::icons::Icon;
use desk_frame::page::{DeskFrame, Notice, PageResult, Section, ok_page};
use desk_frame::setup::{self, Checklist};
use settings::accepted_payments::HANDOVERS;
use settings::{Setting, SettingsForm, SettingsSection, ShopSettings, payment_method};
use shop::people::accounts::staff::{self, Role};
use shop::people::accounts::tokens;
use text::{Texts, countries};

/// Maximum names in a line.
const MAX_NAMES: usize = 2;

#[derive(Template)]
#[template(path = "pages/desk/settings_index.html")]
struct IndexPage {
    frame: DeskFrame,
    baseline: String,
    notice: Option<Notice>,
    checklist: Checklist,
    /// The title and the rows of each card.
    groups: [(&'static str, Vec<IndexRow>); 2],
    advanced: [IndexRow; 4],
}

struct IndexRow {
    href: &'static str,
    icon: Option<Icon>,
    title: &'static str,
    state: String,
    /// What the owner should look at.
    warning: Option<&'static str>,
}

pub(crate) async fn show(Administrator(desk): Administrator) -> PageResult {
    // Another frontend may have changed the settings a moment ago.
    desk.shop.settings.refresh().await;
    let settings = desk.settings_for_editing().await?;
    let (texts, words) = (desk.texts, desk.texts.desk_settings());
    let warnings = setup::warnings(&settings, &desk.shop.currency, texts);
    let section = |section: SettingsSection, icon| {
        let has_warning = warnings.iter().any(|warning| warning.setting.section() == Some(section));
        IndexRow {
            href: section.path(),
            icon,
            title: section.wording(texts).title,
            state: state(&settings, texts, section),
            warning: warning(&desk, section).or(has_warning.then_some(words.needs_attention())),
        }
    };
    let page = |href, icon, title, state| IndexRow { href, icon, title, state, warning: None };
    let shop = vec![
        section(SettingsSection::Shop, Some(Icon::Shop)),
        page("/desk/settings/appearance", Some(Icon::Picture), words.appearance_title(), appearance(&settings, texts)),
        section(SettingsSection::Legal, Some(Icon::Document)),
        page("/desk/staff", Some(Icon::Person), texts.desk().staff(), staff_state(&desk)),
        section(SettingsSection::Mail, Some(Icon::Mail)),
        page("/desk/settings/backups", Some(Icon::Shield), texts.desk_backups().title(), backups(&desk)),
    ];
    let square = texts.desk_square();
    let square_state = if desk.shop.square.is_on() { square.on() } else { square.off() };
    let selling = vec![
        section(SettingsSection::Payment, Some(Icon::Card)),
        section(SettingsSection::Delivery, Some(Icon::Truck)),
        section(SettingsSection::Orders, Some(Icon::Bag)),
        section(SettingsSection::Tax, Some(Icon::Percent)),
        section(SettingsSection::Suppliers, Some(Icon::Parcel)),
        section(SettingsSection::Books, Some(Icon::Book)),
        page(super::square::PATH, Some(Icon::Receipt), square.title(), square_state.into()),
    ];
    let token_names = names(texts, tokens::all(&desk.shop).into_iter().map(|token| token.name.to_string()));
    let advanced = [
        page("/desk/tokens", None, words.tokens_title(), token_names),
        section(SettingsSection::Strangers, None),
        section(SettingsSection::Retention, None),
        section(SettingsSection::FixedPrices, None),
    ];
    ok_page(&IndexPage {
        frame: desk.frame(Section::Settings, texts.desk().settings()),
        baseline: desk.shop.settings.draft(&SettingsForm::default()).baseline,
        notice: saved_notice(&desk),
        checklist: Checklist::read(&desk).await.0,
        groups: [(words.your_shop(), shop), (words.selling(), selling)],
        advanced,
    })
}

/// Returns the first few names, and the number of the others.
fn names(texts: Texts, names: impl Iterator<Item = String>) -> String {
    let names: Vec<String> = names.collect();
    match names.split_at_checked(MAX_NAMES).filter(|(_, more)| !more.is_empty()) {
        Some((first, more)) => texts.rates().codes_and_more(first.join(", "), more.len()),
        None if names.is_empty() => texts.desk_settings().none_yet().into(),
        None => names.join(", "),
    }
}

/// A shop that does not deliver needs no text about that.
fn lacks_legal_text(settings: &ShopSettings) -> bool {
    Setting::PAGES.into_iter().any(|page| page != Setting::Shipping && settings.text(page).is_empty())
}

fn state(settings: &ShopSettings, texts: Texts, section: SettingsSection) -> String {
    let words = texts.desk_settings();
    let either = |condition, yes: &str, no: &str| if condition { yes } else { no }.to_owned();
    match section {
        SettingsSection::Shop if settings.address().next().is_none() => words.no_address().into(),
        SettingsSection::Shop => settings.address().collect::<Vec<_>>().join(", "),
        SettingsSection::Legal => words.texts_written(settings.pages().count(), Setting::PAGES.len()),
        SettingsSection::Mail if settings.sender().is_none() => words.no_mail_server().into(),
        SettingsSection::Mail => either(settings.mails_the_shop(), words.mails_both(), words.mails_customers()),
        SettingsSection::Payment => {
            let is_offered = |method: &_| HANDOVERS.iter().any(|way| settings.payment_methods(*way).contains(method));
            let methods = payment_method::CHOICES.into_iter().filter(is_offered);
            methods.map(|method| payment_method::owner_wording(method, texts).title).collect::<Vec<_>>().join(" · ")
        }
        SettingsSection::Delivery => delivery(settings, texts),
        SettingsSection::Orders => words.held_and_returned(
            settings.lapse_days().unwrap_or(settings.collection_days()),
            settings.own_return_policy().days,
        ),
        SettingsSection::Tax => tax(settings, texts),
        SettingsSection::Suppliers => {
            let names = names(texts, settings.suppliers().iter().map(|supplier| supplier.name.clone()));
            if settings.offers_sold_out() {
                format!("{names} · {}", texts.desk_supply().sold_out_is_offered())
            } else {
                names
            }
        }
        SettingsSection::Books => either(settings.looks_up_isbns(), words.looks_up(), words.looks_nothing_up()),
        SettingsSection::Strangers => either(settings.has_open_purchases(), words.for_everyone(), words.with_token()),
        SettingsSection::Retention => words.data_stay(settings.retention_years().into(), settings.customer_weeks()),
        SettingsSection::FixedPrices => cap_label(settings.discount_cap().0, texts),
    }
}

fn warning(desk: &Desk, section: SettingsSection) -> Option<&'static str> {
    let (settings, words) = (desk.settings(), desk.texts.desk_settings());
    match section {
        SettingsSection::Payment if settings.is_payment_test() => Some(words.stripe_in_test_mode()),
        SettingsSection::Mail if !desk.shop.mailer.warnings(desk.texts).is_empty() => Some(words.needs_attention()),
        SettingsSection::Legal if lacks_legal_text(&settings) => Some(words.texts_missing()),
        _ => None,
    }
}

fn delivery(settings: &ShopSettings, texts: Texts) -> String {
    let rates = settings.delivery().all();
    let mut countries: Vec<_> = rates.iter().map(|rate| rate.country).collect();
    countries.sort_by_key(|country| (Some(*country) != settings.country(), *country));
    countries.dedup();
    if countries.is_empty() {
        return texts.desk_settings().only_collection().into();
    }
    let countries = names(texts, countries.into_iter().map(|country| countries::name(country, texts.language)));
    texts.desk_settings().rates_to(rates.len() as u64, countries)
}

fn tax(settings: &ShopSettings, texts: Texts) -> String {
    let words = texts.desk_settings();
    match settings.pricing.tax_rates.0.len() as u64 {
        0 => words.no_tax().into(),
        rates if settings.adds_tax() => words.rates_added(rates),
        rates => words.rates_included(rates),
    }
}

fn appearance(settings: &ShopSettings, texts: Texts) -> String {
    let words = texts.desk_settings();
    if settings.logo().is_some() { words.has_logo() } else { words.no_logo() }.into()
}

fn staff_state(desk: &Desk) -> String {
    let (accounts, words) = (staff::all(&desk.shop), desk.texts.desk_settings());
    let count = |role| accounts.iter().filter(|account| account.role == role).count() as u64;
    if accounts.is_empty() {
        return words.none_yet().into();
    }
    format!("{} · {}", words.administrators(count(Role::Administrator)), words.sellers(count(Role::Seller)))
}

fn backups(desk: &Desk) -> String {
    let words = desk.texts.desk_settings();
    match &desk.operations().backups.known_overview().last {
        Some(last) => words.last_backup(desk.texts.moment(last.at_ms, desk.settings().zone()).shown),
        None => words.none_yet().into(),
    }
}
