//! A path in the desk's route tables. It accepts only handlers that begin with an extractor of [`crate::access`].
//!
//! Their other arguments can't read a body. So a handler that forgets the role or the form's token does not compile.

use crate::access::Access;
use actix_web::web::{Data, Path};
use actix_web::{FromRequest, Handler, Responder};
use serde::de::DeserializeOwned;
use serve::endpoint::{self, Endpoint};
use serve::input::Query;

/// The arguments that a handler of the desk may have.
#[diagnostic::on_unimplemented(
    note = "a desk handler takes an extractor of `desk_frame::access` first, and then only `Path`, `Query` and `Data`"
)]
pub trait DeskArguments: FromRequest + 'static {}

impl<A: Access + 'static> DeskArguments for (A,) {}
impl<A: Access + 'static, B: Bodiless> DeskArguments for (A, B) {}
impl<A: Access + 'static, B: Bodiless, C: Bodiless> DeskArguments for (A, B, C) {}

/// An extractor that does not read the body.
pub trait Bodiless: FromRequest + 'static {}

impl<T: DeserializeOwned + 'static> Bodiless for Path<T> {}
impl<T: DeserializeOwned + 'static> Bodiless for Query<T> {}
impl<T: 'static> Bodiless for Data<T> {}

/// A path for staff who are signed in. Its methods are those of [`Endpoint`].
#[must_use]
pub struct DeskEndpoint(Endpoint);

pub fn page_at(path: &'static str) -> DeskEndpoint {
    DeskEndpoint(endpoint::page_at(path))
}

impl DeskEndpoint {
    pub fn body_up_to(self, bytes: usize) -> Self {
        Self(self.0.body_up_to(bytes))
    }

    pub fn read<A: DeskArguments>(self, handler: impl Handler<A, Output: Responder + 'static>) -> Self {
        Self(self.0.read(handler))
    }

    pub fn get<A: DeskArguments>(self, handler: impl Handler<A, Output: Responder + 'static>) -> Self {
        Self(self.0.get(handler))
    }

    pub fn post<A: DeskArguments>(self, handler: impl Handler<A, Output: Responder + 'static>) -> Self {
        Self(self.0.post(handler))
    }
}

impl From<DeskEndpoint> for Endpoint {
    fn from(endpoint: DeskEndpoint) -> Self {
        endpoint.0
    }
}
