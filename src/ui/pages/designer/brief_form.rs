//! The form in which a teacher writes a brief (a level with its own budget, incidents and targets), and gets its link.

use super::address::wording_of;
use super::progress::is_won;
use super::unfinished_briefs::UnfinishedBriefs;
use super::words;
use super::work::{News, Order};
use crate::homework::briefs::{STORY_CHARS_MAX, SetBrief, TITLE_CHARS_MAX, Wording};
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, say};
use crate::lessons::design::scorecard::{Incident, Level};
use crate::strings::Strings;
use crate::ui::browser::documents::documents;
use crate::ui::browser::storage::use_other_tabs;
use crate::ui::browser::{classroom_url, resume, site_url};
use crate::ui::model::design::asked::brief_query;
use crate::ui::model::design::brief_draft::{BriefDraft, NUMBERS, is_limit};
use crate::ui::model::documents::List;
use crate::ui::model::teach::new_course_address;
use crate::ui::site::share::CopyField;
use crate::ui::widgets::hand_out::HandOut;
use gloo_timers::callback::Timeout;
use std::cell::Cell;
use std::ops::Deref;
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// How long after the last edit the search for a winning design starts.
const TYPING_MS: u32 = 300;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub from: Level,
    pub lang: Lang,
}

#[component]
pub fn BriefForm(&Props { from, lang }: &Props) -> Html {
    use_other_tabs();
    // `original` is the level that the form starts from. `when_opened` differs from it if a reload restored typing.
    let original = use_memo((), |()| BriefDraft::of(from, wording_of(from)));
    let draft =
        Editing(use_state(|| typed_before_reload().map_or_else(|| (*original).clone(), |query| original.read(&query))));
    let when_opened = use_memo((), |()| (*draft).clone());
    let (shown, unedited) = (draft.clone(), (*original).clone());
    let discard = move |_| {
        shown.discard(documents());
        shown.show(unedited.clone());
    };
    let shown = draft.clone();
    let level = draft.level(lang);
    let proof = use_proof(level.clone().ok());
    let has_unsaved_edits = *draft != *original && !draft.is_saved(documents());
    let shows_restored_typing = *when_opened == *draft && *when_opened != *original;
    html! {
        <div class="brief-form">
            if has_unsaved_edits || documents().has_unsaved(List::UnfinishedBriefs) {
                <p class="notice notice--bad" role="alert">{ lang.pick(
                    "This browser has no room to keep what you type. Copy the brief’s link before you leave.",
                    "这个浏览器没有空间保存你输入的内容。离开之前，请复制委托的链接。",
                ) }</p>
            }
            if shows_restored_typing {
                <p class="quiet">
                    { lang.pick("This is what you typed here last time. ", "这是你上次在这里输入的内容。") }
                    <button type="button" class="btn btn--link" onclick={discard}>{ lang.pick("Discard it", "丢弃") }</button>
                </p>
            }
            <UnfinishedBriefs shown={(*draft).clone()} on_open={move |other| shown.show(other)} {lang} />
            { texts(&draft, lang) }
            <fieldset>
                <legend>{ lang.pick("Incidents", "事故") }</legend>
                { for Incident::of_briefs().map(|it| incident(&draft, it, lang)) }
            </fieldset>
            { meanings(lang) }
            <div class="brief-form__numbers">{ for NUMBERS.iter().map(|(key, label)| number(&draft, key, label.get(lang), lang)) }</div>
            <p class={classes!("notice", level.is_err().then_some("notice--bad"))} role="status" data-role="proof">
                { match &level {
                    Ok(level) => proof.words(is_won(*level), lang).to_owned(),
                    Err(why) => say!(lang, "This is no brief yet: {why}.", "这还不是一份有效的委托：{why}。"),
                } }
            </p>
            <div>{ level.ok().map(|level| links(level, &draft, lang)) }</div>
        </div>
    }
}

