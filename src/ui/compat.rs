//! The released paths of `ui`. The page itself imports nothing from here.

pub use crate::homework::course;

/// The former name of [`deferred`](crate::ui::deferred).
#[cfg(target_arch = "wasm32")]
pub mod later {
    pub use crate::ui::deferred::{Slice, begin, end, is_beginning, next_task};
}

/// The former name of [`violation_card`](mod@crate::ui::violation_card).
#[cfg(target_arch = "wasm32")]
pub mod climax {
    use crate::i18n::{self, Lang};
    use crate::strings::Strings;
    use crate::ui::act::Act;
    use crate::ui::violation_card::{Violation, violation_card};
    use yew::{Callback, Html};

    /// The former name of [`Violation`].
    #[deprecated(note = "use `ui::violation_card::Violation`")]
    pub type Climax = Violation;

    /// The former name of [`violation_card`].
    #[deprecated(note = "use `ui::violation_card::violation_card`")]
    #[allow(deprecated)]
    pub fn climax_card(strings: &i18n::Strings, climax: &Violation, on: &Callback<Act>) -> Html {
        let lang = Lang::ALL
            .into_iter()
            .find(|lang| lang.strings().why == strings.why);
        violation_card(Strings::of(lang.unwrap_or_default()), climax, on)
    }
}
