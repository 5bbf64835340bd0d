//! The tab *Story*: the current card, and the buttons *Back* and *Continue*.
//!
//! Each card (a `StoryView`, also called a step) is tied to an event of the run. [`Showing`] says which card to show,
//! and [`Way`] is the state of playback: `Alive` is autoplay, and `Driven` means that *Continue* is playing the run.
//!
//! The other states of playback:
//!
//! - `Plays`, `Played`: the reader has pressed *Run*, and the run is playing or has ended.
//! - `Asks`: the run is paused at a question.
//! - `Stuck`: the next card cannot be reached from here.
//!
//! `Showing::Coming` is a card that the run is approaching, and `Turned` one that the reader turned to. `HeldBack`
//! hides a card that would answer a question.
//!
//! Only the introduction is in the first download. Everything else is called through the function table [`Cards`].

use super::predict::{prediction_card, story_question};
use super::question::question;
use super::story_end;
use crate::i18n::{Lang, Text, fill};
use crate::session::{Haste, PredictionView, StoryView, TaskView};
use crate::strings::Strings;
use crate::ui::browser::chunks::Slot;
use crate::ui::browser::prose::{Prose, prose_text, reading_ms};
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::cards::next_card;
pub use crate::ui::model::cards::{Showing, Way};
use crate::ui::model::command::Command;
use crate::ui::model::player::cards::INTRODUCTION;
use crate::ui::widgets::icons::{Sign, icon};
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use web_sys::js_sys::Date;
use yew::prelude::*;

static RETURN: Text = Text::new("Back to the story", "回到讲解");
static TRY_FIRST: Text = Text::new("Try first: break it in a short challenge", "先试一试：在小挑战里弄坏它");
static SKIP: Text = Text::new("Skip the question", "跳过此题");

/// The properties of [`StoryPanel`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The story's cards, and which of them the run has reached.
    pub story: Rc<[StoryView]>,
    /// The lesson's prose.
    pub prose: Prose,
    /// The state of playback.
    #[prop_or_default]
    pub way: Way,
    /// The name of the stored run being watched. Its description replaces the story, whose steps apply only to the
    /// reader's own runs.
    #[prop_or_default]
    pub watched: Option<AttrValue>,
    /// Which card is shown.
    #[prop_or_default]
    pub showing: Showing,
    /// Whether the card offers *Replay without …*.
    #[prop_or_default]
    pub offers_replay_without: bool,
    /// The question that has taken the card's place.
    #[prop_or_default]
    pub asked: Option<PredictionView>,
    /// What followed the reader's act. It takes the card's place, unless a question has.
    #[prop_or_default]
    pub followed: Option<Html>,
    /// The address of the challenge that the lesson's introduction offers.
    #[prop_or_default]
    pub challenge: Option<AttrValue>,
    /// The follow-ups offered at the end of the story.
    #[prop_or_default]
    pub after: After,
    /// Called with the reader's actions.
    pub on: Callback<Command>,
}

