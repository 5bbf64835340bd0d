//! From a story's address to its presentation.
//!
//! `s=` has the story itself, and `n=` the number of one in the `course=` that follows. `slot=` names one of the browser's
//! stories, and without any of these it is the one that was used last. `at=` is the number of the moment.

use super::presentation::{Presentation, Props};
use super::runs::replay;
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, fill};
use crate::session::STEPS_MAX;
use crate::strings::StoryStrings;
use crate::ui::browser::chunks::{Chunk, use_chunks};
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::{site_url, texts};
use crate::ui::model::documents::Slot;
use crate::ui::model::my_story::{Position, Story, editor_address, presenting_address};
use crate::ui::model::route::{MY_STORY, asked};
use crate::ui::model::run::{OpenedRun, cell};
use crate::ui::site::my_story::{asked_slot, library};
use crate::ui::site::shell::Shell;
use std::rc::{Rc, Weak};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The most steps of all of a story's runs together. They are all kept in memory, so that turning a slide never waits.
const STORY_STEPS_MAX: u32 = 2 * STEPS_MAX;

enum Source {
    Browser(Slot),
    Link(String),
    Course { number: usize, query: String },
}

impl Source {
    fn of(hash: &str) -> Self {
        match (hash.split_once("course="), asked(hash, "s")) {
            (Some((before_course, query)), _) => Self::Course {
                number: asked(before_course, "n").and_then(|it| it.parse().ok()).unwrap_or(0),
                query: query.to_owned(),
            },
            (None, Some(packed)) => Self::Link(packed.to_owned()),
            (None, None) => Self::Browser(asked_slot(hash).unwrap_or_default()),
        }
    }

    fn story(&self, lang: Lang) -> Result<Story, String> {
        match self {
            Self::Browser(slot) => library().story(*slot, lang),
            Self::Link(packed) => Story::unpack(packed, lang),
            Self::Course { number, query } => {
                let stories = Syllabus::read(query).unwrap_or_default().own_stories;
                Story::unpack(stories.get(number.wrapping_sub(1)).map_or("", |it| it), lang)
            }
        }
    }

    fn address(&self, at: usize) -> String {
        match self {
            Self::Browser(slot) => presenting_address(*slot, at),
            Self::Link(packed) => format!("{MY_STORY}?at={at}&s={packed}"),
            Self::Course { number, query } => format!("{MY_STORY}?at={at}&n={number}&course={query}"),
        }
    }

    fn exit(&self) -> String {
        match self {
            Self::Browser(slot) => editor_address(Some(*slot)),
            Self::Link(_) => "#/".to_owned(),
            Self::Course { query, .. } => format!("#/course?{query}"),
        }
    }
}

#[component]
pub fn Presenting() -> Html {
    let (lang, source) = (use_prefs().lang(), use_memo((), |()| Source::of(&site_url::asked())));
    let story = use_memo((), |()| source.story(lang));
    let placeholder = use_chunks(&Vec::from_iter(story.iter().flat_map(Story::lessons).map(Chunk::Lesson)));
    let prepared = use_state(|| None::<Result<Html, String>>);
    let (set, exit) = (Rc::new(prepared.setter()), source.exit());
    use_effect_with(placeholder.is_none(), move |has_lessons| {
        let page = Rc::downgrade(&set);
        if *has_lessons {
            spawn_local(async move {
                let result = prepare((*story).clone(), source, lang, &page).await;
                page.upgrade().inspect(|page| page.set(Some(result)));
            });
        }
        move || drop(set)
    });
    let content = match &*prepared {
        Some(Ok(page)) => return html! { <Shell key="story" class="lesson lesson--own">{ page.clone() }</Shell> },
        Some(Err(why)) => html! { <p class="notice notice--bad" role="alert">{ why }</p> },
        None => placeholder.unwrap_or_else(|| html! { <p role="status">{ StoryStrings::of(lang).loading }</p> }),
    };
    html! { <Shell class="page">{ content }<p><a class="btn" href={exit}>{ lang.pick("Leave", "离开") }</a></p></Shell> }
}

/// Replays every moment's run, and returns the presentation. A long replay is abandoned once `page` is dropped.
async fn prepare<T>(
    story: Result<Story, String>,
    source: Rc<Source>,
    lang: Lang,
    page: &Weak<T>,
) -> Result<Html, String> {
    let (story, strings) = (story?, StoryStrings::of(lang));
    let at = asked(&site_url::asked(), "at").and_then(|it| it.parse().ok()).unwrap_or(0);
    let (mut runs, mut steps) = (Vec::new(), 0);
    for moment in &story.moments {
        let number = (runs.len() + 1).to_string();
        let run = replay(moment, page).await.ok_or_else(|| fill(strings.run_refused, &[&number]))?;
        steps += run.status().steps_known;
        if steps > STORY_STEPS_MAX {
            return Err(fill(strings.too_many_steps, &[&STORY_STEPS_MAX.to_string(), &number]));
        }
        runs.push(OpenedRun(cell(run)));
    }
    // A card's prose decides which nodes its picture has. Without it the story still plays.
    for lesson in story.lessons().into_iter().filter(|lesson| texts::known(lesson, lang).is_none()) {
        texts::fetch(lesson, lang, false).await;
    }
    if runs.is_empty() {
        return Err(strings.empty.to_owned());
    }
    let copy = story.clone();
    let props = Props {
        start: Position::numbered(at, &story),
        is_own: matches!(*source, Source::Browser(_)),
        exit: source.exit(),
        on_copy: matches!(*source, Source::Link(_)).then(|| Callback::from(move |_| edit_copy(&copy, lang))),
        on_turn: Callback::from(move |at| site_url::replace(&source.address(at))),
        story,
        runs,
    };
    Ok(html! { <Presentation ..props /> })
}

fn edit_copy(story: &Story, lang: Lang) {
    site_url::go_to(&match library().add(story, lang) {
        Ok(added) => {
            format!("{}&copy={}", editor_address(Some(added.slot)), if added.is_new { "added" } else { "known" })
        }
        Err(_) => format!("{MY_STORY}?copy=full"),
    });
}
