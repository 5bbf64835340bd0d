//! The properties of N-modular redundancy: no wrong value is used while most modules and most voters are right.
//!
//! In a *round*, the client sends a numbered input to all modules, which square it. Each voter outputs the majority of
//! their answers, and the client uses the majority of those outputs. The monitors count who was wrong in the round.

mod released;

use super::super::{Mode, Record, VotingLesson, World};
use super::used;
use crate::properties::Reuse;
use crate::protocol::Voting;
use crate::protocol::majority::{Input, Majority, Message, Node, Note, Output, square};
use engine::checks::{Watch, sometimes};
use engine::i18n::{Text, say};
use engine::sim::{Lie, NodeId, What};
use kit::session::{HistoryJudge, Picture};
use kit::{add_once, bilingual, event_monitor, join_with, progress_monitor, stateful_monitor};

/// The properties of this mode, in their initial state.
///
/// `unless` hits when too many nodes are faulty for a guarantee to apply, or the client has lost data. `regardless`
/// hits when the promise is broken, whatever the reason. `with_goal` keeps the monitor of an earlier release for tasks,
/// so that no mark changes.
#[rustfmt::skip]
pub fn properties() -> Vec<Watch<Voting>> {
    vec![
        Watch::always("right-output", Text::new("Right output", "输出正确"), Text::new(
            "While fewer than half of the modules and of the voters are wrong, no wrong value is used.",
            "只要出错的模块和表决器都不到半数，就不会采用错误的值。",
        ), stateful_monitor(wrong_despite_majority))
        .with_goal(released::right_output())
        .unless(stateful_monitor(assumption_broken))
        .regardless(event_monitor::<Voting>(Text::new("A wrong value was used.", "使用了错误的值。"), |_, records| {
            Majority::noted(records, |note| matches!(note, Note::Used { output: Output::Value(_), right: false, .. }))
        })),
        Watch::sometimes("outvoted", Text::new("A wrong module is outvoted", "错误模块被多数压过"), Text::new(
            "A module is wrong on an input, yet the output is right.",
            "某个输入有模块出错，而输出正确。",
        ), stateful_monitor(outvoted)),
        Watch::sometimes("detected", Text::new("A failure is detected", "失败被发现"), Text::new(
            "No value has a majority, and the voter reports it.",
            "没有哪个值占多数，表决器如实报告。",
        ), event_monitor::<Voting>(Text::new("a voter finds no majority", "表决器没有得到多数"), |_, records| {
            Majority::noted(records, |note| matches!(note, Note::NoMajority { .. }))
        })),
        Watch::eventually("output-again", Text::new("Progress", "取得进展"), Text::new(
            "When all faults have been repaired and the client sends an input, it gets an output again.",
            "所有故障都恢复之后，只要客户端请求，就会再次得到输出。",
        ), progress_monitor(|_, records| used(records).map(|_| Text::new("an output is used", "得到了输出"))))
        .unless(sometimes(number_reused)),
    ]
}

/// Hits when a wrong value is used although every assumption holds. Only the client writes to a disk in this mode, so
/// any loss of data is the client's.
fn wrong_despite_majority(round: &mut Round, world: &World, records: &[Record]) -> Option<Text> {
    if world.last_data_loss().is_some() {
        return None;
    }
    wrong_output(round, world, records, Faulty::Minority, Reuse::Noticed)
}

/// Hits when the client has lost data, or uses a wrong value because most modules or most voters were wrong.
fn assumption_broken(round: &mut Round, world: &World, records: &[Record]) -> Option<Text> {
    if world.last_data_loss().is_some() {
        return Some(Text::new(
            "the client's disk lost data, so two inputs can have the same number.",
            "客户端的磁盘丢失了数据，两个输入可能用同一个编号。",
        ));
    }
    wrong_output(round, world, records, Faulty::Majority, Reuse::Noticed)
}

/// Hits when the client gives an input a number that a voter has already reached.
fn number_reused(world: &World, records: &[Record]) -> Option<Text> {
    world.last_data_loss()?;
    let number = records.iter().find_map(|record| match record.what {
        What::Invoked { op, .. } => Some(op),
        _ => None,
    })?;
    let has_reached = |id| matches!(Majority::node(world, id), Some(Node::Voter(voter)) if voter.round >= number);
    Majority::of(world)?.voter_ids().any(has_reached).then(|| {
        Text::new(
            "the client's disk lost data, and a voter takes its new input for an old one.",
            "客户端的磁盘丢失了数据，表决器把它的新输入当成了旧的。",
        )
    })
}

/// The promise that every value is right. A history does not show which modules were wrong by chance.
pub fn history_judge(config: &Majority) -> Option<HistoryJudge<Voting>> {
    let has_no_random_faults = config.module_fault_ppm == 0 && config.voter_fault_ppm == 0;
    has_no_random_faults.then(|| HistoryJudge::new(wrong_answer).until(may_be_outvoted))
}

/// Reports a last answer that is not the square of its input.
fn wrong_answer(history: &[Record]) -> Option<Text> {
    let What::Replied { op: answered, reply: Some(reply), .. } = &history.last()?.what else { return None };
    let Output::Value(value) = *Majority::reply_of(reply)? else { return None };
    let input = history.iter().rev().find_map(|record| match &record.what {
        What::Invoked { op, request, .. } if op == answered => Majority::request_of(request),
        _ => None,
    })?;
    (value != square(*input)).then(|| Text::new("A wrong value was used.", "使用了错误的值。"))
}

