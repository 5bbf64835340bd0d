//! Broken on purpose: every lesson's variants, each with the property it breaks, a run that demonstrates this, and a
//! real system that had the bug.

use super::fold::Fold;
use super::lesson_prose::{every_lesson, use_words};
use crate::i18n::{Lang, Text, fill};
use crate::lessons::Entry;
use crate::session::{Breakage, Choice};
use crate::strings::{LabStrings, Strings};
use crate::ui::browser::chunks;
use crate::ui::browser::prose::{Prose, prose_text};
use crate::ui::model::route::{LessonRoute, Page};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The properties of [`Broken`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The lesson whose variants are shown; empty for all of them.
    pub lesson: &'static str,
    /// The variant to begin at; empty for the top.
    pub variant: AttrValue,
    /// The reader's language.
    pub lang: Lang,
}

/// One variant as the page shows it.
#[allow(missing_docs)]
pub struct Case {
    pub lesson: &'static str,
    /// Its name.
    pub variant: &'static Choice,
    /// The property it breaks, if a stored run demonstrates this.
    pub breaks: Option<Breaks>,
}

/// The property that a variant breaks.
pub struct Breaks {
    /// The name of the property.
    pub name: Text,
    /// The statement of the property.
    pub claim: Text,
    /// Within how many runs the search finds it.
    pub runs_max: u32,
}

/// The page.
#[component]
pub fn Broken(props: &Props) -> Html {
    let Props { lesson, lang, .. } = *props;
    let lab = LabStrings::of(lang);
    let shown = match lesson {
        "" => every_lesson(),
        one => vec![one],
    };
    let words = use_words(shown.clone(), true, lang);
    let is_loaded = shown.iter().all(|lesson| words.of(lesson).is_whole());
    use_effect_with((lesson, props.variant.clone(), is_loaded), |(lesson, variant, _)| {
        go_to(lesson, variant);
    });
    let entries = chunks::entries().filter(|entry| shown.contains(&entry.about.id));
    let fold = |entry: &'static Entry| {
        let id = entry.about.id;
        lesson_tile(entry, id == lesson, words.of(id), lang)
    };
    html! {
        <>
            <h1>{ Strings::of(lang).broken }</h1>
            <p>{ lab.broken_intro }</p>
            if !lesson.is_empty() {
                <p><a class="btn" href={format!("#/{}", Page::Broken.name())}>{ lab.broken_all }</a></p>
            }
            { words.notice() }
            if !is_loaded {
                <p class="quiet" role="status">{ Strings::of(lang).words_coming }</p>
            }
            <div class="tiles">{ for entries.map(fold) }</div>
        </>
    }
}

fn lesson_tile(entry: &'static Entry, is_open: bool, prose: Prose, lang: Lang) -> Html {
    let id = entry.about.id;
    let breakages = (entry.breakages)();
    let cases = entry.variants().map(|variant| {
        let mut matching = breakages.iter().filter(|breakage| breakage.variant == variant.name);
        let breaks = matching.next().and_then(|breakage| breaks(entry, breakage));
        case(&Case { lesson: id, variant, breaks }, prose, lang)
    });
    let count = entry.variants().count().to_string();
    let fold = Fold {
        about: entry.about,
        route: LessonRoute::start(id),
        count: fill(LabStrings::of(lang).course_variants, &[&count]),
        is_open,
    };
    fold.into_tile(html! { { for cases } }, lang)
}

/// The details of a breakage: a description of the property, and how the violation is found.
fn breaks(entry: &Entry, breakage: &Breakage) -> Option<Breaks> {
    let property = entry.broken_property(breakage)?;
    Some(Breaks { name: property.name, claim: property.claim, runs_max: breakage.runs_max })
}

/// One variant.
pub fn case(case: &Case, prose: Prose, lang: Lang) -> Html {
    let lab = LabStrings::of(lang);
    let (name, label) = (case.variant.name, case.variant.label.get(lang));
    let words = |kind: &str| prose.get(&format!("{kind}.{name}"));
    let address = format!("#/{}/{}/{name}", Page::Broken.name(), case.lesson);
    html! {
        <article key={name} id={anchor(case.lesson, name)} class="beside__case" tabindex="-1"
            data-variant={name}>
            <h3>
                { label }
                <a class="btn btn--quiet" href={address} aria-label={fill(lab.broken_here, &[label])}>
                    { "#" }
                </a>
            </h3>
            { words("variant").map(|(_, html)| prose_text(html)) }
            if let Some(breaks) = &case.breaks {
                { broken_property(case, breaks, lang) }
            }
            if let Some((_, html)) = words("real") {
                <h4>{ lab.broken_real }</h4>
                { prose_text(html) }
            }
        </article>
    }
}

fn broken_property(case: &Case, breaks: &Breaks, lang: Lang) -> Html {
    let (strings, lab) = (Strings::of(lang), LabStrings::of(lang));
    let stored = format!("variant.{}", case.variant.name);
    let label = case.variant.label.get(lang);
    let command = format!("netsplit fuzz {} --variant {}", case.lesson, case.variant.name);
    html! {
        <>
            <h4>{ lab.broken_breaks }</h4>
            <p><strong>{ breaks.name.get(lang) }</strong>{ lab.colon }{ breaks.claim.get(lang) }</p>
            <p class="beside__row">
                <a class="btn" href={LessonRoute::stored(case.lesson, &stored).hash()}
                    aria-label={format!("{}: {label}", strings.more().show_run)}>{ strings.more().show_run }</a>
            </p>
            <p class="quiet">
                { fill(lab.broken_found, &[&breaks.runs_max.to_string()]) }
                { " " }<code translate="no">{ command }</code>
            </p>
        </>
    }
}

fn anchor(lesson: &str, variant: &str) -> String {
    format!("{lesson}.{variant}")
}

/// Shows the variant that the address names.
fn go_to(lesson: &str, variant: &str) {
    let document = web_sys::window().and_then(|window| window.document());
    let found = document.and_then(|document| document.get_element_by_id(&anchor(lesson, variant)));
    if let Some(found) = found.and_then(|found| found.dyn_into::<HtmlElement>().ok()) {
        found.scroll_into_view();
        // Focus the element if it is focusable.
        let _ = found.focus();
    }
}
