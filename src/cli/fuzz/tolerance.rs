//! Tells which lasting faults `netsplit fuzz --lasting-faults` tries in a lesson, and which it does not.

use crate::cli::words::{lang, say};
use crate::lessons::Entry;
use crate::session::words::print_span;
use crate::session::{Allowed, Faulty, Lasting, Params, Session};
use crate::sim::NodeId;

/// A line for each group of faulty nodes, each property that it excuses, and each kind of fault that is not survived.
pub(super) fn lines(entry: &Entry, params: &Params) -> Vec<String> {
    let Some(faults) = entry.searches.lasting.faults(params) else {
        return vec![say!("This lesson declares no lasting fault.", "本课没有声明任何持续故障。")];
    };
    let run = (entry.open)(params.clone(), 0).expect("the parameters were checked");
    let mut lines = Vec::new();
    for (nth, groups) in faults.alternatives().iter().enumerate() {
        for (index, group) in groups.iter().enumerate() {
            let head = match (nth, index) {
                (0, 0) => say!("tried", "尝试"),
                (_, 0) => say!("or", "或者"),
                _ => say!("and", "以及"),
            };
            lines.push(format!("{head}  {}", describe(&run, group)));
            for (property, why) in &group.excused {
                let why = why.get(lang());
                lines
                    .push(say!("  {property} is then not judged, because {why}", "  此时不判定 {property}，因为{why}"));
            }
        }
    }
    for (kind, why) in faults.not_survived() {
        let kind = match kind {
            Lasting::Down => say!("a node that stays down", "一直宕机的节点"),
            Lasting::Cut => say!("a direction that stays cut", "一直切断的单向链路"),
            Lasting::Slow => say!("a node that stays slow", "一直很慢的节点"),
            Lasting::SlowLink => say!("a link that stays slow", "一直很慢的链路"),
        };
        let because = why.map(|why| say!(", because {}", "，因为{}", why.get(lang()))).unwrap_or_default();
        lines.push(say!("not tried  {kind}{because}", "不尝试  {kind}{because}"));
    }
    if let Some(why) = faults.why_no_duplicates() {
        let why = why.get(lang());
        lines.push(say!(
            "not tried  links that keep duplicating, because {why}",
            "不尝试  一直重复消息的链路，因为{why}"
        ));
    }
    lines
}

fn describe(run: &Session, group: &Faulty) -> String {
    let fault = |allowed: &Allowed| {
        let (peers, delay) = (names(run, &allowed.peers), print_span(allowed.delay_max));
        match allowed.kind {
            Lasting::Down => say!("down", "宕机"),
            Lasting::Cut => say!("cut one way from {peers}", "与 {peers} 之间单向切断"),
            Lasting::Slow => say!("up to {delay} slow", "最多慢 {delay}"),
            Lasting::SlowLink => say!("up to {delay} away from {peers}", "与 {peers} 之间的延迟最多 {delay}"),
        }
    };
    let faults = Vec::from_iter(group.allowed.iter().map(fault)).join(lang().pick("; ", "；"));
    let (nodes, count) = (names(run, &group.nodes), group.count_max);
    match group.nodes.len() {
        1 => say!("{nodes}: {faults}", "{nodes}：{faults}"),
        _ => say!("at most {count} of {nodes}: {faults}", "{nodes} 中最多 {count} 个：{faults}"),
    }
}

/// The nodes as a script lists them.
fn names(run: &Session, ids: &[NodeId]) -> String {
    let named = run.nodes().into_iter().filter(|(id, ..)| ids.contains(id));
    Vec::from_iter(named.map(|(_, name, _)| name)).join(",")
}
