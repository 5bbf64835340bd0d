//! Grading: a submission's run is replayed to determine whether it solves its task.

use crate::briefs;
use crate::hand_in::Row;
use engine::i18n::{Lang, say};
use engine::sim::{Input, digest_hex};
use kit::entry::Entry;
use kit::session::words::{Limit, NamesOf, describe, hint, link_value, link_words};
use kit::session::{Session, TaskView, asked_rule, lesson_of};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The columns of the result, as [`Grade::cells`] fills them.
pub const COLUMNS: [&str; 7] = ["name", "task", "solved", "why", "steps", "faults", "digest"];

/// The result of grading a submission.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Grade {
    /// Whose it is.
    pub name: String,
    /// The task as it was written.
    pub task: String,
    /// Whether the run solves it.
    pub solved: bool,
    /// In which step, or why not.
    pub why: String,
    /// Details of the run, if it could be replayed.
    pub run: Option<Graded>,
}

/// Details of a run that could be replayed.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Graded {
    /// How many steps it has.
    pub steps: u32,
    /// The faults in it, each with how often.
    pub faults: String,
    /// The digest of the moment that was shared.
    pub digest: String,
}

impl Grade {
    pub(crate) fn solve(&mut self, step: u32, lang: Lang) {
        self.solved = true;
        self.why = say!(lang, "solved in step {step}", "在第 {step} 步完成");
    }

    /// The cells of its row.
    pub fn cells(&self) -> [String; 7] {
        let run = self.run.as_ref();
        let of_run = |cell: fn(&Graded) -> String| run.map(cell).unwrap_or_default();
        let solved = if self.solved { "yes" } else { "no" };
        [
            self.name.clone(),
            self.task.clone(),
            solved.to_owned(),
            self.why.clone(),
            of_run(|run| run.steps.to_string()),
            of_run(|run| run.faults.clone()),
            of_run(|run| run.digest.clone()),
        ]
    }
}

/// The grade, and the run at its end if it could be played. `find` gives a lesson by its name.
pub(crate) fn examined(
    row: &Row,
    find: fn(&str) -> Option<&'static Entry>,
    lang: Lang,
) -> (Grade, Option<Box<Session>>) {
    let [name, task, link] = &row.cells;
    let mut grade = Grade { name: name.clone(), task: task.clone(), solved: false, why: String::new(), run: None };
    let mut session = match open_run(link, find, lang) {
        Ok(session) => session,
        Err(why) => return (Grade { why, ..grade }, None),
    };
    grade.run = Some(play(session.as_mut()));
    match verdict(session.as_ref(), task, lang) {
        Ok(step) => grade.solve(step, lang),
        Err(why) => grade.why = with_limit(why, session.as_ref(), lang),
    }
    (grade, Some(session))
}

/// The reason for a failing grade, preceded by the limit that stopped the run, if any.
fn with_limit(why: String, session: &Session, lang: Lang) -> String {
    let Some(limit) = Limit::of(&session.status()) else {
        return why;
    };
    let limit = limit.words(lang);
    say!(lang, "the run stopped at {limit}; {why}", "运行因达到{limit}而停止；{why}")
}

/// The run of a link, of whichever lesson it is.
fn open_run(link: &str, find: fn(&str) -> Option<&'static Entry>, lang: Lang) -> Result<Box<Session>, String> {
    if link.contains("?show=") && !link.contains("run=") {
        return Err(say!(
            lang,
            "this is the address of a run that the site stores, not of one that the student made",
            "这是网站自带运行的地址，不是学生自己的运行"
        ));
    }
    let value = link_value(link);
    if value.is_empty() {
        return Err(say!(lang, "there is no link; copy it from the page", "没有链接；请从网页上复制"));
    }
    let lesson = lesson_of(value).map_err(|error| link_words(&error, None, lang))?;
    let Some(entry) = find(&lesson) else {
        return Err(say!(
            lang,
            "the link is of a lesson `{lesson}`, which is not here",
            "链接属于 `{lesson}` 这一课，而这里没有这一课"
        ));
    };
    (entry.open_link)(value).map_err(|error| link_words(&error, Some(entry.about.id), lang))
}

/// Collects the run's details and plays it to its last known step: a student who rewound before sharing still gets
/// credit for tasks solved after that point.
pub(crate) fn play(session: &mut Session) -> Graded {
    let digest = digest_hex(session.digest());
    session.seek(session.status().steps_known);
    let mut faults = BTreeMap::<String, u32>::new();
    // Autoplay's repeating requests are not faults.
    let is_repeating_request =
        |input: &Input| matches!(input, Input::Every(it) if matches!(it.input, Input::Request(..)));
    for entry in session.script().0.iter().filter(|it| !is_repeating_request(&it.input)) {
        let words = describe(&entry.input, &NamesOf(session));
        let act = words.split(' ').next().unwrap_or_default();
        *faults.entry(act.to_owned()).or_default() += 1;
    }
    faults.remove("request");
    let faults: Vec<String> = faults.into_iter().map(|(act, count)| format!("{act} {count}")).collect();
    Graded { steps: session.status().step, faults: faults.join("; "), digest }
}

/// The step in which the run solves the task, or why it does not.
fn verdict(session: &Session, task: &str, lang: Lang) -> Result<u32, String> {
    let lesson = session.about().id;
    let id = match task.split_once('/') {
        Some((of, _)) if of != lesson => {
            return Err(say!(
                lang,
                "the link is of lesson `{lesson}`, the task of `{of}`",
                "链接属于 `{lesson}` 这一课，任务却属于 `{of}`"
            ));
        }
        Some((_, id)) => id,
        None => task,
    };
    if lesson == briefs::LESSON && briefs::is_brief(id) {
        let stated = session.stated_task().filter(|stated| stated.id == id);
        let stated = stated
            .ok_or_else(|| say!(lang, "the run hands in no design for this brief", "这次运行没有为这份委托提交设计"))?;
        return stated
            .solved
            .ok_or_else(|| say!(lang, "the design does not meet the brief", "这个设计没有达到委托的要求"));
    }
    let tasks = session.tasks();
    let Some(view) = tasks.iter().find(|view| view.id == id) else {
        let ids: Vec<&str> = tasks.iter().map(|view| view.id).collect();
        let hint = hint(id, &ids, lang);
        return Err(say!(lang, "`{lesson}` has no task `{id}`; {hint}", "`{lesson}` 没有任务 `{id}`；{hint}"));
    };
    match view.solved {
        Some(step) => Ok(step),
        None if view.fits => Err(say!(lang, "the run does not do what the task asks", "这次运行没有达到任务的要求")),
        // The task's settings would give away the answer.
        None if asked_rule(view.id).is_some() => Err(say!(
            lang,
            "the run does not have exactly the lines that the rule needs",
            "这次运行所用的行，并不恰好是规则必需的那几行"
        )),
        None => {
            let asked = param_mismatches(session, view, lang);
            Err(say!(lang, "the task is set in {asked}", "任务要求 {asked}"))
        }
    }
}

/// Describes each parameter in which the run differs from what the task requires.
fn param_mismatches(session: &Session, view: &TaskView, lang: Lang) -> String {
    let specs = session.param_specs();
    let others = view.params.iter().filter_map(|(key, value)| {
        let spec = specs.iter().find(|spec| spec.key == *key)?;
        let has = session.params().get(specs, key);
        let (asked, chosen) = (spec.word(*value), spec.word(has));
        let words = say!(lang, "{key}={asked}, the run in {chosen}", "{key}={asked}，而运行用的是 {chosen}");
        (has != *value).then_some(words)
    });
    others.collect::<Vec<_>>().join("; ")
}
