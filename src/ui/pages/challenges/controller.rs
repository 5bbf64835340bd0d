//! The page of one challenge: its state, and what each press does.

use crate::i18n::Lang;
use crate::lessons::Opening;
use crate::session::Session;
use crate::sim::{Micros, NodeId};
use crate::ui::browser::animation::{FRAME_MS_MAX, Frames, reduced_motion};
use crate::ui::browser::focus::{bring, come_to, find};
use crate::ui::browser::settings::Prefs;
use crate::ui::browser::site_url;
use crate::ui::model::challenge::address::{self, Links};
use crate::ui::model::challenge::attempt::{Attempt, Refusal};
use crate::ui::model::challenge::dare::Beginning;
use crate::ui::model::challenge::names::PlainNames;
use crate::ui::model::challenge::picture::on_stage;
use crate::ui::model::challenge::playback::Playback;
use crate::ui::model::challenge::program::Program;
use crate::ui::model::challenge::replay::Replay;
use crate::ui::model::challenge::tools::Offer;
use crate::ui::model::challenge::{Challenge, Patch, System, list};
use crate::ui::site::challenge_progress::{progress, record, set_repair_due};
use crate::ui::stage::{Painter, Pick};
use kit::board::Staging;
use kit::session::harm::Harm;
use std::rc::Rc;
use yew::prelude::*;

/// For how long a lost message stays on the stage.
pub const LINGER: Micros = Micros::from_ms(15);

const FORWARD: &str = "[data-role=forward]";
const FIRST_TARGET: &str = "[data-role=target]";
pub const HEADING: &str = ".challenge h1";

#[derive(Properties)]
pub struct Props {
    pub challenge: &'static Challenge,
    pub opening: &'static Opening,
    /// The runs to begin with.
    pub links: Links<String>,
    pub prefs: Prefs,
}

/// Only the settings change while the page is open.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.prefs == other.prefs
    }
}

#[derive(Clone)]
pub enum Msg {
    /// A frame, at this time in milliseconds.
    Frame(f64),
    /// The button of the tool with this index.
    Tool(usize),
    Pick(Pick),
    Make(Offer),
    Cancel,
    /// A press on buttons that have only just appeared.
    EarlyPress,
    GoOn,
    Step,
    Undo,
    Hint,
    Begin(System),
    ListPatches,
    Replay(&'static Patch),
    WatchDare,
    /// Back to the attempt.
    Back,
}

#[derive(Copy, Clone, PartialEq)]
pub enum Warning {
    Link(Refusal),
    NotStored,
    /// The forward button has found no event.
    NothingHappens,
}

/// What the page is about.
pub enum View {
    Attempt,
    Patches,
    Replay(Replay),
    /// The run of whoever sent the dare.
    Dare,
}

pub struct Controller {
    pub attempt: Attempt,
    pub view: View,
    /// The patches on which an attack has been replayed.
    pub tried: Vec<&'static Patch>,
    /// While it plays, the stage shows its run, and the text waits for its end.
    pub playback: Option<Playback>,
    /// The targets that are listed in the place of the tools.
    pub choices: Vec<Offer>,
    /// The name of their tool. It is empty after a press on the stage.
    pub chosen_tool: String,
    pub hint_count: usize,
    /// Changes with each early press, so that the buttons begin to wait again.
    pub is_odd_wait: bool,
    pub warning: Option<Warning>,
    /// The solution that came with the address.
    pub dare: Option<Attempt>,
    /// The address came with this solution, which anybody may have made.
    pub is_given: bool,
    pub staging: Rc<Staging>,
    pub harm: Harm,
    pub names: PlainNames,
    /// The run's id of each node on the stage.
    pub nodes: Vec<NodeId>,
    pub painter: Painter,
    frames: Frames,
    last_frame_ms: Option<f64>,
    /// The selector of what gets the focus after the next render.
    focus: Option<&'static str>,
}

impl Component for Controller {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let (&Props { challenge, opening, .. }, scope) = (ctx.props(), ctx.link().clone());
        let links = Links { run: ctx.props().links.run.as_deref(), dare: ctx.props().links.dare.as_deref() };
        let Beginning { attempt, dare, refusal } = Beginning::of(challenge, &links, &progress(), opening);
        let warning = refusal.map(Warning::Link);
        let comes_from_home_page = list::number(challenge) == 1 && progress().is_repair_due();
        let mut page = Self {
            dare,
            is_given: links.run.is_some() && attempt.is_solved() && !comes_from_home_page,
            names: PlainNames::default(),
            harm: Harm::default(),
            attempt,
            view: View::Attempt,
            tried: Vec::new(),
            playback: None,
            choices: Vec::new(),
            chosen_tool: String::new(),
            hint_count: 0,
            is_odd_wait: false,
            warning,
            staging: Rc::default(),
            nodes: Vec::new(),
            painter: Painter::default(),
            frames: Frames::new(move |frame_ms| scope.send_message(Msg::Frame(frame_ms))),
            last_frame_ms: None,
            focus: None,
        };
        if comes_from_home_page {
            set_repair_due(false);
        }
        if let Some(patch) = address::asked_patch(&site_url::asked(), challenge)
            && page.attempt.is_solved()
        {
            page.view = View::Replay(Replay::of(&page.attempt, patch, opening).0);
            page.tried.push(patch);
        }
        page.draw(ctx.props().prefs.lang());
        if warning.is_none() {
            page.keep_address();
        }
        page
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        self.choices.clear();
        self.draw(ctx.props().prefs.lang());
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let lang = ctx.props().prefs.lang();
        match msg {
            Msg::Frame(frame_ms) => return self.frame(frame_ms, lang),
            Msg::EarlyPress => self.is_odd_wait = !self.is_odd_wait,
            // A press during the last playback only ends it, since the ending has not been seen yet.
            _ if self.playback.is_some() && self.shown_attempt().is_solved() => self.stop(),
            msg => {
                self.stop();
                self.press(msg, ctx.props().opening, lang);
            }
        }
        self.is_given &= self.attempt.is_solved();
        self.draw(lang);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        self.page(ctx)
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if let Some(selector) = self.focus.take() {
            come_to(selector);
        }
        // A remark that has just appeared may lie below the column's edge.
        if let Some(remark) = find(".challenge__remarks > :last-child").filter(|_| self.playback.is_none()) {
            bring(&remark);
        }
    }
}

