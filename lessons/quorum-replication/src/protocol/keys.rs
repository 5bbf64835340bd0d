//! Several keys. Each has its own copies, dots and contexts, and all have the same homes.
//!
//! The other modules handle one key. This module selects that key's part of the disk, and labels the outgoing messages.
//! A message or request without a label concerns the first key.
//!
//! The first key's state is the `Disk` itself. Each further key has a nested `Disk` in `others`.

use super::{Command, Disk, Message, Note, Quorums, Request, Timer};
use engine::sim::{Cx, Effects, NodeId, TimerOp};

/// The largest number of keys.
pub const KEYS_MAX: usize = 3;

impl Disk {
    /// The state of each key, in order.
    pub fn parts(&self) -> impl Iterator<Item = &Self> {
        core::iter::once(self).chain(&self.others)
    }
}

impl Message {
    /// This message, labelled for a key.
    pub(super) fn about(self, key: u8) -> Self {
        match key {
            0 => self,
            _ => Self::Keyed(key, Box::new(self)),
        }
    }

    /// The key, and the message without its label.
    pub fn opened(&self) -> (u8, &Self) {
        match self {
            Self::Keyed(key, message) => (*key, message),
            _ => (0, self),
        }
    }
}

/// A key, a command, and the server to ask, if one is named.
pub type Asked = (u8, Command, Option<NodeId>);

impl Request {
    /// The request for a client to send this command.
    pub fn of((key, command, server): Asked) -> Self {
        match key {
            0 => Self::Ask(command, server),
            _ => Self::Keyed(key, command, server),
        }
    }

    /// The command, if the request is for a client.
    pub fn asked(self) -> Option<Asked> {
        match self {
            Self::Ask(command, server) => Some((0, command, server)),
            Self::Keyed(key, command, server) => Some((key, command, server)),
            Self::Replace => None,
        }
    }
}

impl Quorums {
    /// Runs a server's handler for one key.
    pub(super) fn for_key(
        &self,
        key: u8,
        disk: &mut Disk,
        cx: &mut Cx<Self>,
        handle: &mut dyn FnMut(&mut Disk, &mut Cx<Self>),
    ) {
        if self.keys <= 1 {
            return handle(disk, cx);
        }
        if disk.others.len() < usize::from(key) {
            disk.others.resize_with(key.into(), Disk::default);
        }
        let part = match key {
            0 => disk,
            _ => &mut disk.others[usize::from(key) - 1],
        };
        part.key = key;
        let mut effects = Effects::new();
        handle(part, &mut cx.within(&mut effects));
        for (to, message) in effects.sends {
            cx.send(to, message.about(key));
        }
        for change in effects.timers {
            match change {
                TimerOp::Arm(timer, delay) => cx.arm(timer, delay),
                // Another key may still need these timers.
                TimerOp::Disarm(Timer::Fetch | Timer::Handoff) => {}
                TimerOp::Disarm(timer) => cx.disarm(timer),
            }
        }
        for note in effects.notes {
            // Every key notices an empty disk, but it is reported only once.
            if key == 0 || note != Note::Empty {
                cx.note(note);
            }
        }
    }

    /// Runs a server's handler for every key.
    pub(super) fn for_keys(
        &self,
        disk: &mut Disk,
        cx: &mut Cx<Self>,
        handle: &mut dyn FnMut(&mut Disk, &mut Cx<Self>),
    ) {
        for key in 0..self.keys {
            self.for_key(key, disk, cx, handle);
        }
    }
}
