//! The client history in the Checks tab: a bar for each request, from invocation to outcome, arranged by client and
//! time with the faults in the background, plus the same data as a table.
//!
//! Each client has a horizontal *lane*. Time runs from the first request shown, on the left, to the present.

use crate::i18n::{Lang, fill};
use crate::session::{FaultSpan, Operation, Outcome};
use crate::sim::Micros;
use crate::strings::{DiagramStrings, Strings};
use crate::ui::model::command::Command;
use crate::ui::stage::px;
use yew::prelude::*;

/// Only this many of the latest requests are shown: more bars would be indistinguishable.
pub const OPERATIONS_MAX: usize = 40;

/// The maximum number of past faults drawn behind them.
pub const FAULTS_MAX: usize = 100;

/// The width of the diagram and the height of a lane, in SVG units.
const WIDTH: f64 = 340.0;
const LANE: f64 = 22.0;
/// Where time begins, beside the clients' names.
const LEFT: f64 = 40.0;
/// Room below the lanes for the times.
const FOOT: f64 = 18.0;
/// From a lane's top to the baseline of its client's name.
const NAME_BASELINE: f64 = 15.0;
/// From the baseline of the times to the diagram's bottom.
const TIME_MARGIN: f64 = 3.0;
/// The space above and below a bar in its lane.
const BAR_MARGIN: f64 = 4.0;
const BAR_WIDTH_MIN: f64 = 3.0;
const FAULT_WIDTH_MIN: f64 = 1.5;

/// The client requests and their outcomes up to `now`, and the faults in that period.
pub fn history(
    lang: Lang,
    (operations, faults): &(Vec<Operation>, Vec<FaultSpan>),
    now: Micros,
    on: &Callback<Command>,
) -> Html {
    let Some(first) = operations.first() else {
        return html! {};
    };
    // Each client is represented by its first operation, which has its id and name.
    let mut clients: Vec<&Operation> = Vec::new();
    for operation in operations {
        if clients.iter().all(|known| known.client != operation.client) {
            clients.push(operation);
        }
    }
    let view = View { from: first.invoked.at, until: now, height: LANE * clients.len() as f64, on };
    let lanes = clients.iter().zip(0u16..).map(|(client, lane)| {
        let y = LANE * f64::from(lane);
        let own = operations.iter().filter(|o| o.client == client.client);
        html! {
            <g key={client.client.0}>
                <text x="0" y={px(y + NAME_BASELINE)}>{ &client.name }</text>
                { for own.map(|operation| view.bar(operation, y)) }
            </g>
        }
    });
    let height = view.height + FOOT;
    html! {
        <section class="history">
            <h2>{ DiagramStrings::of(lang).history_title }</h2>
            <p class="quiet">{ DiagramStrings::of(lang).history_note }</p>
            <svg class="history__svg" viewBox={format!("0 0 {} {}", px(WIDTH), px(height))} role="img"
                aria-label={DiagramStrings::of(lang).history_name}>
                { for faults.iter().filter_map(|fault| view.fault(fault)) }
                { for lanes }
                <text x={px(LEFT)} y={px(height - TIME_MARGIN)}>{ view.from.to_string() }</text>
                <text class="history__now" x={px(WIDTH)} y={px(height - TIME_MARGIN)}>
                    { now.to_string() }
                </text>
            </svg>
            <details>
                <summary>{ fill(DiagramStrings::of(lang).history_table, &[&operations.len().to_string()]) }</summary>
                { table(lang, operations, on) }
            </details>
        </section>
    }
}

/// Draws bars and faults on the time axis from `from` to `until`.
struct View<'a> {
    from: Micros,
    until: Micros,
    height: f64,
    on: &'a Callback<Command>,
}

impl View<'_> {
    fn x(&self, at: Micros) -> f64 {
        let span = (self.until - self.from).0.max(1) as f64;
        LEFT + (WIDTH - LEFT) * (at - self.from).0 as f64 / span
    }

    fn bar(&self, operation: &Operation, y: f64) -> Html {
        let class = match operation.outcome {
            Outcome::Answered(_) => "op",
            Outcome::Unknown => "op op--unknown",
            Outcome::Pending => "op op--pending",
        };
        let (x, end) = (self.x(operation.invoked.at), operation.ended);
        // A pending request runs past the edge, so that it shows no end.
        let until = end.map_or(WIDTH + LANE, |end| self.x(end.at));
        let id = end.unwrap_or(operation.invoked).record;
        html! {
            <rect key={operation.invoked.record.0} {class} x={px(x)} y={px(y + BAR_MARGIN)} rx="3"
                width={px((until - x).max(BAR_WIDTH_MIN))} height={px(LANE - 2.0 * BAR_MARGIN)}
                onclick={self.on.reform(move |_| Command::ShowCauses(id))} />
        }
    }

    /// A band as long as the fault lasted, if that was in the time that is shown.
    fn fault(&self, fault: &FaultSpan) -> Option<Html> {
        let until = fault.until.unwrap_or(self.until);
        if until < self.from {
            return None;
        }
        let x = self.x(fault.at.max(self.from));
        // An instantaneous fault is drawn as a line; one at the current moment sits at the edge.
        let width = (self.x(until) - x).max(FAULT_WIDTH_MIN);
        let x = x.min(WIDTH - width);
        Some(html! {
            <rect key={format!("f{}", fault.record.0)} class="history__fault" x={px(x)} y="0"
                width={px(width)} height={px(self.height)}><title>{ &fault.words }</title></rect>
        })
    }
}

fn table(lang: Lang, operations: &[Operation], on: &Callback<Command>) -> Html {
    let strings = Strings::of(lang);
    let row = |operation: &Operation| {
        // `SeekStep` takes a count of completed steps, so add one to include the request's own.
        let (step, at) = (operation.invoked.step + 1, operation.invoked.at.to_string());
        let id = operation.ended.unwrap_or(operation.invoked).record;
        let outcome = match &operation.outcome {
            Outcome::Answered(words) => words,
            Outcome::Unknown => DiagramStrings::of(lang).outcome_unknown,
            Outcome::Pending => DiagramStrings::of(lang).outcome_pending,
        };
        html! {
            <tr key={operation.invoked.record.0}>
                <td>
                    <button type="button" class="btn btn--link" title={fill(strings.more().go_there, &[&at])}
                        onclick={on.reform(move |_| Command::SeekStep(step))}>{ &at }</button>
                </td>
                <td>{ &operation.name }</td>
                <td>
                    <button type="button" class="btn btn--link"
                        onclick={on.reform(move |_| Command::ShowCauses(id))}>{ &operation.request }</button>
                </td>
                <td>
                    { outcome }
                    if let Some(end) = operation.ended { <br />{ end.at.to_string() } }
                </td>
            </tr>
        }
    };
    let heads = [
        strings.more().column_time,
        strings.more().kind_client,
        DiagramStrings::of(lang).column_request,
        DiagramStrings::of(lang).column_outcome,
    ];
    html! {
        <div class="scroll" tabindex="0" role="group" aria-label={DiagramStrings::of(lang).history_title}>
            <table class="events__table">
                <thead><tr>{ for heads.map(|head| html! { <th scope="col">{ head }</th> }) }</tr></thead>
                <tbody>{ for operations.iter().rev().map(row) }</tbody>
            </table>
        </div>
    }
}
