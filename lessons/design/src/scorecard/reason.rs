//! The reasons for which a design can fail an incident, and the sentences that explain each on the scorecard.
//!
//! A `Cell` is the result of one run, with a `Cause` for each target that it missed. `Cell::sentences` explains one
//! cause. Lost, wrongly charged or late orders get a sentence with their figure. Unserved requests get one sentence
//! from each `explain_*` function that applies; the others return `None`. A *brief* is a level with a client's own
//! targets.

use super::choices::value;
use super::trouble::Symptom;
use super::{Cause, Cell, Choice, Choices};
use engine::i18n::{Lang, say};
use serde::{Deserialize, Serialize};

/// Why a run missed a target. The names of the variants appear in JSON output.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reason {
    /// The old primary confirmed orders after the takeover.
    SplitBrain,
    Deleted,
    /// The standby took over without some orders that had been confirmed before.
    NotCopied,
    ChargedTwice,
    NotCharged,
    /// Retries keep up an overload, long after the fault that began it.
    Storm,
    /// Requests go to a server that is down or offline.
    DeadServer,
    /// No server runs, and the balancer knows it.
    NoHealthyServer,
    LostMessage,
    SlowProvider,
    /// A server is cut off from its cache.
    NoCache,
    /// A cache is down or still filling, and the database is too small to make up for it.
    DatabaseBusy,
    /// No server reaches the primary, and no standby takes over.
    NoDatabase,
    WaitsForStandby,
    /// Answers came late, and nothing more is known.
    TooSlow,
    /// The shop fails without any fault.
    Overloaded,
    /// Every server is offline.
    ZoneOffline,
    /// A cache is down. The database is large enough, but the workers first wait for the cache.
    WaitsForCache,
    /// Requests go to a server that reaches no working primary, while another server does.
    CutOffServer,
    /// The primary is gone, and the standby is about to take over.
    SlowFailover,
    /// The primary is reached, but no monitor renews its lease.
    NoLease,
    /// A server still uses the replaced primary, which waits for its successor.
    OldPrimary,
    /// The parts that a server uses all work, but its workers cannot keep up.
    TooFewWorkers,
    /// The orders are on a database that is out of reach at the end. Only briefs have this reason and those below.
    Gone,
    /// Orders took too long.
    Late,
    /// A rush is too much for the servers.
    ServersBusy,
    /// A rush is too much for the database.
    DatabaseSmall,
    /// Two of three copies are away.
    NoMajority,
}

use Reason::*;

/// The same words in English and in Chinese.
type Bilingual = (&'static str, &'static str);

/// The number of orders with its verb: "3 orders were".
fn orders(count: u32, kind: &str) -> String {
    if count == 1 { format!("1 {kind}order was") } else { format!("{count} {kind}orders were") }
}

impl Cell {
    /// Why this run of the design `choices` missed each target. A sentence that several causes share appears once.
    pub fn explanation(&self, choices: Choices, lang: Lang) -> Option<String> {
        let mut all = Vec::new();
        for (index, cause) in self.causes.iter().enumerate() {
            // The first cause has already said why the database is gone, so a short sentence is enough.
            let follows_from_gone = self.reason == Some(Gone) && cause.reason == NoDatabase;
            if follows_from_gone && self.explain_pages(*cause, choices).is_none() {
                kit::add_once(
                    &mut all,
                    say!(lang, "Without a database, too many requests failed.", "没有了数据库，太多请求都失败了。"),
                );
            } else if self.causes[..index].iter().all(|it| it.reason != cause.reason) {
                self.sentences(*cause, choices, lang).into_iter().for_each(|it| kit::add_once(&mut all, it));
            }
        }
        self.reason.map(|_| all.join(lang.pick(" ", "")))
    }

    /// Why it missed one target.
    pub fn explanation_of(&self, cause: Cause, choices: Choices, lang: Lang) -> String {
        self.sentences(cause, choices, lang).join(lang.pick(" ", ""))
    }

    /// Says how many orders failed but were charged, if any did.
    pub fn charged_failures(&self, lang: Lang) -> Option<String> {
        let count = Some(self.failed_but_charged).filter(|count| *count > 0)?;
        Some(match lang {
            Lang::En if count == 1 => "1 order failed, but was charged.".to_owned(),
            _ => say!(lang, "{count} orders failed, but were charged.", "有 {count} 笔订单失败了，却已经扣款。"),
        })
    }

