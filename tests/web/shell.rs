//! The page around a lesson, mounted in a browser: home, bar, dialogs, notices.

use crate::common::drawn::{Drawn, DrawnProps, drawn};
use crate::common::{EN, Mounted, click, document, press, reset_settings};
use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::session::LinkError;
use netsplit::sim::Micros;
use netsplit::strings::{HomeStrings, Strings};
use netsplit::ui::app::App;
use netsplit::ui::site::qr_code::code_dialog;
use netsplit::ui::site::share::{Shared, share_dialog};
use netsplit::ui::widgets::live_region::{Live, PAUSE_MS};
use netsplit::ui::widgets::notices::{Notice, Tone, notices};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::time::Duration;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

/// Waits for the browser's queued tasks, then lets Yew render.
async fn wait_ms(ms: u32) {
    yew::platform::time::sleep(Duration::from_millis(ms.into())).await;
    yew::scheduler::flush().await;
}

// The app

#[wasm_bindgen_test]
async fn home_links_every_lesson_with_its_picture_and_its_question() {
    reset_settings();
    let app = Mounted::<App>::with(()).await;
    assert_eq!(app.text("h1"), EN.promise);
    assert_eq!(app.all(".home__design a[href='#/lesson/design']").len(), 1);
    assert_eq!(app.all(".map .tile").len(), lessons::all().len() - 1);
    for about in lessons::abouts().iter().filter(|about| about.id != "design") {
        let part = |name| app.text(&format!(".map [href='#/lesson/{}'] {name}", about.id));
        assert!(!part("svg").is_empty() && part("svg").chars().all(|it| it < '\u{2e80}'), "{}", part("svg"));
        let question = part(".tile__words");
        let is_summary = question == lessons::summary(about, Lang::En);
        assert!(question.ends_with('?') || is_summary, "{question}");
    }
}

#[wasm_bindgen_test]
async fn home_shows_a_real_run_whose_reply_can_be_lost_before_it_is_sent() {
    reset_settings();
    let app = Mounted::<App>::with(()).await;
    assert_eq!(app.all(".glimpse .message").len(), 1, "a payment flies");
    app.click(".hero__start button").await;
    assert_eq!(app.all(".glimpse .message--lost").len(), 1);
    assert_eq!(app.text(".glimpse [role=status]"), HomeStrings::EN.hero_lost);
}

#[wasm_bindgen_test]
async fn the_language_switch_changes_words_lang_and_what_is_kept() {
    reset_settings();
    let app = Mounted::<App>::with(()).await;
    app.click("[data-role=language]").await;
    assert_eq!(app.text("h1"), Strings::ZH.promise);
    let root = document().document_element().expect("a root");
    assert_eq!(root.get_attribute("lang").as_deref(), Some("zh-CN"));
    assert!(document().title().contains(Strings::ZH.promise));
    drop(app);
    let again = Mounted::<App>::with(()).await;
    assert_eq!(again.text("h1"), Strings::ZH.promise);
    again.click("[data-role=language]").await;
    assert_eq!(again.text("h1"), EN.promise);
}

#[wasm_bindgen_test]
async fn the_theme_switch_goes_round_and_is_worn() {
    reset_settings();
    let app = Mounted::<App>::with(()).await;
    let root = document().document_element().expect("a root");
    let theme = || root.get_attribute("data-theme");
    assert_eq!(theme().as_deref(), Some("auto"));
    for (name, then) in [(EN.theme_auto, "light"), (EN.theme_light, "dark"), (EN.theme_dark, "auto")] {
        click(&app.named(name)).await;
        assert_eq!(theme().as_deref(), Some(then));
    }
}

#[wasm_bindgen_test]
async fn an_unknown_address_says_so_and_leads_home() {
    reset_settings();
    document().location().expect("a location").set_hash("#/lesson/nothing").expect("a hash");
    let app = Mounted::<App>::with(()).await;
    assert_eq!(app.text("h1"), EN.not_found_title);
    assert_eq!(app.named(EN.to_home).get_attribute("href").as_deref(), Some("#/"));
}

#[wasm_bindgen_test]
async fn help_opens_and_its_switch_turns_the_keys_off() {
    reset_settings();
    let app = Mounted::<App>::with(()).await;
    press(&app.root, "?").await;
    assert!(app.one("dialog").has_attribute("open"));
    app.click("dialog input[type=checkbox]").await;
    click(&app.named(EN.more().close)).await;
    // The browser tells of the closing in a task of its own.
    wait_ms(50).await;
    assert!(app.all("dialog").is_empty());
    press(&app.root, "?").await;
    assert!(app.all("dialog").is_empty(), "keys are off");
    click(&app.named(EN.help)).await;
    assert!(app.one("dialog").has_attribute("open"), "the button still works");
}

// Sharing, notices, the live region

fn shared_run(address: Result<AttrValue, LinkError>) -> Shared {
    Shared {
        title: "Raft".into(),
        address,
        embed: "https://example.org/#/lesson/raft?run=x&embed=1".into(),
        digest: 0x00ab,
        moment: (12, Micros::from_ms(250)),
    }
}

fn shared(address: Result<AttrValue, LinkError>) -> DrawnProps {
    let shared = shared_run(address);
    drawn(move || share_dialog(EN, &shared, &Callback::from(|_| String::new()), Html::default(), &Callback::noop()))
}

