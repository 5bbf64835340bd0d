//! Plays one trial, and counts from the very run that its link replays.

use super::judge::{self, Request};
use super::plan::{Clients, Plan};
use super::question::Count;
use super::table::{Place, Table};
use super::trouble::Trouble;
use super::units::both;
use crate::checks::Verdict;
use crate::i18n::{Text, say};
use crate::lessons::{Find, Opening, read_settings};
use crate::session::words::{self, NamesOf, ScriptText};
use crate::session::{Advance, Session};
use crate::sim::Micros;
use serde::{Deserialize, Serialize};

/// The steps that a cell's trials share equally. A limit for the whole table would make one row depend on another.
/// Default tables take under 200,000 in all, but a fast service gets thousands of requests during one long freeze.
const CELL_STEPS_MAX: u32 = 750_000;

/// One run of a cell.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Trial {
    /// Its number within the cell, from zero.
    pub number: u8,
    /// The lesson that was run.
    pub lesson: String,
    /// The run, as the value of `run=`.
    pub link: String,
    /// How many steps it took.
    pub steps: u32,
    /// What was counted.
    pub counted: Counted,
}

/// What was counted in a run.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Counted {
    /// What the clients got.
    Requests {
        /// Each request that was due in the plan's window, in order.
        each: Vec<Request>,
        /// The messages that were sent in that window.
        messages: u32,
        /// Those of them that went to the service, if the plan names one.
        calls: Option<u32>,
        /// How often a server stood for election although no leader had crashed, if the question counts that.
        elections: Option<u32>,
    },
    /// A ratio of keys.
    Keys(Ratio),
}

/// A fraction, kept whole so that it is the same natively and in a browser.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Ratio {
    pub part: u64,
    pub whole: u64,
}

impl Ratio {
    /// Its value.
    pub fn value(self) -> f64 {
        self.part as f64 / self.whole as f64
    }
}

/// Why a cell has no figures, as whole sentences.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Unmeasured(pub Text);

impl Table {
    /// Plays and counts one trial. `find` must know the question's lessons.
    ///
    /// # Errors
    /// If the run reaches a limit, or its figures could mislead.
    pub fn run(&self, place: Place, trial: u8, find: Find) -> Result<Trial, Unmeasured> {
        if let Some(objection) = (self.question.objection)(&self.numbers_at(place), &self.rows[place.row]) {
            return Err(Unmeasured(objection));
        }
        let plan = self.plan(place, trial);
        let opening = find(plan.lesson).expect("a question's lessons are fetched before it runs");
        self.run_plan(place, trial, &plan, opening, CELL_STEPS_MAX / u32::from(self.question.trials))
    }

    /// Plays and counts a plan for that trial.
    ///
    /// # Errors
    /// As [`Self::run`].
    pub fn run_plan(
        &self,
        place: Place,
        trial: u8,
        plan: &Plan,
        opening: &Opening,
        steps_max: u32,
    ) -> Result<Trial, Unmeasured> {
        let params = read_settings(opening.params, &plan.settings).map_err(|_| {
            Unmeasured(Text::new(
                "These numbers are too extreme to be simulated together.",
                "这些数值过于极端，无法放在一起模拟。",
            ))
        })?;
        let mut run = (opening.open)(params, self.case(place, trial).seed).expect("these settings were checked");
        play(&mut run, plan, steps_max)?;
        let link = run
            .link()
            .map_err(|_| Unmeasured(Text::new("The run is too long for a link.", "这次运行太长，无法放进链接。")))?;
        let counted = self.count(place, trial, &run)?;
        Ok(Trial { number: trial, lesson: plan.lesson.to_owned(), link, steps: run.status().step, counted })
    }

    /// Counts in a trial's run, which stands at its end.
    ///
    /// # Errors
    /// If the figures could mislead.
    pub fn count(&self, place: Place, trial: u8, run: &Session) -> Result<Counted, Unmeasured> {
        // A count of keys relies on no property. Modulo breaks one by moving them, which is what the count shows.
        if let Count::Keys(count) = self.question.count {
            return Ok(Counted::Keys(count(&self.case(place, trial), run)));
        }
        let properties = run.properties();
        if let Some(broken) = properties.iter().find(|property| matches!(property.verdict, Verdict::Violated(..))) {
            let Text { en, zh } = &broken.name;
            let reason = Text::made(format!("The run breaks “{en}”."), format!("这次运行违反了“{zh}”。"));
            return Err(Unmeasured(reason));
        }
        let counts_elections = matches!(self.question.count, Count::RequestsAndElections)
            && self.case(place, trial).incident != Trouble::LeaderCrash;
        judge::requests(run, &self.plan(place, trial), counts_elections)
    }
}

fn play(run: &mut Session, plan: &Plan, steps_max: u32) -> Result<(), Unmeasured> {
    let refused = |why: Text| {
        Unmeasured(both(|lang| say!(lang, "The script cannot be played: {}.", "脚本无法执行：{}。", why.get(lang))))
    };
    let script =
        words::parse(&plan.script_text(), &NamesOf(run)).map_err(|error| refused(both(|lang| error.words(lang))))?;
    let advance = |run: &mut Session, until: Micros| {
        let steps_left = steps_max.saturating_sub(run.status().step);
        if run.advance(until, steps_left) == Advance::Reached { Ok(()) } else { Err(too_long(plan)) }
    };
    run.set_questions(false);
    run.set_violation_stops(false);
    // One act at a time, since a whole script would be played without this limit of steps.
    for act in script.acts {
        advance(run, act.at)?;
        let single = ScriptText { acts: vec![act], ..ScriptText::default() };
        words::play(run, &single).map_err(|error| refused(both(|lang| error.words(lang))))?;
    }
    advance(run, plan.end())
}

fn too_long(plan: &Plan) -> Unmeasured {
    Unmeasured(match plan.clients {
        Clients::Automatic { .. } => Text::new(
            "A run would have too many requests to simulate. Try a shorter incident, or fewer attempts.",
            "一次运行的请求太多，模拟不完。请缩短事故的时间，或减少尝试次数。",
        ),
        _ => Text::new(
            "A run would take too many steps. That happens when some of the times are far shorter than others.",
            "一次运行的步数太多。有些时间比其他时间短得多时，就会这样。",
        ),
    })
}
