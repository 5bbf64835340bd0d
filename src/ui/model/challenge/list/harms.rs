//! Each challenge's promise and fact, read from its run.

use crate::i18n::say;
use crate::scene::{ChartPlot, decimal};
use crate::session::{Operation, Outcome};
use crate::sim::Power;
use crate::ui::model::challenge::harm::{Harm, Reading, first_number, has_crashed_unheard};
use kit::session::Returned;

fn answer(request: &Operation) -> Option<&str> {
    match &request.outcome {
        Outcome::Answered(reply) => Some(reply),
        _ => None,
    }
}

fn distinct<T: Ord>(items: impl Iterator<Item = T>) -> Vec<T> {
    let mut all = Vec::from_iter(items);
    all.sort();
    all.dedup();
    all
}

pub fn charged_twice(it: Reading) -> Harm {
    let charges = it.notes("charged");
    let payments = distinct(charges.iter().map(|note| note.number("sequence"))).len();
    Harm::new(
        (it.lang.pick("payments taken", "已收的付款"), payments),
        (it.lang.pick("times charged", "扣款次数"), charges.len()),
    )
    .parted_if(charges.len() > payments, &["S"])
}

pub fn failed_but_charged(it: Reading) -> Harm {
    let (lang, charges, failures, requests) =
        (it.lang, it.notes("charged"), it.notes("reported-failure"), it.requests());
    let is_charged = |request: &Operation| charges.iter().any(|note| note.number("sequence") == request.op as i64);
    let has_failed = |request: &Operation| failures.iter().any(|note| note.number("sequence") == request.op as i64);
    let harmed = requests.iter().find(|request| is_charged(request) && has_failed(request));
    let shown = harmed.or(requests.last());
    let told = match shown {
        Some(request) if has_failed(request) => lang.pick("failed", "失败"),
        Some(request) if answer(request).is_some() => lang.pick("paid", "已付款"),
        _ => "–",
    };
    let fact = if shown.is_some_and(is_charged) {
        lang.pick("charged", "已扣款")
    } else {
        lang.pick("not charged", "未扣款")
    };
    Harm::new((lang.pick("the client reports", "客户端报告"), told), (lang.pick("in fact", "实际上"), fact))
        .parted_if(harmed.is_some(), &["C1"])
}

pub fn false_alarm(it: Reading) -> Harm {
    let (lang, suspicions) = (it.lang, it.notes("suspected"));
    let is_false =
        |server: &str, step| it.nodes(server).iter().all(|(id, _)| !has_crashed_unheard(it.reader, *id, step));
    let wrong = suspicions.iter().rfind(|note| is_false(note.text("node"), note.step));
    let (belief, fact) = match wrong.or(suspicions.last()).map(|note| note.text("node")) {
        Some(server) => (
            say!(lang, "{server} crashed", "{server} 崩溃了"),
            if wrong.is_some() {
                lang.pick("it had not", "它没有崩溃")
            } else {
                lang.pick("it had", "它确实崩溃了")
            },
        ),
        None => ("–".to_owned(), "–"),
    };
    Harm::new((lang.pick("the alarm said", "警报说"), belief), (lang.pick("in fact", "实际上"), fact))
        .parted_if(wrong.is_some(), &["M"])
}

pub fn lost_addition(it: Reading) -> Harm {
    let (added, replicas): (i64, _) =
        (it.notes("counted").iter().map(|note| note.number("amount")).sum(), it.nodes("R"));
    // The repaired replicas show their total as a sum.
    let total = |id| first_number(it.fact(id, "value").concat().rsplit('=').next()?);
    let totals = Vec::from_iter(replicas.iter().filter_map(|(id, name)| Some((total(*id)?, name.clone()))));
    let short = Vec::from_iter(totals.iter().filter(|(total, _)| *total != added).map(|(_, name)| name));
    let shown = Vec::from_iter(totals.iter().map(|(total, _)| total.to_string()));
    Harm::new(
        (it.lang.pick("added in all", "总共加了"), added),
        (it.lang.pick("the totals", "各副本的总数"), it.list(&shown)),
    )
    .parted_if(it.is_solved, &short)
}

