//! The Build tab, in which the reader assembles one of the protocol's rules by ticking lines from a list.
//!
//! A failure search (`Hunt`) then tests the protocol with exactly those lines (`Built`) under random faults. The task
//! is solved if the search finds nothing and the lines are the right ones, with no redundant line among them.

use super::background::{Background, Hunt, Said, Task};
use super::kept::PerLesson;
use crate::explore::Budgets;
use crate::i18n::{Lang, fill};
use crate::lessons::{Entry, SEED, proof, task_of};
use crate::session::{BUILT_RUNS, Built, HuntEnd, HuntFind, HuntProgress, Rule, built_task, rules};
use crate::strings::{LabStrings, MoreStrings, Strings};
use crate::ui::browser::chunks;
use crate::ui::browser::enrolment;
use crate::ui::browser::focus::come_to;
use crate::ui::browser::prose::{Prose, prose_text};
use crate::ui::model::route::LessonRoute;
use crate::ui::site::progress::{keep_solved, light, solved_before};
use crate::ui::widgets::icons::{Sign, icon};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The time limit of an attempt.
const SECONDS_MAX: u32 = 120;

thread_local! {
    /// The rule builder's state for each lesson.
    static CONTROLLERS: PerLesson<Rc<RefCell<Controller>>> = const { PerLesson::new() };
}

/// The result of testing the chosen lines.
enum Outcome {
    /// Nothing broke in this many runs.
    Held(u32),
    /// Something broke after this many runs.
    Broke(u32, Box<HuntFind>),
    /// The worker could not be started, or could not fetch its code.
    NoThread,
}

/// The reader's choices, the running job and its result.
#[derive(Default)]
struct Controller {
    /// The index of the rule that is shown.
    shown: usize,
    /// For each rule, a bit mask of the chosen lines.
    chosen: Vec<u32>,
    work: Option<Background>,
    runs: u32,
    end: Option<Outcome>,
    redraw: Option<Callback<()>>,
    /// True until the result has been scrolled into view.
    needs_scroll: bool,
    /// The number of attempts so far, used to ignore late messages from earlier ones.
    attempts: u32,
}

impl Controller {
    fn built(&self, rules: &'static [Rule]) -> Option<Built> {
        let rule = rules.get(self.shown)?;
        let chosen = self.chosen.get(self.shown).copied().unwrap_or(0);
        Some(Built { rule, chosen })
    }

    /// Shows the rule that the reader asked for. Any lines passed with it belong to the current run, so someone else
    /// may have chosen them.
    fn show_rule(&mut self, rules: &'static [Rule], rule: &str) {
        let (id, has_lines) = match rule.split_once(':') {
            Some((id, _)) => (id, true),
            None => (rule, false),
        };
        let Some(asked) = rules.iter().position(|other| other.id == id) else {
            return;
        };
        if asked != self.shown {
            self.discard_result();
            self.shown = asked;
        }
        let built = Built::parse(rules, rule).filter(|_| has_lines);
        if let Some(built) = built.filter(|built| built.chosen != self.chosen[asked]) {
            self.discard_result();
            self.chosen[asked] = built.chosen;
        }
    }

    /// Discards the result, which applies to a different choice of lines.
    fn discard_result(&mut self) {
        self.attempts += 1;
        self.work = None;
        self.runs = 0;
        self.end = None;
    }
}

/// The properties of [`Build`].
#[derive(PartialEq, Properties)]
#[allow(missing_docs)]
pub struct Props {
    pub lesson: &'static str,
    pub prose: Prose,
    /// The rule to begin with, perhaps with lines (see [`Built::word`]); empty for the first.
    pub rule: AttrValue,
    /// The rules that can be built here: a course may leave some out.
    pub rules: Vec<&'static str>,
    /// The reader's language.
    pub lang: Lang,
    /// Called with messages for the reader.
    pub say: Callback<String>,
    /// Is given the rule whose run is to be handed in.
    pub hand_in: Callback<&'static str>,
}

