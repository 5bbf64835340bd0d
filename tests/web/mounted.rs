//! A lesson page mounted in a browser, and the events that drive it.

use crate::common::{document, new_root, words};
use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::session::Params;
use netsplit::sim::{Input, Micros};
use netsplit::ui::browser::prose::Prose;
use netsplit::ui::browser::texts;
use netsplit::ui::lesson_page::{LessonPage, Props};
use netsplit::ui::model::route::LessonRoute;
use netsplit::ui::model::run::{OpenedRun, RunCell};
use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Event, HtmlElement};
use yew::platform::time::sleep;

/// A lesson page of its own, taken away again when the test is over.
pub struct Mounted {
    pub root: Element,
    pub run: RunCell,
    app: Option<yew::AppHandle<LessonPage>>,
}

impl Drop for Mounted {
    fn drop(&mut self) {
        if let Some(app) = self.app.take() {
            app.destroy();
        }
        self.root.remove();
    }
}

/// Raft without questions, so that play stops for nothing but the test.
pub fn raft() -> RunCell {
    let entry = lessons::find("raft").expect("the first lesson is there");
    let mut run = (entry.open)(Params::defaults(entry.params), 1).expect("defaults are allowed");
    run.set_questions(false);
    run.advance(Micros::ZERO, 100);
    Rc::new(RefCell::new(run))
}

/// A page on which the run is the learner's own, so that acts go into it and not into a copy.
pub async fn mount(run: RunCell) -> Mounted {
    let (id, task) = (run.borrow().about().id, run.borrow().tasks()[0].id);
    mount_route(LessonRoute { task: Some(task.to_owned()), ..LessonRoute::start(id) }, Some(run)).await
}

pub async fn mount_route(route: LessonRoute, run: Option<RunCell>) -> Mounted {
    let id = lessons::find(&route.id).expect("it is there").about.id;
    texts::remember(id, Lang::En, Prose(words::of(id, Lang::En)));
    let root = new_root();
    let opened = run.clone().map(OpenedRun);
    let app = yew::Renderer::<LessonPage>::with_root_and_props(root.clone(), Props { route, opened, replayed: None });
    let app = Some(app.render());
    let run = run.unwrap_or_else(raft);
    let mounted = Mounted { root, run, app };
    settle().await;
    mounted
}

/// Lets Yew render what is to be rendered, however long a busy machine takes for it.
pub async fn settle() {
    sleep(Duration::from_millis(20)).await;
    yew::scheduler::flush().await;
}

impl Mounted {
    pub fn find(&self, selector: &str) -> Element {
        let found = self.root.query_selector(selector).unwrap();
        found.unwrap_or_else(|| panic!("there is no {selector} on the page"))
    }

    pub fn has(&self, selector: &str) -> bool {
        self.root.query_selector(selector).unwrap().is_some()
    }

    pub fn run_attribute(&self, name: &str) -> Option<String> {
        self.find("[data-role=run]").get_attribute(name)
    }

    pub fn step(&self) -> u32 {
        self.run_attribute("data-step").unwrap().parse().unwrap()
    }

    /// The button whose text starts with `words`, in the first element that matches `within`.
    pub fn button(&self, within: &str, words: &str) -> HtmlElement {
        let buttons = self.find(within).query_selector_all("button").unwrap();
        (0..buttons.length())
            .filter_map(|k| buttons.item(k)?.dyn_into::<HtmlElement>().ok())
            .find(|button| button.text_content().unwrap_or_default().starts_with(words))
            .unwrap_or_else(|| panic!("{within} has no button {words}"))
    }

    pub async fn click(&self, selector: &str) {
        let event = event("MouseEvent", "click", "");
        self.find(selector).dispatch_event(&event).unwrap();
        settle().await;
    }

    /// Opens the tray, and presses the button whose text starts with `words`.
    pub async fn press_in_tray(&self, words: &str) {
        self.click("[data-role=act]").await;
        self.button(".tray__acts", words).click();
        settle().await;
    }

    pub fn inputs(&self) -> Vec<Input> {
        let script = self.run.borrow().script();
        script.0.into_iter().map(|entry| entry.input).collect()
    }
}

/// An event as a browser makes it.
pub fn event(class: &str, kind: &str, key: &str) -> Event {
    let body = "return new globalThis[name](kind, { key, bubbles: true, cancelable: true })";
    let make = js_sys::Function::new_with_args("name, kind, key", body);
    let made = make.call3(&JsValue::NULL, &class.into(), &kind.into(), &key.into());
    made.unwrap().unchecked_into()
}

/// A key, as if pressed while `on` has the focus.
pub async fn press(on: &Element, key: &str) {
    let event = event("KeyboardEvent", "keydown", key);
    on.dispatch_event(&event).unwrap();
    settle().await;
}

pub fn body() -> Element {
    document().body().unwrap().into()
}

pub fn focused() -> Element {
    document().active_element().expect("something has the focus")
}
