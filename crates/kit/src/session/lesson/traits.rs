//! The five traits that a lesson implements: its set-up, picture, wording, claims and teaching. A lesson is a type
//! without a value; each trait is implemented in one file of its folder.

use super::aftermath::{Aftermath, Cause, Conclusion};
use super::declarations::{
    About, Backdrop, Breakage, Gauge, Handled, LieChoice, MarkKind, NodeView, Place, Prediction, ReadStatedTask,
    Refutation, Role, Story, StoryStep, Task, Track, Without,
};
use super::experiment::Experiment;
use super::harm::TaskHarm;
use super::history_judge::HistoryJudge;
use super::logs::Logs;
use super::outlook::Outlook;
use super::params::{Param, Params};
use super::playground::{Playground, Promise};
use super::recent_events::Seen;
use super::rows::{MessageKind, Rows, Wanted};
use super::samples::{Past, Sampling};
use super::service::Service;
use super::spans::ReadSpans;
use super::story::Script;
use super::tolerance::Tolerance;
use super::trial::TrialRequest;
use crate::scene::{
    Capsule, Chart, Fact, Glance, Glyph, Lamp, NodeKind, NodeTable, Operation, Pictogram, SceneSet, Site, Subject, Zone,
};
use engine::checks::Watch;
use engine::checks::linearizable::Judged;
use engine::explore::Planned;
use engine::explore::random::Setting;
use engine::i18n::{Lang, Text};
use engine::sim::{InFlight, Input, Lie, Micros, NodeId, Protocol, Random, Record, World, WorldConfig};

/// The messages of a lesson's protocol.
pub type MessageOf<L> = <<L as Lesson>::P as Protocol>::Message;
/// The timers of a lesson's protocol.
pub type TimerOf<L> = <<L as Lesson>::P as Protocol>::Timer;
/// The notes of a lesson's protocol.
pub type NoteOf<L> = <<L as Lesson>::P as Protocol>::Note;
/// The requests of a lesson's protocol.
pub type RequestOf<L> = <<L as Lesson>::P as Protocol>::Request;
/// The replies of a lesson's protocol.
pub type ReplyOf<L> = <<L as Lesson>::P as Protocol>::Reply;

/// See [`Picture::HISTORY`].
pub type ReadHistory<P> = fn(&mut dyn Iterator<Item = &Record<P>>, Lang) -> Vec<Operation>;

/// `L::ROWS`, for the default methods that need it. Using such a default without `ROWS` is a compile error.
fn rows<L: Lesson + ?Sized>() -> Rows<L::P> {
    const { L::ROWS.expect("give the lesson ROWS, or write glyph, glance, inspect, message, note and mark") }
}

