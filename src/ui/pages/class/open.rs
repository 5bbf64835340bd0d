//! The one place where the teacher says whose each open submission is, and can take an answer back.

use super::tables::MarkedClass;
use crate::homework::marks::{Candidate, OpenSubmission};
use crate::i18n::{Lang, say};
use crate::ui::browser::focus::focus_on;
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Each card lists the whole class, so further ones wait until these are answered.
const CARDS_MAX: usize = 8;
/// A longer list of answers is folded.
const ANSWERS_SHOWN: usize = 3;

/// What the teacher has said of an open submission.
#[derive(Clone, PartialEq)]
pub struct Answered {
    /// As `--same-student` takes it.
    pub answer: String,
    /// The question, and what was pressed.
    words: String,
}

impl Answered {
    fn new(open: &OpenSubmission, answer: String, pressed: &str) -> Self {
        Self { answer, words: format!("{} → {pressed}", open.words) }
    }
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub shown: Rc<MarkedClass>,
    pub answers: Vec<Answered>,
    pub on_answers: Callback<Vec<Answered>>,
}

#[component]
pub fn OpenSubmissions(props: &Props) -> Html {
    let (marks, lang) = (&props.shown.marks, props.shown.lang);
    let on_answers = props.on_answers.reform(|answers| {
        // The button that was pressed is gone.
        Timeout::new(0, || focus_on("[data-role=open] h3, [data-role=answers] summary")).forget();
        answers
    });
    // An answer that names a student of another list would stand in the way of a new one.
    let used = Vec::from_iter(props.answers.iter().filter(|it| marks.used_answers.contains(&it.answer)).cloned());
    let earlier = used.clone();
    let add = on_answers.reform(move |new: Vec<Answered>| [earlier.clone(), new].concat());
    let card = |(index, open): (usize, &OpenSubmission)| {
        html! { <Card key={&*open.label} shown={props.shown.clone()} {index} on_answer={add.reform(|answer| vec![answer])} /> }
    };
    let more = marks.open.len().saturating_sub(CARDS_MAX);
    html! {
        <div class="beside__list">
            if !marks.open.is_empty() {
                <section class="beside__list marks__open" aria-labelledby="open-title" data-role="open">
                    <h3 id="open-title" tabindex="-1">{ say!(lang, "Whose work is this? ({})", "这是谁的作业？（{}）", marks.open.len()) }</h3>
                    { exact_ids(&marks.open, &add, lang) }
                    <ol class="beside__list">{ for marks.open.iter().enumerate().take(CARDS_MAX).map(card) }</ol>
                    if more > 0 {
                        <p>{ say!(lang, "Further ones follow when these are answered: {more}.", "回答完这些之后，还有 {more} 份。") }</p>
                    }
                </section>
            }
            { settled(&used, &on_answers, lang) }
        </div>
    }
}

/// The button that accepts all suggestions whose ID is exact, and whom that concerns.
fn exact_ids(open: &[OpenSubmission], add: &Callback<Vec<Answered>>, lang: Lang) -> Option<Html> {
    let exact = open.iter().filter(|it| it.has_exact_id);
    let accepted =
        |it: &OpenSubmission| it.suggestions.first().map(|first| Answered::new(it, it.as_work_of(first), &first.name));
    let answers = Vec::from_iter(exact.filter_map(accepted));
    let count = answers.len();
    (count > 1).then(|| html! {
        <p>
            <button type="button" class="btn btn--primary" data-role="accept-exact" onclick={add.reform(move |_| answers.clone())}>
                { say!(lang, "Accept the {count} suggestions whose ID is exact", "接受学号完全一致的 {count} 条建议") }
            </button>
        </p>
    })
}

/// What the teacher has answered, each with a way back.
fn settled(settled: &[Answered], on_answers: &Callback<Vec<Answered>>, lang: Lang) -> Option<Html> {
    let row = |one: &Answered| {
        let (all, own) = (settled.to_vec(), one.clone());
        let undo = on_answers.reform(move |_| all.iter().filter(|it| **it != own).cloned().collect());
        html! {
            <li key={&*one.answer}>
                <span>{ &one.words }</span>
                <button type="button" class="btn btn--small" data-role="undo-answer" onclick={undo}
                    aria-label={say!(lang, "Undo: {}", "撤销：{}", one.words)}>{ lang.pick("Undo", "撤销") }</button>
            </li>
        }
    };
    (!settled.is_empty()).then(|| {
        html! {
            <div class="marks__given" data-role="answers">
                <details open={settled.len() <= ANSWERS_SHOWN}>
                    <summary>{ say!(lang, "Your answers: {}", "你的回答：{} 条", settled.len()) }</summary>
                    <ul>{ for settled.iter().map(row) }</ul>
                </details>
            </div>
        }
    })
}

