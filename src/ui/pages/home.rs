//! The home page: a run to break, the lesson map, and a few famous failures. It is a separate chunk so that a visit to
//! a lesson need not wait for it.

use super::hero::Hero;
use crate::i18n::Lang;
use crate::lessons::{FAMOUS, Famous};
use crate::strings::{HomeStrings, Strings};
use crate::ui::browser::chunks::Slot;
use crate::ui::browser::chunks::{self, Chunk, use_chunks};
use crate::ui::browser::deferred::Deferred;
use crate::ui::browser::sheet::Sheet;
use crate::ui::model::route::LessonRoute;
use crate::ui::site::map::{FAMOUS_ADDRESS, LessonMap};
use crate::ui::site::offline::KeepOffline;
use crate::ui::site::shell::Shell;
use crate::ui::site::story_progress::{Resume, progress};
use yew::prelude::*;

const STYLE: &str = include_str!("../../../static/home.css");

/// The lesson to begin with, which the first screen shows.
pub const FIRST: &str = "retry";

/// The stored runs of the famous failures that the page shows: of well-known systems, and of three different lessons.
const FAILURES: [&str; 3] = ["variant.acts-in-doubt", "mistake.retries-only-help", "mistake.half-cut"];

/// The assignments that the page shows: the first, one in the middle, and the last.
const ASSIGNMENTS: [&str; 3] = ["exactly-once", "election", "raft"];

/// The exports of the home page chunk.
pub struct Home {
    /// Draws the page.
    pub page: fn(Lang) -> Html,
}

/// Filled by the chunk `home`.
pub(in crate::ui) static HOME_SLOT: Slot<Home> = Slot::new();

/// The home page's chunk.
pub static HOME: Home = Home { page: home };

fn home(lang: Lang) -> Html {
    html! {
        <Shell key="home" class="home">
            <Sheet css={STYLE} />
            <section class="hero">
                <h1 id="promise">{ Strings::of(lang).promise }</h1>
                // The build makes the page's description of it.
                <p class="hero__more" hidden=true>{ HomeStrings::of(lang).promise_more }</p>
                <Onward {lang} />
                <Deferred><FirstGlimpse {lang} /></Deferred>
            </section>
            <Deferred><LessonMap {lang} /></Deferred>
            <Deferred>{ assignments(lang) }{ failures(lang) }</Deferred>
            <KeepOffline />
        </Shell>
    }
}

#[component]
fn Onward(props: &GlimpseProps) -> Html {
    let draw = use_force_update();
    html! { <Resume lang={props.lang} progress={progress()} on_change={move |()| draw.force_update()} /> }
}

/// The run of the first lesson, once that lesson has loaded.
#[component]
fn FirstGlimpse(props: &GlimpseProps) -> Html {
    if let Some(coming) = use_chunks(&[Chunk::Lesson(FIRST)]) {
        return html! { <figure class="glimpse"><div class="stage">{ coming }</div><figcaption /></figure> };
    }
    match chunks::opening(FIRST) {
        Some(opening) => html! { <Hero {opening} lang={props.lang} /> },
        None => Html::default(),
    }
}

#[derive(PartialEq, Properties)]
struct GlimpseProps {
    lang: Lang,
}

/// The way to the workshop, and to its first assignments.
fn assignments(lang: Lang) -> Html {
    let one = |listed: &'static workshop::Listed| {
        html! {
            <li><a class="home__assignment" href={listed.hash()}><strong>{ listed.title.get(lang) }</strong></a></li>
        }
    };
    let shown = workshop::LISTED.iter().filter(|it| ASSIGNMENTS.contains(&it.id));
    html! {
        <section class="home__workshop" aria-labelledby="workshop-title">
            <div class="home__head">
                <h2 id="workshop-title">{ lang.pick("Write the node yourself, in Python", "自己用 Python 编写节点") }</h2>
                <a href={LessonRoute::start(workshop::ID).hash()}>{ lang.pick("All assignments", "全部作业") }</a>
            </div>
            <ul>{ for shown.map(one) }</ul>
        </section>
    }
}

/// Some famous failures, and the way to all of them.
fn failures(lang: Lang) -> Html {
    let one = |famous: &'static Famous| {
        html! {
            <li>
                <a class="home__failure" href={LessonRoute::stored(famous.lesson, famous.show).hash()}>
                    <strong>{ famous.title.get(lang) }</strong>
                    <span>{ famous.words.get(lang) }</span>
                </a>
            </li>
        }
    };
    let shown = FAMOUS.iter().filter(|it| FAILURES.contains(&it.show));
    html! {
        <section class="home__famous" aria-labelledby="famous-title">
            <div class="home__head">
                <h2 id="famous-title">{ Strings::of(lang).bar_famous }</h2>
                <a href={FAMOUS_ADDRESS}>{ HomeStrings::of(lang).famous }</a>
            </div>
            <ul>{ for shown.map(one) }</ul>
        </section>
    }
}