/// Records a round that has been won.
fn store(attempt: &Attempt) -> Option<Warning> {
    let id = attempt.system.id().filter(|_| attempt.is_solved())?;
    (!record(&id, attempt.move_count())).then_some(Warning::NotStored)
}

impl Controller {
    fn press(&mut self, msg: Msg, opening: &Opening, lang: Lang) {
        let was_choosing = !core::mem::take(&mut self.choices).is_empty();
        self.warning = None;
        let turns_page = matches!(msg, Msg::Begin(_) | Msg::ListPatches | Msg::Replay(_) | Msg::WatchDare | Msg::Back);
        self.focus = turns_page.then_some(HEADING).or(was_choosing.then_some(FORWARD));
        match msg {
            Msg::Frame(_) | Msg::EarlyPress | Msg::Cancel => {}
            Msg::Tool(index) => match self.attempt.buttons(lang).swap_remove(index) {
                button if button.asks_target => self.choose(button.label, button.offers),
                button => button.offers.first().into_iter().for_each(|offer| self.make(offer)),
            },
            Msg::Pick(_) if self.shown_attempt().is_solved() => {}
            Msg::Pick(pick) => self.choose(String::new(), self.offers_on(pick, lang)),
            Msg::Make(offer) => self.make(&offer),
            Msg::GoOn => {
                let playback = self.attempt.go_on();
                self.play_on(playback);
            }
            Msg::Step => {
                let playback = self.attempt.step();
                self.play_on(playback);
            }
            Msg::Undo => {
                self.attempt.undo();
                self.jump_to(View::Attempt);
            }
            Msg::Hint => {
                self.hint_count += 1;
                self.focus = Some(".challenge__hint:last-of-type");
            }
            Msg::Begin(system) => {
                if system != self.attempt.system {
                    self.hint_count = 0;
                }
                self.attempt = Attempt::new(system, opening);
                self.jump_to(View::Attempt);
            }
            Msg::ListPatches => self.jump_to(View::Patches),
            Msg::Replay(patch) => {
                let (replay, playback) = Replay::of(&self.attempt, patch, opening);
                self.warning = replay.won_round.as_ref().and_then(store);
                self.tried.push(patch);
                self.jump_to(View::Replay(replay));
                self.start(playback);
            }
            Msg::WatchDare => {
                self.jump_to(View::Dare);
                if let Some(dare) = &self.dare {
                    self.start(dare.playback());
                }
            }
            Msg::Back => self.jump_to(View::Attempt),
        }
    }

    /// The message for a press on the stage: the listed offer that has this target, if there is one.
    pub fn on_pick(&self, ctx: &Context<Self>) -> Callback<Pick> {
        let targets =
            Vec::from_iter(self.choices.iter().filter_map(|it| Some((on_stage(&self.nodes, it.thing?)?, it.clone()))));
        ctx.link().callback(move |pick| match &Vec::from_iter(targets.iter().filter(|(thing, _)| *thing == pick))[..] {
            [(_, offer)] => Msg::Make(offer.clone()),
            _ => Msg::Pick(pick),
        })
    }