    fn sentences(&self, cause: Cause, choices: Choices, lang: Lang) -> Vec<String> {
        let with_figure = self
            .explain_wrong_result(cause.reason, choices, lang)
            .or_else(|| self.explain_gone_or_late(cause.reason, choices, lang));
        let words = match cause.reason {
            Late => vec![Some(explain_delay(self.delay.reason)), explain_attempts(self.delay.is_retried, choices)],
            Gone => vec![explain_backup(choices)],
            _ if with_figure.is_some() => Vec::new(),
            reason => vec![
                explain_servers(reason, choices),
                explain_load(reason, cause.symptom, choices),
                explain_database(reason, choices),
                (reason == NoMajority && self.is_zone_gone && choices.get(Choice::Zones) == 2).then_some((
                    "Both of the others were in zone A, and went offline with it.",
                    "另外两个都在可用区 A，随它一起掉线了。",
                )),
                explain_checks(cause.symptom),
                self.explain_pages(cause, choices),
                explain_retries(reason, choices).filter(|_| {
                    let hint = self.cure_of(cause, choices);
                    hint.is_some_and(|it| it.choice == Choice::Retries && it.value > value::OFF)
                }),
            ],
        };
        with_figure
            .into_iter()
            .chain(words.into_iter().flatten().map(|(en, zh)| lang.pick(en, zh).to_owned()))
            .collect()
    }

    /// The reasons that only briefs have, and that come with a figure.
    fn explain_gone_or_late(&self, reason: Reason, choices: Choices, lang: Lang) -> Option<String> {
        let lost = if lang == Lang::En { orders(self.lost, "confirmed ") } else { self.lost.to_string() };
        match reason {
            Gone => {
                let (en, zh) = self.why_gone(choices);
                let why = lang.pick(en, zh);
                Some(say!(
                    lang,
                    "{why} So {lost} out of reach, which counts as lost.",
                    "{why}结果有 {lost} 笔已确认的订单无法访问，按丢失计算。"
                ))
            }
            Late => Some(say!(
                lang,
                "Orders were confirmed too slowly: one in twenty took {} ms or more.",
                "订单确认得太慢：每二十笔中就有一笔用了至少 {} 毫秒。",
                self.slow_ms
            )),
            _ => None,
        }
    }

    fn why_gone(&self, choices: Choices) -> Bilingual {
        let has_copy = choices.get(Choice::Standby) > value::OFF;
        if self.is_zone_gone && !has_copy {
            (
                "The only database was in zone A, which went offline for good.",
                "唯一的数据库在可用区 A，而这个可用区永久掉线了。",
            )
        } else if self.is_zone_gone && choices.get(Choice::Zones) == 1 {
            (
                "Every copy of the database was in zone A, and went offline with it for good.",
                "数据库的所有副本都在可用区 A，随它一起永久掉线了。",
            )
        } else if has_copy && choices.get(Choice::Failover) == value::OFF && !choices.has_raft() {
            (
                "The primary is gone for good, and nothing told the standby to take over.",
                "主库永久不可用，也没有谁让备库接替它。",
            )
        } else if self.is_zone_gone && choices.has_raft() {
            (
                "Two of the three databases were in zone A, which went offline for good.",
                "三个数据库中有两个在可用区 A，而这个可用区永久掉线了。",
            )
        } else {
            (
                "The database with the orders is gone for good, and no other took over.",
                "保存订单的数据库永久不可用，也没有别的数据库接替。",
            )
        }
    }

    /// For a brief that allows every order to fail: why the database's trouble made pages fail too.
    fn explain_pages(&self, cause: Cause, choices: Choices) -> Option<Bilingual> {
        let is_of_database = matches!(cause.reason, NoDatabase | WaitsForStandby);
        if !is_of_database || self.targets.orders_percent > 0 || cause.symptom != Symptom::NoFreeWorker {
            return None;
        }
        Some(match choices.get(Choice::Queue) {
            value::ENDLESS => (
                "Orders may fail here. But they held the workers, so pages waited in endless queues until their users gave up.",
                "这里允许订单失败。但订单占住了工作线程，页面请求只好在没有上限的队列里等到用户放弃。",
            ),
            _ => (
                "Orders may fail here. But they held the workers, so pages found none free.",
                "这里允许订单失败。但订单占住了工作线程，页面请求找不到空闲的线程。",
            ),
        })
    }

