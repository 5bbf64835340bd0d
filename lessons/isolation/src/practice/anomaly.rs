//! The practice question `isolation/anomaly`: which anomaly does a history of two transactions show?
//!
//! The lesson's own checks give the answer. The explanation is built from [`Dependency`]s: a read has *observed* the
//! other client's write if it returned that value, and otherwise has *missed* it.

use super::by_name;
use crate::anomalies::{dependency_cycle, dirty_read, lost_update_by_stamps, read_skew};
use crate::bank::{C1, C2, stored};
use crate::protocol::{self, Isolation, Key, Message, Note, Statement};
use crate::words::{name, tint};
use engine::i18n::{Lang, Text, say};
use kit::scene::Tint;
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, Value, View, WrongRule};
use serde::Serialize;

// Each id names both an option of the question and the case that it answers.
const DIRTY_READ: &str = "dirty-read";
const LOST_UPDATE: &str = "lost-update";
const READ_SKEW: &str = "read-skew";
const WRITE_SKEW: &str = "write-skew";
const NONE: &str = "none";

#[derive(Serialize)]
pub struct Anomaly {
    /// In the order in which the database ran them.
    history: Vec<Row>,
}

#[derive(Serialize)]
struct Row {
    client: u16,
    statement: Action,
}

impl Row {
    /// The client's column in the table: 0 for C1, and 1 for C2.
    fn column(&self) -> usize {
        usize::from(self.client - C1.0)
    }
}