pub fn overdraft(it: Reading) -> Harm {
    let sum: i64 = it.nodes("DB").iter().flat_map(|(id, _)| ["x", "y"].map(|key| it.figure(*id, key))).flatten().sum();
    Harm::new(
        (it.lang.pick("x + y must stay at least", "x + y 不得低于"), 0),
        (it.lang.pick("it is", "实际是"), sum.to_string().replace('-', "−")),
    )
    .parted_if(it.is_solved && sum < 0, &["DB"])
}

pub fn captured_load(it: Reading) -> Harm {
    let (lang, servers) = (it.lang, it.nodes("S"));
    let shares = servers.iter().filter_map(|(id, name)| Some((it.figure(*id, "share")?, name.as_str())));
    let (most, busiest) = shares.max().unwrap_or_default();
    let fair = decimal(100.0 / servers.len() as f64, 0);
    Harm::new(
        (lang.pick("a fair share", "公平的份额"), fair + " %"),
        (say!(lang, "{busiest} gets", "{busiest} 得到"), format!("{most} %")),
    )
    .parted_if(it.is_solved, &[busiest])
}

pub fn storm(it: Reading) -> Harm {
    let lines = match it.run.chart(it.lang).map(|chart| chart.plot) {
        Some(ChartPlot::Lines(lines)) => lines,
        _ => Vec::new(),
    };
    // The chart's last two lines are the calls and the answers of the last second.
    let [calls, answers] = [1, 0].map(|index| lines.iter().nth_back(index).map_or("–", |line| &line.value));
    Harm::new(
        (it.lang.pick("calls a second", "每秒调用"), calls),
        (it.lang.pick("answered in time", "及时答复"), answers),
    )
    .parted_if(it.is_solved, &["S"])
}

/// What a server's log has of the writes that are final. Only the task knows which those are.
fn lacks_or_has(it: Reading, promised: bool) -> &'static str {
    match (promised, it.is_solved) {
        (false, _) => "–",
        (true, false) => it.lang.pick("has all", "全都有"),
        (true, true) => it.lang.pick("lacks a write", "缺少写入"),
    }
}

pub fn lost_write(it: Reading) -> Harm {
    let (lang, answered) = (it.lang, it.notes("answered").len());
    let primary = it.notes("serves").pop().map(|note| note.node).unwrap_or_default();
    let fact = (say!(lang, "the primary {primary}", "主服务器 {primary}"), lacks_or_has(it, answered > 0));
    Harm::new((lang.pick("writes answered", "已答复的写入"), answered), fact).parted_if(it.is_solved, &[primary])
}

pub fn stale_read(it: Reading) -> Harm {
    let (lang, requests) = (it.lang, it.requests());
    let read = requests.iter().rfind(|it| matches!(it.returned, Some(Returned::Value(_) | Returned::Conflict)));
    let is_written = requests.iter().any(|it| it.returned == Some(Returned::Done));
    let found = match read.map(|it| it.returned) {
        None => "–",
        Some(Some(Returned::Value(None))) => lang.pick("nothing", "什么也没有"),
        Some(_) if it.is_solved => lang.pick("an older write", "更早的写入"),
        Some(_) => "x = 1",
    };
    Harm::new(
        (lang.pick("written", "已写入"), if is_written { "x = 1" } else { "–" }),
        (lang.pick("the last read found", "上次读到"), found),
    )
    .parted_if(it.is_solved, &["C2"])
}