/// The tab's messages.
pub enum Msg {
    /// Show the rule at this index.
    Show(usize),
    /// Toggle the line at this index.
    Choose(usize),
    /// Start an attempt, or stop the running one.
    Try,
    /// There is something new to show.
    Redraw,
}

/// The tab.
pub struct Build {
    controller: Rc<RefCell<Controller>>,
}

impl Component for Build {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let Props { lesson, rule, .. } = ctx.props();
        let controller = CONTROLLERS.with(|controllers| controllers.of(lesson));
        let rules = chunks::entry(lesson).map_or(&[][..], |entry| rules(entry.params));
        {
            let mut controller = controller.borrow_mut();
            controller.redraw = Some(ctx.link().callback(|()| Msg::Redraw));
            controller.chosen.resize(rules.len(), 0);
            controller.show_rule(rules, rule);
        }
        Self { controller }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let mut controller = self.controller.borrow_mut();
        match msg {
            Msg::Redraw => {}
            Msg::Show(rule) => {
                controller.discard_result();
                controller.shown = rule;
            }
            Msg::Choose(line) => {
                controller.discard_result();
                let shown = controller.shown;
                if let Some(chosen) = controller.chosen.get_mut(shown) {
                    *chosen ^= 1 << line;
                }
            }
            Msg::Try if controller.work.is_some() => controller.discard_result(),
            Msg::Try => {
                drop(controller);
                start_attempt(&self.controller, ctx.props());
            }
        }
        true
    }

    /// The result of an attempt appears below the lines, possibly off screen.
    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if core::mem::take(&mut self.controller.borrow_mut().needs_scroll) {
            come_to(".build__end");
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let Some(entry) = chunks::entry(props.lesson) else {
            return Html::default();
        };
        let (rules, controller) = (rules(entry.params), self.controller.borrow());
        let Some(built) = controller.built(rules) else {
            return Html::default();
        };
        let strings = LabStrings::of(props.lang);
        let is_working = controller.work.is_some();
        let press = ctx.link().callback(|_: MouseEvent| Msg::Try);
        html! {
            <div class="build" data-role="build" data-rule={built.rule.id} data-state={state(&controller)}>
                { rule_buttons(ctx, rules, built.rule) }
                { lines(ctx, built) }
                <div class="build__press">
                    <button type="button" class="btn btn--primary" data-role="build-try" onclick={press}>
                        { if is_working { strings.search_stop } else { strings.build_try } }
                    </button>
                    { hand_in(props, built) }
                </div>
                if is_working {
                    <p role="status">{ fill(strings.build_trying, &[&controller.runs.to_string(), &BUILT_RUNS.to_string()]) }</p>
                }
                if let Some(end) = &controller.end {
                    { result(props, built, end) }
                }
            </div>
        }
    }
}

/// A rule that was built is handed in like any task.
fn hand_in(props: &Props, built: Built) -> Html {
    let task = built_task(built.rule.id);
    let mut solved = solved_before(props.lesson).into_iter();
    if !solved.any(|one| one.id == task) {
        return Html::default();
    }
    let press = props.hand_in.reform(move |_: MouseEvent| built.rule.id);
    let label = MoreStrings::of(props.lang).hand_in_open;
    html! { <button type="button" class="btn" data-role="hand-in" onclick={press}>{ label }</button> }
}

/// The value of `data-state`, which browser tests wait on.
fn state(controller: &Controller) -> &'static str {
    match (&controller.work, &controller.end) {
        (Some(_), _) => "working",
        (None, None) => "idle",
        (None, Some(Outcome::Held(_))) => "held",
        (None, Some(Outcome::Broke(..))) => "broke",
        (None, Some(Outcome::NoThread)) => "no-thread",
    }
}

