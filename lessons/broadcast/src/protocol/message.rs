//! Posts, messages, timers and notes.

use super::MEMBERS_MAX;
use engine::sim::NodeId;
use serde::{Deserialize, Serialize};

/// A count of posts for each member.
pub type Vector = [u32; MEMBERS_MAX];

/// What a post says.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub enum Kind {
    /// Something that needs no answer.
    Remark,
    /// A question to the next member.
    Question,
    /// The answer to a question.
    Answer {
        /// The question's [`Entry::nth`].
        to: u32,
    },
}

/// An entry of the chat: what people read. The algorithm only carries it.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct Entry {
    /// Who wrote it.
    pub author: NodeId,
    /// Which of that member's entries it is, from 1.
    pub nth: u32,
    /// What it says.
    pub kind: Kind,
}

/// How the algorithm recognises a post.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct PostId {
    /// Who wrote it.
    pub author: NodeId,
    /// The number that its author gave it, from 1.
    pub number: u32,
}

/// An entry with what the algorithm adds to it.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Post {
    /// What people read.
    pub entry: Entry,
    /// Its author and number.
    pub id: PostId,
    /// In causal order: how many posts of each member must be shown before it.
    pub needs: Option<Vector>,
    /// In total order, once the sequencer has decided: its place in every chat, from 1.
    pub place: Option<u32>,
}

/// What members send.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Message {
    /// A post, to be shown.
    Post(Post),
    /// To the sequencer: please give this post a place.
    Place(Post),
    /// Acknowledges a `Post` or a `Place`.
    Got(PostId),
}

/// What a member waits for.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// This post is to be repeated to those who have not confirmed it.
    Repeat(PostId),
    /// The answer to the question with this [`Entry::nth`] is ready.
    Answer(u32),
}

/// What a user asks of a member. It ends when the member shows the post.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// Post a question.
    Ask,
    /// Post a remark.
    Post,
}

/// The events that a member reports.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// The member broadcasts an entry of its own.
    Posted(Entry),
    /// It delivers an entry.
    Shown(Entry),
    /// It has received a post that it may not show yet.
    Held(Entry),
    /// The sequencer gives a post this place.
    Placed(Entry, u32),
    /// It passes on another member's post.
    Relayed(Entry),
    /// It sends an unconfirmed post again.
    Repeated(Entry),
    /// It has received this post before.
    Ignored(Entry),
}
