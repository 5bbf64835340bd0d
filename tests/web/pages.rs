//! The pages beside the lessons, mounted in a browser: courses, guides, broken on purpose.

use crate::common::beside::{hash, href, link, page, props, reset_site, teach_at, wait_ms};
use crate::common::drawn::{Drawn, drawn};
use crate::common::forms::{fire, type_into};
use crate::common::selects::choose;
use crate::common::{EN, Mounted, click, document, press, set_stored};
use netsplit::homework::course::{Chosen, Course};
use netsplit::i18n::{Lang, Text, fill};
use netsplit::lessons;
use netsplit::session::{Choice, Params, PropertyView, asked_rule};
use netsplit::strings::LabStrings;
use netsplit::ui::app::App;
use netsplit::ui::browser::prose::Prose;
use netsplit::ui::browser::storage;
use netsplit::ui::model::route::Page;
use netsplit::ui::pages::{Breaks, Case, PageLoader, case};
use wasm_bindgen::JsCast;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::{Element, HtmlInputElement, HtmlTextAreaElement};

fn text(element: &Element) -> String {
    element.text_content().unwrap_or_default()
}

// A teacher makes a course

async fn tick(page: &Mounted<PageLoader>, selector: &str, on: bool) {
    let input = page.one(selector);
    input.unchecked_ref::<HtmlInputElement>().set_checked(on);
    fire(&input, "change").await;
}

/// The editor's section that shows the resulting course.
const RESULT: &str = "[aria-labelledby=teach-result]";

/// The query of the link that the page gives.
fn query(teach: &Mounted<PageLoader>) -> String {
    let field: HtmlTextAreaElement = teach.one("[data-role=course-link]").unchecked_into();
    let address = field.value();
    let (_, query) = address.split_once("#/course?").expect("a course");
    query.to_owned()
}

#[wasm_bindgen_test]
async fn a_teacher_gets_a_link_with_just_what_was_chosen() {
    reset_site();
    let teach = teach_at("#/teach?l=&v=1").await;
    assert!(teach.all("[data-role=course-link]").is_empty());
    assert!(teach.text(RESULT).contains(LabStrings::EN.teach_none));
    tick(&teach, "[data-choice=retry]", true).await;
    tick(&teach, "[data-choice=raft]", true).await;
    assert_eq!(teach.all("[data-role=tasks] input:checked").len(), 6, "each lesson brings three tasks");
    for all in teach.all("[data-role=tasks] [data-role=all]") {
        fire(&all, "click").await;
    }
    assert_eq!(query(&teach), "l=retry;raft&v=1");
    for task in (lessons::find("raft").expect("raft").tasks)() {
        let kept = ["two-terms", "lost-entry"].contains(&task);
        if !kept {
            tick(&teach, &format!("[data-lesson=raft] [data-choice={task}]"), false).await;
        }
    }
    let others = teach.all("[data-lesson=raft] [data-role=variants] input");
    for other in &others[1..] {
        other.unchecked_ref::<HtmlInputElement>().set_checked(false);
        fire(other, "change").await;
    }
    assert_eq!(query(&teach), "l=retry;raft:two-terms,lost-entry:vote-not-persisted&v=1");
    tick(&teach, "[value=en]", true).await;
    type_into(&teach.one("[data-role=title]"), "Week 3").await;
    let expect = "l=retry;raft:two-terms,lost-entry:vote-not-persisted&title=Week%203&lang=en&v=1";
    assert_eq!(query(&teach), expect);
    let open = teach.named(LabStrings::EN.teach_open);
    assert_eq!(href(&open), format!("#/course?{expect}"));
    tick(&teach, "[data-choice=retry]", false).await;
    assert!(query(&teach).starts_with("l=raft:two-terms,lost-entry:"));
    let mut teach = teach;
    teach.update(props(Page::Teach, "", Lang::Zh)).await;
    let zh = LabStrings::ZH;
    assert!(teach.text(RESULT).contains(zh.teach_result));
    assert!(query(&teach).starts_with("l=raft:two-terms,lost-entry:"));
    drop(teach);
    // Changing the language on the site mounts the page again. The choices must survive that.
    let again = Mounted::<PageLoader>::with(props(Page::Teach, "", Lang::Zh)).await;
    assert!(query(&again).starts_with("l=raft:two-terms,lost-entry:"));
    assert!(again.one("[data-choice=two-terms]").unchecked_ref::<HtmlInputElement>().checked());
    assert!(!again.one("[data-choice=two-leaders]").unchecked_ref::<HtmlInputElement>().checked());
    tick(&again, "[data-choice=two-terms]", false).await;
    tick(&again, "[data-choice=lost-entry]", false).await;
    assert!(query(&again).starts_with("l=raft:-:vote-not-persisted&"), "{}", query(&again));
}

