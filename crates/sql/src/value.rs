//! The parameters of statements.

use std::borrow::Cow;

/// A parameter. `None` is `null`, which needs a type in PostgreSQL.
#[derive(Clone, Debug, PartialEq)]
pub enum Value<'v> {
    Int(Option<i64>),
    /// A Boolean. SQLite stores 0 or 1.
    Bool(Option<bool>),
    Text(Option<Cow<'v, str>>),
    /// Bytes.
    Bytes(Option<Cow<'v, [u8]>>),
}

/// A type that can be passed as a parameter.
pub trait Valued {
    /// The `null` of this type.
    const NULL: Value<'static>;

    fn value(&self) -> Value<'_>;
}

/// The columns of both databases are signed. Larger numbers become the maximum.
macro_rules! numbers {
    ($($number:ty),*) => { $(
        impl Valued for $number {
            const NULL: Value<'static> = Value::Int(None);

            fn value(&self) -> Value<'_> {
                Value::Int(Some(i64::try_from(*self).unwrap_or(i64::MAX)))
            }
        }
    )* };
}

numbers!(i64, i32, u64, u32, u16, usize);

impl Valued for bool {
    const NULL: Value<'static> = Value::Bool(None);

    fn value(&self) -> Value<'_> {
        Value::Bool(Some(*self))
    }
}

impl Valued for str {
    const NULL: Value<'static> = Value::Text(None);

    fn value(&self) -> Value<'_> {
        Value::Text(Some(self.into()))
    }
}

impl Valued for String {
    const NULL: Value<'static> = Value::Text(None);

    fn value(&self) -> Value<'_> {
        self.as_str().value()
    }
}

impl Valued for [u8] {
    const NULL: Value<'static> = Value::Bytes(None);

    fn value(&self) -> Value<'_> {
        Value::Bytes(Some(self.into()))
    }
}

impl<const N: usize> Valued for [u8; N] {
    const NULL: Value<'static> = Value::Bytes(None);

    fn value(&self) -> Value<'_> {
        self.as_slice().value()
    }
}

impl<T: Valued + ?Sized> Valued for &T {
    const NULL: Value<'static> = T::NULL;

    fn value(&self) -> Value<'_> {
        (**self).value()
    }
}

impl<T: Valued> Valued for Option<T> {
    const NULL: Value<'static> = T::NULL;

    fn value(&self) -> Value<'_> {
        self.as_ref().map_or(T::NULL, Valued::value)
    }
}

/// The parameters of one statement, in their order.
pub trait Params {
    /// Calls `with` with the parameters.
    fn pass<T>(self, with: impl FnOnce(&[Value<'_>]) -> T) -> T;
}

impl Params for () {
    fn pass<T>(self, with: impl FnOnce(&[Value<'_>]) -> T) -> T {
        with(&[])
    }
}

impl<V: Valued, const N: usize> Params for [V; N] {
    fn pass<T>(self, with: impl FnOnce(&[Value<'_>]) -> T) -> T {
        with(&self.each_ref().map(Valued::value))
    }
}

macro_rules! tuples {
    ($(($($name:ident $field:tt),*);)*) => { $(
        impl<$($name: Valued),*> Params for ($($name,)*) {
            fn pass<T>(self, with: impl FnOnce(&[Value<'_>]) -> T) -> T {
                with(&[$(self.$field.value()),*])
            }
        }
    )* };
}

tuples! {
    (A 0);
    (A 0, B 1);
    (A 0, B 1, C 2);
    (A 0, B 1, C 2, D 3);
    (A 0, B 1, C 2, D 3, E 4);
    (A 0, B 1, C 2, D 3, E 4, F 5);
    (A 0, B 1, C 2, D 3, E 4, F 5, G 6);
    (A 0, B 1, C 2, D 3, E 4, F 5, G 6, H 7);
}
