//! The judge's replies and hints, in words.

use super::card::sentence;
use super::cause::Cause;
use super::evidence::{Evidence, Topic};
use super::inquiry::{Inquiry, Verdict};
use super::users::Users;
use crate::i18n::{Lang, say};

/// The most differences that a reply shows, and the most rivals that it names.
const DIFFERENCES_MAX: usize = 2;
const RIVALS_MAX: usize = 3;

#[derive(PartialEq, Debug, Default)]
pub struct Reply {
    pub heading: String,
    pub text: String,
    pub list: Vec<String>,
    /// The night, and a rehearsal of the guess.
    pub sides: Vec<Side>,
}

#[derive(PartialEq, Debug)]
pub struct Side {
    pub title: &'static str,
    pub users: Users,
    pub sentences: Vec<String>,
}

impl Reply {
    pub fn of(verdict: &Verdict, inquiry: &Inquiry, lang: Lang) -> Self {
        match verdict {
            Verdict::Differs { guess, topics } => Self::differs(*guess, topics, inquiry, lang),
            Verdict::CouldBe { guess, rivals } => {
                let mut list = statements(&rivals[..rivals.len().min(RIVALS_MAX)], lang);
                let more = rivals.len() - list.len();
                list.extend((more > 0).then(|| say!(lang, "and {more} more", "还有 {more} 种")));
                let guess = guess.statement(lang);
                let text = say!(
                    lang,
                    "“{guess}” fits what you have seen so far. But that does not yet rule out:",
                    "“{guess}”符合你目前看到的情况。但下面这些也还不能排除："
                );
                Self { heading: say!(lang, "Could be", "有可能"), text, list, ..Self::default() }
            }
            Verdict::Distinguishable => Self {
                heading: say!(lang, "They can be told apart", "它们是分得清的"),
                text: say!(
                    lang,
                    "The nodes that you have not asked know enough to rule out at least one of these causes.",
                    "你还没问过的节点所知道的，足以排除其中至少一种原因。"
                ),
                ..Self::default()
            },
            Verdict::Proved(causes) => Self::proved(causes, inquiry, lang),
        }
    }

    pub fn proved(causes: &[Cause], inquiry: &Inquiry, lang: Lang) -> Self {
        let (possible, count) = (inquiry.judge.causes.len(), causes.len());
        if let [cause] = causes {
            let text = say!(
                lang,
                "Of the {possible} causes on offer, only this one fits what you saw.",
                "在可选的 {possible} 种原因中，只有这一种符合你看到的情况。"
            );
            return Self { heading: cause.statement(lang), text, ..Self::default() };
        }
        Self {
            heading: say!(lang, "It is one of these {count}", "原因是这 {count} 种之一"),
            text: say!(
                lang,
                "No node can tell them apart. So your remedy is tried on each, and must cure them all.",
                "没有哪个节点分得清它们。所以你的对策会在每一种上试一遍，必须全都管用。"
            ),
            ..Self::default()
        }
    }

    fn differs(guess: Cause, topics: &[Topic], inquiry: &Inquiry, lang: Lang) -> Self {
        // That users would not have noticed is the plainest reason.
        let mut topics = topics.to_vec();
        topics.sort_by_key(|topic| *topic != Topic::Alert);
        topics.truncate(DIFFERENCES_MAX);
        let side = |title, evidence: &Evidence| Side {
            title,
            users: evidence.users.clone(),
            sentences: topics.iter().filter_map(|topic| sentence(inquiry.case, evidence, *topic, lang)).collect(),
        };
        let statement = guess.statement(lang);
        Self {
            heading: say!(lang, "That would look different", "那样的话，情况会不一样"),
            text: say!(
                lang,
                "We played the same night with “{statement}”.",
                "我们按“{statement}”把这一晚重新运行了一遍。"
            ),
            list: Vec::new(),
            sides: vec![
                side(lang.pick("You saw", "你看到的"), &inquiry.evidence),
                side(lang.pick("With your guess", "按你的猜测"), inquiry.judge.example(guess)),
            ],
        }
    }

    /// All of it as sentences, for a screen reader.
    pub fn spoken(&self, lang: Lang) -> String {
        let (heading, text, gap) = (&self.heading, &self.text, lang.pick(" ", ""));
        let list = self.list.iter().map(|item| say!(lang, "{item}.", "{item}。"));
        let sides = self.sides.iter().map(|side| say!(lang, "{}: {}", "{}：{}", side.title, side.sentences.join(gap)));
        Vec::from_iter([say!(lang, "{heading}. {text}", "{heading}。{text}")].into_iter().chain(list).chain(sides))
            .join(gap)
    }
}

fn statements(causes: &[Cause], lang: Lang) -> Vec<String> {
    causes.iter().map(|cause| cause.statement(lang)).collect()
}

/// The second hint.
pub fn advice(inquiry: &Inquiry, lang: Lang) -> String {
    match inquiry.best_to_ask() {
        Some(node) => say!(lang, "Ask {node} next.", "接下来问 {node}。"),
        None => say!(
            lang,
            "The other nodes would tell you nothing that matters. Name the cause.",
            "其他节点不会再告诉你什么要紧的事了。指出原因吧。"
        ),
    }
}
