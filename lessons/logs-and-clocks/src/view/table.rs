//! Draws the collector's log as a table: the entries that arrived last, in the order by which the log is sorted.
//!
//! - An entry's rank is its position in the sorted log, counted from one.
//! - Its `Standing` says whether its causes are listed before it.
//! - A backup holds the first `disk.cut[bank]` entries of each bank or, without a cut, the first `disk.line` entries of
//!   the sorted log. A divider in the table marks its end.

use super::super::words::{did, hybrid, sorted_by, time_of_day, vector};
use crate::protocol::{Backup, Disk, Entry, Event, Order, Standing, includes, sorted_since};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::scene::{Align, Area, Bar, Mark, Point, Subject, Tint};
use kit::session::{Backdrop, NodeView};
use kit::{count_as_u32, disk_row, join_with};

/// How many lines the stage shows: the last entries that came.
pub const SHOWN: usize = 7;
/// To save time, usually only this many of the newest entries are sorted.
const SORTED_MAX: usize = 512;
/// The height of a line. A unit is a pixel on a phone.
const LINE_HEIGHT: f64 = 19.0;
/// The whole table.
pub const AREA: Area = Area { at: Point { x: 195.0, y: 67.0 }, size: Point { x: 390.0, y: 134.0 } };
/// Where the columns begin: the stamp, the event, and the remark. Pins stand before the first.
const COLUMNS: [f64; 3] = [34.0, 142.0, 270.0];
// The frame around the table, and the slightly narrower boxes around lines.
const FRAME_LEFT: f64 = COLUMNS[0] - 6.0;
const FRAME_WIDTH: f64 = 358.0;
const BOX_LEFT: f64 = COLUMNS[0] - 4.0;
const BOX_WIDTH: f64 = 354.0;
// How far below the middle of a line its text's baseline and its pin are.
const BASELINE_DROP: f64 = 5.6;
const PIN_DROP: f64 = 2.0;
const ENTRY_PIN_X: f64 = 17.0;
const DIVIDER_PIN_X: f64 = 376.0;
/// The divider's least thickness. It grows when the lines are spread out.
const DIVIDER_THICKNESS: f64 = 2.0;
/// A vector of this many characters leaves no room for the word "vector".
const LONG_VECTOR: usize = 9;
/// The colours for errors, for what is as it should be, and for a comparison.
const WRONG: Tint = Tint(6);
const RIGHT: Tint = Tint(3);
const COMPARED: Tint = Tint(5);

/// The colour of a bank.
pub fn tint(bank: NodeId) -> Tint {
    const TINTS: [Tint; 6] = [Tint(1), Tint(3), Tint(7), Tint(2), Tint(4), Tint(5)];
    TINTS.get(bank.index()).copied().unwrap_or_default()
}

/// An entry's logical timestamp in this order: empty for wall-clock orders, and its `rank` for the order of arrival.
fn stamp(entry: &Entry, order: Order, rank: usize) -> String {
    match order {
        Order::Clock | Order::Causal => String::new(),
        Order::Lamport => entry.stamp.time.to_string(),
        Order::Hybrid => hybrid(entry.stamp.hybrid),
        Order::Vector => vector(&entry.stamp),
        Order::Arrival => rank.to_string(),
    }
}

fn event(entry: &Entry, lang: Lang) -> String {
    let (bank, did) = (entry.bank, did(entry.event, lang));
    format!("B{bank} {did}")
}

/// The last column: the result of a comparison, or else an ordering error.
fn remark(disk: &Disk, entry: &Entry, standing: Standing, lang: Lang) -> Option<(String, Tint)> {
    let compared = disk.compared.filter(|compared| compared.entries.iter().any(|id| entry.is(*id)));
    let (words, tint) = match compared {
        None => match standing {
            Standing::Sound => return None,
            Standing::Early => (lang.pick("before its cause", "早于原因"), WRONG),
            Standing::Orphan => (lang.pick("cause is missing", "缺少原因"), WRONG),
        },
        Some(compared) if !compared.is_ordered => (lang.pick("concurrent", "并发"), COMPARED),
        Some(compared) if entry.is(compared.entries[0]) => (lang.pick("happened before", "先行发生"), COMPARED),
        Some(_) => (lang.pick("happened after", "随后发生"), COMPARED),
    };
    Some((words.to_owned(), tint))
}

