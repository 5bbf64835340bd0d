//! Caching the whole site for offline use. The service worker (`static/offline.js`) does the work and reports its
//! progress.

use crate::i18n::fill;
use crate::strings::StorageStrings;
use crate::ui::browser::chunks::saves_data;
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::{site_url, storage};
use gloo_timers::callback::Interval;
use js_sys::{Array, Reflect};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{MessageChannel, MessageEvent, MessagePort, ServiceWorkerRegistration};
use yew::prelude::*;

/// How often the page repeats its request while files are being saved. Browsers end a service worker in the middle of its
/// work: Firefox a minute after the last message, Chromium after five on one task. A new request resumes the work.
const ASK_AGAIN_MS: u32 = 20_000;

/// The progress of caching the site.
#[derive(Copy, Clone, PartialEq)]
enum CacheState {
    /// Not requested.
    Idle,
    /// The number of files cached, and the total.
    Caching(f64, f64),
    /// Every file is cached.
    Complete,
    /// A file could not be fetched, or there was no room for it.
    Failed,
    /// No service worker is available in this browser, or at this address.
    Unsupported,
}

/// A message channel to the service worker. Dropping it closes the port, so that no message reaches a freed listener.
struct Connection {
    port: MessagePort,
    _listener: Closure<dyn FnMut(MessageEvent)>,
}

impl Drop for Connection {
    fn drop(&mut self) {
        self.port.set_onmessage(None);
        self.port.close();
    }
}

/// The button that caches the site, and its progress.
#[component]
pub fn KeepOffline() -> Html {
    let strings = StorageStrings::of(use_prefs().lang());
    let state = use_state(|| CacheState::Idle);
    let connection = use_mut_ref(|| None::<Connection>);
    let request = {
        let (state, connection) = (state.setter(), connection.clone());
        Callback::from(move |should_cache: bool| {
            let (state, connection) = (state.clone(), connection.clone());
            spawn_local(async move {
                match connect(should_cache, state.clone()).await {
                    Some(opened) => *connection.borrow_mut() = Some(opened),
                    None if should_cache => state.set(CacheState::Unsupported),
                    None => {}
                }
            });
        })
    };
    {
        let request = request.clone();
        use_effect_with((), move |()| {
            request.emit(false);
            move || drop(connection.take())
        });
    }
    let is_saving = matches!(*state, CacheState::Caching(..));
    {
        let request = request.clone();
        use_effect_with(is_saving, move |is_saving| {
            let timer = is_saving.then(|| Interval::new(ASK_AGAIN_MS, move || request.emit(true)));
            move || drop(timer)
        });
    }
    let status = match *state {
        CacheState::Idle | CacheState::Caching(_, 0.0) => String::new(),
        CacheState::Caching(done, total) => fill(strings.offline_of, &[&done.to_string(), &total.to_string()]),
        CacheState::Complete => strings.offline_all.to_owned(),
        CacheState::Failed => strings.offline_failed.to_owned(),
        CacheState::Unsupported => strings.offline_refused.to_owned(),
    };
    let press = {
        let state = state.setter();
        request.reform(move |_: MouseEvent| {
            storage::ask_to_persist();
            state.set(CacheState::Caching(0.0, 0.0));
            true
        })
    };
    let is_idle = matches!(*state, CacheState::Idle | CacheState::Failed | CacheState::Unsupported);
    html! {
        <div class="offline" data-role="offline">
            if is_idle {
                <button type="button" class="btn" onclick={press}>{ strings.offline_keep }</button>
            }
            if let CacheState::Caching(done, total) = *state {
                <progress max={total.max(1.0).to_string()} value={done.to_string()} aria-label={strings.offline_keep} />
            }
            <span role="status" aria-busy={is_saving.to_string()}>{ status }</span>
        </div>
    }
}

/// Asks the service worker to cache every file or, without `should_cache`, only whether it has done so. Returns `None`
/// if there is no service worker.
async fn connect(should_cache: bool, state: UseStateSetter<CacheState>) -> Option<Connection> {
    let navigator = web_sys::window()?.navigator();
    // Pages that are not served securely, and some private windows, have no service workers.
    let container = Reflect::get(&navigator, &"serviceWorker".into()).ok()?;
    container.is_object().then_some(())?;
    let workers = navigator.service_worker();
    // The page starts no service worker for a reader who saves data.
    let registration = match site_url::root().filter(|_| should_cache && saves_data()) {
        Some(root) => workers.register(&(root + "offline.js")),
        None => workers.get_registration(),
    };
    let registered = JsFuture::from(registration).await.ok()?;
    registered.is_object().then_some(())?;
    let ready = JsFuture::from(workers.ready().ok()?).await.ok()?;
    let worker = ready.dyn_into::<ServiceWorkerRegistration>().ok()?.active()?;
    let channel = MessageChannel::new().ok()?;
    let listener = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
        match (read_progress(&event.data()), should_cache) {
            (Some((done, total)), _) if done == total => state.set(CacheState::Complete),
            (Some((done, total)), true) => state.set(CacheState::Caching(done, total)),
            (None, true) => state.set(CacheState::Failed),
            (_, false) => {}
        }
    });
    let port = channel.port1();
    port.set_onmessage(Some(listener.as_ref().unchecked_ref()));
    let other = Array::of1(&channel.port2());
    worker.post_message_with_transferable(&should_cache.into(), &other).ok()?;
    Some(Connection { port, _listener: listener })
}

/// Reads the service worker's report: the number of cached files, and the total.
fn read_progress(data: &JsValue) -> Option<(f64, f64)> {
    let both = data.dyn_ref::<Array>()?;
    Some((both.get(0).as_f64()?, both.get(1).as_f64()?))
}
