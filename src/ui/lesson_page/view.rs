//! How the page is composed.

use super::actions_chunk::ACTIONS_SLOT;
use super::add_moment::ADDING_SLOT;
use super::controls::panels_coming;
use super::hover::{thing_of, word_of};
use super::inside::INSIDE_SLOT;
use super::overlay::TOOLS_SLOT;
use super::{Ask, LessonPage, Mode, Msg, Open, Tools, Words};
use crate::i18n::fill;
use crate::session::{LinkError, Status};
use crate::sim::digest_hex;
use crate::strings::Strings;
use crate::strings::values::link_error;
use crate::ui::browser::chunks::{Chunk, Coming, STORY_CHUNK, over};
use crate::ui::browser::deferred::Deferred;
use crate::ui::browser::focus::is_on_page;
use crate::ui::column::StoryColumn;
use crate::ui::column::setup::Specs;
use crate::ui::column::story::Showing;
use crate::ui::column::tracks::running_track;
use crate::ui::model::act::{Act, Thing};
use crate::ui::model::free_play_act::PlayAct;
use crate::ui::model::modes::{PLAY_TAB, READING_TAB, STORY_TAB, TASKS_TAB};
use crate::ui::model::route::LessonRoute;
use crate::ui::model::run::RunCell;
use crate::ui::model::stage_tool::StageTool;
use crate::ui::site::shell::Shell;
use crate::ui::stage::Stage;
use crate::ui::stage::violation_card::{solved_card, violation_card};
use crate::ui::widgets::icons::{Sign, icon};
use crate::ui::widgets::live_region::Live;
use crate::ui::widgets::notices::notices;
use std::rc::Rc;
use yew::prelude::*;

impl LessonPage {
    pub(super) fn page(&self, ctx: &Context<Self>) -> Html {
        let embed = ctx.props().route.embed;
        let other = ACTIONS_SLOT.get().and_then(|actions| (actions.other_page)(self, ctx));
        let content = other.unwrap_or_else(|| self.lesson(ctx));
        if embed {
            return html! { <main class="lesson lesson--embed">{ content }</main> };
        }
        let title = self.run.as_ref().map(|run| {
            let about = run.borrow().about();
            AttrValue::from(about.title.get(self.lang()).to_owned())
        });
        let track = self.run.as_ref().and_then(|run| running_track(&**run.borrow()));
        let subtitle = track.map(|track| AttrValue::Static(track.title.get(self.lang())));
        let picker = self.unfolded(ctx, |actions| actions.picker);
        let more = self.run.as_ref().map(|_| self.unfolded(ctx, |actions| actions.more));
        let share = self.run.as_ref().map(|_| self.links.share.clone());
        let class = classes!(
            "lesson",
            self.panes.story.then_some("lesson--story"),
            self.is_free().then_some("lesson--free"),
            (self.modes.tab() == READING_TAB).then_some("lesson--reading"),
            (self.modes.shown().mode == Mode::Alive).then_some("lesson--alive")
        );
        html! {
            <Shell {class} {title} {subtitle} {picker} {more} warning={self.variant().map(|_| AttrValue::Static(self.prefs.strings().broken))} course={ctx.props().route.course.clone().map(AttrValue::from)}
                on_share={share} presenter={self.panes.presenter}
                on_presenter={&self.links.presenter}>
                { content }
            </Shell>
        }
    }

    /// What stands in the lesson's place: why its link cannot be opened, or a frame for another site.
    pub(super) fn other_page(&self, ctx: &Context<Self>) -> Option<Html> {
        let page = match &self.source.failed {
            // The message for someone sharing an overlong run would not help the person opening it.
            Some(LinkError::TooLong) => self.failure(ctx, self.prefs.strings().actions().link_longer),
            Some(error) => self.failure(ctx, &link_error(self.prefs.strings(), error)),
            None if ctx.props().route.embed => self.of_tools(ctx, |tools| tools.frame, &self.links.close),
            None => return None,
        };
        Some(page)
    }

    /// The error page for a link that cannot be opened: the problem, and a link to the start of the lesson.
    fn failure(&self, ctx: &Context<Self>, words: &str) -> Html {
        let strings = self.prefs.strings();
        let start = LessonRoute::start(&ctx.props().route.id).hash();
        html! {
            <div class="page" role="alert">
                <h1 class="unseen">{ strings.site_name }</h1>
                <p class="notice notice--bad">{ words }</p>
                <p><a class="btn btn--primary" href={start}>{ strings.actions().open_start }</a></p>
            </div>
        }
    }