#[derive(Copy, Clone, Serialize)]
#[serde(rename_all = "lowercase")]
enum Action {
    Get(#[serde(serialize_with = "by_name")] Key, i64),
    Put(#[serde(serialize_with = "by_name")] Key, i64),
    Commit,
}

/// A read of an account that the other client writes, earlier or later.
#[derive(Copy, Clone)]
struct Dependency {
    /// The index of the read in the history.
    get_row: usize,
    /// The index of the write.
    put_row: usize,
    reader: u16,
    writer: u16,
    key: Key,
    read: i64,
    written: i64,
}

impl Kind for Anomaly {
    type P = Isolation;
    const ID: &str = "anomaly";
    const TITLE: &Text = &Text::new("Naming an anomaly", "辨认异常");
    const FORM: Form = Form::WorkOut;
    const SECTION: &str = "explain.levels";
    const CASES: &[Case] = &[
        Case::new(DIRTY_READ, "A read of an uncommitted write", "读到尚未提交的写入").answered(DIRTY_READ),
        Case::new(LOST_UPDATE, "A write over a change that it never saw", "覆盖了没见过的修改").answered(LOST_UPDATE),
        Case::new(NONE, "Transactions that overlap without harm", "事务交错执行，但没有异常").answered(NONE),
        Case::new(READ_SKEW, "Reads from before and after a commit", "两次读取分别在一次提交的前后")
            .answered(READ_SKEW),
        Case::new(WRITE_SKEW, "Each changes what the other has read", "各自修改了对方读过的账户").answered(WRITE_SKEW),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "A dirty read sees another's uncommitted write. An update is lost when a transaction overwrites a change made after its read. Read skew is reading committed values that were never current together. In write skew, two transactions write different accounts, and each has read the old value of the account that the other writes.",
            "脏读是读到别人尚未提交的写入。丢失更新是事务覆盖了别人在它读取之后所做的修改。读偏斜是读到的几个已提交的值从未同时是最新的。写偏斜是两个事务写不同的账户，而各自都读了对方所写账户的旧值。",
        )
    }

    /// Takes the history once both clients have committed their first transactions, if these were interleaved.
    fn given(view: &View<'_, Isolation>) -> Option<Self> {
        let (_, Message::Do(_, Statement::Commit)) = view.message()? else { return None };
        let (world, trace) = view.everything()?;
        if [C1, C2].iter().any(|id| stored(world).committed[id.index()] != 1) {
            return None;
        }
        let mut history = Vec::new();
        for (_, note) in kit::notes(trace) {
            let Note::Answered { client, statement, answer } = *note else { continue };
            let statement = match (statement, answer) {
                (Statement::Get(key), protocol::Answer::Value(value)) => Action::Get(key, value),
                (Statement::Put(key, value), protocol::Answer::Ok) => Action::Put(key, value),
                (Statement::Commit, protocol::Answer::Ok) => Action::Commit,
                _ => return None,
            };
            history.push(Row { client: client.0, statement });
        }
        let client_switches = history.windows(2).filter(|it| it[0].client != it[1].client).count();
        (client_switches > 1).then_some(Self { history })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let question = lang.pick(
            "Every account holds 50 at first. A read of an uncommitted write counts as dirty even if its writer commits later. Which anomaly does this history show?",
            "每个账户起初都是 50。读到未提交的写入就算脏读，即使写入者后来提交了。这段历史中出现了哪种异常？",
        );
        let mut prompt = Prompt::new(lang.pick("Two transactions have overlapped.", "两个事务交错执行。"), question)
            .headings([say!(lang, "time", "时间"), name(C1), name(C2)])
            .option(DIRTY_READ, lang.pick("A dirty read", "脏读"))
            .option(LOST_UPDATE, lang.pick("A lost update", "丢失更新"))
            .option(READ_SKEW, lang.pick("Read skew", "读偏斜"))
            .option(WRITE_SKEW, lang.pick("Write skew", "写偏斜"))
            .option(NONE, lang.pick("None of these", "以上都没有"))
            .ordered();
        for (index, row) in self.history.iter().enumerate() {
            let mut cells = [Value::words(""), Value::words("")];
            cells[row.column()] = match row.statement {
                Action::Get(key, value) => Value::chip(say!(lang, "get {key}={value}", "读 {key}={value}"), tint(key)),
                Action::Put(key, value) => Value::chip(say!(lang, "put {key}={value}", "写 {key}={value}"), tint(key)),
                Action::Commit => Value::chip(lang.pick("commit", "提交"), Tint::NEUTRAL),
            };
            prompt = prompt.state(Field::new(&index.to_string(), &(index + 1).to_string(), cells));
        }
        prompt
    }

    /// `None` for a history with two anomalies, or one that no explanation in `reason` fits.
    fn answer(&self, outcome: &Outcome<'_, Isolation>) -> Option<Answer> {
        let (world, trace) = (outcome.world, outcome.trace);
        let skew = read_skew(&mut Default::default(), world, trace);
        let anomaly = match (dirty_read(world, trace), lost_update_by_stamps(world, trace), skew) {
            (Some(_), None, None) => DIRTY_READ,
            (None, Some(_), None) => LOST_UPDATE,
            (None, None, Some(_)) => READ_SKEW,
            (None, None, None) => dependency_cycle(&mut Default::default(), world, trace).map_or(NONE, |_| WRITE_SKEW),
            _ => return None,
        };
        self.reason(anomaly, Lang::En).map(|_| Answer::one(anomaly))
    }

    fn wrong_rules(&self, right: &Answer) -> Vec<WrongRule> {
        vec![WrongRule::new("reading only committed values is safe", NONE).only_if(!right.has(DIRTY_READ))]
    }

    fn explain(&self, answer: &Answer, lang: Lang) -> Explanation {
        let case = Self::CASES.iter().map(|it| it.id).find(|id| answer.has(id)).unwrap_or(NONE);
        let (rows, reason) = self.reason(case, lang).expect("only a history with a reason gets an answer");
        rows.into_iter().fold(Explanation::new(case, reason), |so_far, row| {
            so_far.outline_value(&row.to_string(), self.history[row].column())
        })
    }
}

impl Anomaly {
    fn dependencies(&self) -> Vec<Dependency> {
        let mut all = Vec::new();
        for (get_row, get) in self.history.iter().enumerate() {
            for (put_row, put) in self.history.iter().enumerate().filter(|(_, it)| it.client != get.client) {
                if let (Action::Get(key, read), Action::Put(put_key, written)) = (get.statement, put.statement)
                    && key == put_key
                {
                    all.push(Dependency {
                        get_row,
                        put_row,
                        reader: get.client,
                        writer: put.client,
                        key,
                        read,
                        written,
                    });
                }
            }
        }
        all
    }

