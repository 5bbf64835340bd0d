//! Why an event happened: its causes, in order.

use crate::i18n::{Lang, fill};
use crate::session::EventRow;
use crate::strings::{PlayStrings, Strings};
use crate::ui::model::command::Command;
use crate::ui::widgets::icons::{Sign, icon};
use crate::ui::widgets::live_region::Live;
use kit::session::Consequence;
use yew::prelude::*;

/// Why an event happened: a few `reasons`, and folded below them the whole chain of `rows`, which ends with the event
/// itself. Each seeks to its moment.
pub(in crate::ui) fn reasons_card(
    lang: Lang,
    reasons: &[Consequence],
    rows: &[EventRow],
    on: &Callback<Command>,
) -> Html {
    let strings = Strings::of(lang);
    let reason = |told: &Consequence| {
        let at = told.at;
        html! {
            <li>
                <button type="button" class="btn btn--link" onclick={on.reform(move |_| Command::SeekTime(at))}>{ &told.sentence }</button>
                <span class="why__at">{ at.to_string() }</span>
            </li>
        }
    };
    // A repeated event, such as a timer that keeps expiring, is listed once.
    let folded = rows.chunk_by(|one, other| one.words == other.words);
    let rows = folded.filter_map(|same| {
        let row = same.last()?;
        let step = row.step + 1;
        Some(html! {
            <li key={row.id.0} class={event_class(row)}>
                <button type="button" class="btn btn--link"
                    onclick={on.reform(move |_| Command::SeekStep(step))}>
                    { &row.words }
                    if same.len() > 1 {
                        { fill(strings.more().why_times, &[&same.len().to_string()]) }
                    }
                </button>
                <span class="why__at">{ row.at.to_string() }</span>
            </li>
        })
    });
    html! {
        <section class="why" tabindex="-1" aria-labelledby="why-title">
            <header class="why__head">
                <h2 id="why-title">{ strings.more().why_title }</h2>
                <button type="button" class="btn btn--quiet btn--icon btn--small"
                    aria-label={strings.more().why_close} title={strings.more().why_close}
                    onclick={on.reform(|_| Command::HideCauses)}>
                    { icon(Sign::Close) }
                </button>
            </header>
            <Live text={Vec::from_iter(reasons.iter().map(|it| it.sentence.as_str())).join(" ")} />
            if !reasons.is_empty() { <ol class="why__reasons">{ for reasons.iter().map(reason) }</ol> }
            <details open={reasons.len() < 2}>
                <summary>{ PlayStrings::of(lang).all_causes }</summary>
                <p class="quiet">{ strings.more().why_note }</p>
                <ol class="why__chain">{ for rows }</ol>
            </details>
        </section>
    }
}

/// The class of a row by its kind.
pub fn event_class(row: &EventRow) -> &'static str {
    use crate::session::EventKind;
    match row.kind {
        EventKind::Fault => "event event--fault",
        EventKind::Note => "event event--note",
        EventKind::Message => "event event--message",
        EventKind::Timer => "event event--timer",
        EventKind::Client => "event event--client",
    }
}
