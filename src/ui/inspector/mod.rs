//! The inspector, which shows the run's internals. Part of the panels chunk.

pub(super) mod chart;
pub mod checks;
pub mod code;
pub mod events;
pub mod history;
pub(super) mod logs;
pub mod spacetime;
pub mod state;
mod tabs;
pub mod waterfall;
pub(super) mod why;
mod wide;
mod zoom;

use crate::checks::Verdict;
use crate::i18n::Lang;
use crate::scene::Span;
use crate::session::{
    BranchInfo, EventRow, FaultSpan, HandlerView, NodeView, Operation, PropertyView, Session, SpaceTime,
};
use crate::sim::{Micros, NodeId};
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::command::Command;
use crate::ui::model::queries::{EventQuery, Window};
use crate::ui::widgets::tabs::{Tab, Tabs};
use state::StatePanel;
use std::rc::Rc;
use tabs::inspector_tab;
use why::reasons_card;
use wide::use_wide;
use yew::prelude::*;

/// Makes a text of the run, in the reader's language.
pub type Describe = fn(&Session, Lang) -> String;

/// The queries that an open tab makes on the run.
#[derive(Clone, PartialEq, Debug)]
pub struct Queries {
    /// The views of all nodes; see [`crate::session::Session::views`].
    pub views: Callback<(), Vec<NodeView>>,
    /// Rows of the events table; see [`crate::session::Session::events`].
    pub events: Callback<EventQuery, Vec<EventRow>>,
    /// A window of the space-time diagram; see [`crate::session::Session::space_time`].
    pub space_time: Callback<Window, SpaceTime>,
    /// The spans in a window, if the lesson reports any; see [`crate::session::Session::spans`].
    pub spans: Option<Callback<Window, Vec<Span>>>,
    /// The handler that ran in the last step; see [`crate::session::Session::handler`].
    pub handler: Callback<(), Option<HandlerView>>,
    /// The variants that the lines of a built rule switch, by their names in the source.
    pub lines: Callback<(), Vec<&'static str>>,
    /// The run as the value of `run=`, when a link holds it; see [`crate::session::Session::link`].
    pub link: Callback<(), Option<String>>,
    /// Any text that a tab derives from the run.
    pub tell: Callback<Describe, String>,
    /// The last requests of clients, and the faults; see [`crate::session::Session::history`].
    pub history: Callback<(), (Vec<Operation>, Vec<FaultSpan>)>,
}

/// The properties of [`Inspector`].
#[derive(Properties, Clone, PartialEq)]
#[allow(missing_docs)]
pub struct Props {
    pub lesson: &'static str,
    /// Changes whenever the queries' results change.
    pub revision: u32,
    /// The number of steps executed so far.
    pub step: u32,
    /// Differs for every run that is begun on this page.
    #[prop_or_default]
    pub run: usize,
    /// Counts up whenever the reader asks for the measurements from elsewhere.
    #[prop_or_default]
    pub measured: usize,
    /// The time that is shown.
    pub now: Micros,
    /// The nodes: number and name.
    pub nodes: Rc<[(NodeId, String)]>,
    /// The nodes that are down.
    #[prop_or_default]
    pub down: Vec<NodeId>,
    /// The properties and their status.
    pub properties: Rc<[PropertyView]>,
    /// The branches.
    #[prop_or_default]
    pub branches: Rc<Vec<BranchInfo>>,
    /// The chain of causes that *Why?* shows; empty while it is closed.
    pub why: Rc<[EventRow]>,
    /// A summary of `why`, in a few sentences.
    #[prop_or_default]
    pub reasons: Vec<kit::session::Consequence>,
    /// The queries for the open tab.
    pub queries: Queries,
    /// Called with the reader's actions.
    pub on: Callback<Command>,
}

/// Indexes in the list of tabs.
const CHECKS_INDEX: usize = 4;
const MEASURE_INDEX: usize = 5;

/// The inspector.
#[component]
pub fn Inspector(props: &Props) -> Html {
    let prefs = use_prefs();
    let strings = prefs.strings();
    let selected = use_state(|| 0);
    let setter = selected.setter();
    use_effect_with(props.measured, move |requests| _ = (*requests > 0).then(|| setter.set(MEASURE_INDEX)));
    let searching = use_state(|| false);
    let (is_wide, wide_button) = use_wide(prefs.lang(), props.measured);
    let violated = props.properties.iter().filter(|property| matches!(property.verdict, Verdict::Violated(..))).count();
    let mut tabs = vec![
        Tab::new("state", strings.more().tab_state),
        Tab::new("events", strings.more().tab_events),
        Tab::new("space-time", strings.more().tab_space_time),
        Tab::new("code", strings.more().tab_code),
        Tab::new("checks", strings.more().tab_checks),
        Tab::new("measure", strings.more().tab_measure),
    ];
    tabs[CHECKS_INDEX].alarm = (violated > 0).then_some(violated);
    // The workshop has its code beside the stage, and no experiments.
    tabs.retain(|tab| props.lesson != workshop::ID || !matches!(tab.id, "code" | "measure"));
    if props.queries.spans.is_some() {
        tabs.push(Tab::new("waterfall", strings.more().tab_waterfall));
    }
    let open = tabs.get(*selected).map_or("", |tab| tab.id);
    let on_select = {
        let (selected, on) = (selected.setter(), props.on.clone());
        Callback::from(move |index| {
            selected.set(index);
            on.emit(Command::LoadAllProse);
        })
    };
    let content = match open {
        "state" => html! {
            <StatePanel key={format!("{}{}", prefs.lang().tag(), props.run)} views={Rc::from(props.queries.views.emit(()))} step={props.step}
                down={props.down.clone()} />
        },
        _ => inspector_tab(prefs.lang(), props, open, &searching),
    };
    html! {
        <aside class={classes!("inspector", is_wide.then_some("inspector--wide"))} aria-label={strings.more().inspector}>
            { wide_button }
            if !props.why.is_empty() {
                { reasons_card(prefs.lang(), &props.reasons, &props.why, &props.on) }
            }
            <Tabs label={strings.more().inspector} {tabs} selected={*selected} {on_select}>
                { content }
            </Tabs>
        </aside>
    }
}