/// The set-up: one protocol, its parameters, and the world that a run starts in.
pub trait Lesson: 'static {
    /// The algorithm.
    type P: Protocol;

    /// The lesson's entry in the map.
    const ABOUT: &'static About;
    /// A one-sentence summary. It is kept separate because only lesson lists show it.
    const SUMMARY: Text;
    /// The question that it answers, short enough for its tile on the map.
    const QUESTION: Text = Self::SUMMARY;
    /// Its stories, in the order of [`Lesson::TRACKS`]. A lesson without tracks has one.
    const STORIES: &'static [Story] = &[];
    /// Its parameters.
    const PARAMS: &'static [Param];
    /// The roles that faults can name.
    const ROLES: &'static [Role] = &[];
    /// Its parts, each selected by parameters; empty if it is not divided.
    const TRACKS: &'static [Track] = &[];
    /// How fast virtual time runs when play is first pressed, in thousandths of real time.
    const SPEED_MILLI: u32;
    /// For the still picture on the home page: the time of the first request, and the time at which the run is frozen.
    /// Messages should then be in flight, and cover no node or label.
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(210), Micros::from_ms(253));
    /// Whether searches also crash, pause and partition the clients, and disturb their clocks. This is needed where
    /// the clients run the algorithm.
    const CLIENTS_FAIL: bool = false;
    /// The one description of its messages, notes and nodes. The methods of [`Picture`] and [`Wording`] that describe
    /// those read it, unless the lesson writes them itself.
    const ROWS: Option<Rows<Self::P>> = None;
    /// Names for the fields of its tuple notes in exports, as (variants, field names), both separated by spaces:
    /// `("Copying Copied", "block node")`. A note whose only field is a node needs no entry.
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] = &[];
    /// Recognises inputs that earlier releases would misread. A link with one is marked, so that they refuse it.
    const IS_NEWER_ACT: Option<fn(&Input) -> bool> = None;

    /// The algorithm, configured.
    fn protocol(params: &Params) -> Self::P;
    /// The world that a run starts in.
    fn config(params: &Params, seed: u64) -> WorldConfig;
    /// Roughly how long the protocol takes to recover from a fault. Random faults occur at this pace, and an
    /// *eventually* gets many times as long to be satisfied.
    fn pace(params: &Params) -> Micros {
        let _ = params;
        Micros::from_ms(500)
    }
    /// The maximum clock drift that random faults may cause in either direction, in parts per million, if the
    /// lesson's claims depend on bounded drift; `None` if they do not rely on clocks.
    fn drift_max_ppm(params: &Params) -> Option<i32> {
        let _ = params;
        None
    }
    /// Whether these settings had right timers already in release 0.1.9. In all others, its links have
    /// [old timers](World::keep_old_timers). Leave this as it is in a new lesson.
    fn always_had_right_timers(params: &Params) -> bool {
        let _ = params;
        false
    }
    /// Those of [`Lesson::ROLES`] that a node can hold with these parameters; the page offers no other.
    fn roles(params: &Params) -> &'static [Role] {
        let _ = params;
        Self::ROLES
    }
    /// Whether a value of a parameter means something in a run with these; the page offers no other. A row says
    /// so with `when`: see [`crate::param!`]. Only a condition that compares values needs more.
    fn offers(params: &Params, key: &str, value: i64) -> bool {
        params.offers(Self::PARAMS, key, value)
    }
}

/// The view of a lesson: the contents of the stage and the State tab.
pub trait Picture: Lesson {
    /// Cached data that is expensive to compute and stays the same from one backdrop or chart of a run to the next.
    type Memo: Default;
    /// The numbers that a run keeps as it goes, for [`Picture::chart`]; `None` for a lesson without a chart.
    const SAMPLING: Option<Sampling<Self::P>> = None;

    /// Reads the clients' operations from a run's latest records, in the order of their calls. The stage draws them in a
    /// zone of the form [`crate::scene::Form::History`].
    const HISTORY: Option<ReadHistory<Self::P>> = None;

    /// Whether the lesson itself shows how far off each clock is. A node then gets no sign for the offset of its
    /// hardware clock, which would contradict a clock that the protocol has corrected.
    const SHOWS_CLOCKS: bool = false;

