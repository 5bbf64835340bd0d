//! Presents a teacher's own story: an opening slide, each moment's run with its caption, and a closing slide.
//!
//! A *moment* is a saved state of a run, with a caption. A [`Position`] is a slide, or one [`Phase`] of a moment: its
//! text, its question or its answer. Positions are numbered with 0 for the opening slide, and from 1 for the moments.
//!
//! The pins on the stage are those of the lesson's own card (`has_numbers`), or ones that the teacher chose
//! (*pointers*). If the presenter acts on the run, the player `is_free` until they return to the moment.

use crate::sim::Micros;
use crate::strings::StoryStrings;
use crate::ui::browser::awake::{Awake, toggle_full_screen};
use crate::ui::browser::chunks;
use crate::ui::browser::sheet::Sheet;
use crate::ui::lesson_page::driver::{Driver, Msg};
use crate::ui::lesson_page::remote::Remote;
use crate::ui::lesson_page::views::presenter::{STYLE, icon_button};
use crate::ui::lesson_page::views::slides::slide;
use crate::ui::lesson_page::views::{View, dock, inspector, layout, play_panel, stage, strip, warnings};
use crate::ui::model::command::Command;
use crate::ui::model::modes::Modes;
use crate::ui::model::my_story::{Moment, Phase, Position, Story, leads_to};
use crate::ui::model::player::{PageKind, RunPlayer};
use crate::ui::model::run::{OpenedRun, RunCell, cell};
use crate::ui::widgets::icons::{Sign, icon};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub story: Story,
    /// The run of each moment; at least one. The stage gets a copy, so that the presenter's acts change no moment.
    pub runs: Vec<OpenedRun>,
    pub start: Position,
    /// Whether the story's author presents it from the editor.
    pub is_own: bool,
    /// The address that the button for leaving goes to.
    pub exit: String,
    /// Copies somebody else's story into the editor.
    pub on_copy: Option<Callback<MouseEvent>>,
    /// Gets the number of each new position.
    pub on_turn: Callback<usize>,
}

pub struct Presentation {
    player: RunPlayer,
    driver: Driver,
    position: Position,
}

fn step_and_time(run: &RunCell) -> (u32, Micros) {
    let status = run.borrow().status();
    (status.step, status.now)
}

impl Component for Presentation {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let props = ctx.props();
        let driver = Driver::new(ctx.link());
        let first = Modes::of_sharer(None, props.runs[0].0.clone());
        let mut player = RunPlayer::new(first, PageKind::Other, driver.lang(), driver.platform());
        let (asks_questions, stops_at_violations) = (false, false);
        player.set_interruptions(asks_questions, stops_at_violations);
        player.present(true);
        let mut presentation = Self { player, driver, position: props.start };
        presentation.show(props.start, props);
        presentation
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let props = ctx.props();
        let Msg::Command(command) = &msg else { return self.driver.update(&mut self.player, msg) };
        let here = self.position;
        match command {
            Command::Continue | Command::ContinueOrTogglePlay if self.is_at_moment(props) => {
                self.show(here.next(&props.story), props)
            }
            Command::Back if !self.player.is_free() => self.show(here.previous(&props.story), props),
            // This ends an animation, or comes back from the presenter's own acts.
            Command::Continue | Command::Back | Command::ShowTab(_) => self.show(here, props),
            Command::Restart => self.show(Position::Opening, props),
            Command::TogglePresenter => toggle_full_screen(),
            _ => return self.driver.update(&mut self.player, msg),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let view = &mut self.driver.view(&self.player);
        self.match_pins_to_caption(view, props);
        // A stage keeps its layout, so each lesson needs a stage of its own.
        let keyed_stage = [html! { <key={self.player.run().borrow().about().id}>{ stage::stage(view) }</> }];
        html! {
            <>
                <h1 class="unseen">{ props.story.name() }</h1>
                if let Some(inspector) = inspector::inspector(view) { <div class="lesson__over">{ inspector }</div> }
                { stage::with_tools(view, html! { <><>{ for keyed_stage }</>{ strip::large_figure(view).unwrap_or_default() }</> }) }
                { layout::strip(view) }{ dock::dock(view) }{ warnings::changed_protocol(view) }
                <div class="hall__caption" aria-live="polite">{ self.caption(view, props) }</div>
                <div class="hall__slides" aria-live="polite">{ self.slide(view, props) }</div>
                { self.buttons(view, props) }{ layout::overlays(view) }
                <Sheet css={STYLE} />
                <Remote on={view.on.command.clone()} />
                <Awake full_screen={props.is_own} />
            </>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.driver.move_focus();
    }
}

impl Presentation {
    /// Leaves at most one pin on the stage for each visible line of the caption.
    fn match_pins_to_caption(&self, view: &mut View, props: &Props) {
        let moment = &props.story.moments[self.index(props)];
        let shows_text = matches!(self.position, Position::Moment(_, Phase::Text)) && self.is_at_moment(props);
        let line_count = if shows_text { moment.text.lines().count() } else { 0 };
        let pin_count = view.staging.card.as_ref().map_or(0, |card| card.told());
        if pin_count > line_count {
            // The stage draws pins only up to the first `None`.
            Rc::make_mut(&mut view.staging).card.get_or_insert_default().pins.insert(line_count, None);
        }
        if shows_text && moment.has_pointers() {
            Rc::make_mut(&mut view.staging).card = moment.pointer_card(&self.player.run().borrow(), view.lang);
        }
    }

