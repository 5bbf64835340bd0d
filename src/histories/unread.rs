//! Guards against a wrong verdict that comes from fields which the parser did not read.
//!
//! For example, ignoring `"applied": false` would turn a failed write into a successful one. Each leftover field is
//! judged by its name and value (`vocabulary.rs`), first within its entry and then across the history. If it could
//! change the verdict, the history is refused until `--field` says what it is. Other leftover fields only get a
//! warning.
//!
//! The parser calls [`Unread::note`] for each entry, with what it has [`Understood`]. That updates a [`Tally`] for each
//! leftover field. [`Unread::judge`] decides at the end.
//!
//! - A [`Role`] is what a field is read as. `Role::Value` is an operation's argument, and `Role::Output` its answer.
//! - A [`Hint`] is what a field's name suggests: `ttl` is a `Lifetime`, and `host` a harmless `Circumstance`.
//! - [`Within`] says whether a field is at the top of its entry, or in the nested `input` or `output`.
//! - A [`Wrong`] is a refusal or a warning, with its line.

use super::datum::Datum;
use super::edn::Wrong;
use super::event::{Event, Kind, is_query};
use super::fields::{Entry, Field, Fields, Role, Within, ambiguity_error};
use super::vocabulary::{Hint, hint, is_blank, is_report, means_absent, means_failure, means_success};
use crate::i18n::{Text, text};
use std::collections::BTreeMap;

/// The most names in a message.
const NAMED_MAX: usize = 12;

// Indices into the arrays of `Tally`.
const ARGUMENT: usize = 0;
const ANSWER: usize = 1;

/// What was read from an entry.
pub(super) struct Understood<'a> {
    /// The operation's name.
    pub f: &'a str,
    pub has_key: bool,
    /// Whether the entry holds a request that may have taken effect.
    pub is_request: bool,
    /// Whether the entry was read as a success.
    pub is_done: bool,
    /// Whether that success must come with an answer.
    pub is_answered: bool,
    /// The field of that answer, or else of the request's value.
    pub given: Option<&'a Field>,
}

impl Understood<'_> {
    /// The role of `given`. `None` if the entry needs neither an answer nor an argument.
    fn role(&self) -> Option<Role> {
        match self.is_done && self.is_answered {
            true => Some(Role::Output),
            false => self.is_change().then_some(Role::Value),
        }
    }

    fn is_change(&self) -> bool {
        self.is_request && !is_query(self.f)
    }

    /// Whether the value of a field is already part of what was read.
    fn repeats(&self, value: &Datum) -> bool {
        self.given.is_some_and(|given| match &given.value {
            Datum::List(pair) if self.f == "cas" && pair.contains(value) => true,
            given => given == value,
        })
    }
}

/// What is known of the unread fields of one name.
#[derive(PartialEq, Debug)]
struct Tally {
    hint: Hint,
    /// The line on which the field first occurs, and its value there.
    line: u64,
    first: Datum,
    /// Whether requests have other values of it too.
    varies: bool,
    /// If the field may be a key: the first line where its value differs from `first`.
    other_key: Option<u64>,
    /// The first line that has this field but no `ARGUMENT` or `ANSWER`, which the field may therefore hold.
    stands_in_at: [Option<u64>; 2],
    /// Whether some line has both this field and the `ARGUMENT` or `ANSWER`, which rules that out.
    occurs_beside: [bool; 2],
    /// The first entry in which this field holds text beside an answer.
    rival_answer: Option<RivalAnswer>,
}

/// An unread field that may be a read's true answer, as `body` is in `{"result": "hit", "body": "x"}`.
#[derive(PartialEq, Debug)]
struct RivalAnswer {
    /// The value that was taken for the answer.
    taken: Datum,
    unread: Datum,
    /// Applies if some request wrote `unread`, and none wrote `taken`.
    refusal: Wrong,
}

/// The unread fields of a history.
#[derive(Default, PartialEq, Debug)]
pub(super) struct Unread {
    tallies: BTreeMap<String, Tally>,
    /// The first refusal that a single entry justifies.
    refusal: Option<Wrong>,
    /// Answers that look like a status, such as "ok". Each has a refusal that applies unless such a value was written.
    suspicious: BTreeMap<Datum, Wrong>,
    /// The roles for which the user has named a field that does occur.
    found: Vec<Role>,
}

