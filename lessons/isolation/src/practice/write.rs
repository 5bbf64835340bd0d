//! The practice question `isolation/write`: does the database take a write, let it wait, or abort its transaction?

use super::by_name;
use crate::protocol::{self, Database, Isolation, Key, Level, Lock, Message, Node, Note, Statement};
use crate::words::{name, tint};
use engine::i18n::{Lang, Text, say};
use kit::joined;
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, Value, View, WrongRule};
use serde::{Serialize, Serializer};

const TAKE: &str = "take";
const WAIT: &str = "wait";
const CONFLICT: &str = "abort-conflict";
const DEADLOCK: &str = "abort-deadlock";
const LOCKS_MAX: usize = 4;

#[derive(Serialize)]
pub struct Write {
    #[serde(serialize_with = "by_id")]
    level: Level,
    client: String,
    #[serde(serialize_with = "by_name")]
    account: Key,
    /// The last commit before the transaction began, and the last that wrote the account; 0 for none.
    began_after: u32,
    written_in: u32,
    locks: Vec<ClientLock>,
    waiting: Option<ClientLock>,
}

fn by_id<S: Serializer>(level: &Level, to: S) -> Result<S::Ok, S::Error> {
    to.serialize_str(["read-committed", "snapshot", "serializable"][*level as usize])
}

/// A lock that a client holds or waits for.
#[derive(Serialize)]
struct ClientLock {
    client: String,
    #[serde(serialize_with = "by_name")]
    account: Key,
    is_shared: bool,
}

impl ClientLock {
    fn chip(&self, lang: Lang) -> Value {
        let mode = if self.is_shared { lang.pick("shared", "共享") } else { lang.pick("exclusive", "排他") };
        Value::chip(say!(lang, "{}: {} {mode}", "{}：{} {mode}", self.client, self.account), tint(self.account))
    }
}

fn held_locks(protocol: &Isolation, database: &Database) -> Vec<ClientLock> {
    let holders = |account: Key| {
        protocol.client_ids().filter_map(move |id| {
            let lock = database.transaction(id)?.locks[account as usize]?;
            Some(ClientLock { client: name(id), account, is_shared: lock == Lock::Shared })
        })
    };
    Key::ALL.into_iter().flat_map(holders).collect()
}

fn awaited_locks(database: &Database) -> Vec<ClientLock> {
    let awaited = |&(client, statement)| match statement {
        Statement::Get(account) => Some(ClientLock { client: name(client), account, is_shared: true }),
        Statement::Put(account, _) | Statement::Add(account, _) => {
            Some(ClientLock { client: name(client), account, is_shared: false })
        }
        _ => None,
    };
    database.waiting.iter().filter_map(awaited).collect()
}

fn lock_fields(held: &[ClientLock], awaited: &[ClientLock], lang: Lang) -> [Field; 2] {
    let field = |id, label, locks: &[ClientLock]| {
        Field::new(id, label, locks.iter().map(|it| it.chip(lang))).or(lang.pick("none", "无"))
    };
    [
        field("locks", lang.pick("locks held", "持有的锁"), held),
        field("waiting", lang.pick("locks awaited", "等待的锁"), awaited),
    ]
}

