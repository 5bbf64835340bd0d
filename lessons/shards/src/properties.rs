//! The properties: one owner, each request once, no money made or lost, right answers, and that everything finishes.

use crate::furthest::Furthest;
use crate::groups::{Database, Record, Step, World};
use crate::ledger::Ledger;
use crate::protocol::{Account, Group, OPENING_BALANCE, Shards, Status, Variant};
use crate::setup::BROKEN;
use crate::told::{Bounds, Told, WrongReply};
use crate::{ShardsLesson as This, history, plans, view};
use engine::checks::linearizable::Judged;
use engine::checks::{Kind, Watch, sometimes};
use engine::explore::Planned;
use engine::explore::random::Setting;
use engine::i18n::{Text, text};
use engine::sim::{Micros, NodeId, Random};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, HistoryJudge, Lesson, Params, Service, Tolerance};
use kit::{Memory, PropertyRow, RequestNumbers, add_once, answers, progress_monitor, property, stateful_monitor};

#[rustfmt::skip]
const ONE_OWNER: PropertyRow = ("one-owner", Kind::Always, Text::new("One owner", "唯一属主"), Text::new(
    "No shard is served by both groups at once, and one of them always has a copy.",
    "任何分片都不会同时由两个组提供服务，并且总有一个组保存着它的副本。"));
#[rustfmt::skip]
const ONCE: PropertyRow = ("once", Kind::Always, Text::new("Once", "只有一次"), Text::new(
    "No deposit, transfer or move is executed twice, however often it is sent.",
    "任何存款、转账或迁移，无论发送多少次，都不会执行两次。"));
#[rustfmt::skip]
const TOTAL: PropertyRow = ("total", Kind::Always, Text::new("The total is right", "总额正确"), Text::new(
    "The accounts and the money on its way between them add up to 300, plus the deposits.",
    "各账户的余额加上在途的钱，等于 300 加上各笔存款。"));
#[rustfmt::skip]
const KEPT: PropertyRow = ("kept", Kind::Always, Text::new("Replies are true", "答复属实"), Text::new(
    "A client gets the reply to its own request, and each balance that it reads includes every deposit and transfer that was confirmed before.",
    "客户端得到的是自己那个请求的答复，它读到的每个余额都包含此前已确认的每笔存款和转账。"));
#[rustfmt::skip]
const FINISHES: PropertyRow = ("finishes", Kind::Eventually, Text::new("Moves and transfers finish", "迁移和转账终会结束"), Text::new(
    "After the last fault, a time comes at which no shard is frozen or locked.",
    "最后一次故障之后，终会出现没有任何分片被冻结或锁定的时刻。"));
#[rustfmt::skip]
const ANSWERED: PropertyRow = ("answered", Kind::Eventually, Text::new("Clients are answered", "客户端终会得到答复"), Text::new(
    "After the last fault, requests get replies again.",
    "最后一次故障之后，请求会重新得到答复。"));

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const PROMISES: &'static [Promise] = &[
        Promise::new("total", "No money is lost, and none is made.", "钱不会丢失，也不会凭空多出。"),
        Promise::new(
            "one-owner",
            "No account is served by both groups at once.",
            "任何账户都不会同时由两个组提供服务。",
        ),
    ];
    const SERVICES: &'static [Service<Shards>] = &[Service::new("answered")];
    /// A transfer takes five entries on three servers each.
    const REQUEST_BYTES: usize = 3_000;

    fn properties(_: &Params) -> Vec<Watch<Shards>> {
        vec![
            property(ONE_OWNER, stateful_monitor(Books::wrong_owners))
                .with_goal(sometimes(|world, _| wrong_owners(&Database::of(world)))),
            property(ONCE, stateful_monitor(Books::executed_twice)),
            property(TOTAL, stateful_monitor(Books::wrong_total)).with_goal(stateful_monitor(wrong_total_on_disks)),
            property(KEPT, stateful_monitor(wrong_reply)),
            property(FINISHES, progress_monitor(all_finished)),
            property(ANSWERED, progress_monitor(answered)),
        ]
    }
    fn further_faults(params: &Params, setting: &Setting, random: &mut Random) -> Vec<Planned> {
        plans::races(crate::setup::latency(params), setting, random)
    }
    fn tolerance(_: &World, pace: Micros) -> Option<Tolerance<Shards>> {
        Some(plans::lasting_faults(pace))
    }
    fn needs_late_messages(params: &Params) -> bool {
        let variants = Self::protocol(params).variants;
        variants.has(Variant::OldInstall) || variants.has(Variant::LatePrepare)
    }
    fn history_judge(_: &Params) -> Option<HistoryJudge<Shards>> {
        Some(HistoryJudge::linearizable::<Self>())
    }
    fn linearizable(records: &mut dyn Iterator<Item = &Record>, limit: u64) -> Option<Judged> {
        Some(history::judge(records, limit))
    }
    /// Repeats make the logs grow without requests.
    fn weight(world: &World) -> usize {
        world.slots().iter().map(|slot| slot.disk.raft.log.entries().len()).sum()
    }
}

