//! The name node's start, and its service to clients.
//!
//! `name` is the name node's memory, and its *journal* is `disk.files`. A file has one block, which has the file's
//! number. `file.len` is `None` while the file is open, and `file.wanted` is its replication factor, or zero once it is
//! deleted. A `caller` is a client with the number of its request. `Nodes` is a bit set.

use super::{
    Block, Call, Disk, Entry, FILES_MAX, File, HEARTBEAT_S, Hdfs, Message, NameNode, Nodes, Note, Order, Reply,
    Request, Timer, Variant,
};
use engine::sim::{Cx, Micros, NodeId};

/// The highest replication factor that a client may set.
const REPLICATION_MAX: u16 = 4;

impl Hdfs {
    /// The journal restores the files, but no location of a replica (section 2).
    pub(super) fn boot_name_node(&self, disk: &Disk, cx: &mut Cx<Self>) -> NameNode {
        cx.arm(Timer::Monitor, self.seconds(self.recheck_s));
        // The offset keeps the two checks apart.
        cx.arm(Timer::Redundancy, self.seconds(HEARTBEAT_S) - Micros(self.second.0 / 2));
        let mut name = NameNode { safe_mode: self.safe_mode, ..NameNode::default() };
        name.blocks.resize(disk.files.len(), Block { since: cx.monotonic(), ..Block::default() });
        name.entries.resize(self.name_node().index(), Entry::default());
        name
    }

    /// The nodes that may take part in a write or a copy.
    pub(super) fn usable(&self, name: &NameNode) -> Nodes {
        let dead = if self.has(Variant::SkipsDead) { name.dead.0 } else { 0 };
        Nodes(name.reported.0 & !name.stale.0 & !dead)
    }

    /// The nodes that may receive a block: those with room, and with at most twice the mean number of transfers.
    pub(super) fn targets(&self, name: &NameNode, files: &[File], block: u16) -> Nodes {
        let usable = self.usable(name);
        let transfers: u16 = usable.map(|id| name.entries[id.index()].transfers).sum();
        let blocks_on = |id| {
            let occupies = |(file, known): &(&File, &Block)| {
                Nodes(known.live.0 | known.corrupt.0 | known.pending.0).has(id)
                    || file.len.is_none() && file.pipeline.contains(&id)
            };
            files.iter().zip(&name.blocks).filter(occupies).count()
        };
        let capacity = usize::from(self.capacity);
        self.staying(usable).only(&|id| {
            let entry = &name.entries[id.index()];
            let has_room = files.len() < capacity || blocks_on(id) < capacity;
            let is_overloaded = || entry.transfers * usable.size() > 2 * transfers;
            has_room && !is_overloaded() && !entry.orders.contains(&Order::Delete(block))
        })
    }

    /// Answers a client, or refuses with `None` (section 3).
    ///
    /// This model does not remember answered calls. A late copy of `SetRep` can undo a newer one. A `Put` that is
    /// repeated after its lease has ended creates another file.
    pub(super) fn on_call(
        &self,
        name: &mut NameNode,
        disk: &mut Disk,
        caller: (NodeId, u64),
        call: Call,
        cx: &mut Cx<Self>,
    ) -> Option<Message> {
        let (_, op) = caller;
        let is_readable = |file: &File| file.len.is_some() && file.wanted > 0;
        // Which file is the call about? Safe mode allows only reads.
        let block = match call {
            Call::Begin(Request::Get(Some(block))) => block,
            Call::Begin(Request::Get(None)) => disk.files.iter().rposition(is_readable)? as u16,
            _ if name.safe_mode => return None,
            Call::Begin(Request::Put) => self.create(name, disk, caller, cx)?,
            Call::Begin(Request::SetRep(block, _))
            | Call::NewStamp(block, _)
            | Call::Renew(block)
            | Call::Complete(block) => block,
        };
        let file = disk.files.get_mut(usize::from(block))?;
        let known = &mut name.blocks[usize::from(block)];
        let has_lease = file.writer == Some(caller);
        let reply = match call {
            Call::Begin(Request::Get(_)) if is_readable(file) => {
                let mut holders = Vec::new();
                // Stale nodes go last, so that the reader tries the others first.
                for id in known.live {
                    holders.insert(if name.stale.has(id) { holders.len() } else { 0 }, id);
                }
                return Some(Message::Located(op, block, file.stamp, holders));
            }
            Call::Begin(Request::SetRep(_, wanted @ 0..=REPLICATION_MAX)) if is_readable(file) => {
                if wanted < file.wanted {
                    known.forget_checks();
                }
                file.wanted = wanted;
                Reply::Done
            }
            // A repeated deletion succeeds again.
            Call::Begin(Request::SetRep(_, 0)) if file.wanted == 0 => Reply::Done,
            Call::Begin(Request::Put) | Call::NewStamp(..) | Call::Renew(_) if has_lease => {
                // A repeated call finds none of its failed nodes in the pipeline, and gets the same stamp.
                if let Call::NewStamp(_, failed) = call
                    && Nodes::of(&file.pipeline).0 & failed.0 != 0
                {
                    file.pipeline.retain(|id| !failed.has(*id));
                    file.stamp += 1;
                    known.live = Nodes(0);
                    cx.note(Note::Restamped(block, file.stamp));
                }
                known.since = cx.monotonic();
                return Some(Message::Located(op, block, file.stamp, file.pipeline.clone()));
            }
            // A file is closed only once a replica has been reported. Until then the client retries.
            Call::Complete(_) if has_lease && known.live.size() == 0 => Reply::Busy,
            Call::Complete(_) if has_lease => {
                if file.len.replace(self.packets).is_none() {
                    cx.note(Note::Closed(block, self.packets));
                }
                Reply::Written(block, known.live.size())
            }
            _ => return None,
        };
        Some(Message::Answer(op, reply))
    }

    /// Creates a file for a request, unless the request still has the lease on one.
    fn create(&self, name: &mut NameNode, disk: &mut Disk, caller: (NodeId, u64), cx: &mut Cx<Self>) -> Option<u16> {
        let writer = Some(caller);
        if let Some(block) = disk.files.iter().position(|file| file.writer == writer) {
            return Some(block as u16);
        }
        let (block, mut pipeline) = (disk.files.len() as u16, Vec::new());
        self.place(
            &mut pipeline,
            self.replication,
            self.living_racks(name),
            self.targets(name, &disk.files, block),
            cx.random(),
        );
        if block >= FILES_MAX || pipeline.is_empty() {
            return None;
        }
        cx.note(Note::Placed(block, Nodes::of(&pipeline)));
        disk.files.push(File { stamp: 1, len: None, wanted: self.replication, writer, pipeline });
        name.blocks.push(Block::default());
        Some(block)
    }
}
