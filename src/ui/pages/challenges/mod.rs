//! The pages of the challenges, `#/challenges`. They are a chunk of their own, and their logic is in `model::challenge`.

mod bar;
mod controller;
mod ending;
mod last_page;
pub(in crate::ui) mod on_call;
mod overview;
mod patches;
mod view;

use crate::i18n::say;
use crate::ui::browser::chunks::{self, Chunk, Slot, use_chunks};
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::sheet::Sheet;
use crate::ui::browser::site_url;
use crate::ui::browser::storage::use_other_tabs;
use crate::ui::model::challenge::address::{self, Asked, Links};
use crate::ui::model::challenge::list;
use crate::ui::site::challenge_progress::progress;
use crate::ui::site::shell::Shell;
use crate::ui::stage::gestures::{RESTING_BOARD, RESTING_BOARD_SLOT};
use controller::Controller;
use on_call::ON_CALL_SLOT;
use yew::prelude::*;

const STYLE: &str = include_str!("../../../../static/challenges.css");

/// The chunk's function table.
pub(in crate::ui) struct ChallengesParts {
    /// Draws the page, which reads its address itself.
    pub page: fn() -> Html,
    /// The lesson of the first challenge that is not solved.
    pub next_lesson: fn() -> Option<&'static str>,
}

/// Filled by the chunk `challenges`.
pub(in crate::ui) static CHALLENGES_SLOT: Slot<ChallengesParts> = Slot::new();

/// The chunk.
pub(in crate::ui) static CHALLENGES: ChallengesParts = ChallengesParts {
    page: || {
        RESTING_BOARD_SLOT.fill(&RESTING_BOARD);
        html! { <><Sheet css={STYLE} /><Page /></> }
    },
    next_lesson: || Some(list::unsolved(&progress())?.lesson),
};

#[component]
fn Page() -> Html {
    use_other_tabs();
    let prefs = use_prefs();
    // A challenge rewrites its address as it is played, and solving it changes which one is next.
    let first = use_state(|| (site_url::asked(), progress()));
    let asked = address::parse(&first.0, &first.1);
    let (lesson, chunk) = match asked {
        Asked::Challenge(challenge, _) => (Some(challenge.lesson), None),
        Asked::Case(case) => (Some(case.lesson), Some(Chunk::OnCall)),
        _ => (None, None),
    };
    if let Some(placeholder) = use_chunks(&Vec::from_iter(lesson.map(Chunk::Lesson).into_iter().chain(chunk))) {
        return html! { <Shell class="page">{ placeholder }</Shell> };
    }
    let lang = prefs.lang();
    match (asked, lesson.and_then(chunks::opening)) {
        (Asked::Challenge(challenge, Links { run, dare }), Some(opening)) => {
            let links = Links { run: run.map(str::to_owned), dare: dare.map(str::to_owned) };
            html! { <Controller {challenge} {opening} {links} {prefs} /> }
        }
        (Asked::Case(case), Some(opening)) => {
            ON_CALL_SLOT.get().map(|draw| draw(case, opening, prefs)).unwrap_or_default()
        }
        (Asked::End, _) => last_page::page(lang),
        (Asked::Unknown(id), _) => {
            let warning = say!(
                lang,
                "There is no challenge “{id}”. The address may have been cut off. Choose one from the list.",
                "没有“{id}”这个挑战。地址可能被截断了。请从列表中选择。"
            );
            overview::page(Some(warning), lang)
        }
        _ => overview::page(None, lang),
    }
}
