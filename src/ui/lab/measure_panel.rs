//! The Measure tab: an experiment, its parameters, and its trial results alongside the formulas.
//!
//! Trials run in a worker thread. If none can be started, they run for a few milliseconds of each animation frame.

use super::plot::{figure, key, numbers};
use crate::i18n::{Lang, fill};
use crate::lessons::Entry;
use crate::session::Params;
use crate::session::experiment::Experiment;
use crate::session::measurement::Measurement;
use crate::strings::{LabStrings, Strings};
use crate::ui::browser::animation::Frames;
use crate::ui::browser::chunks;
use crate::ui::browser::prose::{Prose, prose_text};
use crate::ui::lab::background::{Background, Said, Task, Trials};
use crate::ui::widgets::param_field::{Field, field};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// How long trials run in one frame, in milliseconds.
const SLICE_MS: f64 = 4.0;
/// The interval between redraws of the plot while trials run, in milliseconds.
const DRAWN_EVERY_MS: f64 = 200.0;
/// The most trials of one point, unless an experiment wants more: the numbers of many more would
/// take longer than a frame to sum up. The command line takes more.
const TRIALS_MAX: u32 = 2_000;
/// The default seed, the same as on the command line.
const SEED: u64 = 1;

/// A lesson's experiments.
#[derive(Copy, Clone)]
pub struct Experiments(pub &'static [Experiment]);

/// The lists are static, so comparing their addresses is enough.
impl PartialEq for Experiments {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self.0, other.0)
    }
}

/// The settings and measurements, preserved while the tab is closed.
#[derive(Clone, Default)]
pub struct Bench(Rc<RefCell<BenchState>>);

impl PartialEq for Bench {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// Which experiment is shown, and how far each is.
#[derive(Default)]
struct BenchState {
    chosen: usize,
    experiments: Vec<ExperimentState>,
}

/// One experiment on the page.
struct ExperimentState {
    run: Measurement,
    running: bool,
    /// The field that was refused, by its key.
    refused: Option<&'static str>,
}

const TRIALS_KEY: &str = "trials";
const SEED_KEY: &str = "seed";
/// The key for a reset that no field has caused.
const NO_FIELD: &str = "";

impl ExperimentState {
    fn new(experiment: &'static Experiment) -> Self {
        let params = Params::defaults(experiment.params);
        Self { run: Measurement::new(experiment, params, SEED, experiment.trials), running: false, refused: None }
    }

    /// Applies a field's new value and resets the trials. `None` means that the value was rejected.
    fn change(&mut self, key: &'static str, changed: Option<(Params, u64, u32)>) {
        self.refused = changed.is_none().then_some(key);
        self.running = false;
        if let Some((params, seed, trials)) = changed {
            self.run = Measurement::new(self.run.experiment(), params, seed, trials);
        }
    }

    /// The current parameters, seed and number of trials.
    fn setting(&self) -> (Params, u64, u32) {
        (self.run.params().clone(), self.run.seed(), self.run.trials())
    }

    fn trials_max(&self) -> u32 {
        TRIALS_MAX.max(self.run.experiment().trials)
    }

    /// The command that gives the same numbers.
    fn command(&self) -> String {
        let experiment = self.run.experiment();
        let mut command = format!("netsplit measure {}", experiment.id);
        for spec in experiment.params {
            let value = self.run.params().get(experiment.params, spec.key);
            if value != spec.default {
                command += &format!(" --param {}={}", spec.key, spec.word(value));
            }
        }
        command + &format!(" --trials {} --seed {}", self.run.trials(), self.run.seed())
    }
}

/// The properties of [`MeasurePanel`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The available experiments; at least one.
    pub experiments: Experiments,
    /// The measurements so far.
    pub bench: Bench,
    /// The lesson's prose, once loaded.
    pub prose: Option<Prose>,
    /// The reader's language.
    pub lang: Lang,
}

