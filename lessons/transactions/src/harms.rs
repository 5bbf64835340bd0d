//! The challenges' lines of promise and fact.

use crate::protocol::{Note, State, Transactions};
use crate::queries::{balances, bank_in_state, banks, disk, opening_total};
use engine::i18n::Lang;
use engine::sim::Micros;
use kit::session::harm::{Figure, Harm, Played, TaskHarm};

pub const ALL: &[TaskHarm<Transactions>] = &[("block", frozen_banks), ("split", lost_money)];

/// Locks that last so long count as frozen.
const FROZEN: Micros = Micros::from_s(10);

fn frozen_banks(played: &Played<Transactions>, lang: Lang) -> Harm {
    let world = played.world;
    let locked_for = |bank| {
        let prepared = Note::Wrote(disk(world, bank).promise?.tx, State::Prepared);
        let (record, ..) = played.notes().find(|(_, id, note)| *id == bank && **note == prepared)?;
        Some(world.now() - record.at)
    };
    // A bank without a lock gives `None`, which is the least.
    let both = banks(world).map(locked_for).min().flatten().unwrap_or(Micros::ZERO);
    let promise = Figure::new(lang.pick("a lock should last", "锁本应只持续"), lang.pick("a moment", "片刻"));
    Harm::new(promise, Figure::new(lang.pick("both locked for", "两个账户已锁"), format!("{} s", both.0 / 1_000_000)))
        .parted_if(both >= FROZEN, banks(world))
}

/// The total also differs while only one bank has heard of a commit. That is no harm until the other aborts.
fn lost_money(played: &Played<Transactions>, lang: Lang) -> Harm {
    let world = played.world;
    let mut decisions = banks(world).flat_map(|bank| disk(world, bank).log.iter());
    let is_split =
        decisions.any(|(tx, state)| *state == State::Committed && bank_in_state(world, *tx, State::Aborted).is_some());
    let promise = Figure::new(lang.pick("the banks had", "两家银行原有"), opening_total(world));
    Harm::new(promise, Figure::new(lang.pick("they have", "现在有"), balances(world))).parted_if(is_split, banks(world))
}
