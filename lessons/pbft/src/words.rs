//! The wording of messages, notes and lies.

use crate::PbftLesson;
use crate::protocol::lies::{
    AGAINST_PROOFS, HIDES_PROOF, HONEST, REPEATS_VOTES, SILENT, TWO_PROPOSALS, VOTES_FOR_BOTH,
};
use crate::protocol::{CLIENT, Message, Note, Pbft, Request, Timer, Value};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Lie, NodeId, World};
use kit::scene::Tint;
use kit::session::{Handled, LieChoice, MessageRow, NoteRow, Wanted, Wording};

pub fn colour(value: Value) -> Tint {
    if value == Value::A { Tint(2) } else { Tint(1) }
}

pub fn chip(value: Value) -> (String, Tint) {
    (format!("{value:?}"), colour(value))
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    kit::messages! { wanted, match message {
        Request => {
            kind: Client, exchange: Asks, letters: "Q", handler: "on_requests",
            label: ("requests A, B", "请求 A、B"),
        }
        Propose { value } => {
            kind: Data, exchange: Asks, letters: "PP", handler: "on_propose",
            label: ("propose", "提议"), chip: chip(*value),
        }
        Prepare { value, .. } => {
            kind: Vote, exchange: Answers, letters: "P", handler: "on_prepare",
            label: ("prepare", "准备"), chip: chip(*value),
        }
        Commit { value, .. } => {
            kind: Vote, exchange: Asks, letters: "C", handler: "on_commit",
            label: ("commit", "提交"), chip: chip(*value),
        }
        ViewChange { view, proof: Some(proof) } => {
            kind: Control, exchange: Answers, letters: "VC", handler: "on_view_change",
            label: ("view {view}? proof", "换视图 {view}，证明"), chip: chip(proof.value),
        }
        ViewChange { view, proof: None } => {
            kind: Control, exchange: Answers, letters: "VC", handler: "on_view_change",
            label: ("view {view}? no proof", "换视图 {view}，无证明"),
        }
        NewView { view, value, .. } => {
            kind: Control, exchange: Asks, letters: "NV", handler: "on_new_view",
            label: ("new view {view}", "新视图 {view}"), chip: chip(*value),
        }
        Decided { proof } => {
            kind: Data, exchange: Answers, letters: "D", handler: "execute",
            label: ("decided", "已定"), chip: chip(proof.value),
        }
        Reply { value } => {
            kind: Client, exchange: Answers, letters: "R", handler: "on_reply",
            label: ("executed", "已执行"), chip: chip(*value),
        }
    }}
}

pub fn note(note: &Note, world: Option<&World<Pbft>>, lang: Lang) -> NoteRow {
    use Note::*;
    kit::notes! { world, lang, match note {
        Proposed(view, value) => {
            rank: Major, text: ("proposes {value:?} in view {view}", "在视图 {view} 中提议 {value:?}"),
            timeline_mark: Role, history_label: ("proposes", "提议"),
        }
        ProposedBoth => {
            rank: Major, text: ("proposes A to some backups, and B to others", "向一些备份节点提议 A，向另一些提议 B"),
            timeline_mark: Role, history_label: ("proposes both", "两头提议"),
        }
        Accepted(view, value) => {
            rank: Detail, text: ("accepts {value:?} in view {view}", "在视图 {view} 中接受 {value:?}"),
        }
        Refused(value) => {
            rank: Major,
            text: (
                "refuses a new view, whose proofs do not allow {value:?}",
                "拒绝新视图，因为其中的证明不允许 {value:?}",
            ),
            timeline_mark: Role, history_label: ("refuses", "拒绝"),
        }
        Prepared(value) => {
            rank: Minor, text: ("is prepared for {value:?}", "为 {value:?} 准备好了"),
            history_label: ("prepared", "已准备好"),
        }
        Executed(_, value) => {
            rank: Major, text: ("executes {value:?}", "执行 {value:?}"),
            timeline_mark: Commit, begins_state: ("executed {value:?}", "已执行 {value:?}"), tint: colour(*value),
        }
        AskedForView(view) => {
            rank: Major, text: ("asks for view {view}", "要求切换到视图 {view}"),
            timeline_mark: Role, history_label: ("view change", "视图切换"),
        }
        AskedEveryone => {
            rank: Minor,
            text: ("has no result, and sends its requests to every replica", "没有结果，把请求发给所有副本"),
            history_label: ("asks all", "问所有副本"),
        }
        Declined => { rank: Detail, text: ("cannot take this request now", "现在不能受理这个请求") }
    }}
}

struct LieRow {
    lie: Lie,
    /// Its name in scripts.
    name: &'static str,
    label: Text,
    /// What the lying replica does.
    effect: Text,
}

