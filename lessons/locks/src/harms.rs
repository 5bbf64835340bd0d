//! The challenges' lines of promise and fact.

use crate::protocol::{Locks, Note};
use engine::i18n::Lang;
use kit::session::harm::{Figure, Harm, Played, TaskHarm};

pub const ALL: &[TaskHarm<Locks>] = &[("break-token", old_token), ("break-reads", lost_update)];

/// The storage can accept an old token before any addition is lost. Only then does the line show the tokens.
fn old_token(played: &Played<Locks>, lang: Lang) -> Harm {
    let (additions, mut newest) = (lost_update(played, lang), 0);
    if additions.has_parted() {
        return additions;
    }
    for (_, storage, note) in played.notes() {
        let (Note::Read(token @ 1..) | Note::Wrote(token, ..)) = *note else { continue };
        if token < newest {
            let promise = Figure::new(lang.pick("newest token seen", "见过的最新令牌"), newest);
            return Harm::new(promise, Figure::new(lang.pick("token accepted", "接受的令牌"), token))
                .parted_if(true, [storage]);
        }
        newest = token;
    }
    additions
}

fn lost_update(played: &Played<Locks>, lang: Lang) -> Harm {
    let storage = played.world.protocol().storage();
    let number = played.world.slots()[storage.index()].disk.store.value;
    let additions = played.notes().filter(|(.., note)| matches!(note, Note::Wrote(..))).count() as u64;
    let promise = Figure::new(lang.pick("additions made", "做过的加法次数"), additions);
    Harm::new(promise, Figure::new(lang.pick("the number is", "数值是"), number))
        .parted_if(number != additions, [storage])
}
