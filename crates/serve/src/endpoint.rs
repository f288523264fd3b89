//! The route table of a tier: each path with its operations and the callers that they allow.
//!
//! The router is built from this table. So are the list that `bookend routes` prints, with which the tests reach every path,
//! and the OpenAPI document of a frontend.

use crate::access::LogOnlyFailures;
use crate::handler::{attach, get_or_head};
use crate::reply::ErrorStyle;
use actix_web::web::{self, PayloadConfig, ServiceConfig};
use actix_web::{FromRequest, Handler, Resource, Responder, Route};
use serde::{Deserialize, Serialize};

/// The callers that an operation allows. Its handler checks them by the arguments `Insider`, `Operator` and `OwnMachine`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Access {
    Open,
    /// Callers on the server's machine, and those with the cluster's token.
    OwnMachine,
    /// Callers with the cluster's token.
    Operator,
    /// Replicas of the cluster: callers with its token and its id.
    Insider,
}

/// The form of error responses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Errors {
    /// The envelope of the classic API.
    Classic,
    /// Problems of RFC 9457.
    Problem,
    Page,
}

/// A path and its operations.
pub struct Endpoint {
    path: &'static str,
    errors: Errors,
    access: Access,
    body_bytes: Option<usize>,
    logs_only_failures: bool,
    operations: Vec<Operation>,
}

struct Operation {
    methods: &'static [&'static str],
    access: Access,
    route: Route,
    #[cfg(feature = "openapi")]
    description: Option<Box<dyn Fn() -> utoipa::openapi::path::Operation>>,
}

/// An operation in the list of all routes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Listed {
    /// The path. Parts in braces are parameters.
    pub path: String,
    /// The HTTP methods.
    pub methods: Vec<String>,
    /// The callers that it allows.
    pub access: Access,
    /// The form of its error responses.
    pub errors: Errors,
}

/// A path that is open to all callers, with problems as errors.
pub fn at(path: &'static str) -> Endpoint {
    Endpoint {
        path,
        errors: Errors::Problem,
        access: Access::Open,
        body_bytes: None,
        logs_only_failures: false,
        operations: Vec::new(),
    }
}

/// A path of the classic API.
pub fn classic(path: &'static str) -> Endpoint {
    Endpoint { errors: Errors::Classic, ..at(path) }
}

/// A path for replicas of the cluster.
pub fn internal(path: &'static str) -> Endpoint {
    Endpoint { access: Access::Insider, ..at(path) }
}

/// An HTML page.
pub fn page_at(path: &'static str) -> Endpoint {
    Endpoint { errors: Errors::Page, ..at(path) }
}

impl Endpoint {
    /// Sets the maximum size of a body.
    #[must_use]
    pub fn body_up_to(mut self, bytes: usize) -> Self {
        self.body_bytes = Some(bytes);
        self
    }

    /// Logs its requests only when they fail or take long.
    #[must_use]
    pub fn log_only_failures(mut self) -> Self {
        self.logs_only_failures = true;
        self
    }

    /// Adds the operations of another endpoint with the same path.
    #[must_use]
    pub fn and(mut self, other: Self) -> Self {
        assert_eq!(self.path, other.path);
        self.operations.extend(other.operations);
        self
    }

    /// Removes `scope` from the path, for a router that has the scope already.
    #[must_use]
    pub fn within(self, scope: &str) -> Self {
        Self { path: self.path.strip_prefix(scope).expect("the path is in the scope"), ..self }
    }

    /// Adds GET and HEAD.
    #[must_use]
    pub fn read<F, Args>(self, handler: F) -> Self
    where
        F: Handler<Args>,
        Args: FromRequest + 'static,
        F::Output: Responder + 'static,
    {
        self.operation(&["GET", "HEAD"], get_or_head(handler))
    }

    /// Adds GET without HEAD: for streams, and for operations that HEAD must not start.
    #[must_use]
    pub fn get<F, Args>(self, handler: F) -> Self
    where
        F: Handler<Args>,
        Args: FromRequest + 'static,
        F::Output: Responder + 'static,
    {
        self.operation(&["GET"], attach(web::get(), handler))
    }

