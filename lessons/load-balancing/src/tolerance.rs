//! The faults that may last for ever.

use crate::properties::has_headroom;
use crate::protocol::{Balancing, Check};
use engine::sim::{Micros, World};
use kit::session::{Faulty, Lasting, Tolerance};

/// A round trip stays below the shortest timeout, which is that of a query to the database.
const DELAY_MAX: Micros = Micros::from_ms(200);

/// The balancers and the database have no substitute. Only one server is faulty, so that the others can carry the load.
pub fn declared(world: &World<Balancing>) -> Tolerance<Balancing> {
    let protocol = world.protocol();
    let (servers, balancers) = (Vec::from_iter(protocol.server_ids()), Vec::from_iter(protocol.balancer_ids()));
    let all = Vec::from_iter(world.ids());
    let slow = Tolerance::of([Faulty::among(&servers, 1).slow(DELAY_MAX).slow_links(&all, DELAY_MAX)]);
    // Overloaded queues can make every request time out, without any fault.
    let slow = slow.provided(|world, _| has_headroom(world.protocol()));
    if protocol.settings.check == Check::Off {
        let reason =
            ("without probes, a dead server goes on getting requests", "没有探测，请求会继续发往已失效的服务器");
        return slow.not(Lasting::Down, reason).not(Lasting::Cut, reason);
    }
    let cut = Faulty::among(&servers, 1)
        .cut(&balancers)
        .excusing("all-used", ("a server that is cut off stays marked down", "被隔开的服务器会一直处于下线状态"));
    slow.or([Faulty::among(&servers, 1).down()]).or([cut])
}
