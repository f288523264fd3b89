//! Calls between replicas. The type of a message gives its route and its response, both to `peers::Caller` and to `serve::call`.
//!
//! [`calls!`](crate::calls!) declares them. A call whose types belong to another crate is declared in that crate.

pub use bytes::Bytes;

use domain::timeouts;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::time::Duration;

/// The beginning of the paths that only replicas know.
pub const SCOPE: &str = "/internal";

/// The header that names the stopped catalog for which a call was meant. Its stand-in refuses the call once that catalog is back.
pub const HOME_HEADER: &str = "bookend-home";

/// A message to a replica.
pub trait Call: Serialize + Send + Sync + 'static {
    type Response: FromBody + Send + 'static;
    const ROUTE: Route;

    /// Returns the path and the query.
    fn address(&self) -> String {
        if const { matches!(Self::ROUTE.body, Body::Json) } {
            return Self::ROUTE.path.to_owned();
        }
        fill(Self::ROUTE.path, &serde_urlencoded::to_string(self).expect("the fields of an address are plain values"))
    }

    /// Returns the body of an upload.
    fn bytes(&self) -> Bytes {
        Bytes::new()
    }

    fn set_bytes(&mut self, _bytes: Bytes) {}
}

/// How a message travels, and what it does to its receiver.
#[derive(Clone, Copy, Debug)]
pub struct Route {
    pub method: Method,
    /// A part in braces stands for the field of that name.
    pub path: &'static str,
    pub body: Body,
    pub effect: Effect,
    pub timeout: Duration,
    /// Whether people with the operator's token may make the call too.
    pub is_for_operators: bool,
}

#[derive(Clone, Copy, Debug)]
pub enum Method {
    Get,
    Post,
    Put,
    Delete,
}

/// The body of a request. Unless it is JSON, the message's fields are in the address.
#[derive(Clone, Copy, Debug)]
pub enum Body {
    Empty,
    Json,
    Bytes,
}

/// What a call does to its receiver. It decides what the caller may do if the response is lost.
#[derive(Clone, Copy, Debug)]
pub enum Effect {
    /// Nothing changes, so every failure is definite.
    Read,
    /// A change that is safe to repeat.
    Change,
    /// A change that a repetition would make twice.
    ChangeOnce,
}

impl Route {
    /// A change with a JSON body.
    pub const fn change(path: &'static str) -> Self {
        let timeout = timeouts::REQUEST;
        Self { method: Method::Post, path, body: Body::Json, effect: Effect::Change, timeout, is_for_operators: false }
    }

    /// A read with a JSON body.
    pub const fn read(path: &'static str) -> Self {
        Self { effect: Effect::Read, ..Self::change(path) }
    }

    /// A read without a body.
    pub const fn get(path: &'static str) -> Self {
        Self { effect: Effect::Read, ..Self::command(Method::Get, path) }
    }

    /// A change without a body.
    pub const fn command(method: Method, path: &'static str) -> Self {
        Self { method, body: Body::Empty, ..Self::change(path) }
    }

    /// A change whose body is a file, or a part of one.
    pub const fn upload(path: &'static str) -> Self {
        Self { method: Method::Put, body: Body::Bytes, ..Self::change(path) }
    }

    #[must_use]
    pub const fn method(self, method: Method) -> Self {
        Self { method, ..self }
    }

    #[must_use]
    pub const fn once(self) -> Self {
        Self { effect: Effect::ChangeOnce, ..self }
    }

    #[must_use]
    pub const fn timeout(self, timeout: Duration) -> Self {
        Self { timeout, ..self }
    }

    #[must_use]
    pub const fn for_operators(self) -> Self {
        Self { is_for_operators: true, ..self }
    }
}

/// A response that a caller can read from its body.
pub trait FromBody: Sized {
    fn from_body(body: Vec<u8>) -> Result<Self, String>;
}

impl<T: DeserializeOwned> FromBody for T {
    fn from_body(body: Vec<u8>) -> Result<Self, String> {
        // One UTF-8 check for the whole body is faster than one for each string: a page of books has hundreds.
        let text = str::from_utf8(&body).map_err(|error| error.to_string())?;
        serde_json::from_str(if text.is_empty() { "null" } else { text }).map_err(|error| error.to_string())
    }
}

/// A response that is not JSON, such as a picture.
#[derive(Debug)]
pub struct Blob(pub Vec<u8>);

impl FromBody for Blob {
    fn from_body(body: Vec<u8>) -> Result<Self, String> {
        Ok(Self(body))
    }
}

/// Puts the fields of `query` into the parameters of `path`. The other fields stay in the query.
fn fill(path: &str, query: &str) -> String {
    let mut path = path.to_owned();
    let mut rest = Vec::new();
    for (name, value) in query.split('&').filter_map(|field| field.split_once('=')) {
        let parameter = format!("{{{name}}}");
        if path.contains(&parameter) {
            path = path.replace(&parameter, &value.replace('+', "%20"));
        } else {
            rest.push(format!("{name}={value}"));
        }
    }
    if rest.is_empty() { path } else { format!("{path}?{}", rest.join("&")) }
}

/// Declares calls, each as `MESSAGE -> RESPONSE = ROUTE;`, where the route is made by the functions of [`Route`].
///
/// The message is a new `struct`, or `impl` and an existing type. In an upload, `with` names the field for the bytes.
#[macro_export]
macro_rules! calls {
    ($(
        $(#[$doc:meta])*
        $vis:vis $keyword:ident $name:ident $(<$query:ty>)? $(($value:ty))? $({$($fields:tt)*})? $(with $bytes:ident)?
            -> $response:ty = $route:ident $arguments:tt $(.$option:ident $setting:tt)*;
    )*) => {$(
        $crate::calls!(@$keyword $(#[$doc])* $vis $name $(($value))? $({$($fields)*})? $(with $bytes)?);

        impl $crate::call::Call for $name $(<$query>)? {
            type Response = $response;
            const ROUTE: $crate::call::Route = $crate::call::Route::$route $arguments $(.$option $setting)*;
            $(
                fn bytes(&self) -> $crate::call::Bytes {
                    self.$bytes.clone()
                }

                fn set_bytes(&mut self, bytes: $crate::call::Bytes) {
                    self.$bytes = bytes;
                }
            )?
        }
    )*};
    (@impl $($existing:tt)*) => {};
    (@struct $(#[$doc:meta])* $vis:vis $name:ident $(($value:ty))?) => {
        $(#[$doc])*
        #[derive(serde::Serialize, serde::Deserialize)]
        $vis struct $name $((pub $value))?;
    };
    (@struct $(#[$doc:meta])* $vis:vis $name:ident
        { $($(#[$attribute:meta])* $field:ident: $type:ty),* $(,)? } $(with $bytes:ident)?
    ) => {
        $(#[$doc])*
        #[derive(serde::Serialize, serde::Deserialize)]
        #[serde(deny_unknown_fields)]
        $vis struct $name {
            $($(#[$attribute])* pub $field: $type,)*
            $(#[serde(skip)] pub $bytes: $crate::call::Bytes,)?
        }
    };
}

#[cfg(test)]
mod tests {
    use super::Call as _;
    use crate::calls::{ListKeysOfCategory, ListTopics};

    #[test]
    fn fields_fill_the_path_and_then_the_query() {
        let message = ListKeysOfCategory { category: "a/b c+".into(), after: "x&y".into() };
        assert_eq!(message.address(), "/internal/categories/a%2Fb%20c%2B?after=x%26y");
        assert_eq!(ListTopics.address(), "/internal/topics");
    }
}
