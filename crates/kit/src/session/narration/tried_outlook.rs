//! Holds a lesson's outlook against a `Trial`. A promise or denial of progress that the trial does not bear out gives way
//! to what was seen in it. So does a promise while something else is stuck.

use super::poor_links::{Mention, Worst};
use super::sentences::{Narrator, fix_spacing};
use super::stuck::{Probes, Stuck};
use super::trial::{Evidence, Served, Trial};
use crate::session::lesson::outlook::{Outlook, Progress};
use crate::session::run::session::Session;
use crate::session::view::fault_labels::short;
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId};

/// Keeps a trial up to date with a run that moves, but gets no new act.
#[derive(Default)]
pub(super) struct Trials {
    /// What the outlook stated when the latest trial began. If that changes, so has the situation.
    progress: Option<Progress>,
    running: Option<Trial>,
    evidence: Option<Evidence>,
    /// Whether the lesson has no trial request.
    is_absent: bool,
    probes: Option<Probes>,
    /// What the last probes have found, and when they set out.
    stuck: Option<(Stuck, Micros)>,
}

impl Trials {
    /// Tries the run's present, until that is done or it is `time_to_stop`. Returns whether it is done.
    pub fn work(&mut self, run: &Session, time_to_stop: &dyn Fn() -> bool) -> bool {
        let progress = run.state.world.outlook(Lang::En).map(|it| it.progress);
        if progress != self.progress {
            *self = Self { progress, ..Self::default() };
        }
        // Evidence that is a little stale stays until the next is ready, so that the sentence does not flicker.
        let is_unrelated = |it: &Evidence| !(it.from..=it.from + it.span).contains(&run.now);
        self.evidence.take_if(|it| is_unrelated(it));
        self.running.take_if(|it| is_unrelated(&it.evidence));
        while !self.is_absent && !self.evidence.as_ref().is_some_and(|it| it.is_fresh_at(run.now)) {
            match self.running.take().or_else(|| Trial::new(run)) {
                None => self.is_absent = true,
                Some(mut trial) => match trial.work(time_to_stop) {
                    true => self.evidence = Some(trial.evidence),
                    false => {
                        self.running = Some(trial);
                        return false;
                    }
                },
            }
        }
        self.probe(run, time_to_stop)
    }

    fn probe(&mut self, run: &Session, time_to_stop: &dyn Fn() -> bool) -> bool {
        let is_within = |from: Micros, span: u64| (from..=from + Micros(span)).contains(&run.now);
        let span = run.span().0;
        self.stuck.take_if(|(_, from)| !is_within(*from, span));
        self.probes.take_if(|it| !is_within(it.from, span));
        // Where nobody is served, the outlook or the trial says so.
        let needs_none = self.is_stuck() || self.progress == Some(Progress::Denied);
        if needs_none {
            self.stuck = None;
        }
        if needs_none || self.stuck.as_ref().is_some_and(|(_, from)| is_within(*from, span / 2)) {
            return true;
        }
        if !self.probes.get_or_insert_with(|| Probes::new(run)).work(time_to_stop) {
            return false;
        }
        self.stuck = self.probes.take().map(|it| (it.stuck, it.from));
        true
    }

    /// Whether something is stuck although some new requests succeed.
    fn is_partly_stuck(&self) -> bool {
        self.stuck.as_ref().is_some_and(|(stuck, _)| stuck.is_any())
    }

    /// Whether that is the request of a client of which the trial says already that it is not served.
    fn has_unserved_stuck_client(&self) -> bool {
        let Some(((client, _), evidence)) =
            self.stuck.as_ref().and_then(|it| it.0.unanswered).zip(self.evidence.as_ref())
        else {
            return false;
        };
        evidence.best() == Some(Served::Steadily) && evidence.served(Served::Never).next() == Some(client)
    }

    /// A sentence on what is stuck. A request says more than the promise that it keeps pending.
    pub(super) fn what_is_stuck(&self, run: &Session, lang: Lang) -> Option<String> {
        let (stuck, _) = self.stuck.as_ref()?;
        let Some((client, invoked)) = stuck.unanswered else {
            let name = stuck.overdue.as_ref()?.get(lang);
            return Some(say!(lang, "The promise “{name}” is still not kept.", "“{name}”这个承诺仍未兑现。"));
        };
        let (client, (request, _)) = (Narrator { run, lang }.name(client), run.trace().request(invoked, lang)?);
        Some(if run.has_lossy_link() {
            say!(
                lang,
                "{client} may get no answer to “{request}”, even if it asks again.",
                "即使重发，{client} 的“{request}”也可能得不到答复。"
            )
        } else {
            say!(
                lang,
                "For now, {client} gets no answer to “{request}”, even if it asks again.",
                "即使重发，{client} 的“{request}”目前也得不到答复。"
            )
        })
    }

