//! The main picture: a horizontal time axis with true time in the middle. Each server has a row, with a dot for its
//! estimate, a box for its interval, and a tick for its last write's stamp. The interval is the range in which the
//! server believes true time to lie. A run with writes has two servers, and any other run has one.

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
const TITLE_Y: f64 = 14.0;
const AXIS_LABELS_Y: f64 = 136.0;
const ONLY_ROW_Y: f64 = 76.0;
const UPPER_ROW_Y: f64 = 54.0;
const LOWER_ROW_Y: f64 = 102.0;
const BOX_HEIGHT: f64 = 16.0;
const LINE_WIDTH: f64 = 1.0;
/// The height of the vertical line at true time.
const TRUE_TIME_HEIGHT: f64 = 100.0;
/// The room between a label and a line beside it.
const LABEL_GAP: f64 = 4.0;
// The styles of a bar.
const FILLED: bool = true;
const OUTLINED: bool = false;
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
    /// Its earliest and latest time; `None` until the server has synchronised.
    interval: Option<(i64, i64)>,
    /// Whether the interval misses true time.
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
            (false, _) => ONLY_ROW_Y,
            (true, true) => UPPER_ROW_Y,
            (true, false) => LOWER_ROW_Y,
        };
        Point { x: MIDDLE + REACH * ahead_ms as f64 / self.scale_ms as f64, y }
    }

    fn row(&self, id: NodeId) -> Option<&Row> {
        self.rows.iter().find(|row| row.id == id)
    }

    /// A pin on a server's dot. `earliest` and `latest` give pins on the ends of its box.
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
        let (above_box, beside_box, below_box) = (y - 14.0, y + 5.6, y + 26.0);
        // With two rows, the error is a heading at the left. With one, it is under the dot, clear of the middle line.
        let (heading_x, half_label, error_x_max) = (12.0, 42.0, 260.0);
        let (place, align) = if self.has_two_rows {
            ((heading_x, above_box), Align::Start)
        } else if row.error < 0 {
            let end_x = (x + half_label).min(MIDDLE - LABEL_GAP);
            ((end_x, below_box), Align::End)
        } else {
            let start_x = (x - half_label).clamp(MIDDLE + LABEL_GAP, error_x_max);
            ((start_x, below_box), Align::Start)
        };
        let words = format!("S{}{}", row.id.0, lang.pick(": ", "：")) + &error(row.error, lang);
        let mut labels = vec![Mark::label(place, align, words, tint)];
        let Some((from, to)) = row.interval.filter(|(from, to)| from < to) else { return labels };
        let [left, right] = [from, to].map(|it| self.at(row.id, it).x);
        // Beyond these limits, a label would leave the chart.
        let (ahead_x_max, left_min, right_max) = (322.0, 50.0, 330.0);
        if self.has_two_rows && to > 0 {
            let start_x = (right + LABEL_GAP).min(ahead_x_max);
            labels.push(Mark::label((start_x, above_box), Align::Start, format!("+{to} ms"), tint));
        } else if !self.has_two_rows && left > left_min && right < right_max {
            let gap = 21.0;
            labels.push(Mark::label((left - gap, beside_box), Align::End, say!(lang, "earliest", "最早"), tint));
            labels.push(Mark::label((right + gap, beside_box), Align::Start, say!(lang, "latest", "最晚"), tint));
        }
        labels
    }

    /// Adds the tick of a row's stamp, if it is on the axis. At or beyond an end of the interval, it gets a label.
    fn add_stamp(&self, row: &Row, lang: Lang, marks: &mut Vec<Mark>) {
        const TICK_WIDTH: f64 = 2.5;
        const NEAR_MS: i64 = 5;
        const LABEL_X: core::ops::Range<f64> = 55.0..340.0;
        let (Some((earliest, latest)), Some(stamp)) = (row.interval, row.stamp) else { return };
        if stamp.abs() > self.scale_ms {
            return;
        }
        let Point { x, y } = self.at(row.id, stamp);
        // A stamp that the interval has left behind is drawn smaller, to keep clear of the row's heading.
        let is_left_behind = stamp + NEAR_MS < earliest;
        let (height, label_gap, label_drop) = if is_left_behind { (10.0, LABEL_GAP, 7.0) } else { (24.0, 16.0, 12.0) };
        marks.push(bar(Point { x, y }, TICK_WIDTH, height, colour(row.id), FILLED));
        let (left, right) = (x - label_gap, x + label_gap);
        let (label_x, align) = if stamp >= latest && LABEL_X.contains(&right) {
            (right, Align::Start)
        } else if stamp <= earliest && LABEL_X.contains(&left) {
            (left, Align::End)
        } else {
            return;
        };
        marks.push(Mark::label((label_x, y + label_drop), align, say!(lang, "stamp", "时间戳"), colour(row.id)));
    }

    pub fn marks(&self, lang: Lang) -> Vec<Mark> {
        let (plain, scale) = (Tint::NEUTRAL, self.scale_ms);
        let mut marks = vec![
            bar(Point { x: MIDDLE - REACH, y: AXIS_Y }, 2.0 * REACH, LINE_WIDTH, plain, FILLED),
            Mark::label((MIDDLE, TITLE_Y), Align::Middle, say!(lang, "true time", "真实时间"), plain),
            Mark::label((MIDDLE - REACH, AXIS_LABELS_Y), Align::Start, format!("−{scale} ms"), plain),
            Mark::label((MIDDLE + REACH, AXIS_LABELS_Y), Align::End, format!("+{scale} ms"), plain),
        ];
        for row in &self.rows {
            let (at, tint) = (self.at(row.id, row.error), if row.is_outside { WRONG } else { colour(row.id) });
            if let Some((from, to)) = row.interval {
                let [from, to] = [from, to].map(|it| self.at(row.id, it));
                marks.push(bar(from, (to.x - from.x).max(LINE_WIDTH), BOX_HEIGHT, tint, OUTLINED));
            }
            marks.push(Mark::Dot { at, radius: 4.5, tint });
            marks.extend(self.labels(row, tint, lang));
            self.add_stamp(row, lang, &mut marks);
        }
        let true_time = Point { x: MIDDLE - LINE_WIDTH / 2.0, y: AXIS_Y - TRUE_TIME_HEIGHT / 2.0 };
        marks.push(bar(true_time, LINE_WIDTH, TRUE_TIME_HEIGHT, plain, FILLED));
        marks
    }
}

/// A rectangle. `at` is the middle of its left edge.
fn bar(at: Point, length: f64, height: f64, tint: Tint, filled: bool) -> Mark {
    Mark::Bar(Bar { at, size: Point { x: length, y: height }, tint, filled })
}
