//! The properties of reconciliation: no replica runs twice, no plan goes back, and the desired state is reached.
//!
//! The operator edits the desired state (`wanted`), and each edit is a new *generation*. Controllers turn it into
//! *plans*, which assign replicas to hosts, and have increasing *versions*. The store, node A, holds both.
//!
//! If the operator declares a host *lost*, its replicas move without waiting for it to stop them. A duplicate on that
//! host is then no fault of the protocol, so the host is *exempt* until it has caught up.

use super::super::parts::{REPLICAS, Records, System, hosts, is_reconciled, once, store};
use crate::protocol::{HOSTS, Healing, Message, Note};
use engine::checks::Watch;
use engine::checks::sometimes;
use engine::i18n::{Text, text};
use kit::{data_loss, notes, on_note, progress_monitor, sent, stateful_monitor};

/// With `force`, any silent host counts as lost, so a duplicate replica is a known risk and no violation.
pub fn properties(force: bool) -> Vec<Watch<Healing>> {
    const CONFLICT: Text = Text::new("The store rejects an outdated plan.", "存储拒绝了一份过时的计划。");
    const DONE: Text = Text::new(
        "After the last fault, the hosts run exactly the desired replicas.",
        "最后一次故障之后，主机运行的恰好是期望的副本。",
    );
    vec![
        if force {
            Watch::sometimes(
                "two-run",
                Text::new("A replica runs twice", "副本运行两份"),
                Text::new("Two hosts run the same replica.", "两台主机运行同一个副本。"),
                stateful_monitor(runs_twice),
            )
        } else {
            Watch::always(
                "one-instance",
                Text::new("No replica runs twice", "副本至多运行一份"),
                Text::new(
                    "No two hosts run the same replica. This assumes that a host that was declared lost runs nothing.",
                    "不会有两台主机运行同一个副本。前提是被宣告报废的主机不再运行副本。",
                ),
                stateful_monitor(runs_twice),
            )
            .unless(stateful_monitor(runs_though_lost))
            .regardless(sometimes(|world, _| on_two_hosts(world, &[NOT_EXEMPT; HOSTS])))
        },
        Watch::always(
            "no-older-version",
            Text::new("Plans never go back", "计划不倒退"),
            Text::new(
                "The store's plan never returns to an older desired state, and no host returns to an older plan.",
                "存储中的计划不会退回更早的期望状态，主机也不会退回更早的计划。",
            ),
            stateful_monitor(goes_back),
        ),
        Watch::always(
            "no-surplus",
            Text::new("No surplus replicas", "没有多余的副本"),
            Text::new(
                "A plan runs no more replicas than its desired state asks for.",
                "计划运行的副本不多于它所依据的期望状态。",
            ),
            stateful_monitor(surplus),
        ),
        Watch::sometimes(
            "conflict",
            Text::new("A conflict", "写入冲突"),
            CONFLICT,
            once(CONFLICT, on_note!(Note::Rejected(_))),
        ),
        Watch::eventually(
            "actual-is-wanted",
            Text::new("The desired state is reached", "达到期望状态"),
            DONE,
            progress_monitor(|world, _| is_reconciled(world).then_some(DONE)),
        ),
    ]
}

const NOT_EXEMPT: u32 = 0;

/// Tracks the hosts whose replicas do not count as duplicates. A host that the operator declares lost is exempt until
/// it obeys the last plan that may rely on that declaration. `exempt_until` has the version of that plan, or
/// [`NOT_EXEMPT`].
fn update_exemptions(exempt_until: &mut [u32; HOSTS], world: &System, records: &Records) {
    let store = store(world);
    let next_version = store.plan.version + 1;
    for (_, note) in notes(records) {
        if let Note::Forgotten(id) = note {
            exempt_until[id.index()] = next_version;
        }
    }
    // While the store still lists a host as lost, its next plan may rely on that too.
    for (until, is_lost) in exempt_until.iter_mut().zip(store.lost) {
        if is_lost && *until != NOT_EXEMPT {
            *until = next_version;
        }
    }
    for (id, host) in hosts(world) {
        let has_caught_up = host.obeyed >= Some(exempt_until[id.index()]);
        if has_caught_up {
            exempt_until[id.index()] = NOT_EXEMPT;
        }
    }
}

