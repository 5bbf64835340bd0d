//! The page for teachers: the course editor, and grading. The choices are stored in the page's URL, so they persist
//! and can be edited later.

use super::fields::{TOO_LONG, is_too_long};
use super::lesson_editor::{Choosing, withheld_stories};
use super::overview::{EDITOR, overview, show_editor};
use super::workload::{Workload, use_workload};
use crate::homework::course::{Course, TITLE_CHARS_MAX};
use crate::homework::syllabus::{INSTRUCTIONS_CHARS_MAX, Syllabus};
use crate::i18n::{Lang, fill, say};
use crate::lessons;
use crate::lessons::design::scorecard::Level;
use crate::strings::{LabStrings, Strings};
use crate::ui::browser::chunks::{self, use_chunks};
use crate::ui::browser::classroom_url;
use crate::ui::browser::site_url;
use crate::ui::model::route::{Page, Route};
use crate::ui::pages::class::CLASS_SLOT;
use crate::ui::pages::homework::{assignments, storage};
use crate::ui::pages::lesson_prose::{every_lesson, use_words};
use crate::ui::widgets::copy_button::CopyButton;
use gloo_events::EventListener;
use wasm_bindgen::JsValue;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// The properties of [`Teach`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The reader's language.
    pub lang: Lang,
}

/// The page.
#[component]
pub fn Teach(props: &Props) -> Html {
    let lang = props.lang;
    let lab = LabStrings::of(lang);
    let words = use_words(every_lesson(), false, lang);
    let syllabus = use_syllabus();
    let chosen = syllabus.course.lessons.iter().filter_map(|it| chunks::known_id(&it.lesson));
    let workload = use_workload(chosen.clone().collect());
    let tasks = use_words(chosen.collect(), true, lang);
    // The place of the grading is kept free, so that the page can be scrolled to it before it has come.
    let coming =
        use_chunks(&[chunks::CLASS_CHUNK]).map(|coming| html! { <div class="beside__awaited">{ coming }</div> });

    let set = {
        let syllabus = syllabus.setter();
        Callback::from(move |new: Syllabus| {
            keep_in_address(&new);
            syllabus.set(new);
        })
    };
    let set_course = {
        let syllabus = (*syllabus).clone();
        set.reform(move |course| {
            let mut changed = syllabus.clone();
            changed.course = course;
            changed
        })
    };
    let lesson = |entry: &'static lessons::Entry| {
        let prose = tasks.of(entry.about.id);
        Choosing { entry, syllabus: &syllabus, set: &set, prose, workload: &workload, lang }.view()
    };
    html! {
        <>
            <h1>{ Strings::of(lang).for_teachers }</h1>
            { overview(lang) }
            <h2 id={EDITOR} tabindex="-1">{ lab.teach_course }</h2>
            <p>{ lab.teach_intro }</p>
            { words.notice() }
            { title_field(lang, &syllabus.course, &set_course) }
            { instructions_field(lang, &syllabus, &set) }
            { languages(lang, &syllabus.course, &set_course) }
            <section aria-labelledby="teach-lessons">
                <h3 id="teach-lessons">{ lab.teach_lessons }</h3>
                <ul class="beside__list beside__lessons">{ for chunks::entries().map(lesson) }</ul>
            </section>
            { assignments::chooser(&syllabus, &set, lang) }
            { super::own_stories::chooser(&syllabus, &set, lang) }
            { copying(lang, &syllabus, &set) }
            { result(lang, &syllabus, &workload) }
            { earlier_course(lang, &syllabus, &set) }
            { coming.or_else(|| Some((CLASS_SLOT.get()?.grading)(&syllabus, lang))) }
        </>
    }
}

/// The course that is edited. An address with a course, such as a path's, opens at the editor.
#[hook]
fn use_syllabus() -> UseStateHandle<Syllabus> {
    let syllabus = use_state(of_address);
    let set = syllabus.setter();
    use_effect_with((), move |()| {
        let arrive = move || {
            let syllabus = of_address();
            if !syllabus.is_empty() {
                show_editor();
            }
            set.set(syllabus);
        };
        arrive();
        let window = web_sys::window().expect("a page has a window");
        let listener = EventListener::new(&window, "hashchange", move |_| arrive());
        move || drop(listener)
    });
    syllabus
}

/// The course of the page's own address.
fn of_address() -> Syllabus {
    let hash = web_sys::window().and_then(|window| window.location().hash().ok());
    match Route::parse(&hash.unwrap_or_default()) {
        Route::Page(Page::Teach, query) => known(Syllabus::read(&query).unwrap_or_else(|_| {
            // The words are typed before any lesson is ticked, and a course needs one to be read.
            let mut begun = Syllabus::read(&format!("l=none&{query}")).unwrap_or_default();
            begun.course.lessons.clear();
            begun
        })),
        _ => Syllabus::default(),
    }
}

