//! Requests that name the server which the client asks first, such as a deposed leader. After that the client follows
//! redirects and retries as usual (section 8).
//!
//! The register's commands have no field for a server. So the request is packed into a compare-and-swap on a register
//! that has no name, with a tag in its expected value. The client unpacks it, so no message, log or history has it.

use super::{Command, Key};
use engine::sim::NodeId;

const KEY: Key = Key(u8::MAX);
const TAG: u8 = 0xAD;

/// The request to send a read or a write to `server`.
pub fn to(server: NodeId, command: Command) -> Option<Command> {
    let (writes, value) = match command {
        Command::Get { .. } => (0, 0),
        Command::Put { value, .. } => (1, value),
        Command::Cas { .. } => return None,
    };
    let packed = [TAG, u8::try_from(server.0).ok()?, command.key().0, writes];
    Some(Command::Cas { key: KEY, expect: Some(u32::from_be_bytes(packed)), value })
}

/// The server and the command of such a request.
pub fn parts(request: Command) -> Option<(NodeId, Command)> {
    let Command::Cas { key: KEY, expect: Some(packed), value } = request else { return None };
    let [TAG, server, key, writes @ 0..=1] = packed.to_be_bytes() else { return None };
    let key = Key(key);
    Some((NodeId(server.into()), if writes == 1 { Command::Put { key, value } } else { Command::Get { key } }))
}