    fn explain_wrong_result(&self, reason: Reason, choices: Choices, lang: Lang) -> Option<String> {
        let counted = |count: u32, kind| if lang == Lang::En { orders(count, kind) } else { count.to_string() };
        let (lost, twice, unpaid) =
            (counted(self.lost, "confirmed "), counted(self.twice, ""), counted(self.unpaid, "confirmed "));
        Some(match reason {
            SplitBrain if self.lost > self.lost_after_takeover => {
                let late = counted(self.lost_after_takeover, "confirmed ");
                let early = self.lost - self.lost_after_takeover;
                say!(
                    lang,
                    "Two primaries accepted orders at the same time, so {late} lost. Another {early} had not reached the standby when it took over.",
                    "两个主库同时接受订单，结果丢失了 {late} 笔已确认的订单。另有 {early} 笔在备库接替时还没有复制过去，也丢失了。"
                )
            }
            SplitBrain => say!(
                lang,
                "Two primaries accepted orders at the same time, so {lost} lost.",
                "两个主库同时接受订单，结果丢失了 {lost} 笔已确认的订单。"
            ),
            NotCopied if choices.get(Choice::Standby) == value::SEMI => say!(
                lang,
                "The primary had stopped waiting for its standby. The standby then took over before it had caught up, so {lost} lost.",
                "主库已经不再等待备库，而备库还没追上就接替了主库，结果丢失了 {lost} 笔已确认的订单。"
            ),
            NotCopied => say!(
                lang,
                "The standby took over before it had every order, so {lost} lost.",
                "备库还没拿到全部订单就接替了主库，结果丢失了 {lost} 笔已确认的订单。"
            ),
            Deleted if choices.get(Choice::Backup) > value::OFF => say!(
                lang,
                "The backup lacked the newest of the deleted orders, so {lost} lost.",
                "被删的订单中，最新的那些不在备份里，结果丢失了 {lost} 笔已确认的订单。"
            ),
            Deleted if choices.has_raft() => say!(
                lang,
                "All three copies agreed on the deletion, so {lost} lost.",
                "三份副本一致执行了删除，结果丢失了 {lost} 笔已确认的订单。"
            ),
            Deleted if choices.get(Choice::Standby) > value::OFF => say!(
                lang,
                "The standby copied the deletion too, so {lost} lost.",
                "备库把删除也照做了，结果丢失了 {lost} 笔已确认的订单。"
            ),
            Deleted => say!(
                lang,
                "The deleted orders had no other copy, so {lost} lost.",
                "被删的订单没有别的副本，结果丢失了 {lost} 笔已确认的订单。"
            ),
            ChargedTwice => say!(
                lang,
                "The provider took repeated payments for new ones, so {twice} charged twice.",
                "支付方把重复的扣款请求当成了新的，结果有 {twice} 笔订单被扣了两次款。"
            ),
            NotCharged => say!(
                lang,
                "The fallback confirmed orders before they were paid. Some of those payments never succeeded, so {unpaid} not charged.",
                "降级在付款之前就确认了订单，其中一些扣款始终没有成功，结果有 {unpaid} 笔已确认的订单没有扣款。"
            ),
            _ => return None,
        })
    }
}

/// Why requests reached no server.
fn explain_servers(reason: Reason, choices: Choices) -> Option<Bilingual> {
    Some(match reason {
        DeadServer if choices.get(Choice::Servers) == 1 => {
            ("The only server was down, so nobody answered the requests.", "唯一的服务器宕机了，请求无人答复。")
        }
        DeadServer if choices.get(Choice::Checks) == value::OFF => (
            "The balancer kept sending requests to a server that was down or cut off.",
            "均衡器一直把请求发给已经宕机或失联的服务器。",
        ),
        DeadServer => (
            "A server that was down or cut off still got requests until it had missed two health checks.",
            "服务器宕机或失联后，要连续两次健康检查没有回应才会被移除，在此之前均衡器仍把请求发给它。",
        ),
        NoHealthyServer => (
            "No server was running, so none passed its health checks, and the balancer had nowhere to send requests.",
            "没有一台服务器在运行，健康检查全都通不过，均衡器无处可发。",
        ),
        ZoneOffline => (
            "Every server was in the zone that went offline, so the balancer could reach none.",
            "所有服务器都在掉线的那个可用区里，均衡器一台也联系不上。",
        ),
        LostMessage if choices.get(Choice::Retries) == value::OFF => (
            "Requests and answers were lost on the way, and nobody tried again.",
            "请求和答复在路上丢了，没有人再试一次。",
        ),
        LostMessage => ("Some requests were lost on every attempt.", "有些请求每次尝试都丢了。"),
        _ => return None,
    })
}