/// A summary of a backup's contents, for the line that marks its end.
fn backup_summary(backup: &Backup, lang: Lang) -> String {
    let banks = backup.banks.iter().sum::<i64>();
    let (on_the_way, sum) = (backup.on_the_way, backup.sum());
    let words = say!(
        lang,
        "backup above: {banks} + {on_the_way} on the way = {sum}",
        "以上条目的备份：{banks} + 在途 {on_the_way} = {sum}"
    );
    match backup.too_much() {
        0 => words,
        more => say!(lang, "{words}, not {}", "{words}，应为 {}", sum - more),
    }
}

/// The rows of the table, and the rank after which the backup ends. The entries in a cut are listed first.
fn sorted_rows(disk: &Disk, backs_up: bool) -> (Vec<(&Entry, Standing)>, usize) {
    let skipped = disk.log.len().saturating_sub(SORTED_MAX);
    let prefix_len = if backs_up && disk.cut.is_empty() { disk.line } else { 0 };
    let Some(prefix_positions) = disk.log.top(disk.order, prefix_len) else {
        // Only sorting the whole log can tell which entries are in the backup.
        return (sorted_since(&disk.log, disk.order, 0), prefix_len as usize);
    };
    let newest = sorted_since(&disk.log, disk.order, skipped).into_iter();
    let (mut rows, outside): (Vec<_>, Vec<_>) =
        newest.partition(|(entry, _)| includes(&disk.cut, (entry.bank, entry.number)));
    // Skipped entries rank before all rows. A backup is either a cut or a prefix, so one of these counts is zero.
    let rows_in_cut = rows.len();
    let rows_in_prefix = prefix_positions.iter().filter(|position| **position >= skipped).count();
    let backup_end = skipped + rows_in_cut + rows_in_prefix;
    rows.extend(outside);
    (rows, backup_end)
}

/// A line on the stage: an entry with its rank in the sorted log, or `None` for the end of the backup.
type Line<'a> = Option<(usize, &'a Entry, Standing)>;

/// The lines on the stage: the newest entries in sorted order, with the end of the backup inserted among them.
fn lines<'a>(disk: &Disk, sorted: &[(&'a Entry, Standing)], backup_end: Option<usize>) -> Vec<Line<'a>> {
    // The divider takes the room of an entry.
    let most = SHOWN - usize::from(backup_end.is_some());
    let newest: Vec<_> = disk.log.iter().rev().take(most).collect();
    let (mut lines, mut above) = (Vec::new(), 0);
    let first_rank = disk.log.len() - sorted.len() + 1;
    for (rank, (entry, standing)) in (first_rank..).zip(sorted) {
        if newest.contains(entry) {
            lines.push(Some((rank, *entry, *standing)));
            let is_in_backup = matches!(backup_end, Some(last_rank) if rank <= last_rank);
            above += usize::from(is_in_backup);
        }
    }
    if backup_end.is_some() {
        lines.insert(above, None);
    }
    lines
}

