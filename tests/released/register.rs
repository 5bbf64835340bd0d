//! A register on a primary and a backup, with a planted bug. `docs/library.md` leads through it.
//!
//!     cargo run -p netsplit-engine --example register
//!     cargo run -p netsplit-engine --example register -- --mended

use netsplit_engine::Check;
use netsplit_engine::explore::Budgets;
use netsplit_engine::sim::{Cx, Micros, NodeId, Protocol, World};
use serde::Serialize;

const PRIMARY: NodeId = NodeId(0);
const BACKUP: NodeId = NodeId(1);

/// The primary numbers each write, and sends it to the backup until that has acknowledged it.
#[derive(Clone, Debug)]
struct Register {
    is_mended: bool,
}

/// What a crash does not take away.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Disk {
    version: u32,
    value: char,
    /// The primary only: the highest version that the backup has acknowledged.
    acknowledged: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
enum Message {
    Store { version: u32, value: char },
    Stored { version: u32 },
}

impl Register {
    fn replicate(&self, disk: &Disk, cx: &mut Cx<Self>) {
        if cx.me() == PRIMARY && disk.acknowledged < disk.version {
            let Disk { version, value, .. } = *disk;
            cx.send(BACKUP, Message::Store { version, value });
            cx.arm((), Micros::from_ms(50));
        }
    }
}

impl Protocol for Register {
    type Node = ();
    type Disk = Disk;
    type Message = Message;
    type Timer = ();
    /// The value to write.
    type Request = char;
    type Reply = ();
    type Note = ();

    fn node_count(&self) -> u16 {
        2
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) {
        self.replicate(disk, cx);
    }

    fn on_request(&self, _: &mut (), disk: &mut Disk, value: char, cx: &mut Cx<Self>) {
        (disk.version, disk.value) = (disk.version + 1, value);
        self.replicate(disk, cx);
    }

    fn on_timer(&self, _: &mut (), disk: &mut Disk, _: (), cx: &mut Cx<Self>) {
        self.replicate(disk, cx);
    }

    fn on_message(&self, _: &mut (), disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match *message {
            Message::Store { version, value } => {
                // The bug: the backup takes every write, even one that a newer write has overtaken.
                if !self.is_mended || version > disk.version {
                    (disk.version, disk.value) = (version, value);
                }
                cx.send(from, Message::Stored { version });
            }
            Message::Stored { version } => disk.acknowledged = disk.acknowledged.max(version),
        }
    }
}

fn disk(world: &World<Register>, id: NodeId) -> &Disk {
    &world.slots()[id.index()].disk
}

fn main() {
    let is_mended = std::env::args().any(|word| word == "--mended");
    let check = Check::new(Register { is_mended })
        .request(PRIMARY, 'a')
        .request(PRIMARY, 'b')
        .always("what is acknowledged is on the backup", |world| {
            disk(world, PRIMARY).acknowledged <= disk(world, BACKUP).version
        })
        .eventually("the backup catches up", |world| disk(world, PRIMARY).version == disk(world, BACKUP).version);
    println!("== Random faults\n{}", check.fuzz(0..1_000));
    let budgets = Budgets { requests: 2, timers: 2, crashes: 1, ..Budgets::default() };
    println!("\n== Every schedule\n{}", check.explore(budgets));
}
