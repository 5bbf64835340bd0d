//! The wording of messages and notes.

use crate::MapReduceLesson;
use crate::protocol::{COORDINATOR, Counts, Line, MapReduce, Message, Note, Request, STORE, STRAGGLES, Task, Timer};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Lie, NodeId, World};
use kit::phrases;
use kit::scene::Tint;
use kit::session::{Handled, LieChoice, MessageRow, NoteRow, Wanted, Wording};

/// A worker's number, from 1.
pub fn number(worker: NodeId) -> u16 {
    worker.0 - STORE.0
}

pub fn colour(task: Task) -> Tint {
    if matches!(task, Task::Map(_)) { Tint(1) } else { Tint(4) }
}

pub fn name(task: Task, lang: Lang) -> String {
    match task {
        Task::Map(map) => say!(lang, "map {}", "Map {}", map + 1),
        Task::Reduce(reduce) => say!(lang, "reduce {}", "Reduce {}", reduce + 1),
    }
}

pub fn chip(task: Task, lang: Lang) -> (String, Tint) {
    (name(task, lang), colour(task))
}

pub fn word(word: u8, lang: Lang) -> &'static str {
    [lang.pick("red", "红"), lang.pick("blue", "蓝"), lang.pick("green", "绿")][usize::from(word)]
}

pub fn input(words: &[u8], lang: Lang) -> String {
    words.iter().map(|it| word(*it, lang)).collect::<Vec<_>>().join(" ")
}

pub fn lines(lines: &[Line], lang: Lang) -> String {
    let all: Vec<String> = lines.iter().map(|it| format!("{} {}", word(it.word, lang), it.count)).collect();
    if all.is_empty() { say!(lang, "no words", "没有单词") } else { all.join(lang.pick(", ", "，")) }
}

pub fn counts(counts: Counts, lang: Lang) -> String {
    let all = (0..).zip(counts).map(|(word, count)| Line { word, count });
    lines(&all.filter(|it| it.count > 0).collect::<Vec<_>>(), lang)
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    kit::messages! { wanted, match message {
        Run { task, .. } => {
            kind: Control, exchange: Asks, letters: "R", handler: "on_run",
            label: ("run", "执行"), chip: chip(*task, lang),
        }
        Done { task, .. } => {
            kind: Control, exchange: Answers, letters: "D", handler: "on_done",
            label: ("done", "完成"), chip: chip(*task, lang),
        }
        Ping { .. } => { kind: Periodic, exchange: Asks, letters: "P", handler: "on_ping", label: ("ping", "探测") }
        Alive { .. } => {
            kind: Periodic, exchange: Answers, letters: "ok", handler: "on_alive",
            label: ("alive", "还在"),
        }
        Fetch { map, .. } => {
            kind: Data, exchange: Asks, letters: "F", handler: "on_fetch",
            label: ("fetch output {}", "拉取输出 {}", map + 1),
        }
        Counts { counts: share, .. } => {
            kind: Data, exchange: Answers, letters: "C", handler: "on_counts",
            label: {kit::scene::Capsule::new(counts(*share, lang))},
        }
        Write { line, .. } => {
            kind: Data, exchange: Asks, letters: "W", handler: "on_write",
            label: ("write {}", "写入 {}", lines(&[*line], lang)),
        }
        Rename { reduce, .. } => {
            kind: Vote, exchange: Asks, letters: "N", handler: "on_rename",
            label: ("rename to file {}", "重命名为文件 {}", reduce + 1),
        }
        Renamed { .. } => {
            kind: Vote, exchange: Answers, letters: "Y", handler: "on_renamed",
            label: ("renamed", "已重命名"),
        }
    }}
}

