//! The released paths of `ui`. The page itself imports nothing from here.

/// Declares each released module, with the items that it has. A named item takes the place of one that `*` brings in.
macro_rules! modules {
    ($($name:ident { $($items:tt)* })*) => {$(
        #[doc = concat!("The page's `", stringify!($name), "`.")]
        pub mod $name {
            #[allow(deprecated)]
            pub use crate::ui::{$($items)*};
        }
    )*};
}

pub mod act;
#[cfg(target_arch = "wasm32")]
mod adapters;
#[cfg(target_arch = "wasm32")]
pub(super) mod ask;
#[cfg(target_arch = "wasm32")]
mod conversions;
#[cfg(target_arch = "wasm32")]
pub mod menus;

pub use crate::homework::course;

modules! {
    route { model::route::* }
    said { model::sharer_note::* }
}

#[cfg(target_arch = "wasm32")]
modules! {
    awake { browser::awake::* }
    bar { site::bar::* }
    begin { startup::*, lesson_page::prepared::take_autoplay_run as living }
    branches { stage::timeline::branches::* }
    chunks { browser::chunks::*, wiring::{home, lab, pages, panels, tools} }
    code { site::qr_code::* }
    deferred { browser::deferred::* }
    dialog { widgets::dialog::* }
    dropdown { widgets::dropdown::* }
    hand_in { site::hand_in::* }
    help { site::help::* }
    hero { pages::hero::* }
    home { pages::home::* }
    icons { widgets::icons::* }
    keys {
        lesson_page::keys::*, compat::adapters::listen,
        browser::focus::{leave_after_pointer, leave_list_after_pointer},
    }
    live { widgets::live_region::* }
    map { site::map::* }
    moment { browser::resume::* }
    named { stage::terms::* }
    notices { widgets::notices::* }
    offline { site::offline::* }
    picture { stage::picture::*, browser::download::save }
    place { browser::site_url::* }
    play { browser::animation::* }
    quiz { lesson_page::quiz::* }
    roving { widgets::roving::* }
    settings { browser::settings::* }
    share { site::share::*, browser::clipboard::copy }
    sheet { browser::sheet::*, compat::renamed::LATER }
    shell { site::shell::*, browser::keyboard::is_typing }
    store { browser::storage::* }
    stored { lesson_page::replay_loader::* }
    texts { browser::texts::* }
    timeline { stage::timeline::* }
    transport { compat::adapters::{play_button, transport} }
    violation_card { stage::violation_card::*, compat::adapters::violation_card }
}

/// The panels round the stage.
#[cfg(target_arch = "wasm32")]
pub mod panels {
    pub use crate::ui::lesson_page::panels_chunk::{PANELS, Panels};

    modules! {
        chart { inspector::chart::* }
        checks { compat::adapters::checks_panel }
        code { inspector::code::* }
        events { inspector::events::* }
        history { inspector::history::*, compat::adapters::history }
        inspector { inspector::{Describe, Inspector, Props, Queries}, compat::renamed::Telling }
        measure { lab::measure_panel::* }
        more { column::reading::* }
        plot { lab::plot::* }
        predict { column::predict::*, compat::adapters::prediction_card }
        prose { browser::prose::*, model::prose::halves }
        setup { column::setup::*, widgets::param_field::{Field, field} }
        spacetime { inspector::spacetime::* }
        state { inspector::state::* }
        story { column::story::*, compat::adapters::After }
        story_column {
            column::{BUILD_TAB, MEASURE_TAB, SETUP_TAB, STORY_TAB, TASKS_TAB, VARIANTS_TAB},
            column::{Progress, Props, StoryColumn, parts},
        }
        tabs { widgets::tabs::* }
        tasks { column::tasks::*, site::progress::{keep, keep_solved, light, solved_before} }
        tracks { column::tracks::*, compat::adapters::{next_track, tracks_row}, site::map::FURTHER }
        variants { column::variants::*, compat::adapters::{VariantsProps as Props, variants_panel} }
        waterfall { inspector::waterfall::* }
        why { inspector::why::*, compat::adapters::why_card }
    }
}

/// The former name of [`deferred`](crate::ui::deferred).
#[cfg(target_arch = "wasm32")]
#[doc(hidden)]
pub mod later {
    pub use crate::ui::deferred::{Slice, begin, end, is_beginning, next_task};
}

/// The former name of [`violation_card`](mod@crate::ui::violation_card).
#[cfg(target_arch = "wasm32")]
#[doc(hidden)]
#[allow(deprecated)]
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
    pub fn climax_card(strings: &i18n::Strings, climax: &Violation, on: &Callback<Act>) -> Html {
        let lang = Lang::ALL.into_iter().find(|lang| lang.strings().why == strings.why);
        violation_card(Strings::of(lang.unwrap_or_default()), climax, on)
    }
}

#[cfg(target_arch = "wasm32")]
pub(super) mod renamed {
    use crate::ui::browser::sheet::DEFERRED_STYLE;
    use crate::ui::inspector::Describe;

    /// The former name of [`Describe`].
    #[doc(hidden)]
    #[deprecated(note = "use `Describe`")]
    pub type Telling = Describe;

    /// The former name of [`DEFERRED_STYLE`].
    #[doc(hidden)]
    #[deprecated(note = "use `DEFERRED_STYLE`")]
    pub static LATER: &str = DEFERRED_STYLE;
}