#[derive(PartialEq, Properties)]
struct CardProps {
    shown: Rc<MarkedClass>,
    /// An index into the open submissions.
    index: usize,
    on_answer: Callback<Answered>,
}

fn answer_button(role: &'static str, words: &str, answered: Answered, on_answer: Callback<Answered>) -> Html {
    // After the first half of a double click, the next card is under the pointer.
    let onclick = move |event: MouseEvent| {
        if event.detail() < 2 {
            on_answer.emit(answered.clone());
        }
    };
    html! { <button type="button" class="btn" data-role={role} {onclick}>{ words.to_owned() }</button> }
}

#[component]
fn Card(props: &CardProps) -> Html {
    let (marks, lang) = (&props.shown.marks, props.shown.lang);
    let chosen = use_state(|| None::<Candidate>);
    let open = &marks.open[props.index];
    let button = |role, words: &str, answered| answer_button(role, words, answered, props.on_answer.clone());
    let answer = |role, words: String, answer| button(role, &words, Answered::new(open, answer, &words));
    let verdict = |role, words: &str, student: &Candidate, answer| {
        button(role, words, Answered::new(open, answer, &say!(lang, "{}, {words}", "{}，{words}", student.name)))
    };
    let suggestion = |student: &Candidate| {
        if !open.has_foreign_seeds_for(student) {
            return answer("same-student", student.name.clone(), open.as_work_of(student));
        }
        let (setter, own) = (chosen.setter(), student.clone());
        html! {
            <button type="button" class="btn" data-role="same-student" aria-pressed={(chosen.as_ref() == Some(student)).to_string()}
                onclick={move |_| setter.set(Some(own.clone()))}>{ &student.name }</button>
        }
    };
    let choose_other = {
        let (setter, shown) = (chosen.setter(), props.shown.clone());
        move |event: Event| {
            let index = usize::try_from(event.target_unchecked_into::<HtmlSelectElement>().selected_index() - 1).ok();
            setter.set(index.and_then(|index| shown.marks.candidates.get(index).cloned()));
        }
    };
    let other = chosen.as_ref().filter(|student| !open.suggestions.contains(student));
    let other_words = lang.pick("Another student…", "其他学生……");
    let student = if open.is_assigned { open.suggestions.first() } else { chosen.as_ref() };
    let count_words = match open.seeds.as_ref().is_some_and(|seeds| seeds.is_contested) {
        true => lang.pick("Own runs: count them", "是自己做的：计分"),
        false => lang.pick("Mistyped ID: count them", "填错了学号：计分"),
    };
    let confirmation = student.map(|student| match open.has_foreign_seeds_for(student) {
        true => html! {
            <>
                <span>{ say!(lang, "Did {} make these runs?", "这些运行是 {} 自己做的吗？", student.name) }</span>
                { verdict("mistyped-id", count_words, student, open.as_work_of(student)) }
                { verdict("copied", lang.pick("Copied: no points", "抄袭：不计分"), student, open.as_copied_by(student)) }
            </>
        },
        false => {
            answer("give-to", say!(lang, "Count it for {}", "计入 {} 名下", student.name), open.as_work_of(student))
        }
    });
    html! {
        <li class="beside__case" data-role="open-submission">
            <p>{ say!(lang, "{}.", "{}。", open.words) }</p>
            if let Some(seeds) = open.seeds.as_ref().filter(|_| !open.has_exact_id || student.is_some()) { <p>{ &seeds.words }</p> }
            if !open.is_assigned {
                <div class="beside__row">
                    { open.as_one_student.clone().map(|all| answer("one-student", say!(lang, "All with this ID are one student", "填写这个学号的都是同一名学生"), all)) }
                    { for open.suggestions.iter().map(suggestion) }
                    <select aria-label={other_words} data-role="other-student" onchange={choose_other}>
                        <option selected={other.is_none()}>{ other_words }</option>
                        { for marks.candidates.iter().map(|it| html! { <option selected={other == Some(it)}>{ &it.name }</option> }) }
                    </select>
                    { answer("not-in-class", say!(lang, "Not in this class", "不是本班的"), open.as_nobodys()) }
                </div>
            }
            <div class="beside__row" aria-live="polite">{ confirmation }</div>
        </li>
    }
}
