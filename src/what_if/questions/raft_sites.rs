//! Where do Raft's servers go? A site is a group of nodes that are close to each other, and fail together.

use super::servers::{self, NORMAL_DAY, ONE_CLIENT, SAVES_SERVED, WAIT, WARM_UP};
use super::servers::{joined, listed, times};
use crate::i18n::{Lang, Text, say, text};
use crate::sim::Micros;
use crate::what_if::listing::RAFT_SITES;
use crate::what_if::{Case, Count, Incident, Plan, Question, RowName, Script, Shows, Theory, Values, set_time};
use crate::what_if::{Demand, Sweep, Trouble};
use kit::param;

const SAVES: u64 = 20;
const THREE_SITES: Text = Text::new(
    "To survive the loss of any site, no site may hold half of the servers or more. That takes three sites.",
    "要容忍任何一个机房故障，每个机房的服务器都必须少于一半，这至少需要三个机房。",
);

#[rustfmt::skip]
pub(super) static QUESTION: Question = Question {
    listed: &RAFT_SITES,
    numbers: &[
        param!("between_ms", 1..=500 "ms", default: 30,
            label: ("Time of a message between sites", "机房之间一条消息的耗时"),
            help: ("One way: half of what ping shows.", "单程耗时，即 ping 值的一半。")),
        servers::client_timeout(250),
        WAIT,
        param!("election_ms", 100..=5_000 "ms", default: 300,
            label: ("Election timeout, at least", "选举超时的下限"),
            help: (
                "With several sites, it is at least ten messages between them. etcd’s default is 1,000 ms.",
                "有多个机房时，它至少是机房之间消息耗时的十倍。etcd 的默认值是 1,000 ms。",
            )),
    ],
    sentence: Text::new(
        "A message takes {between_ms} from one site (data centre) to another. \
         The client tries another server after {client_timeout_ms}.",
        "一条消息从一个机房到另一个机房需要 {between_ms}。客户端等待 {client_timeout_ms} 后改问另一台服务器。",
    ),
    remark: |_, _| None,
    corner: SAVES_SERVED,
    options: &[
        param!("first", 0..=9, default: 3,
            label: ("Servers in the first site", "第一个机房的服务器数"),
            help: ("All sites together have 3, 5, 7 or 9.", "各机房合计 3、5、7 或 9 台。")),
        param!("second", 0..=9, default: 0,
            label: ("Servers in the second site", "第二个机房的服务器数"),
            help: ("0 if there is no such site.", "没有这个机房就填 0。")),
        param!("third", 0..=9, default: 0,
            label: ("Servers in the third site", "第三个机房的服务器数"),
            help: ("0 if there is no such site.", "没有这个机房就填 0。")),
    ],
    rows: &["5", "3,2", "1,1,1", "2,2,1"],
    name,
    objection,
    may_read_old: |_| false,
    incidents: &[
        Incident { trouble: Trouble::Normal, title: NORMAL_DAY, shows: Shows::Median },
        Incident { trouble: Trouble::TwoDown, title: Text::new("Two servers crash", "两台服务器崩溃"), shows: Shows::LongestWait },
        // Without this column, a second site would seem to be of no use.
        Incident { trouble: Trouble::SmallestSite, title: Text::new("Smallest site fails", "最小的机房故障"), shows: Shows::LongestWait },
        Incident { trouble: Trouble::LargestSite, title: Text::new("Largest site fails", "最大的机房故障"), shows: Shows::LongestWait },
    ],
    sweep: Some(Sweep {
        trouble: Trouble::LargestSite,
        key: "between_ms",
        demand: Demand::Serves,
        sizes: Text::new("delays between sites", "机房之间的延迟"),
    }),
    // Each of three or five servers leads equally often.
    trials: 15,
    plan,
    count: Count::Requests,
    theory,
    is_ranked: true,
    assumptions: &[
        Text::new(
            "The client is beside the largest site, and outlives it. Within a site, a message takes 1 ms.",
            "客户端紧邻最大的机房，但不随它一起故障。机房内的消息耗时 1 ms。",
        ),
        Text::new(
            "The servers take turns to lead, one in each run. They use pre-vote. A follower waits one to two election \
             timeouts for its leader, and the client tries the servers in order.",
            "各次运行由各台服务器轮流担任领导者，并启用预投票。跟随者等待领导者一到两倍的选举超时，客户端则按顺序尝试各台服务器。",
        ),
        ONE_CLIENT,
        Text::new(
            "A run counts 20 saves, and the first is due just as the incident begins.",
            "每次运行统计 20 次保存，第一次恰好在事故开始时产生。",
        ),
        Text::new(
            "Nothing is repaired. A minority in another site cannot serve, but an operator could rebuild the cluster \
             from its copies, perhaps without the latest saves.",
            "故障不会修复。另一个机房里的少数派无法提供服务，但运维人员可以用它们的副本重建集群，只是可能缺少最近的保存。",
        ),
    ],
};

