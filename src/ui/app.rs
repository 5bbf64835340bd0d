//! The root component. It picks the page for the URL's hash, and provides the settings to all components.

use super::browser::announcer::{self, announce};
use super::browser::chunks::{self, Chunk, use_chunks};
use super::browser::deferred::Deferred;
use super::browser::enrolment;
use super::browser::settings::{Prefs, Settings, use_prefs};
use super::browser::site_url;
use super::lesson_page::actions_chunk::ACTIONS_SLOT;
use super::lesson_page::{LessonPage, autoplays, needs_links};
use super::model::route::{DESIGN, LessonRoute, Page, Route, only_lang};
use super::pages::PageLoader;
use super::pages::challenges::CHALLENGES_SLOT;
use super::pages::designer::DESIGNER_SLOT;
use super::pages::home::HOME_SLOT;
use super::pages::my_story::STORY_SLOT;
use super::pages::what_if::WHAT_IF_SLOT;
use super::pages::workshop::WORKSHOP_SLOT;
use super::site::map::page_name;
use super::site::shell::Shell;
use crate::i18n::Lang;
use crate::lessons;
use crate::strings::Strings;
use gloo_events::EventListener;
use yew::prelude::*;

/// The whole page.
#[component]
pub fn App() -> Html {
    let (hash, visit) = use_hash();
    let route = Route::parse(&hash);
    let settings = use_state(Settings::load);
    use_language_of(&route, &settings);
    let set = {
        let settings = settings.clone();
        Callback::from(move |new: Settings| {
            new.save(*settings);
            settings.set(new);
        })
    };
    let title = title(&route, *settings);
    use_effect_with((*settings, title.clone()), |(settings, title)| {
        settings.wear();
        announcer::set_lang(settings.lang);
        document().set_title(title);
    });
    use_effect_with((visit, title), |(visit, title)| announce(if *visit > 0 { title } else { "" }));
    let detour = enrolment::detour(&route);
    use_effect_with(detour.clone(), |detour| {
        // The redirect fails only while the page is being left anyway.
        let _ = detour.as_ref().map(|to| window().location().replace(to));
    });
    let page = match route {
        _ if detour.is_some() => Html::default(),
        Route::Home => html! { <ChunkPage chunk={Chunk::Home} /> },
        Route::Designer(_) => html! { <ChunkPage key="designer" chunk={Chunk::Designer} /> },
        Route::MyStory => html! { <ChunkPage key={visit} chunk={Chunk::Story} /> },
        Route::Challenges => html! { <ChunkPage key={visit} chunk={Chunk::Challenges} /> },
        Route::WhatIf => html! { <ChunkPage key="what-if" chunk={Chunk::WhatIf} /> },
        Route::Lesson(route) if chunks::opener(&route.id).is_some() => {
            // Each navigation opens a new run, so the key makes Yew mount a new page.
            html! { <OneLesson key={visit} {route} /> }
        }
        Route::Page(page, detail) => non_lesson_page(page, detail, settings.lang),
        Route::Lesson(_) | Route::NotFound => not_found(Strings::of(settings.lang)),
    };
    let prefs = Prefs { settings: *settings, set };
    html! { <ContextProvider<Prefs> context={prefs}><Deferred>{ page }</Deferred>{ announcer::region() }</ContextProvider<Prefs>> }
}

/// The properties of [`ChunkPage`].
#[derive(PartialEq, Properties)]
struct ChunkPageProps {
    chunk: Chunk,
}

/// A page that is a chunk of its own, once it has loaded. They share a component, since each one enlarges the first load.
#[component]
fn ChunkPage(props: &ChunkPageProps) -> Html {
    let lang = use_prefs().lang();
    let placeholder = use_chunks(match props.chunk {
        Chunk::Home => &[Chunk::Home],
        Chunk::Story => &[Chunk::Story, Chunk::Actions, Chunk::Tools],
        Chunk::Challenges => &[Chunk::Challenges],
        Chunk::WhatIf => &[Chunk::WhatIf],
        _ => &[Chunk::Lesson(DESIGN), Chunk::Designer, Chunk::Actions],
    });
    let page = match props.chunk {
        _ if placeholder.is_some() => None,
        Chunk::Home => HOME_SLOT.get().map(|home| (home.page)(lang)),
        Chunk::Story => STORY_SLOT.get().map(|story| (story.page)()),
        Chunk::Challenges => CHALLENGES_SLOT.get().map(|challenges| (challenges.page)()),
        Chunk::WhatIf => WHAT_IF_SLOT.get().map(|what_if| (what_if.page)()),
        _ => DESIGNER_SLOT.get().map(|designer| (designer.page)()),
    };
    page.unwrap_or_else(|| html! { <Shell class="page">{ placeholder.unwrap_or_default() }</Shell> })
}

/// The properties of [`OneLesson`].
#[derive(PartialEq, Properties)]
struct OneLessonProps {
    /// The route of a lesson that is known to exist.
    route: LessonRoute,
}