#[wasm_bindgen_test]
async fn the_share_dialog_shows_link_digest_and_moment() {
    reset_settings();
    let address = "https://example.org/#/lesson/raft?run=x";
    let dialog = Mounted::<Drawn>::with(shared(Ok(address.into()))).await;
    let fields = dialog.all("textarea");
    let value = |index: usize| {
        let field: &web_sys::HtmlTextAreaElement = fields[index].unchecked_ref();
        field.value()
    };
    assert_eq!(value(0), address);
    assert!(value(1).contains("run=x&amp;embed=1\""), "{}", value(1));
    assert_eq!(dialog.text("[data-role=digest]"), "00000000000000ab");
    assert!(dialog.text(".facts").contains("step 12"));
}

#[wasm_bindgen_test]
async fn what_the_sharer_says_stands_beside_the_run() {
    reset_settings();
    let address = "https://example.org/#/lesson/raft?run=x";
    let dialog = Mounted::<Drawn>::with(shared(Ok(address.into()))).await;
    let field = dialog.one("input");
    field.unchecked_ref::<web_sys::HtmlInputElement>().set_value("x=2 & gone");
    let init = web_sys::EventInit::new();
    init.set_bubbles(true);
    let event = web_sys::Event::new_with_event_init_dict("input", &init).expect("an event");
    field.dispatch_event(&event).expect("dispatched");
    yew::scheduler::flush().await;
    let fields = dialog.all("textarea");
    let value = |index: usize| fields[index].unchecked_ref::<web_sys::HtmlTextAreaElement>().value();
    assert_eq!(value(0), format!("{address}&say=x%3D2%20%26%20gone"));
    assert!(value(1).contains("&amp;say=x%3D2%20%26%20gone\" title=\"Raft\""), "{}", value(1));
}

/// The largest QR code that the page draws has version 23, and holds 1,091 bytes.
#[wasm_bindgen_test]
async fn an_address_is_a_code_unless_no_phone_could_read_that() {
    reset_settings();
    let code = |letters: usize| {
        let shared = shared_run(Ok("x".repeat(letters).into()));
        drawn(move || code_dialog(EN, &shared, &Callback::noop()))
    };
    let dialog = Mounted::<Drawn>::with(code(1091)).await;
    assert_eq!(dialog.one(".code__squares").get_attribute("data-version").as_deref(), Some("23"));
    drop(dialog);
    let dialog = Mounted::<Drawn>::with(code(1092)).await;
    assert!(dialog.all(".code__squares").is_empty());
    assert_eq!(dialog.text(".notice--bad"), EN.more().qr_too_long);
}

#[wasm_bindgen_test]
async fn where_there_is_no_clipboard_the_link_is_selected() {
    reset_settings();
    let dialog = Mounted::<Drawn>::with(shared(Ok("https://example.org/".into()))).await;
    let navigator = web_sys::window().expect("a window").navigator();
    let gone = js_sys::Object::new();
    js_sys::Reflect::set(&gone, &"value".into(), &JsValue::UNDEFINED).expect("set");
    js_sys::Reflect::set(&gone, &"configurable".into(), &JsValue::TRUE).expect("set");
    js_sys::Object::define_property(&navigator, &"clipboard".into(), &gone);
    click(&dialog.named(EN.more().copy)).await;
    wait_ms(20).await;
    js_sys::Reflect::delete_property(&navigator, &"clipboard".into()).expect("deleted");
    assert_eq!(dialog.text(".copy__outcome"), EN.more().copy_by_hand);
    let field = dialog.one("textarea");
    let field: &web_sys::HtmlTextAreaElement = field.unchecked_ref();
    assert_eq!(field.selection_end().expect("a selection"), Some(20));
}

#[wasm_bindgen_test]
async fn a_run_too_long_for_a_link_says_what_to_do() {
    reset_settings();
    let dialog = Mounted::<Drawn>::with(shared(Err(LinkError::TooLong))).await;
    assert!(dialog.all("textarea").is_empty());
    assert_eq!(dialog.text(".notice--bad"), EN.actions().link_too_long);
}

#[wasm_bindgen_test]
async fn a_notice_can_be_taken_away() {
    reset_settings();
    let gone = Rc::new(RefCell::new(Vec::new()));
    let kept = gone.clone();
    let taken = Rc::new(Cell::new(false));
    let offer = taken.clone();
    let shown = [Notice {
        id: 4,
        tone: Tone::Bad,
        text: EN.actions().link_damaged.into(),
        offer: Some((EN.actions().run_return.into(), Callback::from(move |_| offer.set(true)))),
    }];
    let on_dismiss = Callback::from(move |id: u32| kept.borrow_mut().push(id));
    let props = drawn(move || notices(EN, &shown, &on_dismiss));
    let notices = Mounted::<Drawn>::with(props).await;
    assert!(notices.text("li").contains(EN.actions().link_damaged));
    click(&notices.named(EN.actions().run_return)).await;
    assert!(taken.get(), "what it offers is done");
    click(&notices.named(EN.dismiss)).await;
    assert_eq!(*gone.borrow(), [4]);
}

#[wasm_bindgen_test]
async fn the_live_region_says_only_the_latest_of_a_burst() {
    reset_settings();
    let region = document().create_element("div").unwrap();
    region.set_id("announcer");
    document().body().unwrap().append_child(&region).unwrap();
    let props = |text: &'static str| yew::props!(netsplit::ui::widgets::live_region::Props { text, waits: true });
    let mut live = Mounted::<Live>::with(props("one")).await;
    for text in ["two", "three", "four"] {
        live.update(props(text)).await;
    }
    wait_ms(PAUSE_MS + 100).await;
    region.remove();
    assert_eq!(region.text_content().unwrap(), "four");
}