    fn lesson(&self, ctx: &Context<Self>) -> Html {
        let Some(status) = self.data.status.clone() else {
            return Html::default();
        };
        let (shown, strings) = (&self.data, self.prefs.strings());
        html! {
            <>
                { self.story(ctx) }
                { ACTIONS_SLOT.get().and_then(|actions| (actions.cover)(self, ctx, &status)) }
                <section class="lesson__stage" aria-label={strings.stage_name}
                    data-role="run" data-step={status.step.to_string()}
                    data-now-us={status.now.0.to_string()}
                    data-digest={shown.digest.map(digest_hex)}
                    data-playing={self.is_playing().to_string()}
                    onpointerenter={|_: PointerEvent| Chunk::Tools.ahead()}
                    onfocusin={|_: FocusEvent| Chunk::Tools.ahead()}>
                    { self.after_action(ctx, |actions| actions.tool_bar) }
                    <Deferred>{ self.stage() }</Deferred>
                    { self.after_action(ctx, |actions| actions.main_picture) }
                </section>
                { self.strip(ctx, &status) }
                <Deferred>{ self.dock(ctx, &status) }</Deferred>
                { self.after_action(ctx, |actions| actions.overlays) }
                { self.waiting_notice(ctx) }
                { self.after_action(ctx, |actions| actions.live) }
            </>
        }
    }

    pub(super) fn live_region(&self) -> Html {
        html! { <Live key={self.lang().tag()} text={self.news.live.clone()} /> }
    }

    /// What takes the column, if anything does.
    pub(super) fn cover(&self, ctx: &Context<Self>, status: &Status) -> Option<Html> {
        self.is_covered().then(|| {
            html! {
                <div class="lesson__over">
                    if !self.panes.presenter { { self.cautions(ctx) } }
                    { self.violation() }
                    { self.inspector(ctx, status) }
                </div>
            }
        })
    }

    /// Notices, presenter mode, and the open menu or dialog.
    pub(super) fn overlays(&self, ctx: &Context<Self>) -> Html {
        let (links, strings) = (&self.links, self.prefs.strings());
        html! {
            <>
                { self.overlay(ctx) }
                { notices(strings, &self.news.notices, &links.dismiss) }
                if self.panes.presenter { { self.of_tools(ctx, |tools| tools.presenter, &links.presenter) } }
            </>
        }
    }

    /// The tray, and the open menu or dialog.
    pub(super) fn overlay(&self, ctx: &Context<Self>) -> Option<Html> {
        if self.panes.is_adding {
            let coming = || html! { <Coming chunks={vec![STORY_CHUNK, Chunk::Tools]} on_here={ctx.link().callback(|()| Msg::Here)} /> };
            let dialog = TOOLS_SLOT.get().and(ADDING_SLOT.get()).map(|draw| draw(self));
            return dialog.or_else(|| Some(over(coming(), self.prefs.strings(), &self.links.close)));
        }
        let give_up = match self.panes.open {
            Some(_) => self.links.close.clone(),
            None => self.panes.tray.then(|| self.links.play.reform(|()| PlayAct::Tray))?,
        };
        Some(self.of_tools(ctx, |tools| tools.overlay, &give_up))
    }

    /// Whether something takes the column. A broken property takes a card's place, but stands above any other tab.
    fn is_covered(&self) -> bool {
        let has_card = self.modes.tab() == STORY_TAB || self.panes.presenter;
        self.panes.inside || has_card && self.data.violation.is_some()
    }

    fn violation(&self) -> Option<Html> {
        let violation = self.data.violation.as_ref()?;
        let step = self.data.status.as_ref()?.step;
        if self.modes.tab() == TASKS_TAB && self.data.tasks.iter().any(|task| task.solved == Some(step)) {
            return Some(solved_card(self.lang(), violation, &self.links.act));
        }
        Some(violation_card(self.prefs.strings(), violation, &self.links.act))
    }