/// The panel's messages.
pub enum Msg {
    /// A frame, at this time in milliseconds.
    Frame(f64),
    /// Another experiment is to be shown.
    Choose(usize),
    /// A parameter was changed, or its field has something that it does not take.
    Param(&'static str, Option<i64>),
    /// The number of trials was changed.
    Trials(String),
    /// The seed was changed.
    Seed(String),
    /// Trials are to run, from the start when they are done.
    Run,
    /// Stop the trials and keep their results.
    Stop,
    /// The next trial results from the thread with this number.
    Values(u32, Vec<Option<f64>>),
    /// The thread with this number failed, so the page runs the trials itself.
    Alone(u32),
}

/// The Measure tab.
pub struct MeasurePanel {
    frames: Frames,
    drawn_at_ms: f64,
    background: Option<Background>,
    /// The number of the latest thread, used to ignore late messages from earlier ones.
    thread: u32,
}

impl Component for MeasurePanel {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let props = ctx.props();
        let mut bench = props.bench.0.borrow_mut();
        if bench.experiments.is_empty() {
            bench.experiments = props.experiments.0.iter().map(ExperimentState::new).collect();
        }
        let link = ctx.link().clone();
        let mut panel = Self {
            frames: Frames::new(move |frame_ms| link.send_message(Msg::Frame(frame_ms))),
            drawn_at_ms: 0.0,
            background: None,
            thread: 0,
        };
        // The tab was closed while trials ran: they go on.
        if bench.experiments[bench.chosen].running {
            panel.start(ctx, &bench.experiments[bench.chosen]);
        }
        panel
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let mut bench = ctx.props().bench.0.borrow_mut();
        let chosen = bench.chosen;
        let state = &mut bench.experiments[chosen];
        let (params, seed, trials) = state.setting();
        match msg {
            Msg::Frame(frame_ms) => return self.run_for_one_frame(state, frame_ms),
            Msg::Choose(index) => {
                state.running = false;
                bench.chosen = index;
            }
            Msg::Param(key, value) => {
                let specs = state.run.experiment().params;
                let params = value.and_then(|value| params.with(specs, key, value).ok());
                state.change(key, params.map(|params| (params, seed, trials)));
            }
            Msg::Trials(text) => {
                let trials_max = state.trials_max();
                let trials = text.trim().parse().ok().filter(|n| (1..=trials_max).contains(n));
                state.change(TRIALS_KEY, trials.map(|trials| (params, seed, trials)));
            }
            Msg::Seed(text) => {
                let seed = text.trim().parse().ok();
                state.change(SEED_KEY, seed.map(|seed| (params, seed, trials)));
            }
            Msg::Run => {
                if state.run.is_done() {
                    state.change(NO_FIELD, Some((params, seed, trials)));
                }
                state.running = true;
                self.start(ctx, state);
                return true;
            }
            Msg::Stop => state.running = false,
            Msg::Values(thread, values) => return self.record_results(state, thread, &values),
            Msg::Alone(thread) => {
                if thread == self.thread && state.running {
                    self.background = None;
                    self.frames.start();
                }
                return false;
            }
        }
        // Every message that gets here has stopped or reset the trials.
        self.stop();
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let bench = ctx.props().bench.0.borrow();
        let (state, lang) = (&bench.experiments[bench.chosen], ctx.props().lang);
        let strings = LabStrings::of(lang);
        let experiment = state.run.experiment();
        let description = ctx.props().prose.and_then(|prose| prose.get(&format!("experiment.{}", experiment.id)));
        // The first paragraph answers the question that the title asks.
        let description = description.map(|(question, html)| {
            let (finding, more) = html.split_at(html.find("</p>").map_or(0, |at| at + "</p>".len()));
            (question, finding, more)
        });
        html! {
            <div class="measure" data-role="measure" data-done={state.run.done().to_string()}
                data-total={state.run.total().to_string()} data-running={state.running.to_string()}>
                { experiment_select(ctx, bench.chosen, lang) }
                <figure class="measure__figure">
                    if let Some((question, finding, _)) = description {
                        <figcaption><h2>{ question }</h2>{ prose_text(finding) }</figcaption>
                    }
                    { figure(&state.run, lang) }
                </figure>
                if state.run.done() == 0 && experiment.theory.is_empty() {
                    <p class="quiet">{ strings.measure_empty }</p>
                }
                { controls(ctx, state, strings) }
                { key(&state.run, lang) }
                { settings(ctx, state, lang) }
                { numbers(&state.run, lang) }
                if let Some((.., more)) = description {
                    { prose_text(more) }
                }
                <p class="quiet">{ strings.measure_command }</p>
                <pre translate="no" class="measure__command"><code translate="no">{ state.command() }</code></pre>
            </div>
        }
    }
}