    /// The names of the State tab's rows that a node cannot know, because they read other nodes, the network or the true
    /// time. `"role"` stands for its role. *See as this node* hides them.
    const OBSERVED: &'static [&'static str] = &[];

    /// The node positions, one per node. The stage stretches them for nodes that are in no zone. The default
    /// is a ring, which is enough for a lesson whose zones hold all its nodes.
    fn places(params: &Params) -> Vec<Place> {
        Place::ring(Self::protocol(params).node_count())
    }
    /// Where the nodes stand on a wide stage and on a tall one, and how large their plates are.
    fn zones(params: &Params, lang: Lang) -> Vec<Zone> {
        let _ = (params, lang);
        Vec::new()
    }
    /// In free play on a narrow screen, draws the nodes as discs and their state as this table. Give one if the plates
    /// leave the arrows no room. A run with more than 12 nodes, a backdrop or sites keeps its plates.
    fn table(params: &Params) -> Option<&'static NodeTable> {
        let _ = params;
        None
    }
    /// What a node is.
    fn kind(world: &World<Self::P>, id: NodeId, lang: Lang) -> NodeKind {
        match Self::is_server(world, id) {
            true => NodeKind::new(Pictogram::Server, lang.pick("Server", "服务器")),
            false => NodeKind::new(Pictogram::Laptop, lang.pick("Client", "客户端")),
        }
    }
    /// What a node's plate says, the most important first. A plate shows as many as its zone has rows, and always
    /// those that a card points at. With `None` it shows the badge, the dots and the strip of the glance.
    fn facts(world: &World<Self::P>, id: NodeId, lang: Lang) -> Option<Vec<Fact>> {
        Some(Self::ROWS?.facts(world, id, lang, false).shown)
    }
    /// The name of the step of its program at which a node stands. Unlike its role, it is the same in every language.
    fn program_step(world: &World<Self::P>, id: NodeId) -> Option<&'static str> {
        let _ = (world, id);
        None
    }
    /// The sign on a node that has been made to lie.
    fn lying(lang: Lang) -> &'static str {
        lang.pick("lies", "说谎")
    }
    /// What a message says on the stage. With `None` it shows its letters and their meaning from the glossary.
    fn capsule(message: &MessageOf<Self>, lang: Lang) -> Option<Capsule> {
        (Self::ROWS?.message)(message, Wanted::Label(lang)).capsule()
    }
    /// A word or two for a note that the history strip shows, such as `timeout`.
    fn moment(note: &NoteOf<Self>, lang: Lang) -> Option<&'static str> {
        (Self::ROWS?.note)(note, None, lang).moment
    }
    /// A node's name, such as `S1`.
    fn name(world: &World<Self::P>, id: NodeId) -> String;
    /// True for servers, which partitions are made of; false for clients and the like.
    fn is_server(world: &World<Self::P>, id: NodeId) -> bool;
    /// Whether the stage draws the link between two nodes while nothing is on it and nothing is
    /// wrong with it; among many nodes most links would only be in the way.
    fn is_linked(world: &World<Self::P>, a: NodeId, b: NodeId) -> bool {
        let _ = (world, a, b);
        true
    }
    /// A node as shown on the stage; also called for a node that is down (using its disk).
    fn glance(world: &World<Self::P>, id: NodeId, lang: Lang) -> Glance {
        rows::<Self>().facts(world, id, lang, false).into_glance()
    }
    /// A node as shown in the State tab; names and values use the paper's terms.
    fn inspect(world: &World<Self::P>, id: NodeId, lang: Lang) -> NodeView {
        let facts = rows::<Self>().facts(world, id, lang, true);
        let role = match world.node(id) {
            Some(_) => facts.role_or(Self::kind(world, id, lang).noun),
            None => lang.pick("down", "已宕机").to_owned(),
        };
        NodeView { name: Self::name(world, id), role, rows: facts.rows }
    }
    /// The cache key of the backdrop: it changes whenever the backdrop does. While the run goes forward,
    /// and the key and the language stay the same, the run keeps the backdrop that it has.
    fn backdrop_key(world: &World<Self::P>) -> u64 {
        let _ = world;
        0
    }
    /// The backdrop behind the nodes, and its views in the State tab.
    fn backdrop(world: &World<Self::P>, memo: &mut Self::Memo, lang: Lang) -> Backdrop {
        let _ = (world, memo, lang);
        Backdrop::default()
    }
    /// The chart shown under the stage during such a run; `None` if there is none. Its presence depends only on the
    /// parameters, because the page reserves the space.
    fn chart(world: &World<Self::P>, past: &Past<'_>, memo: &mut Self::Memo, lang: Lang) -> Option<Chart> {
        let _ = (world, past, memo, lang);
        None
    }
    /// The table of logs of such a run, if its servers keep logs.
    fn logs(params: &Params) -> Option<Logs<Self::P>> {
        let _ = params;
        None
    }
    /// Up to four verdicts that the stage shows above the nodes, always the same number in a run. `properties` are
    /// those of [`Claims::properties`], as they stand now.
    fn lamps(world: &World<Self::P>, properties: &[Watch<Self::P>], lang: Lang) -> Vec<Lamp> {
        let _ = (world, properties, lang);
        Vec::new()
    }
    /// The sites in which nodes stand, such as data centres.
    fn sites(world: &World<Self::P>, lang: Lang) -> Vec<Site> {
        let _ = (world, lang);
        Vec::new()
    }
    /// The sets of nodes that the stage shows, such as quorums.
    fn sets(world: &World<Self::P>, lang: Lang) -> Vec<SceneSet> {
        let _ = (world, lang);
        Vec::new()
    }
    /// Whether a message is of those that go on all the time, such as a heartbeat, which a story does not wait
    /// for.
    fn is_background(world: &World<Self::P>, message: &InFlight<Self::P>) -> bool {
        let _ = world;
        Self::ROWS.is_some_and(|rows| (rows.message)(&message.payload, Wanted::Style).kind == MessageKind::Periodic)
    }

    /// What one side of a partition can do, in a few words: "2 of 5: no majority". A node that still reaches both
    /// sides, as a client may, is in neither.
    fn side(world: &World<Self::P>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        let _ = (world, nodes, lang);
        None
    }
    /// How a message looks.
    fn glyph(message: &MessageOf<Self>) -> Glyph {
        (rows::<Self>().message)(message, Wanted::Style).glyph()
    }
    /// How to derive the waterfall's spans from a run's records; `None` if there are no spans.
    fn spans() -> Option<ReadSpans<Self::P>> {
        None
    }
}