    /// The thing whose menu is open, or which the reader points at in the tray.
    fn chosen(&self) -> Option<Thing> {
        match self.panes.open {
            Some(Open::Menu(thing)) => Some(thing),
            None if self.panes.tray => self.hover.pointed,
            _ => None,
        }
    }

    /// The stage.
    pub(super) fn stage(&self) -> Html {
        let (shown, links) = (&self.data, &self.links);
        let guilty = shown.violation.as_ref().map(|violation| violation.guilty.clone());
        let resting = shown
            .status
            .as_ref()
            .filter(|_| !self.is_playing() || self.free.clock.is_waiting())
            .map(|status| status.now);
        let prose = match self.reading.words {
            Words::Here(prose) => Some(prose),
            _ => None,
        };
        let meant = if self.panes.open.is_some() { self.hover.meant.clone() } else { Rc::default() };
        // A card has the stage to itself, and free play has its tools.
        let coach = self.panes.coach && !self.panes.presenter && self.modes.shown().mode == Mode::Alive;
        let tool = self.tool_in_hand();
        let class = classes!(
            "stage",
            guilty.as_ref().map(|_| "stage--broken"),
            (tool == StageTool::Cut).then_some("stage--cut"),
            (tool == StageTool::Crash).then_some("stage--crash"),
            tool.fault().map(|_| "stage--catch")
        );
        let named = ACTIONS_SLOT.get().map(|actions| (actions.named)(self)).unwrap_or_default();
        let (point, play) = (links.point.clone(), links.play.clone());
        let on_focus = move |event: FocusEvent| {
            point.emit(thing_of(event.target()));
            // A message that moved on would take the focus with it.
            if is_on_page(".message :focus-visible") {
                play.emit(PlayAct::Wait);
            }
        };
        html! {
            <div {class} translate="no"
                onpointerover={links.point.reform(|event: PointerEvent| thing_of(event.target()))}
                onfocusin={on_focus}
                onpointerleave={links.point.reform(|_: PointerEvent| None)}>
                <Stage staging={shown.staging.clone()} {resting} {prose} lang={self.lang()} painter={self.painter.clone()}
                    open={self.chosen()} {meant} lit={self.panes.lit.clone()}
                    guilty={guilty.unwrap_or_default()} {named} {coach} far={self.panes.presenter}
                    space_opens={!self.prefs.settings.keys} on_pick={&links.menu} on_side={&links.side}
                    tool={Some(tool)} marks={(self.is_free() || self.free.report.is_some()).then(|| self.free.marks.clone())} on_repair={&links.inputs} />
            </div>
        }
    }

    /// What the reader has to know of the run.
    fn cautions(&self, ctx: &Context<Self>) -> Html {
        html! { <>{ self.banner(ctx) }{ self.broken_on_purpose() }{ self.said_line() }</> }
    }

    /// What stands above all else in the column. What covers the column says it in its place.
    pub(super) fn heading(&self, ctx: &Context<Self>) -> Html {
        let cautions = (!self.is_covered() || self.panes.presenter).then(|| self.cautions(ctx));
        html! { <>{ cautions }{ self.violation().filter(|_| !self.is_covered()) }</> }
    }

    /// Which card the column shows, and how much of it.
    pub(super) fn showing(&self) -> Showing {
        let is_driven = self.story_state.drive.as_ref().is_some_and(|drive| drive.step().is_some());
        let told = self.data.staging.card.as_ref().map_or(0, |card| card.told());
        match (&self.story_state.contrast, self.modes.shown().turned, self.card_coming()) {
            (Some(contrast), ..) => Showing::Without(contrast.card),
            (_, Some(card), _) if card >= self.data.story.len() => Showing::Summary,
            (_, Some(card), _) => Showing::Turned(card),
            (.., Some(card)) => Showing::Coming(card, told),
            _ if is_driven && self.data.prediction.is_none() => Showing::HeldBack,
            _ => Showing::Latest,
        }
    }

    /// The sharer's note on the run, attributed to the sharer.
    fn said_line(&self) -> Html {
        match self.said() {
            Some(said) => html! {
                <p class="said"><q>{ said }</q>{ " " }<small>{ self.prefs.strings().actions().said_by }</small></p>
            },
            None => Html::default(),
        }
    }

