//! The teacher's own stories in a course: choosing them, and the way to each.

use super::fields::{TOO_LONG, link_field, tick};
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, Text};
use crate::strings::LabStrings;
use crate::ui::model::my_story::Story;
use crate::ui::model::route::MY_STORY;
use crate::ui::site::my_story::library;
use yew::prelude::*;

fn added(syllabus: &Syllabus, story: &Story) -> Result<Syllabus, Text> {
    let added = story.packed().and_then(|packed| syllabus.clone().with_story(packed, &story.lessons()));
    added.ok_or_else(|| TOO_LONG.clone())
}

pub fn chooser(syllabus: &Syllabus, set: &Callback<Syllabus>, lang: Lang) -> Html {
    let lab = LabStrings::of(lang);
    let choice = |key: &str, is_set: bool, changed, title: String| {
        html! { <label {key} class="check"><input type="checkbox" checked={is_set} onchange={tick(changed, set, lang)} /><span>{ title }</span></label> }
    };
    let taken = syllabus.own_stories.iter().map(|packed| {
        let mut without = syllabus.clone();
        without.own_stories.retain(|it| it != packed);
        choice(packed, true, Ok(without), Story::unpack(packed, lang).map_or_else(|why| why, |it| it.name().to_owned()))
    });
    let library = library();
    let mut offered = syllabus.own_stories.clone();
    let kept = library.stories(lang).into_iter().filter(|it| it.moments > 0).filter_map(|summary| {
        let story = library.story(summary.slot, lang).ok()?;
        let packed =
            Some(story.packed().unwrap_or_else(|| summary.slot.to_string())).filter(|it| !offered.contains(it))?;
        offered.push(packed.clone());
        Some(choice(&packed, false, added(syllabus, &story), format!("{} · {}", story.name(), lab.teach_story_kept)))
    });
    let pasted = link_field(syllabus, set, lang, move |syllabus, link| {
        added(syllabus, &Story::of_link(link, lang).map_err(|why| Text::made(why.clone(), why))?)
    });
    html! {
        <fieldset data-role="own-stories">
            <legend>{ lab.teach_stories }</legend>
            <>{ for taken.chain(kept) }</>
            <label class="field"><span>{ lab.teach_story_link }</span><input autocomplete="off" spellcheck="false" oninput={pasted} /></label>
        </fieldset>
    }
}

pub fn in_course(syllabus: &Syllabus, lang: Lang) -> Option<Html> {
    let way = |(place, packed): (usize, &String)| match Story::unpack(packed, lang) {
        Ok(story) => {
            html! { <a class="btn" href={format!("{MY_STORY}?n={}&course={}", place + 1, syllabus.query())}>{ story.name() }</a> }
        }
        Err(why) => html! { <p class="notice notice--bad" role="alert">{ why }</p> },
    };
    (!syllabus.own_stories.is_empty()).then(|| {
        html! {
            <section class="beside__lesson" data-role="own-stories">
                <h2>{ LabStrings::of(lang).course_stories }</h2>
                <div class="beside__row">{ for syllabus.own_stories.iter().enumerate().map(way) }</div>
            </section>
        }
    })
}