/// The key under which this tab keeps the form's fields for this entry of its history.
fn reload_key() -> Option<String> {
    Some(format!("netsplit.brief-form.{}", resume::entry()?))
}

/// The fields as they were before a reload or *Back*. A newly opened form has another history entry, and gets `None`.
fn typed_before_reload() -> Option<String> {
    resume::storage()?.get_item(&reload_key()?).ok()?
}

/// The form's fields, and what changes them.
#[derive(Clone)]
struct Editing(UseStateHandle<BriefDraft>);

impl Deref for Editing {
    type Target = BriefDraft;

    fn deref(&self) -> &BriefDraft {
        &self.0
    }
}

impl Editing {
    fn edit(&self, edited: BriefDraft) {
        self.save_edit(documents(), &edited);
        self.show(edited);
    }

    fn show(&self, draft: BriefDraft) {
        // If session storage refuses, the draft is still among the unfinished briefs after a reload.
        let _ = resume::storage().zip(reload_key()).map(|(storage, key)| storage.set_item(&key, &draft.write()));
        self.0.set(draft);
    }
}

/// Whether a design is known to win a brief.
#[derive(Clone, Copy, PartialEq)]
enum Proof {
    Searching,
    Known,
    Unknown,
}

impl Proof {
    fn words(self, is_won_here: bool, lang: Lang) -> &'static str {
        match self {
            _ if is_won_here => lang.pick("It can be won: you have won it yourself.", "它可以完成：你自己已经完成过。"),
            Self::Searching => lang.pick("Trying the game’s own solutions…", "正在尝试游戏自带的解答……"),
            Self::Known => lang.pick(
                "It can be won: one of the game’s own designs wins it.",
                "它可以完成：游戏自带的一个设计就能做到。",
            ),
            Self::Unknown => lang.pick(
                "No design is known to win it, and there may be none. Try it, and win it yourself before you set it.",
                "目前没有已知的设计能完成它，也可能根本没有。布置之前，请先试玩并亲自完成。",
            ),
        }
    }
}

/// Asks a web worker whether one of the game's own designs wins `level`.
#[hook]
fn use_proof(level: Option<Level>) -> Proof {
    // The level that was last answered for, and whether a design wins it.
    let answer = use_state(|| None);
    let set = answer.setter();
    use_effect_with(level, move |&level| {
        let thread = Rc::new(Cell::new(None));
        let handle = thread.clone();
        let on_news = Callback::from(move |news| set.set(Some((level, matches!(news, Some(News::Proven(true)))))));
        let debounce =
            Timeout::new(TYPING_MS, move || match level.and_then(|it| Order::Prove(it).start(on_news.clone())) {
                None => on_news.emit(None),
                started => handle.set(started),
            });
        // A change of the level cancels the timer, and ends the worker if it has started.
        move || drop((debounce, thread))
    });
    match answer.filter(|(answered_level, _)| *answered_level == level) {
        None => Proof::Searching,
        Some((_, true)) => Proof::Known,
        Some((_, false)) => Proof::Unknown,
    }
}

fn typed(event: &InputEvent, chars_max: usize) -> String {
    let line = event.target_dyn_into::<HtmlInputElement>().map(|it| it.value());
    let text = line.or_else(|| event.target_dyn_into::<HtmlTextAreaElement>().map(|it| it.value()));
    text.unwrap_or_default().chars().take(chars_max).collect()
}

