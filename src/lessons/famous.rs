//! Famous failures of real systems, each with the stored run of a lesson in which the same thing happens.

use crate::i18n::Text;

/// A failure that became known.
#[derive(Debug)]
pub struct Famous {
    /// The lesson that has the run.
    pub lesson: &'static str,
    /// The name of the stored run.
    pub show: &'static str,
    /// Who it happened to, and when.
    pub title: Text,
    /// What happened.
    pub words: Text,
    /// The source of the account: its name and URL.
    pub source: (&'static str, &'static str),
}

/// The failures, the oldest first.
#[rustfmt::skip]
pub static FAMOUS: &[Famous] = &[
    Famous {
        lesson: "consistent-hashing",
        show: "mistake.modulo-is-fine",
        title: Text::new("Last.fm, 2007: one more cache server", "Last.fm，2007\u{a0}年：多了一台缓存服务器"),
        words: Text::new(
            "Each new cache server changed the place of almost every key. The cache was empty again, and the database collapsed under the load.",
            "每增加一台缓存服务器，几乎所有键都换了位置。缓存形同清空，数据库随即被压垮。",
        ),
        source: ("Richard Jones, memcached mailing list", "https://lists.danga.com/pipermail/memcached/2007-April/003834.html"),
    },
    Famous {
        lesson: "heartbeat",
        show: "variant.acts-in-doubt",
        title: Text::new("GitHub, 2012: servers power each other off", "GitHub，2012\u{a0}年：服务器互相关机"),
        words: Text::new(
            "The network was silent for 90 seconds. Servers took their healthy partners for dead and ordered them to power off.",
            "网络中断了 90 秒。服务器以为正常运行的搭档已经宕机，便命令对方关机。",
        ),
        source: ("Mark Imbriaco, GitHub", "https://github.blog/2012-12-26-downtime-last-saturday/"),
    },
    Famous {
        lesson: "raft",
        show: "variant.commit-by-counting",
        title: Text::new("LogCabin, 2013: figure 8 of the Raft paper", "LogCabin，2013\u{a0}年：Raft 论文图 8"),
        words: Text::new(
            "A majority stored an entry of an earlier term, so the leader committed it. The next leader overwrote it.",
            "一个较早任期的条目存到了多数派上，领导者便把它提交了。下一任领导者却覆盖了它。",
        ),
        source: ("logcabin #44", "https://github.com/logcabin/logcabin/issues/44"),
    },
    Famous {
        lesson: "paxos",
        show: "variant.votes-ignored",
        title: Text::new("Cassandra, 2013: confirmed writes are lost", "Cassandra，2013\u{a0}年：已确认的写入丢失"),
        words: Text::new(
            "A machine overlooked a value that others had accepted, and proposed its own. Both values were confirmed.",
            "一台机器漏看了其他机器已接受的值，提出了自己的值。结果两个值都得到了确认。",
        ),
        source: ("CASSANDRA-6012", "https://issues.apache.org/jira/browse/CASSANDRA-6012"),
    },
    Famous {
        lesson: "raft",
        show: "variant.reads-unconfirmed",
        title: Text::new("etcd, 2014: a former leader answers reads", "etcd，2014\u{a0}年：卸任的领导者仍在答复"),
        words: Text::new(
            "A server still believed that it was the leader, and answered reads without asking the others. Clients got old values.",
            "一台服务器仍以为自己是领导者，没有询问别人就答复了读请求。客户端读到了旧值。",
        ),
        source: ("etcd, issue 741", "https://github.com/etcd-io/etcd/issues/741"),
    },
    Famous {
        lesson: "raft",
        show: "variant.truncates-always",
        title: Text::new("akka-raft, 2015: a log that grows shorter", "akka-raft，2015\u{a0}年：越变越短的日志"),
        words: Text::new(
            "An old message arrived late, and the follower deleted every entry after it. The leader had already counted those entries.",
            "一条迟到的旧消息让跟随者删掉了其后的所有条目，而领导者早已把这些条目计入多数。",
        ),
        source: ("akka-raft #66", "https://github.com/ktoso/akka-raft/issues/66"),
    },
    Famous {
        lesson: "retry",
        show: "mistake.retries-only-help",
        title: Text::new("DynamoDB, 2015: a retry storm", "DynamoDB，2015\u{a0}年：重试风暴"),
        words: Text::new(
            "The network had recovered, but the servers went on repeating requests that took too long. Their retries kept a service overloaded for hours.",
            "网络早已恢复，服务器却不断重复那些超时的请求。重试让一个内部服务连续过载了几个小时。",
        ),
        source: ("Amazon Web Services", "https://aws.amazon.com/message/5467D2/"),
    },
    Famous {
        lesson: "quorum-replication",
        show: "variant.joins-empty",
        title: Text::new("Monzo, 2019: a quorum of empty servers", "Monzo，2019\u{a0}年：空服务器凑成了法定人数"),
        words: Text::new(
            "New servers answered reads before they had copied their data. A quorum then reported that stored values did not exist.",
            "新服务器还没有复制数据，就开始应答读取。它们凑足了法定人数，明明存在的值却被报告为不存在。",
        ),
        source: ("Monzo", "https://monzo.com/blog/2019/09/08/why-monzo-wasnt-working-on-july-29th"),
    },
    Famous {
        lesson: "paxos",
        show: "variant.quorums-apart",
        title: Text::new("ScyllaDB, 2019: two quorums that do not meet", "ScyllaDB，2019\u{a0}年：互不相交的两个多数派"),
        words: Text::new(
            "If a new machine replaces an old one without its memory of accepted values, a quorum can decide something else.",
            "如果新机器顶替旧机器时没有带上已接受的值，另一个多数派就可能作出不同的决定。",
        ),
        source: ("scylladb #5251", "https://github.com/scylladb/scylladb/issues/5251"),
    },
    Famous {
        lesson: "raft",
        show: "mistake.half-cut",
        title: Text::new("Cloudflare, 2020: half a broken switch", "Cloudflare，2020\u{a0}年：半坏的交换机"),
        words: Text::new(
            "One link between two servers failed, and repeated elections blocked all writes. This run shows what such a fault can do to basic Raft.",
            "两台服务器之间的一条链路出了故障，反复的选举阻塞了所有写入。这次运行展示这类故障对基本的 Raft 有什么影响。",
        ),
        source: ("Tom Lianza and Chris Snook, Cloudflare", "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/"),
    },
    Famous {
        lesson: "raft",
        show: "task.deaf-leader",
        title: Text::new("Raft's deaf leader, described in 2020", "Raft 的“失聪”领导者，2020\u{a0}年的分析"),
        words: Text::new(
            "A leader can send but hears nothing. Its heartbeats prevent an election, and no client gets an answer.",
            "领导者能发消息，却什么也收不到。它的心跳让别人无法发起选举，客户端永远等不到答复。",
        ),
        source: ("Heidi Howard and Ittai Abraham", "https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/"),
    },
    Famous {
        lesson: "raft",
        show: "variant.vote-not-persisted",
        title: Text::new("SeaweedFS, 2026: a server votes twice", "SeaweedFS，2026\u{a0}年：一台服务器投了两次票"),
        words: Text::new(
            "A server forgot its vote in a restart and voted again. One term got two leaders.",
            "一台服务器重启后忘了自己投过票，又投了一次。同一个任期出现了两个领导者。",
        ),
        source: ("seaweedfs/raft #9", "https://github.com/seaweedfs/raft/pull/9"),
    },
    Famous {
        lesson: "isolation",
        show: "variant.no-conflict-check",
        title: Text::new("MySQL, 2023: two commits, one update", "MySQL，2023\u{a0}年：两次提交，一次更新"),
        words: Text::new(
            "In tests at the default isolation level, two transactions read the same value and changed it. Both committed, and one change was lost.",
            "在默认隔离级别下的测试中，两个事务读到同一个值并各自修改。两者都提交了，其中一次修改却丢了。",
        ),
        source: ("Jepsen, MySQL 8.0.34", "https://jepsen.io/analyses/mysql-8.0.34"),
    },
    Famous {
        lesson: "message-log",
        show: "variant.acks-one",
        title: Text::new("Kafka, 2026: confirmed messages vanish", "Kafka，2026\u{a0}年：已确认的消息消失"),
        words: Text::new(
            "With acks=1, the leader confirmed messages before others had copied them. A planned change of the leader was enough to lose them.",
            "设置为 acks=1 时，领导者不等别人复制就确认消息。一次计划内的领导者更换，就足以让它们丢失。",
        ),
        source: ("Kafka, pull request 22233", "https://github.com/apache/kafka/pull/22233"),
    },
];
