//! The challenges' lines of promise and fact.

use crate::cluster::{surviving, total};
use crate::protocol::{Counters, Note};
use engine::i18n::Lang;
use kit::session::harm::{Figure, Harm, Played, TaskHarm};

pub const ALL: &[TaskHarm<Counters>] = &[("lww", lost_addition)];

/// An addition that waits on a crashed replica's disk is in no other total, but it is not lost.
fn lost_addition(played: &Played<Counters>, lang: Lang) -> Harm {
    let world = played.world;
    let added: i64 = played.notes().map(|(.., note)| if let Note::Counted(amount) = note { *amount } else { 0 }).sum();
    let merged = surviving(world).value();
    let short = world.protocol().replica_ids().filter(|id| total(world, *id).value() != added);
    let promise = Figure::new(lang.pick("added in all", "总共加了"), added);
    Harm::new(promise, Figure::new(lang.pick("both disks, if merged", "两块磁盘合并后"), merged))
        .parted_if(merged != added, short)
}