/// A course, as far as this version has it.
fn known(mut syllabus: Syllabus) -> Syllabus {
    let lacking = syllabus.lacking(chunks::entry, lessons::story_names);
    let keep = |lesson: &str, names: &mut Vec<String>| {
        names.retain(|name| !lacking.contains(&format!("{lesson}/{name}")));
    };
    syllabus.course.lessons.retain_mut(|chosen| {
        let lists = chosen.tasks.iter_mut().chain(&mut chosen.variants);
        lists.for_each(|names| keep(&chosen.lesson, names));
        !lacking.contains(&chosen.lesson)
    });
    syllabus.stories.retain_mut(|(lesson, names)| {
        keep(lesson, names);
        !names.is_empty()
    });
    syllabus.briefs.retain(|brief| Level::of_task(&brief.task).is_ok());
    keep(workshop::ID, &mut syllabus.assignments);
    syllabus
}

fn keep_in_address(syllabus: &Syllabus) {
    let address = format!("#/{}?{}", Page::Teach.name(), syllabus.query());
    let history = web_sys::window().and_then(|window| window.history().ok());
    if let Some(history) = history.filter(|_| !is_too_long(syllabus)) {
        // This fails only if called very often, in which case the page carries on with its current state.
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(&address));
    }
}

fn title_field(lang: Lang, course: &Course, set: &Callback<Course>) -> Html {
    let (value, lab) = (course.title.clone(), LabStrings::of(lang));
    let left = TITLE_CHARS_MAX.saturating_sub(value.chars().count());
    let left = fill(lab.teach_title_left, &[&TITLE_CHARS_MAX.to_string(), &left.to_string()]);
    let on_input = {
        let course = course.clone();
        set.reform(move |event: InputEvent| {
            let input = event.target_dyn_into::<HtmlInputElement>();
            let title = input.map_or_else(String::new, |input| input.value());
            Course { title: title.chars().take(TITLE_CHARS_MAX).collect(), ..course.clone() }
        })
    };
    html! {
        <label class="field">
            <span>{ lab.teach_title }</span>
            <input maxlength={TITLE_CHARS_MAX.to_string()} {value} oninput={on_input}
                aria-describedby="help-title" data-role="title" />
            <span id="help-title" class="field__help">{ left }</span>
        </label>
    }
}

fn instructions_field(lang: Lang, syllabus: &Syllabus, set: &Callback<Syllabus>) -> Html {
    let (lab, most, before) = (LabStrings::of(lang), INSTRUCTIONS_CHARS_MAX.to_string(), syllabus.clone());
    let left = INSTRUCTIONS_CHARS_MAX.saturating_sub(syllabus.instructions.chars().count()).to_string();
    let typed = set.reform(move |event: InputEvent| {
        let (mut changed, text) = (before.clone(), event.target_unchecked_into::<HtmlTextAreaElement>().value());
        changed.instructions = text.chars().take(INSTRUCTIONS_CHARS_MAX).collect();
        changed
    });
    html! {
        <label class="field beside__instructions">
            <span>{ lab.teach_instructions }</span>
            <textarea rows="3" maxlength={most.clone()} value={syllabus.instructions.clone()} oninput={typed} />
            <span class="field__help">{ lab.teach_instructions_help }{ " " }{ fill(lab.teach_title_left, &[&most, &left]) }</span>
        </label>
    }
}

fn languages(lang: Lang, course: &Course, set: &Callback<Course>) -> Html {
    let lab = LabStrings::of(lang);
    let choices = [
        (None, lab.teach_both),
        (Some(Lang::En), Strings::EN.language_name),
        (Some(Lang::Zh), Strings::ZH.language_name),
    ];
    let choice = |(chosen, words): (Option<Lang>, &'static str)| {
        let tag = chosen.map_or("both", Lang::tag);
        let on_change = {
            let course = course.clone();
            set.reform(move |_: Event| Course { lang: chosen, ..course.clone() })
        };
        html! {
            <label class="check">
                <input type="radio" name="teach-language" value={tag}
                    checked={course.lang == chosen} onchange={on_change} />
                <span lang={chosen.map(Lang::tag)}>{ words }</span>
            </label>
        }
    };
    html! {
        <fieldset>
            <legend>{ lab.teach_languages }</legend>
            { for choices.map(choice) }
        </fieldset>
    }
}

