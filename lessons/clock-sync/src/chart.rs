//! The main picture: a horizontal time axis with true time in the middle. Each server has a row, with a dot for its
//! estimate, a box for its interval, and a tick for its last write's stamp.

use crate::clocks::{error_us, interval, is_outside, ms, server, true_us};
use crate::protocol::{ClockSync, S1};
use crate::words::{colour, error};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::scene::{Align, Area, Bar, Mark, Point, Subject, Tint};

/// A unit is a pixel on a phone.
pub const AREA: Area = Area { at: Point { x: 195.0, y: 70.0 }, size: Point { x: 390.0, y: 140.0 } };
/// The x of true time, how far the axis reaches to each side, and the axis's y.
const MIDDLE: f64 = 195.0;
const REACH: f64 = 165.0;
const AXIS_Y: f64 = 120.0;
/// The least time that the axis spans to each side. It is doubled until every row fits.
const ONE_ROW_SCALE_MS: i64 = 150;
const TWO_ROWS_SCALE_MS: i64 = 100;
/// The radius of the circle that a card draws round a place.
const PIN_RADIUS: f64 = 9.0;
const WRONG: Tint = Tint(6);

/// What is drawn of a running server, in milliseconds ahead of true time.
#[derive(Hash)]
pub struct Row {
    id: NodeId,
    error: i64,
    interval: Option<(i64, i64)>,
    is_outside: bool,
    stamp: Option<i64>,
}

#[derive(Hash)]
pub struct Chart {
    rows: Vec<Row>,
    scale_ms: i64,
    has_two_rows: bool,
}

impl Chart {
    pub fn new(world: &World<ClockSync>) -> Self {
        let ahead = |us| ms(us - true_us(world));
        let row = |id| {
            let stamp = server(world, id)?.write.and_then(|it| it.stamped).map(|(stamp, _)| ahead(stamp));
            let interval = interval(world, id).map(|it| (ahead(it.earliest_us), ahead(it.latest_us)));
            Some(Row { id, error: ms(error_us(world, id)), interval, is_outside: is_outside(world, id), stamp })
        };
        let rows: Vec<Row> = world.protocol().server_ids().filter_map(row).collect();
        let extent = |row: &Row| row.interval.map_or(row.error.abs(), |(from, to)| from.abs().max(to.abs()));
        let furthest = rows.iter().map(extent).max().unwrap_or(0);
        let mut scale_ms = if world.protocol().has_writes { TWO_ROWS_SCALE_MS } else { ONE_ROW_SCALE_MS };
        while scale_ms < furthest {
            scale_ms *= 2;
        }
        Self { rows, scale_ms, has_two_rows: world.protocol().has_writes }
    }

    fn at(&self, id: NodeId, ahead_ms: i64) -> Point {
        let y = match (self.has_two_rows, id == S1) {
            (false, _) => 76.0,
            (true, true) => 54.0,
            (true, false) => 102.0,
        };
        Point { x: MIDDLE + REACH * ahead_ms as f64 / self.scale_ms as f64, y }
    }

    fn row(&self, id: NodeId) -> Option<&Row> {
        self.rows.iter().find(|row| row.id == id)
    }

    pub fn estimate(&self, id: NodeId) -> Option<Subject> {
        Some(Subject::Circle(self.at(id, self.row(id)?.error), PIN_RADIUS))
    }

    pub fn earliest(&self, id: NodeId) -> Option<Subject> {
        Some(Subject::Circle(self.at(id, self.row(id)?.interval?.0), PIN_RADIUS))
    }

    pub fn latest(&self, id: NodeId) -> Option<Subject> {
        Some(Subject::Circle(self.at(id, self.row(id)?.interval?.1), PIN_RADIUS))
    }

