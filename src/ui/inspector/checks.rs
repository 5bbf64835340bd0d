//! The Checks tab: each property with its status, shown as an icon, a word and a colour.
//!
//! A verdict is `Witnessed` when the event that a property waits for has happened, and `Unclaimed` when the run has
//! broken an assumption, so that the property is no longer promised.

use crate::checks::{Kind, Mark, Verdict};
use crate::i18n::{Lang, fill};
use crate::session::PropertyView;
use crate::strings::Strings;
use crate::strings::values;
use crate::ui::model::command::Command;
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

/// Every property and its status, violated ones first.
pub fn checks_panel(lang: Lang, properties: &[PropertyView], on: &Callback<Command>) -> Html {
    let strings = Strings::of(lang);
    let is_violated = |property: &&PropertyView| matches!(property.verdict, Verdict::Violated(..));
    let (violated, others): (Vec<_>, Vec<_>) = properties.iter().partition(is_violated);
    let is_unclaimed = |property: &&PropertyView| matches!(property.verdict, Verdict::Unclaimed(..));
    let unclaimed = properties.iter().filter(is_unclaimed).count();
    let waiting = properties.iter().filter(|property| is_waiting(property)).count();
    let summary = match violated.len() {
        0 if unclaimed > 0 => fill(strings.more().checks_unclaimed, &[&unclaimed.to_string()]),
        0 if waiting > 0 => fill(strings.more().checks_waiting, &[&waiting.to_string()]),
        0 => strings.more().checks_all_hold.to_owned(),
        count => fill(strings.more().checks_violated, &[&count.to_string()]),
    };
    html! {
        <div class="checks">
            <p class="quiet" role="status">{ summary }</p>
            <ul>
                { for violated.into_iter().chain(others).map(|property| property_row(lang, property, on)) }
            </ul>
        </div>
    }
}

/// Whether an *eventually* property is not satisfied yet.
fn is_waiting(property: &PropertyView) -> bool {
    property.kind == Kind::Eventually && property.verdict == Verdict::Pending
}

fn property_row(lang: Lang, property: &PropertyView, on: &Callback<Command>) -> Html {
    let strings = Strings::of(lang);
    let (class, sign, status) = status_style(strings, property);
    let (kind, kind_note) = values::property_kind(strings.more(), property.kind);
    let evidence = match &property.verdict {
        Verdict::Violated(mark, text) | Verdict::Witnessed(mark, text) => Some((mark, text.get(lang).to_owned())),
        Verdict::Unclaimed(mark, why) => {
            let since = [&*mark.at.to_string(), why.get(lang)];
            Some((mark, fill(strings.more().check_since, &since)))
        }
        Verdict::Pending | Verdict::Holding => None,
    };
    html! {
        <li key={property.id} class={class} data-id={property.id}>
            <p class="check-row__light">{ icon(sign) }<span>{ status }</span></p>
            <div>
                <h2>{ property.name.get(lang) }<small title={kind_note}>{ kind }</small></h2>
                <p class="quiet">{ property.claim.get(lang) }</p>
                if let Some((mark, text)) = evidence {
                    <p>{ text }{ " " }{ seek_button(strings, *mark, on) }</p>
                }
            </div>
        </li>
    }
}

fn status_style(strings: &Strings, property: &PropertyView) -> (&'static str, Sign, &'static str) {
    match property.verdict {
        Verdict::Holding => ("check-row check-row--good", Sign::Holds, strings.more().check_holding),
        Verdict::Violated(..) => ("check-row check-row--bad", Sign::Violated, strings.more().check_violated),
        Verdict::Witnessed(..) => ("check-row check-row--good", Sign::Seen, strings.more().check_witnessed),
        Verdict::Unclaimed(..) => ("check-row", Sign::Minus, strings.more().check_unclaimed),
        Verdict::Pending if is_waiting(property) => ("check-row", Sign::Pending, strings.more().check_waiting),
        Verdict::Pending => ("check-row", Sign::Pending, strings.more().check_pending),
    }
}

/// The button that jumps to the moment of the observation. A mark's step is the number of completed steps, so it is
/// also the seek target.
fn seek_button(strings: &Strings, mark: Mark, on: &Callback<Command>) -> Html {
    let words = fill(strings.more().check_at, &[&mark.at.to_string(), &mark.step.to_string()]);
    html! {
        <button type="button" class="btn btn--link"
            onclick={on.reform(move |_| Command::SeekStep(mark.step))}>{ words }</button>
    }
}