/// What the safety properties remember. Until a disk loses data, the disks and the leaders' notes are enough.
#[derive(Clone, Hash, Default)]
struct Books {
    groups: Furthest,
    ledger: Ledger,
    told: Told,
    numbers: RequestNumbers,
    /// The numbers that a client has given to more than one request.
    reused: Vec<(NodeId, u64)>,
}

impl Books {
    fn wrong_owners(&mut self, world: &World, _: Step) -> Option<Text> {
        self.groups.follow(world);
        wrong_owners(&self.groups.database())
    }

    fn executed_twice(&mut self, world: &World, step: Step) -> Option<Text> {
        // A request whose execution was lost may rightly be executed again.
        if self.groups.follow(world) {
            self.ledger = Ledger::default();
        }
        if let Some(number) = self.numbers.follow(world, step) {
            add_once(&mut self.reused, number);
        }
        self.ledger.observe(world, step);
        let repeated = self.ledger.repeated.take().filter(|it| !self.reused.contains(&(it.client, it.sequence)))?;
        let (client, sequence) = (view::name(repeated.client), repeated.sequence);
        Some(text!("Request #{sequence} of {client} was executed twice.", "{client} 的请求 #{sequence} 执行了两次。"))
    }

    fn wrong_total(&mut self, world: &World, step: Step) -> Option<Text> {
        self.groups.follow(world);
        self.ledger.observe(world, step);
        self.told.follow(step);
        // After a loss of data, the leaders' notes no longer say which deposits count.
        let due = if world.last_data_loss().is_some() { self.told.total } else { booked_total(&self.ledger) };
        wrong_total(&self.groups.database(), due)
    }
}

fn wrong_owners(database: &Database) -> Option<Text> {
    Account::ALL.into_iter().find_map(|account| {
        if database.has_two_owners(account) {
            return Some(text!("Both groups own {account:?}.", "两个组都拥有 {account:?}。"));
        }
        let is_lost = Group::ALL.iter().all(|group| database.has(*group, account, Status::Absent));
        is_lost.then(|| text!("Neither group has a copy of {account:?}.", "两个组都没有 {account:?} 的副本。"))
    })
}

fn booked_total(ledger: &Ledger) -> Bounds {
    let total = 3 * i64::from(OPENING_BALANCE) + ledger.deposits.cast_signed();
    Bounds { least: total, most: total }
}

fn wrong_total(database: &Database, due: Bounds) -> Option<Text> {
    let total = database.total().cast_signed();
    if due.contains(total) {
        return None;
    }
    let Text { en, zh } = in_words(due, total);
    Some(Text::made(format!("The total is {total}, but should be {en}."), format!("总额是 {total}，但应当{zh}。")))
}

/// The goal of a task, which must stay solved by the runs that have solved it.
fn wrong_total_on_disks(ledger: &mut Ledger, world: &World, step: Step) -> Option<Text> {
    ledger.observe(world, step);
    wrong_total(&Database::of(world), booked_total(ledger))
}

fn wrong_reply(told: &mut Told, _: &World, step: Step) -> Option<Text> {
    Some(match told.follow(step)? {
        WrongReply::Balance { client, account, balance, due } => {
            let (client, Text { en, zh }) = (view::name(client), in_words(due, balance.into()));
            Text::made(
                format!(
                    "{client} has read {balance} for {account:?}. By the requests and their replies, it should be {en}."
                ),
                format!("{client} 读到 {account:?} 的余额是 {balance}。按照各个请求及其答复，余额应当{zh}。"),
            )
        }
        WrongReply::Kind { client } => {
            let client = view::name(client);
            text!("{client} has got the reply to another request.", "{client} 得到的是另一个请求的答复。")
        }
    })
}

/// The bound that an amount misses.
fn in_words(Bounds { least, most }: Bounds, amount: i64) -> Text {
    if least == most {
        text!("{least}", "是 {least}")
    } else if amount < least {
        text!("at least {least}", "至少是 {least}")
    } else {
        text!("at most {most}", "至多是 {most}")
    }
}

fn all_finished(world: &World, _: Step) -> Option<Text> {
    Database::of(world).is_settled().then_some(Text::new("No shard is frozen or locked.", "没有分片被冻结或锁定。"))
}

fn answered(_: &World, step: Step) -> Option<Text> {
    let has_reply = answers(step).any(|(.., reply)| reply.is_some());
    has_reply.then_some(Text::new("A client has got a reply.", "有客户端得到了答复。"))
}
