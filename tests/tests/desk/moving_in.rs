//! A shop comes over from Shopify or WooCommerce: authors, tags and old addresses. `../shop/covers.rs` has the covers.

use crate::small_shop;
use tests::counter::{Clerk, read_barcodes};
use tests::imports::{start_import, wait_for_import};
use tests::service::{Service, until_status};
use tests::{assert_lacks, between};

const STOCK: &str = "id,sku,title,topic,price,units\n1,'77,Old Stock,maps,5,1\n";
const SHOPIFY: &str = "Handle,Title,Vendor,Type,Tags,Variant SKU,Variant Inventory Qty,Variant Price,Variant Barcode,Gift Card\n\
    emma-pb-2,Emma,Jane Austen,Classic Novels,\"staff-picks, Winter\",'5700223,3,9.50,9780306406157,false\n\
    kim,Kim,Rudyard Kipling,Classic Novels,\"staff-picks, winter\",a-number-that-no-barcode-can-hold,1,8,,false\n\
    old,Old Stock,,maps,,'77,1,6,,false\n\
    card,A Present,Corner Books,,,,0,25,,true\n";

/// Imports the export with the authors in this column. Returns the address of the import's page.
async fn move_in(service: &Service, author_column: &str) -> String {
    let path = start_import(&service.desk, &[], SHOPIFY).await;
    let check = wait_for_import(&service.desk, &path, "Checked").await;
    check.has_text(&["Which column contains the authors?", "Jane Austen", "gift card"]);
    let answers = [("what", "import"), ("author_column", author_column), ("kind:Classic Novels", "books")];
    service.submits(&format!("{path}/again"), &answers).await;
    wait_for_import(&service.desk, &path, "Imported").await;
    path
}

#[tokio::test]
async fn a_shopify_export_brings_its_authors_tags_and_addresses() {
    let service = Service::start_with_stock(small_shop(), STOCK).await;
    // The first answer is a slip, which makes the authors publishers.
    move_in(&service, "").await;
    let (path, visitor) = (move_in(&service, "Vendor").await, service.shop.customer());
    let export = service.desk.opens("/desk/books.csv").await;
    assert_eq!(export.has_text(&[",5700223,", "Jane Austen"]).text.matches("Old Stock").count(), 1);
    assert_eq!(export.text.matches("Jane Austen").count(), 1, "{export}");
    assert_lacks(&export.text, &["A Present"]);

    service.posts(&format!("{path}/tags"), &[]).await.has_text(&["Tick at least one tag."]);
    for _ in 0..2 {
        service.submits(&format!("{path}/tags"), &[("tag-0", "Winter"), ("tag-1", "staff-picks")]).await;
    }
    let list = service.desk.opens("/desk/pages").await;
    assert_eq!(list.has_text(&["Draft"]).text.matches("/pages/winter").count(), 1);
    assert_lacks(&list.text, &["staff-picks-2"]);
    visitor.opens("/pages/staff-picks").await.has_status(404);

    // Once staff have published their choice, the tag no longer changes it.
    for button in ["remove:2", "publish"] {
        service.submits("/desk/pages/picks", &[("do", button)]).await;
    }
    service.submits(&format!("{path}/tags"), &[("tag-1", "staff-picks")]).await;
    assert_eq!(visitor.opens("/pages/staff-picks").await.has_status(200).text.matches("href=\"/books/").count(), 1);

    let target = async |path| until_status(301, async || visitor.opens(path).await).await.header("location").to_owned();
    for (old, title) in [
        ("/products/emma-pb-2?variant=1", "Emma"),
        ("/collections/all/products/kim", "Kim"),
        ("/product/emma/", "Emma"),
    ] {
        let page = visitor.opens(&target(old).await).await;
        assert_eq!(between(&page.text, "<title>", " · "), title, "{old}");
    }
    visitor.opens(&target("/collections/classic-novels").await).await.has_text(&["Emma", "Kim"]);
    assert_eq!(target("/pages/about-us").await, "/about");
    let unknown = visitor.opens("/products/kim-rudyard-kipling").await;
    unknown.has_status(404).has_text(&["Were you looking for one of these?", "Rudyard Kipling"]);
}

#[tokio::test]
#[ignore = "needs zbar"]
async fn a_book_with_a_long_number_gets_a_label_that_sells_it_with_zbar() {
    let stock = "id,sku,title,topic,price,units\n7,a-number-that-no-barcode-can-hold,Kim,novels,8,1\n";
    let service = Service::start_with_stock(small_shop(), stock).await;
    assert_eq!(read_barcodes(&service.desk.download("/desk/books/labels?books=7&paper=roll").await), ["BKND7"]);
    Clerk::at_desk(&service.shop, "hand-over").await.scans(&["BKND7"]).await.has_text(&["Kim", "€8.00"]);
}
