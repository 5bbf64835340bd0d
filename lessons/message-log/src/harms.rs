//! The challenges' lines of promise and fact.

use crate::cluster::{B1, database, disk, view};
use crate::protocol::MessageLog;
use engine::i18n::Lang;
use kit::session::harm::{Figure, Harm, Played, TaskHarm};

pub const ALL: &[TaskHarm<MessageLog>] = &[("skip", skipped_record)];

/// A record that is reported as done may still be on its way to the database. It is skipped once a later one is there.
fn skipped_record(played: &Played<MessageLog>, lang: Lang) -> Harm {
    let world = played.world;
    let committed = disk(world, B1).log.iter().take(view(world).committed as usize);
    let (done, applied) = (Vec::from_iter(committed.map(|entry| entry.number)), &database(world).applied);
    let is_skipped = |number: &u32| !applied.contains(number) && applied.iter().any(|later| later > number);
    let figure = |label, numbers: &[u32]| Figure::list(label, numbers.iter().map(|number| format!("m{number}")), lang);
    Harm::new(
        figure(lang.pick("reported as done", "报告已处理"), &done),
        figure(lang.pick("in the database", "数据库里有"), applied),
    )
    .parted_if(done.iter().any(is_skipped), [world.protocol().database()])
}