impl MeasurePanel {
    /// Starts the trials: in a worker thread if possible, and otherwise in animation frames.
    fn start(&mut self, ctx: &Context<Self>, state: &ExperimentState) {
        self.thread += 1;
        let (thread, link) = (self.thread, ctx.link().clone());
        let failed = link.clone();
        let experiment = state.run.experiment();
        let has_experiment = |entry: &&Entry| (entry.experiments)().iter().any(|other| other.id == experiment.id);
        let lesson = chunks::entries().find(has_experiment);
        let task = Task::Trials(Trials {
            lesson: lesson.map_or("", |entry| entry.about.id).to_owned(),
            experiment: experiment.id.to_owned(),
            params: state.run.params().clone(),
            seed: state.run.seed(),
            trials: state.run.trials(),
            done: state.run.done(),
        });
        self.background = Background::start(
            &task,
            move |reply| {
                if let Said::Values(values) = reply {
                    link.send_message(Msg::Values(thread, values));
                }
            },
            move || failed.send_message(Msg::Alone(thread)),
        );
        if self.background.is_none() {
            self.frames.start();
        }
    }

    fn stop(&mut self) {
        self.background = None;
        self.frames.stop();
    }

    /// Records the next trial results. Returns true if the plot needs redrawing.
    fn record_results(&mut self, state: &mut ExperimentState, thread: u32, values: &[Option<f64>]) -> bool {
        if thread != self.thread || !state.running {
            return false;
        }
        for value in values {
            if let Some(trial) = state.run.next_trial() {
                state.run.put(&trial, *value);
            }
        }
        if state.run.is_done() {
            state.running = false;
            self.stop();
        }
        true
    }

    /// Runs trials until the frame's time budget is spent. Returns true if the plot needs redrawing.
    fn run_for_one_frame(&mut self, state: &mut ExperimentState, frame_ms: f64) -> bool {
        let until_ms = now_ms() + SLICE_MS;
        while state.run.step() && now_ms() < until_ms {}
        if state.run.is_done() {
            state.running = false;
            self.stop();
            return true;
        }
        let is_due = frame_ms - self.drawn_at_ms >= DRAWN_EVERY_MS;
        if is_due {
            self.drawn_at_ms = frame_ms;
        }
        is_due
    }
}

fn now_ms() -> f64 {
    let performance = web_sys::window().and_then(|window| window.performance());
    // Without a clock each frame runs one trial.
    performance.map_or(f64::INFINITY, |performance| performance.now())
}