fn texts(draft: &Editing, lang: Lang) -> Html {
    let edit = |field: fn(&mut Wording) -> &mut String, chars_max| {
        let draft = draft.clone();
        move |event: InputEvent| {
            let mut changed = (*draft).clone();
            *field(&mut changed.wording) = typed(&event, chars_max);
            draft.edit(changed);
        }
    };
    html! {
        <>
            <label class="field">
                <span>{ say!(lang, "Title (up to {TITLE_CHARS_MAX} characters)", "标题（最多 {TITLE_CHARS_MAX} 字）") }</span>
                <input name="title" maxlength={TITLE_CHARS_MAX.to_string()} value={draft.wording.title.clone()}
                    oninput={edit(|it| &mut it.title, TITLE_CHARS_MAX)} />
            </label>
            <label class="field">
                <span>{ say!(lang, "What the client says (up to {STORY_CHARS_MAX})", "客户的说明（最多 {STORY_CHARS_MAX} 字）") }</span>
                <textarea name="story" rows="2" maxlength={STORY_CHARS_MAX.to_string()} value={draft.wording.story.clone()}
                    oninput={edit(|it| &mut it.story, STORY_CHARS_MAX)} />
            </label>
        </>
    }
}

fn incident(draft: &Editing, incident: Incident, lang: Lang) -> Html {
    let is_chosen = |it: Incident| draft.get("incidents").split(',').any(|id| id == it.id());
    let checked = is_chosen(incident);
    let toggled = Incident::of_briefs().filter(|it| if *it == incident { !checked } else { is_chosen(*it) });
    let toggled = draft.with("incidents", &Vec::from_iter(toggled.map(Incident::id)).join(","));
    let draft = draft.clone();
    html! {
        <label class="check" title={words::incident(incident, lang)}>
            <input type="checkbox" name={incident.id()} {checked} onchange={move |_| draft.edit(toggled.clone())} />
            <span>{ incident.name(lang) }</span>
        </label>
    }
}

fn meanings(lang: Lang) -> Html {
    let row = |it: Incident| html! { <li><b>{ it.name(lang) }</b>{ lang.pick(": ", "：") }{ words::incident(it, lang) }</li> };
    html! {
        <details>
            <summary>{ lang.pick("What happens in each incident", "每种事故中会发生什么") }</summary>
            <ul>{ for Incident::of_briefs().map(row) }</ul>
        </details>
    }
}

fn number(draft: &Editing, key: &'static str, label: &'static str, lang: Lang) -> Html {
    let handle = draft.clone();
    html! {
        <label class="field">
            <span>{ label }</span>
            <input name={key} inputmode="numeric" value={draft.get(key).to_owned()} placeholder={is_limit(key).then(|| lang.pick("no limit", "不限"))}
                oninput={move |event| handle.edit(handle.with(key, &typed(&event, usize::MAX)))} />
        </label>
    }
}

fn links(level: Level, draft: &BriefDraft, lang: Lang) -> Html {
    let (wording, finished) = (&draft.wording, draft.clone());
    let hash = format!("#/design?{}", brief_query(level, wording));
    let note = match documents().is_full(List::Briefs) {
        false => lang.pick(
            "When you try it, set it or copy its link, it is saved under “Teach”, in “My courses”.",
            "试玩、布置或复制链接时，它会保存到“教学”的“我的课程”中。",
        ),
        true => lang.pick(
            "“My courses” has no room for another brief, so keep this link yourself.",
            "“我的课程”已放不下更多委托，请自行保存这个链接。",
        ),
    };
    let text = classroom_url::for_others(&(site_url::site() + &hash));
    let course =
        level.task().and_then(|task| Syllabus::default().with_brief(SetBrief { task, wording: wording.clone() }));
    html! {
        <HandOut class="fields" on_taken={move |()| finished.finish(documents())}>
            { classroom_url::note(Strings::of(lang), &text) }
            <div class="fields__end">
                <a class="btn btn--primary" data-role="try" href={hash}>{ lang.pick("Try it", "试玩") }</a>
                <a class="btn" data-role="set" href={course.map(|it| new_course_address(&it.query()))}>{ lang.pick("Set it in a new course", "布置到新的课程") }</a>
            </div>
            <CopyField label={lang.pick("The link of this brief", "这份委托的链接")} {text} rows=2 />
            <p class="quiet">{ note }</p>
        </HandOut>
    }
}
