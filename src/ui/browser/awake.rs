//! Full screen and a screen wake lock, for presenting. A browser may lack or refuse either, so failures are ignored.

use super::deferred::next_task;
use crate::ui::model::lecture::LECTURE;
use crate::ui::model::route::asked;
use gloo_events::EventListener;
use js_sys::{Function, Promise, Reflect};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

/// The screen wake lock: `Some(NULL)` until the browser grants it, and `None` when it is no longer wanted.
type Lock = Rc<RefCell<Option<JsValue>>>;

/// The properties of [`Awake`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// False leaves it to the reader to ask for full screen.
    #[prop_or(true)]
    pub full_screen: bool,
}

/// Shows the page full screen and keeps the screen awake while this component is mounted. A reader who exits full
/// screen keeps their place on the page.
#[component]
pub fn Awake(props: &Props) -> Html {
    use_effect_with(props.full_screen, |full_screen| {
        let document = web_sys::window().and_then(|window| window.document());
        let lock: Lock = Rc::new(RefCell::new(Some(JsValue::NULL)));
        let listener = document.as_ref().map(|document| {
            let lock = lock.clone();
            // The browser takes the lock back when the page is hidden.
            EventListener::new(document, "visibilitychange", move |_| request_wake_lock(&lock))
        });
        request_wake_lock(&lock);
        // After a reload there is no gesture, and the browser would refuse.
        let root = document.as_ref().and_then(|it| it.document_element());
        if let Some(root) = root.filter(|_| *full_screen && has_gesture()) {
            spawn_local(async move {
                try_call(&root, "requestFullscreen").await;
            });
        }
        move || {
            drop(listener);
            let held = lock.take();
            spawn_local(async move {
                if let Some(held) = held {
                    try_call(&held, "release").await;
                }
                // A lecture's next story is a new page. Wait for it to mount, and stay in full screen if it does.
                next_task().await;
                if let Some(document) = document.filter(|_| !is_in_lecture()) {
                    try_call(&document, "exitFullscreen").await;
                }
            });
        }
    });
    Html::default()
}

pub(in crate::ui) fn toggle_full_screen() {
    let Some(document) = web_sys::window().and_then(|window| window.document()) else { return };
    spawn_local(async move {
        match document.fullscreen_element() {
            Some(_) => try_call(&document, "exitFullscreen").await,
            None => try_call(&document.document_element().into(), "requestFullscreen").await,
        };
    });
}

/// Whether this history entry is being presented, or is a lecture's URL that has just been opened.
fn is_in_lecture() -> bool {
    let entry = super::resume::entry();
    let is_starting = || asked(&super::site_url::asked(), LECTURE).is_some() && !super::resume::is_kept();
    super::resume::was_presented(entry.as_deref()) || is_starting()
}

/// Requests the wake lock, and releases it at once if it is no longer wanted when it is granted.
fn request_wake_lock(lock: &Lock) {
    let lock = lock.clone();
    spawn_local(async move {
        let navigator = web_sys::window().map(|window| window.navigator());
        let locks = navigator.and_then(|it| Reflect::get(&it, &"wakeLock".into()).ok());
        let Some(held) = try_call(&locks.unwrap_or_default(), "request").await else {
            return;
        };
        let mut lock = lock.borrow_mut();
        match &mut *lock {
            Some(old) => *old = held,
            None => spawn_local(async move {
                try_call(&held, "release").await;
            }),
        }
    });
}

/// The result of calling a method that the browser may lack or refuse.
async fn try_call(object: &JsValue, method: &str) -> Option<JsValue> {
    let method = Reflect::get(object, &method.into()).ok()?;
    let promise = method.dyn_into::<Function>().ok()?.call0(object).ok()?;
    JsFuture::from(Promise::resolve(&promise)).await.ok()
}

/// False if the browser says that the reader has not just pressed something.
fn has_gesture() -> bool {
    let path = ["navigator", "userActivation", "isActive"];
    let found = path.into_iter().try_fold(JsValue::from(js_sys::global()), |it, name| Reflect::get(&it, &name.into()));
    found.map_or(true, |is_active| is_active.is_truthy())
}
