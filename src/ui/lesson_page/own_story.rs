//! Presents a teacher's own story on the lesson page. Part of the chunk `story`.

use super::hosted::{Host, Hosting};
use super::presenter::{STYLE, lectern_button};
use super::remote::Remote;
use super::slides::slide;
use super::{Ask, LessonPage, Msg};
use crate::i18n::Lang;
use crate::session::Session;
use crate::sim::digest_hex;
use crate::strings::StoryStrings;
use crate::ui::browser::awake::{Awake, toggle_full_screen};
use crate::ui::browser::chunks;
use crate::ui::browser::sheet::Sheet;
use crate::ui::model::act::Act;
use crate::ui::model::modes::Modes;
use crate::ui::model::my_story::{Moment, Phase, Position, Story, leads_to};
use crate::ui::model::run::cell;
use crate::ui::widgets::icons::{Sign, icon};
use crate::ui::widgets::notices::notices;
use kit::session::Playable;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// The way from one moment to the next takes at most so many seconds.
const PLAYING_S: u64 = 8;

/// A story that is ready to be presented.
pub(in crate::ui) struct Presentation {
    pub story: Story,
    /// The run of each moment. The stage gets a copy, so an act of the presenter changes no moment.
    pub runs: Vec<Box<dyn Session>>,
    pub position: Cell<Position>,
    /// Whether its author presents it from the editor.
    pub is_own: bool,
    /// Where its button for leaving leads.
    pub exit: String,
    /// Makes it the reader's own story, unless it is that already.
    pub on_copy: Option<Callback<MouseEvent>>,
    /// Told the number of each position.
    pub on_turn: Callback<usize>,
}

impl From<Presentation> for Host {
    fn from(presentation: Presentation) -> Self {
        Self(Rc::new(presentation))
    }
}

impl Presentation {
    fn place(&self) -> usize {
        self.position.get().number(&self.story).clamp(1, self.runs.len()) - 1
    }

    /// Whether the stage has the very moment that the words are about.
    fn is_at_moment(&self, page: &LessonPage) -> bool {
        let moment = self.runs[self.place()].status();
        !page.is_free() && page.data.status.as_ref().is_some_and(|it| (it.step, it.now) == (moment.step, moment.now))
    }

    fn show(&self, position: Position, page: &mut LessonPage, ctx: &Context<LessonPage>) -> Option<()> {
        let before = self.place();
        self.position.set(position);
        self.on_turn.emit(position.number(&self.story));
        let place = self.place();
        let (moment, mut run) = (&self.story.moments[place], self.runs[place].fork()?);
        let (from, end) = (self.runs[before].status(), run.status());
        let plays = place == before + 1 && leads_to(&*self.runs[before], &*run);
        page.playback.usual_milli = run.speed_milli();
        page.playback.choose(None);
        if plays {
            run.seek(from.step);
            run.advance(from.now, 0);
        }
        page.modes = Modes::of_sharer(chunks::opening(run.about().id), cell(run));
        page.take_up();
        page.leave_drive();
        page.set_stops();
        page.news.notices.clear();
        page.panes.tray = false;
        // A note takes the place of the lesson's card, and so of its numbers.
        page.source.said = (!moment.has_numbers).then(|| moment.title.clone().into());
        page.fetch_words(ctx);
        if plays {
            let least = ((end.now - from.now).0 / PLAYING_S / 1_000) as u32;
            page.playback.speed_milli = page.playback.usual_milli.max(least);
            page.playback.until = Some((end.step, end.now));
            page.play();
        }
        page.refresh();
        Some(())
    }

    /// The stage keeps a number only where the caption has a line for it.
    fn limit_numbers(&self, page: &mut LessonPage) {
        let lines = match self.position.get() {
            Position::Moment(place, Phase::Text) if self.is_at_moment(page) => {
                self.story.moments[place].text.lines().count()
            }
            _ => 0,
        };
        if page.data.staging.card.as_ref().is_some_and(|card| card.told() > lines)
            && let Some(card) = &mut Rc::make_mut(&mut page.data.staging).card
        {
            card.pins.insert(lines, None);
        }
    }

    fn caption(&self, page: &LessonPage) -> Html {
        let Position::Moment(place, phase) = self.position.get() else { return Html::default() };
        let Moment { title, text, question, answer, reason, .. } = &self.story.moments[place];
        let lines = |tag: &'static str| text.lines().map(move |line| html! { <@{tag}>{ line }</@> });
        let (heading, body) = match phase {
            _ if page.is_free() => return page.play_caption(),
            Phase::Text if !self.is_at_moment(page) => (title, Html::default()),
            Phase::Text if page.data.staged.is_some() => (title, html! { <ol>{ for lines("li") }</ol> }),
            Phase::Text => (title, lines("p").collect()),
            Phase::Question => (question, Html::default()),
            Phase::Answer => {
                (question, html! { <><p><strong class="my-story__answer">{ answer }</strong></p><p>{ reason }</p></> })
            }
        };
        html! { <><strong>{ heading }</strong><div class="prose sentences">{ body }</div></> }
    }

