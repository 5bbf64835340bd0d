//! The table of logs: a row for each server, and a column for each index. Part of the chunk `actions`.
//!
//! Log indexes count from 1. A slider scrolls through logs that do not fit. A row may mark two indexes that a Raft
//! leader keeps for that server: the next entry to send (`nextIndex`), and the last known to be stored (`matchIndex`).

use crate::i18n::{Lang, fill};
use crate::strings::PlayStrings;
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::size::use_size;
use crate::ui::model::run::OpenedRun;
use kit::board::Staging;
use kit::scene::{LogCell, LogRow, Subject, Vital};
use kit::session::{LogReader, LogTable, LogWords};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub static STYLE: &str = include_str!("../../../static/logs.css");

/// The widths of a row's heading and of a column, at a font size of 14 pixels.
const HEADING_PX: f64 = 88.0;
const WIDE_COLUMN_PX: f64 = 118.0;
const NARROW_COLUMN_PX: f64 = 62.0;
/// A table narrower than this has narrow columns, which show a term as "3" instead of "term 3".
const WIDE_PX: f64 = 460.0;
/// The magnification in presenter mode.
const PRESENTER_SCALE: f64 = 1.3;

/// When the table is the main picture, a column's width is at least this fraction of the table's height.
const MAIN_COLUMN_RATIO: f64 = 0.26;
const MAIN_COLUMNS_MIN: u64 = 4;
const MAIN_COLUMNS_MAX: u64 = 6;
/// The fewest columns of any other table.
const COLUMNS_MIN: f64 = 3.0;
/// A first column beyond every log, which makes the table show the newest entries.
const FOLLOW_NEWEST: u64 = u64::MAX;

/// Where a table stands.
#[derive(Copy, Clone, PartialEq)]
pub enum Setting {
    /// Below the stage, or in a tab.
    Near,
    /// Below the stage, enlarged for presenter mode.
    Far,
    /// As the main picture, with the marks of `nextIndex` and of `matchIndex` or without.
    Main { next: bool, matched: bool },
}

/// A context that gives the State tab the table.
#[derive(Clone, PartialEq)]
pub struct StateLogs(pub Option<Html>);

#[derive(Properties, PartialEq)]
pub struct Props {
    pub run: OpenedRun,
    /// The stage of the same moment, for the names and the card's pins.
    pub staging: Rc<Staging>,
    /// Changes whenever the run has moved.
    pub revision: u32,
    pub setting: Setting,
    /// The width to fill, where that is known. Nothing can be measured while a page is printed.
    #[prop_or_default]
    pub width_px: Option<f64>,
}

