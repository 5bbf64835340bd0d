//! Finds the history in a file that is one object around it, such as `{"run": 4, "operations": [...]}`.

use super::datum::Datum;
use super::edn::Wrong;
use super::fields::{Fields, Role, is_same_name};
use crate::i18n::text;
use serde::de::{Deserializer as _, MapAccess, Visitor};
use serde_json::Deserializer;
use serde_json::value::RawValue;
use std::fmt;

/// An object with one of these fields is itself an event or a record, whatever lists it holds.
const OF_AN_ENTRY: [&str; 7] = ["process", "f", "op", "input", "key", "value", "call"];

/// A field of an object.
pub(super) struct Member {
    name: String,
    is_list_of_maps: bool,
}

/// Where an object holds its history.
pub(super) struct Enclosed {
    /// The index of the field.
    pub index: usize,
    /// Names the other fields, unless the user has said to ignore them.
    pub warning: Option<Wrong>,
}

impl Member {
    pub fn of_datum((key, value): &(Datum, Datum)) -> Self {
        let name = key.name().map_or_else(|| key.to_string(), str::to_owned);
        let is_list_of_maps = matches!(value, Datum::List(items) if matches!(items.first(), Some(Datum::Map(_))));
        Self { name, is_list_of_maps }
    }

    pub fn of_json((name, value): &(String, &RawValue)) -> Self {
        let items = value.get().strip_prefix('[').unwrap_or_default();
        Self { name: name.clone(), is_list_of_maps: items.trim_start().starts_with('{') }
    }
}

/// Finds the history among the fields of an object. `None` if it holds none.
pub(super) fn find(line: u64, members: &[Member], fields: &Fields) -> Result<Option<Enclosed>, Wrong> {
    let is_of_an_entry = |member: &Member| {
        let named = fields.named().filter(|it| it.0 == Role::Op).map(|it| it.1.as_str());
        named.chain(OF_AN_ENTRY).any(|name| is_same_name(name, &member.name))
    };
    if members.iter().any(is_of_an_entry) {
        return Ok(None);
    }
    let heeded = (0..members.len()).filter(|index| !fields.ignores_name(&members[*index].name));
    let (lists, others): (Vec<usize>, Vec<usize>) = heeded.partition(|index| members[*index].is_list_of_maps);
    let names = |indices: &[usize]| {
        let quoted: Vec<String> = indices.iter().map(|index| format!("`{}`", members[*index].name)).collect();
        quoted.join(", ")
    };
    match lists[..] {
        [] => Ok(None),
        [index] if others.is_empty() => Ok(Some(Enclosed { index, warning: None })),
        [index] => {
            let (list, others) = (names(&lists), names(&others));
            let why = text!(
                "the history is read from {list}, and these fields beside it are not: {others}. The verdict holds if they have no bearing on it; `--field ignore=NAME` says so",
                "历史读自 {list}，与它并列的这些字段没有读取：{others}。只有它们与结论无关，结论才成立；可用 `--field ignore=字段名` 确认"
            );
            Ok(Some(Enclosed { index, warning: Some(Wrong { line, why }) }))
        }
        _ => {
            let lists = names(&lists);
            let why = text!(
                "several lists may hold operations: {lists}; put all operations into one list, or write `--field ignore=NAME` for each list that holds none",
                "有多个列表可能含有操作：{lists}；请把所有操作放进一个列表，或对每个不含操作的列表写 `--field ignore=字段名`"
            );
            Err(Wrong { line, why })
        }
    }
}

/// Refuses an object around a history, where an event or a record should stand.
pub(super) fn check_is_entry(line: u64, pairs: &[(Datum, Datum)], fields: &Fields) -> Result<(), Wrong> {
    let members: Vec<Member> = pairs.iter().map(Member::of_datum).collect();
    let Some(Enclosed { index, .. }) = find(line, &members, fields)? else {
        return Ok(());
    };
    let name = &members[index].name;
    let why = text!(
        "`{name}` holds a list, but an object around a history must be all that the file holds; put all operations into one list, or each history into a file of its own",
        "`{name}` 是一个列表，但包着历史的对象必须是文件的全部内容；请把所有操作放进一个列表，或把每段历史各存为一个文件"
    );
    Err(Wrong { line, why })
}

/// The fields of a JSON object, with their values unparsed; none if it is no object. A map would lose one of two fields
/// with the same name.
pub(super) fn json_fields(object: &RawValue) -> Vec<(String, &RawValue)> {
    Deserializer::from_str(object.get()).deserialize_map(JsonFields).unwrap_or_default()
}

struct JsonFields;

impl<'de> Visitor<'de> for JsonFields {
    type Value = Vec<(String, &'de RawValue)>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        let mut all = Vec::new();
        while let Some(field) = map.next_entry::<String, &'de RawValue>()? {
            all.push(field);
        }
        Ok(all)
    }
}
