//! What a member keeps in memory and on disk.

use super::{Entry, Message, Post, PostId, Vector};
use engine::sim::{Micros, NodeId};
use litemap::LiteMap;

/// A message that is repeated until all its receivers have confirmed it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub struct Unconfirmed {
    pub message: Message,
    /// The receivers that have not confirmed.
    pub silent: Vec<NodeId>,
}

/// What a crash erases.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Member {
    /// The number of its last post.
    pub numbered: u32,
    /// Without relay: its own posts that are not confirmed.
    pub unconfirmed: LiteMap<PostId, Unconfirmed>,
    /// The [`Entry::nth`] of each post that a user asked for, until it is shown.
    pub requested: Vec<u32>,
}

/// What survives a crash.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Disk {
    /// The entries that it has shown, in order.
    pub chat: Vec<Entry>,
    /// How many of them each member wrote.
    pub shown: Vector,
    /// The posts that it holds back, in the order of their arrival.
    pub held: Vec<Post>,
    /// The posts that it has received, each with the time of its arrival.
    pub seen: LiteMap<PostId, Micros>,
    /// How many entries it has written.
    pub posted: u32,
    /// With relay: the posts that are not confirmed.
    pub unconfirmed: LiteMap<PostId, Unconfirmed>,
}
