//! Draws the database in two columns, memory and disk. Each has pages above and log records below. An LSN is a log
//! record's sequence number, and a CLR is a record that undoes an update. The log tail is the part of the log that is
//! not yet on disk. The master pointer names the checkpoint record from which a recovery starts.

use super::{Landmark, NO_RADIUS, OUTLINED, PLAIN, Sketch, Status};
use crate::bank::{Sim, database, store};
use crate::protocol::{Database, Disk, Entry, Lsn, Page, Variant, page_of};
use crate::view::{CONTROL, MONEY, SAVED, UNDONE, accounts, last};
use crate::words::{entry, numbered};
use engine::i18n::Lang;
use kit::scene::{Align, Tint};

/// The left and the right edge of each column. Pins stand in the gap between them.
type Column = (i32, i32);
const MEMORY: Column = (4, 174);
const DISK: Column = (210, 396);
const FIRST_PAGE_Y: i32 = 42;
const PAGE_GAP: i32 = 41;
const PAGE_HEIGHT: i32 = 37;
/// The y of the headings of the pages, the logs and the cache.
const PAGES_Y: i32 = 12;
const LOG_Y: i32 = 156;
const CACHE_Y: i32 = 241;
/// The frames of the logs and the cache begin this far below their headings.
const HEADING_GAP: i32 = 9;
const LOG_HEIGHT: i32 = 142;
const TAIL_HEIGHT: i32 = 60;
const CACHE_HEIGHT: i32 = 57;
/// How many records of the log tail are shown, and the distance between lines there and in the cache.
const TAIL_SHOWN: usize = 3;
const LINE_GAP: i32 = 17;
/// How many records of the log on disk are shown, and the distance between them: each has room for a pin.
const RECORDS_SHOWN: usize = 5;
const RECORD_GAP: i32 = 26;
/// Where the pins of each column stand.
const MEMORY_PIN: i32 = MEMORY.1 + 12;
const DISK_PIN: i32 = DISK.0 - 8;
/// How far a pin stands below the middle of its row.
const PIN_DROP: i32 = 2;

