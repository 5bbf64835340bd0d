//! Messages and notes in words.

use super::super::{Mode, ModeWording, VotingLesson, World};
use super::plates::version_label;
use super::view::WRITE;
use crate::protocol::quorum::{Message, Note, Quorum, Reply, Request, Timer};
use engine::i18n::{Lang, say};
use kit::scene::Tint;
use kit::session::{MessageRow, NoteRow, Picture, Wanted};

fn version(version: u64, value: u64, lang: Lang) -> String {
    say!(lang, "version {version} = {value}", "版本 {version} = {value}")
}

impl ModeWording for Quorum {
    fn message(message: &Message, wanted: Wanted) -> MessageRow {
        let copy = |number: &u64, value: &u64| version(*number, *value, wanted.lang());
        let chip = |version: &u64| (version_label(*version, wanted.lang()), Tint::cycle(*version));
        kit::messages! { wanted, match message {
            Message::Inquire { .. } => {
                kind: Data, exchange: Asks, letters: "?", handler: "quorum/representative::on_client_message",
                label: ("which version?", "哪个版本？"),
                description: ("which version do you have?", "你有哪个版本？"),
            }
            Message::Have { version, value, .. } => {
                kind: Data, exchange: Answers, letters: "v", handler: "quorum/client::on_have",
                label: ("I have", "我有"), chip: chip(version),
                description: ("I have {}", "我有{}", copy(version, value)),
            }
            Message::Locked { .. } => {
                kind: Data, exchange: Answers, letters: "L", handler: "quorum/client::on_answer",
                label: ("I am locked", "我已锁定"),
            }
            Message::Ask { version, value, .. } => {
                kind: Vote, exchange: Asks, letters: "+", handler: "quorum/representative::on_ask",
                label: ("vote on", "请表决"), chip: chip(version),
                description: ("do you agree to {}?", "同意{}吗？", copy(version, value)),
            }
            Message::Agree { .. } => {
                kind: Vote, exchange: Answers, letters: "Y", handler: "quorum/client::on_vote",
                label: ("I agree", "同意"),
            }
            Message::Refuse { .. } => {
                kind: Vote, exchange: Answers, letters: "N", handler: "quorum/client::on_vote",
                label: ("I refuse", "拒绝"),
            }
            Message::Execute { version, value, .. } => {
                kind: Control, exchange: Asks, letters: "E", handler: "quorum/representative::on_client_message",
                label: ("store", "写入"), chip: chip(version),
                description: ("it passed, execute {}", "已通过，执行{}", copy(version, value)),
            }
            Message::Abandon { .. } => {
                kind: Control, exchange: Asks, letters: "X", handler: "quorum/representative::on_client_message",
                label: ("abandon it", "放弃"),
                description: ("it did not pass", "未通过，放弃"),
            }
            Message::Doubt { .. } => {
                kind: Control, exchange: Asks, letters: "D", handler: "quorum/client::tell_what_came",
                label: ("did it pass?", "通过了吗？"),
                description: ("what was the outcome?", "结果如何？"),
            }
        }}
    }
    fn note(note: &Note, world: Option<&World>, lang: Lang) -> NoteRow {
        let name = VotingLesson::name;
        kit::notes! { world, lang, match note {
            Note::Knows { version, .. } => {
                rank: Minor,
                text: (
                    "hears from enough copies and takes version {version} as the newest",
                    "收到足够的答复，认定版本 {version} 最新",
                ),
                timeline_mark: Client, history_label: ("version known", "得知版本"),
            }
            Note::Agreed { client, version } => {
                rank: Minor,
                text: (
                    "agrees to {}'s update to version {version} and is locked",
                    "同意 {} 更新到版本 {version}，并锁定",
                    name(world, *client),
                ),
                begins_state: ("is locked", "已锁定"), tint: WRITE,
            }
            Note::Refused { client, version, .. } => {
                rank: Minor,
                text: (
                    "refuses {}'s update to version {version}",
                    "拒绝 {} 更新到版本 {version}",
                    name(world, *client),
                ),
            }
            Note::Passed { version, value, votes, .. } => {
                rank: Major,
                text: (
                    "passes x={value} as version {version} with {votes} of {} votes",
                    "以 {votes}/{} 票通过版本 {version}，值为 {value}",
                    Self::of(world).map_or(0, Self::votes_all),
                ),
                timeline_mark: Commit, history_label: ("passed", "通过"),
            }
            Note::Abandoned { .. } => {
                rank: Major, text: ("abandons its update for lack of votes", "因票数不足而放弃更新"),
                timeline_mark: Client, history_label: ("abandoned", "放弃"),
            }
            Note::Executed { version } => {
                rank: Minor, text: ("stores version {version}", "写入版本 {version}"),
                ends_state: true,
            }
            Note::Unlocked => {
                rank: Minor, text: ("drops the update that it agreed to and is unlocked", "丢弃已同意的更新，解除锁定"),
                ends_state: true,
            }
            Note::InDoubt { client } => {
                rank: Minor,
                text: (
                    "is still locked and asks {} whether the update passed",
                    "仍被锁定，询问 {} 更新是否通过",
                    name(world, *client),
                ),
            }
            Note::QueueFull => { rank: Minor, text: ("has a full queue and drops the request", "队列已满，丢弃了请求") }
            Note::NotAClient => {
                rank: Minor, text: ("is not a client and ignores the request", "不是客户端，忽略了请求"),
            }
        }}
    }
    fn timer(timer: Timer, lang: Lang) -> String {
        match timer {
            Timer::Retry => say!(lang, "client retry timer", "客户端重试定时器"),
            Timer::Doubt => say!(lang, "doubt timer", "存疑定时器"),
        }
    }
    fn request(request: Request, lang: Lang) -> String {
        match request {
            Request::Add(more) => say!(lang, "add {more}", "加 {more}"),
            Request::Read => say!(lang, "read", "读取"),
        }
    }
    fn reply(reply: &Reply, lang: Lang) -> String {
        match *reply {
            Reply::Passed(number, value) => {
                let what = version(number, value, lang);
                say!(lang, "passed: {what}", "已通过：{what}")
            }
            Reply::Value(number, value) => version(number, value, lang),
            Reply::Refused => say!(lang, "refused: another update was faster", "被拒绝：别的更新更快"),
            Reply::TooFew => say!(lang, "too few representatives could be reached", "联系不到足够的票"),
        }
    }
}
