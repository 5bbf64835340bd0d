//! Splits the first render into short browser tasks, so that the page stays responsive during start-up.
//!
//! Between [`begin`] and [`end`], each [`Deferred`] joins a queue and renders in a task of its own. At any other time
//! it renders at once.

use gloo_timers::callback::Timeout;
use js_sys::Promise;
use std::cell::RefCell;
use std::collections::VecDeque;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use yew::prelude::*;

thread_local! {
    /// A callback for each queued [`Deferred`], which makes it render. `None` outside start-up.
    static WAITING: RefCell<Option<VecDeque<Callback<()>>>> = const { RefCell::new(None) };
}

/// Starts queueing [`Deferred`] components.
pub fn begin() {
    WAITING.set(Some(VecDeque::new()));
}

/// Renders the queued components, one per task, and stops queueing when none is left.
pub async fn end() {
    loop {
        next_task().await;
        let next = WAITING.with_borrow_mut(|waiting| waiting.as_mut()?.pop_front());
        let Some(next) = next else { break };
        next.emit(());
    }
    WAITING.set(None);
}

/// Yields to the browser and resumes once it has handled its pending work.
pub async fn next_task() {
    let turn = Promise::new(&mut |resolve, _| {
        Timeout::new(0, move || {
            // Resolving a promise does not fail.
            let _ = resolve.call0(&JsValue::NULL);
        })
        .forget();
    });
    let _ = JsFuture::from(turn).await;
}

/// Whether start-up is still building the page, which is not yet attached to the document.
pub fn is_beginning() -> bool {
    WAITING.with_borrow(Option::is_some)
}

/// The time that long work may take before it lets the browser draw and handle input.
pub struct Slice {
    began_ms: f64,
    length_ms: f64,
}

impl Slice {
    const LENGTH_MS: f64 = 40.0;

    /// A slice that begins now.
    pub fn begin() -> Self {
        Self::of(Self::LENGTH_MS)
    }

    /// A slice of this length that begins now.
    pub(in crate::ui) fn of(length_ms: f64) -> Self {
        Self { began_ms: js_sys::Date::now(), length_ms }
    }

    /// Whether it is used up, or the clock has jumped.
    pub fn is_over(&self) -> bool {
        (js_sys::Date::now() - self.began_ms).abs() >= self.length_ms
    }
}

/// The properties of [`Deferred`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The content to render when this part's turn comes.
    pub children: Html,
}

/// Renders its children in a later task during start-up, and at once otherwise.
pub struct Deferred {
    is_ready: bool,
}

impl Component for Deferred {
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let turn = ctx.link().callback(|()| ());
        let queued = WAITING.with_borrow_mut(|waiting| waiting.as_mut().map(|all| all.push_back(turn)));
        Self { is_ready: queued.is_none() }
    }

    fn update(&mut self, _: &Context<Self>, (): ()) -> bool {
        self.is_ready = true;
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        match self.is_ready {
            true => ctx.props().children.clone(),
            false => Html::default(),
        }
    }
}
