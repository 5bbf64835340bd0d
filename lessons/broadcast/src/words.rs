//! The wording of entries, messages and notes.

use crate::BroadcastLesson;
use crate::protocol::{Broadcast, Entry, Kind, MEMBERS_MAX, Message, Note, Post, Request, Timer, Vector};
use engine::i18n::{Lang, Text, say};
use engine::sim::{NodeId, World};
use kit::phrases;
use kit::scene::Tint;
use kit::session::{Handled, MessageRow, NoteRow, Wanted, Wording};

/// What each member writes: a remark, a question and an answer.
#[rustfmt::skip]
static WORDS: [[Text; 3]; MEMBERS_MAX] = [
    [Text::new("Soup", "喝汤"), Text::new("Lunch?", "吃饭？"), Text::new("Sure!", "当然！")],
    [Text::new("Pizza", "比萨"), Text::new("Tea?", "喝茶？"), Text::new("Yes!", "好啊！")],
    [Text::new("Sushi", "寿司"), Text::new("Cake?", "蛋糕？"), Text::new("OK!", "可以！")],
    [Text::new("Salad", "沙拉"), Text::new("Walk?", "散步？"), Text::new("Fine!", "行啊！")],
    [Text::new("Rice", "米饭"), Text::new("Film?", "电影？"), Text::new("Great!", "好呀！")],
];

pub fn colour(author: NodeId) -> Tint {
    Tint([1, 2, 7, 4, 5][author.index()])
}

/// The words of an entry. After an author's first they end in its number, so that no two entries look alike.
pub fn label(entry: Entry, lang: Lang) -> String {
    let kind = match entry.kind {
        Kind::Remark => 0,
        Kind::Question => 1,
        Kind::Answer { .. } => 2,
    };
    let words = WORDS[entry.author.index()][kind].get(lang);
    match entry.nth {
        1 => words.to_owned(),
        nth => format!("{words} {nth}"),
    }
}

/// A vector such as `[1,0,0]`. Trailing zeros are dropped, down to a length of `len_min`.
pub fn vector(counts: &Vector, len_min: usize) -> String {
    let used = counts.iter().rposition(|count| *count > 0).map_or(0, |last| last + 1);
    let counts = counts[..used.max(len_min)].iter().map(u32::to_string);
    format!("[{}]", kit::join_with(counts, ","))
}

/// The label of a post in flight: its vector or its position in the total order, if it has one.
fn heading(post: &Post, lang: Lang) -> String {
    match (post.needs, post.place) {
        (Some(needs), _) if needs.iter().any(|count| *count > 0) => {
            say!(lang, "needs {}", "依赖 {}", vector(&needs, 3))
        }
        (_, Some(place)) => say!(lang, "place {place}", "第 {place} 位"),
        (_, None) => say!(lang, "post", "帖子"),
    }
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    let lang = wanted.lang();
    let chip = |post: &Post| (label(post.entry, lang), colour(post.entry.author));
    kit::messages! { wanted, match message {
        Message::Post(post) => {
            kind: Data, exchange: Asks, letters: "M", handler: "on_post",
            label: {heading(post, lang)}, chip: chip(post),
            description: (
                "post {} of P{}: “{}” ({})",
                "P{1} 的第 {0} 号帖子：“{2}”（{3}）",
                post.id.number, post.id.author, label(post.entry, lang), heading(post, lang),
            ),
        }
        Message::Place(post) => {
            kind: Vote, exchange: Asks, letters: "N", handler: "on_post",
            label: ("which place?", "排第几？"), chip: chip(post),
            description: ("please give “{}” a place", "请为“{}”指定位置", label(post.entry, lang)),
        }
        Message::Got(id) => {
            kind: Data, exchange: Acks, letters: "ok", handler: "on_got",
            label: ("got it", "收到"),
            description: ("got post {} of P{}", "已收到 P{1} 的第 {0} 号帖子", id.number, id.author),
        }
    }}
}

pub fn note(note: &Note, world: Option<&World<Broadcast>>, lang: Lang) -> NoteRow {
    let words = |entry: &Entry| label(*entry, lang);
    kit::notes! { world, lang, match note {
        Note::Posted(it) => { rank: Minor, text: ("posts “{}”", "发出“{}”", words(it)) }
        Note::Shown(it) => {
            rank: Major, text: ("shows “{}”", "显示“{}”", words(it)),
            timeline_mark: Commit, begins_state: {words(it)}, tint: colour(it.author),
        }
        Note::Held(it) => {
            rank: Major,
            text: ("holds back “{}”, because an earlier post is missing", "因为还缺更早的帖子，暂存“{}”", words(it)),
            timeline_mark: Role, history_label: ("holds back", "暂存"),
        }
        Note::Placed(it, place) => {
            rank: Minor, text: ("gives “{}” place {place}", "把“{}”排在第 {place} 位", words(it)),
        }
        Note::Relayed(it) => {
            rank: Minor, text: ("relays “{}” to the others", "把“{}”转发给其他成员", words(it)),
            history_label: ("relays", "转发"),
        }
        Note::Repeated(it) => {
            rank: Minor, text: ("repeats “{}”, which is not confirmed yet", "重发尚未得到确认的“{}”", words(it)),
            history_label: ("repeats", "重发"),
        }
        Note::Ignored(it) => {
            rank: Minor,
            text: ("ignores “{}”, because it has seen that number", "见过这个编号，于是忽略“{}”", words(it)),
        }
    }}
}

impl Wording for BroadcastLesson {
    fn handler(_: &World<Broadcast>, _: NodeId, handled: Handled<'_, Broadcast>) -> &'static str {
        match handled {
            Handled::Boot => "boot",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(Timer::Repeat(_)) => "repeat",
            Handled::Timer(Timer::Answer(_)) | Handled::Request(_) => "post",
        }
    }
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Repeat(id) => say("retry timer for post {} of P{}", "P{1} 第 {0} 号帖子的重发定时器", id.number, id.author),
            Timer::Answer(to) => say("timer for the answer to post {to}", "回答第 {to} 号帖子的定时器"),
        } }
    }
    fn request(request: &Request, lang: Lang) -> String {
        phrases! { lang, match request {
            Request::Ask => say("ask a question", "提一个问题"),
            Request::Post => say("post a remark", "发一个帖子"),
        } }
    }
    fn reply(entry: &Entry, lang: Lang) -> String {
        say!(lang, "{} is shown", "{} 已显示", label(*entry, lang))
    }
    fn parse_request(words: &str) -> Option<Request> {
        let is_named = |request: &Request| Self::print_request(request) == words.trim();
        [Request::Ask, Request::Post].into_iter().find(is_named)
    }
    fn print_request(request: &Request) -> String {
        match request {
            Request::Ask => "ask".to_owned(),
            Request::Post => "post".to_owned(),
        }
    }
}
