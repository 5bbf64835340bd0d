//! The question of the tab *Practice*, `broadcast/deliver`: a post reaches a member that already holds some back.
//!
//! The learner says whether the member shows the post, also releases held ones, holds it back, or discards it. `given`
//! picks a suitable step of a recorded run, `answer` reads what the real handler did, and `explain` derives the same
//! result from the rule.
//!
//! A post's *number* counts its author's posts. In causal order it also *needs* a count of each member's posts. In
//! total order it has a *place* in the chat, from 1.

use crate::protocol::{Broadcast, Message, Note, Post};
use crate::words::colour;
use crate::{BroadcastLesson, OPENING};
use engine::i18n::{Lang, Text, say};
use engine::sim::NodeId;
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, Value, View, WrongRule};
use serde::Serialize;

practice::kinds!(BroadcastLesson: Deliver);

// The ids of the options.
const SHOW: &str = "show";
const RELEASE: &str = "show-and-release";
const HOLD: &str = "hold";
const IGNORE: &str = "ignore";

/// A question needs a chat of this length: long enough to be interesting, with counts of one digit.
const CHAT_LENGTHS: core::ops::RangeInclusive<usize> = 2..=9;
/// The ids of the fields for held posts. A question has no more of them than this.
const HELD: [&str; 2] = ["first-held", "second-held"];

/// What the learner is given: the member's state, and the post that arrives.
#[derive(Serialize)]
struct Deliver {
    /// How many posts of each author the member has shown.
    shown: Vec<u32>,
    held: Vec<GivenPost>,
    post: GivenPost,
}

#[derive(Serialize)]
struct GivenPost {
    author: NodeId,
    number: u32,
    order: GivenOrder,
}

/// The group's order, with what it adds to a post.
#[derive(Serialize)]
#[serde(rename_all = "lowercase")]
enum GivenOrder {
    Fifo,
    Causal { needs: Vec<u32> },
    Total { place: u32 },
}

fn post_name(author: NodeId, number: u32) -> String {
    format!("P{author} #{number}")
}

fn count_chips(vector: &[u32]) -> Vec<Value> {
    let members = (0..).map(NodeId).zip(vector);
    members.map(|(id, count)| Value::chip(count, colour(id)).captioned(format!("P{id}"))).collect()
}

impl GivenPost {
    fn new(post: &Post, members: usize) -> Self {
        let order = match (post.needs, post.place) {
            (Some(needs), _) => GivenOrder::Causal { needs: needs[..members].to_vec() },
            (_, Some(place)) => GivenOrder::Total { place },
            (None, None) => GivenOrder::Fifo,
        };
        Self { author: post.id.author, number: post.id.number, order }
    }

    fn name(&self) -> String {
        post_name(self.author, self.number)
    }

    fn field(&self, id: &str, label: &str, lang: Lang) -> Field {
        let ordering_label = match &self.order {
            GivenOrder::Fifo => None,
            GivenOrder::Causal { needs } => {
                Some(say!(lang, "needs [{}]", "依赖 [{}]", kit::joined(needs.iter().map(u32::to_string), ",")))
            }
            GivenOrder::Total { place } => Some(say!(lang, "place {place}", "第 {place} 位")),
        };
        Field::new(
            id,
            label,
            [Value::chip(self.name(), colour(self.author))].into_iter().chain(ordering_label.map(Value::words)),
        )
    }

    /// The name of a post that must be shown before this one; `None` if none is missing.
    fn missing(&self, shown: &[u32], lang: Lang) -> Option<String> {
        let first_missing =
            |id: NodeId, needed: u32| (shown[id.index()] < needed).then(|| post_name(id, shown[id.index()] + 1));
        match &self.order {
            GivenOrder::Fifo => first_missing(self.author, self.number - 1),
            GivenOrder::Causal { needs } => {
                (0..).zip(needs).find_map(|(id, needed)| first_missing(NodeId(id), *needed))
            }
            GivenOrder::Total { place } => {
                let next = shown.iter().sum::<u32>() + 1;
                (next < *place).then(|| say!(lang, "the post in place {next}", "{next} 号位置的帖子"))
            }
        }
    }
}