/// What a course can do against copying, and what it cannot.
fn copying(lang: Lang, syllabus: &Syllabus, set: &Callback<Syllabus>) -> Html {
    let check = |role: &'static str, on: bool, words: &'static str, change: fn(&mut Syllabus)| {
        let syllabus = syllabus.clone();
        let toggle = set.reform(move |_: Event| {
            let mut changed = syllabus.clone();
            change(&mut changed);
            changed
        });
        html! {
            <label class="check">
                <input type="checkbox" checked={on} onchange={toggle} data-role={role} /><span>{ words }</span>
            </label>
        }
    };
    let own = lang.pick(
        "Give each student their own seeds. A friend's link then does not count.",
        "给每名学生各自的种子。这样，别人的链接就不能计分。",
    );
    html! {
        <fieldset data-role="copying">
            <legend>{ lang.pick("Against copying", "防止抄袭") }</legend>
            { check("own", syllabus.key.is_some(), own, |it| it.key = it.key.is_none().then(new_key)) }
            { check("hide", syllabus.hides_solutions, lang.pick("Hide the solutions in this course.", "在本课程安排中隐藏解答。"), |it| it.hides_solutions ^= true) }
            <p class="quiet">{ lang.pick(
                "This site keeps no secret. A student can still look up a solution outside the course and repeat its moves, or ask a friend to use their ID. So keep the stakes low, and ask a few students to explain their own run.",
                "本网站无法保密。学生仍然可以在课程安排之外查看解答并照着操作，或请别人用自己的学号代做。因此，这项作业的分值不宜过高，并建议抽几名学生讲解自己的运行。",
            ) }</p>
        </fieldset>
    }
}

/// It need not be secret, only unlike that of other courses.
fn new_key() -> String {
    format!("{:012x}", (js_sys::Math::random() * 2e14) as u64)
}

/// The field for the link of a course that was made earlier: its marks depend on it.
fn earlier_course(lang: Lang, syllabus: &Syllabus, set: &Callback<Syllabus>) -> Html {
    let last = Syllabus::read(&storage::course()).ok().filter(|_| syllabus.is_empty());
    let take_last = last.map(|last| set.reform(move |_: MouseEvent| known(last.clone())));
    let (set, lab) = (set.clone(), LabStrings::of(lang));
    let pasted = move |event: InputEvent| {
        let Some(input) = event.target_dyn_into::<HtmlInputElement>() else {
            return;
        };
        let read = Syllabus::of_link(&input.value());
        input.set_custom_validity(if read.is_ok() || input.value().is_empty() { "" } else { lab.course_damaged });
        input.report_validity();
        if let Ok(read) = read {
            set.emit(known(read));
        }
    };
    let count = syllabus.rules(chunks::entry, &[]).tasks.len();
    let help = match syllabus.is_empty() {
        true => say!(
            lang,
            "Without a course, every task that is handed in counts.",
            "不指定课程安排时，提交的每个任务都计分。"
        ),
        false => say!(
            lang,
            "The marks are for the course above. Its tasks: {count}.",
            "成绩按上面的课程安排计算，共 {count} 个任务。"
        ),
    };
    html! {
        <div class="field">
            <label class="field">
                <span>{ lang.pick("To grade a course that you made earlier, paste its link", "要批改以前制作的课程安排，请粘贴它的链接") }</span>
                <input autocomplete="off" spellcheck="false" oninput={pasted} aria-describedby="help-earlier" data-role="earlier" />
            </label>
            <p id="help-earlier" class="field__help" role="status">{ help }</p>
            if let Some(onclick) = take_last { <button type="button" class="btn" {onclick}>{ lab.teach_last_course }</button> }
        </div>
    }
}

/// The link of the course.
fn result(lang: Lang, syllabus: &Syllabus, workload: &Workload) -> Html {
    let lab = LabStrings::of(lang);
    let hash = format!("#/{}?{}", Page::Course.name(), syllabus.query());
    let site = site_url::site();
    let address = classroom_url::for_others(&site) + &hash;
    html! {
        <section class="beside__result" aria-labelledby="teach-result">
            <h3 id="teach-result">{ lab.teach_result }</h3>
            if syllabus.is_empty() {
                <p class="quiet">{ lab.teach_none }</p>
            } else if is_too_long(syllabus) {
                <p class="notice notice--bad" role="alert">{ TOO_LONG.get(lang) }</p>
            } else {
                { workload.summary(syllabus, lang) }
                { withheld_stories(syllabus, lang) }
                <textarea readonly=true rows="3" aria-label={lab.teach_result}
                    value={address.clone()} data-role="course-link" />
                { classroom_url::note(Strings::of(lang), &format!("{site}{hash}")) }
                if classroom_url::is_out_of_reach(&site) { <p>{ lab.teach_no_server }</p> }
                <div class="beside__row">
                    <CopyButton label={lab.teach_copy} text={address} {lang} />
                    <a class="btn" href={hash}>{ lab.teach_open }</a>
                    { super::present_link(syllabus, "btn", lang) }
                    { CLASS_SLOT.get().map(|class| (class.package)(syllabus, lang)) }
                </div>
            }
        </section>
    }
}