#[component]
pub fn LogsPanel(props: &Props) -> Html {
    let (lang, frame) = (use_prefs().lang(), use_node_ref());
    let size = use_size(&frame);
    let width = props.width_px.unwrap_or(size.x) / if props.setting == Setting::Far { PRESENTER_SCALE } else { 1.0 };
    let reader = use_mut_ref(LogReader::default);
    let scrolled_start = use_state(|| None::<u64>);
    let (is_narrow, is_main) = (width < WIDE_PX, matches!(props.setting, Setting::Main { .. }));
    let column_px = if is_narrow { NARROW_COLUMN_PX } else { WIDE_COLUMN_PX };
    let column_count = if is_main {
        let main_column_px = (size.y * MAIN_COLUMN_RATIO).max(NARROW_COLUMN_PX);
        let fitting = (width - HEADING_PX) / main_column_px;
        (fitting as u64).clamp(MAIN_COLUMNS_MIN, MAIN_COLUMNS_MAX)
    } else {
        ((width - HEADING_PX) / column_px).max(COLUMNS_MIN) as u64
    };
    // Until the reader scrolls, show the entries that the story's card points at.
    let pinned_start = props.staging.card.as_ref().and_then(|card| card.first_column(column_count));
    let run = props.run.0.borrow();
    let table = reader.borrow_mut().read(&run, scrolled_start.or(pinned_start), column_count, lang);
    let Some((mut table, (words, _))) = table.zip(LogReader::about(&run)) else {
        return Html::default();
    };
    if let Setting::Main { next, matched } = props.setting {
        // Short logs get wider cells.
        if table.rows.iter().all(|row| row.last_index < MAIN_COLUMNS_MIN) {
            table.columns = 1..1 + MAIN_COLUMNS_MIN;
        }
        for row in &mut table.rows {
            row.next_index = row.next_index.filter(|_| next);
            row.match_index = row.match_index.filter(|_| matched);
        }
    }
    let strings = PlayStrings::of(lang);
    let drawing = Drawing { table: &table, words: &words, staging: &props.staging, lang };
    // The first column when the table is scrolled all the way to the right.
    let last_start = table.last_start;
    let scroll = move |event: InputEvent| {
        let first = event.target_unchecked_into::<HtmlInputElement>().value().parse().ok();
        // A slider at its end keeps following the newest entries as the logs grow.
        scrolled_start.set(first.map(|first| if first < last_start { first } else { FOLLOW_NEWEST }));
    };
    html! {
        <div class={classes!("logs", is_narrow.then_some("logs--narrow"), is_main.then_some("logs--main"))} data-role="logs" translate="no">
            <div ref={frame} class="logs__rows" role="group" aria-label={strings.logs} tabindex="0">
                <table>
                    <thead><tr>
                        <th scope="col">{ words.index.get(lang) }</th>
                        { for table.columns.clone().map(|index| html! { <th scope="col">{ index }</th> }) }
                    </tr></thead>
                    <tbody>{ for table.rows.iter().filter_map(|row| drawing.row(row)) }</tbody>
                </table>
            </div>
            <div class="logs__aside">
                { drawing.legend() }
                if last_start > 1 {
                    <input type="range" min="1" max={last_start.to_string()} value={table.columns.start.to_string()}
                        aria-label={strings.logs_from} title={strings.logs_from} oninput={scroll} />
                }
            </div>
        </div>
    }
}

/// The log entries that the card's sentences so far refer to, as (sentence number, node index, log index). Only the
/// first entry of each sentence carries the number.
fn pins(staging: &Staging) -> impl Iterator<Item = (Option<usize>, usize, u64)> {
    let shown_pins = staging.card.iter().flat_map(|card| &card.pins[..card.told()]);
    (1..).zip(shown_pins).flat_map(|(number, pin)| {
        let cells = match pin {
            Some(Subject::Cells(cells)) => &cells[..],
            _ => &[],
        };
        let numbered = cells.iter().enumerate();
        numbered.map(move |(nth, (node, index))| ((nth == 0).then_some(number), node.index(), *index))
    })
}

struct Drawing<'a> {
    table: &'a LogTable,
    words: &'a LogWords,
    staging: &'a Staging,
    lang: Lang,
}

