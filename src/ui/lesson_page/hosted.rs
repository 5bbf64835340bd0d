//! A run on the workshop's page: the stage with its menus, the strip, the dock and the inspector, and no story.

use super::{LessonPage, Mode, Msg};
use crate::checks::Verdict;
use crate::i18n::Text;
use crate::session::{EventKind, EventRow, PropertyView, Status};
use crate::sim::{Micros, digest_hex};
use crate::ui::act::Act;
use crate::ui::chunks::Chunk;
use crate::ui::icons::{Sign, icon};
use crate::ui::live::Live;
use crate::ui::notices::notices;
use crate::ui::violation_card::Violation;
use std::cell::{Cell, OnceCell};
use std::rc::Rc;
use yew::prelude::*;

/// A recorded run is played in about so many seconds, unless the usual speed is quicker.
const PLAYING_S: u64 = 12;
/// How many of the latest notes are searched for what was printed.
const NOTES_SEARCHED: usize = 300;
const PRINTS_SHOWN: usize = 4;

/// A page that takes over what a lesson's page hears and shows. It is an object, so that lessons load none of its code.
pub trait Hosting {
    /// Stands in for the component's `update`.
    fn update(&self, page: &mut LessonPage, ctx: &Context<LessonPage>, msg: Msg) -> bool;
    /// Stands in for its `view`.
    fn view(&self, page: &LessonPage, ctx: &Context<LessonPage>) -> Html;
}

/// A [`Hosting`] as a property.
#[derive(Clone)]
pub struct Host(pub(super) Rc<dyn Hosting>);

impl PartialEq for Host {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// How a run begins.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(in crate::ui) enum Opening {
    Stands,
    Plays,
    /// It is played from its start to its present moment.
    Replays,
}

/// What the page round the run shows of the present moment.
#[derive(Clone, PartialEq, Default)]
pub(in crate::ui) struct Moment {
    /// The function that ran in the last step.
    pub handler: &'static str,
    pub prints: Vec<String>,
    /// The id of a violated property, and what happened.
    pub broken: Option<(&'static str, Text)>,
}

/// The id of the property that was violated first, and what happened.
pub(in crate::ui) fn first_broken(properties: &[PropertyView]) -> Option<(&'static str, Text)> {
    let violations = properties.iter().filter_map(|it| match &it.verdict {
        Verdict::Violated(mark, why) => Some((mark.step, it.id, why)),
        _ => None,
    });
    let (_, id, why) = violations.min_by_key(|it| it.0)?;
    Some((id, why.clone()))
}

struct Workshop {
    opening: Cell<Option<Opening>>,
    /// The violation at which the run stood when it was opened, with its step.
    ending: OnceCell<(u32, Violation)>,
    on_moment: Callback<Moment>,
}

impl Host {
    pub(in crate::ui) fn workshop(opening: Opening, on_moment: Callback<Moment>) -> Self {
        let opening = Cell::new(Some(opening));
        Self(Rc::new(Workshop {
            opening,
            ending: OnceCell::new(),
            on_moment,
        }))
    }
}

impl Hosting for Workshop {
    fn update(&self, page: &mut LessonPage, ctx: &Context<LessonPage>, msg: Msg) -> bool {
        let revision = page.shown.revision;
        if let Some(opening) = self.opening.take() {
            page.refresh();
            let step = page.shown.status.as_ref().map(|status| status.step);
            if let Some(ending) = step.zip(page.shown.violation.clone()) {
                self.ending.get_or_init(|| ending);
            }
            page.open_hosted(ctx, opening);
        }
        match msg {
            Msg::Act(Act::Presenter | Act::Quiz | Act::Continue | Act::StoryBack) => return false,
            Msg::Frame(_) => page.skip_silence(),
            _ => {}
        }
        let has_changed = page.handle(ctx, msg);
        if let Some((_, violation)) = self.ending.get() {
            // The strip has no room for every node.
            page.shown.actors = violation.guilty.clone();
        }
        if page.shown.revision != revision {
            self.on_moment.emit(page.moment());
        }
        has_changed
    }