/// Why the servers or the database could not keep up.
fn explain_load(reason: Reason, symptom: Symptom, choices: Choices) -> Option<Bilingual> {
    let were_workers_busy = symptom == Symptom::NoFreeWorker;
    Some(match reason {
        Overloaded => (
            "This shop is overloaded even without a fault. With no cache, all 50 requests a second need the database, which can answer 25.",
            "即使没有故障，这家网店也已经过载：没有缓存，每秒 50 个请求都要访问数据库，而它每秒只能处理 25 个。",
        ),
        Storm => (
            "The fault was soon over, but it left long queues. The servers kept answering users who had given up, whose retries kept the queues long.",
            "故障很快就过去了，却留下了很长的队列。服务器一直在答复已经放弃的用户，而他们的重试让队列始终很长。",
        ),
        SlowProvider if were_workers_busy && choices.get(Choice::Payment) == value::TIMEOUT => (
            "Even with the timeout, every order held a worker for 0.9 s, so other requests found none free.",
            "即使有超时，每笔订单也要占用一个工作线程 0.9 秒，其他请求找不到空闲的线程。",
        ),
        SlowProvider if were_workers_busy => (
            "The workers waited for the slow provider, so other requests found none free.",
            "工作线程在等缓慢的支付方，其他请求找不到空闲的线程。",
        ),
        SlowProvider => (
            "The provider did not answer in time, and an order without a payment failed.",
            "支付方没有按时答复，没能扣款的订单就失败了。",
        ),
        NoCache if choices.get(Choice::Database) == value::SMALL => (
            "The servers could not reach a cache, and the database could not answer every request alone.",
            "服务器联系不上缓存，单靠数据库应付不了所有请求。",
        ),
        NoCache | WaitsForCache => (
            "While the cache did not answer, each request for a page held a worker for an extra 0.1 s, so other requests found none free.",
            "缓存没有答复期间，每个页面请求都要多占用工作线程 0.1 秒，其他请求找不到空闲的线程。",
        ),
        DatabaseBusy if choices.get(Choice::Queue) == value::BOUNDED => (
            "While the cache was down or still filling, more requests came than the database could answer, so too many were refused.",
            "缓存宕机和重新填充期间，请求多得数据库处理不过来，太多请求因此被拒绝。",
        ),
        DatabaseBusy => (
            "While the cache was down or still filling, more requests came than the database could answer, so they waited until their users gave up.",
            "缓存宕机和重新填充期间，请求多得数据库处理不过来，只好排队，直到用户放弃。",
        ),
        TooFewWorkers => (
            "Requests piled up during the fault, and the servers in use had too few workers to catch up in time.",
            "故障期间请求越积越多，而仍在使用的服务器工作线程太少，来不及处理完。",
        ),
        ServersBusy if choices.get(Choice::Queue) == value::BOUNDED => (
            "The database kept up with the rush, but the servers’ short queues overflowed, so too many requests were refused.",
            "数据库跟得上抢购，但服务器的短队列装不下，太多请求因此被拒绝。",
        ),
        ServersBusy => (
            "The database kept up with the rush, but the servers had too few workers.",
            "数据库跟得上抢购，但服务器的工作线程太少。",
        ),
        DatabaseSmall => (
            "The rush brought more queries than the database could answer. The workers waited for it, so other requests found none free.",
            "抢购带来的查询超出了数据库的能力。工作线程都在等它，其他请求找不到空闲的线程。",
        ),
        TooSlow => ("Answers came after their users had given up.", "答复到达时，用户已经放弃了。"),
        _ => return None,
    })
}

