//! The faults that may last for ever.

use crate::protocol::{CACHE, DATABASE, LookAside};
use engine::sim::{Micros, World};
use kit::session::{Faulty, Tolerance};

/// The cache and the database have no substitute, so they may only be slow.
pub fn declared(world: &World<LookAside>, pace: Micros) -> Tolerance<LookAside> {
    let (apps, servers) = (Vec::from_iter(world.protocol().app_ids()), [CACHE, DATABASE]);
    let down_or_slow = Faulty::among(&apps, apps.len() - 1).down().slow(pace).slow_links(&servers, pace);
    let cut = Faulty::among(&apps, apps.len() - 1).cut(&servers).excusing(
        "answered",
        ("an app that is cut off cannot finish its own requests", "被隔开的应用无法完成自己的请求"),
    );
    let slow_servers = Faulty::among(&servers, 2).slow(pace).slow_links(&servers, pace);
    Tolerance::of([down_or_slow, cut, slow_servers])
}
