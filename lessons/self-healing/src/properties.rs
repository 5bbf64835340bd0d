//! Chooses the properties for supervisors, probes or reconciliation, and adds faults to the random search.

mod plans;
mod restarts;
mod tree;

use super::SelfHealingLesson as This;
use super::setup::BROKEN;
use crate::protocol::{HOSTS, Healing, Mode, Request, STORE};
use engine::checks::Watch;
use engine::explore::{Planned, random};
use engine::sim::{Input, Micros, NodeFault, NodeId, Random, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Lesson, Params, Tolerance};
use kit::{Setting, ask, given};

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const TOLERATE_WIPES: &'static [&'static str] = &["kills-only-hung", "escalates", "scope"];
    const PROMISES: &'static [Promise] = &[
        Promise::new(
            "kills-only-hung",
            "A worker that answers in time is never taken for dead.",
            "按时答复的进程不会被判定为已死。",
        ),
        Promise::new(
            "escalates",
            "A supervisor stops restarting children that fail too often.",
            "子进程失败过于频繁时，监督者不再重启它们。",
        ),
        Promise::new(
            "one-instance",
            "No replica runs twice, provided that hosts declared lost really run nothing.",
            "只要被宣告报废的主机确已停止，副本就不会运行两份。",
        ),
        Promise::new("no-older-version", "No host goes back to an older plan.", "主机不会退回更早的计划。"),
    ];
    const REQUEST_BYTES: usize = 200;
    const SAFE_OPTIONS: &'static [&'static [Setting]] = &[
        given!["strategy" = "rest_for_one", "max_r" = 3],
        given!["strategy" = "one_for_all", "max_r" = 2, "let_it_crash" = "on"],
        given!["mode" = "probes", "max_starting" = 2, "lanes" = 2, "threshold" = 1, "jitter" = "off", "reset_s" = 2],
        given!["mode" = "reconcile", "force" = "on"],
    ];

    fn tolerance(world: &World<Self::P>, pace: Micros) -> Option<Tolerance<Self::P>> {
        Some(crate::tolerance::declared(world, pace))
    }

    fn properties(params: &Params) -> Vec<Watch<Healing>> {
        let healing = Self::protocol(params);
        match healing.mode {
            Mode::Supervisor => tree::properties(),
            Mode::Probes => restarts::properties(&healing),
            Mode::Reconcile => plans::properties(healing.reconciling.force),
        }
    }

    /// One random run in four crashes the balancer, or crashes a host that the operator then declares lost.
    fn further_faults(params: &Params, setting: &random::Setting, random: &mut Random) -> Vec<Planned> {
        let healing = Self::protocol(params);
        if healing.mode == Mode::Supervisor || random.below(4) > 0 {
            return Vec::new();
        }
        let at = random.span(Micros::ZERO, setting.faults_for);
        let undo_after = Some(random.span(Micros::ZERO, setting.faults_for - at));
        let crash = |id| Planned { at, input: Input::node(id, NodeFault::Crash), undo_after };
        if healing.mode == Mode::Probes {
            return vec![crash(healing.balancer())];
        }
        let host = random.below(HOSTS as u64) as u8;
        // Requests number the hosts from one.
        let forget = ask(STORE, &Request::Forget(host + 1));
        vec![crash(NodeId(host.into())), Planned::once(at, forget)]
    }
}