    fn view(&self, page: &LessonPage, ctx: &Context<LessonPage>) -> Html {
        if self.opening.get().is_some() {
            ctx.link().send_message(Msg::Here);
            return Html::default();
        }
        let Some(status) = &page.shown.status else {
            return Html::default();
        };
        let (links, strings) = (&page.links, page.prefs.strings());
        html! {
            <>
                <section class="lesson__stage" aria-label={strings.stage_name} data-role="run"
                    data-step={status.step.to_string()} data-digest={page.shown.digest.map(digest_hex)}
                    data-playing={page.is_playing().to_string()} onpointerenter={|_| Chunk::Tools.ahead()}>
                    { page.stage() }
                </section>
                if page.panes.inside { { page.inspector(ctx, status) } } else { { page.strip(ctx, status) } }
                { page.hosted_dock(ctx, status, self.ending.get()) }
                { notices(strings, &page.news.notices, &links.dismiss) }
                if page.panes.open.is_some() { { page.of_tools(ctx, |tools| tools.overlay, &links.close) } }
                <Live key={page.lang().tag()} text={page.news.live.clone()} />
            </>
        }
    }
}

impl LessonPage {
    fn open_hosted(&mut self, ctx: &Context<Self>, opening: Opening) {
        (self.story_state.mode, self.panes.inside) = (Mode::Free, false);
        self.panes.coach &= opening == Opening::Plays;
        let Some(status) = self.shown.status.clone() else {
            return;
        };
        match opening {
            Opening::Plays if self.shown.violation.is_none() => self.play(),
            Opening::Replays if !self.playback.still && status.now > Micros::ZERO => {
                // Silence is skipped, so few steps take little time however far apart they are.
                let busy_ms = status.now.as_ms().min(u64::from(status.step) * 8);
                self.playback.speed_milli = self
                    .playback
                    .usual_milli
                    .max((busy_ms / PLAYING_S).min(1_000) as u32);
                self.source.brought_at = Some((status.step, status.now));
                self.replay(ctx);
            }
            _ => {}
        }
    }

    /// While nothing is on its way, time closes in on the next event.
    fn skip_silence(&mut self) {
        let Some(run) = self
            .run
            .as_ref()
            .filter(|_| self.is_playing() && self.story_state.drive.is_none())
        else {
            return;
        };
        let mut run = run.borrow_mut();
        let status = run.status();
        if let (None, Some(next_at)) = (run.shortest_way(), status.next_at) {
            let end = self
                .playback
                .until
                .map_or(next_at, |(_, at)| at.min(next_at));
            run.advance(status.now + Micros(end.since(status.now).0 / 16), 1);
        }
    }

    fn moment(&self) -> Moment {
        let Some(run) = &self.run else {
            return Moment::default();
        };
        let (run, lang) = (run.borrow(), self.lang());
        let notes = run.events(None, NOTES_SEARCHED, None, &[EventKind::Note], lang);
        let print = |row: EventRow| {
            let (node, text) = row.words.split_once(workshop::PRINTED)?;
            Some(format!("{}  {node}{text}", row.at))
        };
        let mut prints: Vec<_> = notes
            .into_iter()
            .filter_map(print)
            .take(PRINTS_SHOWN)
            .collect();
        prints.reverse();
        Moment {
            handler: run.handler(lang).map_or("", |handler| handler.function),
            prints,
            broken: first_broken(&self.shown.properties),
        }
    }

    fn hosted_dock(
        &self,
        ctx: &Context<Self>,
        status: &Status,
        ending: Option<&(u32, Violation)>,
    ) -> Html {
        let (strings, act) = (self.prefs.strings(), &self.links.act);
        let here = self
            .shown
            .violation
            .as_ref()
            .map(|violation| (status.step, violation.record));
        let ahead = ending.filter(|_| self.shown.branches.len() == 1);
        let why = here
            .or(ahead.map(|(step, violation)| (*step, violation.record)))
            .map(|(step, record)| {
                let act = act.clone();
                move |_: MouseEvent| {
                    [Act::Seek(step), Act::Why(record)]
                        .into_iter()
                        .for_each(|it| act.emit(it))
                }
            });
        html! {
            <>
                <div class="workshop__dock">{ self.dock(ctx, status) }</div>
                <div class="workshop__acts">
                    if let Some(onclick) = why {
                        <button type="button" class="btn" data-role="why" {onclick}>
                            { strings.actions().why }
                        </button>
                    }
                    <button type="button" class="btn btn--quiet btn--icon" data-role="share" aria-label={strings.share} title={strings.share}
                        onclick={act.reform(|_| Act::Share)}>{ icon(Sign::Share) }</button>
                </div>
            </>
        }
    }
}
