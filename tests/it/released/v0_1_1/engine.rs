//! The rest of `netsplit_engine`, as released.

use engine::{Cause, Check, Failure, Report, checks, explore};
use engine::checks::{Kind, Mark, Monitor, Signal, Verdict, Watch, linearizable};
use engine::checks::linearizable::{
    Answer, Asked, Bank, Bound, Counterexample, Judged, Limits as LinearizableLimits, Lock, Model as LinearizableModel,
    Operation, Part, Register, Report as LinearizableReport, Taken, Told, Turn, Value, Verdict as LinearizableVerdict,
};
use engine::checks::linearizable::bag::Input as BagInput;
use engine::checks::linearizable::bank::{Balances, Input as BankInput};
use engine::checks::linearizable::counter::Input as CounterInput;
use engine::checks::linearizable::lock::{Held, Input as LockInput};
use engine::checks::linearizable::queue::{Held as QueueHeld, Input as QueueInput, Line, Output};
use engine::checks::linearizable::register::{Content, Input as RegisterInput, Output as RegisterOutput};
use engine::checks::linearizable::set::Input as SetInput;
use engine::explore::{
    Act, Bounds, Budgets, Expand, FanOut, Found, Known, Limits, Made, Model, Offer, Offers, Outcome, Planned, Progress,
    Property, Search, Situation, Stopped, Violation, Walker, Worlds, disks, fingerprint, random,
};
use engine::explore::fingerprint::{Fingerprint, Renamed};
use engine::explore::models::paxos::{Acceptor, Action, Ballot, Paxos, Value as PaxosValue, Variant as PaxosVariant};
use engine::explore::models::tcommit::{Action as TcommitAction, Rm, TCommit};
use engine::explore::models::two_phase::{Action as TwoPhaseAction, TwoPhase};
use engine::explore::random::{Plan, Setting};
use engine::i18n::Text;
use engine::protocols::{backlog, client};
use engine::protocols::backlog::Backlog;
use engine::protocols::client::{Client, ClientNote, ClientTimer, Serves, Waiting};
use engine::protocols::register::{
    Applied, Command, Key, Register as RegisterRegister, Reply, Session, Value as RegisterValue,
};
use engine::protocols::served::{Asked as ServedAsked, Disk, Message, Node, Note, Served, Server, ServerCx, Timer};
use engine::protocols::variants::{Variant, Variants};
use engine::sim::{
    Cx, DiskFault, Input, Latency, Lie, LinkSettings, Micros, NodeId, Payload, Protocol, Random, Record, RecordId,
    World,
};
use litemap::LiteMap;
use std::hash::{Hash, Hasher};
use std::ops::Range;