/// The selector of experiments, if there is a choice.
fn experiment_select(ctx: &Context<MeasurePanel>, chosen: usize, lang: Lang) -> Html {
    let experiments = ctx.props().experiments.0;
    let title = |experiment: &'static Experiment| experiment.title.get(lang);
    // An experiment without a text is only for the command line.
    let is_listed = |index: &usize| {
        let id = format!("experiment.{}", experiments[*index].id);
        (ctx.props().prose).is_none_or(|prose| prose.get(&id).is_some())
    };
    let listed: Vec<usize> = (0..experiments.len()).filter(is_listed).collect();
    if listed.len() == 1 && listed[0] == chosen {
        return Html::default();
    }
    let options = listed.clone().into_iter();
    let choose = ctx.link().batch_callback(move |event: Event| {
        let index = event.target_dyn_into::<HtmlSelectElement>()?.selected_index();
        Some(Msg::Choose(*listed.get(usize::try_from(index).ok()?)?))
    });
    html! {
        <label class="measure__choice">
            <span class="unseen">{ LabStrings::of(lang).measure_choice }</span>
            <select onchange={choose} data-key="experiment">
                { for options.map(|index| html! {
                    <option key={index} selected={index == chosen}>{ title(&experiments[index]) }</option>
                }) }
            </select>
        </label>
    }
}

/// Run, stop, and how far it is.
fn controls(ctx: &Context<MeasurePanel>, state: &ExperimentState, strings: &LabStrings) -> Html {
    let (done, total) = (state.run.done(), state.run.total());
    let (name, press) = if state.running {
        (strings.measure_stop, ctx.link().callback(|_: MouseEvent| Msg::Stop))
    } else {
        let name = match done {
            0 => strings.measure_run,
            done if done == total => strings.measure_again,
            _ => strings.measure_on,
        };
        (name, ctx.link().callback(|_: MouseEvent| Msg::Run))
    };
    let class = classes!("btn", (!state.running).then_some("btn--primary"));
    let words = fill(strings.measure_done, &[&done.to_string(), &total.to_string()]);
    html! {
        <div class="measure__run">
            <button type="button" {class} onclick={press} disabled={state.refused.is_some()}
                data-role="measure-run">{ name }</button>
            <progress max={total.to_string()} value={done.to_string()} aria-label={words.clone()} />
            <span class="quiet">{ words }</span>
        </div>
    }
}

/// The experiment's own parameters, and those common to all experiments.
fn settings(ctx: &Context<MeasurePanel>, state: &ExperimentState, lang: Lang) -> Html {
    let (strings, common) = (LabStrings::of(lang), Strings::of(lang));
    let specs = state.run.experiment().params;
    let own = specs.iter().map(|spec| {
        let parameter = Field {
            spec,
            value: state.run.params().get(specs, spec.key),
            offered: &|_| true,
            refused: state.refused == Some(spec.key),
            form: "measure-",
            change: ctx.link().callback(move |value| Msg::Param(spec.key, value)),
        };
        field(parameter, lang)
    });
    let text = |event: InputEvent| {
        let input = event.target_dyn_into::<HtmlInputElement>();
        input.map_or_else(String::new, |input| input.value())
    };
    let trials = ctx.link().callback(move |event| Msg::Trials(text(event)));
    let seed = ctx.link().callback(move |event| Msg::Seed(text(event)));
    let trials_max = state.trials_max().to_string();
    let bad_trials = fill(common.more().number_bad, &["1", &trials_max]);
    let bad_seed = fill(common.more().seed_bad, &[&u64::MAX.to_string()]);
    let number = |key: &'static str, name, value: String, change, bad: String| {
        let refused = state.refused == Some(key);
        html! {
            <div class="field" {key}>
                <label>
                    <span class="field__name">{ name }</span>
                    <input inputmode="numeric" autocomplete="off" {value} oninput={change}
                        aria-invalid={refused.then_some("true")} data-key={key} />
                </label>
                if refused {
                    <p class="field__error" role="alert">{ bad }</p>
                }
            </div>
        }
    };
    html! {
        <details class="measure__settings">
            <summary>{ strings.measure_settings }</summary>
            <div class="setup" key={state.run.experiment().id}>
                { for own }
                { number(TRIALS_KEY, strings.measure_trials, state.run.trials().to_string(), trials, bad_trials) }
                { number(SEED_KEY, common.more().seed, state.run.seed().to_string(), seed, bad_seed) }
            </div>
        </details>
    }
}