/// The follow-ups offered at the end of the story.
#[derive(Clone, PartialEq, Debug, Default)]
#[allow(missing_docs)]
pub struct After {
    pub lesson: &'static str,
    /// The tasks, and whether they are solved.
    pub tasks: Rc<[TaskView]>,
    /// The broken variant to try, if the lesson has one.
    pub variant: Option<&'static Text>,
    /// The title of the lesson's next story, and the command that begins it.
    pub track: Option<(&'static Text, Command)>,
    /// Called to open a tab or to start a task.
    pub on: Callback<Command>,
}

/// One card of the story, above the buttons that turn it.
#[component]
pub fn StoryPanel(props: &Props) -> Html {
    let lang = use_prefs().lang();
    let strings = Strings::of(lang);
    let last_reached = props.story.iter().rposition(|step| step.reached.is_some());
    let reached_number = last_reached.map_or(0, |index| index + 1);
    let latest = use_paced_card(props, reached_number).saturating_sub(1);
    let is_before_first_card = last_reached.is_none() && props.showing == Showing::Latest;
    let is_introduction = props.way == Way::Alive || is_before_first_card;
    let shown = match props.showing {
        Showing::Coming(card, _) | Showing::Turned(card) => card,
        Showing::Without(id) => props.story.iter().position(|card| card.id == id).unwrap_or(latest),
        _ => latest,
    };
    // A new card is read from its title on, however far the last one was scrolled.
    let card = use_node_ref();
    use_effect_with((card.clone(), is_introduction, shown), |(card, ..)| {
        card.cast::<web_sys::Element>().inspect(|card| card.set_scroll_top(0));
    });
    let cards = CARDS_SLOT.get();
    if let Some(watched) = cards.and_then(|cards| (cards.watched)(strings, props)) {
        return watched;
    }
    let content = cards.and_then(|cards| (cards.card)(lang, props, (!is_introduction).then_some(shown)));
    let content = content.unwrap_or_else(|| introduction(strings, props));
    html! {
        <div class="story">
            { cards.filter(|_| !is_introduction).map(|cards| (cards.progress)(strings, props, shown)) }
            <div ref={card} class="story__card" tabindex="-1">
                <div hidden={props.followed.is_some()}>{ content }</div>
                { props.followed.clone().filter(|_| props.asked.is_none()) }
                { cards.zip(props.asked.as_ref()).map(|(cards, asked)| (cards.story_question)(lang, asked, props.prose, &props.on)) }
                <p class="quiet story__ahead">{ cards.map_or("", |cards| (cards.status_line)(strings, props)) }</p>
            </div>
            { navigation_buttons(lang, props, is_introduction) }
        </div>
    }
}

/// All that the panel shows besides the lesson's introduction. It comes with the chunk `actions`.
pub struct Cards {
    watched: fn(&Strings, &Props) -> Option<Html>,
    card: fn(Lang, &Props, Option<usize>) -> Option<Html>,
    progress: fn(&Strings, &Props, usize) -> Html,
    pub(super) question: fn(Lang, &PredictionView, Prose, &Callback<Command>) -> Html,
    story_question: fn(Lang, &PredictionView, Prose, &Callback<Command>) -> Html,
    status_line: fn(&Strings, &Props) -> &'static str,
    next: fn(Lang, &Props) -> Html,
    reading_ms: fn(&Props, usize) -> f64,
}

/// Filled by the chunk `actions`.
pub(in crate::ui) static CARDS_SLOT: Slot<Cards> = Slot::new();

pub(crate) static CARDS: Cards = Cards {
    watched,
    card,
    progress,
    question: prediction_card,
    story_question,
    status_line,
    next: story_end::next,
    reading_ms: card_reading_ms,
};

/// What stands in the story's place while a stored run is watched.
fn watched(strings: &Strings, props: &Props) -> Option<Html> {
    let name = props.watched.as_deref()?;
    if props.prose.get(name).is_some() {
        return Some(html! { <div class="story"><div class="story__card">{ section(props, name) }</div></div> });
    }
    (!props.prose.is_whole()).then(|| html! { <p class="quiet" role="status">{ strings.words_coming }</p> })
}

/// The card at `index`, or the summary or replay text that replaces it. `None` for the introduction.
fn card(lang: Lang, props: &Props, index: Option<usize>) -> Option<Html> {
    let step = index.and_then(|index| props.story.get(index));
    match (props.showing, step) {
        (Showing::Without(card), _) => Some(section(props, &format!("without.{card}"))),
        (Showing::Summary, Some(last)) => Some(story_end::summary(lang, props, last)),
        (_, step) => Some(step_card(Strings::of(lang), props, step?)),
    }
}

/// A section of the prose as a card.
fn section(props: &Props, name: &str) -> Html {
    let (title, html) = props.prose.get(name).unwrap_or_default();
    html! { <article class="story__step" data-story={name.to_owned()}><h2>{ title }</h2>{ prose_text(html) }</article> }
}

/// The introduction of the story, or of the lesson.
fn introduction(strings: &Strings, props: &Props) -> Html {
    let first_card = props.story.first().map(|card| card.id);
    let section = props.prose.introduction(first_card);
    let (title, html) = props.prose.get(&section).unwrap_or_default();
    // A later story has an introduction of its own, and another subject than the challenge.
    let challenge = props.challenge.as_ref().filter(|_| section == INTRODUCTION);
    html! {
        <section class="hook" hidden={props.asked.is_some()}>
            <h2>{ title }</h2>
            { prose_text(html) }
            if let Some(address) = challenge { <a class="hook__challenge" data-role="challenge" href={address}>{ TRY_FIRST.get(strings.lang()) }</a> }
            { incident(strings, props) }
        </section>
    }
}

/// An incident in a real system. The text is fetched when the section is opened.
fn incident(strings: &Strings, props: &Props) -> Html {
    let Some((title, html)) = props.prose.get("incident") else {
        return Html::default();
    };
    html! {
        <details class="incident" ontoggle={props.on.reform(|_: Event| Command::LoadAllProse)}>
            <summary>{ title }</summary>
            if html.is_empty() {
                <p class="quiet" role="status">{ strings.words_coming }</p>
            } else {
                { prose_text(html) }
            }
        </details>
    }
}

/// The number of the card to show, where 0 is the introduction and 1 the first card. It is normally `latest`, but
/// during continuous playback it lags behind, so that each card stays long enough to be read.
#[hook]
fn use_paced_card(props: &Props, latest: usize) -> usize {
    let card = use_state(|| (latest, Date::now()));
    let (shown, shown_since_ms) = *card;
    let read_ms = CARDS_SLOT.get().map_or(0.0, |cards| (cards.reading_ms)(props, shown));
    let setter = card.setter();
    let is_playing = matches!(props.way, Way::Plays | Way::Played);
    use_effect_with((latest, shown, is_playing), move |&(latest, shown, is_playing)| {
        let left_ms = shown_since_ms + read_ms - Date::now();
        let turn_to = |number: usize| move || setter.set((number, Date::now()));
        let timeout = match next_card(shown, latest, is_playing, left_ms) {
            None => None,
            // With no time left to wait, turn at once.
            Some((next, 0.0)) => {
                turn_to(next)();
                None
            }
            Some((next, wait_ms)) => Some(Timeout::new(wait_ms as u32, turn_to(next))),
        };
        move || drop(timeout)
    });
    if is_playing { shown.min(latest) } else { latest }
}

/// How long it takes to read the card with this number, counted from 1.
fn card_reading_ms(props: &Props, number: usize) -> f64 {
    let step = number.checked_sub(1).and_then(|index| props.story.get(index));
    let step = step.map_or("", |step| step.id);
    let words = props.prose.get(&format!("story.{step}"));
    words.map_or(0.0, |(title, html)| reading_ms(title) + reading_ms(html))
}

/// How far the story has come.
fn progress(strings: &Strings, props: &Props, shown: usize) -> Html {
    let count = props.story.len();
    let mark =
        |index| html! { <i class={classes!("story__dot", (index <= shown).then_some("story__dot--reached"))} /> };
    html! {
        <p class="story__dots">
            { for (0..count).map(mark) }
            <span>{ fill(strings.actions().story_step, &[&(shown + 1).to_string(), &count.to_string()]) }</span>
        </p>
    }
}

/// A card's text. While the run approaches the card, only the first `revealed` of its numbered sentences are shown.
pub fn sentences(html: &'static str, revealed: Option<usize>) -> Html {
    let class = classes!("prose", "sentences", revealed.map(|revealed| format!("sentences--{revealed}")));
    html! { <div {class}>{ crate::ui::browser::prose::fragment(html.into()) }</div> }
}

fn step_card(strings: &Strings, props: &Props, step: &StoryView) -> Html {
    let (title, html) = props.prose.get(&format!("story.{}", step.id)).unwrap_or_default();
    let revealed = match props.showing {
        Showing::Coming(_, revealed) => Some(revealed),
        _ => None,
    };
    let unreached_note = match step.skipped {
        true => strings.actions().story_skipped,
        false => strings.actions().story_waiting,
    };
    let hidden = props.asked.is_some() || props.showing == Showing::HeldBack;
    html! {
        <article class="story__step" key={step.id} data-story={step.id} {hidden}>
            <h2>{ title }</h2>
            { sentences(html, revealed) }
            if props.offers_replay_without {
                <button type="button" class="btn story__without" onclick={props.on.reform(|_| Command::ReplayWithout)}>
                    { icon(Sign::Restart) }{ props.prose.title(&format!("without.{}", step.id)) }
                </button>
            }
            if step.reached.is_some() {
                { prompt(strings, props, step) }
            } else if revealed.is_none() {
                <p class="story__standing quiet">{ unreached_note }</p>
            }
        </article>
    }
}

/// A prompt that asks the reader to explain something before continuing.
fn prompt(strings: &Strings, props: &Props, step: &StoryView) -> Html {
    let Some((title, html)) = props.prose.get(&format!("prompt.{}", step.id)) else {
        return Html::default();
    };
    html! {
        <aside class="prompt">
            <p class="predict__kicker">{ strings.actions().prompt_title }</p>
            <h3>{ title }</h3>
            { question(strings.actions().prompt_answer, html, false) }
        </aside>
    }
}

/// The buttons *Back* and *Continue*. The second changes its label and command with the state of playback.
fn navigation_buttons(lang: Lang, props: &Props, is_introduction: bool) -> Html {
    let strings = Strings::of(lang);
    // `Stuck(true)`: a repair would unblock the story. `Asks(true)`: the reader was already taken to the question.
    let (name, sign, command) = match (props.way, props.showing) {
        (_, Showing::Without(_)) => (RETURN.get(lang), Sign::Onward, Command::Continue),
        (Way::Driven(_), _) => (strings.pause, Sign::Pause, Command::Pause),
        (Way::Stuck(true), _) => (strings.story_repair, Sign::Onward, Command::RepairAndContinue),
        (Way::Stuck(false), _) => (strings.story_again, Sign::Restart, Command::Restart),
        (Way::Asks(false), _) => (strings.story_question, Sign::Onward, Command::Continue),
        (Way::Asks(true), _) => (SKIP.get(lang), Sign::Onward, Command::Continue),
        _ if is_introduction => (strings.story_begin, Sign::Onward, Command::Continue),
        _ => (strings.story_continue, Sign::Onward, Command::Continue),
    };
    // At the summary, links to what comes next replace *Continue*.
    let next = CARDS_SLOT.get().filter(|_| props.showing == Showing::Summary && !matches!(props.way, Way::Driven(_)));
    let reached = props.story.iter().filter(|step| step.reached.is_some()).count();
    let is_first = reached < 2 && props.showing == Showing::Latest && props.asked.is_none();
    html! {
        <div class="story__drive">
            if !is_introduction {
                <button type="button" class="btn btn--icon story__back" aria-label={strings.story_back} title={strings.story_back}
                    aria-disabled={is_first.then_some("true")} onclick={props.on.reform(|_: MouseEvent| Command::Back)}>
                    { icon(Sign::Backward) }
                </button>
            }
            if let Some(cards) = next {
                { (cards.next)(lang, props) }
            } else {
                // While a question is shown, its options are the thing to press.
                <button type="button" class={classes!("btn", "story__onward", props.asked.is_none().then_some("btn--primary"))}
                    title={strings.story_key} onclick={props.on.reform(move |_: MouseEvent| command.clone())}>
                    { name }{ icon(sign) }
                </button>
            }
        </div>
    }
}

/// Why time runs fast, or why the story cannot go on.
fn status_line(strings: &Strings, props: &Props) -> &'static str {
    match props.way {
        Way::Driven(Haste::Slow) if props.showing != Showing::HeldBack => "",
        Way::Driven(haste) => pace_note(strings, haste),
        Way::Stuck(true) => strings.actions().story_broken,
        Way::Stuck(false) => strings.actions().story_stuck,
        _ => "",
    }
}

fn pace_note(strings: &Strings, haste: Haste) -> &'static str {
    match haste {
        Haste::Slow => strings.actions().story_slow,
        Haste::Quiet => strings.actions().story_quiet,
        Haste::Numbers => strings.actions().story_numbers,
    }
}
