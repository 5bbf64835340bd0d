//! Serialises span ids as hex strings in readable formats such as JSON, because JavaScript would round such numbers.

use serde::{Serialize, Serializer};

pub fn in_hex<T: Copy + Serialize + Into<Option<u64>>, S: Serializer>(id: &T, out: S) -> Result<S::Ok, S::Error> {
    match (*id).into() {
        Some(id) if out.is_human_readable() => out.serialize_str(&format!("{id:016x}")),
        _ => id.serialize(out),
    }
}
