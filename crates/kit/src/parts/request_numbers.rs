//! Tells a client's requests apart after it has lost data, and so uses request numbers again.

use super::monitors::data_loss;
use engine::sim::{NodeId, Protocol, Record, What, World};
use litemap::LiteMap;

/// A monitor's memory of the request numbers that clients have used.
#[derive(Clone, Hash, Default, Debug)]
pub struct RequestNumbers {
    highest: LiteMap<NodeId, u64>,
    /// What `highest` had when the client last lost data.
    before_loss: LiteMap<NodeId, u64>,
}

impl RequestNumbers {
    /// Reads a step. Returns the client and the number of a request that begins in it, if an earlier one had that number.
    pub fn follow<P: Protocol>(&mut self, world: &World<P>, records: &[Record<P>]) -> Option<(NodeId, u64)> {
        if let Some(loss) = data_loss(world, records)
            && let Some(highest) = self.highest.get(&loss.node)
        {
            self.before_loss.insert(loss.node, *highest);
        }
        let mut reused = None;
        for record in records {
            let What::Invoked { node, op, .. } = record.what else { continue };
            if self.before_loss.get(&node).is_some_and(|highest| op <= *highest) {
                reused = Some((node, op));
            }
            self.highest.insert(node, self.highest.get(&node).map_or(op, |highest| op.max(*highest)));
        }
        reused
    }
}