    /// The outlook as the account says it. `None` if there is none, or nothing of it can be said before the trial ends.
    pub fn outlook(&self, run: &Session, lang: Lang) -> Option<Outlook> {
        let mut outlook = run.state.world.outlook(lang)?;
        if !self.bears_out(run, outlook.progress) {
            let refutation =
                self.evidence.as_ref().and_then(|it| match (outlook.progress, it.best(), it.noun.get(lang)) {
                    (Progress::Denied, _, noun) => {
                        Some(say!(lang, "A new {noun} can still succeed.", "新的{noun}仍然可能成功。"))
                    }
                    (_, None, noun) => Some(say!(
                        lang,
                        "No running client can send a new {noun}.",
                        "没有运行中的客户端能发起新的{noun}。"
                    )),
                    _ => None,
                });
            let sentence = joined(core::mem::take(&mut outlook.facts), refutation, lang);
            outlook = Outlook { progress: Progress::Unstated, sentence, named: Vec::new(), ..outlook };
        }
        if outlook.progress != Progress::Denied {
            let stuck = self.what_is_stuck(run, lang).filter(|_| !self.has_unserved_stuck_client());
            outlook.sentence = joined(outlook.sentence, stuck, lang);
            outlook.sentence = self.with_findings(run, outlook.sentence, &outlook.named, lang);
        }
        outlook.sentence = fix_spacing(&outlook.sentence);
        Some(outlook).filter(|it| !it.sentence.is_empty())
    }

    fn bears_out(&self, run: &Session, progress: Progress) -> bool {
        if progress == Progress::Promised && (self.stuck.is_none() || self.is_partly_stuck()) {
            return false;
        }
        let Some(evidence) = &self.evidence else { return self.is_absent || progress == Progress::Unstated };
        // An outlook allows for the clients that crashes and cuts leave unserved, but knows nothing of poor links.
        let misses_a_client = || evidence.served(Served::Never).count() > 0 && Worst::of(run, Mention::Any).is_some();
        match progress {
            Progress::Promised => evidence.best() == Some(Served::Steadily) && !misses_a_client(),
            Progress::Denied => evidence.best() <= Some(Served::Unknown),
            Progress::Unstated => true,
        }
    }

    /// Whether the trial found that nobody is served.
    pub fn is_stuck(&self) -> bool {
        self.evidence.as_ref().is_some_and(|it| it.best() == Some(Served::Never))
    }

    /// Whether the lesson can say why that is.
    pub(crate) fn has_obstacle(&self) -> bool {
        self.is_stuck() && self.evidence.as_ref().is_some_and(|it| it.obstacle.is_some())
    }

    /// Sentences on poor links. If the trial's requests have failed, they give the obstacles as a whole.
    pub(super) fn links(&self, narrator: Narrator) -> Option<String> {
        let has_failure = |it: &&Evidence| it.clients.iter().any(|(_, served)| *served < Served::Steadily);
        match self.evidence.as_ref().filter(has_failure) {
            Some(evidence) if evidence.obstacle.is_none() => narrator.obstacles(Mention::Any),
            Some(_) => narrator.obstacles(Mention::Serious),
            None => narrator.poor_links(),
        }
    }

    /// Adds to some sentences which clients the trial found unserved, and what stood in their way. The sentences
    /// already tell the trouble of the `named` ones.
    pub(crate) fn with_findings(&self, run: &Session, sentences: String, named: &[NodeId], lang: Lang) -> String {
        let narrator = Narrator { run, lang };
        let Some(evidence) = &self.evidence else {
            return joined(sentences, self.is_absent.then(|| narrator.poor_links()).flatten(), lang);
        };
        let obstacle = evidence.obstacle.as_ref().map(|it| it.get(lang).to_owned());
        let (span, noun, verb) = (short(evidence.span), evidence.noun.get(lang), evidence.verb.get(lang));
        let served = evidence.served(Served::Steadily).next().map(|id| narrator.name(id));
        let unserved = evidence.served(Served::Never).find(|id| !named.contains(id)).map(|id| narrator.name(id));
        let seen = match (evidence.best(), served.zip(unserved)) {
            (Some(Served::Never), _) => {
                let seen = match run.has_lossy_link() {
                    true => say!(
                        lang,
                        "In the next {span}, a new {noun} {verb} rarely, if at all.",
                        "接下来的 {span} 内，新的{noun}很难{verb}，也可能完全不行。"
                    ),
                    false => say!(
                        lang,
                        "In the next {span}, no new {noun} {verb}.",
                        "接下来的 {span} 内，新的{noun}都不会{verb}。"
                    ),
                };
                Some(joined(seen, obstacle, lang))
            }
            (Some(Served::Sometimes), _) => Some(say!(
                lang,
                "In the next {span}, a new {noun} {verb} only at times.",
                "接下来的 {span} 内，新的{noun}只是有时能{verb}。"
            )),
            (_, Some((served, unserved))) => Some(say!(
                lang,
                "In the next {span}, a new {noun} {verb} for {served}, but not for {unserved}.",
                "接下来的 {span} 内，{served} 新发起的{noun}会{verb}，{unserved} 的则不会。"
            )),
            _ => None,
        };
        joined(joined(sentences, seen, lang), self.links(narrator), lang)
    }
}

fn joined(first: String, second: Option<String>, lang: Lang) -> String {
    match second {
        Some(second) if first.is_empty() => second,
        Some(second) => first + lang.pick(" ", "") + &second,
        None => first,
    }
}

/// What the system can still do, as the account says it once the trial has ended.
pub fn outlook(run: &Session, lang: Lang) -> Option<Outlook> {
    let mut trials = Trials::default();
    trials.work(run, &|| false);
    trials.outlook(run, lang)
}

/// Whether the lesson's outlook promises progress that the trial does not bear out.
pub fn is_promise_withdrawn(run: &Session) -> bool {
    if run.state.world.outlook(Lang::En).is_none_or(|it| it.progress != Progress::Promised) {
        return false;
    }
    let mut trials = Trials::default();
    trials.work(run, &|| false);
    !trials.bears_out(run, Progress::Promised)
}
