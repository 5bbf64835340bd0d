//! The challenges' lines of promise and fact.

use crate::Ch;
use crate::outlook::{has, stored};
use crate::properties::ring_now;
use crate::protocol::Key;
use engine::i18n::Lang;
use kit::is_down;
use kit::session::harm::{Figure, Harm, Played, TaskHarm};

pub const ALL: &[TaskHarm<Ch>] = &[("break-machine", unreadable_key)];

/// A read goes only to the replicas that the ring in force names. A copy on another node does not help it.
fn unreadable_key(played: &Played<Ch>, lang: Lang) -> Harm {
    let (world, stored) = (played.world, stored(played.world));
    let is_readable = |key: &&Key| {
        ring_now(world)
            .is_some_and(|ring| ring.replicas(**key).iter().any(|id| !is_down(world, *id) && has(world, *id, **key)))
    };
    let readable = stored.iter().filter(is_readable).count();
    let promise = Figure::new(lang.pick("keys stored", "已存的键"), stored.len());
    Harm::new(promise, Figure::new(lang.pick("keys that can be read", "能读到的键"), readable))
        .parted_if(readable < stored.len(), world.ids().filter(|id| is_down(world, *id)))
}