/// The servers of each site that has any, numbered from one.
fn sites(row: &Values) -> Vec<Vec<u64>> {
    let mut numbers = 1..;
    let sizes = row.iter().map(|(_, size)| size as usize).filter(|size| *size > 0);
    sizes.map(|size| numbers.by_ref().take(size).collect()).collect()
}

fn server_count(row: &Values) -> u64 {
    row.iter().map(|(_, size)| size.unsigned_abs()).sum()
}

/// The first of the largest sites.
fn largest(row: &Values) -> Vec<u64> {
    sites(row).into_iter().rev().max_by_key(Vec::len).unwrap_or_default()
}

fn name(row: &Values, lang: Lang) -> RowName {
    let sizes: Vec<String> = sites(row).iter().map(|site| site.len().to_string()).collect();
    let (servers, sites) = (server_count(row), sizes.len());
    let title = match sites {
        0 => say!(lang, "No site", "没有机房"),
        1 => say!(lang, "One site", "一个机房"),
        _ => sizes.join(" + "),
    };
    let detail = match (servers, sites) {
        (0, _) => say!(lang, "no servers", "没有服务器"),
        (1, _) => say!(lang, "one server", "一台服务器"),
        (_, 1) => say!(lang, "{servers} servers in one site", "{servers} 台服务器，同在一个机房"),
        _ => say!(lang, "{servers} servers in {sites} sites", "{servers} 台服务器，分在 {sites} 个机房"),
    };
    let phrase = if sites > 1 { say!(lang, "{detail} ({title})", "{detail}（{title}）") } else { detail.clone() };
    RowName { title, detail, phrase }
}

/// The lesson has no even clusters, but arithmetic still answers what such a row asks.
fn objection(_: &Values, row: &Values) -> Option<Text> {
    let servers = server_count(row);
    if matches!(servers, 3 | 5 | 7 | 9) {
        return None;
    }
    let refusal = text!(
        "Raft runs on 3, 5, 7 or 9 servers here, and this row has {servers}.",
        "这里的 Raft 只能有 3、5、7 或 9 台服务器，而这一行有 {servers} 台。"
    );
    if servers == 0 || !servers.is_multiple_of(2) {
        return Some(refusal);
    }
    let (needed, left, fewer) = (servers::majority(servers), servers - largest(row).len() as u64, servers - 1);
    let counts = text!(
        "A majority of {servers} is {needed}, so they survive no more crashes than {fewer} would. The loss of the \
         largest site would leave {left}.",
        "{servers} 台的多数派是 {needed} 台，能容忍的崩溃并不比 {fewer} 台多。最大的机房故障后还剩 {left} 台。"
    );
    let outcome = if left >= needed {
        Text::new("The cluster would go on.", "集群仍能继续服务。")
    } else {
        joined(&Text::new("The cluster would stop.", "集群会停止服务。"), &THREE_SITES)
    };
    Some(joined(&joined(&refusal, &counts), &outcome))
}

/// Ten messages between sites, if that is longer than the user's. Their distance is nothing to a row with one site.
fn election_ms(Case { numbers, row, .. }: &Case) -> u64 {
    let between_ms = if sites(row).len() > 1 { numbers.number("between_ms") } else { 0 };
    numbers.number("election_ms").max(10 * between_ms)
}

fn leader(case: &Case) -> u64 {
    case.turn(server_count(case.row).max(1))
}

