//! Finds the fields of a history's entries by their [`Role`].
//!
//! Programs name their fields differently: the answer may be in `output`, `result` or `reply.val`. A role is read from
//! the field that the user names with `--field ROLE=NAME`, or else from one with a usual name.

use super::datum::Datum;
use super::edn::Wrong;
use crate::i18n::{Text, text};
use std::mem::discriminant;

/// What a field says about an operation.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub(super) enum Role {
    Client,
    Op,
    Key,
    Value,
    Version,
    Output,
    Status,
    Call,
    Return,
    /// The field is irrelevant.
    Ignore,
}

const ROLES: [(&str, Role); 10] = [
    ("client", Role::Client),
    ("op", Role::Op),
    ("key", Role::Key),
    ("value", Role::Value),
    ("version", Role::Version),
    ("output", Role::Output),
    ("status", Role::Status),
    ("call", Role::Call),
    ("return", Role::Return),
    ("ignore", Role::Ignore),
];

impl Role {
    pub fn name(self) -> &'static str {
        ROLES[self as usize].0
    }
}

/// What the user has said of a history's fields.
#[derive(Default, Debug)]
pub(crate) struct Fields {
    roles: Vec<(Role, String)>,
    /// The name of the operation that has each of these numbers.
    operations: Vec<(i64, String)>,
}

impl Fields {
    pub(super) const NONE: &Self = &Self { roles: Vec::new(), operations: Vec::new() };

    /// Parses comma-separated `ROLE=NAME` and `NUMBER=OPERATION` pairs. `--field` separates too, since users paste it from error messages.
    pub(crate) fn parse(written: &str) -> Result<Self, Text> {
        let mut fields = Self::default();
        let written = written.replace("--field", ",");
        let all = written.split([',', '，']).map(str::trim);
        for one in all.filter(|one| !one.is_empty()) {
            let (role, name) = one.split_once('=').unwrap_or_default();
            if let Ok(number) = role.trim().parse()
                && !name.is_empty()
            {
                if fields.operation(number).is_some() {
                    return Err(text!(
                        "the number {number} has two names; keep one",
                        "编号 {number} 有两个名称；请只保留一个"
                    ));
                }
                fields.operations.push((number, name.trim().to_owned()));
                continue;
            }
            let role = ROLES.iter().find(|it| is_same_name(it.0, role));
            let Some((word, role)) = role.filter(|_| !name.is_empty() && !name.contains('=')) else {
                let roles = ROLES.map(|it| it.0).join(", ");
                return Err(text!(
                    "`{one}` is not ROLE=NAME, as in output=val; the roles are {roles}",
                    "`{one}` 不是 角色=字段名 的形式，例如 output=val；角色有 {roles}"
                ));
            };
            if *role != Role::Ignore && fields.has(*role) {
                return Err(text!(
                    "two fields are named as `{word}`; keep one",
                    "有两个字段被指定为 `{word}`；请只保留一个"
                ));
            }
            fields.roles.push((*role, name.trim().to_owned()));
        }
        Ok(fields)
    }

    pub(super) fn has(&self, role: Role) -> bool {
        self.roles.iter().any(|it| it.0 == role)
    }

    pub(super) fn operation(&self, number: i64) -> Option<&str> {
        self.operations.iter().find(|it| it.0 == number).map(|it| &*it.1)
    }

    /// The fields that are to be read.
    pub(super) fn named(&self) -> impl Iterator<Item = &(Role, String)> {
        self.roles.iter().filter(|it| it.0 != Role::Ignore)
    }

    fn ignores(&self, field: &Field) -> bool {
        self.ignores_name(&field.path) || self.ignores_name(field.name())
    }

    pub(super) fn ignores_name(&self, name: &str) -> bool {
        self.roles.iter().any(|(role, ignored)| *role == Role::Ignore && is_same_name(ignored, name))
    }
}

/// Whether two names are the same, in any case and with or without `_`, `-` and spaces.
pub(super) fn is_same_name(one: &str, other: &str) -> bool {
    fn letters(name: &str) -> impl Iterator<Item = u8> {
        let kept = name.bytes().filter(|it| !matches!(it, b'_' | b'-' | b' '));
        kept.map(|it| it.to_ascii_lowercase())
    }
    letters(one).eq(letters(other))
}

/// Where a field is: at the top of an entry, or in its nested `input` or `output` map.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub(super) enum Within {
    Entry,
    Input,
    Output,
}

/// A field of an entry.
#[derive(Clone, Debug)]
pub(super) struct Field {
    pub within: Within,
    /// As the file writes it, behind the name of its map: `Input.Version`.
    pub path: String,
    pub value: Datum,
}

impl Field {
    /// The last part of its path.
    pub fn name(&self) -> &str {
        self.path.rsplit('.').next().unwrap_or_default()
    }

    fn is(&self, within: &[Within], names: &[&str]) -> bool {
        let name = match self.within {
            Within::Entry => &self.path,
            _ => self.name(),
        };
        within.contains(&self.within) && names.iter().any(|it| is_same_name(it, name))
    }
}

/// An event or a record while it is read. Reading a field removes it, so what remains was not read.
pub(super) struct Entry<'a> {
    pub line: u64,
    pub fields: &'a Fields,
    /// The fields that the user has named.
    pub named: Vec<(Role, Field)>,
    /// The other fields that have not been read yet.
    pub rest: Vec<Field>,
}

