//! What an observer sees of the groups and the clients. No node knows all this.

use crate::protocol::{Account, Client, Disk, Group, Lock, Node, Paying, Shard, Shards, Status};
use engine::sim::NodeId;

pub type World = engine::sim::World<Shards>;
pub type Record = engine::sim::Record<Shards>;
pub type Step<'a> = &'a [Record];

pub fn disk(world: &World, id: NodeId) -> &Disk {
    &world.slots()[id.index()].disk
}

pub fn client(world: &World, id: NodeId) -> Option<&Client> {
    match world.node(id)? {
        Node::Client(client) => Some(client),
        Node::Server(_) => None,
    }
}

pub fn leader(world: &World, group: Group) -> Option<NodeId> {
    let term_led = |id: NodeId| {
        let member = &world.node(id)?.server()?.member;
        member.leads().then(|| (member.term(), id))
    };
    group.servers().filter_map(term_led).max().map(|(_, id)| id)
}

/// The server of a group that has applied the most entries, even if it is down. Among equals, it is the leader.
pub fn furthest_server(world: &World, group: Group) -> NodeId {
    let leader = leader(world, group);
    let furthest = group.servers().max_by_key(|id| (disk(world, *id).applied, Some(*id) == leader));
    furthest.expect("a group has servers")
}

/// A server's copy of each shard. What a broken variant keeps in its memory counts too.
pub fn copies_at(world: &World, group: Group, id: NodeId) -> [Shard; 3] {
    let (disk, server) = (disk(world, id), world.node(id).and_then(Node::server));
    Account::ALL.map(|account| server.map_or_else(|| disk.shard(group, account), |it| it.shard(disk, account)))
}

/// A group's copy of each shard: that of its furthest server.
pub fn copies(world: &World, group: Group) -> [Shard; 3] {
    copies_at(world, group, furthest_server(world, group))
}

/// Both groups' copies of all shards.
pub struct Database(pub [[Shard; 3]; 2]);

impl Database {
    pub fn of(world: &World) -> Self {
        Self(Group::ALL.map(|group| copies(world, group)))
    }

    pub fn copy(&self, group: Group, account: Account) -> &Shard {
        &self.0[group as usize][account as usize]
    }

    pub fn has(&self, group: Group, account: Account, status: Status) -> bool {
        self.copy(group, account).status == status
    }

    /// The group with the newest copy of a shard. During a move, that is the old owner until the new one has installed it.
    pub fn holder(&self, account: Account) -> Group {
        let [a, b] = Group::ALL.map(|group| {
            let copy = self.copy(group, account);
            (copy.status != Status::Absent, copy.epoch, copy.status == Status::Serving)
        });
        if a >= b { Group::A } else { Group::B }
    }

    /// The newest copy of a shard.
    pub fn shard(&self, account: Account) -> &Shard {
        self.copy(self.holder(account), account)
    }

    pub fn has_two_owners(&self, account: Account) -> bool {
        Group::ALL.iter().all(|group| self.has(*group, account, Status::Serving))
    }

    /// Whether a group still has a frozen copy.
    pub fn is_moving(&self, account: Account) -> bool {
        Group::ALL.iter().any(|group| self.has(*group, account, Status::Frozen))
    }

    /// Whether no move and no transfer is under way.
    pub fn is_settled(&self) -> bool {
        self.0.iter().flatten().all(|copy| copy.status != Status::Frozen && copy.lock.is_none())
    }

    /// The transfer from this account, if it has locked its payee too.
    pub fn transfer_with_both_locks(&self, payer: Account) -> Option<Paying> {
        let transfer = self.shard(payer).paying()?;
        let lock = Lock::Prepared { payer, number: transfer.number, amount: transfer.amount };
        (self.shard(transfer.payee).lock == Some(lock)).then_some(transfer)
    }

    /// The money in the accounts, and that of committed transfers whose outcome has yet to reach the payee.
    pub fn total(&self) -> u64 {
        let mut total = 0;
        for payer in Account::ALL {
            total += u64::from(self.shard(payer).balance);
            if let Some(transfer) = self.shard(payer).paying()
                && transfer.decision == Some(true)
                && self.shard(transfer.payee).closed[payer as usize] < transfer.number
            {
                total += u64::from(transfer.amount);
            }
        }
        total
    }
}
