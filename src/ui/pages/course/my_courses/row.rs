//! One document of *My courses*, with its buttons and its menu.

use super::summary::{details, status};
use super::{Outcome, mine};
use crate::i18n::{Lang, fill};
use crate::strings::{CourseStrings, LabStrings, StoryStrings, Strings};
use crate::ui::browser::documents::documents;
use crate::ui::browser::focus::focus_on;
use crate::ui::browser::{classroom_url, site_url};
use crate::ui::model::documents::dates::Dates;
use crate::ui::model::my_courses::Item;
use crate::ui::model::my_courses::document::{Document, Kind};
use crate::ui::model::my_courses::links::SavedLinks;
use crate::ui::model::my_story::{editor_address, presenting_address};
use crate::ui::model::teach::View;
use crate::ui::pages::course::course_link::course_hash;
use crate::ui::pages::course::edited_course::new_key;
use crate::ui::widgets::copy_button::CopyButton;
use crate::ui::widgets::dropdown::Dropdown;
use crate::ui::widgets::hand_out::HandOut;
use crate::ui::widgets::icons::{Sign, icon};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Where a row's buttons lead. A document that is empty or cannot be read has only its editor.
struct Addresses {
    /// The link for others. A story may be too long for one.
    shared: Option<String>,
    /// The label and the address of the document's main use, such as *Grade*.
    action: Option<(&'static str, String)>,
    editor: String,
}

fn addresses(item: &Item, lang: Lang) -> Addresses {
    let (strings, query) = (CourseStrings::of(lang), &item.text);
    let (shared, action) = match item.document(lang) {
        Ok(Document::Course(syllabus)) if !syllabus.is_empty() => {
            (Some(course_hash(query)), Some((strings.grade, View::Grade.address(query))))
        }
        Ok(Document::Story(story)) if !story.moments.is_empty() => {
            (story.hash(), Some((StoryStrings::of(lang).present, presenting_address(item.slot, 0))))
        }
        Ok(Document::Brief(..)) => {
            let hash = format!("#/design?{query}");
            (Some(hash.clone()), Some((strings.try_brief, hash)))
        }
        Ok(Document::Exam(exam)) if !exam.rows.is_empty() => (Some(View::Exam.address(query)), None),
        _ => (None, None),
    };
    let editor = match item.kind {
        Kind::Course => View::Editor.address(query),
        Kind::Exam => View::Exam.address(query),
        Kind::Story => editor_address(Some(item.slot)),
        Kind::Brief => format!("#/design?{query}&write=1"),
    };
    Addresses { shared, action, editor }
}

#[derive(Clone, PartialEq)]
enum State {
    Idle,
    /// The link was copied, so the row says what may keep others from opening it.
    Copied,
    /// It holds what is typed.
    Renaming(String),
    /// The form has closed, so the focus returns to the menu.
    AfterRenaming,
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub item: Item,
    pub name: String,
    pub dates: Dates,
    pub set_outcome: UseStateSetter<Outcome>,
    pub lang: Lang,
}

#[component]
pub(super) fn Row(props: &Props) -> Html {
    let (item, lang) = (&props.item, props.lang);
    let id = format!("my-{}-{}", item.kind.name(Lang::En), item.slot);
    let state = use_state(|| State::Idle);
    use_effect_with((id.clone(), (*state).clone()), |(id, state)| match state {
        State::Renaming(_) => focus_on(&format!("#{id} input")),
        State::AfterRenaming => focus_on(&format!("#{id} .dropdown > button")),
        State::Idle | State::Copied => {}
    });
    let Addresses { shared, action, editor } = addresses(item, lang);
    let link = shared.map(|hash| site_url::site() + &hash);
    html! {
        <li {id}>
            <p><b>{ &props.name }</b>{ " " }<small class="quiet">{ details(item, lang) }</small></p>
            <small class="quiet my-courses__date">{ status(item, props.dates, lang) }</small>
            if let State::Renaming(typed) = &*state {
                { props.rename_form(typed, &state) }
            } else {
                <div class="my-courses__actions" role="group" aria-label={props.name.clone()}>
                    if let Some(link) = &link { { props.copy_button(link, state.setter()) } }
                    if let Some((label, href)) = action { <a class="btn" {href}>{ label }</a> }
                    <a class="btn" href={editor}>{ StoryStrings::of(lang).edit }</a>
                    { props.menu(state.setter()) }
                </div>
            }
            if link.is_some() && item.kind == Kind::Exam {
                <p class={if *state == State::Copied { "notice" } else { "quiet" }}>{ lang.pick("This link opens the key too, so do not give it to students.", "这个链接也能打开参考答案，请不要发给学生。") }</p>
            }
            if let (State::Copied, Some(link)) = (&*state, &link) { { classroom_url::note(Strings::of(lang), link) } }
        </li>
    }
}

impl Props {
    fn copy_button(&self, link: &str, state: UseStateSetter<State>) -> Html {
        let Self { item, set_outcome, lang, .. } = self.clone();
        let on_taken = move |()| {
            if item.is_draft {
                let links = if item.kind == Kind::Exam {
                    SavedLinks::exams(documents())
                } else {
                    SavedLinks::courses(documents())
                };
                links.hand_out(&item.text);
                set_outcome.set(Outcome::default());
            }
            state.set(State::Copied);
        };
        html! {
            <HandOut class="my-courses__copy" {on_taken}>
                <CopyButton label={LabStrings::of(lang).teach_copy} text={classroom_url::for_others(link)} {lang} />
            </HandOut>
        }
    }