    /// Renders a part of the tools chunk, once it has loaded. `give_up` undoes what asked for it.
    pub(super) fn of_tools(
        &self,
        ctx: &Context<Self>,
        part: fn(&Tools) -> fn(&Self) -> Html,
        give_up: &Callback<()>,
    ) -> Html {
        match TOOLS_SLOT.get() {
            Some(tools) => part(tools)(self),
            None => {
                let on_here = ctx.link().callback(|()| Msg::Here);
                let coming = html! { <Coming chunks={vec![Chunk::Tools]} {on_here} /> };
                over(coming, self.prefs.strings(), give_up)
            }
        }
    }

    fn story(&self, ctx: &Context<Self>) -> Html {
        let Some(run) = &self.run else {
            return Html::default();
        };
        let run = run.borrow();
        let (shown, lang, strings) = (&self.data, self.lang(), self.prefs.strings());
        let prose = match self.reading.words {
            Words::Here(prose) => prose,
            Words::Waiting => {
                let words = html! { <p class="quiet" role="status">{ strings.words_coming }</p> };
                return html! { <div class="lesson__story">{ words }</div> };
            }
            Words::Missing => return words_missing(ctx, strings),
        };
        if let Some(other) = ACTIONS_SLOT.get().and_then(|actions| (actions.other_story)(self, ctx)) {
            return other;
        }
        let own = self.is_own();
        let watched = self.watched();
        let is_interrupted = !self.is_free() && self.free.report.is_some();
        // An audience has the playground as a caption.
        let is_caption = self.panes.presenter && !self.panes.story && self.modes.shown().player.is_some();
        let is_on_task = self.modes.tab() == TASKS_TAB && self.task.is_some() && self.free.report.is_some();
        let play = (self.modes.tab() == PLAY_TAB && !is_caption || is_interrupted || is_on_task)
            .then(|| self.after_action(ctx, |actions| actions.play_panel));
        let conditions =
            ACTIONS_SLOT.get().map_or_else(|| Callback::from(|_| Vec::new()), |actions| (actions.conditions)(self));
        let word = self.links.word.clone();
        let leave = word.reform(|_: PointerEvent| None);
        html! {
            <div class={classes!("lesson__story", self.crowned_tint())} data-named={ACTIONS_SLOT.get().and_then(|actions| (actions.pointed_terms)(self))}
                onpointerover={word.reform(|event: PointerEvent| word_of(event.target()))}
                onfocusin={word.reform(|event: FocusEvent| word_of(event.target()))}
                onpointerleave={leave}>
                { self.after_action(ctx, |actions| actions.heading) }
                <Deferred><StoryColumn lesson={run.about().id} title={run.about().title.get(lang).to_owned()}
                    {prose} story={shown.story.clone()} way={self.way()}
                    showing={self.showing()} tab={self.modes.tab()} on_tab={self.links.ask.reform(Ask::Tab)}
                    on_without={self.offered_without().map(|_| self.links.ask.reform(|()| Ask::Without))}
                    prediction={shown.prediction.clone().filter(|_| self.story_state.question_seen)}
                    tasks={shown.tasks.clone()} {conditions} on_play={&self.links.play} {play} specs={Specs(run.param_specs())}
                    params={run.params().clone()} seed={run.seed()} own={own && self.modes.shown().mode != Mode::Alive} {watched}
                    task={self.task.clone()} is_at_work={self.can_undo() || self.panes.tray}
                    course={self.course.clone()} link={&self.links.link} on={&self.links.act} /></Deferred>
            </div>
        }
    }

    /// The column of a run that its sharer has commented on. A card of the story would speak of something else.
    pub(super) fn story_of_sharer(&self, ctx: &Context<Self>) -> Option<Html> {
        let run = self.run.as_ref().filter(|_| self.said().is_some())?.borrow();
        let (lang, strings) = (self.lang(), self.prefs.strings());
        Some(html! {
            <div class="lesson__story">
                { self.heading(ctx) }
                <div class="story-column">
                    <h1 class="story-column__title">{ run.about().title.get(lang) }</h1>
                    <p>{ strings.actions().said_story }</p>
                    <a class="btn" href={LessonRoute::start(run.about().id).hash()}>{ strings.actions().open_start }</a>
                </div>
            </div>
        })
    }