#[wasm_bindgen_test]
async fn each_lesson_offers_its_guide() {
    reset_site();
    let teach = teach_at("#/teach?l=&v=1").await;
    for entry in lessons::all() {
        let id = entry.about.id;
        let guide = teach.one(&format!("[data-lesson={id}] a"));
        assert_eq!(href(&guide), format!("#/guide/{id}"));
    }
    let all = page(Page::Guide, "").await;
    assert_eq!(all.all("li a").len(), lessons::all().len());
    assert_eq!(href(&all.one("li a")), format!("#/guide/{}", lessons::all()[0].about.id));
}

#[wasm_bindgen_test]
async fn how_long_a_title_may_be_is_said_before_it_is_cut() {
    reset_site();
    let teach = teach_at("#/teach?l=&v=1").await;
    let hint = |left: usize| fill(LabStrings::EN.teach_title_left, &["80", &left.to_string()]);
    assert_eq!(teach.text("#help-title"), hint(80));
    type_into(&teach.one("[data-role=title]"), "第 3 周").await;
    assert_eq!(teach.text("#help-title"), hint(75));
    type_into(&teach.one("[data-role=title]"), &"x".repeat(99)).await;
    assert_eq!(teach.text("#help-title"), hint(0));
}

// A course

/// A course whose task `gone` and lesson `gone-too` do not exist.
const COURSE: &str = "l=raft:two-terms,gone:vote-not-persisted;gone-too;retry:-:-&title=Week%203&lang=en&v=1";

#[wasm_bindgen_test]
async fn a_course_has_just_its_lessons_tasks_and_variants_and_says_what_is_lacking() {
    reset_site();
    set_stored("solved.raft", &format!("two-terms={}", link("raft")));
    let course = page(Page::Course, COURSE).await;
    assert_eq!(course.text("h1"), "Week 3");
    let lacking = fill(LabStrings::EN.course_lacks, &["raft/gone, gone-too"]);
    assert_eq!(course.text("[data-role=lacking]").trim(), lacking);
    let lessons: Vec<_> = course.all("[data-lesson]");
    let ids: Vec<_> = lessons.iter().filter_map(|li| li.get_attribute("data-lesson")).collect();
    assert_eq!(ids, ["raft", "retry"]);
    assert_eq!(course.all(".task").len(), 1);
    assert_eq!(course.all(".task--solved[data-id=two-terms]").len(), 1);
    let variants = course.all("[data-role=variants]");
    assert_eq!(variants.len(), 1, "retry shows none");
    assert_eq!(text(&variants[0]).trim(), "Broken variants: Vote not persisted");
    let open = href(&course.one("[data-lesson=raft] a.btn--primary"));
    assert_eq!(open, format!("#/lesson/raft?course={COURSE}"));
    assert!(course.all("a[href^='#/teach']").is_empty(), "a student is not led to the teacher's pages");
    drop(course);
    set_stored("my-courses.0", COURSE);
    let course = page(Page::Course, COURSE).await;
    let change = course.named(LabStrings::EN.course_change);
    assert_eq!(href(&change), format!("#/teach?{COURSE}"));
    drop(course);
    let course = page(Page::Course, "l=raft:gone;of-the-future&v=1").await;
    assert!(course.text("[data-role=lacking][role=alert]").contains("raft/gone, of-the-future"));
    assert_eq!(course.all("[data-lesson]").len(), 1, "a lesson stays when all its tasks are gone");
}

#[wasm_bindgen_test]
async fn a_damaged_course_says_what_to_do() {
    reset_site();
    let lab = LabStrings::EN;
    for (query, words) in [
        ("l=raft:two-te", lab.course_damaged),
        ("l=raft:two-terms;ret", lab.course_damaged),
        ("l=raft&v=9", lab.course_newer),
    ] {
        let course = page(Page::Course, query).await;
        assert_eq!(course.text("[role=alert]"), words);
        assert_eq!(href(&course.named(EN.to_home)), "#/");
    }
}

#[wasm_bindgen_test]
async fn the_course_that_was_opened_last_is_found_again() {
    reset_site();
    storage::set("course", "");
    hash("#/course");
    let app = Mounted::<App>::with(()).await;
    assert!(app.text("[data-page=course]").contains(LabStrings::EN.course_none));
    drop(app);
    page(Page::Course, "l=raft&title=Week%203&v=1").await;
    assert_eq!(storage::get("course").as_deref(), Some("l=raft&title=Week%203&v=1"));
    hash("#/");
    let app = Mounted::<App>::with(()).await;
    hash("#/course");
    // The page then changes its own address, and each change is a task of the browser.
    let is_found = |it: &Element| it.text_content().as_deref() == Some("Week 3");
    for _ in 0..500 {
        if app.all("[data-page=course] h1").iter().any(is_found) {
            return;
        }
        wait_ms(10).await;
    }
    panic!("{}", app.text("main"));
}

