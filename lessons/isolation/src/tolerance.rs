//! The faults that may last for ever.

use crate::protocol::{Answer, DB, Isolation};
use engine::sim::{Micros, World};
use kit::session::{Faulty, Lasting, Tolerance};

/// The database has no substitute, so it may only be slow.
pub fn declared(world: &World<Isolation>, pace: Micros) -> Tolerance<Isolation> {
    let (all, clients) = (Vec::from_iter(world.ids()), Vec::from_iter(world.protocol().client_ids()));
    let slow = |delay_max| Faulty::among(&all, all.len()).slow(delay_max).slow_links(&all, delay_max);
    let tolerance = match world.protocol().idle_limit {
        Some(limit) => {
            let down = Faulty::among(&clients, clients.len() - 1).down();
            let too_slow = limit + limit;
            let quiet = Faulty::among(&clients, clients.len() - 1)
                .cut(&[DB])
                .slow(too_slow)
                .slow_links(&[DB], too_slow)
                .excusing(
                    "answered",
                    (
                        "a client that stays quiet for too long is aborted each time",
                        "沉默太久的客户端，其事务每次都会被中止",
                    ),
                );
            // A statement and its answer must take less than the limit, even if both ends and their link are slow.
            Tolerance::of([down, quiet, slow(Micros(limit.0 / 5))])
        }
        None => {
            let reason = ("a quiet client keeps its locks for ever", "沉默的客户端会永远占着它的锁");
            Tolerance::of([slow(pace)]).not(Lasting::Down, reason).not(Lasting::Cut, reason)
        }
    };
    tolerance.serving(|_| true, |answer: &Answer| !answer.is_failure())
}