/// The rules of the lesson, where there are several.
fn rule_buttons(ctx: &Context<Build>, rules: &'static [Rule], shown: &Rule) -> Html {
    let Props { lesson, prose, rules: open, lang, .. } = ctx.props();
    if rules.len() < 2 {
        return Html::default();
    }
    let solved = solved_before(lesson);
    let all = rules.iter().enumerate().filter_map(|(index, rule)| {
        let task = built_task(rule.id);
        let (is_solved, is_shown) = (solved.iter().any(|one| one.id == task), rule.id == shown.id);
        if !is_shown && !open.contains(&rule.id) {
            return None;
        }
        let press = ctx.link().callback(move |_: MouseEvent| Msg::Show(index));
        Some(html! {
            <button type="button" class="btn" data-rule={rule.id} aria-pressed={is_shown.to_string()} onclick={press}>
                { prose.title(&format!("task.{task}")) }
                if is_solved { { light(Strings::of(*lang), true) } }
            </button>
        })
    });
    html! { <div class="build__rules" role="group" aria-label={LabStrings::of(*lang).build_rules}>{ for all }</div> }
}

/// The rule's description and its lines.
fn lines(ctx: &Context<Build>, built: Built) -> Html {
    let Props { prose, lang, .. } = ctx.props();
    let about = prose.get(&format!("task.{}", built_task(built.rule.id)));
    let (title, html) = about.unwrap_or_default();
    let all = built.rule.lines.iter().enumerate().map(|(index, line)| {
        let change = ctx.link().callback(move |_: Event| Msg::Choose(index));
        html! {
            <label key={line.id} class="check build__line">
                <input type="checkbox" data-line={line.id} checked={built.has(index)} onchange={change} />
                <span>{ prose.title(&line_section_id(built.rule, line.id)) }</span>
            </label>
        }
    });
    html! {
        <fieldset>
            <legend><h2>{ title }</h2></legend>
            { prose_text(html) }
            <p class="quiet">{ LabStrings::of(*lang).build_note }</p>
            { for all }
        </fieldset>
    }
}

/// The id of the prose section that describes a line.
fn line_section_id(rule: &Rule, line: &str) -> String {
    format!("build.{}.{line}", rule.id)
}

/// The result for the chosen lines, without revealing which line would have fixed the rule.
fn result(props: &Props, built: Built, end: &Outcome) -> Html {
    let strings = LabStrings::of(props.lang);
    let (good, text) = match end {
        Outcome::NoThread => {
            return html! { <p class="notice notice--bad" role="alert">{ strings.search_no_thread }</p> };
        }
        Outcome::Broke(runs, find) => return failure_report(props, *runs, find),
        Outcome::Held(runs) => {
            let runs = runs.to_string();
            // `idle` counts the redundant lines. It is `None` if the rule is wrong, although the search found nothing.
            match built.idle() {
                Some(0) => (true, fill(strings.build_held, &[&runs])),
                Some(1) => (false, fill(strings.build_idle_one, &[&runs])),
                Some(idle) => (false, fill(strings.build_idle, &[&runs, &idle.to_string()])),
                None => (false, fill(strings.build_doubt, &[&runs])),
            }
        }
    };
    let (sign, class) = match good {
        true => (Sign::Holds, "check-row--good"),
        false => (Sign::Pending, ""),
    };
    html! {
        <div class="build__end" tabindex="-1">
            <p class={classes!("check-row__light", class)} role="status">{ icon(sign) }<span>{ text }</span></p>
            if good {
                <h3>{ strings.build_why }</h3>
                <dl>{ for built.rule.lines.iter().map(|line| reason(props, built.rule, line.id)) }</dl>
            }
        </div>
    }
}

/// Explains why a line is needed, or why it is wrong.
fn reason(props: &Props, rule: &Rule, line: &str) -> Html {
    let (title, html) = props.prose.get(&line_section_id(rule, line)).unwrap_or_default();
    html! { <><dt>{ title }</dt><dd>{ prose_text(html) }</dd></> }
}

