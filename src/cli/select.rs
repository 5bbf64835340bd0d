//! From the words of the command line to a lesson and its parameters.

use super::Failure;
use super::args::Choices;
use super::words::{lang, say};
use crate::lessons::{self, Entry};
use crate::session::experiment::Experiment;
use crate::session::{self, Breakage, Param, ParamError, ParamKind, Params};
use std::fmt::Display;

/// Refuses an option that needs disks.
pub(super) fn no_disks(id: &str, option: &str) -> Failure {
    Failure::Input(say!(
        "the nodes of `{id}` keep nothing on disk; leave out `{option}`",
        "`{id}` 的节点不在磁盘上保存内容；请去掉 `{option}`"
    ))
}

/// The lesson of that name.
pub(super) fn lesson(name: &str) -> Result<&'static Entry, Failure> {
    let names = lessons::all().iter().map(|entry| entry.about.id);
    lessons::find(name).ok_or_else(|| {
        let hint = hint(name, &names.collect::<Vec<_>>());
        Failure::Input(say!("there is no lesson `{name}`; {hint}", "没有 `{name}` 这一课；{hint}"))
    })
}

/// The experiment of that name.
pub(super) fn experiment(name: &str) -> Result<&'static Experiment, Failure> {
    let all = lessons::all().iter().flat_map(|entry| (entry.experiments)());
    all.clone().find(|experiment| experiment.id == name).ok_or_else(|| {
        let hint = hint(name, &all.map(|e| e.id).collect::<Vec<_>>());
        Failure::Input(say!("there is no experiment `{name}`; {hint}", "没有 `{name}` 这个实验；{hint}"))
    })
}

/// A suggested replacement for a name that is not in the list.
pub(super) fn hint(name: &str, names: &[&str]) -> String {
    session::words::hint(name, names, lang())
}

fn one_of(names: &[&str]) -> String {
    session::words::one_of(names, lang())
}

/// Refuses a misspelt variant with the nearest name from any of these lessons.
pub(super) fn check_spelling(entries: &[&Entry], name: &str) -> Result<(), Failure> {
    let variants = entries.iter().flat_map(|entry| entry.variants());
    let names = variants.map(|variant| variant.name).chain(["none", "all"]);
    match session::words::nearest(name, names) {
        Some(near) if near != name => Err(Failure::Input(say!(
            "`variant` cannot be `{name}`; did you mean `{near}`?",
            "`variant` 不能是 `{name}`；是否想写 `{near}`？"
        ))),
        _ => Ok(()),
    }
}

/// The parameters that were chosen, the others at their defaults.
pub(super) fn params(entry: &Entry, choices: &Choices) -> Result<Params, Failure> {
    let named = [("nodes", &choices.nodes), ("variant", &choices.variant)];
    apply_choices(entry, Params::defaults(entry.params), named, choices)
}

/// For a search. A single run has [`crate::session::Session::old_rules_warnings`].
pub(super) fn warn_of_old_edition(entry: &Entry, params: &Params) {
    if let Some(warning) = params.old_edition_warning(entry.params, lang()) {
        super::warn(&warning);
    }
}

/// The settings of [`Entry::fuzzed`] with the chosen parameters on top, without duplicates.
pub(super) fn fuzzed(entry: &Entry, choices: &Choices) -> Result<Vec<Params>, Failure> {
    let named = [("nodes", &choices.nodes), ("variant", &choices.variant)];
    let all = entry.fuzzed().into_iter();
    let all = all.map(|params| apply_choices(entry, params, named, choices));
    Ok(kit::distinct(all.collect::<Result<Vec<Params>, _>>()?))
}

/// The parameters that expose a broken variant, with the user's choices on top.
pub(super) fn params_from(entry: &Entry, breakage: &Breakage, choices: &Choices) -> Result<Params, Failure> {
    let params =
        Params::defaults(entry.params).with_each(entry.params, breakage.params).map_err(|error| refused(&error))?;
    apply_choices(entry, params, [("nodes", &choices.nodes)], choices)
}

/// Applies the options in `named`, such as `--nodes`, and then every `--param`. Refuses a key that both set.
fn apply_choices<const N: usize>(
    entry: &Entry,
    mut params: Params,
    named: [(&str, &Option<String>); N],
    choices: &Choices,
) -> Result<Params, Failure> {
    let (id, specs) = (entry.about.id, entry.params);
    for (key, value) in named {
        let is_key = |pair: &&String| pair.split('=').next().is_some_and(|other| other.trim() == key);
        if let (Some(value), Some(pair)) = (value, choices.params.iter().find(is_key)) {
            return Err(Failure::Input(say!(
                "`--{key} {value}` and `--param {pair}` set the same parameter; leave one out",
                "`--{key} {value}` 与 `--param {pair}` 重复；请去掉一个"
            )));
        }
        if let Some(value) = value {
            params = with((id, specs), &params, key, value)?;
        }
    }
    with_all((id, specs), params, &choices.params)
}