impl Unread {
    /// Notes what remains of an entry.
    pub fn note(&mut self, entry: Entry<'_>, understood: &Understood<'_>) {
        let line = entry.line;
        for (role, _) in &entry.named {
            if !self.found.contains(role) {
                self.found.push(*role);
            }
        }
        // No leftover field can compete for a role that the user has assigned.
        let role = understood.role().filter(|role| !entry.fields.has(*role));
        for field in entry.rest.iter().filter(|it| it.value != Datum::Nil) {
            let tally = self.tallies.entry(field.path.clone());
            let tally = tally.or_insert_with(|| Tally::new(line, field));
            tally.count(line, field, role, understood);
            if self.refusal.is_none() {
                self.refusal = objection(line, field, tally.hint, role, understood);
            }
        }
    }

    /// Notes a query's answer if it looks like a status or a wrapping map, instead of the value that was read.
    pub fn note_answer(&mut self, line: u64, Field { path, value, .. }: &Field) {
        // All maps share one entry, and so do both booleans: see `contains_similar`.
        let (representative, suggested_path) = match value {
            Datum::Map(_) => (Datum::Map(Vec::new()), format!("{path}.NAME")),
            Datum::Bool(_) => (Datum::Bool(true), "NAME".to_owned()),
            _ if means_success(value) || means_failure(value) || means_absent(value) || is_report(value) => {
                (value.clone(), "NAME".to_owned())
            }
            _ => return,
        };
        self.suspicious.entry(representative).or_insert_with(|| {
            let why = text!(
                "`{path}` is {value}, which nothing wrote and which may not be the value that was read; write `--field output={path}` if it is, or else name the right field with `--field output={suggested_path}`",
                "`{path}` 是 {value}，没有操作写入过它，它也未必是读到的值；如果是，请写 `--field output={path}`，否则请用 `--field output={suggested_path}` 指明正确的字段"
            );
            Wrong { line, why }
        });
    }

    /// `lines` hold records without a return time. Refuses one in which an unknown, time-like field first appears.
    pub fn check_open(&self, lines: &[u64]) -> Result<(), Wrong> {
        let is_suspect = |(_, it): &(&String, &Tally)| {
            it.hint == Hint::None && looks_like_time(&it.first) && lines.contains(&it.line)
        };
        let suspect = self.tallies.iter().find(is_suspect);
        suspect.map_or(Ok(()), |(name, tally)| Err(possible_role_error(tally.line, Role::Return, name)))
    }

    /// Refuses records without any return if one of their fields may be its time.
    pub fn check_returns(&self) -> Result<(), Wrong> {
        let mut all = self.tallies.values();
        let Some(&Tally { line, .. }) = all.find(|it| looks_like_time(&it.first)) else {
            return Ok(());
        };
        let names = self.names();
        let why = text!(
            "no record has a `return`, and these fields are not read: {names}; write `--field return=NAME` for the time of the return, or `--field ignore=NAME` for each",
            "所有记录都没有 `return`，而这些字段没有读取：{names}；请用 `--field return=字段名` 指明返回的时间，或对每个字段写 `--field ignore=字段名`"
        );
        Err(Wrong { line, why })
    }

    /// Refuses a history whose verdict is in doubt. Otherwise gives the warning that names the unread fields.
    pub fn judge(&self, events: &[Event], fields: &Fields, initial: &str) -> Result<Option<Wrong>, Wrong> {
        if let Some((role, name)) = fields.named().find(|it| !self.found.contains(&it.0)) {
            let role = role.name();
            let why = text!(
                "no operation has the field that `--field {role}={name}` names; correct the name, and write a nested one as in `reply.val`",
                "没有哪个操作含有 `--field {role}={name}` 所指的字段；请改正字段名，嵌套的字段写成 `reply.val` 的形式"
            );
            let line = events.first().map_or(1, |first| first.line);
            return Err(Wrong { line, why });
        }
        let refusal = self.first_refusal(events, initial);
        let names = self.names();
        match refusal {
            Some(Wrong { line, why }) if self.tallies.len() > 1 => {
                let why = Text::made(
                    format!("{}. Fields that are not read: {names}", why.en),
                    format!("{}。没有读取的字段：{names}", why.zh),
                );
                Err(Wrong { line, why })
            }
            Some(wrong) => Err(wrong),
            None => Ok(self.tallies.values().map(|it| it.line).min().map(|line| {
                let why = text!(
                    "fields that are not read: {names}. The verdict holds if they have no bearing on it; `--field ignore=NAME` says so",
                    "没有读取的字段：{names}。只有它们与结论无关，结论才成立；可用 `--field ignore=字段名` 确认"
                );
                Wrong { line, why }
            })),
        }
    }