#[wasm_bindgen_test]
async fn a_lesson_in_a_course_shows_what_the_course_took_and_leads_back() {
    reset_site();
    hash(&format!("#/lesson/raft?course={COURSE}"));
    let app = Mounted::<App>::with(()).await;
    wait_ms(50).await;
    let line = app.one(".story-column__course");
    assert_eq!(text(&line).trim(), "The course · Week 3");
    assert_eq!(href(&line), format!("#/course?{COURSE}"));
    app.click("#tab-tasks").await;
    let tasks: Vec<_> = app.all(".task");
    assert_eq!(tasks.len(), 1);
    assert_eq!(tasks[0].get_attribute("data-id").as_deref(), Some("two-terms"));
    app.click("#tab-variants").await;
    let variants = app.all(".variant");
    let names: Vec<_> = variants.iter().filter_map(|li| li.get_attribute("data-id")).collect();
    assert_eq!(names, ["none", "vote-not-persisted"]);
    app.click("[data-section=setup]").await;
    assert_eq!(app.all(".setup [data-key=variant] option").len(), 2);
    assert!(app.all(".setup [data-key=nodes] option").len() > 2, "the rest is free");
    choose(&app.one(".setup [data-key=variant]"), 1).await;
    click(&app.named(EN.more().restart_with)).await;
    app.click("[data-section=variants]").await;
    let running = app.one(".variant--running").get_attribute("data-id");
    assert_eq!(running.as_deref(), Some("vote-not-persisted"));
    assert!(app.all("[data-role=language]").is_empty(), "it has one language");
    let back = app.named(EN.course);
    assert_eq!(href(&back), format!("#/course?{COURSE}"));
}

#[wasm_bindgen_test]
async fn a_lesson_by_itself_shows_everything() {
    reset_site();
    hash("#/lesson/raft");
    let app = Mounted::<App>::with(()).await;
    wait_ms(50).await;
    let entry = lessons::find("raft").expect("raft");
    app.click("#tab-tasks").await;
    let tasks = (entry.tasks)();
    let own = tasks.iter().filter(|id| asked_rule(id).is_none());
    assert_eq!(app.all(".task").len(), own.count());
    assert!(!app.all("[data-section=build]").is_empty(), "the others are there");
    assert_eq!(href(&app.named(EN.homework)), "#/tasks");
    app.click("#tab-variants").await;
    assert!(app.all(".variant").len() > 2);
    assert_eq!(href(&app.named(EN.broken)), "#/broken/raft");
    assert_eq!(app.all("[data-role=language]").len(), 1);
    assert_eq!(href(&app.named(EN.lesson_map)), "#/");
}

// The pages as the app shows them

#[wasm_bindgen_test]
async fn every_page_has_its_address_its_title_and_its_way_from_home() {
    reset_site();
    let app = Mounted::<App>::with(()).await;
    let pages = crate::common::beside::PAGES;
    let links =
        |app: &Mounted<App>, place: &str| -> Vec<String> { app.all(&format!("{place} a")).iter().map(href).collect() };
    assert_eq!(links(&app, ".bar__pages"), pages);
    drop(app);
    hash("#/lesson/raft");
    let app = Mounted::<App>::with(()).await;
    wait_ms(50).await;
    assert!(app.all(".bar__pages").is_empty(), "a running lesson has no room for them");
    drop(app);
    for (address, title, page) in [
        ("#/tasks", EN.homework, "tasks"),
        ("#/teach", EN.for_teachers, "teach"),
        ("#/course?l=raft&v=1", EN.course, "course"),
        ("#/history", EN.history_check, "history"),
        ("#/guide", EN.guides, "guide"),
        ("#/guide/raft", "Raft · Teacher guides", "guide"),
        ("#/broken", EN.broken, "broken"),
        ("#/broken/raft", "Raft · Broken on purpose", "broken"),
    ] {
        hash(address);
        let app = Mounted::<App>::with(()).await;
        wait_ms(20).await;
        let expect = format!("{title} · Netsplit");
        assert_eq!(document().title(), expect, "{address}");
        assert_eq!(app.all(&format!("[data-page={page}] h1")).len(), 1, "{address}");
        assert_eq!(app.all("main h1").len(), 1);
    }
}