impl Kind for Write {
    type P = Isolation;
    const ID: &str = "write";
    const TITLE: &Text = &Text::new("Taking, blocking or aborting a write", "执行、阻塞还是中止写入");
    const FORM: Form = Form::Do;
    const CASES: &[Case] = &[
        Case::new("free", "Nobody else has locked or changed the account", "账户没有被别人锁定或修改").answered(TAKE),
        Case::new("exclusive-lock", "Another writer has the lock", "另一个写入者持有锁").answered(WAIT),
        Case::new("newer-than-snapshot", "A version that is newer than the snapshot", "账户有比快照更新的版本")
            .answered(CONFLICT),
        Case::new("shared-lock", "A reader has a shared lock", "读取者持有共享锁").answered(WAIT),
        Case::new("cycle", "The write closes a cycle of waits", "写入使等待形成环").answered(DEADLOCK),
        Case::new(
            "newer-without-snapshot",
            "A newer version, without snapshot isolation",
            "非快照隔离下遇到更新的版本",
        )
        .answered(TAKE),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "A write needs an exclusive lock, so it waits while another transaction has any lock on its account. If that closes a cycle of waits, it fails with a deadlock. Only with snapshot isolation, it fails with a conflict if the account has a version newer than the snapshot.",
            "写入需要排他锁，所以只要别的事务在该账户上持有任何锁，它就得等待。若等待因此形成环，写入以死锁失败。只有在快照隔离下，账户有比快照更新的版本时，写入才以冲突失败。",
        )
    }

    fn given(view: &View<'_, Isolation>) -> Option<Self> {
        let (from, &Message::Do(call, Statement::Put(account, _) | Statement::Add(account, _))) = view.message()?
        else {
            return None;
        };
        let Node::Database(database) = view.node? else { return None };
        let own = database.transaction(from).filter(|it| it.call.transaction == call.transaction && it.call < call)?;
        let (locks, mut awaited) = (held_locks(view.protocol, database), awaited_locks(database));
        if awaited.len() != database.waiting.len() || awaited.len() > 1 {
            return None;
        }
        let waiting = awaited.pop();
        let (level, written_in) = (view.protocol.level, view.disk.newest(account).stamp);
        let given = Self { level, client: name(from), account, began_after: own.snapshot, written_in, locks, waiting };
        (given.locks.len() <= LOCKS_MAX && !given.is_disputed()).then_some(given)
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let Self { client, account, .. } = self;
        let level = match self.level {
            Level::ReadCommitted => lang.pick("read committed", "读已提交"),
            Level::Snapshot => lang.pick("snapshot isolation", "快照隔离"),
            Level::Serializable => lang.pick("serializable (two-phase locking)", "可串行化（两阶段锁）"),
        };
        let began = match self.began_after {
            0 => say!(lang, "before any commit", "所有提交之前"),
            commit => say!(lang, "right after commit {commit}", "紧接第 {commit} 次提交之后"),
        };
        let written = match self.written_in {
            0 => say!(lang, "the opening balance", "初始余额"),
            commit => say!(lang, "from commit {commit}", "来自第 {commit} 次提交"),
        };
        let question = lang.pick(
            "You lock and check each write when it arrives, not at the commit. In a deadlock, you abort the last to ask. What do you do?",
            "写入一到达你就加锁并检查，不等到提交时。遇到死锁，你中止最后提出请求的一方。你怎么做？",
        );
        let [held, awaited] = lock_fields(&self.locks, self.waiting.as_slice(), lang);
        Prompt::new(
            say!(lang, "{client}'s transaction wants to write {account}.", "{client} 的事务要写 {account}。"),
            question,
        )
        .role(lang.pick("database", "数据库"))
        .state(Field::words("level", lang.pick("level", "隔离级别"), level))
        .state(Field::words("began", &say!(lang, "{client} began", "{client} 开始于"), began))
        .state(Field::words("version", &say!(lang, "newest {account}", "{account} 的最新版本"), written))
        .state(held)
        .state(awaited)
        .event(Field::new("account", lang.pick("writes to", "写入账户"), [Value::chip(account, tint(*account))]))
        .option(TAKE, lang.pick("Take the write now", "立即执行写入"))
        .option(WAIT, lang.pick("Let the write wait", "让写入等待"))
        .option(CONFLICT, lang.pick("Abort with “conflict”", "以“冲突”中止事务"))
        .option(DEADLOCK, lang.pick("Abort with “deadlock”", "以“死锁”中止事务"))
    }

    fn answer(&self, outcome: &Outcome<'_, Isolation>) -> Option<Answer> {
        let option = outcome.notes.iter().find_map(|note| match *note {
            Note::Blocked { .. } => Some(WAIT),
            Note::Answered { client, answer, .. } if name(client) == self.client => match answer {
                protocol::Answer::Conflict => Some(CONFLICT),
                protocol::Answer::Deadlock => Some(DEADLOCK),
                _ => (!answer.is_failure()).then_some(TAKE),
            },
            _ => None,
        });
        option.map(Answer::one)
    }

    fn state_after(&self, outcome: &Outcome<'_, Isolation>, lang: Lang) -> Vec<Field> {
        let Node::Database(database) = outcome.node else { return Vec::new() };
        lock_fields(&held_locks(outcome.world.protocol(), database), &awaited_locks(database), lang).into()
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        vec![
            WrongRule::new("a blocked write deadlocks whenever somebody waits", DEADLOCK)
                .only_if(!self.rival_locks().is_empty() && self.waiting.is_some()),
            WrongRule::new(
                "only locks decide, and a blocked write waits",
                if self.rival_locks().is_empty() { TAKE } else { WAIT },
            ),
        ]
    }

    fn explain(&self, answer: &Answer, lang: Lang) -> Explanation {
        let Self { client, account, written_in, .. } = self;
        let rivals = self.rival_locks();
        let holders = joined(rivals.iter().map(|it| self.locks[*it].client.clone()), lang.pick(" and ", " 和 "));
        let no_conflict = match self.level {
            Level::Snapshot => say!(
                lang,
                "No commit has changed {account} since {client}'s snapshot, so there is no conflict now.",
                "{client} 取得快照之后没有提交修改过 {account}，所以目前没有冲突。"
            ),
            _ => say!(
                lang,
                "Of these three levels (read committed, snapshot isolation and two-phase locking), only snapshot isolation aborts for a conflict.",
                "在读已提交、快照隔离和两阶段锁这三个级别中，只有快照隔离才会因冲突而中止事务。"
            ),
        };
        let explanation = match (rivals.first(), &self.waiting) {
            (Some(_), Some(waiter)) if answer.has(DEADLOCK) => Explanation::new("cycle", say!(lang,
                "{client} would have to wait for {0}'s lock on {account}, but {0} already waits for {client}'s lock on {1}. Neither could ever go on. You abort {client}, whose write closes the cycle. {no_conflict}",
                "{client} 得等待 {0} 在 {account} 上的锁，而 {0} 已经在等 {client} 在 {1} 上的锁，双方都将永远等下去。是 {client} 的写入使等待形成了环，所以中止它。{no_conflict}",
                waiter.client, waiter.account)).outline(&["waiting"]),
            (Some(lock), _) if self.locks[*lock].is_shared => Explanation::new("shared-lock", say!(lang,
                "A write needs an exclusive lock, which even a shared lock of another client blocks. So {client} waits for {holders}, and that closes no cycle. {no_conflict}",
                "写入需要排他锁，别人的锁即使是共享锁也会挡住它。所以 {client} 要等待 {holders}，这不会形成环。{no_conflict}")),
            (Some(_), _) => Explanation::new("exclusive-lock", say!(lang,
                "{holders} has the exclusive lock on {account}, so {client} waits. That is no deadlock, since {holders} is not waiting for {client}. {no_conflict}",
                "{holders} 持有 {account} 的排他锁，所以 {client} 要等待。{holders} 并没有在等 {client}，因此不是死锁。{no_conflict}")),
            (None, _) if *written_in <= self.began_after => Explanation::new("free", say!(lang,
                "No other client has a lock on {account}, so {client} has nobody to wait for, and cannot deadlock. {no_conflict}",
                "没有别的客户端持有 {account} 的锁，所以 {client} 不必等待，也不会死锁。{no_conflict}")).outline(&["locks", "began", "version"]),
            (None, _) if self.level == Level::Snapshot => Explanation::new("newer-than-snapshot", say!(lang,
                "Commit {written_in} changed {account} after {client} took its snapshot. With snapshot isolation, a write must not replace a version that it cannot see, even if the lock is free. Waiting would not help, since that version is committed. Without a wait, there is no deadlock.",
                "{client} 取得快照之后，第 {written_in} 次提交修改了 {account}。快照隔离下，即使锁空着，写入也不能取代自己看不到的版本。那个版本已经提交，等待也无济于事。没有等待，也就没有死锁。"))
                .outline(&["level", "began", "version"]),
            (None, _) => Explanation::new("newer-without-snapshot", say!(lang,
                "Commit {written_in} changed {account} after {client} began, which would be a conflict with snapshot isolation. At this level the locks alone decide, and no other client has one on {account}. So there is no wait, and no deadlock.",
                "{client} 开始之后，第 {written_in} 次提交修改了 {account}，这在快照隔离下算作冲突。当前级别只看锁，而没有别的客户端持有 {account} 的锁，所以不必等待，也不会死锁。"))
                .outline(&["level", "locks"]),
        };
        rivals.into_iter().fold(explanation, |so_far, it| so_far.outline_value("locks", it))
    }
}

impl Write {
    /// The indexes of other clients' locks on the account.
    fn rival_locks(&self) -> Vec<usize> {
        let is_rival = |lock: &ClientLock| lock.account == self.account && lock.client != self.client;
        (0..self.locks.len()).filter(|it| is_rival(&self.locks[*it])).collect()
    }

    /// Whether real databases would answer differently. They differ in whether a write may pass a waiter, and in
    /// whether a write with a conflict waits before it fails.
    fn is_disputed(&self) -> bool {
        let rivals = self.rival_locks();
        let is_holder = |waiter: &ClientLock| rivals.iter().any(|it| self.locks[*it].client == waiter.client);
        self.waiting.as_ref().is_some_and(|it| it.account == self.account && !is_holder(it))
            || !rivals.is_empty() && self.level == Level::Snapshot && self.written_in > self.began_after
    }
}
