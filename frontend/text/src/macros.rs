//! The macro that declares texts.

/// Declares an area: a type with a method for each text, and the method of [`Texts`](crate::Texts) that returns it.
///
/// A text has a name, and a form for every language after that language's tag. The shape of the forms decides what its method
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
    ($area:ident: $type:ident as json { $($name:ident: $($tag:ident $form:tt),+;)+ }) => {
        texts! { $area: $type { $($name: $($tag $form),+;)+ } }

        impl $type {
            /// Returns the texts as JSON that is safe inside a script element.
            pub fn to_json(self) -> String {
                let members = [$(format!("\"{}\":{}", stringify!($name), serde_json::json!(self.$name()))),+];
                format!("{{{}}}", members.join(",")).replace('<', "\\u003c")
            }
        }
    };
    ($area:ident: $type:ident { $($name:ident $(($($parameter:ident),+))?: $($tag:ident $form:tt),+;)+ }) => {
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
            $(texts! {
                @text #[doc = concat!("```text\n", $(stringify!($tag $form), "\n",)+ "```")]
                $name ($($($parameter),+)?) $($tag $form),+
            })+
        }
    };

    (@text #[$doc:meta] $name:ident () $($tag:ident $form:literal),+) => {
        #[$doc]
        pub const fn $name(self) -> &'static str {
            texts!(@select $name self.0, $($tag $form),+)
        }
    };
    (@text #[$doc:meta] $name:ident () $($tag:ident [$($part:literal),+ $(,)?]),+) => {
        #[$doc]
        pub const fn $name(self) -> [&'static str; [$([$($part),+].len()),+][0]] {
            texts!(@select $name self.0, $($tag [$($part),+]),+)
        }
    };
    (@text #[$doc:meta] $name:ident () $($tag:ident ($title:literal, $help:literal $(,)?)),+) => {
        #[$doc]
        pub const fn $name(self) -> $crate::TitledText {
            texts!(@select $name self.0, $($tag $crate::TitledText { title: $title, help: $help }),+)
        }
    };
    // The next two rules must come before that of plurals, which would take the names of the parts for categories.
    (@text #[$doc:meta] $name:ident ()
        $($tag:ident { before: $before:literal, marked: $marked:literal, after: $after:literal $(,)? }),+
    ) => {
        #[$doc]
        pub const fn $name(self) -> $crate::MarkedText {
            texts!(@select $name self.0,
                $($tag $crate::MarkedText { before: $before, marked: $marked, after: $after }),+)
        }
    };
    (@text #[$doc:meta] $name:ident () $($tag:ident { before: $before:literal, after: $after:literal $(,)? }),+) => {
        #[$doc]
        pub const fn $name(self) -> $crate::SurroundingText {
            texts!(@select $name self.0, $($tag $crate::SurroundingText { before: $before, after: $after }),+)
        }
    };
    (@text #[$doc:meta] $name:ident () $($tag:ident { $($category:ident: $form:literal),+ $(,)? }),+) => {
        #[$doc]
        pub const fn $name(self) -> $crate::Plural {
            texts!(@select $name self.0, $($tag $crate::Plural {
                language: self.0,
                forms: &[$(($crate::PluralCategory::$category, $form)),+],
            }),+)
        }
    };
    (@text #[$doc:meta] $name:ident $parameters:tt $($tag:ident $form:literal),+) => {
        texts! { @with_parameters #[$doc] $name $parameters $($tag texts!(@format $form $parameters)),+ }
    };
    (@text #[$doc:meta] $name:ident ($number:ident $(, $parameter:ident)*)
        $($tag:ident { $($category:ident: $form:literal),+ $(,)? }),+
    ) => {
        #[$doc]
        pub fn $name(self, $number: u64 $(, $parameter: impl std::fmt::Display)*) -> String {
            texts!(@select $name self.0, $($tag {
                let forms = [$(($crate::PluralCategory::$category, format!($form))),+];
                $crate::plural::select(self.0, &forms, $number)
            }),+)
        }
    };

    (@with_parameters #[$doc:meta] $name:ident ($($parameter:ident),+) $($tag:ident $value:expr),+) => {
        #[$doc]
        pub fn $name(self, $($parameter: impl std::fmt::Display),+) -> String {
            texts!(@select $name self.0, $($tag $value),+)
        }
    };
    // Named arguments, because `format!` rejects those that a form does not use.
    (@format $form:literal ($($parameter:ident),+)) => {
        format!($form, $($parameter = $parameter),+)
    };
    (@select $name:ident $language:expr, $($tag:ident $value:expr),+) => {{
        #[expect(non_camel_case_types, reason = "the error for a missing language names this type, and thus the text")]
        struct $name {
            language: $crate::Language,
        }
        match ($name { language: $language }) {
            $($name { language: $crate::language::tag::$tag } => $value,)+
        }
    }};
}

pub(crate) use texts;