/// The formatting of a lesson: everything that happens, in words, and the words of scripts.
pub trait Wording: Lesson {
    /// Describes a message.
    fn message(message: &MessageOf<Self>, lang: Lang) -> String {
        let row = (rows::<Self>().message)(message, Wanted::Description(lang));
        row.text.map_or_else(String::new, |text| text.line())
    }
    /// Describes a note.
    fn note(world: &World<Self::P>, note: &NoteOf<Self>, lang: Lang) -> String {
        (rows::<Self>().note)(note, Some(world), lang).words
    }
    /// The mark that a note leaves on the timeline, when it leaves one.
    fn mark(note: &NoteOf<Self>) -> Option<MarkKind> {
        (rows::<Self>().note)(note, None, Lang::En).mark
    }
    /// The name of a timer.
    fn timer(timer: &TimerOf<Self>, lang: Lang) -> String;
    /// Describes a request.
    fn request(request: &RequestOf<Self>, lang: Lang) -> String;
    /// Describes a reply.
    fn reply(reply: &ReplyOf<Self>, lang: Lang) -> String;
    /// Whether a reply gives the client what it asked for, as far as the client can tell. An error does not, and nor
    /// does a fallback. A refusal that a healthy system gives too, such as "insufficient funds", does.
    fn serves(_: &ReplyOf<Self>) -> bool {
        true
    }
    /// Whether a reply that does not serve offers a substitute, such as the last known price, instead of an error.
    fn is_fallback(_: &ReplyOf<Self>) -> bool {
        false
    }
    /// Parses a request from command-line text, such as `put x 1`.
    fn parse_request(words: &str) -> Option<RequestOf<Self>>;
    /// The command-line text for a request: the inverse of `parse_request`.
    fn print_request(request: &RequestOf<Self>) -> String;
    /// A request in an exported history. Checkers understand `put x 1`, `get x`, `cas x 1 2`, `add 1`, `sub 1` and `read`.
    /// See also [`Wording::accounts`].
    fn export_request(request: &RequestOf<Self>) -> String {
        Self::print_request(request)
    }
    /// The meaning of a reply in an exported history. Without one, the export uses the reply's English text.
    fn export_reply(_: &ReplyOf<Self>) -> Option<crate::session::lesson::declarations::Returned> {
        None
    }
    /// The number of accounts and the opening balance of each, if the clients use a bank. An exported history then
    /// translates `move 5 1>2`, `share 6 1` and `audit`, whose reply ends with the total.
    fn accounts(_: &Params) -> Option<(u16, i32)> {
        None
    }
    /// Examples of the requests that [`Teaching::requests`] does not offer at the start of such a run, each after its
    /// node: `C1 rm a`. `netsplit lessons` lists both.
    #[cfg(not(target_arch = "wasm32"))]
    fn more_requests(_: &Params) -> &'static [&'static str] {
        &[]
    }
    /// How a node can be made to lie now; empty where lying means nothing.
    fn lies(world: &World<Self::P>, node: NodeId) -> Vec<LieChoice> {
        let _ = (world, node);
        Vec::new()
    }
    /// Describes a node's behaviour under this lie, as in "it answers wrongly"; `None` if there is no description.
    fn lie(world: &World<Self::P>, lie: Lie, lang: Lang) -> Option<String> {
        let _ = (world, lie, lang);
        None
    }
    /// Parses a lie from command-line text.
    fn parse_lie(world: &World<Self::P>, words: &str) -> Option<Lie> {
        let _ = (world, words);
        None
    }
    /// The words that `parse_lie` reads as this lie, when it has some.
    fn print_lie(world: &World<Self::P>, lie: Lie) -> Option<String> {
        let _ = (world, lie);
        None
    }
    /// The function of the protocol's source that handles something at a node, for the Code tab:
    /// its name, or `file::name` where an earlier file has a function of that name. Best the one
    /// that the paper describes, rather than the one that calls it.
    fn handler(world: &World<Self::P>, node: NodeId, handled: Handled<'_, Self::P>) -> &'static str {
        let _ = (world, node);
        match handled {
            Handled::Boot => "boot",
            Handled::Message(message) => {
                Self::ROWS.map_or("on_message", |rows| (rows.message)(message, Wanted::Style).handler)
            }
            Handled::Timer(_) => "on_timer",
            Handled::Request(_) => "on_request",
        }
    }
}

