//! The faults that a learner can name. A cause is a fault and its place.

use super::Name;
use crate::i18n::{Lang, fill};
use crate::ui::model::challenge::{Words, in_lang};

/// A cause is played in several *takes*, which differ in when it begins and how strong it is. The judge rehearses so many.
pub const TAKES: usize = 3;
/// The last is for the tests, which check that a take unknown to the judge still fits.
const DELAYS_MS: [u64; TAKES + 1] = [0, 130, 270, 60];
const STRENGTHS_PERCENT: [u64; TAKES + 1] = [100, 85, 120, 110];

#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Place {
    Node,
    TwoNodes,
    Link,
    /// One direction of a link.
    Direction,
}

pub struct Fault {
    /// Its name in addresses.
    pub id: &'static str,
    pub place: Place,
    pub name: Words,
    pub meaning: Words,
    /// A sentence without its full stop. `{0}` and `{1}` are the places.
    statement: Words,
    /// Lines of a script. `{2}` is the strength. A line with `{3}` is repeated for each other node.
    acts: &'static [&'static str],
    strength: u64,
    /// How much later than other faults it comes.
    delay_ms: u64,
}

impl Fault {
    pub fn restarts(&self) -> bool {
        self.acts.iter().any(|act| act.starts_with("restart ") || act.starts_with("wipe "))
    }

    pub fn changes_clock(&self) -> bool {
        self.acts.iter().any(|act| act.starts_with("drift "))
    }
}

#[derive(Copy, Clone)]
pub struct Cause {
    pub fault: &'static Fault,
    pub first: Name,
    pub second: Option<Name>,
}

impl PartialEq for Cause {
    fn eq(&self, other: &Self) -> bool {
        (self.fault.id, self.first, self.second) == (other.fault.id, other.first, other.second)
    }
}

impl Cause {
    /// Its name in addresses, such as `one-way.S.C1`.
    pub fn id(self) -> String {
        Vec::from_iter([self.fault.id].into_iter().chain(self.places())).join(".")
    }

    pub fn places(self) -> impl Iterator<Item = Name> {
        [self.first].into_iter().chain(self.second)
    }

    /// A text with the places filled in.
    pub fn in_words(self, words: Words, lang: Lang) -> String {
        fill(in_lang(words, lang), &Vec::from_iter(self.places()))
    }

    pub fn statement(self, lang: Lang) -> String {
        self.in_words(self.fault.statement, lang)
    }

    pub fn place(self, lang: Lang) -> String {
        let words = match self.fault.place {
            Place::Node => ("{0}", "{0}"),
            Place::TwoNodes => ("{0} and {1}", "{0} 和 {1}"),
            Place::Link => ("between {0} and {1}", "{0} 和 {1} 之间"),
            Place::Direction => ("from {0} to {1}", "从 {0} 到 {1}"),
        };
        self.in_words(words, lang)
    }

    /// How long after the case's onset it begins.
    pub fn delay_ms(self, take: usize) -> u64 {
        self.fault.delay_ms + DELAYS_MS[take]
    }

    /// `everyone` has the names of all nodes of the run.
    pub fn acts(self, take: usize, everyone: &[String]) -> Vec<String> {
        let strength = (self.fault.strength * STRENGTHS_PERCENT[take] / 100).to_string();
        let act = |line, other: &str| fill(line, &[self.first, self.second.unwrap_or_default(), &strength, other]);
        let mut acts = Vec::new();
        for line in self.fault.acts {
            if line.contains("{3}") {
                acts.extend(everyone.iter().filter(|it| *it != self.first).map(|other| act(line, other)));
            } else {
                acts.push(act(line, ""));
            }
        }
        acts
    }
}

pub const CRASHED: Fault = Fault {
    id: "crashed",
    place: Place::Node,
    name: ("A crash", "崩溃"),
    meaning: ("A node has stopped, and stays down.", "一个节点停止了，一直没有再启动。"),
    statement: ("{0} has crashed", "{0} 崩溃了"),
    acts: &["crash {0}"],
    strength: 0,
    delay_ms: 0,
};

pub const FROZEN: Fault = Fault {
    id: "frozen",
    name: ("A freeze", "卡死"),
    meaning: ("A node's program is stuck, and handles nothing.", "一个节点的程序卡住了，什么也不处理。"),
    statement: ("{0} is frozen", "{0} 卡死了"),
    acts: &["pause {0}"],
    ..CRASHED
};

pub const CUT_OFF: Fault = Fault {
    id: "cut-off",
    name: ("No network", "断网"),
    meaning: ("A node runs, but nobody reaches it, not even you.", "一个节点在运行，但谁也联系不上它，你也一样。"),
    statement: ("{0} has no network", "{0} 断网了"),
    acts: &["cut {0}-{3}"],
    ..CRASHED
};

