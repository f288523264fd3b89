//! The macros that declare texts.
//!
//! Each area has a struct `Forms` with a field for each text, and one value of it for English and one for German. A text with
//! parameters is a function. A translation is a further value, which takes the fields that it omits from one of those two.

/// Declares an area: a type with a method for each text, and the method of [`Texts`](crate::Texts) that returns it.
///
/// A text has a name, an English form after `en` and a German one after `de`. The shape of the forms decides what its method
/// returns:
///
/// ```text
/// texts! {
///     orders: OrderTexts {
///         total: en "Total", de "Summe";                                         // &'static str
///         paid(amount): en "Paid: {amount}.", de "Bezahlt: {amount}.";           // String
///         lists: en { before: "Your ", marked: "lists", after: "." }, de { … };  // MarkedText
///         results: en { before: "Results for “", after: "”" }, de { … };         // SurroundingText
///         gone: en ("Gone", "Go back."), de ("Weg", "Gehen Sie zurück.");        // TitledText
///         months: en ["January", "February", …], de ["Januar", "Februar", …];    // an array, only for like things
///         days: en { One: "{n} day", Other: "{n} days" }, de { … };              // Plural
///         late(days, name): en { One: "{name} is a day late", … }, de { … };     // String; the first parameter counts
///     }
/// }
/// ```
///
/// A missing language, a misspelt parameter and a different number of parts do not compile. Nor does a form that omits a
/// parameter, unless it is a plural form.
///
/// An area that is declared `as json` also gets the method `to_json`. Its texts have no parameters.
macro_rules! texts {
    ($area:ident: $type:ident as json { $($name:ident: en $en:tt, de $de:tt;)+ }) => {
        texts! { $area: $type { $($name: en $en, de $de;)+ } }

        impl $type {
            /// Returns the texts as JSON that is safe inside a script element.
            pub fn to_json(self) -> String {
                let members = [$(format!("\"{}\":{}", stringify!($name), serde_json::json!(self.$name()))),+];
                format!("{{{}}}", members.join(",")).replace('<', "\\u003c")
            }
        }
    };
    ($area:ident: $type:ident { $($name:ident $(($($parameter:ident),+))?: en $en:tt, de $de:tt;)+ }) => {
        #[doc = concat!("The texts of the area `", stringify!($area), "` in one language.")]
        #[derive(Clone, Copy, Debug)]
        pub struct $type($crate::Language);

        impl $crate::Texts {
            #[doc = concat!("Returns the texts of the area `", stringify!($area), "`.")]
            pub const fn $area(self) -> $type {
                $type(self.language)
            }
        }

        impl $type {
            $($crate::macros::method! {
                #[doc = concat!("```text\nen ", stringify!($en), "\nde ", stringify!($de), "\n```")]
                $area $name ($($($parameter),+)?) $en
            })+
        }

        /// The parameters of each text. Forms get them by name, so that a translation can't confuse their order.
        #[allow(non_camel_case_types, clippy::struct_field_names, reason = "the names are those of the texts")]
        pub(crate) mod parameters {
            $($(pub(crate) struct $name<'a> { $(pub(crate) $parameter: &'a dyn std::fmt::Display),+ })?)+
        }

        pub(crate) struct Forms {
            $(pub(crate) $name: $crate::macros::form_type!($name ($($($parameter),+)?) $en),)+
        }

        pub(crate) static ENGLISH: Forms =
            Forms { $($name: $crate::macros::form!(English $name ($($($parameter),+)?) $en)),+ };
        pub(crate) static GERMAN: Forms =
            Forms { $($name: $crate::macros::form!(German $name ($($($parameter),+)?) $de)),+ };
    };
}