/// The distance between lines. A short log with a backup is spread out, so that the cut stands out.
fn pitch(lines: &[Line<'_>]) -> f64 {
    let spread = LINE_HEIGHT * f64::from(count_as_u32(SHOWN)) / f64::from(count_as_u32(lines.len()));
    let has_divider = lines.iter().any(Option::is_none);
    if has_divider { spread.clamp(LINE_HEIGHT, 2.0 * LINE_HEIGHT) } else { LINE_HEIGHT }
}

/// The middle of a line.
fn centre_y(lines: &[Line<'_>], row: usize) -> f64 {
    pitch(lines) * (f64::from(count_as_u32(row)) + 0.5)
}

/// Where a pin goes: left of an entry's line or, for `None`, right of the backup's, so that adjacent pins do not meet.
pub fn pin_position(disk: &Disk, backs_up: bool, entry: Option<(NodeId, u32)>) -> Option<Subject> {
    let (sorted, backup_end) = sorted_rows(disk, backs_up);
    let lines = lines(disk, &sorted, backs_up.then_some(backup_end));
    let row = lines.iter().position(|line| line.map(|(_, it, _)| (it.bank, it.number)) == entry)?;
    let x = if entry.is_some() { ENTRY_PIN_X } else { DIVIDER_PIN_X };
    let y = centre_y(&lines, row) + PIN_DROP;
    Some(Subject::Circle(Point { x, y }, 0.0))
}

/// The last column of an entry without a [`remark`]. If Lamport order lists the newest entry above an older, concurrent
/// one, it marks those entries. Otherwise it marks the latest receipt and its payment.
fn hint(disk: &Disk, entry: &Entry, lang: Lang) -> Option<(&'static str, Tint)> {
    let newest = disk.log.last().filter(|_| disk.compared.is_none())?;
    let is_concurrent_but_below = |older: &Entry| {
        disk.order == Order::Lamport && older.stamp.time > newest.stamp.time && older.stamp.is_concurrent(&newest.stamp)
    };
    if is_concurrent_but_below(entry) {
        return Some((lang.pick("older, concurrent", "较早，并发"), COMPARED));
    }
    if disk.log.iter().rev().take(SHOWN).any(is_concurrent_but_below) {
        return (entry == newest).then_some((lang.pick("newest", "最新"), COMPARED));
    }
    // Only the latest receipt and its payment are marked, so that the pair stands out.
    let (receipt, payment) = disk.log.iter().rev().take(SHOWN).find_map(|it| match it.event {
        Event::WasPaid { by, entry: number } => Some((it, (by, number))),
        Event::Checked | Event::Paid { .. } => None,
    })?;
    if entry.is(payment) {
        return Some((lang.pick("the cause", "原因"), COMPARED));
    }
    (entry == receipt).then_some((lang.pick("after its cause", "晚于原因"), RIGHT))
}

/// What an entry is sorted by.
fn sort_key_text(entry: &Entry, order: Order, rank: usize, lang: Lang) -> String {
    let stamp = stamp(entry, order, rank);
    match order {
        Order::Clock | Order::Causal => time_of_day(entry.clock_us),
        Order::Lamport => format!("Lamport {stamp}"),
        Order::Vector if stamp.len() < LONG_VECTOR => say!(lang, "vector {stamp}", "向量 {stamp}"),
        _ => stamp,
    }
}

/// The table, and the same in words for the State tab; with the backup where there is one.
pub fn backdrop(disk: &Disk, backup: Option<&Backup>, lang: Lang) -> Backdrop {
    let (sorted, backup_end) = sorted_rows(disk, backup.is_some());
    let [key_x, event_x, remark_x] = COLUMNS;
    let outline = |x, y, width, height, tint| {
        Mark::Bar(Bar { at: Point { x, y }, size: Point { x: width, y: height }, tint, filled: false })
    };
    // The frame shows where the log is while it is short.
    let frame = outline(FRAME_LEFT, AREA.at.y, FRAME_WIDTH, AREA.size.y, Tint::NEUTRAL);
    let mut marks = vec![frame];
    let lines = lines(disk, &sorted, backup.map(|_| backup_end));
    for (row, line) in lines.iter().enumerate() {
        let y = centre_y(&lines, row);
        let text = |x, text, tint| Mark::label((x, y + BASELINE_DROP), Align::Start, text, tint);
        let box_at = |y, height, tint| outline(BOX_LEFT, y, BOX_WIDTH, height, tint);
        if let Some((rank, entry, standing)) = *line {
            marks.push(text(key_x, sort_key_text(entry, disk.order, rank, lang), Tint::NEUTRAL));
            let (remark, hint) = (remark(disk, entry, standing, lang), hint(disk, entry, lang));
            // Older lines without a remark get no colour.
            let is_highlighted = remark.is_some() || hint.is_some() || disk.log.last() == Some(entry);
            marks.push(text(
                event_x,
                event(entry, lang),
                if is_highlighted { tint(entry.bank) } else { Tint::NEUTRAL },
            ));
            if let Some((words, tint)) = remark {
                marks.extend([box_at(y, LINE_HEIGHT - 1.0, tint), text(remark_x, words, tint)]);
            } else if let Some((words, tint)) = hint {
                marks.push(text(remark_x, words.to_owned(), tint));
            }
        } else if let Some(backup) = backup {
            let tint = if backup.too_much() == 0 { COMPARED } else { WRONG };
            let thickness = DIVIDER_THICKNESS + (pitch(&lines) - LINE_HEIGHT) / 4.0;
            let divider_y = y - pitch(&lines) / 2.0 + thickness / 2.0;
            let (at, size) = (Point { x: BOX_LEFT, y: divider_y }, Point { x: BOX_WIDTH, y: thickness });
            marks.push(Mark::Bar(Bar { at, size, tint, filled: true }));
            // A box around the entries in the backup, from just inside the frame down to the divider.
            marks.extend((row > 0).then(|| box_at(divider_y / 2.0 + 0.5, divider_y - 1.0, tint)));
            // The divider of an empty backup looks like the table's border, so its label describes what follows.
            let words = match backup_end {
                0 => say!(lang, "not in the backup yet:", "以下条目尚未计入备份："),
                _ => backup_summary(backup, lang),
            };
            marks.push(text(key_x, words, tint));
        }
    }
    Backdrop {
        marks: marks.into(),
        views: vec![state_view(disk, &sorted, backup.map(|it| backup_summary(it, lang)), lang)],
    }
}

/// The names of the rows in the State tab, which shows as many of the last entries.
const ROWS: [&str; 20] =
    ["1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13", "14", "15", "16", "17", "18", "19", "20"];

fn state_view(disk: &Disk, sorted: &[(&Entry, Standing)], backup: Option<String>, lang: Lang) -> NodeView {
    let hidden = sorted.len().saturating_sub(ROWS.len());
    let first_rank = disk.log.len() - sorted.len() + hidden + 1;
    let rows = (first_rank..).zip(&sorted[hidden..]).zip(ROWS);
    let rows = rows.map(|((rank, (entry, standing)), name)| {
        let remark = remark(disk, entry, *standing, lang).map(|(words, _)| words);
        let parts = [stamp(entry, disk.order, rank), time_of_day(entry.clock_us), event(entry, lang)];
        let parts = parts.into_iter().chain(remark);
        let value = join_with(parts.filter(|part| !part.is_empty()), " · ");
        disk_row(name, value)
    });
    NodeView {
        name: lang.pick("collected log", "汇总的日志").to_owned(),
        role: backup.unwrap_or_else(|| say!(lang, "by {}", "按{}排序", sorted_by(disk.order, lang))),
        rows: rows.collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::{Event, Stamp};

    /// The clock was set back before the last entry, which therefore sorts first.
    #[test]
    fn the_line_of_a_backup_is_in_its_place_in_a_long_log() {
        let entry = |number| Entry {
            bank: NodeId(0),
            number,
            event: Event::Checked,
            clock_us: (number % 600).into(),
            stamp: Stamp::zero(1),
        };
        let log = (1..=600).map(entry).collect();
        let mut disk = Disk { log, ..Disk::default() };
        let mut newest_above = |line, cut: &[u32]| {
            (disk.line, disk.cut) = (line, cut.to_vec());
            let (rows, backup_end) = sorted_rows(&disk, true);
            let above = rows[..backup_end - (600 - rows.len())].iter();
            let numbers = above.map(|(entry, _)| entry.number);
            numbers.filter(|number| *number > 597).collect::<Vec<_>>()
        };
        assert!(newest_above(0, &[]).is_empty());
        assert_eq!(newest_above(3, &[]), [600]);
        assert_eq!(newest_above(599, &[]), [600, 598]);
        assert_eq!(newest_above(3, &[598]), [598]);
    }
}
