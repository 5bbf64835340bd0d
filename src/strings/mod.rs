//! The page's strings: tables with both languages side by side, so that a missing one does not compile. `{0}` and `{1}`
//! are places for [`crate::i18n::fill`].
//!
//! A table is linked whole into the chunk that names it. So [`Strings`] holds only what a first visit needs, and code of
//! the first load names no other table.
//!
//! This module is public for the tests in the browser, and is not part of the API.

mod actions;
#[cfg(any(test, target_arch = "wasm32"))]
mod courses;
mod diagrams;
mod history;
mod home;
mod lab;
mod more;
mod page;
mod play;
mod practice;
mod progress;
mod quiz;
mod reading;
mod storage;
mod story;
mod topics;
mod tray;
pub(crate) mod values;

pub use actions::ActionStrings;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) use courses::CourseStrings;
pub use diagrams::DiagramStrings;
pub use history::HistoryStrings;
pub use home::HomeStrings;
pub use lab::LabStrings;
pub use more::MoreStrings;
pub use page::Strings;
pub use play::PlayStrings;
pub use practice::PracticeStrings;
pub use progress::ProgressStrings;
pub use quiz::QuizStrings;
pub use reading::ReadingStrings;
pub use storage::StorageStrings;
pub use story::StoryStrings;
pub use topics::TopicStrings;
pub use tray::TrayStrings;

/// Declares a table of strings and its contents in each language.
macro_rules! tables {
    ($(#[$doc:meta])* $table:ident $($name:ident: $en:literal, $zh:literal;)*) => {
        $(#[$doc])*
        #[derive(Debug)]
        pub struct $table {
            $(#[doc = $en] pub $name: &'static str,)*
        }

        impl $table {
            /// In English.
            pub const EN: &'static Self = &Self { $($name: $en,)* };

            /// In Simplified Chinese.
            pub const ZH: &'static Self = &Self { $($name: $zh,)* };

            /// In this language.
            pub const fn of(lang: $crate::i18n::Lang) -> &'static Self {
                match lang {
                    $crate::i18n::Lang::En => Self::EN,
                    $crate::i18n::Lang::Zh => Self::ZH,
                }
            }
        }

        /// Every string: its name, in English, in Simplified Chinese.
        #[cfg(test)]
        pub(super) static TABLE: &[(&str, &str, &str)] = &[$((stringify!($name), $en, $zh),)*];
    };
}
use tables;

#[cfg(test)]
mod tests {
    use super::{actions, diagrams, history, home, lab, more, page, storage};

    #[test]
    fn both_languages_have_words_and_the_same_places() {
        let places = |text: &str| {
            let mut found: Vec<_> = text.match_indices('{').map(|(at, _)| text[at..at + 3].to_owned()).collect();
            found.sort();
            found
        };
        let all = page::TABLE
            .iter()
            .chain(home::TABLE)
            .chain(more::TABLE)
            .chain(super::courses::TABLE)
            .chain(super::topics::TABLE)
            .chain(super::tray::TABLE)
            .chain(super::practice::TABLE)
            .chain(super::quiz::TABLE)
            .chain(super::story::TABLE);
        let all = all.chain(history::TABLE).chain(storage::TABLE).chain(super::play::TABLE).chain(actions::TABLE);
        for (name, en, zh) in
            all.chain(lab::TABLE).chain(diagrams::TABLE).chain(super::progress::TABLE).chain(super::reading::TABLE)
        {
            assert!(!en.is_empty() && !zh.is_empty(), "{name} is empty");
            assert_eq!(places(en), places(zh), "{name} has other places in Chinese");
        }
    }
}
