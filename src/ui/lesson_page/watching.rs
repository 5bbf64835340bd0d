//! A finished run that another page shows with the account of one request: the stage with its tools, and the sentences.

use super::hosted::{Host, Hosting};
use super::view_data::keep;
use super::{LessonPage, Msg};
use crate::i18n::{Lang, Text};
use crate::scene::Lamp;
use crate::session::script::Script;
use crate::session::{Advance, Session, Status};
use crate::sim::{Micros, NodeId, digest_hex};
use crate::ui::browser::chunks::Chunk;
use crate::ui::browser::focus::{bring, find};
use crate::ui::model::act::Act;

use crate::ui::widgets::icons::{Sign, icon};
use crate::ui::widgets::notices::notices;
use kit::board::Marks;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// Further than this from a sentence, the run hurries while no message has words.
const NEAR: Micros = Micros::from_ms(250);
/// The virtual time that such a frame adds.
const HURRY: Micros = Micros::from_ms(25);

/// One sentence of an account.
pub(in crate::ui) struct Comment {
    /// How many steps are behind once it has happened.
    pub step: u32,
    pub at: Micros,
    pub node: NodeId,
    pub words: Text,
}

/// Draws the whole run, given the present time and the way to seek.
pub(in crate::ui) type Overview = Callback<(Lang, Micros, Callback<Micros>), Html>;

/// What there is to say of a run, which stands at its end.
pub(in crate::ui) struct Commentary {
    pub heading: Text,
    /// The step from which it is played.
    pub start: u32,
    pub sentences: Vec<Comment>,
    /// How to read the stage.
    pub legend: Text,
    /// It takes the place of the strip.
    pub overview: Option<Overview>,
    /// The verdicts that take the place of the lesson's lamps. They are not known before the last sentence.
    pub lamps: Option<Callback<Lang, Vec<Lamp>>>,
    /// Told whenever that changes.
    pub on_standing: Callback<Standing>,
}

/// Whose run is on the stage.
#[derive(Clone, Copy, PartialEq)]
pub(in crate::ui) enum Standing {
    /// The one that the commentary is of.
    Original,
    /// It has acts of the reader.
    Own,
    /// The same, at rest at this step, and no earlier than the original's end. So it can be judged.
    OwnEnded(u32),
}

struct Watching {
    commentary: Commentary,
    /// The acts of the original run, and the time of its end.
    script: Script,
    end: Micros,
    has_begun: Cell<bool>,
    standing: Cell<Standing>,
    /// How many sentences have happened.
    told: Cell<usize>,
    /// Whether play stops at the last sentence.
    stops: Cell<bool>,
}

impl Host {
    pub(in crate::ui) fn watching(commentary: Commentary, run: &dyn Session) -> Self {
        Self(Rc::new(Watching {
            commentary,
            script: run.script(),
            end: run.status().now,
            has_begun: Cell::new(false),
            standing: Cell::new(Standing::Original),
            told: Cell::new(0),
            stops: Cell::new(false),
        }))
    }
}

/// Whether the run is still the one that the account is of.
fn is_original(page: &LessonPage) -> bool {
    page.data.branches.first().is_some_and(|branch| branch.current)
}

impl Watching {
    fn begin(&self, page: &mut LessonPage, ctx: &Context<LessonPage>) {
        page.refresh();
        page.modes.watch();
        page.panes.inside = false;
        (page.story_state.questions, page.story_state.stops) = (false, false);
        page.set_stops();
        self.play_from_start(page, ctx);
    }

    fn play_from_start(&self, page: &mut LessonPage, ctx: &Context<LessonPage>) {
        page.handle(ctx, Msg::Act(Act::Branch(0)));
        page.handle(ctx, Msg::Act(Act::Seek(self.commentary.start)));
        self.stops.set(true);
        if !page.playback.still {
            page.play();
        }
    }

    fn is_early(&self, page: &LessonPage) -> bool {
        page.run.as_ref().is_some_and(|run| run.borrow().status().now < self.end)
    }