/// The protocol's properties, and how its broken variants are found.
pub trait Claims: Lesson {
    /// The broken variants, in the order of the parameter's choices.
    const BREAKAGES: &'static [Breakage];
    /// The memory that one request may leave in nodes and monitors. The default suits a replicated log. With less, a
    /// long run keeps more copies of its state, and seeks faster.
    const REQUEST_BYTES: usize = 2_400;
    /// The work that one request counts as. The default allows for logs and monitors that scan earlier requests.
    const REQUEST_WORK: u64 = 400;
    /// Sets of options under which every property must hold too. `netsplit fuzz all` runs each set.
    const SAFE_OPTIONS: &'static [&'static [(&'static str, i64)]] = &[];
    /// Its main promise, in plain words. Free play shows the first whose property a run claims, so stories with other
    /// properties add their own.
    const PROMISES: &'static [Promise] = &[];
    /// Whether its safety assumes that disks keep their writes. Once one has lost data, the *always* properties are
    /// shown as not claimed, and a violation says so. Turn it off only if no property rests on a disk, or if each names
    /// its own limit with [`Watch::unless`].
    const ASSUMES_DURABLE_DISKS: bool = true;
    /// The properties that are still guaranteed after a disk is wiped. One that tolerates only a limited number of
    /// wipes states the limit with [`Watch::unless`].
    const TOLERATE_WIPES: &'static [&'static str] = &[];
    /// The *eventually* properties that promise service to clients. They stay pending while requests fail or wait too
    /// long.
    const SERVICES: &'static [Service<Self::P>] = &[];

    /// The properties that a run with these parameters should have, with their monitors in the initial state.
    fn properties(params: &Params) -> Vec<Watch<Self::P>>;
    /// Faults that the lesson claims to survive, and that random plans lack otherwise, such as a lost disk. They are
    /// drawn from `random` for the nodes of `setting`, and lie before its `faults_for`.
    fn further_faults(params: &Params, setting: &Setting, random: &mut Random) -> Vec<Planned> {
        let _ = (params, setting, random);
        Vec::new()
    }
    /// The faults that it survives even if they never end. Declare at least those that the lesson's text names. The
    /// nodes of `world` have not started, and `pace` is that of [`Lesson::pace`].
    fn tolerance(world: &World<Self::P>, pace: Micros) -> Option<Tolerance<Self::P>> {
        let _ = (world, pace);
        None
    }
    /// Whether every random plan has late messages, because the variant in these parameters shows only with them.
    fn needs_late_messages(params: &Params) -> bool {
        let _ = params;
        false
    }
    /// Whether these settings exist to show a property fail, although the variant is the correct one. The search with
    /// late messages draws no such settings.
    fn is_unsafe_on_purpose(params: &Params) -> bool {
        let _ = params;
        false
    }
    /// What it promises of the clients' requests and answers with these parameters. The search with late messages checks it.
    fn history_judge(params: &Params) -> Option<HistoryJudge<Self::P>> {
        let _ = params;
        None
    }
    /// The work of its monitors after one step, where that grows with the state. One unit is about 250 ns. It counts
    /// towards the limit of a run.
    fn step_work(_: &World<Self::P>) -> u64 {
        0
    }
    /// The memory of any state that grows without requests, in units of about 200 bytes. A run keeps fewer copies of a
    /// heavy world for rewinding.
    fn weight(_: &World<Self::P>) -> usize {
        0
    }
    /// Whether the replies to clients in these records could have come from a single copy of the lesson's data,
    /// accessed by one client at a time; `None` if there is no data that clients read and write. At most `limit`
    /// configurations are explored per key. The lesson need not guarantee this property.
    fn linearizable(records: &mut dyn Iterator<Item = &Record<Self::P>>, limit: u64) -> Option<Judged> {
        let _ = (records, limit);
        None
    }
    /// Groups of interchangeable nodes: handlers and properties distinguish them only by number, and all per-node
    /// data is keyed by node number (not by position in a list). The explorer then visits just one of each set of
    /// states that differ only in node names.
    fn alike(world: &World<Self::P>) -> Vec<Vec<NodeId>> {
        let _ = world;
        Vec::new()
    }
}

/// The teaching: the story, the questions, the tasks, the mistakes and the experiments.
pub trait Teaching: Lesson {
    /// Its stories, listed by [`crate::scripts`]. They give the defaults of [`Teaching::story`], [`Teaching::pins`],
    /// [`Teaching::predictions`], [`Teaching::outcome`], [`Teaching::playground`] and [`Teaching::sets_tasks`].
    const SCRIPTS: &'static [Script<Self::P>] = &[];