    #[must_use]
    pub fn post<F, Args>(self, handler: F) -> Self
    where
        F: Handler<Args>,
        Args: FromRequest + 'static,
        F::Output: Responder + 'static,
    {
        self.operation(&["POST"], attach(web::post(), handler))
    }

    #[must_use]
    pub fn put<F, Args>(self, handler: F) -> Self
    where
        F: Handler<Args>,
        Args: FromRequest + 'static,
        F::Output: Responder + 'static,
    {
        self.operation(&["PUT"], attach(web::put(), handler))
    }

    #[must_use]
    pub fn delete<F, Args>(self, handler: F) -> Self
    where
        F: Handler<Args>,
        Args: FromRequest + 'static,
        F::Output: Responder + 'static,
    {
        self.operation(&["DELETE"], attach(web::delete(), handler))
    }

    /// Restricts the last operation to callers with the cluster's token.
    #[must_use]
    pub fn operator(mut self) -> Self {
        self.last().access = Access::Operator;
        self
    }

    /// Restricts the last operation to callers on the server's machine, and those with the cluster's token.
    #[must_use]
    pub fn own_machine(mut self) -> Self {
        self.last().access = Access::OwnMachine;
        self
    }

    /// Sets the OpenAPI description of the last operation.
    #[cfg(feature = "openapi")]
    #[must_use]
    pub fn described<D>(mut self, description: fn() -> D) -> Self
    where
        D: Into<utoipa::openapi::path::Operation> + 'static,
    {
        self.last().description = Some(Box::new(move || description().into()));
        self
    }

    fn last(&mut self) -> &mut Operation {
        self.operations.last_mut().expect("an operation is added before it is described")
    }

    fn operation(mut self, methods: &'static [&'static str], route: Route) -> Self {
        self.operations.push(Operation {
            methods,
            access: self.access,
            route,
            #[cfg(feature = "openapi")]
            description: None,
        });
        self
    }

    fn resource(self) -> Resource {
        let style = if self.errors == Errors::Problem { ErrorStyle::Problem } else { ErrorStyle::Classic };
        let mut resource = web::resource(self.path).app_data(style);
        if let Some(bytes) = self.body_bytes {
            resource = resource.app_data(PayloadConfig::new(bytes));
        }
        if self.logs_only_failures {
            resource = resource.app_data(LogOnlyFailures);
        }
        self.operations.into_iter().fold(resource, |resource, operation| resource.route(operation.route))
    }

    fn list(&self, scope: &str) -> impl Iterator<Item = Listed> {
        let (path, errors) = (format!("{scope}{}", self.path), self.errors);
        self.operations.iter().map(move |operation| Listed {
            path: path.clone(),
            methods: operation.methods.iter().map(|method| (*method).to_owned()).collect(),
            access: operation.access,
            errors,
        })
    }

    /// Returns the path, and the OpenAPI descriptions of its operations by method.
    #[cfg(feature = "openapi")]
    pub fn descriptions(&self) -> (&'static str, Vec<(&'static str, utoipa::openapi::path::Operation)>) {
        let described =
            self.operations.iter().filter_map(|one| Some((*one.methods.first()?, one.description.as_ref()?())));
        (self.path, described.collect())
    }
}

/// Adds these endpoints to a router, in this order; `prepare` can add app data to each.
pub fn register(config: &mut ServiceConfig, endpoints: Vec<Endpoint>, prepare: impl Fn(Resource) -> Resource) {
    for endpoint in endpoints {
        config.service(prepare(endpoint.resource()));
    }
}

/// Lists all operations of these endpoints, which are registered under `scope`.
pub fn list(scope: &str, endpoints: &[Endpoint]) -> Vec<Listed> {
    endpoints.iter().flat_map(|endpoint| endpoint.list(scope)).collect()
}