    /// What all tools offer for one thing on the stage, each under its tool's name.
    fn offers_on(&self, pick: Pick, lang: Lang) -> Vec<Offer> {
        let mut offers = Vec::new();
        for button in self.attempt.buttons(lang) {
            let fitting =
                button.offers.iter().filter(|it| it.thing.and_then(|it| on_stage(&self.nodes, it)) == Some(pick));
            offers.extend(fitting.map(|offer| Offer { label: button.title_of(offer, lang), ..offer.clone() }));
        }
        offers
    }

    fn choose(&mut self, tool: String, offers: Vec<Offer>) {
        if !offers.is_empty() {
            self.focus = Some(FIRST_TARGET);
        }
        (self.chosen_tool, self.choices) = (tool, offers);
    }

    fn make(&mut self, offer: &Offer) {
        let playback = self.attempt.make(offer);
        self.play_on(Some(playback));
    }

    fn play_on(&mut self, playback: Option<Playback>) {
        let Some(playback) = playback else { return self.warning = Some(Warning::NothingHappens) };
        self.warning = store(&self.attempt);
        self.keep_address();
        self.start(playback);
    }

    fn start(&mut self, playback: Playback) {
        let is_seen = !playback.legs.is_empty() && !reduced_motion();
        (self.playback, self.last_frame_ms) = (Some(playback), None);
        if is_seen { self.frames.start() } else { self.stop() }
    }

    fn stop(&mut self) {
        self.frames.stop();
        if self.playback.take().is_some() && self.shown_attempt().is_solved() {
            self.focus = Some(HEADING);
        }
    }

    /// Takes the stage to another moment or run, whose messages may have the ids of the old ones.
    fn jump_to(&mut self, view: View) {
        (self.view, self.painter, self.staging) = (view, Painter::default(), Rc::default());
        self.keep_address();
    }

    /// Returns whether to render again, which is not needed if messages have only moved.
    fn frame(&mut self, frame_ms: f64, lang: Lang) -> bool {
        let Some(playback) = &mut self.playback else { return false };
        let elapsed_ms = self.last_frame_ms.replace(frame_ms).map_or(0.0, |last| (frame_ms - last).min(FRAME_MS_MAX));
        let step = playback.run.status().step;
        if !playback.frame(elapsed_ms) {
            self.stop();
        } else if playback.run.status().step == step {
            self.painter.paint(playback.run.status().now);
            return false;
        }
        self.draw(lang);
        true
    }

    pub fn replay(&self) -> Option<&Replay> {
        if let View::Replay(replay) = &self.view { Some(replay) } else { None }
    }

    /// The reader's attempt, unless they are watching the sender's.
    pub fn shown_attempt(&self) -> &Attempt {
        self.dare.as_ref().filter(|_| matches!(self.view, View::Dare)).unwrap_or(&self.attempt)
    }

    /// The dare, if it is for the round that is played.
    pub fn open_dare(&self) -> Option<&Attempt> {
        self.dare.as_ref().filter(|dare| dare.system == self.attempt.system)
    }

    /// The run that the stage shows.
    pub fn shown(&self) -> &Session {
        let playing = self.playback.as_ref().map(|playback| &*playback.run);
        playing.or(self.replay().map(|replay| &*replay.run)).unwrap_or(self.shown_attempt().run())
    }

    /// The system of that run.
    pub fn system(&self) -> System {
        self.replay().map_or(self.shown_attempt().system, |replay| replay.system)
    }

    fn draw(&mut self, lang: Lang) {
        let (system, picture) = (self.system(), &self.system().round.picture);
        let drawing = picture.draw(self.shown(), &Program::of(system), LINGER, lang);
        self.names = PlainNames::of(self.shown(), picture, lang);
        self.harm = system.round.harm(self.shown(), lang);
        self.painter.set_now(self.shown().status().now);
        (self.staging, self.nodes) = (Rc::new(drawing.staging), drawing.nodes);
    }

    /// The attempt's link. `None` if it is too long, or nothing has been done.
    pub fn link(&self) -> Option<String> {
        let is_begun = self.attempt.can_undo() || self.attempt.system.patch.is_some();
        self.attempt.run().link().ok().filter(|_| is_begun)
    }

    /// A reload goes on with the same run, or the same verdict.
    fn keep_address(&self) {
        let (run, dare) = (self.link(), self.dare.as_ref().and_then(|dare| dare.run().link().ok()));
        let challenge = self.attempt.system.challenge;
        let mut hash = Links { run: run.as_deref(), dare: dare.as_deref() }.hash(challenge);
        if let Some(replay) = self.replay()
            && run.is_some()
        {
            hash = address::with_patch(&hash, challenge, replay.patch);
        }
        // With a hash, the first challenge's own page would no longer be shown while it loads.
        if hash != site_url::asked() {
            site_url::replace(&hash);
        }
    }
}
