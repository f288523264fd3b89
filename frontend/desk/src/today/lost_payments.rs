//! `/desk/today/lost-payments`: the online payments that a restore has left without an order.

use crate::access::Seller;
use crate::orders::online::charge_href;
use crate::page::{DeskFrame, Section, frame};
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use payments::Failure;
use shop::Shop;
use shop::orders::payment_provider::lost::{LostPayment, LostPaymentsError};
use text::Texts;
use web::failure::PageRefusal;
use web::page::{Frame, private_page};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/desk/lost_payments.html")]
struct LostPaymentsPage {
    frame: Frame,
    desk: DeskFrame,
    /// The payments, or why the provider can't be asked.
    rows: Result<Vec<PaymentRow>, &'static str>,
}

struct PaymentRow {
    payment: LostPayment,
    amount: String,
    time: String,
    refund: String,
    /// `None` in a simulation.
    dashboard: Option<String>,
}

impl PaymentRow {
    fn new(shop: &Shop, texts: Texts, payment: LostPayment) -> Self {
        let charge = &payment.session.charge;
        Self {
            amount: texts.money(charge.cents, &shop.currency),
            time: texts.moment(payment.session.created_ms, shop.settings.current().zone()).shown,
            refund: match payment.refunded_cents {
                Some(0) => texts.desk_today().not_refunded().into(),
                Some(cents) => texts.desk_online().gone_back(texts.money(cents, &shop.currency)),
                None => texts.desk_today().refunds_unknown().into(),
            },
            dashboard: (!shop.orders.payments.is_simulated()).then(|| charge_href(charge)),
            payment,
        }
    }
}

pub(crate) async fn show(
    Seller(session): Seller,
    shop: Data<Shop>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let texts = visitor::texts(&request);
    let words = texts.desk_today();
    let rows = match Box::pin(shop.orders.lost_payments()).await {
        Ok(payments) => Ok(payments.into_iter().map(|payment| PaymentRow::new(&shop, texts, payment)).collect()),
        Err(LostPaymentsError::NoKey | LostPaymentsError::Provider(Failure::BadKey(_))) => {
            Err(words.lost_payments_need_key())
        }
        Err(LostPaymentsError::Provider(error)) => {
            tracing::warn!(%error, "the payments since the backup can't be listed");
            Err(words.lost_payments_unknown())
        }
        Err(LostPaymentsError::Shop(problem)) => return Err(problem.into()),
    };
    let page = LostPaymentsPage {
        frame: frame(&request, words.lost_payments()),
        desk: DeskFrame::new(&shop, &session, Section::Today),
        rows,
    };
    Ok(private_page(StatusCode::OK, &page))
}