#[wasm_bindgen_test]
async fn help_leads_to_them() {
    reset_site();
    let app = Mounted::<App>::with(()).await;
    press(&app.root, "?").await;
    let links: Vec<String> = app.all("dialog p a:not([data-role=manual])").iter().map(href).collect();
    assert_eq!(links, [&crate::common::beside::PAGES[..], &["#/about"]].concat());
}

#[wasm_bindgen_test]
async fn a_course_in_one_language_is_worn_and_not_switched() {
    reset_site();
    hash("#/course?l=raft&lang=zh-CN&v=1");
    let app = Mounted::<App>::with(()).await;
    wait_ms(20).await;
    let root = document().document_element().expect("a root");
    assert_eq!(root.get_attribute("lang").as_deref(), Some("zh-CN"));
    assert!(app.all("[data-role=language]").is_empty());
    assert!(app.text("[data-page=course]").contains(LabStrings::ZH.course_open));
    drop(app);
    reset_site();
    hash("#/course?l=raft&v=1");
    let app = Mounted::<App>::with(()).await;
    assert_eq!(app.all("[data-role=language]").len(), 1);
}

#[wasm_bindgen_test]
async fn pages_of_what_there_is_not_say_so() {
    reset_site();
    for (at, detail) in [(Page::Guide, "nothing"), (Page::Broken, "nothing")] {
        let page = page(at, detail).await;
        assert_eq!(page.text("h1"), EN.not_found_title);
        assert_eq!(href(&page.named(EN.to_home)), "#/");
    }
}

// Guides

#[wasm_bindgen_test]
async fn a_guide_has_notes_solutions_mistakes_variants_and_sources() {
    reset_site();
    for entry in lessons::all() {
        let id = entry.about.id;
        let guide = page(Page::Guide, id).await;
        assert!(guide.text("h1").contains(entry.about.title.get(Lang::En)), "{id}");
        assert!(!guide.named(EN.more().print).has_attribute("disabled"));
        let mut headings: Vec<String> = guide.all("h2").iter().map(text).collect();
        if let Some(challenge) = guide.all("[data-role=try-first] a").first() {
            assert!(href(challenge).ends_with(&format!("#/challenges/{id}")));
            assert_eq!(headings.remove(0), "Before you explain: let them try");
        } else {
            assert!(!["retry", "raft", "paxos"].contains(&id), "{id} has a challenge");
        }
        if !guide.all("[data-role=on-call] a").is_empty() {
            assert_eq!(headings.remove(1), "Afterwards: a night on call");
        }
        let prose = Prose(crate::common::words::of(id, Lang::En));
        let title = |part: &str| prose.get(part).expect("every lesson has it").0.to_owned();
        assert_eq!(headings[0], title("teach"));
        assert_eq!(headings[3], EN.more().quiz_title);
        assert_eq!(headings[5], title("sources"));
        let tasks = guide.all("[data-run^='task.']");
        assert_eq!(tasks.len(), (entry.tasks)().len(), "{id}");
        let mistakes = guide.all("[data-run^='mistake.']");
        assert_eq!(mistakes.len(), prose.under("mistake.").count(), "{id}");
        for run in tasks.iter().chain(&mistakes) {
            let name = run.get_attribute("data-run").unwrap_or_default();
            let links = run.query_selector_all("p > a").expect("a selector");
            let last = links.item(links.length() - 1).expect("a link");
            let address = href(last.unchecked_ref());
            assert!(address.ends_with(&format!("#/lesson/{id}?show={name}")), "{address}");
            assert!(address.starts_with("http"), "it can be printed: {address}");
        }
        assert!(!guide.all("[data-variant]").is_empty(), "{id}");
    }
}

// Broken on purpose

#[wasm_bindgen_test]
async fn every_variant_of_every_lesson_is_listed_and_can_be_linked() {
    reset_site();
    let all = page(Page::Broken, "").await;
    let mut count = 0;
    for entry in lessons::all() {
        let id = entry.about.id;
        let cases = all.all(&format!("[data-lesson={id}] [data-variant]"));
        assert!(!cases.is_empty(), "{id}");
        count += cases.len();
        for case in cases {
            let name = case.get_attribute("data-variant").unwrap_or_default();
            assert_eq!(case.id(), format!("{id}.{name}"));
            let prose = case.query_selector(".prose").expect("a selector");
            assert!(prose.is_some_and(|prose| text(&prose).len() > 20), "{id}: {name}");
            let anchor = case.query_selector("h3 a").expect("a selector").expect("a link");
            assert_eq!(href(&anchor), format!("#/broken/{id}/{name}"));
        }
    }
    assert_eq!(all.all("[data-variant]").len(), count);
    assert!(all.all("[data-variant=none]").is_empty(), "what is correct is not broken");
    assert!(all.all("details[open]").is_empty(), "all are folded");
}

