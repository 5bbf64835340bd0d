//! Samples the lesson-specific faults (`further_faults`) that a lesson adds to a random search's fault schedules.

use engine::explore::{Planned, random::Setting};
use engine::sim::{Input, Micros, NodeId, Random};
use kit::session::{Params, Taught};

/// For how long these plans have faults.
pub const FAULTS_FOR: Micros = Micros::from_s(10);

/// The lesson's additional faults for each of 100 seeds. Panics unless all come before [`FAULTS_FOR`].
pub fn plans<L: Taught>(params: &Params, servers: &[NodeId], clients: &[NodeId]) -> Vec<Vec<Planned>> {
    let setting = Setting {
        servers: servers.to_vec(),
        clients: clients.to_vec(),
        roles: Vec::new(),
        pace: Micros::from_s(1),
        faults_for: FAULTS_FOR,
        quiet_for: Micros::from_s(10),
        link: L::config(params, 1).link,
        requests: Vec::new(),
    };
    let plans: Vec<_> =
        (0..100).map(|seed| L::further_faults(params, &setting, &mut Random::stream(seed, 0))).collect();
    assert!(plans.iter().flatten().all(|act| act.at < FAULTS_FOR), "a fault comes in the quiet time");
    plans
}

/// The inputs of all [`plans`], in one list.
pub fn further_faults<L: Taught>(params: &Params, servers: &[NodeId], clients: &[NodeId]) -> Vec<Input> {
    plans::<L>(params, servers, clients).into_iter().flatten().map(|act| act.input).collect()
}

/// [`further_faults`] with the lesson's default parameters.
pub fn usual_faults<L: Taught>(servers: &[NodeId], clients: &[NodeId]) -> Vec<Input> {
    further_faults::<L>(&Params::defaults(L::PARAMS), servers, clients)
}