    /// For a lesson in which teachers can make up tasks. Only the first that a run states counts.
    const STATED_TASK: Option<ReadStatedTask> = None;

    /// The tasks that can be solved only as long as no property is violated.
    const SAFE_TASKS: &'static [&'static str] = &[];

    /// For each task that a challenge sets, the line of promise and fact.
    const HARMS: &'static [TaskHarm<Self::P>] = &[];

    /// The experiments that the lesson runs on its own code. Their text is in the prose under `experiment.<id>`.
    const EXPERIMENTS: &'static [Experiment] = &[];

    /// The cards that offer *Replay without …*. A lesson that has any gives an [`Teaching::outcome`].
    const WITHOUT: &'static [Without] = &[];

    /// The subject of each numbered sentence of a card, or `None` while its event has yet to happen. It is asked on
    /// the way to the card, and at it. A card without pins outlines the node at which its event happened.
    fn pins(card: &str, seen: &Seen<'_, Self::P>) -> Vec<Option<Subject>> {
        Script::card(Self::SCRIPTS, card).map_or_else(Vec::new, |(script, card)| script.pins(card, seen))
    }
    /// How a run of *Replay without …* from this card ended, in a few words.
    fn outcome(card: &str, world: &World<Self::P>, lang: Lang) -> String {
        Script::card(Self::SCRIPTS, card).and_then(|(_, card)| card.outcome(world, lang)).unwrap_or_default()
    }
    /// The playground that is offered beside a run with these parameters. Its own settings must lead back to it.
    fn playground(params: &Params) -> Option<Playground<Self::P>> {
        let script = Script::chosen(Self::SCRIPTS, Self::PARAMS, params)?;
        script.playground.or(Self::SCRIPTS[0].playground).map(|playground| playground())
    }
    /// What the system can still do, given who runs and who reaches whom: "S5 leads and reaches 4 of 5 servers, so
    /// writes can commit." Free play tells it when an act changes it, and to explain why an act changed nothing.
    fn outlook(world: &World<Self::P>, lang: Lang) -> Option<Outlook> {
        let _ = (world, lang);
        None
    }

