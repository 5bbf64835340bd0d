//! The home page: a run to break, the search, five algorithms, three other ways in, and the lesson map. It is a separate
//! chunk so that a visit to a lesson need not wait for it.

use super::hero::Hero;
use crate::i18n::{Lang, fill};
use crate::lessons::design::scorecard::Level;
use crate::lessons::{self, abouts, position};
use crate::strings::{HomeStrings, Strings};
use crate::ui::browser::chunks::Slot;
use crate::ui::browser::chunks::{self, Chunk, use_chunks};
use crate::ui::browser::deferred::Deferred;
use crate::ui::browser::sheet::Sheet;
use crate::ui::browser::storage::use_other_tabs;
use crate::ui::model::on_call::listing::ON_CALL;
use crate::ui::model::route::{DESIGN, LessonRoute, NEXT_CHALLENGE, PRACTICE, Page, challenge_hash};
use crate::ui::model::story_progress::StoryProgress;
use crate::ui::site::challenge_progress;
use crate::ui::site::map::{FAMOUS_ADDRESS, LessonMap, MAP_ADDRESS, Search, lesson_tile, page_link};
use crate::ui::site::offline::KeepOffline;
use crate::ui::site::progress::solved_before;
use crate::ui::site::shell::Shell;
use crate::ui::site::story_progress::{Resume, progress};
use crate::ui::site::tile::{self, Tile};
use crate::ui::widgets::icons::{Sign, icon};
use crate::what_if::listing;
use yew::prelude::*;

const STYLE: &str = include_str!("../../../static/home.css");

/// The lesson whose run the first screen shows.
pub const FIRST: &str = "retry";

/// The lessons on the first screen.
const FEATURED: [&str; 5] = [FIRST, "consistent-hashing", "voting", "raft", "paxos"];

/// The exports of the home page chunk.
pub struct Home {
    /// Draws the page.
    pub page: fn(Lang) -> Html,
}

/// Filled by the chunk `home`.
pub(in crate::ui) static HOME_SLOT: Slot<Home> = Slot::new();

/// The home page's chunk.
pub static HOME: Home = Home { page: |lang| html! { <Shell key="home" class="home"><Content {lang} /></Shell> } };

#[derive(PartialEq, Properties)]
struct Props {
    lang: Lang,
}

#[component]
fn Content(&Props { lang }: &Props) -> Html {
    use_other_tabs();
    let (draw, progress, strings) = (use_force_update(), progress(), HomeStrings::of(lang));
    html! {
        <>
            { tile::sheet() }
            <Sheet css={STYLE} />
            <section class="hero">
                <h1 id="promise">{ Strings::of(lang).promise }</h1>
                <p class="hero__more">{ strings.promise_more }<a href={challenge_hash(ON_CALL, None)}>{ strings.on_call }</a>{ lang.pick(".", "。") }</p>
                <div class="hero__ways">
                    <a class="btn btn--primary btn--large" href={challenge_hash(NEXT_CHALLENGE, None)} data-role="challenges">
                        { if challenge_progress::progress().is_begun() { strings.continue_challenges } else { strings.start_challenges } }
                        { icon(Sign::Onward) }
                    </a>
                    <Resume {lang} progress={progress.clone()} on_change={move |()| draw.force_update()}>
                        <a class="btn btn--large" href={LessonRoute::start(abouts()[0].id).hash()}>{ strings.start }</a>
                    </Resume>
                </div>
                <Deferred><HeroLoader {lang} /></Deferred>
            </section>
            <Deferred><Search {lang} />{ featured(&progress, lang) }{ other_ways(lang) }</Deferred>
            <Deferred><LessonMap {lang} {progress} /></Deferred>
            <Deferred>{ other_pages(lang) }</Deferred>
            <div class="home__foot"><KeepOffline />{ page_link(Strings::of(lang), Page::About, "") }</div>
        </>
    }
}

/// The first screen's run, once its lesson has loaded.
#[component]
fn HeroLoader(props: &Props) -> Html {
    if let Some(placeholder) = use_chunks(&[Chunk::Lesson(FIRST)]) {
        return html! { <figure class="glimpse"><div class="stage">{ placeholder }</div><figcaption /></figure> };
    }
    match chunks::opening(FIRST) {
        Some(opening) => html! { <Hero {opening} lang={props.lang} /> },
        None => Html::default(),
    }
}

fn featured(progress: &StoryProgress, lang: Lang) -> Html {
    let strings = HomeStrings::of(lang);
    let tiles = FEATURED.iter().filter_map(|id| Some(lesson_tile(abouts()[position(id)?], progress, lang)));
    html! {
        <section class="home__featured" aria-labelledby="featured-title">
            <div class="home__head">
                <h2 id="featured-title">{ strings.featured }</h2>
                <p class="quiet">{ strings.featured_note }</p>
                <a href={MAP_ADDRESS}>{ strings.all_lessons }</a>
            </div>
            <ul>{ for tiles }</ul>
        </section>
    }
}

/// *Design a system*, *What if* and practice.
fn other_ways(lang: Lang) -> Html {
    let (strings, names) = (HomeStrings::of(lang), Strings::of(lang));
    let link =
        |picture, title, words: &'static str, address| Tile { picture, title, words: words.into(), address }.link(lang);
    let what_if = include_str!("../../../static/pictures/what-if.svg");
    let practice = include_str!("../../../static/pictures/practice.svg");
    let practice_address = LessonRoute::start("raft").hash_with(&format!("{PRACTICE}=1"));
    html! {
        <ul class="home__ways">
            <li class="tile home__design">
                { link(lessons::tile_picture(DESIGN), names.bar_design, strings.design, format!("#/{DESIGN}")) }
                { levels_won(lang) }
            </li>
            <li class="tile">{ link(what_if, names.what_if, strings.what_if, listing::ADDRESS.to_owned()) }</li>
            <li class="tile">{ link(practice, strings.practice, strings.practice_note, practice_address) }</li>
        </ul>
    }
}

fn levels_won(lang: Lang) -> Html {
    let (strings, solved) = (HomeStrings::of(lang), solved_before(DESIGN));
    let levels = Vec::from_iter(Level::all().filter_map(Level::task));
    let won = levels.iter().filter(|task| solved.iter().any(|it| it.id == **task)).count();
    html! {
        <p class="tile__foot home__levels">
            { fill(strings.design_won, &[&won.to_string(), &levels.len().to_string()]) }
            <a href={LessonRoute::start(DESIGN).hash()}>{ strings.design_story }</a>
        </p>
    }
}

fn other_pages(lang: Lang) -> Html {
    let strings = HomeStrings::of(lang);
    let pages = [
        (strings.workshop, strings.workshop_note, strings.workshop_open, LessonRoute::start(workshop::ID).hash()),
        (Strings::of(lang).bar_famous, strings.famous_note, strings.famous_open, FAMOUS_ADDRESS.to_owned()),
        (strings.teach, strings.teach_note, strings.teach_open, "#/teach".to_owned()),
    ];
    let page = |(title, note, open, address): (&str, &str, &str, String)| {
        html! { <li><h2>{ title }</h2><p>{ note }</p><a href={address}>{ open }</a></li> }
    };
    html! { <ul class="home__pages">{ for pages.map(page) }</ul> }
}
