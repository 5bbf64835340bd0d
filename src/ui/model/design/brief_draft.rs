//! The state of the form for a *brief*: a teacher's own level of *Design a system*, with a budget, incidents and
//! targets.
//!
//! Every edit is stored as an *unfinished brief*, valid or not, until the teacher saves the brief.

use super::asked::brief_query;
use crate::homework::briefs::Wording;
use crate::homework::query::{decoded, encoded, value};
use crate::i18n::{Lang, Text, say};
use crate::lessons::design::scorecard::{Brief, Level};
use crate::ui::model::documents::{Documents, List, Slot};
use crate::ui::model::my_courses::links::SavedLinks;

/// The form's numeric fields: each one's key in the URL, and its label.
pub static NUMBERS: [(&str, Text); 6] = [
    ("budget", Text::new("Coins (8 to 60)", "金币（8 到 60）")),
    ("pages", Text::new("Pages served, in %", "页面服务率（%）")),
    ("orders", Text::new("Orders served, in %", "订单服务率（%）")),
    ("lost", Text::new("Lost orders, at most", "最多丢失的订单")),
    ("unpaid", Text::new("Unpaid orders, at most", "最多未扣款的订单")),
    ("ms", Text::new("95 % confirmed within, in ms", "95% 的确认时限（毫秒）")),
];

/// Whether a field is an upper limit. Those may be left empty, which a URL writes as `any`.
pub fn is_limit(key: &str) -> bool {
    matches!(key, "lost" | "unpaid" | "ms")
}

#[derive(Clone, PartialEq, Debug)]
pub struct BriefDraft {
    pub wording: Wording,
    /// The key and the typed text of each field but the title and the story.
    terms: Vec<(&'static str, String)>,
}

impl BriefDraft {
    /// A form that is filled in from this level's brief, or from the first built-in brief if the level has none.
    pub fn of(level: Level, wording: Wording) -> Self {
        let brief = level.brief().or_else(|| Level::briefs().next()?.brief());
        let pairs = brief.into_iter().flat_map(Brief::pairs);
        Self { wording, terms: pairs.map(|(key, typed)| (key, typed.replace("any", ""))).collect() }
    }

    /// All fields as a query, whether or not they make a brief.
    pub fn write(&self) -> String {
        let texts = [("title", &self.wording.title), ("story", &self.wording.story)];
        let fields = self.terms.iter().map(|(key, typed)| (*key, typed)).chain(texts);
        fields.map(|(key, text)| format!("{key}={}&", encoded(text))).collect()
    }

    /// A copy of the form with the values in `query`, which [`Self::write`] produced.
    pub fn read(&self, query: &str) -> Self {
        let field = |key| value(query, key).and_then(decoded).unwrap_or_default();
        Self {
            wording: Wording { title: field("title"), story: field("story") },
            terms: self.terms.iter().map(|(key, _)| (*key, field(key))).collect(),
        }
    }

    pub fn get(&self, key: &str) -> &str {
        self.terms.iter().find(|(own, _)| *own == key).map_or("", |(_, typed)| typed)
    }

    pub fn with(&self, key: &str, typed: &str) -> Self {
        let mut changed = self.clone();
        changed.terms.iter_mut().filter(|(own, _)| *own == key).for_each(|(_, own)| typed.clone_into(own));
        changed
    }

    /// The slot and the text of the unfinished brief that equals this form. Texts are parsed before they are compared,
    /// because release 0.1.6 wrote the fields in any order.
    fn stored(&self, documents: &Documents) -> Option<(Slot, String)> {
        documents.all(List::UnfinishedBriefs).filter(|(_, query)| self.read(query) == *self).last()
    }

    /// Saves an edit in the unfinished brief that was edited, or else in a new one. So no tab overwrites another's.
    pub fn save_edit(&self, documents: &Documents, edited: &Self) {
        match self.stored(documents) {
            Some((slot, query)) => documents.write(&List::UnfinishedBriefs.id(slot), Some(&query), &edited.write()),
            None => _ = documents.add(List::UnfinishedBriefs, &edited.write()),
        }
    }

    /// Whether the browser has saved these fields, as a brief or as an unfinished one.
    pub fn is_saved(&self, documents: &Documents) -> bool {
        let unfinished = self.stored(documents).map(|(slot, _)| List::UnfinishedBriefs.id(slot));
        let finished = || Some(List::Briefs.id(documents.find(List::Briefs, &self.query()?)?));
        unfinished.or_else(finished).is_some_and(|id| !documents.is_unsaved(&id))
    }

    /// Saves it under *My courses*, if it is a brief and there is room. It is then no longer unfinished.
    pub fn finish(&self, documents: &Documents) {
        let slot = self.query().and_then(|query| SavedLinks::briefs(documents).save_final(&query));
        if slot.is_some_and(|slot| !documents.is_unsaved(&List::Briefs.id(slot)))
            && let Some((unfinished, _)) = self.stored(documents)
        {
            documents.remove_duplicate(&List::UnfinishedBriefs.id(unfinished));
        }
    }

    /// Moves its unfinished brief to the bin.
    pub fn discard(&self, documents: &Documents) {
        if let Some((slot, _)) = self.stored(documents) {
            documents.delete(&List::UnfinishedBriefs.id(slot));
        }
    }

    /// The unfinished briefs that differ from it.
    pub fn others(&self, documents: &Documents) -> Vec<Self> {
        documents
            .all(List::UnfinishedBriefs)
            .map(|(_, query)| self.read(&query))
            .filter(|other| other != self)
            .collect()
    }

    /// The query of its link, if it is a brief.
    fn query(&self) -> Option<String> {
        Some(brief_query(self.level(Lang::En).ok()?, &self.wording))
    }

    /// Validates the form, and returns its level. An error names fields by their labels, not their keys.
    pub fn level(&self, lang: Lang) -> Result<Level, String> {
        if self.get("incidents").is_empty() {
            return Err(say!(lang, "choose at least one incident", "请至少选择一种事故"));
        }
        let with_any_if_empty = |(key, typed): &(&'static str, String)| {
            (*key, if is_limit(key) && typed.trim().is_empty() { "any".to_owned() } else { typed.clone() })
        };
        let key_to_label = |why: String, (key, label): &(&str, Text)| {
            why.replacen(&format!("`{key}`"), &format!("“{}”", label.get(lang)), 1)
        };
        let brief = Brief::read(&Vec::from_iter(self.terms.iter().map(with_any_if_empty)));
        brief
            .map(Level::own)
            .map_err(|why| NUMBERS.iter().fold(why.get(lang).to_owned(), key_to_label).replace('`', ""))
    }
}
