//! Practice questions, as the page and the command line ask them.
//!
//! A [`Moment`] is a stored question: one step of a recorded run. It has a *kind*, such as Raft's `vote`, and within
//! that a *case*, such as "longer log, older last term". Replaying it gives a [`Marked`]: the question's data and its
//! answer.

use crate::i18n::{Lang, say};
use crate::session::{RecordHead, RunReader, Session};
use crate::sim::{Input, Random};
use practice::{Answer, Explanation, Form, KindInfo, Marked, Moment, Practice, Prompt};

/// What [`RunReader::content`] returns.
pub use engine::internal::words::Told;

/// A stored moment, replayed and worded in one language.
pub struct Question {
    pub practice: &'static Practice,
    pub moment: Moment,
    pub lang: Lang,
    pub marked: Marked,
    pub prompt: Prompt,
    /// The right options. For a `Form::Know` question they say what the node can know, and not what is true.
    pub answer: Answer,
    pub explanation: Explanation,
    /// The run, just after the step.
    pub run: Box<Session>,
}

const IS_TESTED: &str = "the lesson's tests replay every stored moment";

/// Replays a moment, and finds its right options.
pub fn mark(practice: &Practice, moment: Moment, lang: Lang) -> (Marked, Answer) {
    let kind = &practice.kinds[moment.kind];
    let marked = practice.replay(moment.link).and_then(|run| run.mark(moment.kind, moment.variation, lang));
    let marked = marked.expect(IS_TESTED);
    let known = kind.cases[moment.case].answer.filter(|_| kind.form == Form::Know);
    let answer = known.map_or_else(|| marked.answer.clone(), Answer::one);
    (marked, answer)
}

impl Question {
    pub fn new(practice: &'static Practice, moment: Moment, lang: Lang) -> Self {
        let (marked, answer) = mark(practice, moment, lang);
        Self {
            prompt: marked.given.ask(lang).shuffled(moment.number),
            explanation: marked.given.explanation(&answer, lang),
            run: (practice.lesson.open_link)(moment.link).expect(IS_TESTED),
            practice,
            moment,
            lang,
            marked,
            answer,
        }
    }

    pub fn kind(&self) -> &'static KindInfo {
        &self.practice.kinds[self.moment.kind]
    }

    pub fn reader(&self) -> RunReader<'_> {
        RunReader::of(&self.run)
    }

    /// "You are S3.", unless the learner sees the whole system.
    pub fn identity(&self) -> Option<String> {
        let name = self.reader().name(self.marked.me);
        (self.kind().form != Form::WorkOut).then(|| say!(self.lang, "You are {name}.", "你是 {name}。"))
    }

    /// The question itself, and how many options to choose.
    pub fn task(&self) -> String {
        match self.prompt.is_choose_all {
            true => say!(self.lang, "{} Choose all that apply.", "{}（多选）", self.prompt.question),
            false => self.prompt.question.clone(),
        }
    }
}

/// What a node handled, such as "vote for me". `None` for a record that ran no handler.
pub fn event_title(reader: RunReader, record: RecordHead, content: &Told<'_>, lang: Lang) -> Option<String> {
    Some(match content {
        // What follows a dot leads up to a value on the stage, as in "promise 6.2 · has".
        Told::Delivered(..) => reader.label(record.id, lang)?.0.verb.split(" · ").next()?.to_owned(),
        Told::Fired(_, timer) => {
            say!(lang, "timer: {}", "到期：{}", timer.trim_end_matches(" timer").trim_start_matches("timer for "))
        }
        Told::Booted(_) if record.cause.is_some() => say!(lang, "you restart", "你重启了"),
        Told::Booted(_) => say!(lang, "you start", "你启动了"),
        Told::Input(Input::Request(..), _) => say!(lang, "a user's request", "用户的请求"),
        _ => return None,
    })
}

/// The name of a moment in the page's address, such as `vote.17`.
pub fn address_name(practice: &Practice, moment: &Moment) -> String {
    format!("{}.{}", practice.kinds[moment.kind].id, moment.number)
}

pub fn is_same_case(one: &Moment, other: &Moment) -> bool {
    (one.kind, one.case) == (other.kind, other.case)
}

/// What a draw takes into account besides its pool.
#[derive(Copy, Clone, Default)]
pub struct Preference<'a> {
    /// The cases of these come first, once each.
    pub due: &'a [Moment],
    /// The cases of these come after others.
    pub seen: &'a [Moment],
}

/// Draws up to `count` different moments. No case comes twice while another is unused, and kinds take turns.
pub fn draw(mut pool: Vec<Moment>, count: usize, preference: Preference, seed: u64) -> Vec<Moment> {
    let (mut drawn, mut random) = (Vec::<Moment>::new(), Random::stream(seed, 0));
    while drawn.len() < count {
        let rank = |index: &usize| {
            let moment = &pool[*index];
            let case_count = |among: &[Moment]| among.iter().filter(|it| is_same_case(it, moment)).count();
            let kind_count = drawn.iter().filter(|it| it.kind == moment.kind).count();
            let is_due = case_count(&drawn) == 0 && case_count(preference.due) > 0;
            (!is_due, case_count(&drawn), case_count(preference.seen), kind_count, random.below(u64::MAX))
        };
        let Some(index) = (0..pool.len()).min_by_key(rank) else { break };
        drawn.push(pool.swap_remove(index));
    }
    drawn
}