pub const DEAF: Fault = Fault {
    id: "deaf",
    name: ("A deaf node", "只发不收"),
    meaning: ("All messages to it are lost. It can still send.", "发给一个节点的消息全部丢失。它仍能发送。"),
    statement: ("{0} hears nobody", "{0} 收不到任何消息"),
    acts: &["cut {3}>{0}"],
    ..CRASHED
};

pub const MUTE: Fault = Fault {
    id: "mute",
    name: ("A mute node", "只收不发"),
    meaning: ("All messages from it are lost. It still hears.", "一个节点发出的消息全部丢失。它仍能接收。"),
    statement: ("Nobody hears {0}", "{0} 的消息谁也收不到"),
    acts: &["cut {0}>{3}"],
    ..CRASHED
};

pub const fn slow(by_ms: u64) -> Fault {
    Fault {
        id: "slow",
        name: ("A slow machine", "机器变慢"),
        meaning: ("A node handles every message late.", "一个节点处理每条消息都很迟。"),
        statement: ("{0} is slow", "{0} 变慢了"),
        acts: &["slow {0} {2}ms"],
        strength: by_ms,
        ..CRASHED
    }
}

pub const ONE_WAY: Fault = Fault {
    id: "one-way",
    place: Place::Direction,
    name: ("A link cut one way", "链路单向中断"),
    meaning: ("It loses all messages in one direction.", "一条链路上，一个方向的消息全部丢失。"),
    statement: ("Messages from {0} to {1} are lost", "从 {0} 到 {1} 的消息全部丢失"),
    acts: &["cut {0}>{1}"],
    ..CRASHED
};

pub const LOSSY: Fault = Fault {
    id: "lossy",
    place: Place::Link,
    name: ("A lossy link", "链路丢消息"),
    meaning: ("It loses some of the messages, in both directions.", "一条链路在两个方向上都丢失一部分消息。"),
    statement: ("The link {0}–{1} loses some messages", "链路 {0}–{1} 丢失一部分消息"),
    acts: &["loss {0}-{1} {2}%"],
    strength: 60,
    ..CRASHED
};

pub const FAST_CLOCK: Fault = Fault {
    id: "fast-clock",
    name: ("A fast clock", "时钟过快"),
    meaning: ("A node's timers run out too early.", "一个节点的定时器到期得太早。"),
    statement: ("{0}'s clock runs fast", "{0} 的时钟走得太快"),
    acts: &["drift {0} +{2}%"],
    strength: 300,
    ..CRASHED
};

pub const SLOW_CLOCK: Fault = Fault {
    id: "slow-clock",
    name: ("A slow clock", "时钟过慢"),
    meaning: ("A node's timers run out too late.", "一个节点的定时器到期得太晚。"),
    statement: ("{0}'s clock runs slow", "{0} 的时钟走得太慢"),
    acts: &["drift {0} -{2}%"],
    strength: 75,
    ..CRASHED
};

/// It comes late enough to follow a write that is made just after the onset.
pub const RESTARTED: Fault = Fault {
    id: "restarted",
    name: ("A restart", "重启"),
    meaning: ("A node went down, and came back with its disk.", "一个节点停了一下，又带着原来的磁盘回来了。"),
    statement: ("{0} restarted with its disk", "{0} 带着原来的磁盘重启了"),
    acts: &["crash {0}", "restart {0}"],
    delay_ms: 600,
    ..CRASHED
};

pub const WIPED: Fault = Fault {
    id: "wiped",
    name: ("A lost disk", "磁盘丢失"),
    meaning: ("A node went down, and came back with an empty disk.", "一个节点停了一下，回来时磁盘是空的。"),
    statement: ("{0} has lost its disk", "{0} 丢了磁盘"),
    acts: &["crash {0}", "wipe {0}"],
    ..RESTARTED
};

pub const ERRORS: Fault = Fault {
    id: "errors",
    name: ("A broken program", "程序损坏"),
    meaning: (
        "A server answers every request with an error, without doing the work.",
        "一台服务器不做处理，对每个请求都直接报错。",
    ),
    statement: ("{0}'s program is broken", "{0} 的程序坏了"),
    acts: &["lie {0} quick-error"],
    ..CRASHED
};

pub const ONE_WRONG: Fault = Fault {
    id: "one-wrong",
    name: ("One faulty module", "一个模块出错"),
    meaning: ("It computes wrong results.", "它算出错误的结果。"),
    statement: ("{0} alone computes wrongly", "只有 {0} 算错了"),
    acts: &["lie {0} wrong"],
    ..CRASHED
};

pub const TWO_WRONG: Fault = Fault {
    id: "two-wrong",
    place: Place::TwoNodes,
    name: ("Two faulty modules", "两个模块出错"),
    meaning: ("They have the same bug.", "它们有同一个缺陷。"),
    statement: ("{0} and {1} have the same bug", "{0} 和 {1} 有同一个缺陷"),
    acts: &["lie {0} alike", "lie {1} alike"],
    ..CRASHED
};
