//! The runs being compared: either a built-in comparison or runs supplied by the reader.

use super::super::nothing_here;
use crate::i18n::Lang;
use crate::lessons::{self, COMPARISONS, Compared, Comparison};
use crate::session::words::link_words;
use crate::strings::LabStrings;
use crate::ui::browser::chunks;
use yew::prelude::*;

/// The maximum number of reader-supplied runs shown side by side.
const PASTED_MAX: usize = 5;

/// The runs of a comparison, with its texts in the reader's language.
#[allow(missing_docs)]
pub struct ShownComparison {
    pub title: String,
    /// The scenario that all the runs go through.
    pub happens: &'static str,
    /// A description of what to look for.
    pub words: &'static str,
    /// The name of each run.
    pub names: Vec<String>,
    pub runs: Compared,
}

/// The lessons that an address needs.
pub fn lessons(detail: &str) -> Vec<&'static str> {
    let mut needed: Vec<&str> = match known(detail) {
        Some(comparison) => comparison.sides.iter().map(|side| side.lesson).collect(),
        None => runs(detail).map(|(lesson, _)| lesson).collect(),
    };
    needed.dedup();
    needed
}

fn known(detail: &str) -> Option<&'static Comparison> {
    COMPARISONS.iter().find(|comparison| comparison.id == detail)
}

/// The runs of an address: each as `LESSON=LINK`.
fn runs(detail: &str) -> impl Iterator<Item = (&'static str, &str)> {
    let pairs = detail.split('&').filter_map(|pair| pair.split_once('='));
    let runs = pairs.filter_map(|(lesson, link)| Some((chunks::known_id(lesson)?, link)));
    runs.take(PASTED_MAX)
}

/// The URL for comparing runs: the part after the page name.
pub fn query_of_links(links: &[(String, &str)]) -> String {
    let pairs = links.iter().map(|(lesson, link)| format!("{lesson}={link}"));
    format!("?{}", pairs.collect::<Vec<_>>().join("&"))
}

impl ShownComparison {
    /// The comparison that a URL specifies; the error explains why the URL is invalid.
    pub fn of(detail: &str, lang: Lang) -> Result<Self, Html> {
        match known(detail) {
            Some(comparison) => Self::known(comparison, lang).ok_or_else(|| nothing_here(lang)),
            None => Self::of_pasted_links(detail, lang),
        }
    }

    fn known(comparison: &'static Comparison, lang: Lang) -> Option<Self> {
        let name = |side: &lessons::Side| side.name.get(lang).to_owned();
        Some(Self {
            title: comparison.title.get(lang).to_owned(),
            happens: comparison.happens.get(lang),
            words: comparison.words.get(lang),
            names: comparison.sides.iter().map(name).collect(),
            runs: Compared::known(comparison, &chunks::opening)?,
        })
    }

    fn of_pasted_links(detail: &str, lang: Lang) -> Result<Self, Html> {
        let lab = LabStrings::of(lang);
        let links = runs(detail).filter_map(|(lesson, link)| Some((chunks::opening(lesson)?, link)));
        let runs = Compared::of_links(links).map_err(|error| {
            let words = link_words(&error, None, lang);
            html! { <p class="notice notice--bad" role="alert">{ words }</p> }
        })?;
        if runs.sides.is_empty() {
            return Err(nothing_here(lang));
        }
        Ok(Self {
            title: lab.compare_own.to_owned(),
            happens: lab.compare_own_happens,
            words: "",
            names: runs.names(lang),
            runs,
        })
    }
}
