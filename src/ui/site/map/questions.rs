//! The question that each lesson answers, short enough for its tile on the map.

use crate::i18n::{Lang, Text};
use crate::lessons;
use crate::session::About;

#[rustfmt::skip]
static QUESTIONS: &[(&str, Text)] = &[
    ("retry", Text::new("No reply. Is it safe to ask again?", "没有收到回复，能放心再发一次吗？")),
    ("heartbeat", Text::new("Has the server crashed, or is it only slow?", "服务器是崩溃了，还是只是变慢了？")),
    ("redundancy", Text::new("Do more machines mean fewer outages?", "机器越多，停机就越少吗？")),
    ("load-balancing", Text::new("What if the fastest server is the broken one?", "最快的服务器恰好是坏的，怎么办？")),
    ("consistent-hashing", Text::new("One more server: how many keys must move?", "增加一台服务器，要迁移多少个键？")),
    ("monitoring", Text::new("All servers are healthy. Why can nobody work?", "服务器全都正常，用户为何用不了？")),
    ("tracing", Text::new("Five services, one slow request. Who is to blame?", "一个请求经过五个服务，慢在哪里？")),
    ("logs-and-clocks", Text::new("The clocks disagree. What happened first?", "时钟各不相同，哪件事先发生？")),
    ("self-healing", Text::new("When does a restart make things worse?", "自动重启何时会适得其反？")),
    ("dns-failover", Text::new("The backup is ready. Why does nobody come?", "备用站点已就绪，用户为何不来？")),
    ("primary-backup", Text::new("The backup takes over. Which writes are lost?", "备份接管之后，哪些写入会丢失？")),
    ("hdfs", Text::new("How does a file outlive its disks?", "磁盘坏了，文件为何还在？")),
    ("checkpoint-rollback", Text::new("Can restoring saved state create money?", "回滚到检查点，钱会凭空多出来吗？")),
    ("locks", Text::new("Can a lock survive a sleeping owner?", "持有者暂停了，锁还可靠吗？")),
    ("transactions", Text::new("A transfer stops halfway. Where is the money?", "转账进行到一半中断，钱在哪里？")),
    ("counters", Text::new("Can servers that are cut off keep one count?", "网络断开，各副本还能把数计对吗？")),
    ("voting", Text::new("Can computers agree if some of them lie?", "有计算机说谎，还能达成一致吗？")),
    ("quorum-replication", Text::new("Three copies differ. Which one is right?", "三个副本不一致，以哪个为准？")),
    ("shared-memory", Text::new("Can three servers act as one variable?", "三台服务器能当作一个变量用吗？")),
    ("raft", Text::new("The leader crashes. Who takes over?", "领导者崩溃了，由谁接替？")),
    ("paxos", Text::new("One seat, two buyers, nobody in charge. Who wins?", "两人争一个座位，无人主持，归谁？")),
];

/// A lesson's question; its summary, until it has one.
pub fn question(about: &About, lang: Lang) -> &'static str {
    match QUESTIONS.iter().find(|(id, _)| *id == about.id) {
        Some((_, question)) => question.get(lang),
        None => lessons::summary(about, lang),
    }
}