pub fn unreadable_key(it: Reading) -> Harm {
    let (lang, nodes) = (it.lang, it.nodes("S"));
    let is_down = |(id, _): &&(_, String)| matches!(it.reader.power(*id), Power::Down(_));
    let stored =
        distinct(it.requests().iter().filter(|it| it.asked.starts_with("put")).map(|it| it.asked.clone())).len();
    let down = Vec::from_iter(nodes.iter().filter(is_down).map(|(_, name)| name));
    let fact = if it.is_solved { lang.pick("not all", "并非全部") } else { lang.pick("all", "全部") };
    Harm::new((lang.pick("keys stored", "已存的键"), stored), (lang.pick("can be read", "可以读到的"), fact))
        .parted_if(it.is_solved, &down)
}

pub fn wrong_result(it: Reading) -> Harm {
    let requests = it.requests();
    let asked = |request: &Operation| first_number(&request.asked).unwrap_or_default();
    let is_wrong = |it: &&Operation| answer(it).and_then(first_number).is_some_and(|result| result != asked(it).pow(2));
    let (wrong, answered) = (requests.iter().find(is_wrong), requests.iter().rfind(|it| answer(it).is_some()));
    let shown = wrong.or(answered).or(requests.last());
    let (number, result) = (shown.map_or(7, asked), shown.and_then(answer).unwrap_or("–"));
    Harm::new(
        (say!(it.lang, "{number}² is", "{number}² 等于"), number.pow(2)),
        (it.lang.pick("the client got", "客户端得到"), result),
    )
    .parted_if(wrong.is_some(), &["C"])
}

pub fn frozen_banks(it: Reading) -> Harm {
    let (lang, writes) = (it.lang, it.notes("wrote"));
    let locked_since = |bank: &str| {
        let own = Vec::from_iter(writes.iter().filter(|note| note.node == bank));
        let is_open = |transaction| {
            own.iter()
                .rfind(|note| note.text("transaction") == transaction)
                .is_some_and(|note| note.text("state") == "prepared")
        };
        own.iter().find(|note| is_open(note.text("transaction"))).map(|note| note.at)
    };
    let since = locked_since("B1").zip(locked_since("B2")).map(|(one, other)| one.max(other));
    let seconds = since.map_or(0.0, |since| it.run.status().now.since(since).0 as f64 / 1e6);
    Harm::new(
        (lang.pick("a lock should last", "锁本应只持续"), lang.pick("a moment", "片刻")),
        (lang.pick("both locked for", "两个账户已锁"), decimal(seconds, 1) + " s"),
    )
    .parted_if(it.is_solved, &["B1", "B2"])
}

pub fn lost_money(it: Reading) -> Harm {
    let (lang, now) = (it.lang, it.nodes("B").iter().filter_map(|(id, _)| it.figure(*id, "balance")).sum::<i64>());
    let booked: i64 = it.notes("booked").iter().map(|note| note.number("amount")).sum();
    Harm::new((lang.pick("the banks had", "两家银行原有"), now - booked), (lang.pick("they have", "现在有"), now))
        .parted_if(it.is_solved, &["B1", "B2"])
}

pub fn skipped_record(it: Reading) -> Harm {
    let done = it.notes("committed").iter().map(|note| note.number("offset")).max().unwrap_or(0);
    let applied = distinct(it.notes("applied").iter().map(|note| note.number("number")));
    let names = |numbers: &[i64]| it.list(&Vec::from_iter(numbers.iter().map(|number| format!("m{number}"))));
    let promise = (it.lang.pick("reported as done", "报告已处理"), names(&Vec::from_iter(1..=done)));
    Harm::new(promise, (it.lang.pick("in the database", "数据库里有"), names(&applied)))
        .parted_if(it.is_solved, &["DB"])
}

pub fn old_price(it: Reading) -> Harm {
    let (lang, requests) = (it.lang, it.requests());
    let price = it.nodes("DB").iter().find_map(|(id, _)| it.figure(*id, "price")).unwrap_or_default();
    let reads = requests.iter().filter(|it| it.name == "A1" && it.ended.is_some());
    let read = reads
        .max_by_key(|it| it.ended.map(|end| end.record))
        .and_then(answer)
        .and_then(first_number)
        .unwrap_or_default();
    Harm::new((lang.pick("the price is", "价格是"), price), (lang.pick("A1 last read", "A1 上次读到"), read))
        .parted_if(it.is_solved && read != price, &["C"])
}

