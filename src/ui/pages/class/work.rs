//! Reads the hand-ins and replays them. This runs in a web worker or, if there is none, between the page's frames.

use super::programs::{Halt, Programs};
use crate::homework::check::{Checked, Checker};
use crate::homework::code::Code;
use crate::homework::intake::{Columns, Intake, Pile, TaskName};
use crate::homework::quiz::AnswerSheet;
use crate::i18n::Lang;
use crate::lessons;
use crate::quizzes::fetch_score;
use crate::session::lesson_of;
use crate::ui::browser::chunks::{self, Chunk};
use crate::ui::browser::deferred::next_task;
use js_sys::Date;
use serde::{Deserialize, Serialize};
use std::mem::take;
use std::ops::Range;

/// A grading job. In its encoded form, the contents of the files follow it.
#[derive(Serialize, Deserialize)]
pub struct Order {
    /// Each file's name and length in bytes.
    pub files: Vec<(String, usize)>,
    /// The names of the files that the page could not read.
    pub unread: Vec<String>,
    pub tasks: Vec<TaskName>,
    /// The assignments that the course sets.
    pub assignments: Vec<String>,
    pub columns: Columns,
    /// The seeds on which programs are checked.
    pub seeds: Range<u64>,
    pub lang: String,
}

/// A progress report.
#[derive(Serialize, Deserialize)]
pub enum News {
    /// All files are read. It has what they held apart from the hand-ins, the number of hand-ins, and a message for
    /// each refused file.
    Read(Pile, usize, Vec<String>),
    /// The number of hand-ins replayed since the last report, and their results. While a program is being checked, the
    /// last value is how many runs it has passed.
    Checked(usize, Vec<Checked>, Option<u64>),
}

/// Where the work is done.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Host {
    /// What fails here is tried again in the page.
    Thread,
    Page,
}

impl Host {
    /// How long it grades between two pieces of news, in milliseconds. The page draws no frame meanwhile.
    const fn slice_ms(self) -> f64 {
        match self {
            Self::Thread => 200.0,
            Self::Page => 30.0,
        }
    }
}

pub async fn in_thread(order: Vec<u8>, post: crate::ui::lab::worker::Post) -> bool {
    let post = |news| postcard::to_vec(&news).map(post).is_ok();
    grade(&order, Host::Thread, &post).await
}

/// Grades an encoded [`Order`], and stops early once `post` returns false. Returns false if the order cannot be
/// decoded, or something that it needs fails to load.
pub async fn grade(order: &[u8], host: Host, post: &dyn Fn(News) -> bool) -> bool {
    let Ok((order, mut bytes)) = postcard::take_from_bytes::<Order>(order) else {
        return false;
    };
    let lang = Lang::from_tag(&order.lang).unwrap_or_default();
    let mut intake = Intake::new(&order.tasks, lang).with_assignments(&order.assignments).with_columns(order.columns);
    order.unread.iter().for_each(|name| intake.add_refused(name));
    let mut refused = Vec::new();
    for (name, length) in &order.files {
        let contents = bytes.split_off(..*length).unwrap_or_default();
        refused.extend(intake.add(name, contents).err());
    }
    let mut pile = intake.finish();
    let hand_ins = take(&mut pile.hand_ins);
    post(News::Read(pile, hand_ins.len(), refused));
    let checker = Checker::new(chunks::entry, &lessons::stored_links(), lang);
    let mut programs = Programs::new(order.seeds, lang);
    let every_ms = host.slice_ms();
    let mut reporter = Reporter { post, every_ms, due_ms: Date::now() + every_ms, count: 0, checked: Vec::new() };
    for hand_in in &hand_ins {
        let link = &hand_in.row.cells[2];
        let lesson = lesson_of(link).ok();
        if let Some(lesson) = lesson.and_then(|lesson| chunks::known_id(&lesson))
            && Chunk::Whole(lesson).fetch().await.is_err()
        {
            return false;
        }
        if let Some(code) = Code::of(hand_in, lang) {
            let on_run = async |runs| reporter.report_if_due(Some(runs)).await;
            match programs.check(hand_in, &code, on_run).await {
                Ok(checked) => reporter.checked.push(checked),
                Err(Halt::Cancelled) => return true,
                Err(Halt::NoPython(_)) if host == Host::Thread => return false,
                Err(Halt::NoPython(row)) => reporter.checked.push(*row),
            }
        } else if let Some(sheet) = AnswerSheet::handed_in(hand_in) {
            let Ok(score) = fetch_score(&sheet).await else { return false };
            reporter.checked.push(sheet.checked(hand_in, score, lang));
        } else {
            reporter.checked.extend(checker.check(hand_in));
        }
        reporter.count += 1;
        if !reporter.report_if_due(None).await {
            return true;
        }
    }
    reporter.report(None);
    true
}

/// Collects results, and posts them at intervals.
struct Reporter<'a> {
    post: &'a dyn Fn(News) -> bool,
    every_ms: f64,
    due_ms: f64,
    count: usize,
    checked: Vec<Checked>,
}

impl Reporter<'_> {
    fn report(&mut self, runs: Option<u64>) -> bool {
        (self.post)(News::Checked(take(&mut self.count), take(&mut self.checked), runs))
    }

    /// Posts news and lets a frame pass, if that is due. False once no more news is wanted.
    async fn report_if_due(&mut self, runs: Option<u64>) -> bool {
        if Date::now() < self.due_ms {
            return true;
        }
        let is_wanted = self.report(runs);
        next_task().await;
        self.due_ms = Date::now() + self.every_ms;
        is_wanted
    }
}
