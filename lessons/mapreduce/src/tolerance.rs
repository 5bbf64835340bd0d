//! The faults that may last for ever.

use crate::protocol::{COORDINATOR, MapReduce, STORE};
use engine::sim::{Micros, World};
use kit::session::{Faulty, Tolerance};

/// One healthy worker is enough. The coordinator goes by pings alone, so it notices only the cuts that stop those.
pub fn declared(world: &World<MapReduce>, pace: Micros) -> Tolerance<MapReduce> {
    let (all, workers) = (Vec::from_iter(world.ids()), Vec::from_iter(world.protocol().worker_ids()));
    let too_slow = world.protocol().timeout + world.protocol().timeout;
    let faulty_workers =
        Faulty::among(&workers, workers.len() - 1).down().cut(&[COORDINATOR]).slow(too_slow).slow_links(&all, too_slow);
    let slow_servers = Faulty::among(&[COORDINATOR, STORE], 2).slow(pace).slow_links(&all, pace);
    // A backup attempt also gets round a worker that answers pings, but cannot reach the store.
    let stranded = Faulty::among(&workers, usize::from(world.protocol().backup_after.is_some())).cut(&[STORE]);
    Tolerance::of([faulty_workers, slow_servers]).or([stranded])
}
