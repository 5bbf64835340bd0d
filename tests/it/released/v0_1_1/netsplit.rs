//! `netsplit`, as released.

use engine::checks::linearizable::{Counterexample, Limits, Report, Verdict};
use engine::i18n::{Lang, Text};
use engine::sim::{Input, MessageId, Micros, NodeId, RecordId};
use kit::chunk::Missing;
use kit::entry::{Entry, Opening};
use kit::session::{About, EventKind, LinkError, Param, Params, SideBySide};
use netsplit::{cli, histories, lessons};
use netsplit::histories::{LinModel, Marks, Passage, Recording, Refusal, Row, Wrong};
use netsplit::lessons::{Compared, Comparison, Famous, Section, Side, Story};
use netsplit::ui::{route, said};
use netsplit::ui::act::{Act, EventQuery, Thing, Window};
use netsplit::ui::route::{LessonRoute, Page, Route};
use std::ffi::OsString;
use std::pin::Pin;
use std::process::ExitCode;

const _: () = { use netsplit::{checks, chunk, explore, homework, i18n, protocols, scene, session, sim, ui}; };
items!([A1: IntoIterator<Item = OsString>] cli { fn main(A1) -> ExitCode; fn main_with_site(A1, &[u8]) -> ExitCode; });
items!([] histories {
    const DRAWN_MAX: usize; const LISTED_MAX: usize; fn clipped(&str, usize) -> String;
    fn decoded(Vec<u8>) -> Option<String>; fn legible(&str) -> String; fn verdict_name(&Verdict, Lang) -> &'static str;
});
variants!([] LinModel {
    Register, CasRegister, Kv, Lock, ReentrantLock, FencedLock, Semaphore, Queue, UnorderedQueue, Set, Counter, Bank,
});
members!([] LinModel {
    const ALL: [LinModel]; fn named(&str) -> Option<LinModel>; fn about(LinModel) -> Text;
    fn name(LinModel) -> &'static str;
});
variants!([] Marks<'_> { Verdict(&Verdict), Tried(&[usize]) });
fields!([] Passage<'_> { words: String, places: &[usize] });
members!([] Recording {
    fn svg(&Recording, Marks<'_>, Lang) -> String; fn objection(&Recording, &[usize], usize, Lang) -> Option<String>;
    fn is_complete(&Recording, &[usize]) -> bool; fn row(&Recording, usize, Lang) -> Row;
    fn summary(&Recording, &Report, f64, Lang) -> String; fn prefix(&Recording, &Counterexample) -> (u64, u64);
    fn explain(&Recording, &Verdict, &dyn Fn(&str) -> String, Lang) -> Vec<Passage<'_>>;
    fn read(&str, LinModel, Option<&str>, &mut dyn FnMut(Wrong)) -> Result<Recording, Refusal>;
    fn check(&Recording, &Limits<'_>) -> Report; fn events(&Recording) -> usize; fn operations(&Recording) -> usize;
    fn pending(&Recording) -> usize;
});
variants!([] Refusal { Empty, History(Wrong), Initial(Text) });
fields!([] Row { process: u64, key: Option<String>, words: String, called_line: u64, returned_line: Option<u64> });
members!([] Row { fn span(&Row, Lang) -> String; fn client(&Row, Lang) -> String; fn label(&Row) -> String; });
fields!([] Wrong { line: u64, why: Text });
const _: () = {
    use netsplit::lessons::{
        BeginHunt, Entry, Glimpse, Look, LookOut, Opening, SEED, StoredCheck, TaskScripts, checkpoint_rollback,
        consistent_hashing, counters, dns_failover, first_run, glimpse, hdfs, heartbeat, living_run, load_balancing,
        locks, logs_and_clocks, monitoring, paxos, primary_backup, proof, proof_with, quorum_replication, raft,
        redundancy, retry, self_healing, shared_memory, task_of, tracing, transactions, voting,
    };
};
items!([] lessons {
    const COMPARISONS: [Comparison]; const FAMOUS: [Famous]; fn abouts() -> &'static [&'static About];
    fn all() -> &'static [Entry];
    fn fetch_entry(&str) -> Option<Pin<Box<dyn Future<Output = Result<&'static Entry, Missing>>>>>;
    fn fetch_opening(&str) -> Option<Pin<Box<dyn Future<Output = Result<&'static Opening, Missing>>>>>;
    fn find(&str) -> Option<&'static Entry>; fn position(&str) -> Option<usize>;
    fn prose(&str, Lang) -> &'static [Section]; fn stored_links() -> Vec<&'static str>;
    fn stories(&str) -> &'static [Story]; fn story_title(&'static About, usize, Lang) -> &'static str;
    fn summary(&About, Lang) -> &'static str;
});
fields!([] Compared { sides: Vec<(&'static Opening, Params)>, seed: u64 });
members!([] Compared {
    fn known(&Comparison, &dyn Fn(&str) -> Option<&'static Opening>) -> Option<Compared>;
    fn begin(&Compared, u64) -> SideBySide;
});
members!([A1: IntoIterator<Item = (&'static Opening, &'static str)>] [where A1: 'static] Compared {
    fn of_links(A1) -> Result<Compared, LinkError>;
});
fields!([] Comparison { id: &'static str, title: Text, happens: Text, words: Text, sides: &'static [Side], fault: _ });
fields!([] Famous {
    lesson: &'static str, show: &'static str, title: Text, words: Text, source: (&'static str, &'static str),
});
fields!([] Side { name: Text, lesson: &'static str, settings: &'static str });
members!([] Side { fn params(&Side, &[Param]) -> Option<Params>; });
fields!([] Story { name: &'static str, minutes: u8 });
const _: () = {
    use netsplit::protocols::{
        backlog, checkpoint_rollback, client, consistent_hashing, contention, counters, dns_failover, hdfs, heartbeat,
        layers, load_balancing, locks, logs_and_clocks, monitoring, paxos, primary_backup, quorum_replication, raft,
        redundancy, register, retry, self_healing, served, shared_memory, tracing, transactions, variants, voting,
    };
};
const _: () = { use netsplit::ui::{act, course}; };
variants!([] Act {
    MoreWords, TogglePlay, Continue, StoryBack, Onward, Pause, Step, StepBack, NextInteresting, Speed(u32), Seek(u32),
    SeekTime(Micros), Inject(Vec<Input>), Why(RecordId), WhyNot, Menu(Thing), CloseMenus, Answer(usize), PassQuestion,
    Questions(bool), Stops(bool), GoOn, Repair, SecondBack, Restart { params: Params, seed: u64 }, Return, Replay,
    Rerun, NewSeed, Branch(usize), Adopt(String), NameBranch(usize, String), Share, HandIn(&'static str), Quiz, Inside,
    Presenter, Story, Code, Notice(String), Warn(&'static str),
});
fields!([] EventQuery { before: Option<RecordId>, count: usize, node: Option<NodeId>, kinds: Vec<EventKind> });
variants!([] Thing { Node(NodeId), Link(NodeId, NodeId), Message(MessageId) });
fields!([] Window { from: Micros, until: Micros, count_max: usize, branch: Option<usize> });
items!([] route { fn asked_story(&str) -> Option<&str>; fn only_lang(&str) -> Option<Lang>; });
fields!([] LessonRoute {
    id: String, run: Option<String>, said: Option<String>, show: Option<String>, task: Option<String>,
    overdue: Option<String>, embed: bool, lang: Option<Lang>, course: Option<String>,
});
members!([] LessonRoute {
    fn start(&str) -> LessonRoute; fn stored(&str, &str) -> LessonRoute; fn brings_run(&LessonRoute) -> bool;
    fn hash(&LessonRoute) -> String; fn story_hash(&LessonRoute, &str) -> String;
});
variants!([] Page { Tasks, Teach, Course, Guide, Broken, Compare, History });
members!([] Page { const ALL: [Page]; fn name(Page) -> &'static str; });
variants!([] Route { Home, Lesson(LessonRoute), Page(Page, String), NotFound });
members!([] Route { fn parse(&str) -> Route; });
items!([] said {
    const CHARS_MAX: usize; fn clean(&str) -> String; fn decoded(&str) -> Option<String>; fn encoded(&str) -> String;
});
