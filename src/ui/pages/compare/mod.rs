//! Side by side: runs that go through the same scenario on one clock, with the costs and benefits of each.

mod pasted_links;
mod runs;
mod table;

use crate::i18n::Lang;
use crate::lessons::{COMPARISONS, Comparison};
use crate::session::SideBySide;
use crate::sim::Micros;
use crate::strings::{LabStrings, Strings};
use crate::ui::browser::animation::{Frames, Pace, STEPS_PER_FRAME, reduced_motion, speed_words};
use crate::ui::browser::chunks::{Chunk, use_chunks};
use crate::ui::browser::deferred::Deferred;
use crate::ui::model::route::{LessonRoute, Page};
use crate::ui::stage::pick::toggled;
use crate::ui::stage::{Painter, Pick, Stage};
use crate::ui::widgets::icons::{Sign, icon};
use kit::board::Staging;
use pasted_links::PastedLinks;
pub use runs::ShownComparison;
use std::rc::Rc;
use yew::prelude::*;

/// How long a lost message stays, in milliseconds of real time.
const LINGER_MS: u64 = 600;
/// The speeds to choose from, in thousandths of real time.
const SPEEDS: [u32; 3] = [50, 250, 1_000];
/// How much time is skipped at once.
const SKIP: Micros = Micros::from_s(10);

/// The properties of the page.
#[derive(PartialEq, Properties)]
pub struct PageProps {
    /// The reader's language.
    pub lang: Lang,
    /// The URL's target: a built-in comparison, or links to runs. Empty for the first built-in one.
    pub detail: AttrValue,
}

/// The page.
#[component]
pub fn ComparePage(props: &PageProps) -> Html {
    let PageProps { lang, detail } = props;
    let lang = *lang;
    let detail = match detail.as_str() {
        "" => COMPARISONS[0].id,
        asked => asked,
    };
    let lessons = runs::lessons(detail);
    let chunks: Vec<Chunk> = lessons.into_iter().map(Chunk::Lesson).collect();
    let placeholder = use_chunks(&chunks);
    let link = |comparison: &'static Comparison| {
        let here = detail == comparison.id;
        html! {
            <a class="btn" href={address(&format!("/{}", comparison.id))} aria-current={here.then_some("page")}>
                { comparison.title.get(lang) }
            </a>
        }
    };
    let shown = match placeholder {
        Some(placeholder) => placeholder,
        None => match ShownComparison::of(detail, lang) {
            Ok(shown) => html! { <Compare key={detail} {lang} shown={Rc::new(shown)} /> },
            Err(problem) => problem,
        },
    };
    html! {
        <>
            <h1>{ Strings::of(lang).compare }</h1>
            <nav class="beside__row beside__choices" aria-label={Strings::of(lang).compare}>{ for COMPARISONS.iter().map(link) }</nav>
            { shown }
            <PastedLinks {lang} />
        </>
    }
}

/// The address of a comparison; `rest` follows the name of the page.
fn address(rest: &str) -> String {
    format!("#/{}{rest}", Page::Compare.name())
}

fn go_to(address: &str) {
    if let Some(window) = web_sys::window() {
        // Any text can be the part of an address after its `#`.
        let _ = window.location().set_hash(address);
    }
}

/// The properties of [`Compare`].
#[derive(Properties)]
pub struct Props {
    /// The reader's language.
    pub lang: Lang,
    /// The comparison to show.
    pub shown: Rc<ShownComparison>,
}

/// Ignores `shown`: another comparison has another key, and so gets a new component.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.lang == other.lang
    }
}

/// The comparison's messages.
pub enum Msg {
    /// A frame, at this time in milliseconds.
    Frame(f64),
    /// Play, or pause.
    Toggle,
    /// Ten seconds later.
    SkipAhead,
    /// From the beginning, with this seed.
    RestartWithSeed(u64),
    /// How fast, in thousandths of real time.
    Speed(u32),
    /// Something was clicked on the stage of this run.
    Pick(usize, Pick),
    /// This run is to be opened in its lesson.
    Open(usize),
}

/// The runs, played on one clock.
pub struct Compare {
    runs: SideBySide,
    seed: u64,
    views: Vec<View>,
    frames: Frames,
    pace: Pace,
    playing: bool,
    speed_milli: u32,
    /// The time that is being skipped to.
    skip_to: Option<Micros>,
}

/// How a run is drawn.
#[derive(Default)]
struct View {
    staging: Rc<Staging>,
    painter: Painter,
}