pub fn note(note: &Note, world: Option<&World<MapReduce>>, lang: Lang) -> NoteRow {
    use Note::*;
    let task = |task: &Task| name(*task, lang);
    kit::notes! { world, lang, match note {
        Started(it, to) => { rank: Detail, text: ("gives {} to W{}", "把 {} 交给 W{}", task(it), number(*to)) }
        Repeated(it, to) => {
            rank: Major, text: ("gives {} to W{} for another attempt", "把 {} 交给 W{} 重做", task(it), number(*to)),
            timeline_mark: Role, history_label: ("repeats", "重做"),
        }
        BackedUp(it, to) => {
            rank: Major,
            text: ("starts a backup attempt at {} on W{}", "为 {} 在 W{} 上启动备用尝试", task(it), number(*to)),
            timeline_mark: Role, history_label: ("backup", "备用"),
        }
        Accepted(it, by) => {
            rank: Minor, text: ("counts {} as done by W{}", "把 {} 记为已由 W{} 完成", task(it), number(*by)),
            timeline_mark: Commit,
        }
        Ignored(it, by) => {
            rank: Minor,
            text: (
                "already has {}, and does not use the attempt of W{}",
                "已有 {} 的结果，不采用 W{} 的这次尝试",
                task(it), number(*by),
            ),
        }
        Failed(id) => {
            rank: Major,
            text: ("hears nothing from W{}, and counts it as failed", "收不到 W{} 的消息，把它算作故障", number(*id)),
            timeline_mark: Role,
        }
        Undone(it, at) => {
            rank: Major,
            text: (
                "no longer counts {} as done, since its output was on W{}",
                "不再把 {} 算作完成，因为它的输出在 W{} 上",
                task(it), number(*at),
            ),
            timeline_mark: Commit,
        }
        Ended => {
            rank: Major, text: ("ends the job", "结束作业"),
            timeline_mark: Commit, history_label: ("job done", "作业完成"),
        }
        // The history strip shows one state at a time. A map may run during a reduce, so it gets only labels.
        Began(it @ Task::Map(_)) => {
            rank: Detail, text: ("begins {}", "开始 {}", task(it)),
            history_label: ("map", "Map"),
        }
        Finished(it @ Task::Map(_)) => {
            rank: Minor, text: ("finishes {}", "完成 {}", task(it)),
            history_label: ("output", "输出"),
        }
        Began(it) => {
            rank: Detail, text: ("begins {}", "开始 {}", task(it)),
            begins_state: {task(it)}, tint: colour(*it),
        }
        Fetched(it) => {
            rank: Detail, text: ("has its share of the output of {}", "拿到了 {} 的输出中属于自己的部分", task(it)),
        }
        Finished(it) => { rank: Minor, text: ("finishes {}", "完成 {}", task(it)), ends_state: true }
        Wrote(it, line) => {
            rank: Detail, text: ("writes “{1}” for {0}", "为 {0} 写入“{1}”", task(it), lines(&[*line], lang)),
        }
        Published(it) => {
            rank: Major, text: ("has the whole file of an attempt at {}", "有了 {} 一次尝试的完整文件", task(it)),
            timeline_mark: Commit, history_label: ("final", "定稿"),
        }
        Republished(it) => {
            rank: Major,
            text: ("has the whole file of another attempt at {}", "又有了 {} 另一次尝试的完整文件", task(it)),
            timeline_mark: Commit, history_label: ("again", "再次"),
        }
        Declined => {
            rank: Minor,
            text: (
                "starts no job: only the coordinator does, and only once in a run",
                "不启动作业：只有协调者能启动，而且每次运行只启动一次",
            ),
        }
    }}
}

/// The simulator models a straggler as a `Lie`, a fault whose meaning the protocol defines. Zero means no fault.
const FULL_SPEED: Lie = Lie(0);
const STRAGGLING: &str = "straggles";

impl Wording for MapReduceLesson {
    fn handler(_: &World<MapReduce>, node: NodeId, handled: Handled<'_, MapReduce>) -> &'static str {
        match handled {
            Handled::Boot => "boot",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(Timer::Ping) => "ping",
            Handled::Timer(Timer::Backup(_)) => "on_overdue",
            Handled::Timer(Timer::Map) => "step_map",
            Handled::Timer(Timer::Reduce) => "step_reduce",
            Handled::Request(_) if node == COORDINATOR => "start_job",
            Handled::Request(_) => "on_request",
        }
    }
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Ping => say("ping timer", "探测定时器"),
            Timer::Backup(task) => say("backup timer of {}", "{} 的备用定时器", name(*task, lang)),
            Timer::Map => say("step of the map", "Map 的一步"),
            Timer::Reduce => say("step of the reduce", "Reduce 的一步"),
        } }
    }
    fn request(_: &Request, lang: Lang) -> String {
        say!(lang, "start job", "启动作业")
    }
    fn reply((): &(), lang: Lang) -> String {
        say!(lang, "done", "完成")
    }
    fn parse_request(words: &str) -> Option<Request> {
        (words.trim() == "start").then_some(Request::Start)
    }
    fn print_request(_: &Request) -> String {
        "start".to_owned()
    }
    fn lies(_: &World<MapReduce>, node: NodeId) -> Vec<LieChoice> {
        let choices = [
            (Text::new("Work ten times slower", "工作慢十倍"), STRAGGLES),
            (Text::new("Work at full speed", "全速工作"), FULL_SPEED),
        ];
        choices.into_iter().filter(|_| node > STORE).map(|(label, lie)| LieChoice { label, lie }).collect()
    }
    fn lie(_: &World<MapReduce>, lie: Lie, lang: Lang) -> Option<String> {
        (lie == STRAGGLES).then(|| say!(lang, "it works ten times slower", "它的工作慢了十倍"))
    }
    fn parse_lie(_: &World<MapReduce>, words: &str) -> Option<Lie> {
        (words == STRAGGLING).then_some(STRAGGLES)
    }
    fn print_lie(_: &World<MapReduce>, lie: Lie) -> Option<String> {
        (lie == STRAGGLES).then(|| STRAGGLING.to_owned())
    }
}
