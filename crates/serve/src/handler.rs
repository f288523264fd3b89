//! Attaches handlers to routes behind one boxed type.
//!
//! `Route::to` compiles actix-web's service and its factory anew for each type of handler, and the tiers have over 300. With the
//! box, they are compiled once.

use actix_web::dev::Payload;
use actix_web::{FromRequest, Handler, HttpRequest, HttpResponse, Responder, Route, guard, web};
use futures::future::LocalBoxFuture;
use std::rc::Rc;

type BoxedHandler = Box<dyn Fn(HttpRequest, Payload) -> LocalBoxFuture<'static, HttpResponse>>;

/// Does what `route.to(handler)` does.
pub(crate) fn attach<F, Args>(route: Route, handler: F) -> Route
where
    F: Handler<Args>,
    Args: FromRequest + 'static,
    F::Output: Responder + 'static,
{
    let boxed: BoxedHandler = Box::new(move |request, mut payload| {
        let handler = handler.clone();
        Box::pin(async move {
            match Args::from_request(&request, &mut payload).await {
                Ok(arguments) => handler.call(arguments).await.respond_to(&request).map_into_boxed_body(),
                Err(error) => HttpResponse::from_error(error),
            }
        })
    });
    attach_boxed(route, boxed)
}

fn attach_boxed(route: Route, handler: BoxedHandler) -> Route {
    let handler = Rc::new(handler);
    route.to(move |request: HttpRequest, payload: web::Payload| handler(request, payload.into_inner()))
}

/// A route for GET and HEAD, which HTTP requires of every server. The response to HEAD has no body.
///
/// Use it as `web::resource("/x").route(get_or_head(handler))`. A `resource` responds to other methods with 405 and `Allow`;
/// routes that are registered by `App::route` or attribute macros respond with 404.
pub fn get_or_head<F, Args>(handler: F) -> Route
where
    F: Handler<Args>,
    Args: FromRequest + 'static,
    F::Output: Responder + 'static,
{
    attach(web::route().guard(guard::Any(guard::Get()).or(guard::Head())), handler)
}
