//! All endpoints of a catalog replica.

mod archive;
mod balances;
mod book_form;
mod changes;
mod counts;
mod covers;
mod currency;
mod handover;
mod imports;
mod items;
mod listing;
mod promotions;
mod reads;
mod retirement;
mod sales;
mod search;
mod supplier_lists;

use crate::counting::Counting;
use crate::currency::Currency;
use crate::finder::Finder;
use crate::handover::Handovers;
use crate::imports::Imports;
use crate::peers::Peers;
use crate::retirement::Retirements;
use crate::seller::Seller;
use crate::store::{CatalogTables, Store};
use actix_web::web::{Data, ServiceConfig};
use replica::{Exporter, Replica};
use serve::endpoint::{self, Endpoint, classic, internal};
use wire::paths;

/// Maximum size of a request body with many books or sales: a full batch with room to spare.
const BATCH_BYTES: usize = 8 << 20;
/// Maximum size of a book from the desk's form. A text that is too long has to arrive, to be refused at its field.
const FORM_BYTES: usize = 256 << 10;

/// The shared state of the handlers.
#[derive(Clone)]
pub(crate) struct AppState {
    pub(crate) seller: Seller,
    pub(crate) counting: Counting,
    pub(crate) store: Store,
    pub(crate) peers: Peers,
    pub(crate) retirements: Retirements,
    pub(crate) handovers: Handovers,
    pub(crate) finder: Finder,
    pub(crate) imports: Imports,
    pub(crate) currency: Currency,
    pub(crate) supplier_lists: crate::supplier_lists::SupplierLists,
}

pub(crate) fn routes(app: &AppState) -> impl Fn(&mut ServiceConfig) + Send + Sync + 'static {
    let app = app.clone();
    move |config| {
        let replica: Replica<CatalogTables> = app.peers.replica.clone();
        config.app_data(Data::new(Exporter { kind: crate::KIND, readers: replica.readers().clone() }));
        config.app_data(Data::new(app.clone())).app_data(Data::new(replica));
        endpoint::register(config, endpoints(), |resource| resource);
    }
}

