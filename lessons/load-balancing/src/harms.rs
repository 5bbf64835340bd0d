//! The challenges' lines of promise and fact.

use crate::BalancingLesson;
use crate::parts::balancer;
use crate::protocol::{Balancer, Balancing};
use engine::i18n::{Lang, say};
use kit::session::Picture;
use kit::session::harm::{Figure, Harm, Played, TaskHarm};

pub const ALL: &[TaskHarm<Balancing>] = &[("captured", captured_load)];

/// A fair share is that of the servers in use, so a third is no harm where only three are left. Nor is it while the
/// share only recalls earlier requests, and the latest one has gone elsewhere.
fn captured_load(played: &Played<Balancing>, lang: Lang) -> Harm {
    let Some(Balancer { backends, recent, .. }) = balancer(played.world) else { return Harm::default() };
    let in_use = backends.iter().filter(|it| it.is_usable()).count();
    let latest = backends.iter().find(|it| Some(&it.id) == recent.last());
    let captor = latest.filter(|it| in_use == backends.len() && 3 * it.picked as usize >= recent.len());
    let Some(shown) = captor.or(backends.iter().max_by_key(|it| it.picked)) else { return Harm::default() };
    let percent = |part: usize, whole: usize| format!("{} %", (100 * part + whole / 2) / whole.max(1));
    let promise =
        Figure::new(say!(lang, "{in_use} trusted, fair share", "信任 {in_use} 台，公平份额"), percent(1, in_use));
    let name = BalancingLesson::name(played.world, shown.id);
    let fact = Figure::new(say!(lang, "{name} gets", "{name} 得到"), percent(shown.picked as usize, recent.len()));
    Harm::new(promise, fact).parted_if(captor.is_some(), [shown.id])
}