impl Drawing<'_> {
    /// A server's row: its name, one wide cell for the indexes that its snapshot covers, and a cell for each
    /// later index.
    fn row(&self, row: &LogRow) -> Option<Html> {
        let (node, strings) = (self.staging.scene.nodes.get(row.node.index())?, PlayStrings::of(self.lang));
        let (columns, is_down) = (&self.table.columns, node.vital == Vital::Down);
        let marks = [("nextIndex", row.next_index), ("matchIndex", row.match_index)];
        let marks: String = marks.iter().filter_map(|(name, index)| Some(format!(" {name} {}", (*index)?))).collect();
        // A snapshot is given by the last entry that it covers.
        let snapshot = row.snapshot.as_ref().filter(|last| last.index >= columns.start);
        let after_snapshot = snapshot.map_or(columns.start, |last| columns.end.min(last.index + 1));
        let ends_before_columns = columns.start > 1 && row.last_index < columns.start;
        Some(html! {
            <tr>
                <th scope="row" class={is_down.then_some("logs__down")} title={marks.clone()}>
                    <b>{ &node.name }</b>{ " " }{ if is_down { strings.logs_down } else { row.role } }
                    <span class="unseen">{ marks }</span>
                </th>
                if let Some(last) = snapshot {
                    { self.table_cell(row, columns.start..after_snapshot, self.snapshot(last)) }
                }
                if ends_before_columns {
                    <td colspan={(columns.end - after_snapshot).to_string()}>{ fill(strings.logs_ends, &[&row.last_index.to_string()]) }</td>
                } else {
                    { for (after_snapshot..columns.end).map(|index| self.table_cell(row, index..index + 1, self.entries(row, index))) }
                }
            </tr>
        })
    }

    /// A cell that spans these indexes, with the leader's marks and the card's pins.
    fn table_cell(&self, row: &LogRow, indexes: core::ops::Range<u64>, content: Html) -> Html {
        let pins_here =
            || pins(self.staging).filter(|(_, node, index)| *node == row.node.index() && indexes.contains(index));
        // The last cell also marks a `nextIndex` that lies just beyond the table.
        let is_last = indexes.end == self.table.columns.end;
        let class = classes!(
            "logs__cell",
            row.next_index.filter(|next| indexes.contains(next)).map(|_| "logs__cell--next"),
            (is_last && row.next_index == Some(indexes.end)).then_some("logs__cell--before-next"),
            row.match_index.filter(|matched| indexes.contains(matched)).map(|_| "logs__cell--match"),
            pins_here().next().map(|_| "logs__cell--pinned")
        );
        html! {
            <td colspan={(indexes.end - indexes.start).to_string()}><div {class}>
                { for pins_here().filter_map(|(number, ..)| number).map(|number| html! { <span class="logs__pin" aria-hidden="true">{ number }</span> }) }
                { content }
            </div></td>
        }
    }

    /// The entry at an index, after the one that it has replaced.
    fn entries(&self, row: &LogRow, index: u64) -> Html {
        let mut lost = self.table.overwritten.iter();
        let old = lost.find(|(node, old)| (*node, old.index) == (row.node, index));
        html! {
            <>
                if let Some((_, old)) = old {
                    <del class={format!("logs__old tint-{}", old.tint.0)}>
                        <span class="unseen">{ format!("{}: {} {} ", PlayStrings::of(self.lang).logs_overwritten, self.words.term.get(self.lang), old.term) }</span>
                        { &old.value }
                    </del>
                }
                { row.cell(index).map(|cell| self.entry(cell)) }
            </>
        }
    }

    fn snapshot(&self, last: &LogCell) -> Html {
        html! {
            <span class={format!("logs__entry logs__entry--committed tint-{}", last.tint.0)}>
                <b>{ fill(PlayStrings::of(self.lang).logs_snapshot, &[&last.index.to_string()]) }</b>
                <span class="logs__noun">{ format!(" ({} {})", self.words.term.get(self.lang), last.term) }</span>
            </span>
        }
    }

    fn entry(&self, cell: &LogCell) -> Html {
        let class = classes!(
            "logs__entry",
            cell.is_committed.then_some("logs__entry--committed"),
            format!("tint-{}", cell.tint.0)
        );
        html! {
            <span {class}>
                if !cell.term.is_empty() { <span class="logs__term"><span class="logs__noun">{ self.words.term.get(self.lang) }{ " " }</span>{ &cell.term }{ " " }</span> }
                <b>{ &cell.value }</b>
                if cell.is_committed { <span class="unseen">{ " " }{ self.words.committed.get(self.lang) }</span> }
            </span>
        }
    }

    /// The legend is hidden from screen readers, because the cells have hidden text with the same information.
    fn legend(&self) -> Html {
        let (strings, rows) = (PlayStrings::of(self.lang), &self.table.rows);
        let has_terms = rows.iter().flat_map(|row| &row.cells).any(|cell| !cell.term.is_empty());
        let items = [
            (true, "committed", self.words.committed.get(self.lang)),
            (true, "stored", strings.logs_stored),
            (has_terms, "term", self.words.term.get(self.lang)),
            (rows.iter().any(|row| row.next_index.is_some()), "next", "nextIndex"),
            (rows.iter().any(|row| row.match_index.is_some()), "match", "matchIndex"),
            (!self.table.overwritten.is_empty(), "old", strings.logs_overwritten),
        ];
        let items = items.into_iter().filter(|(is_used, ..)| *is_used);
        html! {
            <ul class="logs__legend" aria-hidden="true">
                { for items.map(|(_, kind, words)| html! { <li data-kind={kind}>{ words }</li> }) }
            </ul>
        }
    }
}