/// All endpoints of a catalog replica. The router tries them in this order, so frequent ones come first.
pub(crate) fn endpoints() -> Vec<Endpoint> {
    let frequent = vec![
        internal(paths::READ_ITEMS).body_up_to(BATCH_BYTES).post(reads::read).example("[4294967000]"),
        internal(paths::SEARCH)
            .post(search::search)
            .example(r#"{"q":"war -peace \"and","limit":3,"sort":"title","min_price":1}"#),
        internal(paths::SELL).body_up_to(BATCH_BYTES).post(sales::sell).example(examples::SALES),
    ];
    let journal = replica::endpoints::<CatalogTables>(&["/item/propagate", "/item/propagate/{id}"]);
    [frequent, journal, replica::export_endpoints(), books(), sales(), balances(), imports(), handovers(), operators()]
        .into_iter()
        .flatten()
        .collect()
}

fn books() -> Vec<Endpoint> {
    vec![
        classic("/item").read(items::list),
        classic(paths::ITEM)
            .read(items::show)
            .put(items::change_price_or_stock)
            .operator()
            .example(r#"{"delta":1,"cost":12.5}"#),
        internal(paths::ENTER_BOOK)
            .body_up_to(FORM_BYTES)
            .post(book_form::enter)
            .operator()
            .example(r#"{"details":[{"title":"Emma"}],"price":9,"units":1,"by":"x"}"#),
        internal(paths::EDIT_BOOK)
            .body_up_to(FORM_BYTES)
            .post(book_form::edit)
            .operator()
            .example(r#"{"item":4294967000,"details":[{"year":null}],"by":"x"}"#),
        internal(paths::TOPICS).get(reads::topics),
        internal(paths::BOOKS).get(reads::books),
        internal(paths::STOCKED).get(reads::stocked),
        internal(paths::IDS).get(reads::ids),
        internal(paths::ID_RANGES).get(reads::id_ranges),
        internal(paths::LAST_ID).get(reads::last_id),
        internal(paths::LIST_BOOKS)
            .post(listing::list)
            .example(r#"{"query":"war","filter":"archived","offset":0,"limit":3}"#),
        internal(paths::PROMOTIONS)
            .post(promotions::set)
            .operator()
            .example(r#"{"changes":[{"item":4294967000,"sale":{"price":8}}],"by":"Ann"}"#),
        internal(paths::SALE_LIMIT).post(promotions::limit).example("null"),
        internal(paths::PRIOR_PRICES).post(promotions::prior_prices).example(r#"{"books":[1,2]}"#),
        internal(paths::FORMER_PROMOTIONS).post(promotions::former).example(r#"{"bulk":1,"after":2}"#),
        internal(paths::ARCHIVE_BOOKS)
            .post(archive::archive)
            .operator()
            .example(r#"{"books":{"ids":[4294967000]},"archived":true,"by":"x"}"#),
        internal(paths::SAMPLES).get(archive::count_samples),
        internal(paths::NEWEST).get(reads::newest),
        internal(paths::RELATED).get(reads::related),
        internal(paths::HOLDERS).get(reads::holders),
        internal(paths::READ_REACHABLE).post(reads::reachable).example("[4294967000]"),
        internal(paths::READ_ISBNS).body_up_to(BATCH_BYTES).post(reads::by_isbn).example(r#"["9799999999990"]"#),
        internal(paths::READ_OFFERS).post(reads::offers).example(r#"["9799999999990"]"#),
        internal(paths::READ_CODES).post(reads::by_code).example(r#"["a-17"]"#),
        internal(paths::READ_PRODUCTS).body_up_to(BATCH_BYTES).post(reads::by_product).example(r#"["emma"]"#),
        internal(paths::READ_HANDLES).post(reads::by_handle).example(r#"["emma"]"#),
        internal(paths::READ_SKUS).body_up_to(BATCH_BYTES).post(reads::by_sku).example(r#"["A-17"]"#),
        internal(paths::FIND).get(reads::find),
        internal(paths::COVER).get(covers::show),
        internal(paths::ITEM_COVER)
            .body_up_to(domain::Cover::MAX_BYTES)
            .put(covers::put)
            .operator()
            .example("\u{89}PNG")
            .delete(covers::delete)
            .operator(),
    ]
}

fn sales() -> Vec<Endpoint> {
    vec![
        internal(paths::SELL_PATIENTLY).post(sales::sell_patiently).example(examples::SALE),
        internal(paths::TRANSFERS).body_up_to(BATCH_BYTES).post(sales::transfers).example(examples::TRANSFERS),
        internal(paths::SALES).get(sales::list),
        internal(paths::READ_SALES)
            .body_up_to(BATCH_BYTES)
            .post(sales::read)
            .example(r#"["00000000-0000-4000-8000-000000000001"]"#),
        internal(paths::ADVANCE_SALE).post(sales::advance_order).example(examples::STEP),
        internal(paths::WAITING_SALE).post(sales::update_waiting_order).example(examples::FILL),
        internal(paths::TAKE_STOCK)
            .post(items::take_stock_here)
            .example(r#"{"item":4294967000,"count":1,"force":false}"#),
        internal(paths::COUNT_SHELF).post(counts::count).example(examples::COUNT),
        internal(paths::READ_BOOKED_COUNTS)
            .body_up_to(BATCH_BYTES)
            .post(counts::booked)
            .example(r#"{"key":"k","counted":{"1":2}}"#),
        internal(paths::READ_REFERENCES).body_up_to(BATCH_BYTES).post(items::used_references).example(r#"["key-k"]"#),
        internal(paths::READ_LAST_COUNTS).post(counts::last_counts).example(r#"{"books":[1,2],"since_ms":0}"#),
        internal(paths::READ_SHELVES).post(counts::shelves).example("[4294967000]"),
        internal(paths::RECORD_PROMISE).post(counts::record_promise).example("[4294967000,false]"),
        internal(paths::ADJUST_STOCK)
            .post(items::adjust_here)
            .example(r#"{"item":4294967000,"delta":1,"reference":"r"}"#),
    ]
}

fn balances() -> Vec<Endpoint> {
    vec![
        internal(paths::CHANGE_BALANCES).body_up_to(BATCH_BYTES).post(balances::change).example(examples::BLOCK),
        internal(paths::READ_BALANCES)
            .body_up_to(BATCH_BYTES)
            .post(balances::read)
            .example(r#"["00000000-0000-4000-8000-000000000001"]"#),
        internal(paths::READ_GIFT_CARDS).post(balances::cards).example(r#"{"latest":{"limit":3}}"#),
    ]
}

fn imports() -> Vec<Endpoint> {
    vec![
        internal(paths::IMPORT_BOOKS).body_up_to(BATCH_BYTES).post(imports::import).operator().example(examples::BOOKS),
        internal(paths::SUPPLIER_LIST)
            .body_up_to(wire::supplier_list::SupplierList::MAX_BYTES)
            .get(supplier_lists::read)
            .put(supplier_lists::replace)
            .operator()
            .example("00000000"),
        internal(paths::IMPORT_TURN).put(imports::turn).delete(imports::leave),
        internal(paths::IMPORTS).get(imports::all).post(imports::open).example(examples::FILE),
        internal(paths::IMPORT_STATUS).get(imports::status),
        internal(paths::IMPORT_BAD_ROWS).get(imports::bad_rows),
        internal(paths::BEGIN_IMPORT).post(imports::begin),
        internal(paths::REPEAT_IMPORT).post(imports::begin_again).example(examples::FILE),
        internal(paths::CANCEL_IMPORT).post(imports::cancel),
        internal(paths::UNDO_IMPORT).post(imports::undo).example(r#""Ann""#),
        internal(paths::IMPORT_RECORD)
            .body_up_to(BATCH_BYTES)
            .put(imports::take_record_part)
            .example("{}\n")
            .post(imports::record)
            .example(examples::IMPORT_STATUS),
        internal(paths::IMPORT_TAGS).get(imports::tags),
        internal(paths::BEGIN_COVERS).post(imports::begin_covers),
        internal(paths::NEXT_COVERS).post(imports::next_covers).example(r#"[{"item":4294967000,"error":null}]"#),
        internal(paths::IMPORT_PARTS).body_up_to(wire::import::PART_BYTES).put(imports::take).example("id,title\n"),
    ]
}

fn handovers() -> Vec<Endpoint> {
    vec![
        internal(paths::STAND_IN).post(handover::stand_in).example(r#""catalogZ""#),
        internal(paths::HAND_BACK).post(handover::hand_back).example(r#"{"from":"catalogZ","journals":{}}"#),
        internal(paths::CLOSING).post(handover::closing),
    ]
}

fn operators() -> Vec<Endpoint> {
    vec![
        internal(paths::NOTE_CHANGE)
            .post(changes::note)
            .operator()
            .example(r#"{"cause":{"by":"x","way":"other"},"text":"A note."}"#),
        internal(paths::READ_CHANGES).post(changes::read).example(r#"{"item":null,"before":null,"limit":10}"#),
        internal(paths::READ_WRITERS).post(changes::writers).example("[1]"),
        internal(paths::RETIRE)
            .post(retirement::retire)
            .operator()
            .example(r#"{"replicas":["catalogZ"],"dry_run":true,"although_it_answers":false}"#),
        internal(paths::CURRENCY).post(currency::name).example(r#""€""#),
        internal(paths::DESK_CURRENCY).post(currency::choose).example(r#""EUR""#),
        internal(paths::RETIREMENT_TURN).get(retirement::turn),
        internal(paths::STRANDED).get(retirement::stranded).operator(),
    ]
}

/// Valid bodies. No shop has the book 4294967000.
mod examples {
    pub(super) const SALE: &str = r#"{"order":"00000000-0000-4000-8000-000000000001","buyer":"","basket":[{"item":4294967000,"quantity":1}],"request_id":"r"}"#;
    pub(super) const SALES: &str = r#"[{"order":"00000000-0000-4000-8000-000000000001","buyer":"","basket":[{"item":4294967000,"quantity":1}],"request_id":"r"}]"#;
    pub(super) const STEP: &str = r#"{"order":"00000000-0000-4000-8000-000000000001","from":"placed","to":"packed"}"#;
    pub(super) const FILL: &str = r#"{"order":"00000000-0000-4000-8000-000000000001","action":{"fill":{"item":1,"total":1}},"by":"x","steps":[],"only_sale":null,"cents":1}"#;
    pub(super) const TRANSFERS: &str = r#"[{"item":4294967000,"to":"00000000000000000000000000000001","at_least":1,"mode":"sale"},{"item":4294967000,"to":"00000000000000000000000000000001","at_least":1,"mode":{"balance":{"keep":1}}}]"#;
    pub(super) const BLOCK: &str = r#"{"changes":[["00000000-0000-4000-8000-000000000001","block"]],"by":"x"}"#;
    pub(super) const COUNT: &str = r#"{"key":"k","books":{"4294967000":{"counted":3,"expected":2}},"force":false,"cause":{"by":"x","way":"edit"}}"#;
    pub(super) const BOOKS: &str = r#"[{"id":4294967000,"fields":{"title":"A title","authors":"B","year":1900,"language":"en","topic":"c","cost":12.5},"units":1}]"#;
    pub(super) const IMPORT_STATUS: &str = r#"{"id":"00000000-0000-4000-8000-000000000001","phase":"done","began_ms":0,
        "wanted":{"name":"books.csv","by":"x","map":"","currency":"","check_only":false,"skip_bad":false},
        "bytes":0,"read":0,"good":1,"bad":0,"done":1,"added":0,"changed":1,"recounted":0,"uncounted":0,"not_counted":[]}"#;
    pub(super) const FILE: &str =
        r#"{"name":"books.csv","by":"x","map":"title=Titel","currency":"EUR","check_only":true,"skip_bad":false}"#;
}
