//! The lesson's claims about Paxos: the safety requirements of "Paxos Made Simple", section 2.1, the replies to
//! users, events to observe, and progress.

mod claims;
#[cfg(test)]
mod tests;

use super::setup::{BROKEN, mode};
use super::words::decree;
use super::{PaxosLesson, view::name};
use crate::protocol::{Answer, Mode, Note, Paxos, Request};
use claims::{Agreement, Always, Answers, OneChosen, Validity};
use engine::checks::linearizable::{Judged, Register, Told, judged, recorded, register_input, register_output};
use engine::checks::{Watch, sometimes};
use engine::explore::{Planned, random};
use engine::i18n::{Text, text};
use engine::sim::{Micros, NodeId, Random, Record, What, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, HistoryJudge, Params, Service, Tolerance};
use kit::{find_in_notes, flight_scan, progress_monitor};

impl Claims for PaxosLesson {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<Paxos>] = &[Service::new("progress")];
    const PROMISES: &'static [Promise] = &[Promise::new(
        "one-chosen",
        "Once a value is chosen, that decision never changes.",
        "值一旦选定，这个决定就不再改变。",
    )];

    fn step_work(world: &World<Self::P>) -> u64 {
        flight_scan(world)
    }

    /// Automatic writes add votes and ledger entries, and the monitors keep copies.
    fn weight(world: &World<Paxos>) -> usize {
        let disks = world.slots().iter().map(|slot| &slot.disk);
        disks.map(|disk| disk.votes.len() + disk.ledger.len()).sum()
    }

    /// One plan in four has torn writes.
    fn further_faults(_: &Params, setting: &random::Setting, random: &mut Random) -> Vec<Planned> {
        kit::torn_writes(setting, random, false)
    }

    fn tolerance(world: &World<Paxos>, pace: Micros) -> Option<Tolerance<Paxos>> {
        Some(crate::tolerance::declared(world.protocol(), pace))
    }

    fn properties(params: &Params) -> Vec<Watch<Paxos>> {
        properties(mode(params))
    }
    fn history_judge(params: &Params) -> Option<HistoryJudge<Paxos>> {
        Some(match mode(params) {
            Mode::Single => HistoryJudge::new(wrong_choice),
            Mode::Multi => HistoryJudge::linearizable::<Self>(),
        })
    }
    fn linearizable(records: &mut dyn Iterator<Item = &Record<Paxos>>, limit: u64) -> Option<Judged> {
        let asked = |request: &Request| match request {
            Request::Ask(command) => Some(register_input(command)),
            Request::Propose(_) => None,
        };
        let answered = |answer: &Answer| match answer {
            Answer::Register(reply) => register_output(reply),
            Answer::Chosen(_) => Told::Nothing,
        };
        let history = recorded(records, asked, answered);
        Some(judged(&Register::default(), &history, limit))
    }
    fn alike(world: &World<Paxos>) -> Vec<Vec<NodeId>> {
        match world.protocol().mode {
            Mode::Single => vec![world.protocol().acceptors().collect()],
            // Proposers are distinguished by their ballots.
            Mode::Multi => Vec::new(),
        }
    }
}

/// Every property of a run in this mode, in its initial state.
pub fn properties(mode: Mode) -> Vec<Watch<Paxos>> {
    let mut all = vec![
        Watch::always(
            "one-chosen",
            Text::new("At most one value is chosen", "至多选定一个值"),
            Text::new(
                "In each instance, quorums of acceptors accept at most one value.",
                "在每个实例中，至多有一个值被法定人数的接受者接受。",
            ),
            Always(OneChosen::default()),
        ),
        Watch::always(
            "agreement",
            Text::new("Agreement", "一致性"),
            Text::new(
                "No two machines learn different values for the same instance.",
                "任何两台机器得知的同一实例的值都相同。",
            ),
            Always(Agreement::default()),
        ),
        Watch::always(
            "validity",
            Text::new("Validity", "有效性"),
            Text::new(
                "Every value that is accepted or learned was requested by somebody, or is a no-op.",
                "被接受或得知的值，必有人提出过，否则就是空操作。",
            ),
            Always(Validity::default()),
        ),
        Watch::always(
            "answers",
            Text::new("Consistent answers", "答复一致"),
            Text::new(
                "Every answer follows from the chosen commands, in their order. No answer is older than one that had already been given when the question was asked.",
                "每个答复都由选定的命令依次得出，且不会比提问时已有的答复更旧。",
            ),
            Always(Answers::default()),
        ),
        Watch::sometimes(
            "leader",
            Text::new("A leader", "出现领导者"),
            Text::new(
                "A proposer completes phase 1 for all future instances.",
                "有提议者为今后的所有实例完成了第一阶段。",
            ),
            sometimes(leads),
        ),
        Watch::sometimes(
            "chosen",
            Text::new("Chosen", "选定"),
            Text::new("A machine learns a chosen value.", "有机器得知选定的值。"),
            sometimes(learned),
        ),
        Watch::eventually(
            "progress",
            Text::new("Progress", "取得进展"),
            Text::new(
                "When all faults have been repaired, requests are answered again. This assumes that the timeouts are \
                 longer than a round trip.",
                "所有故障都恢复之后，请求又会得到答复。前提是各项超时都长于一次往返。",
            ),
            progress_monitor(answered),
        ),
    ];
    // Completing phase 1 for a single value does not make a proposer a leader.
    all.retain(|watch| mode == Mode::Multi || watch.id != "leader");
    all
}

/// Reports a last answer that differs from an earlier one, or names a value that nobody has proposed.
fn wrong_choice(history: &[Record<Paxos>]) -> Option<Text> {
    let mut answers = history.iter().filter_map(|record| match record.what {
        What::Replied { reply: Some(Answer::Chosen(value)), .. } => Some(value),
        _ => None,
    });
    let last = answers.next_back()?;
    if let Some(other) = answers.find(|value| *value != last) {
        return Some(text!(
            "Users were told that {other} is chosen, and then that {last} is.",
            "用户先得知选定的是 {other}，后来又得知是 {last}。"
        ));
    }
    let is_proposed = history
        .iter()
        .any(|record| matches!(record.what, What::Invoked { request: Request::Propose(value), .. } if value == last));
    (!is_proposed).then(|| text!("{last} is chosen, but nobody proposed it.", "选定了 {last}，却没有人提出过它。"))
}

fn leads(world: &World<Paxos>, records: &[Record<Paxos>]) -> Option<Text> {
    find_in_notes(records, |id, note| match note {
        Note::BecameLeader { ballot } => Some(text!(
            "{who} leads with ballot {ballot}.",
            "{who} 以编号 {ballot} 成为领导者。",
            who = name(world.protocol(), id)
        )),
        _ => None,
    })
}

fn learned(world: &World<Paxos>, records: &[Record<Paxos>]) -> Option<Text> {
    find_in_notes(records, |id, note| match note {
        Note::Learned { instance, decree: value } => Some(text!(
            "{who} learned that {value} is chosen in instance {instance}.",
            "{who} 得知实例 {instance} 选定了 {value}。",
            who = name(world.protocol(), id),
            value = decree(*value)
        )),
        _ => None,
    })
}

fn answered(world: &World<Paxos>, records: &[Record<Paxos>]) -> Option<Text> {
    records.iter().find_map(|record| match record.what {
        What::Replied { node, reply: Some(_), .. } => {
            Some(text!("{who} was answered.", "{who} 得到了答复。", who = name(world.protocol(), node)))
        }
        _ => None,
    })
}
