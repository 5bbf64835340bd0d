//! Says what the banks can still do, given which nodes run and can reach each other. T is the coordinator.

use crate::protocol::Mode;
use crate::queries::{World, banks, coordinator, coordinator_is_down, disk};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::session::Outlook;
use kit::{can_talk, is_awake, joined};

/// What cannot happen while T does not run.
pub fn without_coordinator(world: &World, lang: Lang) -> String {
    let state =
        if coordinator_is_down(world) { lang.pick("down", "已宕机") } else { lang.pick("paused", "已暂停") };
    say!(lang, "T is {state}, so no transfer can begin.", "T {state}，无法开始转账。")
}

pub fn outlook(world: &World, lang: Lang) -> Outlook {
    let (protocol, coordinator_id) = (world.protocol(), coordinator(world));
    if !is_awake(world, coordinator_id) {
        let effect = match protocol.mode {
            Mode::TwoPhase if protocol.help => {
                lang.pick("A bank in doubt can ask only the other banks.", "存疑的银行只能询问其他银行。")
            }
            Mode::TwoPhase => lang.pick("A bank in doubt has no one else to ask.", "存疑的银行无处可问。"),
            Mode::ThreePhase => lang.pick(
                "A bank that has run since its vote can decide without T.",
                "投票后一直在运行的银行可以自行决定。",
            ),
            Mode::Saga => lang.pick("An unfinished saga has to wait for it.", "未结束的 Saga 只能等它。"),
        };
        return Outlook::new(Some(coordinator_id), without_coordinator(world, lang) + lang.pick(" ", "") + effect)
            .denying_if(true);
    }
    let names_of_banks = |is: &dyn Fn(NodeId) -> bool| {
        joined(banks(world).filter(|id| is(*id)).map(|id| format!("B{id}")), lang.pick(", ", "、"))
    };
    let (all, clients) = (protocol.banks, protocol.clients);
    let banks_reached = banks(world).filter(|id| can_talk(world, coordinator_id, *id)).count();
    let clients_reached = (0..clients).filter(|index| can_talk(world, coordinator_id, protocol.client(*index))).count();
    let unreachable = names_of_banks(&|id| !can_talk(world, coordinator_id, id));
    let is_frozen = |id| disk(world, id).frozen;
    let banks_ask = protocol.mode == Mode::ThreePhase || (protocol.mode == Mode::TwoPhase && protocol.help);
    let misses_a_bank = banks_reached < usize::from(all);
    let effect = match misses_a_bank {
        true if protocol.mode == Mode::Saga => say!(
            lang,
            "It cannot complete a new step or compensation at {unreachable}.",
            "它无法在 {unreachable} 完成新的步骤或补偿。"
        ),
        true => say!(
            lang,
            "It cannot collect all votes for a new transfer involving {unreachable}.",
            "涉及 {unreachable} 的新转账无法收齐投票。"
        ),
        false if clients_reached == 0 => {
            say!(lang, "No client can get a new transfer confirmed.", "客户端的新转账都无法得到确认。")
        }
        false if banks(world).any(is_frozen) => say!(
            lang,
            "A frozen account ({}) refuses new transfers.",
            "已冻结的账户（{}）拒绝新的转账。",
            names_of_banks(&is_frozen)
        ),
        false if banks_ask && !banks(world).all(|one| banks(world).all(|other| can_talk(world, one, other))) => say!(
            lang,
            "Transfers can commit, but some banks cannot ask each other.",
            "转账可以提交，但有些银行无法互相询问。"
        ),
        false => say!(lang, "Transfers can commit.", "转账可以提交。"),
    };
    let facts = say!(
        lang,
        "T is in touch with {banks_reached} of {all} banks and {clients_reached} of {clients} clients.",
        "T 与 {banks_reached}/{all} 家银行、{clients_reached}/{clients} 个客户端互通。"
    );
    Outlook::new(Some(coordinator_id), facts.clone() + lang.pick(" ", "") + &effect)
        .resting_on(facts)
        .promising_if(!misses_a_bank && !banks(world).any(is_frozen))
        .denying_if(clients_reached == 0)
}

/// The caption for one side of a partition.
pub fn side(world: &World, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let (banks_reached, all) = (banks(world).filter(|id| nodes.contains(id)).count(), world.protocol().banks);
    Some(match world.protocol().mode {
        _ if nodes.contains(&coordinator(world)) => {
            say!(lang, "T and {banks_reached} of {all} banks", "T 和 {banks_reached}/{all} 家银行")
        }
        Mode::ThreePhase if banks_reached > 0 => say!(lang, "no T: banks decide alone", "没有 T：银行自行决定"),
        _ => say!(lang, "no T: no new transfers", "没有 T：无法开始转账"),
    })
}