/// Whether data is lost, or a node outside a fixed minority lies. Liars that take turns could add up to a majority.
fn may_be_outvoted(world: &World, _: &[Record]) -> bool {
    let Some(config) = Majority::of(world) else { return true };
    let modules = config.module_ids().skip(usize::from(config.modules / 2));
    let voters = config.voter_ids().skip(usize::from(config.voters / 2));
    let lies = |id: NodeId| world.slots()[id.index()].lie != Lie::default();
    world.last_data_loss().is_some() || modules.chain(voters).any(lies)
}

/// The faults that occurred on one input.
#[derive(Clone, Hash, Default)]
struct Round {
    number: u64,
    input: u16,
    /// The modules that were wrong.
    modules: Vec<NodeId>,
    /// The voters that were wrong.
    voters: Vec<NodeId>,
    /// Each voter's output.
    outputs: Vec<(NodeId, Output)>,
}

impl Round {
    /// Records which nodes are wrong, and returns the output used and whether it is correct. The next input may be
    /// given in the same step in which an output is used; the use is reported first. A late answer to an earlier
    /// input does not count.
    fn observe(&mut self, record: &Record, step: &[Record], reuse: Reuse) -> Option<(Output, bool)> {
        // A client that has lost data may reuse a number. A copy of an input is recorded as sent too, but has no request.
        let is_new = |round| match reuse {
            Reuse::Noticed => Majority::requests(step).next().is_some(),
            Reuse::Ignored => round > self.number,
        };
        match &record.what {
            What::Sent { from, payload, .. } => match *Majority::message_of(payload)? {
                Message::Input { round, input } if is_new(round) => {
                    // An output for the earlier input with this number may still reach the client.
                    let outputs = if round == self.number { core::mem::take(&mut self.outputs) } else { Vec::new() };
                    *self = Self { number: round, input: input.0, outputs, ..Self::default() };
                }
                Message::Answer { round, value } if round == self.number && value != square(Input(self.input)) => {
                    add_once(&mut self.modules, *from);
                }
                Message::Output { round, output } if round == self.number => {
                    add_once(&mut self.outputs, (*from, output));
                }
                _ => {}
            },
            What::Noted { node, note } => match *Majority::note_of(note)? {
                Note::VoterFailed { round } if round == self.number => {
                    add_once(&mut self.voters, *node);
                }
                Note::Used { output, right, .. } => return Some((output, right)),
                _ => {}
            },
            _ => {}
        }
        None
    }
}

/// How many nodes were wrong on an input.
#[derive(Copy, Clone, PartialEq)]
enum Faulty {
    /// Fewer than half of the modules and of the voters, so a wrong output is a violation.
    Minority,
    /// Most modules or most voters, so nothing is guaranteed.
    Majority,
}

/// Hits when the client uses a wrong value, and as many nodes were wrong as `faulty` says.
fn wrong_output(round: &mut Round, world: &World, records: &[Record], faulty: Faulty, reuse: Reuse) -> Option<Text> {
    let majority = Majority::of(world)?;
    records.iter().find_map(|record| {
        let (output, is_right) = round.observe(record, records, reuse)?;
        let value = match output {
            Output::Value(value) if !is_right => value,
            _ => return None,
        };
        let (modules, voters) = (round.modules.len(), round.voters.len());
        let minority = modules * 2 < usize::from(majority.modules) && voters * 2 < usize::from(majority.voters);
        let actual = if minority { Faulty::Minority } else { Faulty::Majority };
        (actual == faulty).then(|| match actual {
            Faulty::Minority => describe_violation(round, value, world, majority.modules),
            Faulty::Majority => bilingual(|lang| {
                let names = round.modules.iter().chain(&round.voters).map(|id| VotingLesson::name(world, *id));
                let who = join_with(names, lang.pick(", ", "、"));
                say!(
                    lang,
                    "most of the modules, or most of the voters, were wrong ({who}).",
                    "多数模块或多数表决器出了错（{who}）。"
                )
            }),
        })
    })
}

/// Whose output was used, and how few modules were wrong.
fn describe_violation(round: &Round, value: u32, world: &World, modules: u16) -> Text {
    let used = round.outputs.iter();
    let used = used.filter(|(_, output)| *output == Output::Value(value));
    let (input, wrong) = (round.input, round.modules.len());
    bilingual(|lang| {
        let names = used.clone().map(|(id, _)| VotingLesson::name(world, *id));
        let who = join_with(names, lang.pick(" and ", "、"));
        let wrong = match wrong {
            0 => lang.pick("none", "没有一个").to_owned(),
            _ => say!(lang, "only {wrong}", "只有 {wrong} 个"),
        };
        say!(
            lang,
            "{who} answered that {input}² is {value}. Of the {modules} modules, {wrong} had it wrong.",
            "{who} 给出的答案是 {input}² = {value}，而 {modules} 个模块中{wrong}出错。"
        )
    })
}

fn outvoted(round: &mut Round, _: &World, records: &[Record]) -> Option<Text> {
    records.iter().find_map(|record| {
        let (_, right) = round.observe(record, records, Reuse::Noticed)?;
        (right && !round.modules.is_empty())
            .then(|| Text::new("a module is wrong, yet the output is right", "有模块出错，而输出正确"))
    })
}