    /// The index of the moment on the stage. Behind a slide, that is the nearest one.
    fn index(&self, props: &Props) -> usize {
        self.position.number(&props.story).clamp(1, props.runs.len()) - 1
    }

    /// Whether the run stands exactly at the saved moment, and the presenter has not taken it over.
    fn is_at_moment(&self, props: &Props) -> bool {
        !self.player.is_free() && step_and_time(self.player.run()) == step_and_time(&props.runs[self.index(props)].0)
    }

    /// Goes to a position. If its moment continues the previous one's run, the steps between them are animated.
    fn show(&mut self, position: Position, props: &Props) {
        let previous_index = self.index(props);
        self.position = position;
        props.on_turn.emit(position.number(&props.story));
        let index = self.index(props);
        let mut run = Box::new(props.runs[index].0.borrow().fork());
        let end = run.status();
        let previous = props.runs[previous_index].0.borrow();
        let is_continuation = index == previous_index + 1 && leads_to(&previous, &run);
        if is_continuation {
            // Rewind to the previous moment: first to its step, and then to its time, with a budget of no steps.
            run.seek(previous.status().step);
            run.advance(previous.status().now, 0);
        }
        // The player shows the lesson's card and its pins unless the run comes with a sharer's note. So the title is
        // passed as such a note when those pins are not wanted.
        let moment = &props.story.moments[index];
        let note = (!moment.has_numbers).then(|| moment.title.clone());
        self.player.load(Modes::of_sharer(chunks::opening(run.about().id), cell(run)), note);
        if is_continuation {
            self.player.replay_to(end.step, end.now, None);
        }
        self.player.refresh();
        self.driver.sync(&mut self.player);
    }

    fn caption(&self, view: &View, props: &Props) -> Html {
        let Position::Moment(index, phase) = self.position else { return Html::default() };
        let Moment { title, text, question, answer, reason, .. } = &props.story.moments[index];
        let lines = |tag: &'static str| text.lines().map(move |line| html! { <@{tag}>{ line }</@> });
        let answer = html! { <><p><strong class="my-story__answer">{ answer }</strong></p><p>{ reason }</p></> };
        let (heading, body) = match phase {
            _ if self.player.is_free() => return play_panel::caption(view),
            Phase::Text if !self.is_at_moment(props) => (title, Html::default()),
            Phase::Text if view.snapshot.staged_card.is_some() || props.story.moments[index].has_pointers() => {
                (title, html! { <ol>{ for lines("li") }</ol> })
            }
            Phase::Text => (title, lines("p").collect()),
            Phase::Question => (question, Html::default()),
            Phase::Answer => (question, answer),
        };
        html! { <><strong>{ heading }</strong><div class="prose sentences">{ body }</div></> }
    }

    fn slide(&self, view: &View, Props { story, is_own, .. }: &Props) -> Option<Html> {
        let strings = StoryStrings::of(view.lang);
        match self.position {
            Position::Moment(..) => None,
            Position::Opening => {
                let lessons = story.lessons().into_iter().filter_map(chunks::opening);
                let titles = Vec::from_iter(lessons.map(|lesson| lesson.about.title.get(view.lang))).join(" · ");
                let content = html! { if !is_own { <p class="quiet">{ strings.by_sharer }</p> } };
                Some(slide(&titles, story.name(), content, view.strings.story_continue, view.send(Command::Continue)))
            }
            Position::Closing => {
                let titles = story.moments.iter().map(|moment| html! { <li>{ &moment.title }</li> });
                let content = html! { <div class="prose"><ol class="hall__topics">{ for titles }</ol></div> };
                Some(slide(strings.end, story.name(), content, view.strings.story_again, view.send(Command::Restart)))
            }
        }
    }

    fn buttons(&self, view: &View, props: &Props) -> Html {
        let strings = StoryStrings::of(view.lang);
        let leave = view.strings.more().presenter_end;
        let is_question = matches!(self.position, Position::Moment(_, Phase::Question));
        let next = if is_question { view.strings.more().quiz_answer } else { view.strings.story_continue };
        html! {
            <div class="hall__lectern" role="group" aria-label={view.strings.presenter}>
                if let Position::Moment(index, _) = self.position {
                    <span class="hall__counter" data-role="counter">
                        <span>{ view.lesson_title() }{ " · " }</span>{ index + 1 }{ "/" }{ props.runs.len() }
                    </span>
                } else if let Some(on_copy) = &props.on_copy {
                    <button type="button" class="btn" onclick={on_copy}>{ strings.copy }</button>
                }
                { icon_button(view, view.strings.story_back, "Page Up", "back", Command::Back, Sign::Backward) }
                <button type="button" class="btn btn--primary" data-role="onward" onclick={view.send(Command::Continue)}
                    aria-disabled={(self.position == Position::Closing).to_string()}>{ next }</button>
                { icon_button(view, view.strings.inspector_open, "I", "look", Command::ToggleInspector, Sign::Inside) }
                { icon_button(view, strings.full_screen, "P", "full-screen", Command::TogglePresenter, Sign::Presenter) }
                <a class="btn btn--icon" href={props.exit.clone()} title={leave} aria-label={leave}>{ icon(Sign::Close) }</a>
            </div>
        }
    }
}