impl Component for Compare {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        let seed = ctx.props().shown.runs.seed;
        let mut compare = Self {
            runs: ctx.props().shown.runs.begin(seed),
            seed,
            views: Vec::new(),
            frames: Frames::new(move |frame_ms| link.send_message(Msg::Frame(frame_ms))),
            pace: Pace::default(),
            playing: false,
            speed_milli: SPEEDS[1],
            skip_to: None,
        };
        compare.draw(ctx);
        // Do not autoplay if the reader prefers reduced motion.
        if !reduced_motion() {
            compare.play(true);
        }
        compare
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        self.draw(ctx);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Frame(frame_ms) => self.frame(frame_ms),
            Msg::Toggle => self.play(!self.playing),
            Msg::SkipAhead => {
                self.skip_to = Some(self.runs.now() + SKIP);
                self.frames.start();
            }
            Msg::RestartWithSeed(seed) => {
                self.runs = ctx.props().shown.runs.begin(seed);
                (self.seed, self.skip_to) = (seed, None);
                self.views.clear();
            }
            Msg::Speed(speed_milli) => self.speed_milli = speed_milli,
            Msg::Pick(index, pick) => self.pick(index, pick),
            Msg::Open(index) => self.open(index),
        }
        self.draw(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { lang, shown } = ctx.props();
        let sides = self.runs.sides().zip(&self.views).zip(&shown.names);
        let stages = sides.enumerate().map(|(index, ((_, view), name))| self.stage(ctx, index, view, name));
        html! {
            <section data-seed={self.seed.to_string()} data-playing={self.playing.to_string()}>
                <h2 class="unseen">{ shown.title.clone() }</h2>
                <p>{ shown.happens }</p>
                { self.controls(ctx) }
                <div class="compare">{ for stages }</div>
                <p>{ LabStrings::of(*lang).compare_intro }</p>
                if self.runs.is_over() { <p class="notice" role="status">{ LabStrings::of(*lang).compare_over }</p> }
                { table::table(*lang, &self.runs, &shown.names, &ctx.link().callback(Msg::Open)) }
                <p>{ shown.words }</p>
                <p class="quiet">{ LabStrings::of(*lang).compare_counts }</p>
                <p class="quiet">{ LabStrings::of(*lang).compare_caveats }</p>
            </section>
        }
    }
}

impl Compare {
    fn play(&mut self, on: bool) {
        self.playing = on;
        self.pace.stop();
        match on {
            true => self.frames.start(),
            false => self.frames.stop(),
        }
    }

    fn frame(&mut self, frame_ms: f64) {
        let now = self.runs.now();
        if let Some(until) = self.skip_to {
            if self.runs.advance(until, STEPS_PER_FRAME) || self.runs.now() == now {
                self.skip_to = None;
                // The clock goes on from here.
                self.play(self.playing);
            }
            return;
        }
        let due = self.pace.due(frame_ms, self.speed_milli);
        self.runs.advance(now + due, STEPS_PER_FRAME);
        if self.runs.is_over() {
            self.play(false);
        }
    }

    fn draw(&mut self, ctx: &Context<Self>) {
        let lang = ctx.props().lang;
        let linger = Micros(LINGER_MS * u64::from(self.speed_milli));
        self.views.resize_with(self.runs.sides().len(), View::default);
        for ((run, _), view) in self.runs.sides().zip(&mut self.views) {
            let now = run.status().now;
            view.painter.set_now(now);
            let staging = run.staging(linger, None, lang);
            if *view.staging == staging {
                view.painter.paint(now);
            } else {
                view.staging = Rc::new(staging);
            }
        }
    }

    fn open(&self, index: usize) {
        let (run, _) = self.runs.sides().nth(index).expect("a button for each run");
        // A comparison's run has few inputs, so it is not too long for a link.
        if let Ok(link) = run.link() {
            let route = LessonRoute { run: Some(link), ..LessonRoute::start(run.about().id) };
            go_to(&route.hash());
        }
    }

    /// Breaks or repairs the clicked item in every run.
    fn pick(&mut self, index: usize, pick: Pick) {
        let Some(View { staging, .. }) = self.views.get(index) else {
            return;
        };
        // A message exists in only one of the runs, so it cannot be dropped in all.
        if matches!(pick, Pick::Message(_)) {
            return;
        }
        for input in toggled(&staging.scene, pick) {
            self.runs.act(&input);
        }
    }

    fn stage(&self, ctx: &Context<Self>, index: usize, view: &View, name: &str) -> Html {
        html! {
            <figure key={index} class="glimpse">
                <figcaption><strong>{ name.to_owned() }</strong></figcaption>
                <div class="stage">
                    <Deferred><Stage staging={view.staging.clone()} lang={ctx.props().lang} painter={view.painter.clone()}
                        on_pick={ctx.link().callback(move |pick| Msg::Pick(index, pick))} /></Deferred>
                </div>
            </figure>
        }
    }

    fn controls(&self, ctx: &Context<Self>) -> Html {
        let (strings, lab, link) = (Strings::of(ctx.props().lang), LabStrings::of(ctx.props().lang), ctx.link());
        let (sign, name) = match self.playing {
            true => (Sign::Pause, strings.pause),
            false => (Sign::Play, strings.play),
        };
        let seed = self.seed;
        let speed = |milli: u32| {
            html! {
                <button type="button" class="btn" aria-pressed={(milli == self.speed_milli).to_string()}
                    onclick={link.callback(move |_: MouseEvent| Msg::Speed(milli))}>
                    { format!("{}/s", speed_words(milli)) }
                </button>
            }
        };
        html! {
            <div class="beside__row beside__choices">
                <button type="button" class="btn btn--primary" onclick={link.callback(|_: MouseEvent| Msg::Toggle)}>
                    { icon(sign) }{ name }
                </button>
                <button type="button" class="btn" onclick={link.callback(|_: MouseEvent| Msg::SkipAhead)}>
                    { lab.compare_ahead }
                </button>
                <button type="button" class="btn" onclick={link.callback(move |_: MouseEvent| Msg::RestartWithSeed(seed))}>
                    { icon(Sign::Restart) }{ strings.actions().restart }
                </button>
                <button type="button" class="btn" onclick={link.callback(move |_: MouseEvent| Msg::RestartWithSeed(seed + 1))}>
                    { icon(Sign::Seed) }{ strings.actions().new_seed }
                </button>
                <span class="beside__row" role="group" aria-label={strings.actions().speed}>{ for SPEEDS.map(speed) }</span>
                <output data-role="now">{ self.runs.now().to_string() }</output>
            </div>
        }
    }
}
