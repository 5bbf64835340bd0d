//! A finished run that another page shows with the account of one request: the stage with its tools, and the sentences.

use super::hosted::{Host, Hosting};
use super::view_data::keep;
use super::{LessonPage, Msg};
use crate::i18n::{Lang, Text};
use crate::session::Status;
use crate::sim::{Micros, NodeId, digest_hex};
use crate::ui::browser::chunks::Chunk;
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
pub(in crate::ui) struct Told {
    /// How many steps are behind once it has happened.
    pub step: u32,
    pub at: Micros,
    pub node: NodeId,
    pub words: Text,
}

/// Draws the whole run, given the present time and the way to seek.
pub(in crate::ui) type Overview = Callback<(Lang, Micros, Callback<Micros>), Html>;

/// What there is to say of a run, which stands at its end.
pub(in crate::ui) struct Script {
    pub heading: Text,
    /// The step from which it is played.
    pub start: u32,
    pub sentences: Vec<Told>,
    /// How to read the stage.
    pub legend: Text,
    /// It takes the place of the strip.
    pub overview: Option<Overview>,
}

struct Watching {
    script: Script,
    /// The step and the time of the run's end, once the page has begun.
    end: Cell<Option<(u32, Micros)>>,
    /// Whether play stops at the last sentence.
    stops: Cell<bool>,
}

impl Host {
    pub(in crate::ui) fn watching(script: Script) -> Self {
        Self(Rc::new(Watching { script, end: Cell::new(None), stops: Cell::new(false) }))
    }
}

/// Whether the run is still the one that the account is of.
fn is_original(page: &LessonPage) -> bool {
    page.data.branches.first().is_some_and(|branch| branch.current)
}

impl Watching {
    fn begin(&self, page: &mut LessonPage, ctx: &Context<LessonPage>) {
        page.refresh();
        self.end.set(page.data.status.as_ref().map(|status| (status.step, status.now)));
        page.modes.watch();
        page.panes.inside = false;
        (page.story_state.questions, page.story_state.stops) = (false, false);
        page.set_stops();
        self.play_from_start(page, ctx);
    }

    fn play_from_start(&self, page: &mut LessonPage, ctx: &Context<LessonPage>) {
        page.handle(ctx, Msg::Act(Act::Branch(0)));
        page.handle(ctx, Msg::Act(Act::Seek(self.script.start)));
        self.stops.set(true);
        if !page.playback.still {
            page.play();
        }
    }

    /// A request can wait for seconds, which at reading speed would be half a minute.
    fn hurry(&self, page: &LessonPage) -> Option<()> {
        let mut run = page.run.as_ref().filter(|_| page.playback.is_reading && page.is_playing())?.borrow_mut();
        let (now, sentences) = (run.status().now, &self.script.sentences);
        let is_far = |told: &Told| told.at + NEAR < now || now + NEAR < told.at;
        while sentences.iter().all(is_far) && run.shortest_way().is_none() && run.status().next_at? < now + HURRY {
            run.step().then_some(())?;
        }
        Some(())
    }

    fn pin(&self, page: &mut LessonPage) {
        let step = page.data.status.as_ref().map_or(0, |status| status.step);
        let past = self.script.sentences.iter().take_while(|told| told.step <= step);
        let marks = Marks { pins: past.map(|told| Some(told.node)).collect(), ..(*page.free.marks).clone() };
        keep(&mut page.free.marks, marks);
    }

    fn account(&self, page: &LessonPage, status: &Status) -> Html {
        let (lang, sentences) = (page.lang(), &self.script.sentences);
        let latest = sentences.iter().rposition(|told| told.step <= status.step);
        let sentence = |(place, told): (usize, &Told)| {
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
                <h2>{ self.script.heading.get(lang).to_owned() }</h2>
                <ol data-role="account">{ for sentences.iter().enumerate().map(sentence) }</ol>
                <p class="quiet">{ self.script.legend.get(lang).to_owned() }</p>
            </>
        }
    }

    fn buttons(&self, page: &LessonPage) -> Html {
        let (lang, act, end) = (page.lang(), &page.links.act, self.end.get().unwrap_or_default().1);
        let to_end = {
            let act = act.clone();
            move |_| [Act::Branch(0), Act::SeekTime(end)].into_iter().for_each(|one| act.emit(one))
        };
        html! {
            <div class="watching__buttons">
                <button type="button" class="btn" data-role="watch-again" onclick={act.reform(|_| Act::Replay)}>
                    { icon(Sign::Restart) }{ lang.pick("Watch again", "再看一遍") }
                </button>
                <button type="button" class="btn" data-role="to-verdict" onclick={to_end}>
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
        if self.end.get().is_none() {
            self.begin(page, ctx);
        }
        let is_told = self.stops.get() && is_original(page);
        let mut has_changed = match msg {
            Msg::Act(Act::Presenter | Act::Quiz | Act::Continue | Act::StoryBack) => return false,
            Msg::Act(Act::Replay) => {
                self.play_from_start(page, ctx);
                true
            }
            Msg::Frame(_) if is_told => {
                self.hurry(page);
                page.handle(ctx, msg)
            }
            _ => page.handle(ctx, msg),
        };
        let last = self.script.sentences.last().map_or(u32::MAX, |told| told.step);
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
        has_changed
    }

    fn view(&self, page: &LessonPage, ctx: &Context<LessonPage>) -> Html {
        let (Some((_, end)), Some(status)) = (self.end.get(), &page.data.status) else {
            ctx.link().send_message(Msg::Here);
            return Html::default();
        };
        let (links, strings, is_original) = (&page.links, page.prefs.strings(), is_original(page));
        let overview = self.script.overview.as_ref().filter(|_| is_original && status.now <= end);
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
