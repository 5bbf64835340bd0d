//! Example script lines (*offers*) for a lesson's client requests and Byzantine faults (*lies*). `netsplit lessons`
//! lists them, and errors in scripts suggest them.

use super::select;
use crate::i18n::{Text, text};
use crate::lessons::Entry;
use crate::session::words::{Names, NamesOf, describe};
use crate::session::{EDITION, ParamKind, Params, Session, VARIANT};
use crate::sim::{Input, Lie, NodeFault, NodeId, Payload};

/// A script verb whose arguments differ from lesson to lesson.
#[derive(Copy, Clone)]
pub(super) enum Verb {
    Request,
    Lie,
}

/// Lie 0 makes a node honest again.
const HONEST: Lie = Lie(0);

/// An example of a request or a lie.
pub(super) struct Offer {
    /// A line of a script, without its time.
    pub act: String,
    /// The parameters of a run that takes it.
    pub params: Params,
    /// `params` as command-line options, each after a space; empty for the defaults.
    pub options: String,
}

impl Offer {
    /// The key for removing duplicates. It is equal for offers that differ only in their node, or in a request's
    /// numbers.
    fn dedup_key(&self, verb: Verb) -> String {
        // Skip the verb and the node: `request C1 put x 1` gives `put x 1`.
        let words = self.act.splitn(3, ' ').last().unwrap_or_default();
        match verb {
            // A lie that names its receiver, as in `2=attack`, is the same for every receiver.
            Verb::Lie => words[words.find('=').unwrap_or(0)..].to_owned(),
            Verb::Request => words.replace(|letter: char| letter.is_ascii_digit(), ""),
        }
    }
}

/// The settings that may offer something of their own, the simplest first: each algorithm, then each with one choice or
/// small count changed, then the tracks.
fn settings(entry: &Entry) -> Vec<Params> {
    const COUNT_MAX: i64 = 9;
    let mut all = entry.algorithms();
    for algorithm in entry.algorithms() {
        for spec in entry.params {
            let values = match &spec.kind {
                _ if [VARIANT, EDITION].contains(&spec.key) => Vec::new(),
                ParamKind::Choice(choices) => choices.iter().map(|it| it.value).collect(),
                ParamKind::Flag => vec![1 - spec.default],
                ParamKind::Range(_, ..=COUNT_MAX, _) => vec![spec.default + 1],
                _ => Vec::new(),
            };
            let others = values.into_iter().filter(|value| *value != spec.default);
            all.extend(others.filter_map(|it| algorithm.with(entry.params, spec.key, it).ok()));
        }
    }
    all.extend(entry.fuzzed());
    all
}

/// A lesson's distinct offers, each with the simplest settings that allow it.
pub(super) fn of_lesson(entry: &Entry, verb: Verb) -> Vec<Offer> {
    let runs = settings(entry).into_iter();
    let runs = runs.filter_map(|params| (entry.open)(params, 1).ok());
    distinct(runs.flat_map(|run| of_run(&run, verb)), verb)
}

/// The distinct offers of one run.
pub(super) fn of_run(run: &Session, verb: Verb) -> Vec<Offer> {
    let names = NamesOf(run);
    let mut acts: Vec<String> = Vec::new();
    match verb {
        Verb::Request => {
            let choices = run.requests().into_iter();
            let inputs = choices.map(|choice| Input::Request(choice.node, choice.request));
            acts.extend(inputs.map(|input| describe(&input, &names)));
            let more = run.more_requests().iter();
            acts.extend(more.map(|words| format!("request {words}")));
        }
        Verb::Lie => {
            for (node, ..) in run.nodes() {
                let lies = run.lies(node).into_iter().map(|choice| choice.lie);
                let inputs = lies.filter(|lie| *lie != HONEST).map(NodeFault::Lie);
                acts.extend(inputs.map(|fault| describe(&Input::node(node, fault), &names)));
            }
        }
    }
    let options = select::words(run.param_specs(), run.params());
    let offer = |act| Offer { act, params: run.params().clone(), options: options.clone() };
    distinct(acts.into_iter().map(offer), verb)
}

fn distinct(offers: impl Iterator<Item = Offer>, verb: Verb) -> Vec<Offer> {
    let mut keys = std::collections::BTreeSet::new();
    offers.filter(|it| keys.insert(it.dedup_key(verb))).collect()
}

/// The offers that need the same options, together.
pub(super) fn by_options(offers: &[Offer]) -> impl Iterator<Item = (&str, Vec<&str>)> {
    let groups = offers.chunk_by(|one, other| one.options == other.options);
    groups.map(|group| {
        let acts = group.iter().map(|offer| offer.act.as_str());
        (group[0].options.trim_start(), acts.collect())
    })
}

/// Resolves a script's names as [`NamesOf`] does, and suggests the lesson's offers for an unknown request or lie.
pub(super) struct Advised<'a>(pub NamesOf<'a>, pub &'a Entry);

impl Advised<'_> {
    fn advice(&self, verb: Verb, if_no_offers: Text) -> Text {
        let offers = of_lesson(self.1, verb);
        let (mut en, mut zh) = (Vec::new(), Vec::new());
        for (options, acts) in by_options(&offers) {
            let acts = format!("`{}`", acts.join("`, `"));
            let group = match options {
                "" => text!("{acts}", "{acts}"),
                _ => text!("with `{options}`: {acts}", "加上 `{options}` 时：{acts}"),
            };
            en.push(group.en);
            zh.push(group.zh);
        }
        match offers[..] {
            [] => if_no_offers,
            _ => Text::made(
                format!("write one like these: {}", en.join("; ")),
                format!("请仿照其中一个来写：{}", zh.join("；")),
            ),
        }
    }
}

impl Names for Advised<'_> {
    fn nodes(&self) -> Vec<(NodeId, String)> {
        self.0.nodes()
    }

    fn roles(&self) -> Vec<(u8, &'static str)> {
        self.0.roles()
    }

    fn parse_request(&self, words: &str) -> Option<Payload> {
        self.0.parse_request(words)
    }

    fn request_words(&self, request: &Payload) -> Option<String> {
        self.0.request_words(request)
    }

    fn parse_lie(&self, words: &str) -> Option<Lie> {
        self.0.parse_lie(words)
    }

    fn request_advice(&self) -> Option<Text> {
        let if_no_offers =
            Text::new("this lesson takes no requests, so remove the line", "本课不接受请求，请删去这一行");
        Some(self.advice(Verb::Request, if_no_offers))
    }

    fn lie_advice(&self) -> Option<Text> {
        let if_no_offers =
            Text::new("no node can lie in this lesson, so remove the line", "本课的节点不会说谎，请删去这一行");
        Some(self.advice(Verb::Lie, if_no_offers))
    }
}