    fn on_click(&self, act: impl Fn(&Item) -> Outcome + 'static) -> Callback<MouseEvent> {
        let Self { item, set_outcome, .. } = self.clone();
        Callback::from(move |_| set_outcome.set(act(&item)))
    }

    fn menu(&self, state: UseStateSetter<State>) -> Html {
        let lang = self.lang;
        let (strings, title) = (CourseStrings::of(lang), self.item.name(lang));
        let duplicate = self.on_click(move |item| Outcome::of(mine(lang).duplicate(item, new_key())));
        let rename = move |_| state.set(State::Renaming(title.clone()));
        let delete = self.on_click(move |item| {
            let deleted = mine(lang).delete(item);
            let news = deleted.clone().map(|_| fill(StoryStrings::of(lang).deleted, &[&item.name(lang)]));
            Outcome { deleted: deleted.ok(), ..Outcome::of(news) }
        });
        html! {
            <Dropdown role="row-menu" class="btn btn--icon" face={icon(Sign::Pending)} label={fill(strings.more, &[&self.name])}>
                <button type="button" class="btn btn--quiet" onclick={duplicate}>{ strings.duplicate }</button>
                <button type="button" class="btn btn--quiet" onclick={rename}>{ strings.rename }</button>
                <button type="button" class="btn btn--quiet btn--danger" onclick={delete}>{ StoryStrings::of(lang).delete }</button>
            </Dropdown>
        }
    }

    fn rename_form(&self, typed: &str, state: &UseStateHandle<State>) -> Html {
        let Self { item, set_outcome, lang, .. } = self.clone();
        let (strings, state) = (CourseStrings::of(lang), state.setter());
        let set_state = Callback::from(move |new| state.set(new));
        let oninput = set_state
            .reform(|event: InputEvent| State::Renaming(event.target_unchecked_into::<HtmlInputElement>().value()));
        let title = typed.to_owned();
        let onsubmit = set_state.reform(move |event: SubmitEvent| {
            event.prevent_default();
            set_outcome.set(Outcome::of(mine(lang).rename(&item, &title).map(|_| String::new())));
            State::AfterRenaming
        });
        html! {
            <form class="field my-courses__actions" {onsubmit}>
                <input aria-label={strings.new_name} value={typed.to_owned()} maxlength={self.item.kind.title_chars_max().to_string()} {oninput} />
                <button type="submit" class="btn btn--primary">{ StoryStrings::of(lang).save }</button>
                <button type="button" class="btn" onclick={set_state.reform(|_| State::AfterRenaming)}>{ strings.cancel }</button>
            </form>
        }
    }
}
