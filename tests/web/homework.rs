//! What the browser keeps of the homework, and its page, mounted in a browser.

use crate::common::beside::{hash, href, link, page, reset_site, teach_at, wait_ms};
use crate::common::forms::type_into;
use crate::common::{EN, Mounted, click, document, press, reset_settings, set_stored};
use js_sys::{Function, Reflect, global};
use netsplit::homework::file::{self, BYTES_MAX, Homework};
use netsplit::homework::{Solved, read_kept};
use netsplit::i18n::{Lang, fill};
use netsplit::lessons;
use netsplit::session::{Params, TaskView};
use netsplit::sim::ENGINE_VERSION;
use netsplit::strings::LabStrings;
use netsplit::ui::app::App;
use netsplit::ui::browser::prose::Prose;
use netsplit::ui::browser::site_url;
use netsplit::ui::browser::storage;
use netsplit::ui::column::StoryColumn;
use netsplit::ui::column::setup::Specs;
use netsplit::ui::model::command::Command;
use netsplit::ui::model::route::Page;
use netsplit::ui::pages::PageLoader;
use netsplit::ui::site::progress::{keep_solved, solved_before};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::{Element, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// Makes every write to the browser's storage fail, until it is dropped. It holds the original `setItem`.
struct FullStorage(JsValue);

impl FullStorage {
    fn new() -> Self {
        let storage = Reflect::get(&global(), &"Storage".into()).expect("a class");
        let class = Reflect::get(&storage, &"prototype".into()).expect("a prototype");
        let usual = Reflect::get(&class, &"setItem".into()).expect("a method");
        let refuse = Function::new_no_args("throw new DOMException('full', 'QuotaExceededError')");
        Reflect::set(&class, &"setItem".into(), &refuse).expect("replaced");
        Self(usual)
    }
}

impl Drop for FullStorage {
    fn drop(&mut self) {
        let storage = Reflect::get(&global(), &"Storage".into()).expect("a class");
        let class = Reflect::get(&storage, &"prototype".into()).expect("a prototype");
        Reflect::set(&class, &"setItem".into(), &self.0).expect("put back");
    }
}

#[wasm_bindgen_test]
fn what_storage_refuses_lasts_as_long_as_the_page() {
    reset_settings();
    assert!(storage::set("try", "kept"));
    {
        let _full_storage = FullStorage::new();
        assert!(!storage::set("try", "held"));
        assert_eq!(storage::get("try").as_deref(), Some("held"));
        assert_eq!(storage::get("never"), None);
    }
    assert!(storage::set("try", "kept again"));
    assert_eq!(storage::get("try").as_deref(), Some("kept again"));
}

fn task(id: &'static str, solved: Option<u32>) -> TaskView {
    TaskView { id, params: &[], fits: true, solved }
}

/// `keep_solved` returns the newly solved tasks, and whether the storage accepted the write.
#[wasm_bindgen_test]
fn a_solved_task_is_kept_with_its_run_and_an_older_one_gets_one() {
    reset_site();
    set_stored("solved.raft", "lost-entry");
    let link = |body: &str| format!("{ENGINE_VERSION}.{body}");
    let abc = link("AbC");
    let run = {
        let abc = abc.clone();
        Callback::from(move |()| Some(abc.clone()))
    };
    let none = Callback::from(|()| None);
    let tasks = [task("two-terms", Some(9)), task("two-leaders", None)];
    assert_eq!(keep_solved("raft", &tasks, &run), (vec!["two-terms"], true));
    let kept = storage::get("solved.raft").unwrap_or_default();
    assert_eq!(kept, format!("lost-entry two-terms={abc}"));
    // Solved once more: nothing is new, but now there is a run.
    let again = [task("lost-entry", Some(4))];
    assert_eq!(keep_solved("raft", &again, &none), (vec![], true));
    assert_eq!(storage::get("solved.raft"), Some(kept));
    assert_eq!(keep_solved("raft", &again, &run), (vec![], true));
    let both = read_kept(&format!("lost-entry={abc} two-terms={abc}"));
    assert_eq!(solved_before("raft"), both);
    let another = link("other");
    let other = Callback::from(move |()| Some(another.clone()));
    assert_eq!(keep_solved("raft", &tasks, &other), (vec![], true));
    assert_eq!(solved_before("raft"), both, "the first run stays");
    // A run of version 1 is still graded, and stays.
    set_stored("solved.paxos", "two-terms=1.old");
    assert_eq!(keep_solved("paxos", &tasks, &run), (vec![], true));
    assert_eq!(solved_before("paxos"), read_kept("two-terms=1.old"));
    // A run of a later engine cannot be graded here: this one takes its place.
    set_stored("solved.paxos", "two-terms=99.later");
    assert_eq!(keep_solved("paxos", &tasks, &run), (vec![], true));
    let renewed = read_kept(&format!("two-terms={abc}"));
    assert_eq!(solved_before("paxos"), renewed);
    let _full_storage = FullStorage::new();
    let third = [task("two-leaders", Some(2))];
    assert_eq!(keep_solved("raft", &third, &run), (vec!["two-leaders"], false));
    assert_eq!(solved_before("raft").len(), 3, "the page has it");
}

#[wasm_bindgen_test]
async fn a_reader_whose_browser_keeps_nothing_is_told_once() {
    reset_site();
    let entry = lessons::find("raft").expect("raft");
    let acts = Rc::new(RefCell::new(Vec::new()));
    let (kept, _full_storage) = (acts.clone(), FullStorage::new());
    let on = Callback::from(move |act: Command| kept.borrow_mut().push(act));
    let props = |solved: &[&'static str]| {
        yew::props!(netsplit::ui::column::Props {
            lesson: "raft",
            title: "Raft",
            story: Rc::from([]),
            prediction: None,
            tasks: solved.iter().map(|id| task(id, Some(3))).collect::<Rc<[_]>>(),
            prose: Prose(crate::common::words::of("raft", Lang::En)),
            specs: Specs(entry.params),
            params: Params::defaults(entry.params),
            seed: 1,
            link: Callback::from(|()| Some(link("raft"))),
            on: on.clone(),
        })
    };
    let mut column = Mounted::<StoryColumn>::with(props(&["two-terms"])).await;
    column.update(props(&["two-terms", "lost-entry"])).await;
    let acts = acts.borrow();
    let warned = acts.iter().filter(|act| **act == Command::Warn(EN.actions().unkept));
    assert_eq!(warned.count(), 1);
    assert!(column.text(".story-column__solved").starts_with("Task solved:"));
    let runs = solved_before("raft");
    assert!(runs.len() == 2 && runs.iter().all(|solved| solved.link.is_some()));
}

// Homework

#[wasm_bindgen_test]
async fn homework_shows_what_is_solved_and_leads_to_each_task() {
    reset_site();
    let run = link("raft");
    set_stored("solved.raft", &format!("two-terms={run} lost-entry"));
    let tasks = page(Page::Tasks, "").await;
    assert_eq!(tasks.text("h1"), EN.homework);
    let total = lessons::all().iter().map(|entry| (entry.tasks)().len()).sum::<usize>();
    assert_eq!(
        tasks.all(".task").len(),
        total + workshop::LISTED.len(),
        "every task of every lesson, and every assignment"
    );
    let count = fill(EN.more().tasks_count, &["2", &(tasks.all("[data-lesson=raft] .task").len().to_string())]);
    assert!(tasks.text("[data-lesson=raft] h2").contains(&count));
    assert_eq!(tasks.all(".task--solved").len(), 2);
    assert!(tasks.text("[data-id=lost-entry]").contains(EN.more().no_run));
    assert!(tasks.all("[data-id=lost-entry] button").is_empty());
    assert!(tasks.all("[data-role=unkept]").is_empty());
    // Each task links to its lesson, and shows its text and whether it is solved.
    for (id, word) in [("two-terms", EN.more().task_solved), ("two-leaders", EN.more().task_open)] {
        let task = format!("[data-lesson=raft] [data-id={id}]");
        let task_link = tasks.one(&format!("{task} h3 a"));
        assert_eq!(href(&task_link), format!("#/lesson/raft?task={id}"));
        assert_eq!(tasks.text(&format!("{task} .task__light")), word);
        assert!(tasks.text(&format!("{task} details .prose")).len() > 20);
    }
    let open = tasks.one("[data-id=two-terms] .beside__row a");
    assert_eq!(href(&open), format!("#/lesson/raft?run={run}"));
}

#[wasm_bindgen_test]
async fn one_task_and_all_that_is_solved_are_handed_in_by_the_same_dialog() {
    reset_site();
    set_stored("solved.raft", &format!("two-terms={}", link("raft")));
    let tasks = page(Page::Tasks, "").await;
    let open = tasks.one("[data-id=two-terms] .beside__row a");
    for button in ["[data-id=two-terms] [data-role=hand-in]", "[data-role=hand-in-all]"] {
        type_into(&tasks.one("[data-role=name]"), "").await;
        tasks.click(button).await;
        let nameless = EN.more().hand_in_nameless;
        assert!(tasks.text("dialog").contains(nameless), "a submission is somebody's");
        assert!(tasks.all("dialog textarea").is_empty());
        type_into(&tasks.one("dialog [data-role=name]"), "Lovelace, Ada").await;
        let copied = copied_by_hand(&tasks, "dialog .copy > button").await;
        assert_eq!(copied, format!("\"Lovelace, Ada\",raft/two-terms,{}{}", site_url::site(), href(&open)));
        tasks.click("dialog [data-close]").await;
        wait_ms(20).await;
        assert!(tasks.all("dialog").is_empty());
    }
    assert_eq!(storage::get("name").as_deref(), Some("Lovelace, Ada"));
    tasks.click("[data-role=hand-in-all]").await;
    type_into(&tasks.one("dialog [data-role=typed-id]"), "(s101)").await;
    assert!(copied_by_hand(&tasks, "dialog .copy > button").await.starts_with("\"Lovelace, Ada (s101)\",raft/"));
}

#[wasm_bindgen_test]
async fn a_solved_task_is_handed_in_from_its_lesson() {
    reset_site();
    storage::set("name", "Ada");
    let run = link("raft");
    set_stored("solved.raft", &format!("two-terms={run}"));
    hash("#/lesson/raft?task=two-terms");
    let app = Mounted::<App>::with(()).await;
    wait_ms(50).await;
    let asked = app.one("#panel-tasks .task--asked");
    assert_eq!(asked.get_attribute("data-id").as_deref(), Some("two-terms"));
    assert_eq!(app.all("#panel-tasks [data-role=hand-in]").len(), 1, "what is solved");
    app.click("[data-id=two-terms] [data-role=hand-in]").await;
    assert_eq!(app.text("dialog h2"), EN.more().hand_in_title);
    let field: HtmlTextAreaElement = app.one("dialog textarea").unchecked_into();
    let line = field.value();
    assert!(line.starts_with("Ada,raft/two-terms,http"), "{line}");
    assert!(line.ends_with(&format!("#/lesson/raft?run={run}")), "{line}");
}

#[wasm_bindgen_test]
async fn a_lesson_opens_as_its_task_asks() {
    reset_site();
    hash("#/lesson/raft?task=break-vote");
    let app = Mounted::<App>::with(()).await;
    wait_ms(50).await;
    assert!(!app.text("[data-role=on-purpose]").is_empty(), "the variant of the task runs");
    let unfit = EN.more().task_unfit;
    assert!(!app.text(".task--asked").contains(unfit));
    app.click("[data-id=two-terms] [data-role=make-current]").await;
    assert!(app.all("[data-role=on-purpose]").is_empty(), "the next task does not inherit it");
}

/// What a copy button offers to copy where there is no clipboard.
async fn copied_by_hand<C: yew::BaseComponent>(page: &Mounted<C>, button: &str) -> String {
    let navigator = web_sys::window().expect("a window").navigator();
    let gone = js_sys::Object::new();
    Reflect::set(&gone, &"value".into(), &JsValue::UNDEFINED).expect("set");
    Reflect::set(&gone, &"configurable".into(), &JsValue::TRUE).expect("set");
    js_sys::Object::define_property(&navigator, &"clipboard".into(), &gone);
    page.click(button).await;
    wait_ms(20).await;
    Reflect::delete_property(&navigator, &"clipboard".into()).expect("deleted");
    let field = page.one(".copy textarea");
    assert_eq!(document().active_element().as_ref(), Some(&field));
    let field: &HtmlTextAreaElement = field.unchecked_ref();
    let end = field.selection_end().expect("a selection").unwrap_or_default();
    assert_eq!(end as usize, field.value().encode_utf16().count(), "all is selected");
    field.value()
}

/// Imports a file with this text, and returns the page's message.
async fn import(tasks: &Mounted<PageLoader>, text: &str) -> String {
    let choose = Function::new_with_args(
        "input, text",
        "const all = new DataTransfer(); all.items.add(new File([text], 'a.json')); \
         input.files = all.files; input.dispatchEvent(new Event('change', { bubbles: true }));",
    );
    let input = tasks.one("[data-role=import]");
    choose.call2(&JsValue::NULL, &input, &text.into()).expect("chosen");
    // The file is read, and its runs are replayed, in tasks of their own.
    for _ in 0..30 {
        wait_ms(10).await;
    }
    tasks.text("[data-role=said]")
}

#[wasm_bindgen_test]
async fn a_passed_assignment_is_handed_in_forgotten_and_imported() {
    reset_site();
    // The bytes of a workshop link: a run without parameters or acts, followed by the part that holds the program
    // `pass`.
    let plain = [b"\x08workshop\0\x07\0\0\0\0\0", &b"0000pass"[..]].concat();
    let run = netsplit::session::seal_link(&plain);
    set_stored("workshop.passed.election", &run);
    storage::set("name", "Ada");
    let tasks = page(Page::Tasks, "py=election,raft&l=&v=1").await;
    assert_eq!(tasks.all(".task").len(), 2);
    tasks.click("[data-role=hand-in-all]").await;
    assert_eq!(
        copied_by_hand(&tasks, "dialog .copy > button").await,
        format!("Ada,workshop/election,{}#/lesson/workshop?run={run}", site_url::site())
    );
    tasks.click("dialog [data-close]").await;
    tasks.click("[data-role=forget]").await;
    tasks.click("[data-role=forget-all]").await;
    assert!(tasks.all(".task--solved").is_empty());
    let solved = read_kept(&format!("election={run}"));
    let homework = Homework { name: String::new(), lessons: vec![("workshop".to_owned(), solved)] };
    import(&tasks, &file::write(&homework)).await;
    assert_eq!(tasks.all(".task--solved[data-assignment=election]").len(), 1);
    assert_eq!(storage::get("workshop.passed.election"), Some(run));
    // All tests share one storage.
    set_stored("workshop.passed.election", "");
}

#[wasm_bindgen_test]
async fn a_file_brings_what_is_missing_and_a_bad_one_loses_nothing() {
    reset_site();
    let run = link("raft");
    set_stored("solved.raft", &format!("two-terms={run}"));
    let lab = LabStrings::EN;
    let tasks = page(Page::Tasks, "").await;
    let solved = |id: &str, link: Option<&String>| Solved { id: id.to_owned(), link: link.cloned() };
    let homework = Homework {
        name: "Ada".to_owned(),
        lessons: vec![
            (
                "raft".to_owned(),
                vec![
                    solved("two-terms", None),
                    solved("lost-entry", None),
                    // A run in which nothing happens solves nothing.
                    solved("no-leader", Some(&run)),
                ],
            ),
            ("retry".to_owned(), vec![solved("of-the-future", None)]),
            ("of-the-future".to_owned(), vec![solved("one", None)]),
        ],
    };
    let valid = file::write(&homework);
    let damaged = &valid[..valid.len() - 20];
    let newer = valid.replace("\"version\": 1", "\"version\": 2");
    for (bad, words) in [
        ("name,task,link", lab.import_foreign),
        (damaged, lab.import_damaged),
        (&*newer, lab.import_newer),
        (&*" ".repeat(BYTES_MAX + 1), lab.import_oversized),
    ] {
        assert_eq!(import(&tasks, bad).await, words);
        assert_eq!(solved_before("raft"), read_kept(&format!("two-terms={run}")));
    }
    let import_message = |added: &str| {
        let left_out = [fill(lab.left_out, &["2"]), fill(lab.unsolved, &["1"])];
        [&*fill(lab.imported, &[added]), &*left_out.join(" ")].join(" ")
    };
    assert_eq!(import(&tasks, &valid).await, import_message("1"));
    assert_eq!(tasks.all(".task--solved").len(), 2);
    let name: Element = tasks.one("[data-role=name]");
    assert_eq!(name.unchecked_ref::<HtmlInputElement>().value(), "Ada");
    assert_eq!(import(&tasks, &valid).await, import_message("0"), "it is all there");
}

#[wasm_bindgen_test]
async fn what_is_exported_can_be_imported() {
    reset_site();
    set_stored("solved.raft", &format!("two-terms={}", link("raft")));
    set_stored("name", "Ada");
    let tasks = page(Page::Tasks, "").await;
    wait_ms(20).await;
    let export = tasks.one("[data-role=export]");
    assert!(href(&export).starts_with("blob:"), "{}", href(&export));
    assert!(export.has_attribute("download"));
    let window = web_sys::window().expect("a window");
    let response = wasm_bindgen_futures::JsFuture::from(window.fetch_with_str(&href(&export)));
    let response: web_sys::Response = response.await.expect("it is there").unchecked_into();
    let text = wasm_bindgen_futures::JsFuture::from(response.text().expect("text"));
    let text = text.await.expect("text").as_string().expect("text");
    let read = file::read(&text).expect("it is sound");
    assert_eq!(read.name, "Ada");
    let raft = read.lessons.iter().find(|(lesson, _)| lesson == "raft");
    assert_eq!(raft.map(|(_, solved)| solved.clone()), Some(solved_before("raft")));
}

#[wasm_bindgen_test]
async fn forgetting_asks_first() {
    reset_site();
    set_stored("solved.retry", "storm");
    set_stored("name", "Ada");
    let lab = LabStrings::EN;
    let tasks = page(Page::Tasks, "").await;
    tasks.click("[data-role=forget]").await;
    click(&tasks.named(lab.forget_no)).await;
    assert!(tasks.all("[data-role=forget-all]").is_empty());
    assert_eq!(solved_before("retry").len(), 1);
    tasks.click("[data-role=forget]").await;
    tasks.click("[data-role=forget-all]").await;
    assert_eq!(tasks.text("[data-role=said]"), lab.forgotten);
    assert!(solved_before("retry").is_empty() && tasks.all(".task--solved").is_empty());
    assert_eq!(storage::get("name").unwrap_or_default(), "");
}

#[wasm_bindgen_test]
async fn forgetting_leaves_only_the_settings_and_my_courses() {
    reset_site();
    let work =
        ["drafts.design", "drafts.design.k.7", "id.k", "stories", "workshop.draft.raft", "workshop.earlier.raft"];
    let others =
        ["package.a.raft/b.s1", "my-courses.0", "my-exams.0", "my-exams.bin", "my-stories.0", "drafts.brief.0"];
    for key in work.into_iter().chain(others) {
        set_stored(key, "mine");
    }
    {
        let _full_storage = FullStorage::new();
        assert!(!storage::set("workshop.draft.election", "held by the page"));
    }
    let session_storage =
        web_sys::window().and_then(|window| window.session_storage().ok().flatten()).expect("storage");
    session_storage.set_item("netsplit.moment.1", "own 2.run").expect("stored");
    let tasks = page(Page::Tasks, "").await;
    tasks.click("[data-role=forget]").await;
    tasks.click("[data-role=forget-all]").await;
    for key in work.into_iter().chain(["workshop.draft.election"]) {
        assert_eq!(storage::get(key), None, "{key}");
    }
    assert!(netsplit::ui::browser::resume::kept("1").is_none(), "Back would bring the run");
    for key in ["keys", "lang", "theme"].into_iter().chain(others) {
        assert!(storage::get(key).is_some(), "{key}");
    }
}

#[wasm_bindgen_test]
async fn homework_says_when_the_browser_keeps_nothing_and_can_still_be_exported() {
    reset_site();
    let _full_storage = FullStorage::new();
    let run = Callback::from(|()| Some(link("raft")));
    keep_solved("raft", &[task("two-terms", Some(1))], &run);
    let tasks = page(Page::Tasks, "").await;
    wait_ms(20).await;
    assert_eq!(tasks.text("[data-role=unkept]"), EN.actions().unkept);
    assert_eq!(tasks.all(".task--solved").len(), 1);
    assert!(href(&tasks.one("[data-role=export]")).starts_with("blob:"));
}

#[wasm_bindgen_test]
async fn a_name_is_typed_and_is_no_shortcut() {
    reset_site();
    hash("#/tasks");
    let app = Mounted::<App>::with(()).await;
    press(&app.one("[data-role=name]"), "?").await;
    assert!(app.all("dialog").is_empty());
    press(&app.root, "?").await;
    let links: Vec<String> = app.all("dialog p a:not([data-role=manual])").iter().map(href).collect();
    assert_eq!(links, [&crate::common::beside::PAGES[..], &["#/about"]].concat(), "help leads to them");
}

// Grading

#[wasm_bindgen_test]
async fn what_is_pasted_is_graded_in_the_words_of_the_command_line() {
    reset_site();
    let teach = teach_at("#/teach/grade").await;
    let field = teach.one("[data-role=grading] textarea");
    let grade = async |text: &str, count: usize| {
        field.unchecked_ref::<HtmlTextAreaElement>().set_value(text);
        click(&teach.one("[data-role=grading] .btn--primary")).await;
        while !teach.all("[aria-busy=true]").is_empty() {
            wait_ms(5).await;
        }
        assert_eq!(teach.all("[data-solved]").len(), count);
        teach.text("[data-role=grading]")
    };
    let run = link("raft");
    let lines = format!("Ada,raft/two-terms,{run}\nBob,two-termz,{run}\nCleo,two-terms,\n");
    let page_text = grade(&lines, 3).await;
    for words in [
        "the run does not do what the task asks",
        "did you mean `two-terms`?",
        "there is no link; copy it from the page",
        "3 of 3 graded, 0 solved.",
    ] {
        assert!(page_text.contains(words), "{words} is not in {page_text}");
    }
    let page_text = grade("Ada,two-terms,\n", 1).await;
    assert!(page_text.contains("no row has a link to a run"), "{page_text}");
    let page_text = grade("Ada", 0).await;
    assert!(page_text.contains("skipped: nothing is handed in here"), "{page_text}");
}