    /// The request with which free play tries a copy of the run. An outlook's promise or denial of progress is shown
    /// only if that trial agrees. `None` for a lesson whose subject is not the service of requests.
    fn trial_request(protocol: &Self::P) -> Option<TrialRequest<Self::P>> {
        let _ = protocol;
        None
    }

    /// How long a node waits for an answer before it gives up or suspects a crash. `None` if nodes only ask again. The
    /// account compares it with the time that answers take on slow links.
    fn timeout(protocol: &Self::P) -> Option<Micros> {
        let _ = protocol;
        None
    }
    /// What the lesson calls that timeout, with its article: "the ballot timeout".
    fn timeout_name(protocol: &Self::P, lang: Lang) -> &'static str {
        let _ = protocol;
        lang.pick("the timeout", "超时时间")
    }
    /// How many round trips must fit into the timeout. If fewer do and requests fail, the account names the slow link.
    const ROUND_TRIPS: u64 = 2;

    /// Why the system has survived the learner's last fault, or what it waits for: "4 other acceptors promised, and 3 are
    /// enough." It heads the account of free play, and must be true of the present. It is not asked after a violation.
    fn reason(aftermath: &Aftermath<'_, Self::P>, lang: Lang) -> Option<Conclusion> {
        let _ = (aftermath, lang);
        None
    }

    /// The causes of a violation that reach it through a node's state, and so through no chain of messages and timers.
    /// `notes` has the run's latest records of notes, up to the violation.
    fn further_causes(protocol: &Self::P, notes: &[&Record<Self::P>]) -> Vec<Cause> {
        let _ = (protocol, notes);
        Vec::new()
    }

    /// Where load is the subject: the figures that a fault moves, always the same ones in the same order. Free play
    /// compares them with and without an act, and tells "Failed requests rose from 0 to 17 %".
    fn gauges(world: &World<Self::P>, past: &Past<'_>, lang: Lang) -> Vec<Gauge> {
        let _ = (world, past, lang);
        Vec::new()
    }

    /// The story of a run with these parameters, in order. Steps of different tracks have
    /// different names.
    fn story(params: &Params) -> Vec<StoryStep<Self::P>> {
        Script::chosen(Self::SCRIPTS, Self::PARAMS, params).map_or_else(Vec::new, |script| script.steps(params))
    }
    /// The questions of a run with these parameters. Questions of different tracks have different
    /// names.
    fn predictions(params: &Params) -> Vec<Prediction<Self::P>> {
        Script::chosen(Self::SCRIPTS, Self::PARAMS, params).map_or_else(Vec::new, |script| (script.questions)(params))
    }
    /// The tasks.
    fn tasks() -> Vec<Task<Self::P>>;
    /// The goal that a task had in the edition of these parameters, if it has been corrected since.
    fn released_goal(task: &str, params: &Params) -> Option<Watch<Self::P>> {
        let _ = (task, params);
        None
    }
    /// Whether a run with these parameters can solve tasks. A story that is added to a released lesson says no, since its
    /// own acts might solve some.
    fn sets_tasks(params: &Params) -> bool {
        !Self::SCRIPTS.iter().any(|script| script.is_demonstrated(Self::PARAMS, params))
    }
    /// The runs that refute the common mistakes.
    fn refutations() -> Vec<Refutation<Self::P>>;
    /// Schedules from reports about real systems, stored as `published.<id>`.
    #[cfg(not(target_arch = "wasm32"))]
    fn published() -> Vec<Refutation<Self::P>> {
        Vec::new()
    }
    /// The requests that clients can be made to send now, each with its client.
    fn requests(world: &World<Self::P>) -> Vec<(NodeId, RequestOf<Self>)>;
    /// Whether a request changes a setting on which the properties rest. A search does not make it.
    fn is_setting(request: &RequestOf<Self>) -> bool {
        let _ = request;
        false
    }
}

/// A complete lesson, as a run needs it.
pub trait Taught: Lesson + Picture + Wording + Claims + Teaching {}

impl<L: Lesson + Picture + Wording + Claims + Teaching> Taught for L {}
