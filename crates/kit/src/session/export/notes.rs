//! Exports a note as a name and JSON values, such as `became-leader` and `{"term":2}`.

use super::quoted;
use crate::session::run::session::Session;
use crate::session::world::value::{Group, Value};
use engine::sim::RecordId;

/// The name of a record's note, and its values as a JSON object. Unlike its sentence, they stay from release to release.
pub fn note_values(run: &Session, id: RecordId) -> Option<(String, String)> {
    let note = run.trace().note(id)?;
    let (_, variant) = note.variant?;
    // Tuple variants have no field names, so the lesson supplies them in `Lesson::NOTE_FIELDS`.
    let mut declared = run.trace().note_fields().iter();
    let declared = declared.find(|(variants, _)| variants.split(' ').any(|it| it == variant));
    let mut names = declared.into_iter().flat_map(|(_, names)| names.split(' '));
    let fields = note.items.iter().enumerate().map(|(index, (field, value))| {
        let name = match (names.next(), value) {
            (Some(name), _) => name,
            _ if !field.is_empty() => field,
            (None, Value::Node(_)) if index == 0 => "node",
            _ => &index.to_string(),
        };
        format!("\"{name}\":{}", json(value, run))
    });
    Some((hyphenated(variant), format!("{{{}}}", fields.collect::<Vec<_>>().join(","))))
}

fn json(value: &Value, run: &Session) -> String {
    match value {
        Value::Null => "null".to_owned(),
        Value::Flag(it) => it.to_string(),
        Value::Number(it) => it.to_string(),
        Value::Text(it) => quoted(it),
        Value::Node(id) if id.0 < run.state.world.node_count() => quoted(&run.state.world.name(*id)),
        Value::Node(_) => "null".to_owned(),
        Value::Group(group) => match (group.variant.map(|(_, name)| hyphenated(name)), &group.items[..]) {
            (None, _) => items(group, run),
            (Some(name), []) => quoted(&name),
            (Some(name), [("", only)]) => format!("{{\"{name}\":{}}}", json(only, run)),
            (Some(name), _) => format!("{{\"{name}\":{}}}", items(group, run)),
        },
    }
}

fn items(group: &Group, run: &Session) -> String {
    let item = |(field, value): &(&str, Value)| match *field {
        "" => json(value, run),
        _ => format!("\"{field}\":{}", json(value, run)),
    };
    let all = group.items.iter().map(item).collect::<Vec<_>>().join(",");
    match group.items.first() {
        None | Some(("", _)) => format!("[{all}]"),
        Some(_) => format!("{{{all}}}"),
    }
}

/// `became-leader` for `BecameLeader`.
fn hyphenated(variant: &str) -> String {
    let mut name = String::new();
    for letter in variant.chars() {
        name.extend((letter.is_ascii_uppercase() && !name.is_empty()).then_some('-'));
        name.push(letter.to_ascii_lowercase());
    }
    name
}