    /// The rows of the history that show an anomaly, and its explanation.
    fn reason(&self, anomaly: &str, lang: Lang) -> Option<(Vec<usize>, String)> {
        // The reads that returned the other client's write, and those that did not.
        let (observed, missed): (Vec<_>, Vec<_>) =
            self.dependencies().into_iter().partition(|it| it.read == it.written);
        // A client's last statement is its commit.
        let commit_row = |client: u16| self.history.iter().rposition(|it| it.client == client);
        let missed_by = |client: u16| missed.iter().copied().find(|it| it.reader == client);
        Some(match anomaly {
            DIRTY_READ => {
                let Dependency { get_row, put_row, reader, writer, key, read, .. } = *observed.first()?;
                let commit = commit_row(writer)?;
                (
                    vec![get_row, put_row, commit],
                    say!(
                        lang,
                        "C{reader} reads {key}={read} at time {}, but C{writer} commits that write only at time {}. That is a dirty read, even though the commit follows: C{writer} could still have aborted. No unseen change is overwritten, so no update is lost. Read skew and write skew are about committed values.",
                        "C{reader} 在时刻 {} 读到 {key}={read}，而 C{writer} 到时刻 {} 才提交这次写入。即使后来提交了，这也是脏读，因为当时 C{writer} 仍可能中止。没有谁覆盖没见过的修改，所以没有丢失更新；读偏斜和写偏斜说的则是已提交的值。",
                        get_row + 1,
                        commit + 1
                    ),
                )
            }
            LOST_UPDATE => {
                // The client that commits last is the one that overwrites.
                let Dependency { get_row, put_row, reader, writer, key, read, written } =
                    missed_by(self.history.last()?.client)?;
                let last_put = self
                    .history
                    .iter()
                    .rposition(|it| matches!(it.statement, Action::Put(put_key, _) if put_key == key))?;
                (
                    vec![get_row, put_row, last_put],
                    say!(
                        lang,
                        "C{reader} reads {key}={read}, and C{writer} then commits {key}={written}. C{reader} overwrites that without having seen it, so C{writer}'s update is lost. Both write the same account, whereas write skew needs two. Each reads from one committed state, so there is no dirty read or read skew.",
                        "C{reader} 读到 {key}={read}，随后 C{writer} 提交了 {key}={written}。C{reader} 没见过这个值就把它覆盖了，于是 C{writer} 的更新丢失。双方写的是同一个账户，而写偏斜写的是不同的账户。各自读到的都是某一时刻已提交的状态，所以没有脏读或读偏斜。"
                    ),
                )
            }
            READ_SKEW => {
                let Dependency { get_row, reader, writer, key, read, .. } = *observed.first()?;
                let old = missed_by(reader)?;
                (
                    vec![old.get_row, commit_row(writer)?, get_row],
                    say!(
                        lang,
                        "C{reader} reads {}={} before C{writer}'s commit, which changes both accounts, and {key}={read} after it. Both values were committed, so neither read is dirty. But they were never current together: that is read skew. No update is lost by overwriting, and in write skew neither sees the other's write.",
                        "C{writer} 的提交同时修改了两个账户，C{reader} 在它之前读到 {}={}，在它之后读到 {key}={read}。两个值都已提交，所以不是脏读；但它们从未同时是最新的，这就是读偏斜。没有更新因覆盖而丢失；若是写偏斜，双方都不会看到对方的写入。",
                        old.key,
                        old.read
                    ),
                )
            }
            WRITE_SKEW => {
                let (one, other) = (missed_by(C1.0)?, missed_by(C2.0)?);
                (
                    vec![one.get_row, one.put_row, other.get_row, other.put_row],
                    say!(
                        lang,
                        "C1 reads the old {0} and writes {1}, while C2 reads the old {1} and writes {0}. No serial order allows that: it is write skew. They write different accounts, so no update is lost. Each reads from one committed state, so there is no dirty read or read skew.",
                        "C1 读了 {0} 的旧值并写 {1}，C2 读了 {1} 的旧值并写 {0}。逐个执行不可能如此，这是写偏斜。双方写的是不同的账户，没有更新丢失。各自读到的都是某一时刻已提交的状态，所以没有脏读或读偏斜。",
                        one.key,
                        other.key
                    ),
                )
            }
            _ => {
                // No anomaly. In the serial order, a reader precedes a write that it missed, and follows one it saw.
                let order = missed.first().map(|it| (it.reader, it.writer));
                let (first, second) = order.or(observed.first().map(|it| (it.writer, it.reader)))?;
                (
                    missed.iter().chain(&observed).map(|it| it.get_row).collect(),
                    say!(
                        lang,
                        "Every read returns a committed value, so none is dirty. The reads and the final balances are the same as if all of C{first} had run before C{second}. With a lost update, read skew or write skew, no such serial order would exist.",
                        "每次读到的都是已提交的值，所以没有脏读。读取结果和最终余额，都与先执行完 C{first}、再执行 C{second} 时相同。若有丢失更新、读偏斜或写偏斜，就不存在这样的串行顺序。"
                    ),
                )
            }
        })
    }
}