#[wasm_bindgen_test]
async fn one_lesson_and_one_variant_can_be_asked_for() {
    reset_site();
    let raft = page(Page::Broken, "raft/commit-by-counting").await;
    assert_eq!(raft.all("[data-lesson]").len(), 1);
    assert!(raft.one("[data-lesson=raft]").has_attribute("open"));
    assert_eq!(href(&raft.named(LabStrings::EN.broken_all)), "#/broken");
    let asked = raft.one("[data-variant=commit-by-counting]");
    assert_eq!(document().active_element(), Some(asked));
}

static CHOICE: Choice =
    Choice {
        value: 1, name: "vote-not-persisted", label: Text::new("Vote not persisted", "选票不落盘"), when: None
    };

#[wasm_bindgen_test]
async fn a_variant_says_what_it_breaks_how_it_is_found_and_who_had_it() {
    reset_site();
    static PROSE: [lessons::Section; 2] = [
        ("variant.vote-not-persisted", "t", "<p>It forgets its vote.</p>"),
        ("real.vote-not-persisted", "t", "<p>A system of 2020 had it.</p>"),
    ];
    let show = |breaks: bool, prose: Prose, lang: Lang| {
        drawn(move || {
            let breaks = breaks.then(|| Breaks {
                name: Text::new("Election safety", "选举安全性"),
                claim: Text::new("No term has two leaders.", "任何一个任期都不会有两个领导者。"),
                runs_max: 400,
            });
            let shown = Case { lesson: "raft", variant: &CHOICE, breaks };
            case(&shown, prose, lang)
        })
    };
    let whole = Mounted::<Drawn>::with(show(true, Prose(&PROSE), Lang::En)).await;
    let words = whole.text("article");
    for part in [
        "Vote not persisted",
        "It forgets its vote.",
        "Election safety: No term has two leaders.",
        "within 400 runs",
        "netsplit fuzz raft --variant vote-not-persisted",
        LabStrings::EN.broken_real,
        "A system of 2020 had it.",
    ] {
        assert!(words.contains(part), "{part} is not in {words}");
    }
    let run = whole.one("a.btn:not(.btn--quiet)");
    assert_eq!(href(&run), "#/lesson/raft?show=variant.vote-not-persisted");
    let chinese = Mounted::<Drawn>::with(show(true, Prose(&PROSE), Lang::Zh)).await;
    assert!(chinese.text("article").contains("选举安全性：任何一个任期都不会有两个领导者。"));
    let bare = Mounted::<Drawn>::with(show(false, Prose(&PROSE[..1]), Lang::En)).await;
    assert!(bare.all("h4").is_empty() && bare.all("a.btn:not(.btn--quiet)").is_empty());
}

#[wasm_bindgen_test]
async fn a_breakage_names_a_property_that_its_lesson_has() {
    reset_site();
    for entry in lessons::all() {
        let defaults = Params::defaults(entry.params);
        let properties = (entry.properties)(&defaults);
        let run = (entry.open)(defaults, 1).expect("it opens");
        let ids = |views: &[PropertyView]| views.iter().map(|view| view.id).collect::<Vec<_>>();
        assert_eq!(ids(&properties), ids(&run.properties()), "{}", entry.about.id);
        let shown = page(Page::Broken, entry.about.id).await;
        for breakage in (entry.breakages)() {
            let case = shown.one(&format!("[data-variant={}]", breakage.variant));
            let runs = breakage.runs_max.to_string();
            let found = fill(LabStrings::EN.broken_found, &[&runs]);
            assert!(text(&case).contains(&found), "{}: {}", entry.about.id, breakage.variant);
        }
    }
}

#[wasm_bindgen_test]
async fn a_course_can_be_changed_by_its_teacher() {
    reset_site();
    let course = Course {
        title: "一".to_owned(),
        lang: Some(Lang::Zh),
        lessons: vec![Chosen::all("voting"), Chosen::all("gone")],
    };
    let teach = teach_at(&format!("#/teach?{}", course.query())).await;
    // The unknown lesson `gone` is left out of the new link.
    tick(&teach, "[data-choice=paxos]", true).await;
    fire(&teach.one("[data-lesson=paxos] [data-role=tasks] [data-role=all]"), "click").await;
    assert_eq!(query(&teach), "l=voting;paxos&title=%E4%B8%80&lang=zh-CN&v=1");
}