/// Why servers had no primary that would answer them.
fn explain_database(reason: Reason, choices: Choices) -> Option<Bilingual> {
    Some(match reason {
        NoDatabase if choices.get(Choice::Standby) == value::OFF => {
            ("Servers could not reach the only database.", "服务器联系不上唯一的数据库。")
        }
        NoDatabase => (
            "Servers could not reach the primary, and nothing told the standby to take over.",
            "服务器联系不上主库，也没有谁让备库接替它。",
        ),
        CutOffServer if choices.get(Choice::Checks) == value::DEEP => (
            "Some servers could not reach a working primary, and still got requests until they had missed two health checks.",
            "有些服务器联系不上可用的主库，而在连续两次健康检查没有回应之前，它们仍会收到请求。",
        ),
        CutOffServer => (
            "Some servers could not reach a working primary. The balancer did not check for that, and kept sending them requests.",
            "有些服务器联系不上可用的主库。均衡器不检查这一点，仍然一直把请求发给它们。",
        ),
        NoMajority => (
            "Two of the three databases were away. The one that was left was no majority, so it served nobody.",
            "三个数据库中有两个失联。剩下的一个凑不成多数派，所以不提供任何服务。",
        ),
        SlowFailover if choices.has_raft() => (
            "Servers had no working database until a leader had been elected.",
            "选出领导者之前，服务器没有可用的数据库。",
        ),
        SlowFailover => (
            "Servers had no working primary until the standby had taken over.",
            "在备库完成接替之前，服务器没有可用的主库。",
        ),
        NoLease => (
            "The monitor was down, so nobody renewed the primary’s lease. Without a lease, the primary refused all requests.",
            "监视器宕机，没有谁为主库续租。租约到期后，主库拒绝了所有请求。",
        ),
        OldPrimary => (
            "Nothing stopped the old primary after the takeover, and some servers still used it. It waited for the standby that had replaced it, and so confirmed none of their orders.",
            "备库接替之后，旧主库没有停下，有些服务器仍在用它。它一直在等已经接替自己的备库，所以这些服务器的订单一笔也没有得到确认。",
        ),
        WaitsForStandby => (
            "The primary could not reach its standby, and confirmed no order while it waited.",
            "主库联系不上备库，在等待期间一笔订单也不确认。",
        ),
        _ => return None,
    })
}

/// Why the backup did not save the orders of a database that is gone.
fn explain_backup(choices: Choices) -> Option<Bilingual> {
    (choices.get(Choice::Backup) > value::OFF).then_some((
        "The backup survived, but it can only be restored into a working primary.",
        "备份还在，但它只能恢复到仍在工作的主库里。",
    ))
}

/// What delayed most of the orders that were confirmed too late.
fn explain_delay(reason: Option<Reason>) -> Bilingual {
    match reason {
        None => (
            "The time went into storing each order in the database, and charging it.",
            "时间花在了把订单存入数据库和扣款上。",
        ),
        Some(LostMessage) => ("Their requests or answers were lost on the way.", "它们的请求或答复在路上丢了。"),
        Some(DeadServer | NoHealthyServer | ZoneOffline) => {
            ("At first they reached no working server.", "它们起初没能到达可用的服务器。")
        }
        Some(SlowProvider) => ("The slow provider held them up.", "缓慢的支付方拖住了它们。"),
        Some(WaitsForStandby | OldPrimary) => ("The primary was waiting for its standby.", "主库当时在等备库。"),
        Some(NoDatabase | CutOffServer | SlowFailover | NoLease | NoMajority) => {
            ("At first their server had no working database.", "它们所在的服务器起初没有可用的数据库。")
        }
        Some(Overloaded | DatabaseBusy | DatabaseSmall) => (
            "The database could not keep up, so they found no free worker.",
            "数据库处理不过来，它们找不到空闲的工作线程。",
        ),
        Some(NoCache | WaitsForCache) => {
            ("Without a cache, pages kept the workers busy.", "缓存不可用，页面请求占住了工作线程。")
        }
        Some(_) => ("The servers had no free worker for them.", "服务器没有空闲的工作线程来处理它们。"),
    }
}

fn explain_attempts(is_retried: bool, choices: Choices) -> Option<Bilingual> {
    is_retried.then_some(match choices.get(Choice::Retries) {
        value::AT_ONCE => (
            "So they needed further attempts, and each failed one can take 1.5 s.",
            "于是它们需要重试，而每次失败的尝试最多要花 1.5 秒。",
        ),
        _ => (
            "Backoff then made their users wait about 1 s before the second attempt, and 4 s before a third.",
            "退避又让用户在第二次尝试前等了约 1 秒，第三次之前还要等约 4 秒。",
        ),
    })
}

/// An extra sentence if the cause made every server fail its deep health checks.
fn explain_checks(symptom: Symptom) -> Option<Bilingual> {
    (symptom == Symptom::FailedChecks).then_some((
        "So no server passed its deep health checks, and the balancer had nowhere to send requests.",
        "于是没有一台服务器通过深层健康检查，均衡器无处可发。",
    ))
}

/// An extra sentence for a short fault that later retries would have outlasted.
fn explain_retries(reason: Reason, choices: Choices) -> Option<Bilingual> {
    // The sentence on lost messages says it already.
    if reason == LostMessage {
        return None;
    }
    match choices.get(Choice::Retries) {
        value::OFF => Some(("Nobody tried again later.", "没有人稍后再试一次。")),
        value::AT_ONCE => {
            Some(("Users tried again at once, which was too soon.", "用户立即重试，可那时问题还没有过去。"))
        }
        _ => None,
    }
}