/// A lesson's page, once the lesson has loaded.
#[component]
fn OneLesson(props: &OneLessonProps) -> Html {
    let route = props.route.clone();
    let mut needed: Vec<Chunk> = chunks::opener(&route.id).into_iter().collect();
    let with_links = needs_links(&route);
    needed.extend(with_links.then_some(Chunk::Links));
    // Decided at the first render only, so that saving the run after the reader acts cannot swap the page.
    let from_start = use_prefs().settings.from_start;
    let is_autoplay = *use_state(|| !with_links && route.id != workshop::ID && autoplays(&route, from_start));
    needed.extend((!is_autoplay).then_some(Chunk::Actions));
    if let Some(placeholder) = use_chunks(&needed) {
        return html! { <Shell class="page" title="">{ placeholder }</Shell> };
    }
    let workshop = WORKSHOP_SLOT.get().filter(|_| route.id == workshop::ID);
    match (workshop, ACTIONS_SLOT.get().filter(|_| !is_autoplay)) {
        (Some(workshop), _) => (workshop.page)(route),
        (None, Some(actions)) => (actions.run_page)(route),
        (None, None) => html! { <LessonPage {route} /> },
    }
}

fn document() -> web_sys::Document {
    window().document().expect("a page has a document")
}

fn window() -> web_sys::Window {
    web_sys::window().expect("a page has a window")
}

fn current_hash() -> AttrValue {
    site_url::asked().into()
}

/// The URL's hash, and a count of navigations. A page may rewrite its own URL, so a new visit can have the same hash.
#[hook]
fn use_hash() -> (AttrValue, usize) {
    let hash = use_state(|| (current_hash(), 0));
    {
        let hash = hash.setter();
        use_effect_with((), move |()| {
            let mut visit = 0;
            let listener = EventListener::new(&window(), "hashchange", move |_| {
                visit += 1;
                hash.set((current_hash(), visit));
                window().scroll_to_with_x_and_y(0.0, 0.0);
            });
            move || drop(listener)
        });
    }
    (*hash).clone()
}

/// A link may specify a language, which is applied but not saved.
#[hook]
fn use_language_of(route: &Route, settings: &UseStateHandle<Settings>) {
    let asked = match route {
        Route::Lesson(route) | Route::Designer(route) => route.lang,
        Route::Page(Page::Course | Page::Tasks, course) => only_lang(course),
        Route::MyStory | Route::Challenges | Route::WhatIf | Route::NotFound => {
            site_url::asked().split_once('?').and_then(|(_, query)| only_lang(query))
        }
        Route::Home | Route::Page(..) => None,
    };
    let settings = settings.clone();
    use_effect_with(asked, move |asked| {
        if let Some(lang) = *asked {
            settings.set(Settings { lang, ..*settings });
        }
    });
}

/// The title of the document.
fn title(route: &Route, settings: Settings) -> String {
    let strings: &Strings = Strings::of(settings.lang);
    let name = strings.site_name;
    let find_lesson = |id: &str| lessons::abouts().iter().find(|about| about.id == id);
    match route {
        Route::Home => format!("{name} · {}", strings.promise),
        Route::Page(page, detail) => {
            let page = page_name(strings, *page);
            match find_lesson(detail) {
                Some(about) => format!("{} · {page} · {name}", about.title.get(settings.lang)),
                None => format!("{page} · {name}"),
            }
        }
        Route::Lesson(route) | Route::Designer(route) => match find_lesson(&route.id) {
            Some(about) => format!("{} · {name}", about.title.get(settings.lang)),
            // The workshop sets its own title.
            None if route.id == workshop::ID => name.to_owned(),
            None => format!("{} · {name}", strings.not_found_title),
        },
        Route::MyStory => format!("{} · {name}", strings.story),
        Route::Challenges => format!("{} · {name}", strings.bar_challenges),
        Route::WhatIf => format!("{} · {name}", strings.what_if),
        Route::NotFound => format!("{} · {name}", strings.not_found_title),
    }
}

/// A page that is not a lesson. `detail` is the rest of its URL: a subpath or a query.
fn non_lesson_page(page: Page, detail: String, lang: Lang) -> Html {
    let detail = AttrValue::from(detail);
    let is_course_page = page == Page::Course || page == Page::Tasks && !detail.is_empty();
    let course = is_course_page.then(|| detail.clone());
    html! {
        <Shell key={page.name()} class="page" {course}>
            <PageLoader {page} {lang} {detail} />
        </Shell>
    }
}

/// The page for an unknown address.
fn not_found(strings: &Strings) -> Html {
    html! {
        <Shell key="not-found" class="page">
            <h1>{ strings.not_found_title }</h1>
            <p>{ strings.not_found }</p>
            <p><a class="btn btn--primary" href="#/">{ strings.to_home }</a></p>
        </Shell>
    }
}