/// Declares the method that returns a text.
macro_rules! method {
    (#[$doc:meta] $area:ident $name:ident () { One: $($forms:tt)+ }) => {
        #[$doc]
        pub const fn $name(self) -> $crate::Plural {
            $crate::Plural { reader: self.0, ..self.0.phrasebook().$area.$name }
        }
    };
    (#[$doc:meta] $area:ident $name:ident () $form:tt) => {
        #[$doc]
        pub const fn $name(self) -> $crate::macros::form_type!($name () $form) {
            self.0.phrasebook().$area.$name
        }
    };
    (#[$doc:meta] $area:ident $name:ident ($($parameter:ident),+) $form:literal) => {
        #[$doc]
        pub fn $name(self, $($parameter: impl std::fmt::Display),+) -> String {
            (self.0.phrasebook().$area.$name)(parameters::$name { $($parameter: &$parameter),+ })
        }
    };
    (#[$doc:meta] $area:ident $name:ident ($number:ident $(, $parameter:ident)*) $forms:tt) => {
        #[$doc]
        pub fn $name(self, $number: u64 $(, $parameter: impl std::fmt::Display)*) -> String {
            (self.0.phrasebook().$area.$name)($number, parameters::$name { $number: &$number $(, $parameter: &$parameter)* })
        }
    };
}

/// The type of a text's field in `Forms`, by the shape of its English form.
macro_rules! form_type {
    ($name:ident () $text:literal) => { &'static str };
    ($name:ident () [$($parts:tt)+]) => { [&'static str; [$($parts)+].len()] };
    ($name:ident () ($($parts:tt)+)) => { $crate::TitledText };
    ($name:ident () { before: $before:literal, marked: $($rest:tt)+ }) => { $crate::MarkedText };
    ($name:ident () { before: $($rest:tt)+ }) => { $crate::SurroundingText };
    ($name:ident () { One: $($rest:tt)+ }) => { $crate::Plural };
    ($name:ident $parameters:tt $text:literal) => { fn(parameters::$name<'_>) -> String };
    ($name:ident $parameters:tt { One: $($rest:tt)+ }) => { fn(u64, parameters::$name<'_>) -> String };
}

/// The value of a text's field in `Forms`, in one language.
macro_rules! form {
    ($language:ident $name:ident () $text:literal) => { $text };
    ($language:ident $name:ident () [$($part:literal),+ $(,)?]) => { [$($part),+] };
    ($language:ident $name:ident () ($title:literal, $help:literal $(,)?)) => {
        $crate::TitledText { title: $title, help: $help }
    };
    // The next two rules must come before that of plurals, which would take the names of the parts for categories.
    ($language:ident $name:ident () { before: $before:literal, marked: $marked:literal, after: $after:literal $(,)? }) => {
        $crate::MarkedText { before: $before, marked: $marked, after: $after }
    };
    ($language:ident $name:ident () { before: $before:literal, after: $after:literal $(,)? }) => {
        $crate::SurroundingText { before: $before, after: $after }
    };
    ($language:ident $name:ident () { $($category:ident: $text:literal),+ $(,)? }) => {
        $crate::Plural::new($crate::Language::$language, &[$(($crate::PluralCategory::$category, $text)),+])
    };
    ($language:ident $name:ident ($($parameter:ident),+) $text:literal) => {{
        fn form(parameters::$name { $($parameter),+ }: parameters::$name<'_>) -> String {
            // Named arguments, because `format!` rejects those that a form does not use.
            format!($text, $($parameter = $parameter),+)
        }
        form
    }};
    ($language:ident $name:ident ($($parameter:ident),+) { $($category:ident: $text:literal),+ $(,)? }) => {{
        #[allow(unused_variables, reason = "plural forms may omit a parameter")]
        fn form(number: u64, parameters::$name { $($parameter),+ }: parameters::$name<'_>) -> String {
            let forms = [$(($crate::PluralCategory::$category, format!($text))),+];
            $crate::plural::select($crate::Language::$language, &forms, number)
        }
        form
    }};
}

pub(crate) use {form, form_type, method, texts};