#[rustfmt::skip]
const LIES: [LieRow; 7] = [
    LieRow {
        lie: TWO_PROPOSALS, name: "two-proposals",
        label: Text::new("propose both, then say nothing", "两头提议，然后沉默"),
        effect: Text::new("as primary it proposes both requests, and it says nothing else",
            "它当主节点时两头提议，此外一言不发"),
    },
    LieRow {
        lie: VOTES_FOR_BOTH, name: "votes-for-both",
        label: Text::new("propose both, and vote for both", "两头提议，两头投票"),
        effect: Text::new("it proposes both requests, and votes for both", "它两头提议，也两头投票"),
    },
    LieRow {
        lie: REPEATS_VOTES, name: "repeats-votes",
        label: Text::new("vote for both, several times", "两头投票，而且重复投"),
        effect: Text::new("it proposes both requests, and votes for both several times", "它两头提议，还两头重复投票"),
    },
    LieRow {
        lie: HIDES_PROOF, name: "hides-proof",
        label: Text::new("hide its proof", "隐瞒自己的证明"),
        effect: Text::new("its view changes hide what it was prepared for", "它在视图切换时隐瞒自己的证明"),
    },
    LieRow {
        lie: AGAINST_PROOFS, name: "against-proofs",
        label: Text::new("propose against the proofs", "违背证明来提议"),
        effect: Text::new("as a new primary it proposes against the proofs", "它当上新的主节点后违背证明来提议"),
    },
    LieRow {
        lie: SILENT, name: "silent",
        label: Text::new("say nothing", "保持沉默"),
        effect: Text::new("it says nothing", "它保持沉默"),
    },
    LieRow {
        lie: HONEST, name: "honest",
        label: Text::new("be honest", "恢复诚实"),
        effect: Text::new("it is honest", "它是诚实的"),
    },
];

/// A lie in a replica's plate.
pub fn short_lie(lie: Lie, lang: Lang) -> Option<&'static str> {
    Some(match lie {
        SILENT => lang.pick("says nothing", "保持沉默"),
        TWO_PROPOSALS => lang.pick("only proposes", "只提议，不投票"),
        VOTES_FOR_BOTH => lang.pick("votes for both", "两头投票"),
        REPEATS_VOTES => lang.pick("repeats votes", "重复投票"),
        HIDES_PROOF => lang.pick("hides its proof", "隐瞒证明"),
        AGAINST_PROOFS => lang.pick("ignores proofs", "违背证明"),
        _ => return None,
    })
}

impl Wording for PbftLesson {
    fn handler(_: &World<Pbft>, node: NodeId, handled: Handled<'_, Pbft>) -> &'static str {
        match handled {
            Handled::Boot => "boot",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(_) if node == CLIENT => "ask_everyone",
            Handled::Timer(_) => "on_timeout",
            Handled::Request(_) if node == CLIENT => "ask_primary",
            Handled::Request(_) => "on_request",
        }
    }
    fn timer(_: &Timer, lang: Lang) -> String {
        say!(lang, "timeout", "超时")
    }
    fn request(_: &Request, lang: Lang) -> String {
        say!(lang, "send A, B", "发送 A 和 B")
    }
    fn reply(value: &Value, lang: Lang) -> String {
        say!(lang, "{value:?} was executed", "执行的是 {value:?}")
    }
    fn parse_request(words: &str) -> Option<Request> {
        (words.trim() == "send").then_some(Request::Send)
    }
    fn print_request(_: &Request) -> String {
        "send".to_owned()
    }
    fn lies(world: &World<Pbft>, node: NodeId) -> Vec<LieChoice> {
        let now = world.slot(node).map(|slot| slot.lie);
        let can_lie = world.protocol().liars & (1 << node.0) != 0;
        let mut all: Vec<_> = LIES.into_iter().filter(|it| can_lie && Some(it.lie) != now).collect();
        // The page's tool Lie applies the first choice, so for a liar that is to be honest again.
        all.sort_by_key(|it| it.lie != HONEST);
        all.into_iter().map(|LieRow { lie, label, .. }| LieChoice { label, lie }).collect()
    }
    fn lie(_: &World<Pbft>, lie: Lie, lang: Lang) -> Option<String> {
        LIES.iter().find(|it| it.lie == lie).map(|it| it.effect.get(lang).to_owned())
    }
    fn parse_lie(_: &World<Pbft>, words: &str) -> Option<Lie> {
        LIES.iter().find(|it| it.name == words).map(|it| it.lie)
    }
    fn print_lie(_: &World<Pbft>, lie: Lie) -> Option<String> {
        LIES.iter().find(|it| it.lie == lie).map(|it| it.name.to_owned())
    }
}
