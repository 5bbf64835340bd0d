//! Lays out every story and every task's solution for a phone of 390 by 844. No text may be cut off, no message may
//! pass through a node, and the table of nodes must show the results.

use super::drive::{open, walk};
use super::stage::{PHONE_STAGE, staging, write_shots};
use super::story::tracks;
use crate::Tested;
use engine::i18n::Lang;
use engine::sim::{Micros, NodeId};
use kit::board::{Board, Font, Layout, Showing, Staging};
use kit::entry::{SEED, TaskScripts};
use kit::scene::{Fact, Piece, Point};
use kit::session::words::{NamesOf, parse, play};
use kit::session::{NodeRow, Params, Session, TableView, asked_rule};
use std::collections::BTreeSet;

/// The stage during a task, with plates and with discs.
const TASK_STAGE: Point = Point { x: 390.0, y: 392.0 };
const DISCS_STAGE: Point = Point { x: 390.0, y: 200.0 };

// The table's sizes, as `static/foot.css` sets them. Lengths are in pixels.
const FONT_SIZE: f64 = 13.0;
/// The width of a row, without the node's name.
const ROW_WIDTH: f64 = 340.0;
const LOG_COLUMN_WIDTH: f64 = 209.0;
const CELL_PADDING: f64 = 4.0;
const CHIP_PADDING: f64 = 11.0;
const ENTRY_PADDING: f64 = 4.0;
const PIECE_GAP: f64 = 3.0;
const FACT_GAP: f64 = 8.0;
/// How many lines fit below the headings.
const LINES_MAX: usize = 8;
/// How many of them are left for the main nodes if the table scrolls.
const BODY_LINES_MIN: usize = 3;

fn value_width(fact: &Fact) -> f64 {
    let font = Font::bold(FONT_SIZE);
    let width = |piece: &Piece| match piece {
        Piece::Words(text) | Piece::Good(text) | Piece::Bad(text) => font.width(text) + PIECE_GAP,
        Piece::Chip(text, _) => font.width(text) + CHIP_PADDING + PIECE_GAP,
        Piece::Cells(cells, _) => cells.iter().map(|cell| font.width(&cell.label) + ENTRY_PADDING + PIECE_GAP).sum(),
        Piece::Dots(dots) => dots.len() as f64 * (font.width("●") + PIECE_GAP),
        _ => 0.0,
    };
    fact.value.iter().map(width).sum::<f64>() - PIECE_GAP
}

/// The width of a fact in a row without columns, where it has its label.
fn labelled_width(fact: &Fact) -> f64 {
    Font::plain(FONT_SIZE).width(&format!("{} ", fact.label)) + value_width(fact) + FACT_GAP
}

/// How many lines a row takes. One without columns wraps between its facts.
fn line_count(row: &NodeRow) -> usize {
    let (mut lines, mut filled) = (1, 0.0);
    for width in row.facts.iter().filter(|_| !row.has_columns).map(labelled_width) {
        if filled + width > ROW_WIDTH - CELL_PADDING {
            (lines, filled) = (lines + 1, 0.0);
        }
        filled += width;
    }
    lines
}

/// Describes each value that is too wide for its cell, and says so if rows with results are out of sight.
fn table_flaws(table: &TableView) -> Vec<String> {
    let log_count = table.headings.iter().filter(|(_, is_log)| *is_log).count();
    let column_width = (ROW_WIDTH - LOG_COLUMN_WIDTH * log_count as f64) / (table.headings.len() - log_count) as f64;
    let mut flaws = Vec::new();
    for row in &table.rows {
        for (column, fact) in row.facts.iter().enumerate() {
            let fits = match row.has_columns {
                // A log's column shows only as many entries as it has room for.
                true => table.headings[column].1 || value_width(fact) <= column_width - CELL_PADDING,
                false => labelled_width(fact) <= ROW_WIDTH - CELL_PADDING,
            };
            flaws.extend((!fits).then(|| format!("the table cuts off {:?}", fact.value)));
        }
    }
    let (body, foot) = table.body_and_foot();
    let [body_lines, foot_lines] = [body, foot].map(|rows| rows.iter().map(line_count).sum::<usize>());
    if foot_lines + body_lines.min(BODY_LINES_MIN) > LINES_MAX {
        flaws.push(format!("the table has no room for the {foot_lines} lines of its foot"));
    }
    flaws
}

