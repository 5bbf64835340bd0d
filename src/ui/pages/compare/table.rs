//! The table of what each run's clients got, and what that cost.

use crate::i18n::Lang;
use crate::lessons::longest_unserved;
use crate::session::{Session, SideBySide, Tally};
use crate::strings::LabStrings;
use yew::prelude::*;

/// A column's title, and its figure for a run, if the run has one.
type Column = (&'static str, fn(&Session, &Tally) -> Option<String>);

/// The results come first, since a phone shows only the first columns.
fn columns(lab: &'static LabStrings) -> [Column; 8] {
    [
        (lab.compare_served, |_, tally| Some(tally.served.to_string())),
        (lab.compare_failed, |_, tally| Some(tally.failed.to_string())),
        (lab.compare_fallbacks, |_, tally| Some(tally.fallbacks.to_string())),
        (lab.compare_pending, |_, tally| Some(tally.pending.to_string())),
        (lab.compare_unserved, |run, tally| longest_unserved(run, tally).map(|time| time.to_string())),
        (lab.compare_messages, |_, tally| Some(tally.messages.to_string())),
        (lab.compare_bytes, |_, tally| Some(tally.bytes.to_string())),
        (lab.compare_each, |_, tally| tally.bytes.checked_div(tally.served.into()).map(|bytes| bytes.to_string())),
    ]
}

/// A row for each run, with a button that opens it.
pub fn table(lang: Lang, runs: &SideBySide, names: &[String], on_open: &Callback<usize>) -> Html {
    let lab = LabStrings::of(lang);
    let columns = columns(lab);
    let heads = columns.iter().map(|(title, _)| html! { <th scope="col">{ *title }</th> });
    let row = |(index, ((run, tally), name)): (usize, ((&Session, &Tally), &String))| {
        let figures = columns.iter().map(|(_, figure)| figure(run, tally).unwrap_or_else(|| "–".to_owned()));
        let cells = figures.map(|figure| html! { <td>{ figure }</td> });
        html! {
            <tr>
                <th scope="row">{ name.clone() }</th>
                { for cells }
                <td><button type="button" class="btn" aria-label={format!("{}: {name}", lab.compare_open)}
                    onclick={on_open.reform(move |_: MouseEvent| index)}>{ lab.compare_open }</button></td>
            </tr>
        }
    };
    html! {
        <div class="beside__wide compare__table" tabindex="0" role="region" aria-label={lab.compare_numbers}>
            <table>
                <thead><tr><td></td>{ for heads }<td></td></tr></thead>
                <tbody>{ for runs.sides().zip(names).enumerate().map(row) }</tbody>
            </table>
        </div>
    }
}
