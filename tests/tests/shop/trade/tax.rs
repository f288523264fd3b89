//! Tax, time zones and reports.

use tests::service::Service;
use tests::trade::{PlacedOrder, plain_text};

#[tokio::test]
async fn the_order_its_invoice_and_the_report_have_one_total() {
    let service = Service::start().await;
    let order = PlacedOrder::place(&service, &[(1, 1)], None).await;
    order.advance(&service, "packed").await;
    assert!(plain_text(&order.document(&service, 0).await.text).contains("€10.70"));
    service.shows("/desk/reports/invoices.csv", ",7,10.00,0.70,10.70,€,DE,,on-receipt,").await;
}