/// A comment on a page, and the page's colour.
type Remark = (&'static str, Tint);

fn draw_frame(sketch: &mut Sketch, (left, right): Column, y: i32, height: i32, tint: Tint) {
    sketch.rect([left.midpoint(right), y, right - left, height], tint, OUTLINED);
}

/// Writes one text at the left edge of a column, and one at its right edge.
fn draw_row(sketch: &mut Sketch, column: Column, y: i32, [left, right]: [&str; 2], tint: Tint) {
    let (left_x, right_x) = (column.0 + 9, column.1 - 8);
    sketch.text(left_x, y, Align::Start, left, tint);
    if !right.is_empty() {
        sketch.text(right_x, y, Align::End, right, tint);
    }
}

/// Draws a page, and returns the y of its middle.
fn draw_page(sketch: &mut Sketch, column: Column, index: u8, page: &Page, remark: Remark) -> i32 {
    let (y, (words, tint)) = (FIRST_PAGE_Y + PAGE_GAP * i32::from(index), remark);
    let (values, lsn) = (accounts(index.into(), page), numbered("LSN", page.lsn));
    draw_frame(sketch, column, y, PAGE_HEIGHT, tint);
    if words.is_empty() {
        draw_row(sketch, column, y, [&values, &lsn], tint);
    } else {
        draw_row(sketch, column, y - LINE_GAP / 2, [&values, &lsn], tint);
        draw_row(sketch, column, y + LINE_GAP / 2, [words, ""], tint);
    }
    y
}

fn record_text((lsn, it): &(Lsn, Entry), lang: Lang) -> String {
    let what = match it {
        Entry::Update(it) | Entry::Clr(it, _) => {
            format!("A{} {}→{}", it.account + 1, it.before, it.after)
        }
        _ => entry(it, lang),
    };
    format!("{lsn}. {what}")
}

fn status(disk: &Disk, it: &Entry) -> Status {
    let commits = |txn| (disk.log.iter()).any(|it| matches!(it.1, Entry::Commit(committed, ..) if committed == txn));
    match it {
        Entry::Update(change) if commits(change.txn) => Status::Committed,
        Entry::Update(_) => Status::Uncommitted,
        Entry::Commit(..) => Status::Commit,
        Entry::Clr(..) => Status::Clr,
        _ => Status::Other,
    }
}

/// The status of the record that last changed a page.
fn last_change(disk: &Disk, page: &Page) -> Option<Status> {
    let found = disk.log.iter().find(|it| it.0 == page.lsn);
    found.map(|it| status(disk, &it.1))
}

pub fn draw(sketch: &mut Sketch, world: &Sim, lang: Lang) {
    let (disk, db) = (store(world), database(world));
    let titles = [lang.pick("Pages in memory", "内存中的数据页"), ""];
    draw_row(sketch, MEMORY, PAGES_Y, titles, CONTROL);
    if let Some(db) = db {
        draw_memory(sketch, db, disk, lang);
    } else {
        let words = lang.pick("erased by the crash", "已被崩溃清空");
        let (middle_x, middle_y, height) = (MEMORY.0.midpoint(MEMORY.1), 164, 280);
        draw_frame(sketch, MEMORY, middle_y, height, UNDONE);
        sketch.text(middle_x, middle_y, Align::Middle, words, UNDONE);
    }
    let logs_first = !world.protocol().variants.has(Variant::PageBeforeLog);
    let next_to_redo = db.and_then(|db| db.recovery.as_ref()).map(|work| work.next);
    // During and just after a recovery, the disk is grey, so that the work of redo and undo stands out.
    let has_finished_undo = db.is_some() && matches!(disk.log.last(), Some((_, Entry::End(_))));
    draw_disk_pages(sketch, disk, logs_first, next_to_redo.is_some() || has_finished_undo, lang);
    let titles = [lang.pick("Log on disk", "磁盘上的日志"), ""];
    draw_row(sketch, DISK, LOG_Y, titles, CONTROL);
    draw_frame(sketch, DISK, LOG_Y + HEADING_GAP + LOG_HEIGHT / 2, LOG_HEIGHT, PLAIN);
    for (row, record) in (1..).zip(last(&disk.log, RECORDS_SHOWN)) {
        let (lsn, logged) = record;
        let was_just_redone = next_to_redo == Some(*lsn + 1);
        let status = if was_just_redone { Status::Redo } else { status(disk, logged) };
        let (en, zh, tint) = match status {
            Status::Redo => ("redo", "重做", CONTROL),
            Status::Committed => ("committed", "已提交", SAVED),
            Status::Uncommitted => ("no commit", "未提交", MONEY),
            Status::Clr => ("undo: CLR", "撤销 CLR", UNDONE),
            Status::Commit => ("", "", SAVED),
            Status::Other if *lsn == disk.master => ("master", "主指针", CONTROL),
            Status::Other => ("", "", PLAIN),
        };
        let is_grey = match next_to_redo {
            Some(_) => !has_finished_undo && !matches!(status, Status::Redo | Status::Clr),
            None => has_finished_undo,
        };
        let (y, tint) = (LOG_Y + RECORD_GAP * row, if is_grey { PLAIN } else { tint });
        draw_row(sketch, DISK, y, [&record_text(record, lang), lang.pick(en, zh)], tint);
        sketch.landmark(Landmark::Record(status), DISK_PIN, y + PIN_DROP, NO_RADIUS);
    }
}

fn draw_memory(sketch: &mut Sketch, db: &Database, disk: &Disk, lang: Lang) {
    for (index, (it, saved)) in (0..).zip(db.buffer.iter().zip(&disk.pages)) {
        let (en, zh, tint) = match last_change(disk, it) {
            // Until something is logged, the top page carries a hint on the whole column.
            _ if index == 0 && db.tail.is_empty() && disk.log.is_empty() => {
                ("changes are made here", "修改只在内存中进行", PLAIN)
            }
            _ if it == saved => ("", "", PLAIN),
            Some(Status::Clr) => ("last change undone", "最近的修改已撤销", UNDONE),
            _ if db.recovery.is_some() => ("redone from the log", "已按日志重做", CONTROL),
            _ => ("newer than on disk", "比磁盘上的新", MONEY),
        };
        let y = draw_page(sketch, MEMORY, index, it, (lang.pick(en, zh), tint));
        sketch.landmark(Landmark::InMemory(index.into()), MEMORY_PIN, y + PIN_DROP, NO_RADIUS);
    }
    let tail_box = (LOG_Y, TAIL_HEIGHT, "Log tail in memory", "内存中的日志尾部");
    let has_cached_pages = db.cache.iter().any(Option::is_some);
    let cache_box = has_cached_pages.then_some((CACHE_Y, CACHE_HEIGHT, "OS cache", "操作系统缓存"));
    for (y, height, en, zh) in [tail_box].into_iter().chain(cache_box) {
        draw_row(sketch, MEMORY, y, [lang.pick(en, zh), ""], CONTROL);
        draw_frame(sketch, MEMORY, y + HEADING_GAP + height / 2, height, PLAIN);
    }
    let (tail_padding, cache_padding) = (4, 3);
    for (row, it) in (1..).zip(last(&db.tail, TAIL_SHOWN)) {
        let y = LOG_Y + tail_padding + LINE_GAP * row;
        draw_row(sketch, MEMORY, y, [&record_text(it, lang), ""], MONEY);
        sketch.landmark(Landmark::Tail, MEMORY_PIN, y + PIN_DROP, NO_RADIUS);
    }
    for (row, (index, it)) in (1..).zip(db.cache.iter().enumerate()) {
        if let Some(it) = it {
            let y = CACHE_Y + cache_padding + LINE_GAP * row;
            draw_row(sketch, MEMORY, y, [&accounts(index, it), ""], MONEY);
        }
    }
}

/// With `is_grey`, only a page that is ahead of the log keeps its colour.
fn draw_disk_pages(sketch: &mut Sketch, disk: &Disk, logs_first: bool, is_grey: bool, lang: Lang) {
    let titles = [lang.pick("Pages on disk", "磁盘上的数据页"), ""];
    draw_row(sketch, DISK, PAGES_Y, titles, CONTROL);
    for (index, it) in (0..).zip(&disk.pages) {
        // Whether the log has a later change to this page, with the wanted status.
        let lacks = |wanted| {
            disk.log_from(it.lsn + 1).iter().any(|(_, later)| {
                let (Entry::Update(change) | Entry::Clr(change, _)) = later else { return false };
                page_of(change.account) == usize::from(index) && status(disk, later) == wanted
            })
        };
        let (en, zh, tint) = match last_change(disk, it) {
            _ if it.lsn > disk.flushed() => ("change not in the log", "修改不在日志中", UNDONE),
            Some(Status::Uncommitted) if lacks(Status::Clr) => {
                ("old: undone in the log", "旧页：已在日志中撤销", PLAIN)
            }
            Some(Status::Uncommitted) if logs_first => ("uncommitted; logged first", "未提交，但已先写日志", MONEY),
            Some(Status::Uncommitted) => ("has an uncommitted change", "含有未提交的修改", MONEY),
            _ if lacks(Status::Committed) => ("lacks a committed change", "缺少已提交的修改", MONEY),
            // Until something is logged, the bottom page carries a hint on the whole column.
            _ if index == 2 && disk.log.is_empty() => ("only disk survives a crash", "崩溃后只有磁盘内容还在", PLAIN),
            _ => ("", "", PLAIN),
        };
        let tint = if is_grey && it.lsn <= disk.flushed() { PLAIN } else { tint };
        let y = draw_page(sketch, DISK, index, it, (lang.pick(en, zh), tint));
        sketch.landmark(Landmark::OnDisk(index.into()), DISK_PIN, y + PIN_DROP, NO_RADIUS);
    }
}