impl Kind for Deliver {
    type P = Broadcast;
    const ID: &str = "deliver";
    const TITLE: &Text = &Text::new("Showing or holding a post", "显示还是暂存帖子");
    const FORM: Form = Form::Do;
    const SECTION: &str = "explain.orders";
    const CASES: &[Case] = &[
        Case::new("next", "The next number or place", "正好是下一个编号或位置").answered(SHOW),
        Case::new("gap", "A gap in the numbers or places", "编号或位置有空缺").answered(HOLD),
        Case::new("causes-shown", "All that a post needs is shown", "依赖的帖子都已显示").answered(SHOW),
        Case::new("cause-missing", "A post needs one that is not shown", "依赖的帖子尚未显示").answered(HOLD),
        Case::new("releases", "A post releases a held one", "新帖子让暂存的帖子得以显示").answered(RELEASE),
        Case::new("copy", "Another copy of a post", "重复收到同一个帖子").answered(IGNORE),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "Discard a post that you already have. In FIFO order, a new post waits for its author's earlier posts. In causal order, it waits until each of your counts is at least the one that it needs. In total order, it waits for all earlier places. After showing a post, check the held posts again.",
            "已经有的帖子直接丢弃。FIFO 顺序下，新帖子要等同一作者更早的帖子；因果序下，要等你的每个计数都不小于它依赖的计数；全序下，要等位置在它之前的所有帖子。每显示一个帖子，都要重新检查暂存的帖子。",
        )
    }

    fn given(view: &View<'_, Broadcast>) -> Option<Self> {
        let (_, Message::Post(post)) = view.message()? else { return None };
        let (disk, members) = (view.disk, usize::from(view.protocol.members));
        let is_suitable_size = (1..=HELD.len()).contains(&disk.held.len()) && CHAT_LENGTHS.contains(&disk.chat.len());
        // For a copy of a held post, both holding back and discarding could be defended.
        let is_held = disk.held.iter().any(|it| it.id == post.id);
        (is_suitable_size && !is_held).then(|| Self {
            shown: disk.shown[..members].to_vec(),
            held: disk.held.iter().map(|it| GivenPost::new(it, members)).collect(),
            post: GivenPost::new(post, members),
        })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let setting = match self.post.order {
            GivenOrder::Fifo => lang.pick("The group uses FIFO order.", "群里采用 FIFO 顺序。"),
            GivenOrder::Causal { .. } => lang.pick(
                "The group uses causal order. “Needs” counts what the author had shown before it wrote the post.",
                "群里采用因果序。“依赖”是作者发这个帖子之前已显示的各成员的帖子数。",
            ),
            GivenOrder::Total { .. } => lang.pick(
                "The group uses total order, and the sequencer counts places from 1.",
                "群里采用全序，定序者从 1 开始分配位置。",
            ),
        };
        let GivenPost { author, number, .. } = self.post;
        let situation = say!(lang, "Post #{number} of P{author} arrives.", "P{author} 的第 {number} 号帖子到了。");
        let mut prompt = Prompt::new(situation, say!(lang, "{setting} What do you do now?", "{setting}你现在怎么做？"))
            .state(Field::new("shown", lang.pick("posts shown", "已显示帖子数"), count_chips(&self.shown)));
        for (id, post) in HELD.into_iter().zip(&self.held) {
            prompt = prompt.state(post.field(id, lang.pick("held back", "暂存"), lang));
        }
        prompt
            .event(self.post.field("post", lang.pick("post", "帖子"), lang))
            .option(SHOW, lang.pick("Show it, but no held post", "显示它，但不显示暂存的帖子"))
            .option(RELEASE, lang.pick("Show it, and at least one held post", "显示它和至少一个暂存的帖子"))
            .option(HOLD, lang.pick("Hold it back", "暂存它"))
            .option(IGNORE, lang.pick("Discard it", "丢弃它"))
    }

    fn answer(&self, outcome: &Outcome<'_, Broadcast>) -> Option<Answer> {
        let newly_shown = outcome.notes.iter().filter(|it| matches!(it, Note::Shown(_))).count();
        Some(Answer::one(match newly_shown {
            0 if outcome.disk.held.len() > self.held.len() => HOLD,
            0 => IGNORE,
            1 => SHOW,
            _ => RELEASE,
        }))
    }

    fn state_after(&self, outcome: &Outcome<'_, Broadcast>, lang: Lang) -> Vec<Field> {
        let members = self.shown.len();
        let held =
            outcome.disk.held.iter().map(|it| Value::chip(GivenPost::new(it, members).name(), colour(it.id.author)));
        let shown =
            Field::new("shown", lang.pick("posts shown", "已显示帖子数"), count_chips(&outcome.disk.shown[..members]));
        let held = Field::new("held", lang.pick("held back", "暂存"), held).or(lang.pick("nothing", "无"));
        [shown].into_iter().chain((outcome.disk.held.len() != self.held.len()).then_some(held)).collect()
    }

    fn wrong_rules(&self, right: &Answer) -> Vec<WrongRule> {
        vec![WrongRule::new("show each new post when it arrives", SHOW).only_if(right.has(HOLD) || right.has(RELEASE))]
    }

    /// Tries the rules in turn: the post is a copy, it must wait, it releases a held post, or it is shown alone.
    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let Self { shown, held, post } = self;
        let (name, author, count) = (post.name(), post.author, shown[post.author.index()]);
        if post.number <= count {
            let reason = say!(
                lang,
                "You have shown P{author}'s posts up to #{count}, so {name} is already in your chat. This is another copy, and no post is shown twice. So there is no point in holding it, and it releases nothing.",
                "P{author} 的帖子你已经显示到第 {count} 号，所以 {name} 早已在聊天记录里。这次是重复收到，而同一个帖子不能显示两次。所以不必暂存它，它也不会让暂存的帖子得以显示。"
            );
            return Explanation::new("copy", reason).outline(&["post"]).outline_value("shown", author.index());
        }
        let explanation = |case, reason| Explanation::new(case, reason).outline(&["post", "shown"]);
        let (ready_case, waiting_case, condition) = match post.order {
            GivenOrder::Fifo => {
                ("next", "gap", say!(lang, "any earlier posts of P{author}", "作者 P{author} 更早的帖子"))
            }
            GivenOrder::Causal { .. } => {
                ("causes-shown", "cause-missing", say!(lang, "the posts that its vector counts", "它的向量计入的帖子"))
            }
            GivenOrder::Total { place } => {
                ("next", "gap", say!(lang, "the {} posts placed before it", "位置在它之前的 {} 个帖子", place - 1))
            }
        };
        if let Some(missing) = post.missing(shown, lang) {
            let reason = say!(
                lang,
                "{name} must follow {condition}, and you have not shown {missing}. Since {name} is new to you, you keep it for later.",
                "{name} 必须等待{condition}，而你还没有显示 {missing}。{name} 是新帖子，所以要留到以后显示。"
            );
            return explanation(waiting_case, reason);
        }
        let ready = say!(
            lang,
            "{name} is new. It only has to follow {condition}. None is missing, so you show it.",
            "{name} 是新帖子，只需等待{condition}，而这些一个也不缺，所以显示它。"
        );
        let mut shown_after = shown.clone();
        shown_after[author.index()] += 1;
        let mut waits = Vec::new();
        for (id, other) in HELD.into_iter().zip(held) {
            let Some(missing) = other.missing(&shown_after, lang) else {
                let reason = say!(
                    lang,
                    "{ready} That was the last post that {} waited for, so you show that one too.",
                    "{ready}暂存的 {} 只差这一个帖子，于是也随即显示。",
                    other.name()
                );
                return explanation("releases", reason).outline(&[id]);
            };
            waits.push(say!(lang, "{} still waits for {missing}", "{} 仍在等待 {missing}", other.name()));
        }
        explanation(ready_case, say!(lang, "{ready} {}.", "{ready}{}。", kit::joined(waits, lang.pick(", and ", "，"))))
    }
}
