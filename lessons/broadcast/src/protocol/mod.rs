//! Broadcast in a group: best effort or reliable, in FIFO, causal or total order ([Kleppmann's notes][paper]).
//!
//! # What it solves
//! The members of a chat post to all others. Every member should show every post once, and in a sensible order. The
//! literature calls a post a *message*, and showing it *delivering* it.
//!
//! # What it assumes
//! Messages may be lost, duplicated, delayed and reordered. Any member may crash, but its disk survives. The group is
//! fixed, and no member lies.
//!
//! # How it works
//! Two layers are chosen independently. [`Spread`] gets a post to the members. [`Order`] then holds it back at each
//! member until it may be shown.
//!
//! # Why it is safe
//! 1. A member records every post that it receives on disk, and ignores a second copy. So it shows no post twice.
//! 2. In causal order, a post carries how many posts of each member its author had shown. A member shows each author's
//!    posts in order, so equal counts mean the same posts.
//! 3. In total order, one member gives each post a place, and all show the posts by place. It takes each author's posts in
//!    order, and an author has seen only posts with a place. So this order is causal too.
//! 4. With relay, a member stores a post for all others before it shows it, and repeats it until each has confirmed.
//!
//! # What ties a reply to its request
//! `Got` names a post by its author and number. An author keeps its count on disk, so it uses no number twice, and a
//! member records a post on disk before it confirms. So a `Got` is true however late it comes, also after a restart. It
//! does not say whether it answers `Place` or `Post`. That is harmless: only the sequencer gets both from one member,
//! and it gets the `Post` only after it has placed that post.
//!
//! A late copy of a `Post` or `Place` is ignored, and confirmed again unless posts are sent only once.
//!
//! Nothing protects against a lost disk. Its member uses old numbers again, and the others take those posts for copies.
//! It also takes a late copy for a new post, and nobody repeats what it had confirmed.
//!
//! # What is decided here
//! - The notes assume links that repeat a lost message. Here the members do that, with confirmations.
//! - A member answers every question of the member before it, so that one post causes another. If it crashes before it
//!   has answered a question that it has shown, it never does.
//! - The record of received posts is never pruned.
//!
//! [paper]: https://github.com/ept/dist-sys

mod message;
mod order;
mod spread;
mod state;

pub use message::{Entry, Kind, Message, Note, Post, PostId, Request, Timer, Vector};
pub use state::{Disk, Member, Unconfirmed};

use engine::protocols::variants::Variants;
use engine::sim::{Cx, Micros, NodeId, Protocol};

/// The largest group.
pub const MEMBERS_MAX: usize = 5;
/// The member that gives each post its place in the total order.
pub const SEQUENCER: NodeId = NodeId(0);

/// How a post gets to the members.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Spread {
    /// Its author sends it once: best effort.
    Once,
    /// Its author repeats it, from memory, until each member has confirmed.
    Retry,
    /// Everyone who has it repeats it to all others, also after a restart: eager reliable broadcast.
    Relay,
}

/// The order in which posts are shown. In this protocol, each includes those before it.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Order {
    /// As they arrive.
    None,
    /// After the earlier posts of their author.
    Fifo,
    /// After all that their author had shown.
    Causal,
    /// In the same order everywhere.
    Total,
}

/// A rule that is left out, or one that is put in.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    /// The correct algorithm.
    None,
    /// Only the author repeats a post.
    NoRelay,
    /// A member forgets after two seconds that it has received a post.
    SeenExpires,
    /// An author numbers its posts from 1 again after a restart.
    CountInMemory,
    /// Held posts are looked at only once after an arrival.
    OnePass,
    /// A post waits only for the earlier posts of its author.
    OwnSenderOnly,
    /// A post does not wait for the earlier posts of its author.
    OthersOnly,
    /// A post also waits if the member has shown more than its author had.
    ExactVector,
    /// A member does not compare its own entry. This is harmless, since it has shown all of its own posts.
    SkipsOwnEntry,
}

engine::together!(Variant);

/// The algorithm, with its settings.
#[derive(Clone, Debug)]
pub struct Broadcast {
    /// How many members there are.
    pub members: u16,
    /// How a post gets to them.
    pub spread: Spread,
    /// The order in which they show posts.
    pub order: Order,
    /// How long a member waits for confirmations before it repeats a post.
    pub retry: Micros,
    /// How long a member takes to answer a question.
    pub answer_delay: Micros,
    /// The rules that are changed.
    pub variants: Variants<Variant>,
}

impl Broadcast {
    /// The members.
    pub fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.members).map(NodeId)
    }

    /// The member whose questions this one answers.
    pub fn before(&self, id: NodeId) -> NodeId {
        NodeId((id.0 + self.members - 1) % self.members)
    }
}

impl Protocol for Broadcast {
    type Node = Member;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Entry;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.members
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Member {
        for (id, _) in disk.unconfirmed.iter() {
            cx.arm(Timer::Repeat(*id), self.retry);
        }
        let numbered = match self.variants.has(Variant::CountInMemory) {
            true => 0,
            false => disk.posted,
        };
        Member { numbered, ..Member::default() }
    }

    fn on_message(&self, member: &mut Member, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match *message {
            Message::Post(post) | Message::Place(post) => self.on_post(member, disk, from, post, cx),
            Message::Got(id) => self.on_got(member, disk, from, id, cx),
        }
    }

    fn on_timer(&self, member: &mut Member, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match timer {
            Timer::Repeat(id) => self.repeat(member, disk, id, cx),
            Timer::Answer(to) => self.post(member, disk, Kind::Answer { to }, cx),
        }
    }

    fn on_request(&self, member: &mut Member, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        let kind = match request {
            Request::Ask => Kind::Question,
            Request::Post => Kind::Remark,
        };
        cx.invoke((disk.posted + 1).into(), request);
        member.requested.push(disk.posted + 1);
        self.post(member, disk, kind, cx);
    }
}