fn crashed(case: &Case) -> Vec<u64> {
    let leader = leader(case);
    match case.incident {
        // The second is the server that the client tries next.
        Trouble::TwoDown => vec![leader, leader % server_count(case.row).max(1) + 1],
        Trouble::SmallestSite => sites(case.row).into_iter().rev().min_by_key(Vec::len).unwrap_or_default(),
        Trouble::LargestSite => largest(case.row),
        _ => Vec::new(),
    }
}

/// The names of each site's nodes, with the client.
fn named_sites(row: &Values) -> Vec<Vec<String>> {
    let named = |site: &Vec<u64>| {
        let client = (*site == largest(row)).then(|| "C1".to_owned());
        site.iter().map(|server| format!("S{server}")).chain(client).collect()
    };
    sites(row).iter().map(named).collect()
}

fn plan(case: &Case) -> Plan {
    let Case { numbers, row, .. } = case;
    let (between_ms, client_timeout_ms) = (numbers.number("between_ms"), numbers.number("client_timeout_ms"));
    let election_ms = election_ms(case);
    // The saves outlast a change of leader several times. Their pace is the same in every row.
    let period = numbers.ms("election_ms").max(Micros::from_ms(client_timeout_ms / 2));
    let period = period.max(servers::period_min(numbers.ms("between_ms")));
    let from = times(WARM_UP + 1, period) + case.spread(Micros::ZERO, Micros::from_ms(election_ms / 2));

    let sites = named_sites(row);
    let mut script = Script::default();
    let (shortest_us, longest_us) = (900 * between_ms, 1_100 * between_ms);
    for (index, site) in sites.iter().enumerate() {
        for here in site {
            for there in sites[index + 1..].iter().flatten() {
                script.add(Micros::ZERO, format!("latency {here}-{there} uniform {shortest_us}us {longest_us}us"));
            }
        }
    }
    servers::elect(&mut script, leader(case));
    servers::crash(&mut script, from, &crashed(case));
    Plan {
        lesson: "raft",
        settings: format!(
            "nodes={} latency_ms=1 pre_vote=on election_min_ms={election_ms} election_spread_ms={election_ms} \
             client_timeout_ms={client_timeout_ms}",
            server_count(row)
        ),
        script,
        clients: servers::saves(from, period, SAVES),
        from,
        until: from + times(SAVES, period),
        patience: numbers.ms("wait_ms"),
        watch_from: from - Micros(period.0 / 10),
        caption: caption(case),
        sites,
    }
}

fn caption(case: &Case) -> Text {
    let (leader, crashed) = (leader(case), crashed(case));
    let mut leads = if largest(case.row).contains(&leader) {
        text!("S{leader} leads, and is in the client’s site.", "领导者是 S{leader}，与客户端在同一个机房。")
    } else {
        text!("S{leader} leads, and is not in the client’s site.", "领导者是 S{leader}，与客户端不在同一个机房。")
    };
    let election_ms = election_ms(case);
    if election_ms > case.numbers.number("election_ms") {
        let election = set_time(election_ms as i64);
        let raised = text!(
            "The sites are so far apart that the election timeout is raised to {election}.",
            "机房相距较远，所以选举超时提高到了 {election}。"
        );
        leads = joined(&raised, &leads);
    }
    let Text { en, zh } = listed(&crashed);
    let incident = match case.incident {
        Trouble::TwoDown => Text::made(format!("{en} crash."), format!("{zh} 崩溃。")),
        Trouble::SmallestSite | Trouble::LargestSite => {
            Text::made(format!("The site of {en} fails."), format!("{zh} 所在的机房发生故障。"))
        }
        _ => return leads,
    };
    let servers = server_count(case.row);
    let left = servers.saturating_sub(crashed.len() as u64);
    let rest = if left >= servers::majority(servers) {
        text!("That leaves {left} of {servers} servers, a majority.", "{servers} 台服务器还剩 {left} 台，仍是多数派。")
    } else {
        text!("That leaves {left} of {servers} servers, no majority.", "{servers} 台服务器只剩 {left} 台，不够多数派。")
    };
    joined(&joined(&leads, &incident), &rest)
}

fn theory(case: &Case) -> Option<Theory> {
    let mut theory = servers::without_majority(server_count(case.row), crashed(case).len() as u64)?;
    if case.incident != Trouble::TwoDown {
        theory.reason = joined(&theory.reason, &THREE_SITES);
    }
    Some(theory)
}