/// Describes each path that a message has taken since the time `since`, and that leads through another node.
fn crossings(run: &Session, staging: &Staging, layout: &Layout, since: Micros) -> Vec<String> {
    let name = |id: NodeId| &staging.scene.nodes[id.index()].name;
    let arrows = run.space_time(since, run.status().now, usize::MAX).arrows;
    let paths = BTreeSet::from_iter(arrows.iter().map(|arrow| (arrow.from, arrow.to)));
    let describe = |(from, to): (NodeId, NodeId)| {
        let crossed = layout.crossed_node(from, to)?;
        Some(format!("a message from {} to {} passes through {}", name(from), name(to), name(crossed)))
    };
    paths.into_iter().filter_map(describe).collect()
}

/// The text of the cards is checked in `stage.rs`, on every screen.
fn story_flaws(entry: &Tested, params: &Params) -> Vec<String> {
    let (mut flaws, mut last_card_at) = (Vec::new(), Micros::ZERO);
    walk(entry.about.id, &mut open(entry, params, SEED), |run| {
        let story = run.story();
        let Some(card) = story.iter().rposition(|step| step.reached.is_some()) else { return };
        let (staging, mut layout) = (staging(entry, run, Some(card), Lang::En), Layout::default());
        layout.update(&staging, PHONE_STAGE);
        let found = crossings(run, &staging, &layout, last_card_at);
        flaws.extend(found.iter().map(|flaw| format!("card {}: {flaw}", story[card].id)));
        last_card_at = run.status().now;
    });
    flaws
}

/// The flaws of the stage at the step that solves a task, where the page stops the run.
fn task_flaws(entry: &Tested, task: &TaskScripts, shots: &mut String) -> Vec<String> {
    let params = Params::defaults(entry.params).with_each(entry.params, task.params).expect("they are the lesson's");
    let mut run = open(entry, &params, SEED);
    run.set_questions(false);
    let script = parse(task.solution, &NamesOf(&run)).expect("the solution is well formed");
    play(&mut run, &script).expect("the solution can be played");
    let solved_at = run.tasks().iter().find(|view| view.id == task.id).and_then(|view| view.solved);
    run.seek(solved_at.expect("the solution solves the task"));
    let mut flaws = Vec::new();
    for lang in Lang::ALL {
        let mut staging = Staging { has_list: true, ..run.staging(Micros::ZERO, None, lang) };
        let (table, mut layout) = (TableView::read(&run, &mut staging, lang), Layout::default());
        layout.update(&staging, if table.is_some() { DISCS_STAGE } else { TASK_STAGE });
        let showing = Showing { now: run.status().now, resting: true, lang, name_of: &|_| None };
        let board = Board::new(staging.clone(), &layout, showing);
        *shots += &format!("<figure data-task=\"{}\">{}</figure>", task.id, board.still(showing.now));
        let found = [
            board.flaws(),
            table.iter().flat_map(table_flaws).collect(),
            crossings(&run, &staging, &layout, Micros::ZERO),
        ];
        flaws.extend(found.concat().iter().map(|flaw| format!("task {}: {flaw}", task.id)));
    }
    flaws
}

pub fn stories_and_solved_tasks_fit_a_phone(entry: &Tested) {
    let mut flaws = BTreeSet::from_iter(tracks(entry).iter().flat_map(|params| story_flaws(entry, params)));
    let mut shots = String::new();
    // A rule is built on a page of its own.
    for task in (entry.task_scripts)().iter().filter(|task| asked_rule(task.id).is_none()) {
        flaws.extend(task_flaws(entry, task, &mut shots));
    }
    write_shots(&format!("{}.tasks", entry.about.id), &shots);
    assert!(flaws.is_empty(), "{}:\n{}", entry.about.id, Vec::from_iter(flaws).join("\n"));
}
