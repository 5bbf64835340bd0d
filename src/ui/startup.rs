//! Page start-up: the existing content stays until the app can replace it completely.
//!
//! A browser compiles each of the app's functions when it first runs. The app is therefore built piece by piece, in
//! separate tasks, so that a visitor who scrolls or taps meanwhile is not kept waiting.

use super::app::App;
use super::browser::chunks::{self, Chunk, fetch_all};
use super::browser::deferred::{self, next_task};
use super::browser::settings::Settings;
use super::browser::site_url;
use super::browser::texts;
use super::lesson_page::prepared::prepare;
use super::lesson_page::{autoplays, needs_links};
use super::model::route::Route;
use super::pages::home::FIRST;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlElement;

/// Mounts the app in place of the document's body once the initial content for the address has loaded. Anything that
/// fails to load is requested again by the component that needs it, which informs the reader.
pub fn begin() {
    spawn_local(async {
        if let Some(lesson) = fetch_initial_content().await {
            prepare(lesson).await;
        }
        next_task().await;
        let document = web_sys::window().and_then(|window| window.document());
        let new_body = document.as_ref().and_then(|document| document.create_element("body").ok());
        let Some((document, body)) =
            document.zip(new_body.and_then(|new_body| new_body.dyn_into::<HtmlElement>().ok()))
        else {
            return;
        };
        deferred::begin();
        yew::Renderer::<App>::with_root(body.clone().into()).render();
        deferred::end().await;
        document.set_body(Some(&body));
    });
}

/// Fetches the chunks and the prose that the URL's page needs first. Returns the lesson that will autoplay, if any.
async fn fetch_initial_content() -> Option<&'static str> {
    match Route::parse(&site_url::asked()) {
        // Only the first challenge has a pre-rendered page.
        Route::Challenges if site_url::is_prerendered() => {
            fetch_all(&[Chunk::Challenges, Chunk::Lesson(FIRST)]).await.ok().and(None)
        }
        Route::Home => {
            fetch_all(&[Chunk::Home, Chunk::Lesson(FIRST)]).await.ok()?;
            Some(FIRST)
        }
        Route::Lesson(route) => {
            let id = chunks::known_id(&route.id)?;
            let mut needed = vec![Chunk::Lesson(id)];
            needed.extend(route.embed.then_some(Chunk::Tools));
            let with_links = needs_links(&route);
            needed.extend(with_links.then_some(Chunk::Links));
            let settings = Settings::load();
            let is_autoplay = !with_links && autoplays(&route, settings.from_start);
            match is_autoplay {
                // Autoplay can start without this chunk, so only prefetch it, while the page is being built.
                true => Chunk::Actions.ahead(),
                false => needed.push(Chunk::Actions),
            }
            fetch_all(&needed).await.ok()?;
            texts::fetch(id, route.lang.unwrap_or(settings.lang), false).await;
            is_autoplay.then_some(id)
        }
        Route::Page(..) | Route::Designer(_) | Route::MyStory | Route::Challenges | Route::WhatIf | Route::NotFound => {
            None
        }
    }
}
