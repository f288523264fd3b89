//! Declares texts with their English and German forms side by side.

/// Declares a type with one method for each text. A text that omits or misspells a parameter does not compile.
macro_rules! texts {
    ($(#[$doc:meta])* $texts:ident { $($name:ident $(($($value:ident),+))?: $english:literal, $german:literal;)+ }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug)]
        pub struct $texts(pub $crate::language::Language);

        impl $texts {
            $(texts!(@method $name $(($($value),+))? $english $german);)+
        }
    };
    (@method $name:ident $english:literal $german:literal) => {
        pub const fn $name(self) -> &'static str {
            match self.0 {
                $crate::language::Language::English => $english,
                $crate::language::Language::German => $german,
            }
        }
    };
    (@method $name:ident ($($value:ident),+) $english:literal $german:literal) => {
        pub fn $name(self, $($value: impl std::fmt::Display),+) -> String {
            match self.0 {
                $crate::language::Language::English => format!($english, $($value = $value),+),
                $crate::language::Language::German => format!($german, $($value = $value),+),
            }
        }
    };
}

pub(super) use texts;