    /// The labels of a row: its error, and the ends of its interval. With two rows, only the right end is labelled,
    /// with how far ahead of true time the next stamp would be.
    fn labels(&self, row: &Row, tint: Tint, lang: Lang) -> Vec<Mark> {
        let Point { x, y } = self.at(row.id, row.error);
        // With two rows, the error is a heading at the left. With one, it is near the dot, clear of the middle line.
        let (place, align) = match (self.has_two_rows, row.error < 0) {
            (true, _) => ((12.0, y - 14.0), Align::Start),
            (false, true) => (((x + 42.0).min(MIDDLE - 4.0), y + 26.0), Align::End),
            (false, false) => (((x - 42.0).clamp(MIDDLE + 4.0, 260.0), y + 26.0), Align::Start),
        };
        let words = format!("S{}{}", row.id.0, lang.pick(": ", "：")) + &error(row.error, lang);
        let mut labels = vec![Mark::label(place, align, words, tint)];
        let Some((from, to)) = row.interval.filter(|(from, to)| from < to) else { return labels };
        let [left, right] = [from, to].map(|it| self.at(row.id, it).x);
        if self.has_two_rows && to > 0 {
            labels.push(Mark::label(((right + 4.0).min(322.0), y - 14.0), Align::Start, format!("+{to} ms"), tint));
        } else if !self.has_two_rows && left > 50.0 && right < 330.0 {
            labels.push(Mark::label((left - 21.0, y + 5.6), Align::End, say!(lang, "earliest", "最早"), tint));
            labels.push(Mark::label((right + 21.0, y + 5.6), Align::Start, say!(lang, "latest", "最晚"), tint));
        }
        labels
    }

    pub fn marks(&self, lang: Lang) -> Vec<Mark> {
        let (plain, scale) = (Tint::NEUTRAL, self.scale_ms);
        let mut marks = vec![
            bar(Point { x: MIDDLE - REACH, y: AXIS_Y }, 2.0 * REACH, 1.0, plain, true),
            Mark::label((MIDDLE, 14.0), Align::Middle, say!(lang, "true time", "真实时间"), plain),
            Mark::label((MIDDLE - REACH, 136.0), Align::Start, format!("−{scale} ms"), plain),
            Mark::label((MIDDLE + REACH, 136.0), Align::End, format!("+{scale} ms"), plain),
        ];
        for row in &self.rows {
            let (at, tint) = (self.at(row.id, row.error), if row.is_outside { WRONG } else { colour(row.id) });
            if let Some((from, to)) = row.interval {
                let [from, to] = [from, to].map(|it| self.at(row.id, it));
                marks.push(bar(from, (to.x - from.x).max(1.0), 16.0, tint, false));
            }
            marks.push(Mark::Dot { at, radius: 4.5, tint });
            marks.extend(self.labels(row, tint, lang));
            if let Some(((from, to), ahead)) = row.interval.zip(row.stamp).filter(|(_, ahead)| ahead.abs() <= scale) {
                let Point { x, y } = self.at(row.id, ahead);
                // A stamp that the interval has left behind keeps clear of the row's heading.
                let (height, gap, down) = if ahead + 5 < from { (10.0, 4.0, 7.0) } else { (24.0, 16.0, 12.0) };
                marks.push(bar(Point { x, y }, 2.5, height, colour(row.id), true));
                // The stamp gets a label only at or beyond an end of the interval, and only if the label fits the
                // chart.
                let side = [(ahead >= to, x + gap, Align::Start), (ahead <= from, x - gap, Align::End)];
                if let Some((_, x, align)) =
                    side.into_iter().find(|(is_beyond, x, _)| *is_beyond && (55.0..340.0).contains(x))
                {
                    marks.push(Mark::label((x, y + down), align, say!(lang, "stamp", "时间戳"), colour(row.id)));
                }
            }
        }
        marks.push(bar(Point { x: MIDDLE - 0.5, y: 70.0 }, 1.0, 100.0, plain, true));
        marks
    }
}

fn bar(at: Point, length: f64, height: f64, tint: Tint, filled: bool) -> Mark {
    Mark::Bar(Bar { at, size: Point { x: length, y: height }, tint, filled })
}