pub fn old_token(it: Reading) -> Harm {
    let (lang, writes) = (it.lang, it.notes("wrote"));
    let (number, token) = writes.last().map_or((0, 0), |note| (note.number("new"), note.number("token")));
    let newest = it.notes("issued").iter().map(|note| note.number("token")).max().unwrap_or_default();
    // The storage may have seen the newer token only in a read, and then no addition is lost yet.
    if !it.is_solved || number != writes.len() as i64 {
        return lost_update(it);
    }
    Harm::new(
        (lang.pick("the newest token", "最新的令牌"), newest),
        (lang.pick("written with token", "写入所带的令牌"), token),
    )
    .parted_if(true, &["S"])
}

pub fn lost_update(it: Reading) -> Harm {
    let (lang, writes) = (it.lang, it.notes("wrote"));
    let number = writes.last().map_or(0, |note| note.number("new"));
    Harm::new((lang.pick("additions of 1", "加 1 的次数"), writes.len()), (lang.pick("the number", "数值"), number))
        .parted_if(it.is_solved, &["S"])
}

pub fn two_primaries(it: Reading) -> Harm {
    let (lang, primaries) = (it.lang, it.leaders());
    Harm::new(
        (lang.pick("primaries allowed", "允许的主服务器数"), 1),
        (lang.pick("act as primary", "自认为是主服务器"), it.list(&primaries)),
    )
    .parted_if(it.is_solved, &["S1", "S2"])
}

pub fn two_leaders(it: Reading) -> Harm {
    let (lang, believers) = (it.lang, it.leaders());
    let latest = it
        .notes("became-leader")
        .into_iter()
        .max_by_key(|note| note.number("term"))
        .map(|note| note.node)
        .unwrap_or_default();
    let replaced = Vec::from_iter(believers.iter().filter(|name| **name != latest));
    Harm::new(
        (lang.pick("believe they lead", "自认为是领导者"), it.list(&believers)),
        (lang.pick("last elected", "最近当选的"), &latest),
    )
    .parted_if(true, &replaced)
}

pub fn leader_lacks_write(it: Reading) -> Harm {
    let lang = it.lang;
    let committed = it.notes("committed").iter().map(|note| note.number("index")).max().unwrap_or(0);
    let leader = it.notes("became-leader").pop().map(|note| note.node).unwrap_or_default();
    let fact = (say!(lang, "the leader {leader}", "领导者 {leader}"), lacks_or_has(it, committed > 0));
    Harm::new((lang.pick("entries committed", "已提交的条目"), committed), fact).parted_if(it.is_solved, &[leader])
}

pub fn two_values(it: Reading) -> Harm {
    let (lang, learned) = (it.lang, it.notes("learned"));
    // A value is chosen before anybody learns of it, and only 1 and 2 are proposed.
    let known = distinct(learned.iter().filter_map(|note| first_number(note.text("decree"))));
    let chosen = Vec::from_iter(if it.is_solved { vec![1, 2] } else { known }.iter().map(i64::to_string));
    Harm::new(
        (lang.pick("values allowed", "允许选定的值"), lang.pick("one", "一个")),
        (lang.pick("chosen", "已选定"), it.list(&chosen)),
    )
    .parted_if(it.is_solved, &["P1", "P2"])
}

pub fn two_votes(it: Reading) -> Harm {
    let (lang, victories) = (it.lang, it.notes("became-leader"));
    let term = victories.last().map_or(1, |note| note.number("term"));
    let winners = distinct(victories.iter().filter(|note| note.number("term") == term).map(|note| note.node.clone()));
    Harm::new(
        (lang.pick("leaders per term", "每个任期的领导者数"), 1),
        (say!(lang, "term {term} has", "任期 {term} 选出了"), it.list(&winners)),
    )
    .parted_if(winners.len() > 1, &winners)
}