    /// The first reason to refuse the history. `initial` is the object's initial value, as the user wrote it.
    fn first_refusal(&self, events: &[Event], initial: &str) -> Option<Wrong> {
        // Only a text or a keyword is looked for in `initial`.
        const MATCHES_NOTHING: &str = "\0";
        let was_written = |value: &Datum| {
            let mut requests = events.iter().filter(|it| it.kind == Kind::Invoke);
            initial.contains(value.name().unwrap_or(MATCHES_NOTHING))
                || requests.any(|it| contains_similar(&it.value, value))
        };
        let field_may_have_role = || self.tallies.iter().find_map(|(name, tally)| tally.objection(name));
        let rival_is_likelier = || {
            let mut rivals = self.tallies.values().filter_map(|tally| tally.rival_answer.as_ref());
            let rival = rivals.find(|it| !was_written(&it.taken) && was_written(&it.unread))?;
            Some(rival.refusal.clone())
        };
        let answer_may_be_status = || {
            let (_, refusal) = self.suspicious.iter().find(|(answer, _)| !was_written(answer))?;
            Some(refusal.clone())
        };
        self.refusal.clone().or_else(field_may_have_role).or_else(rival_is_likelier).or_else(answer_may_be_status)
    }

    /// The unread fields that might tell objects apart, each with its first line.
    pub fn possible_scopes(&self) -> Vec<(String, u64)> {
        let all = self.tallies.iter().filter(|(_, it)| it.varies && it.hint != Hint::Circumstance);
        all.take(NAMED_MAX).map(|(name, it)| (name.clone(), it.line)).collect()
    }

    fn names(&self) -> String {
        let shown = self.tallies.keys().take(NAMED_MAX);
        let mut names: Vec<_> = shown.map(|name| format!("`{name}`")).collect();
        names.extend((self.tallies.len() > NAMED_MAX).then(|| "…".to_owned()));
        names.join(", ")
    }
}

fn looks_like_time(value: &Datum) -> bool {
    value.to_string().trim_start_matches('"').starts_with(|it: char| it.is_ascii_digit())
}

/// Whether a request's value contains `suspicious`. Any two maps match, and so do any two booleans.
fn contains_similar(value: &Datum, suspicious: &Datum) -> bool {
    match (value, suspicious) {
        (Datum::List(all), _) => all.iter().any(|it| contains_similar(it, suspicious)),
        (Datum::Map(_), Datum::Map(_)) | (Datum::Bool(_), Datum::Bool(_)) => true,
        (Datum::Map(all), _) => all.iter().any(|it| contains_similar(&it.1, suspicious)),
        _ => value == suspicious,
    }
}

impl Tally {
    fn new(line: u64, field: &Field) -> Self {
        Self {
            hint: hint(field.name()),
            line,
            first: field.value.clone(),
            varies: false,
            other_key: None,
            stands_in_at: [None; 2],
            occurs_beside: [false; 2],
            rival_answer: None,
        }
    }

    /// Records one occurrence of the field, as evidence that it holds the key, the argument or the answer.
    fn count(&mut self, line: u64, field: &Field, role: Option<Role>, understood: &Understood<'_>) {
        self.varies |= understood.is_request && field.value != self.first;
        let may_be_key = self.hint == Hint::Scope || (self.hint == Hint::Key && !understood.has_key);
        if may_be_key && understood.is_request && field.value != self.first {
            self.other_key.get_or_insert(line);
        }
        let needs_no_argument = matches!(understood.f, "acquire" | "release" | "increment" | "decrement")
            || (understood.f == "delete" && understood.has_key);
        let slot = match role {
            Some(Role::Output) if field.within != Within::Input => ANSWER,
            Some(Role::Value) if field.within != Within::Output && !needs_no_argument => ARGUMENT,
            _ => return,
        };
        let is_metadata = matches!(self.hint, Hint::Circumstance | Hint::Success | Hint::Outcome | Hint::Error);
        let is_text = field.value.name().is_some_and(|text| !text.is_empty());
        let may_be_answer = slot == ANSWER && is_text && !is_metadata;
        if let Some(given) = understood.given.filter(|it| may_be_answer && !is_blank(&it.value)) {
            self.rival_answer.get_or_insert_with(|| RivalAnswer {
                taken: given.value.clone(),
                unread: field.value.clone(),
                refusal: ambiguity_error(line, Role::Output, given, field),
            });
        }
        if understood.given.is_some() {
            self.occurs_beside[slot] = true;
        } else if !is_metadata && !means_success(&field.value) {
            self.stands_in_at[slot].get_or_insert(line);
        }
    }

