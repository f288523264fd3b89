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
        internal(paths::READ_ITEMS).body_up_to(BATCH_BYTES).post(reads::read),
        internal(paths::SEARCH).post(search::search),
        internal(paths::SELL).body_up_to(BATCH_BYTES).post(sales::sell),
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
        classic(paths::ITEM).read(items::show).put(items::change_price_or_stock).operator(),
        internal(paths::ENTER_BOOK).body_up_to(FORM_BYTES).post(book_form::enter).operator(),
        internal(paths::EDIT_BOOK).body_up_to(FORM_BYTES).post(book_form::edit).operator(),
        internal(paths::TOPICS).get(reads::topics),
        internal(paths::BOOKS).get(reads::books),
        internal(paths::STOCKED).get(reads::stocked),
        internal(paths::IDS).get(reads::ids),
        internal(paths::ID_RANGES).get(reads::id_ranges),
        internal(paths::LAST_ID).get(reads::last_id),
        internal(paths::LIST_BOOKS).post(listing::list),
        internal(paths::PROMOTIONS).post(promotions::set).operator(),
        internal(paths::SALE_LIMIT).post(promotions::limit),
        internal(paths::PRIOR_PRICES).post(promotions::prior_prices),
        internal(paths::FORMER_PROMOTIONS).post(promotions::former),
        internal(paths::ARCHIVE_BOOKS).post(archive::archive).operator(),
        internal(paths::SAMPLES).get(archive::count_samples),
        internal(paths::NEWEST).get(reads::newest),
        internal(paths::RELATED).get(reads::related),
        internal(paths::HOLDERS).get(reads::holders),
        internal(paths::READ_REACHABLE).post(reads::reachable),
        internal(paths::READ_ISBNS).body_up_to(BATCH_BYTES).post(reads::by_isbn),
        internal(paths::READ_OFFERS).post(reads::offers),
        internal(paths::READ_CODES).post(reads::by_code),
        internal(paths::READ_PRODUCTS).body_up_to(BATCH_BYTES).post(reads::by_product),
        internal(paths::READ_HANDLES).post(reads::by_handle),
        internal(paths::READ_SKUS).body_up_to(BATCH_BYTES).post(reads::by_sku),
        internal(paths::FIND).get(reads::find),
        internal(paths::COVER).get(covers::show),
        internal(paths::ITEM_COVER)
            .body_up_to(domain::Cover::MAX_BYTES)
            .put(covers::put)
            .operator()
            .delete(covers::delete)
            .operator(),
    ]
}

fn sales() -> Vec<Endpoint> {
    vec![
        internal(paths::SELL_PATIENTLY).post(sales::sell_patiently),
        internal(paths::TRANSFERS).body_up_to(BATCH_BYTES).post(sales::transfers),
        internal(paths::SALES).get(sales::list),
        internal(paths::READ_SALES).body_up_to(BATCH_BYTES).post(sales::read),
        internal(paths::ADVANCE_SALE).post(sales::advance_order),
        internal(paths::WAITING_SALE).post(sales::update_waiting_order),
        internal(paths::TAKE_STOCK).post(items::take_stock_here),
        internal(paths::COUNT_SHELF).post(counts::count),
        internal(paths::READ_BOOKED_COUNTS).body_up_to(BATCH_BYTES).post(counts::booked),
        internal(paths::READ_REFERENCES).body_up_to(BATCH_BYTES).post(items::used_references),
        internal(paths::READ_LAST_COUNTS).post(counts::last_counts),
        internal(paths::READ_SHELVES).post(counts::shelves),
        internal(paths::RECORD_PROMISE).post(counts::record_promise),
        internal(paths::ADJUST_STOCK).post(items::adjust_here),
    ]
}

fn balances() -> Vec<Endpoint> {
    vec![
        internal(paths::CHANGE_BALANCES).body_up_to(BATCH_BYTES).post(balances::change),
        internal(paths::READ_BALANCES).body_up_to(BATCH_BYTES).post(balances::read),
        internal(paths::READ_GIFT_CARDS).post(balances::cards),
    ]
}

fn imports() -> Vec<Endpoint> {
    vec![
        internal(paths::IMPORT_BOOKS).body_up_to(BATCH_BYTES).post(imports::import).operator(),
        internal(paths::SUPPLIER_LIST)
            .body_up_to(wire::supplier_list::SupplierList::MAX_BYTES)
            .get(supplier_lists::read)
            .put(supplier_lists::replace)
            .operator(),
        internal(paths::IMPORT_TURN).put(imports::turn).delete(imports::leave),
        internal(paths::IMPORTS).get(imports::all).post(imports::open),
        internal(paths::IMPORT_STATUS).get(imports::status),
        internal(paths::IMPORT_BAD_ROWS).get(imports::bad_rows),
        internal(paths::BEGIN_IMPORT).post(imports::begin),
        internal(paths::REPEAT_IMPORT).post(imports::begin_again),
        internal(paths::CANCEL_IMPORT).post(imports::cancel),
        internal(paths::UNDO_IMPORT).post(imports::undo),
        internal(paths::IMPORT_RECORD).body_up_to(BATCH_BYTES).put(imports::take_record_part).post(imports::record),
        internal(paths::IMPORT_TAGS).get(imports::tags),
        internal(paths::BEGIN_COVERS).post(imports::begin_covers),
        internal(paths::NEXT_COVERS).post(imports::next_covers),
        internal(paths::IMPORT_PARTS).body_up_to(wire::import::PART_BYTES).put(imports::take),
    ]
}

fn handovers() -> Vec<Endpoint> {
    vec![
        internal(paths::STAND_IN).post(handover::stand_in),
        internal(paths::HAND_BACK).post(handover::hand_back),
        internal(paths::CLOSING).post(handover::closing),
    ]
}

fn operators() -> Vec<Endpoint> {
    vec![
        internal(paths::NOTE_CHANGE).post(changes::note).operator(),
        internal(paths::READ_CHANGES).post(changes::read),
        internal(paths::READ_WRITERS).post(changes::writers),
        internal(paths::RETIRE).post(retirement::retire).operator(),
        internal(paths::CURRENCY).post(currency::name),
        internal(paths::DESK_CURRENCY).post(currency::choose),
        internal(paths::RETIREMENT_TURN).get(retirement::turn),
        internal(paths::STRANDED).get(retirement::stranded).operator(),
    ]
}
