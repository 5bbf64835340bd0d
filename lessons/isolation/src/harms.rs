//! The challenges' lines of promise and fact.

use crate::bank::total;
use crate::protocol::{DB, Isolation};
use engine::i18n::Lang;
use kit::session::harm::{Figure, Harm, Played, TaskHarm};

pub const ALL: &[TaskHarm<Isolation>] = &[("overdraw", overdraft)];

fn overdraft(played: &Played<Isolation>, lang: Lang) -> Harm {
    let sum = total(played.world);
    let promise = Figure::new(lang.pick("x + y must stay at least", "x + y 不得低于"), 0);
    Harm::new(promise, Figure::new(lang.pick("it is", "实际是"), sum.to_string().replace('-', "−")))
        .parted_if(sum < 0, [DB])
}
