//! Names for compared runs, made from what differs between them.

use super::Opening;
use super::compare::Compared;
use crate::i18n::{Lang, say};
use crate::session::{EDITION, Param, ParamKind, Params};

/// Runs of two stories can differ in a dozen settings, which no caption has room for.
const SETTINGS_MAX: usize = 3;

impl Compared {
    /// A name for each run: its lesson if the lessons differ, and the settings in which runs of that lesson differ.
    /// The names are numbered only if two would otherwise be the same.
    pub fn names(&self, lang: Lang) -> Vec<String> {
        let names = Vec::from_iter(self.sides.iter().map(|(opening, params)| self.name(opening, params, lang)));
        let has_duplicates = names.iter().enumerate().any(|(index, name)| names[..index].contains(name));
        if !has_duplicates {
            return names;
        }
        let numbered = |(number, name): (u32, String)| say!(lang, "Run {number} ({name})", "运行 {number}（{name}）");
        (1..).zip(names).map(numbered).collect()
    }

    fn name(&self, opening: &Opening, params: &Params, lang: Lang) -> String {
        let specs = opening.params;
        let peers = Vec::from_iter(self.sides.iter().filter(|(other, _)| other.about.id == opening.about.id));
        let mut parts = Vec::new();
        for spec in specs.iter().filter(|spec| spec.key != EDITION) {
            let value = params.get(specs, spec.key);
            if peers.iter().any(|(_, other)| other.get(specs, spec.key) != value) {
                parts.push(setting_words(spec, value, lang));
            }
        }
        if parts.len() > SETTINGS_MAX {
            let more = parts.len() - SETTINGS_MAX;
            parts.truncate(SETTINGS_MAX);
            parts.push(say!(lang, "and {more} more", "另有 {more} 项不同"));
        }
        if parts.is_empty() || peers.len() < self.sides.len() {
            parts.insert(0, opening.about.title.get(lang).to_owned());
        }
        let mut name = parts.join(lang.pick("; ", "；"));
        if params.old_edition_warning(specs, lang).is_some() {
            name += lang.pick(" (old rules)", "（旧规则）");
        }
        name
    }
}

/// A setting with its label, such as "First wait: 100 ms".
fn setting_words(spec: &Param, value: i64, lang: Lang) -> String {
    let choice = spec.kind.choices().iter().find(|choice| choice.value == value);
    let shown = match (choice, &spec.kind) {
        (Some(choice), _) => choice.label.get(lang).to_owned(),
        (_, ParamKind::Flag | ParamKind::Rule(_)) if value == 0 => say!(lang, "off", "关"),
        (_, ParamKind::Flag) => say!(lang, "on", "开"),
        (_, ParamKind::Range(_, _, unit) | ParamKind::Span(_, _, unit)) if !unit.is_empty() => {
            format!("{} {unit}", spec.word(value))
        }
        _ => spec.word(value),
    };
    let label = spec.label.get(lang);
    say!(lang, "{label}: {shown}", "{label}：{shown}")
}