    fn slide(&self, page: &LessonPage) -> Option<Html> {
        let (lang, act) = (page.lang(), &page.links.act);
        let (strings, common) = (StoryStrings::of(lang), page.prefs.strings());
        match self.position.get() {
            Position::Moment(..) => None,
            Position::Opening => {
                let content = html! { if !self.is_own { <p class="quiet">{ strings.by_sharer }</p> } };
                Some(slide(
                    &self.lessons(lang),
                    self.story.name(),
                    content,
                    (common.story_continue, act.reform(|_| Act::Continue)),
                ))
            }
            Position::Closing => {
                let titles = self.story.moments.iter().map(|it| html! { <li>{ &it.title }</li> });
                let content = html! { <div class="prose"><ol class="hall__topics">{ for titles }</ol></div> };
                Some(slide(strings.end, self.story.name(), content, (common.story_again, act.reform(|_| Act::Rerun))))
            }
        }
    }

    fn lessons(&self, lang: Lang) -> String {
        let titles = self.story.lessons().into_iter().filter_map(|id| Some(chunks::opening(id)?.about.title.get(lang)));
        Vec::from_iter(titles).join(" · ")
    }

    fn lectern(&self, page: &LessonPage) -> Html {
        let (strings, common, position) = (StoryStrings::of(page.lang()), page.prefs.strings(), self.position.get());
        let button = |words, key, role, act, sign| lectern_button((words, key), role, sign, &page.links.act, act);
        let leave = common.more().presenter_end;
        let onward = match position {
            Position::Moment(_, Phase::Question) => common.more().quiz_answer,
            _ => common.story_continue,
        };
        html! {
            <div class="hall__lectern" role="group" aria-label={common.presenter}>
                if let Position::Moment(place, _) = position {
                    <span class="hall__counter" data-role="counter"><span>{ self.runs[place].about().title.get(page.lang()) }{ " · " }</span>{ place + 1 }{ "/" }{ self.runs.len() }</span>
                } else if let Some(on_copy) = &self.on_copy {
                    <button type="button" class="btn" onclick={on_copy}>{ strings.copy }</button>
                }
                { button(common.story_back, "Page Up", "back", Act::StoryBack, Sign::Backward) }
                <button type="button" class="btn btn--primary" data-role="onward" aria-disabled={(position == Position::Closing).to_string()}
                    onclick={page.links.act.reform(|_| Act::Continue)}>{ onward }</button>
                { button(common.inspector_open, "I", "look", Act::Inside, Sign::Inside) }
                { button(strings.full_screen, "P", "full-screen", Act::Presenter, Sign::Presenter) }
                <a class="btn btn--icon" href={self.exit.clone()} title={leave} aria-label={leave}>{ icon(Sign::Close) }</a>
            </div>
        }
    }
}

impl Hosting for Presentation {
    fn update(&self, page: &mut LessonPage, ctx: &Context<LessonPage>, msg: Msg) -> bool {
        let here = self.position.get();
        if !page.panes.presenter {
            (page.story_state.questions, page.story_state.stops) = (false, false);
            page.present(true);
            self.show(here, page, ctx);
        }
        let next = match msg {
            Msg::Act(Act::Continue | Act::Onward) if self.is_at_moment(page) => here.next(&self.story),
            // This ends an animation, and comes back from the presenter's own acts.
            Msg::Act(Act::Continue) | Msg::Ask(Ask::Tab(_)) => here,
            Msg::Act(Act::StoryBack) if page.is_free() => here,
            Msg::Act(Act::StoryBack) => here.previous(&self.story),
            Msg::Act(Act::Rerun) => Position::Opening,
            Msg::Act(Act::Presenter) => {
                toggle_full_screen();
                return false;
            }
            Msg::Act(Act::Quiz) => return false,
            Msg::Act(Act::Onward) => return self.update(page, ctx, Msg::Act(Act::TogglePlay)),
            _ => {
                let has_changed = page.handle(ctx, msg);
                self.limit_numbers(page);
                return has_changed;
            }
        };
        self.show(next, page, ctx);
        self.limit_numbers(page);
        true
    }

    fn view(&self, page: &LessonPage, ctx: &Context<LessonPage>) -> Html {
        let (true, Some(status)) = (page.panes.presenter, &page.data.status) else {
            ctx.link().send_message(Msg::Here);
            return Html::default();
        };
        let strings = page.prefs.strings();
        html! {
            <>
                <h1 class="unseen">{ self.story.name() }</h1>
                if page.panes.inside { <div class="lesson__over">{ page.inspector(ctx, status) }</div> }
                <section class="lesson__stage" data-has-card={page.data.staged.map(|_| "")} aria-label={strings.stage_name} data-role="run" data-step={status.step.to_string()}
                    data-now-us={status.now.0.to_string()} data-digest={page.data.digest.map(digest_hex)} data-playing={page.is_playing().to_string()}>
                    { page.tool_bar() }
                    // A stage keeps its layout, which another lesson cannot use.
                    <>{ for [html! { <key={self.runs[self.place()].about().id}>{ page.stage() }</> }] }</>
                    { page.main_picture() }
                </section>
                { page.strip(ctx, status) }
                { page.dock(ctx, status) }
                { page.broken_on_purpose() }
                <div class="hall__caption" aria-live="polite">{ self.caption(page) }</div>
                <div class="hall__slides" aria-live="polite">{ self.slide(page) }</div>
                { self.lectern(page) }
                { page.overlay(ctx) }
                { notices(strings, &page.news.notices, &page.links.dismiss) }
                <Sheet css={STYLE} />
                <Remote on={&page.links.act} />
                <Awake full_screen={self.is_own} />
            </>
        }
    }
}