    /// The refusal that the whole history justifies.
    fn objection(&self, name: &str) -> Option<Wrong> {
        let stands_in_at = |slot: usize| self.stands_in_at[slot].filter(|_| !self.occurs_beside[slot]);
        let all =
            [(stands_in_at(ARGUMENT), Role::Value), (stands_in_at(ANSWER), Role::Output), (self.other_key, Role::Key)];
        let mut all = all.into_iter();
        all.find_map(|(line, role)| Some(possible_role_error(line?, role, name)))
    }
}

/// The refusal that one field of one entry justifies.
/// The field may be a condition of a write, a sign of failure, the true argument or answer, or a further argument.
/// `role` is that of `understood.given`, or `None` if the user has named the field for it.
fn objection(line: u64, field: &Field, hint: Hint, role: Option<Role>, understood: &Understood<'_>) -> Option<Wrong> {
    let Field { within, path, value } = field;
    if hint == Hint::Circumstance || understood.repeats(value) {
        return None;
    }
    let is_write_argument = *within != Within::Output && understood.is_change();
    // 0 usually means "not set", but "only at version 0" is a real condition.
    let is_set = !is_blank(value) || (hint == Hint::Condition && *value == Datum::Number(0));
    if matches!(hint, Hint::Condition | Hint::Lifetime) && is_write_argument && is_set {
        let why = text!(
            "`{path}` is not read, but it may decide whether the operation takes effect, or for how long; use the model `versioned-kv` for puts with a version, `cas` with [FROM TO] for an expected value, or `--field ignore={path}` if it has no bearing",
            "`{path}` 没有读取，但它可能决定操作是否生效、生效多久；带版本号的 put 请用模型 `versioned-kv`，带期望值的写入请写成 `cas` 和 [旧值 新值]，如果它无关紧要，请写 `--field ignore={path}`"
        );
        return Some(Wrong { line, why });
    }
    if understood.is_done && denies_success(value, hint, understood) {
        return Some(possible_role_error(line, Role::Status, path));
    }
    let competes_for_role = match role {
        Some(Role::Output) => matches!(hint, Hint::Value | Hint::Answer) && *within != Within::Input,
        Some(_) => hint == Hint::Value && is_write_argument,
        None => false,
    };
    let has_content = !is_blank(value) && !means_success(value) && !means_absent(value);
    // 0 counts as blank, but beside a nil it may be the true value.
    let is_zero_beside_nil = || understood.given.is_none_or(|it| it.value == Datum::Nil) && *value == Datum::Number(0);
    match (role, understood.given) {
        (Some(role), Some(given)) if competes_for_role && (has_content || is_zero_beside_nil()) => {
            Some(ambiguity_error(line, role, given, field))
        }
        (Some(role), None) if competes_for_role && has_content => Some(possible_role_error(line, role, path)),
        _ if *within == Within::Input && hint == Hint::None && understood.is_request && has_content => {
            let why = text!(
                "`{path}` is an argument of the operation, but is not read; give it a role, as in `--field value={path}`, or write `--field ignore={path}` if it has no bearing",
                "`{path}` 是操作的参数，却没有读取；请指定它的角色，例如 `--field value={path}`，如果它无关紧要，请写 `--field ignore={path}`"
            );
            Some(Wrong { line, why })
        }
        _ => None,
    }
}

/// Whether a field may say that an operation did not end as it was taken to.
fn denies_success(value: &Datum, hint: Hint, understood: &Understood<'_>) -> bool {
    let found_nothing = understood.is_answered
        && understood.given.is_none_or(|it| it.value == Datum::Nil || it.value.name() == Some(""));
    // Numbers are read as HTTP statuses, or as 0 for success.
    if means_absent(value) || *value == Datum::Number(404) {
        return matches!(hint, Hint::Outcome | Hint::Answer) && !found_nothing;
    }
    match (hint, value) {
        _ if means_failure(value) => true,
        (Hint::Outcome, Datum::Number(code)) => !matches!(code, 0 | 200..300),
        (Hint::Outcome, _) => !means_success(value) && *value != Datum::Bool(true) && value.name() != Some(""),
        (Hint::Error, _) => !is_blank(value) && !means_success(value),
        (Hint::Timeout, _) => *value == Datum::Bool(true),
        (Hint::Success | Hint::Answer, Datum::Bool(false)) => !found_nothing,
        _ => false,
    }
}

fn possible_role_error(line: u64, role: Role, name: &str) -> Wrong {
    let role = role.name();
    let why = text!(
        "`{name}` is not read, but it may be the operation's {role} and decide the verdict; write `--field {role}={name}` if it is, or else `--field ignore={name}`",
        "`{name}` 没有读取，但它可能是操作的 {role}，从而决定结论；如果是，请写 `--field {role}={name}`，否则请写 `--field ignore={name}`"
    );
    Wrong { line, why }
}
