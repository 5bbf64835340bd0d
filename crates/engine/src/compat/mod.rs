//! The page's strings as they were released, because their types, fields and the methods of [`Lang`] are public API.
//!
//! Never edit these tables: nothing in the product reads them. The page's own are in the top crate's `src/strings/`,
//! where an edit compiles no lesson. An inherent method cannot be re-exported from there, hence this copy.
#![allow(deprecated)]

mod diagrams;
mod history;
mod home;
mod lab;
mod more;
mod strings;

pub use diagrams::DiagramStrings;
pub use history::HistoryStrings;
pub use home::HomeStrings;
pub use lab::LabStrings;
pub use more::MoreStrings;
pub use strings::Strings;

use crate::i18n::Lang;

/// Declares a table of strings and its contents in each language.
macro_rules! tables {
    ($(#[$doc:meta])* $table:ident $($name:ident: $en:literal, $zh:literal;)*) => {
        $(#[$doc])*
        #[deprecated(note = "a frozen copy: the page keeps its own strings")]
        #[derive(Debug)]
        pub struct $table {
            $(#[doc = $en] pub $name: &'static str,)*
        }

        impl $table {
            /// In English.
            pub const EN: &'static Self = &Self { $($name: $en,)* };

            /// In Simplified Chinese.
            pub const ZH: &'static Self = &Self { $($name: $zh,)* };
        }
    };
}
use tables;

impl Lang {
    /// The strings of the page in this language.
    #[doc(hidden)]
    #[deprecated(note = "a frozen copy: the page keeps its own strings")]
    pub const fn strings(self) -> &'static Strings {
        match self {
            Self::En => Strings::EN,
            Self::Zh => Strings::ZH,
        }
    }

    /// The strings of the home page in this language.
    #[doc(hidden)]
    #[deprecated(note = "a frozen copy: the page keeps its own strings")]
    pub const fn home(self) -> &'static HomeStrings {
        match self {
            Self::En => HomeStrings::EN,
            Self::Zh => HomeStrings::ZH,
        }
    }

    /// The strings of the diagrams in this language.
    #[doc(hidden)]
    #[deprecated(note = "a frozen copy: the page keeps its own strings")]
    pub const fn diagrams(self) -> &'static DiagramStrings {
        match self {
            Self::En => DiagramStrings::EN,
            Self::Zh => DiagramStrings::ZH,
        }
    }

    /// The strings of the history page in this language.
    #[doc(hidden)]
    #[deprecated(note = "a frozen copy: the page keeps its own strings")]
    pub const fn history(self) -> &'static HistoryStrings {
        match self {
            Self::En => HistoryStrings::EN,
            Self::Zh => HistoryStrings::ZH,
        }
    }

    /// The strings of the lab in this language.
    #[doc(hidden)]
    #[deprecated(note = "a frozen copy: the page keeps its own strings")]
    pub const fn lab(self) -> &'static LabStrings {
        match self {
            Self::En => LabStrings::EN,
            Self::Zh => LabStrings::ZH,
        }
    }
}