fn failure_report(props: &Props, runs: u32, find: &HuntFind) -> Html {
    let strings = LabStrings::of(props.lang);
    let links = [find.smallest.as_ref().map(|(_, _, link)| link), find.link.as_ref()];
    let play = links.into_iter().flatten().next().map(|link| {
        let route = LessonRoute {
            run: Some(link.clone()),
            overdue: Some(find.property.clone()),
            ..LessonRoute::start(props.lesson)
        };
        html! { <a class="btn" data-role="build-play" href={route.hash()}>{ strings.build_play }</a> }
    });
    html! {
        <div class="build__end" tabindex="-1">
            <p class="check-row__light check-row--bad" role="status">
                { icon(Sign::Violated) }<span>{ fill(strings.build_broke, &[&runs.to_string()]) }</span>
            </p>
            <p>{ find.why.get(props.lang) }</p>
            { play }
        </div>
    }
}

/// The search that tries these lines.
fn hunt(entry: &'static Entry, built: Built) -> Option<Hunt> {
    let task = task_of(entry, built)?;
    let params = built.tried_in(entry.params, task.params).ok()?;
    let run = (entry.open)(params, SEED).ok()?;
    Some(Hunt {
        lesson: entry.about.id.to_owned(),
        link: run.link().ok()?,
        variant: None,
        property: None,
        runs_max: BUILT_RUNS,
        // Stored solutions were judged by the random runs alone.
        is_guided: false,
        disk_faults: Vec::new(),
        budgets: Budgets::default(),
        states_max: 0,
        seconds_max: SECONDS_MAX,
        is_every: false,
    })
}

/// One attempt. Its messages are ignored once the next attempt starts or a line changes.
#[derive(Clone)]
struct Attempt {
    controller: Rc<RefCell<Controller>>,
    number: u32,
}

impl Attempt {
    fn update_if_current(&self, change: impl FnOnce(&mut Controller)) {
        let redraw = {
            let mut controller = self.controller.borrow_mut();
            if controller.attempts != self.number {
                return;
            }
            change(&mut controller);
            controller.redraw.clone()
        };
        if let Some(redraw) = redraw {
            redraw.emit(());
        }
    }

    fn end(&self, end: Outcome) {
        self.update_if_current(|controller| {
            controller.work = None;
            controller.end = Some(end);
            controller.needs_scroll = true;
        });
    }
}

/// Begins to try the lines.
fn start_attempt(controller: &Rc<RefCell<Controller>>, props: &Props) {
    let Some(entry) = chunks::entry(props.lesson) else {
        return;
    };
    let built = controller.borrow().built(rules(entry.params));
    let Some((built, hunt)) = built.and_then(|built| Some((built, hunt(entry, built)?))) else {
        return;
    };
    controller.borrow_mut().discard_result();
    let attempt = Attempt { controller: controller.clone(), number: controller.borrow().attempts };
    let title = props.prose.title(&format!("task.{}", built_task(built.rule.id)));
    let (failed_attempt, say) = (attempt.clone(), props.say.clone());
    let background = Background::start(
        &Task::Hunt(hunt),
        move |reply| match reply {
            Said::Hunting(HuntProgress::Random(runs, _)) => {
                attempt.update_if_current(|controller| controller.runs = runs)
            }
            Said::Hunted(Some(report)) => attempt.end(match report.end {
                HuntEnd::Found(find) => Outcome::Broke(report.runs, find),
                HuntEnd::Nothing | HuntEnd::BrokenAlready => {
                    if built.idle() == Some(0) && save_solution(entry, built) {
                        say.emit(title.to_string());
                    }
                    Outcome::Held(report.runs)
                }
            }),
            _ => {}
        },
        move || failed_attempt.end(Outcome::NoThread),
    );
    let mut controller = controller.borrow_mut();
    match background {
        Some(background) => controller.work = Some(background),
        None => controller.end = Some(Outcome::NoThread),
    }
}

/// Makes and saves a run that solves the task with this rule, for handing in. Returns whether the task is newly solved.
fn save_solution(entry: &'static Entry, built: Built) -> bool {
    let Some((task, link)) = proof(entry, built, enrolment::seed) else {
        return false;
    };
    let link = Callback::from(move |()| Some(link.clone()));
    let (new, _) = keep_solved(entry.about.id, &[task], &link);
    !new.is_empty()
}