impl<'a> Entry<'a> {
    pub fn new(line: u64, mut datum: Datum, fields: &'a Fields) -> Self {
        let mut named = Vec::new();
        for (role, path) in fields.named() {
            if let Some((map, at)) = locate(&mut datum, path) {
                let (within, path, value) = (Within::Entry, path.clone(), map[at].1.clone());
                named.push((*role, Field { within, path, value }));
            }
        }
        // One field may hold both what is written and what is read.
        let is_shared = |role, path: &str| role == Role::Output && is_same_name(path, "value");
        for (_, path) in fields.named().filter(|it| !is_shared(it.0, &it.1)) {
            if let Some((map, at)) = locate(&mut datum, path) {
                map.remove(at);
            }
        }
        let rest = Vec::new();
        let mut entry = Self { line, fields, named, rest };
        entry.add(Within::Entry, "", datum);
        entry
    }

    /// Makes the fields of a nested map available.
    pub fn open(&mut self, within: Within, map: Field) {
        self.add(within, &format!("{}.", map.path), map.value);
    }

    fn add(&mut self, within: Within, prefix: &str, map: Datum) {
        let Datum::Map(pairs) = map else { return };
        for (key, value) in pairs {
            let mut path = match key {
                Datum::Text(name) | Datum::Keyword(name) => name,
                other => other.to_string(),
            };
            path.insert_str(0, prefix);
            let field = Field { within, path, value };
            if !self.fields.ignores(&field) {
                self.rest.push(field);
            }
        }
    }

    /// The field of a role, without consuming it: the one that the user named, or else one of `names`. Fields that are
    /// not nil are preferred, and then nested ones.
    pub fn peek(&self, role: Role, within: &[Within], names: &[&str]) -> Option<&Field> {
        if self.fields.has(role) {
            return self.named.iter().find(|it| it.0 == role).map(|it| &it.1);
        }
        let all = self.rest.iter().filter(|it| it.is(within, names));
        all.min_by_key(|it| (it.value == Datum::Nil, it.within == Within::Entry))
    }

    /// Consumes the field of a role. Other fields among `names` stay unread if they hold a different value.
    pub fn first(&mut self, role: Role, within: &[Within], names: &[&str]) -> Option<Field> {
        let field = self.peek(role, within, names)?.clone();
        let adds_nothing = |it: &Field| it.value == field.value || it.value == Datum::Nil;
        self.rest.retain(|it| !(it.is(within, names) && adds_nothing(it)));
        Some(field)
    }

    /// Like [`Self::first`], but fails if another field among `names` could be meant as well.
    pub fn only(&mut self, role: Role, within: &[Within], names: &[&str]) -> Result<Option<Field>, Wrong> {
        let Some(field) = self.first(role, within, names) else {
            return Ok(None);
        };
        let is_conflicting = |it: &&Field| {
            let is_alike = discriminant(&it.value) == discriminant(&field.value);
            it.is(within, names) && (is_alike || role == Role::Value)
        };
        match self.rest.iter().find(is_conflicting) {
            Some(conflicting) if !self.fields.has(role) => Err(ambiguity_error(self.line, role, &field, conflicting)),
            _ => Ok(Some(field)),
        }
    }

    /// Reads the field with just this name.
    pub fn exactly(&mut self, name: &str) -> Option<Field> {
        let at = self.rest.iter().position(|it| it.path == name)?;
        Some(self.rest.remove(at))
    }

    /// Reads all fields of these names.
    pub fn remove(&mut self, within: &[Within], names: &[&str]) -> Vec<Field> {
        self.rest.extract_if(.., |it| it.is(within, names)).collect()
    }
}

/// The value of a field; nil counts as none.
pub(super) fn value_of(field: Option<Field>) -> Option<Datum> {
    field.map(|it| it.value).filter(|it| *it != Datum::Nil)
}

/// The map that holds the field at a path, and the field's index in it.
fn locate<'a>(datum: &'a mut Datum, path: &str) -> Option<(&'a mut Vec<(Datum, Datum)>, usize)> {
    let Datum::Map(pairs) = datum else {
        return None;
    };
    let index = |name: &str| {
        let mut names = pairs.iter().map(|pair| pair.0.name().unwrap_or_default());
        let exact = names.clone().position(|it| it == name);
        exact.or_else(|| names.position(|it| is_same_name(it, name)))
    };
    if let Some(at) = index(path) {
        return Some((pairs, at));
    }
    let (outer, inner) = path.split_once('.')?;
    let at = index(outer)?;
    locate(&mut pairs[at].1, inner)
}

/// Refuses an entry in which two fields could have one role.
pub(super) fn ambiguity_error(line: u64, role: Role, one: &Field, other: &Field) -> Wrong {
    let (role, one, other) = (role.name(), &one.path, &other.path);
    let why = text!(
        "the operation's {role} could be in `{one}` or in `{other}`, and they differ; write `--field {role}={one}` or `--field {role}={other}`",
        "操作的 {role} 可能在 `{one}` 中，也可能在 `{other}` 中，而两者不同；请写 `--field {role}={one}` 或 `--field {role}={other}`"
    );
    Wrong { line, why }
}