/// The parameters that differ from their defaults, each as ` --param KEY=VALUE`.
pub(super) fn words(specs: &[Param], params: &Params) -> String {
    let changed = specs.iter().filter_map(|spec| {
        let value = params.get(specs, spec.key);
        (value != spec.default).then(|| format!(" --param {}={}", spec.key, spec.word(value)))
    });
    changed.collect()
}

/// The parameters with the `KEY=VALUE` overrides applied; `id` names their owner.
pub(super) fn with_all((id, specs): (&str, &[Param]), mut params: Params, pairs: &[String]) -> Result<Params, Failure> {
    let mut known: Vec<&str> = Vec::new();
    for pair in pairs {
        let Some((key, value)) = pair.split_once('=') else {
            return Err(Failure::Input(say!(
                "`--param {pair}` has no value; write it as `--param KEY=VALUE`",
                "`--param {pair}` 没有值；请写成 `--param 名称=值`"
            )));
        };
        if known.contains(&key.trim()) {
            return Err(Failure::Input(say!(
                "`--param {key}` is given twice; leave one out",
                "`--param {key}` 写了两次；请去掉一个"
            )));
        }
        known.push(key.trim());
        params = with((id, specs), &params, key.trim(), value.trim())?;
    }
    Ok(params)
}

fn with((id, specs): (&str, &[Param]), params: &Params, key: &str, value: &str) -> Result<Params, Failure> {
    let Some(spec) = specs.iter().find(|spec| spec.key == key) else {
        return Err(no_such_param(id, specs, key));
    };
    let refused = || {
        let value_advice = value_advice(spec, value);
        Failure::Input(say!("`{key}` cannot be `{value}`; {value_advice}", "`{key}` 不能是 `{value}`；{value_advice}"))
    };
    let value = spec.parse(value).ok_or_else(refused)?;
    params.with(specs, key, value).map_err(|_| refused())
}

fn no_such_param(id: &str, specs: &[Param], key: &str) -> Failure {
    let keys: Vec<&str> = specs.iter().map(|spec| spec.key).collect();
    let hint = match keys[..] {
        [] => say!("it has none", "它没有参数"),
        _ => hint(key, &keys),
    };
    Failure::Input(say!("`{id}` has no parameter `{key}`; {hint}", "`{id}` 没有 `{key}` 这个参数；{hint}"))
}

/// What values a parameter takes, as an instruction.
fn value_advice(spec: &Param, given: &str) -> String {
    match &spec.kind {
        ParamKind::Choice(choices) => {
            let names: Vec<&str> = choices.iter().map(|choice| choice.name).collect();
            // A wrong number is not a misspelling of another number.
            match given.contains(char::is_alphabetic) && given.len() > 2 {
                true => hint(given, &names),
                false => one_of(&names),
            }
        }
        ParamKind::Range(low, high, unit) => {
            let high = with_unit(*high, unit);
            say!("write a whole number from {low} to {high}", "请写 {low} 到 {high} 之间的整数")
        }
        ParamKind::Flag => say!("write on or off", "请写 on 或 off"),
        ParamKind::Rule(rules) => {
            let example = rules.first().map(|rule| (rule.id, rule.lines[0].id));
            let (rule, line) = example.unwrap_or_default();
            say!(
                "write none, or a rule and some of its lines, such as {rule}:{line}",
                "请写 none，或者一条规则和其中若干行，例如 {rule}:{line}"
            )
        }
        ParamKind::Span(low, high, unit) => {
            let high = with_unit(*high, unit);
            say!(
                "write LOW-HIGH, two whole numbers from {low} to {high}",
                "请写 下限-上限，两者都是 {low} 到 {high} 之间的整数"
            )
        }
    }
}

/// A number with its unit, if it has one.
pub(super) fn with_unit(number: impl Display, unit: &str) -> String {
    format!("{number} {unit}").trim_end().to_owned()
}

/// The error for parameters that a lesson refuses. It is terse, because each was already checked by itself.
pub(super) fn refused(error: &ParamError) -> Failure {
    Failure::Input(match error {
        ParamError::NoSuchParam(key) => {
            say!("there is no parameter `{key}`; leave it out", "没有 `{key}` 这个参数；请去掉它")
        }
        ParamError::BadValue(key) => {
            say!("`{key}` does not take that value; choose another", "`{key}` 不能取这个值；请换一个")
        }
        ParamError::TooMany => say!("there are too many parameters; leave some out", "参数太多；请去掉一些"),
    })
}