    fn standing(&self, page: &LessonPage) -> Option<Standing> {
        let run = page.run.as_ref()?.borrow();
        Some(if self.script.0.starts_with(&run.script().0) {
            Standing::Original
        } else if self.is_early(page) || page.is_playing() {
            Standing::Own
        } else {
            Standing::OwnEnded(run.status().step)
        })
    }

    /// The reader's own run is played to the time at which the original was judged.
    fn go_to_verdict(&self, page: &mut LessonPage, ctx: &Context<LessonPage>) -> bool {
        let Some(run) = page.run.clone().filter(|_| self.standing.get() != Standing::Original) else {
            page.handle(ctx, Msg::Act(Act::Branch(0)));
            return page.handle(ctx, Msg::Act(Act::SeekTime(self.end)));
        };
        if run.borrow_mut().advance(self.end, u32::MAX) == Advance::Limit {
            page.tell_end(Advance::Limit);
        }
        let now = run.borrow().status().now;
        page.handle(ctx, Msg::Act(Act::SeekTime(now)))
    }

    /// A request can wait for seconds, which at reading speed would be half a minute.
    fn hurry(&self, page: &LessonPage) -> Option<()> {
        let mut run = page.run.as_ref().filter(|_| page.playback.is_reading && page.is_playing())?.borrow_mut();
        let (now, sentences) = (run.status().now, &self.commentary.sentences);
        let is_far = |told: &Comment| told.at + NEAR < now || now + NEAR < told.at;
        while sentences.iter().all(is_far) && run.shortest_way().is_none() && run.status().next_at? < now + HURRY {
            run.step().then_some(())?;
        }
        Some(())
    }

    fn pin(&self, page: &mut LessonPage) {
        let step = page.data.status.as_ref().map_or(0, |status| status.step);
        let past = self.commentary.sentences.iter().take_while(|told| told.step <= step);
        let marks = Marks { pins: past.map(|told| Some(told.node)).collect(), ..(*page.free.marks).clone() };
        let told = marks.pins.len();
        if self.told.replace(told) != told {
            find(&format!("[data-role=account] > :nth-child({})", told.max(1))).as_ref().map(bring);
        }
        keep(&mut page.free.marks, marks);
    }

    fn set_lamps(&self, page: &mut LessonPage, last: u32) {
        let Some(mut lamps) = self.commentary.lamps.as_ref().map(|lamps| lamps.emit(page.lang())) else { return };
        if self.standing(page) != Some(Standing::Original) {
            return;
        }
        if page.data.status.as_ref().is_none_or(|status| status.step < last) {
            lamps.iter_mut().for_each(|lamp| lamp.is_lit = None);
        }
        if page.data.staging.lamps != lamps {
            Rc::make_mut(&mut page.data.staging).lamps = lamps;
        }
    }

    fn account(&self, page: &LessonPage, status: &Status) -> Html {
        let (lang, sentences) = (page.lang(), &self.commentary.sentences);
        let latest = sentences.iter().rposition(|told| told.step <= status.step);
        let sentence = |(place, told): (usize, &Comment)| {
            let (step, class) = (told.step, classes!("told", (Some(place) > latest).then_some("told--ahead")));
            html! {
                <li>
                    <button type="button" {class} aria-current={(Some(place) == latest).then_some("step")}
                        onclick={page.links.act.reform(move |_| Act::Seek(step))}>
                        <b>{ place + 1 }</b>
                        <span>{ told.words.get(lang).to_owned() }{ " " }<small>{ told.at.to_string() }</small></span>
                    </button>
                </li>
            }
        };
        html! {
            <>
                <h2>{ self.commentary.heading.get(lang).to_owned() }</h2>
                <ol data-role="account">{ for sentences.iter().enumerate().map(sentence) }</ol>
                <p class="quiet">{ self.commentary.legend.get(lang).to_owned() }</p>
            </>
        }
    }