fn runs_though_lost(exempt_until: &mut [u32; HOSTS], world: &System, records: &Records) -> Option<Text> {
    update_exemptions(exempt_until, world, records);
    let (id, _) = hosts(world)
        .find(|(id, host)| exempt_until[id.index()] != NOT_EXEMPT && host.running.iter().any(Option::is_some))?;
    Some(text!("H{id} was declared lost, but runs a replica.", "H{id} 已被宣告报废，却仍在运行副本。"))
}

fn runs_twice(exempt_until: &mut [u32; HOSTS], world: &System, records: &Records) -> Option<Text> {
    update_exemptions(exempt_until, world, records);
    on_two_hosts(world, exempt_until)
}

fn on_two_hosts(world: &System, exempt_until: &[u32; HOSTS]) -> Option<Text> {
    REPLICAS.iter().enumerate().find_map(|(index, name)| {
        let mut running =
            hosts(world).filter(|(id, host)| host.running[index].is_some() && exempt_until[id.index()] == NOT_EXEMPT);
        let (one, other) = (running.next()?.0, running.next()?.0);
        Some(text!(
            "Replica {name} runs on both H{one} and H{other}.",
            "副本 {name} 同时在 H{one} 和 H{other} 上运行。"
        ))
    })
}

/// Hits when the store's plan returns to an older generation of the desired state, or a host to an older plan version.
fn goes_back(
    (last_generation, last_versions): &mut (u32, [u32; HOSTS]),
    world: &System,
    records: &Records,
) -> Option<Text> {
    let current = store(world).plan.generation;
    let previous = core::mem::replace(last_generation, current);
    if current < previous {
        if data_loss(world, records).is_some() {
            return Some(Text::new(
                "A has lost its plan, and is back at an older desired state.",
                "A 丢失了计划，退回了更早的期望状态。",
            ));
        }
        return Some(Text::new(
            "A plan for an older desired state has overwritten a newer plan.",
            "依据旧期望状态的计划覆盖了较新的计划。",
        ));
    }
    hosts(world).find_map(|(id, host)| {
        let version = host.obeyed?;
        let before = core::mem::replace(&mut last_versions[id.index()], version);
        (version < before).then(|| {
            text!("H{id} went back from plan v{before} to v{version}.", "H{id} 从计划 v{before} 退回了 v{version}。")
        })
    })
}

/// Hits when the plan runs more replicas than its generation of the desired state asks for. `limits` has that number
/// for each generation. A store that has lost data reuses generations, and then the largest number counts.
fn surplus(limits: &mut Vec<u8>, world: &System, records: &Records) -> Option<Text> {
    let store = store(world);
    // If the disk loses the write of an edit, controllers still hear of it. It is then only in the store's message.
    let lost_edit = data_loss(world, records).and_then(|_| {
        sent(records).find_map(|(_, message)| match message {
            Message::State(snapshot) => Some(snapshot.wanted),
            _ => None,
        })
    });
    for wanted in lost_edit.into_iter().chain([store.wanted]) {
        let generation = wanted.generation as usize;
        // A new generation is appended, and a known one keeps its limit.
        limits.resize(limits.len().max(generation + 1), wanted.replicas);
        let may_be_reused = world.last_data_loss().is_some();
        if may_be_reused {
            limits[generation] = limits[generation].max(wanted.replicas);
        }
    }
    let planned = store.plan.instances.iter().flatten().filter(|it| it.run).count();
    let wanted = *limits.get(store.plan.generation as usize)?;
    (planned > wanted.into()).then(|| Text::new("The plan runs too many replicas.", "计划运行的副本过多。"))
}