const _: () = { use engine::{i18n, protocols, say, sim, text, together}; };
variants!([] Cause { Violated, Overdue, Endless, Nondeterministic });
members!([P: Protocol] Check<P> {
    fn explore(&Check<P>, Budgets) -> Report; fn fuzz(&Check<P>, Range<u64>) -> Report; fn new(P) -> Check<P>;
    fn watch(Check<P>, Watch<P>) -> Check<P>; fn request(Check<P>, NodeId, P::Request) -> Check<P>;
    fn role(Check<P>, u8) -> Check<P>; fn latency(Check<P>, Latency) -> Check<P>; fn pace(Check<P>, Micros) -> Check<P>;
    fn phases(Check<P>, Micros, Micros) -> Check<P>; fn steps_max(Check<P>, u32) -> Check<P>;
    fn shrink_max(Check<P>, u32) -> Check<P>; fn states_max(Check<P>, u64) -> Check<P>;
});
members!([P: Protocol, A1: Fn(&World<P>) -> bool + 'static] Check<P> {
    fn always(Check<P>, &'static str, A1) -> Check<P>; fn eventually(Check<P>, &'static str, A1) -> Check<P>;
});
members!([P: Protocol, A1: IntoIterator<Item = Watch<P>>] Check<P> { fn watches(Check<P>, A1) -> Check<P>; });
members!([P: Protocol, A1: IntoIterator<Item = NodeId>] Check<P> { fn clients(Check<P>, A1) -> Check<P>; });
fields!([] Failure {
    cause: Cause, property: &'static str, why: String, seed: u64, world_seed: u64, script: Vec<Act>, acts: Vec<String>,
    trace: Vec<String>,
});
fields!([] Report { runs: u64, steps: u64, states: u64, is_complete: bool, failure: Option<Failure> });
members!([] Report { fn assert_holds(&Report); fn assert_fails(&Report) -> &Failure; });
items!([P: Protocol, A1: Fn(&World<P>, &[Record<P>]) -> Option<Text> + Clone + 'static] checks {
    fn sometimes<P>(A1) -> _;
});
variants!([] Kind { Always, Sometimes, Eventually });
fields!([] Mark { step: u32, at: Micros, record: RecordId });
members!([P: Protocol, This: Monitor<P>] This {
    const NEEDS_NOTES: bool; fn observe(&mut This, &World<P>, &[Record<P>]) -> Signal;
});
variants!([] Signal { Quiet, Hit(Text), Reset });
variants!([] Verdict { Pending, Holding, Violated(Mark, Text), Witnessed(Mark, Text), Unclaimed(Mark, Text) });
fields!([P: Protocol] Watch<P> { id: &'static str, kind: Kind, name: Text, claim: Text, verdict: Verdict });
members!([P: Protocol, A1: Monitor<P>] Watch<P> {
    fn new(&'static str, Kind, Text, Text, A1) -> Watch<P>; fn always(&'static str, Text, Text, A1) -> Watch<P>;
    fn sometimes(&'static str, Text, Text, A1) -> Watch<P>; fn eventually(&'static str, Text, Text, A1) -> Watch<P>;
    fn unless(Watch<P>, A1) -> Watch<P>;
});
members!([P: Protocol] Watch<P> {
    fn as_goal(Watch<P>, &'static str) -> Watch<P>; fn hash_memory(&Watch<P>, &mut dyn Hasher);
    fn is_settled(&Watch<P>) -> bool; fn observe_all(&mut [Watch<P>], &World<P>, &[Record<P>]) -> bool;
    fn observe(&mut Watch<P>, &World<P>, &[Record<P>]);
});
const _: () = {
    use engine::checks::linearizable::{Bag, Counter, Queue, Set, bag, bank, counter, lock, queue, register, set};
};
items!([] linearizable {
    const LIMIT_DEFAULT: u64; fn register_input(&Command) -> (Key, RegisterInput);
    fn register_output(&Reply) -> Told<RegisterOutput>;
});
items!([M: LinearizableModel] linearizable {
    fn check<M>(&M, &[Operation<M>], u64) -> LinearizableReport; fn instants<M>(&[Operation<M>], &[usize]) -> Vec<u64>;
});
items!([M: LinearizableModel, K: Ord] linearizable {
    fn check_by_key<M, K>(&M, &[Operation<M>], &[K], u64) -> LinearizableReport;
    fn check_by_key_helped<M, K>(&M, &[Operation<M>], &[K], &LinearizableLimits<'_>, &dyn Fn(&[Turn<'_>]) ->
        Vec<Option<Taken>>) -> LinearizableReport;
    fn check_by_key_within<M, K>(&M, &[Operation<M>], &[K], &LinearizableLimits<'_>) -> LinearizableReport;
    fn judged<M, K>(&M, &(Vec<Operation<M>>, Vec<K>), u64) -> Judged;
});
items!([P] [where P: Protocol<Request = Command, Reply = Reply>] linearizable {
    fn judged_register<P>(&mut dyn Iterator<Item = &Record<P>>, u64) -> Judged;
});
items!([P: Protocol, M: LinearizableModel, K, A1: IntoIterator<Item = &'static Record<P>>, B1: Fn(&P::Request) ->
    Asked<K, M::Input>, C1: Fn(&P::Reply) -> Told<M::Output>] [where P: 'static, M: 'static, K: 'static, A1: 'static,
    B1: 'static, C1: 'static] linearizable {
    fn recorded<P, M, K>(A1, B1, C1) -> (Vec<Operation<M>>, Vec<K>);
});
fields!([O] Answer<O> { at: u64, output: O });
fields!([] Bank { first: Balances });
variants!([] Bound { Configurations, Memory, Time });
fields!([] Counterexample { stuck: usize, order: Vec<usize>, core: Vec<usize>, is_longest: bool, is_smallest: bool });
fields!([] Judged { report: LinearizableReport, calls: Vec<u64>, unknown: usize });
fields!([] LinearizableLimits<'_> {
    configurations: u64, bytes: u64, is_late: &dyn Fn() -> bool, effort: u64, on_failure: &dyn Fn(),
});
members!([] LinearizableLimits<'_> { fn of(u64) -> LinearizableLimits<'_>; });
members!([] Lock { fn reentrant() -> Lock; fn semaphore(usize) -> Lock; });
members!([This: LinearizableModel] This {
    type Input; type Output; type State; fn start(&This) -> This::State;
    fn apply(&This, &This::State, &This::Input) -> Option<(This::State, This::Output)>;
    fn observes(&This, &This::Input, &This::Output) -> bool; fn helps(&This, &This::Input, &This::State) -> bool;
    fn useful_until(&This, &This::Input) -> u64; fn feeds(&This, &This::State) -> bool;
    fn weight(&This, &This::State) -> usize; fn absurd(&This, &[Part<'_, This>]) -> Vec<u32>;
    fn fitted(&This, &[Part<'_, This>]) -> This;
});
fields!([M: LinearizableModel] Operation<M> {
    client: u64, called: u64, input: M::Input, answer: Option<Answer<M::Output>>,
});
fields!([M: LinearizableModel] Part<'_, M> { operation: &Operation<M>, is_needed: bool });
members!([M: LinearizableModel] Part<'_, M> { fn place(&Part<'_, M>) -> u32; });
members!([] Register { fn holding(Content) -> Register; });
fields!([] LinearizableReport { verdict: LinearizableVerdict, explored: u64 });
members!([] Taken { fn fails(&Taken) -> bool; });
variants!([O] Told<O> { Answer(O), Nothing, Failed });
members!([] Turn<'_> { fn budget(&Turn<'_>) -> u64; });
members!([M: LinearizableModel] Turn<'_> {
    fn take<M>(&Turn<'_>, &M, &[Operation<M>], &LinearizableLimits<'_>) -> Option<Taken>;
});
variants!([] Value { Number(i64), Text(String), Term(String) });
variants!([] LinearizableVerdict { Linearizable(Vec<usize>), Not(Box<Counterexample>), GaveUp(Bound) });
const _: () = { use engine::checks::linearizable::bag::Bag; };
variants!([] BagInput { Enqueue(Value), Dequeue(Option<Value>) });
const _: () = { use engine::checks::linearizable::bank::Bank; };
variants!([] BankInput { Transfer(Value, Value, i64), Read });
const _: () = { use engine::checks::linearizable::counter::Counter; };
variants!([] CounterInput { Add(i64), Read });
const _: () = { use engine::checks::linearizable::lock::Lock; };
fields!([] Held { clients: Vec<u64>, token: Option<i64> });
variants!([] LockInput { Acquire(u64), Fenced(u64, i64), Release(u64) });
const _: () = { use engine::checks::linearizable::queue::Queue; };
variants!([] QueueInput { Enqueue(Value), Dequeue });
members!([] Line { fn split_first(&Line) -> Option<(&QueueHeld, Line)>; });
variants!([] Output { Done, Taken(Option<Value>), Untold });
const _: () = { use engine::checks::linearizable::register::Register; };
variants!([] RegisterInput { Read, Write(Content), Cas(Content, Content), Append(String) });
variants!([] RegisterOutput { Holds(Content), Done, Swapped(bool) });
const _: () = { use engine::checks::linearizable::set::Set; };
variants!([] SetInput { Add(Value), Remove(Value), Read });
const _: () = { use engine::explore::{Expanded, models}; };
items!([P: Protocol] explore {
    fn drive<P>(&mut World<P>, &mut [Watch<P>], &[(Micros, Input)], Micros, &mut Vec<Record<P>>) -> Option<Violation>;
    fn first_violation<P>(&[Watch<P>]) -> Option<Violation>;
    fn run<P>(&mut World<P>, &mut [Watch<P>], &[Planned], Limits) -> Outcome;
});
fields!([] Act { step: u32, at: Micros, input: Input });
fields!([] Bounds { states_max: u64, bytes_max: u64, symmetry: bool, keep_going: bool });
fields!([] Budgets { drops: u16, duplicates: u16, crashes: u16, timers: u16, requests: u16, lies: u16, disks: u16 });
fields!([A] Found<A> { property: usize, from: usize, path: Vec<A> });
fields!([] Limits { until: Micros, steps_max: u32 });
members!([This: Model] This {
    type State; type Action; fn initial(&This) -> Vec<This::State>;
    fn actions(&This, &This::State, &mut Vec<This::Action>);
    fn next(&This, &This::State, &This::Action) -> Option<This::State>; fn properties(&This) -> Vec<Property>;
    fn hits(&This, &This::State, usize) -> bool; fn fingerprint(&This, &This::State) -> u64;
    fn canonical(&This, &This::State) -> Option<This::State>; fn symmetric_print(&This, &This::State) -> Option<u64>;
});
fields!([P: Protocol] Offers<'_, P> {
    servers: Vec<NodeId>, requests: Offer<'_, P, Payload>, lies: Offer<'_, P, Lie>, alike: Vec<Vec<NodeId>>,
});
fields!([] Outcome { steps: u32, violated: Option<Violation>, script: Vec<Act> });
fields!([] Planned { at: Micros, input: Input, undo_after: Option<Micros> });
members!([] Planned { fn once(Micros, Input) -> Planned; });
fields!([] Progress { distinct: u64, generated: u64, visited: u64, depth: u32, bytes: u64 });
fields!([] Property { id: &'static str, kind: Kind });
members!([] Property { fn always(&'static str) -> Property; fn sometimes(&'static str) -> Property; });
members!([M: Model] Search<'_, M> {
    fn new(&M, Bounds) -> Search<'_, M>; fn advance(&mut Search<'_, M>, u32) -> Option<Stopped>;
    fn progress(&Search<'_, M>) -> Progress; fn properties(&Search<'_, M>) -> &[Property];
    fn found(&Search<'_, M>, usize) -> Option<Found<M::Action>>; fn block(&mut Search<'_, M>, u32) -> Range<u32>;
    fn known(&Search<'_, M>) -> Known<'_>; fn take(&mut Search<'_, M>, &[Made]) -> Option<Stopped>;
});
members!([M: Model, A1: FnMut(&Progress) -> Option<Stopped>] Search<'_, M> {
    fn run(&mut Search<'_, M>, A1) -> Stopped; fn run_on(&mut Search<'_, M>, FanOut<'_>, Expand<'_>, A1) -> Stopped;
});
fields!([P: Protocol] Situation<P> { world: World<P>, watches: Vec<Watch<P>>, left: Budgets });
variants!([] Stopped { Complete, Violated, States, Bytes, Time });
fields!([] Violation { property: &'static str, mark: Mark, text: Text });
members!([M: Model] Walker<'_, M> {
    fn new(&M, &Bounds) -> Walker<'_, M>; fn expand(&mut Walker<'_, M>, &Known<'_>, u32) -> Vec<Made>;
});
members!([P: Protocol] Worlds<'_, P> {
    fn new(Situation<P>, Offers<'_, P>) -> Worlds<'_, P>; fn was_unclaimed(&Worlds<'_, P>, usize) -> bool;
    fn replay(&Worlds<'_, P>, &[Input]) -> (Situation<P>, Vec<Act>);
});
items!([] disks { fn add_faults(&mut Plan, u64, &Setting, &[DiskFault]); });
items!([] fingerprint { fn mix(u64) -> u64; });
items!([A1: Hash + ?Sized] fingerprint { fn of(&A1) -> u64; });
members!([] Fingerprint { fn new() -> Fingerprint; });
members!([] Renamed<'_> { fn new(&[u16]) -> Renamed<'_>; });
const _: () = { use engine::explore::models::{paxos, tcommit, two_phase}; };
variants!([] Action {
    Phase1a(Ballot), Phase1b(Acceptor, Ballot), Phase2a(Ballot, PaxosValue), Phase2b(Acceptor, Ballot),
});
members!([] Paxos { fn new(Acceptor, PaxosValue, Ballot, PaxosVariant) -> Option<Paxos>; });
variants!([] PaxosVariant { None, VotesIgnored });
variants!([] TcommitAction { Prepare(Rm), DecideCommit(Rm), DecideAbort(Rm) });
members!([] TCommit { const RMS_MAX: Rm; fn new(Rm) -> Option<TCommit>; });
const _: () = { use engine::explore::models::two_phase::Rm; };
variants!([] TwoPhaseAction {
    TmRcvPrepared(Rm), TmCommit, TmAbort, RmPrepare(Rm), RmChooseToAbort(Rm), RmRcvCommitMsg(Rm), RmRcvAbortMsg(Rm),
});
members!([] TwoPhase { const RMS_MAX: Rm; fn new(Rm) -> Option<TwoPhase>; });
items!([] random { fn plan(u64, &Setting) -> Plan; });
fields!([] Plan { acts: Vec<Planned>, quiet_from: Micros, until: Micros });
fields!([] Setting {
    servers: Vec<NodeId>, clients: Vec<NodeId>, roles: Vec<u8>, pace: Micros, faults_for: Micros, quiet_for: Micros,
    link: LinkSettings, requests: Vec<(NodeId, Payload)>,
});
const _: () = { use engine::protocols::{register, served, variants}; };
items!([] backlog { const QUEUE_MAX: usize; });
members!([R, const MAX: usize] Backlog<R, MAX> {
    fn offer(&mut Backlog<R, MAX>, R) -> bool; fn count(&Backlog<R, MAX>) -> usize;
});
members!([R, const MAX: usize, T] Backlog<R, MAX> { fn release<T>(&mut Backlog<R, MAX>, &Option<T>) -> Option<R>; });
const _: () = { use engine::protocols::client::QUEUE_MAX; };
items!([] client { const ATTEMPTS_MAX: u32; fn fresh_value(u64, u16, u16) -> RegisterValue; });
fields!([] Client { server: NodeId, waiting: Option<Waiting>, queue: Backlog<Command>, seen: Option<RegisterValue> });
members!([P: Serves] Client {
    fn boot<P>(&P, &mut Cx<'_, P>) -> Client; fn on_user_request<P>(&mut Client, &P, &mut u64, Command, &mut Cx<'_, P>);
    fn on_reply<P>(&mut Client, &P, &mut u64, NodeId, (u64, Reply), &mut Cx<'_, P>);
    fn on_redirect<P>(&mut Client, &P, u64, Option<NodeId>, &mut Cx<'_, P>);
    fn on_retry<P>(&mut Client, &P, &mut u64, &mut Cx<'_, P>); fn on_next<P>(&mut Client, &P, &mut u64, &mut Cx<'_, P>);
});
variants!([] ClientNote { Retried(u64, NodeId), Redirected(u64, NodeId), GaveUp(u64), QueueFull });
variants!([] ClientTimer { Retry, Next });
members!([This: Serves] This {
    fn to_ask(&This) -> Vec<NodeId>; fn first_client(&This) -> NodeId; fn clients(&This) -> u16;
    fn retry_timeout(&This) -> Micros; fn period(&This) -> Micros; fn ask(u64, Command) -> This::Message;
    fn timer(ClientTimer) -> This::Timer; fn note(ClientNote) -> This::Note; fn request(Command) -> This::Request;
    fn reply(Reply) -> This::Reply;
});
fields!([] Waiting { sequence: u64, command: Command, attempts: u32, redirects: u16 });
variants!([] Applied { Now(Reply), Before(Option<Reply>) });
variants!([] Command {
    Put { key: Key, value: RegisterValue }, Get { key: Key },
    Cas { key: Key, expect: Option<RegisterValue>, value: RegisterValue },
});
members!([] Command { fn key(Command) -> Key; });
fields!([] Key { 0: u8 });
fields!([] RegisterRegister { values: LiteMap<Key, RegisterValue>, sessions: LiteMap<NodeId, Session> });
members!([] RegisterRegister { fn apply(&mut RegisterRegister, NodeId, u64, Command) -> Applied; });
variants!([] Reply { Written, Value(Option<RegisterValue>), Swapped(bool) });
fields!([] Session { sequence: u64, reply: Reply });
fields!([] ServedAsked { client: NodeId, sequence: u64, command: Command });
fields!([D] Disk<D> { server: D, sequence: u64 });
variants!([M] Message<M> {
    Ask { sequence: u64, command: Command }, Answer { sequence: u64, reply: Reply },
    Redirect { sequence: u64, to: Option<NodeId> }, Server(M),
});
variants!([N] Node<N> { Server(N), Client(Client) });
members!([N] Node<N> { fn server(&Node<N>) -> Option<&N>; fn client(&Node<N>) -> Option<&Client>; });
variants!([N] Note<N> { Retried(u64, NodeId), Redirected(u64, NodeId), GaveUp(u64), QueueFull, NotAClient, Server(N) });
fields!([S] Served<S> { server: S, clients: u16, retry_timeout: Micros, period: Micros });
members!([S: Server] Served<S> {
    fn new(S, u16) -> Served<S>; fn is_server(&Served<S>, NodeId) -> bool; fn server_ids(&Served<S>) -> _;
    fn client_ids(&Served<S>) -> _;
});
members!([This: Server] This {
    type Node; type Disk; type Message; type Timer; type Note; fn servers(&This) -> u16; fn asked(&This) -> u16;
    fn ask_who_answered(&This) -> bool; fn boot(&This, &mut This::Disk, &mut ServerCx<'_, '_, This>) -> This::Node;
    fn on_ask(&This, &mut This::Node, &mut This::Disk, ServedAsked, &mut ServerCx<'_, '_, This>);
    fn on_message(&This, &mut This::Node, &mut This::Disk, NodeId, &This::Message, &mut ServerCx<'_, '_, This>);
    fn on_timer(&This, &mut This::Node, &mut This::Disk, This::Timer, &mut ServerCx<'_, '_, This>);
    fn select(&This, u8, &[Option<&This::Node>]) -> Option<NodeId>;
});
members!([S: Server] ServerCx<'_, '_, S> {
    fn me(&ServerCx<'_, '_, S>) -> NodeId; fn now_us(&ServerCx<'_, '_, S>) -> i64;
    fn monotonic_us(&ServerCx<'_, '_, S>) -> u64; fn lie(&ServerCx<'_, '_, S>) -> Lie;
    fn random(&mut ServerCx<'_, '_, S>) -> &mut Random; fn send(&mut ServerCx<'_, '_, S>, NodeId, S::Message);
    fn arm(&mut ServerCx<'_, '_, S>, S::Timer, Micros); fn disarm(&mut ServerCx<'_, '_, S>, S::Timer);
    fn note(&mut ServerCx<'_, '_, S>, S::Note); fn answer(&mut ServerCx<'_, '_, S>, &ServedAsked, Reply);
    fn redirect(&mut ServerCx<'_, '_, S>, &ServedAsked, Option<NodeId>);
});
variants!([T] Timer<T> { Retry, Next, Server(T) });
const _: () = { use engine::protocols::variants::together; };
members!([This: Variant] This { fn number(This) -> u32; });
members!([V: Variant] Variants<V> {
    const NONE: Variants<V>; fn of_bits(u64) -> Variants<V>; fn has(Variants<V>, V) -> bool;
    fn and(Variants<V>, Variants<V>) -> Variants<V>;
});