    fn buttons(&self, page: &LessonPage) -> Html {
        let lang = page.lang();
        let act = &page.links.act;
        html! {
            <div class="watching__buttons">
                <button type="button" class="btn" data-role="watch-again" onclick={act.reform(|_| Act::Replay)}>
                    { icon(Sign::Restart) }{ lang.pick("Watch again", "再看一遍") }
                </button>
                <button type="button" class="btn" data-role="to-verdict" onclick={act.reform(|_| Act::SeekTime(Micros::END))}>
                    { icon(Sign::Next) }{ lang.pick("To the verdict", "跳到结局") }
                </button>
                <button type="button" class="btn btn--icon" aria-label={page.prefs.strings().share}
                    title={page.prefs.strings().share} onclick={act.reform(|_| Act::Share)}>{ icon(Sign::Share) }</button>
            </div>
        }
    }
}

impl Hosting for Watching {
    fn update(&self, page: &mut LessonPage, ctx: &Context<LessonPage>, msg: Msg) -> bool {
        if !self.has_begun.replace(true) {
            self.begin(page, ctx);
        }
        let was_early = self.is_early(page);
        let is_told = self.stops.get() && is_original(page);
        let mut has_changed = match msg {
            Msg::Act(Act::Presenter | Act::Quiz | Act::Continue | Act::StoryBack) => return false,
            Msg::Act(Act::Replay) => {
                self.play_from_start(page, ctx);
                true
            }
            Msg::Act(Act::SeekTime(Micros::END)) => self.go_to_verdict(page, ctx),
            Msg::Frame(_) if is_told => {
                self.hurry(page);
                page.handle(ctx, msg)
            }
            _ => page.handle(ctx, msg),
        };
        let last = self.commentary.sentences.last().map_or(u32::MAX, |told| told.step);
        if self.stops.get()
            && is_original(page)
            && page.run.as_ref().is_some_and(|run| run.borrow().status().step >= last)
        {
            self.stops.set(false);
            has_changed |= page.is_playing() && page.handle(ctx, Msg::Act(Act::Seek(last)));
        }
        if is_original(page) && page.free.report.is_none() {
            self.pin(page);
        }
        if was_early && !self.is_early(page) && page.is_playing() {
            has_changed |= page.handle(ctx, Msg::Act(Act::SeekTime(self.end)));
        }
        let standing = self.standing(page).unwrap_or(Standing::Original);
        self.set_lamps(page, last);
        if self.standing.replace(standing) != standing {
            self.commentary.on_standing.emit(standing);
        }
        has_changed
    }

    fn view(&self, page: &LessonPage, ctx: &Context<LessonPage>) -> Html {
        let (true, Some(status)) = (self.has_begun.get(), &page.data.status) else {
            ctx.link().send_message(Msg::Here);
            return Html::default();
        };
        let (links, strings, is_original) = (&page.links, page.prefs.strings(), is_original(page));
        let overview = self.commentary.overview.as_ref().filter(|_| is_original && status.now <= self.end);
        html! {
            <>
                <div class="watching__column" tabindex="-1">
                    if page.free.report.is_some() {
                        <div class="play">{ page.outcome() }{ page.caused() }{ page.undo_and_repair() }</div>
                    } else if is_original {
                        { self.account(page, status) }
                    }
                </div>
                { self.buttons(page) }
                if page.panes.inside { <div class="lesson__over">{ page.inspector(ctx, status) }</div> }
                <section class="lesson__stage" aria-label={strings.stage_name} data-role="run"
                    data-step={status.step.to_string()} data-now-us={status.now.0.to_string()}
                    data-digest={page.data.digest.map(digest_hex)} data-playing={page.is_playing().to_string()}
                    onpointerenter={|_| Chunk::Tools.ahead()}>
                    { page.tool_bar() }
                    { page.stage() }
                </section>
                if let Some(overview) = overview {
                    <div class="lesson__strip">{ overview.emit((page.lang(), status.now, links.act.reform(Act::SeekTime))) }</div>
                } else {
                    { page.strip(ctx, status) }
                }
                { page.dock(ctx, status) }
                { notices(strings, &page.news.notices, &links.dismiss) }
                { page.overlay(ctx) }
                { page.live_region() }
            </>
        }
    }
}