    pub(super) fn inspector(&self, ctx: &Context<Self>, status: &Status) -> Html {
        if !self.panes.inside {
            return Html::default();
        }
        let content = match INSIDE_SLOT.get() {
            Some(inside) => (inside.inspector)(self, status).unwrap_or_default(),
            None => panels_coming(ctx.link()),
        };
        html! {
            <div class="lesson__inspector">
                <button type="button" class="btn btn--quiet inside" onclick={self.links.act.reform(|_: MouseEvent| Act::Inside)}>
                    { icon(Sign::Close) }{ self.prefs.strings().actions().inspector_close }
                </button>
                { content }
            </div>
        }
    }

    /// The current story card, identified by its section name in the prose.
    pub(super) fn card(&self) -> Option<String> {
        if self.modes.shown().mode == Mode::Alive {
            return Some("hook".to_owned());
        }
        if let Some(watched) = self.watched() {
            return Some(watched.to_string());
        }
        let story = &self.data.story;
        let place = match self.showing() {
            Showing::Without(card) => return Some(format!("without.{card}")),
            Showing::Summary => return Some(format!("end.{}", story.last()?.id)),
            Showing::HeldBack => return None,
            Showing::Turned(card) | Showing::Coming(card, _) => card,
            Showing::Latest => story.iter().rposition(|step| step.reached.is_some())?,
        };
        Some(format!("story.{}", story[place].id))
    }

    /// The broken variant that runs, in words.
    fn variant(&self) -> Option<AttrValue> {
        // A replay says on its card what it lacks.
        let run = self.run.as_ref().filter(|_| self.story_state.contrast.is_none())?.borrow();
        let is_built = run.params().built(run.param_specs()).is_some();
        if let Some(view) = self.free.playground.as_ref().filter(|_| is_built) {
            return Some(view.sides[view.side].clone().into());
        }
        let choice = run.params().broken_variant(run.param_specs())?;
        Some(choice.label.get(self.lang()).to_owned().into())
    }

    /// The warning shown on the stage while a broken variant is running.
    pub(super) fn broken_on_purpose(&self) -> Html {
        // A playground's switch says it.
        if self.modes.shown().player.is_some() && self.modes.tab() == PLAY_TAB && !self.panes.inside {
            return Html::default();
        }
        let strings = self.prefs.strings();
        let is_built = |run: &RunCell| {
            let run = run.borrow();
            run.params().built(run.param_specs()).is_some()
        };
        let Some(variant) = self.variant() else {
            return if self.run.as_ref().is_some_and(is_built) {
                html! { <p class="on-purpose" data-role="built">{ icon(Sign::Warning) }{ strings.actions().rule_is_built }</p> }
            } else {
                Html::default()
            };
        };
        let words = fill(strings.actions().variant_is_broken, &[&variant]);
        html! { <p class="on-purpose" data-role="on-purpose">{ icon(Sign::Violated) }{ words }</p> }
    }

    /// The banner for a shared run.
    fn banner(&self, ctx: &Context<Self>) -> Html {
        if !self.panes.banner {
            return Html::default();
        }
        let strings: &Strings = self.prefs.strings();
        let is_cut = self.data.status.as_ref().is_some_and(|status| status.at_limit);
        let words = match (&ctx.props().route.run, &self.source.said) {
            _ if is_cut => strings.actions().link_cut,
            (None, _) => strings.actions().link_stored,
            (_, None) => strings.actions().link_shared,
            (_, Some(_)) => strings.actions().link_said,
        };
        let play = self.links.act.reform(|_: MouseEvent| Act::Replay);
        let close = ctx.link().callback(|_: MouseEvent| Msg::CloseBanner);
        html! {
            <div class="banner" role="status">
                <p>{ words }</p>
                <button type="button" class="btn btn--primary" onclick={play}>{ strings.actions().link_play }</button>
                <button type="button" class="btn btn--quiet" onclick={close}>{ strings.dismiss }</button>
            </div>
        }
    }
}

/// The run goes on without the lesson's words; they can be asked for again.
fn words_missing(ctx: &Context<LessonPage>, strings: &Strings) -> Html {
    let again = ctx.link().callback(|_: MouseEvent| Msg::FetchProse);
    html! {
        <div class="lesson__story">
            <p class="notice notice--bad" role="alert">{ strings.words_missing }</p>
            <p><button type="button" class="btn" onclick={again}>{ strings.try_again }</button></p>
        </div>
    }
}
