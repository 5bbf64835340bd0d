//! The strip under the stage: the destination of each user's latest visit, over time.

use super::parts::results;
use super::view::{FAILED, SITES};
use crate::protocol::{Dns, Outcome};
use engine::i18n::Lang;
use engine::sim::{Micros, World};
use kit::join_with;
use kit::scene::{Chart, ChartLine, ChartPlot, Stroke};
use kit::session::{Past, Sample, Sampling};

// The columns of a sample. A site's column is `site as usize`.
const SENT_TO_A: usize = 0;
const SENT_TO_B: usize = 1;
pub const WITHOUT_PAGE: usize = 2;

/// One sample per second.
pub const SAMPLING: Sampling<Dns> = Sampling { every: Micros::from_s(1), read };
const WINDOW: Micros = Micros::from_s(90);
/// The height of a line that counts all users. A line at the very top would be clipped.
const HEIGHT: f64 = 0.9;

/// Counts the users sent to A, the users sent to B, and the users without a page.
fn read(world: &World<Dns>) -> Sample {
    let mut counts = [0; 3];
    for outcome in results(world).flatten() {
        if let Outcome::Served(site) | Outcome::TimedOut(site) = outcome {
            counts[site as usize] += 1;
        }
        counts[WITHOUT_PAGE] += u32::from(!matches!(outcome, Outcome::Served(_)));
    }
    counts
}

/// The strip for this number of users.
pub fn chart(users: u16, past: &Past<'_>, lang: Lang) -> Chart {
    let line = |column: usize, label, tint, stroke| ChartLine {
        label,
        value: past.here()[column].to_string(),
        tint,
        stroke,
        points: past.points(WINDOW.min(past.now), &|at| f64::from(past.at(at)[column]) / f64::from(users) * HEIGHT),
    };
    let lines = vec![
        line(WITHOUT_PAGE, lang.pick("failed", "失败"), FAILED, Stroke::Filled),
        line(SENT_TO_B, lang.pick("sent to B", "前往 B"), SITES[SENT_TO_B], Stroke::Plain),
        line(SENT_TO_A, lang.pick("sent to A", "前往 A"), SITES[SENT_TO_A], Stroke::Plain),
    ];
    let count = |line: &ChartLine| (line.label, line.value.clone());
    let table: Vec<_> = lines.iter().rev().map(count).collect();
    let colon = lang.pick(": ", "：");
    let counts = table.iter().map(|(label, n)| [*label, n].join(colon));
    Chart {
        title: lang.pick("users, by latest visit", "用户最近一次访问").to_owned(),
        words: join_with(counts, lang.pick(", ", "，")),
        table,
        plot: ChartPlot::Lines(lines),
    }
}
