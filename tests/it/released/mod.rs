//! Every public path of release 0.1.0, and in the modules those of later releases.
//!
//! These tests pass by compiling: a name that moves must be re-exported.
#![allow(unused_imports, deprecated)]

#[rustfmt::skip]
mod at_044ad9a8;
mod protocols;
#[rustfmt::skip]
#[macro_use]
mod v0_1_1;
// After `v0_1_1`, whose macros it uses.
#[rustfmt::skip]
mod at_e1105632;
#[rustfmt::skip]
mod at_ecbe544f;
#[rustfmt::skip]
mod at_883e767d;
#[rustfmt::skip]
mod v0_1_5;
#[rustfmt::skip]
mod v0_1_6;
#[rustfmt::skip]
mod v0_1_7;
#[rustfmt::skip]
mod v0_1_8;

const _: () = {
    use netsplit::checks::{Kind, Mark, Monitor, Signal, Verdict, Watch, sometimes};
};
const _: () = {
    use netsplit::checks::linearizable::{
        Answer, Asked, Bag, Bank, Bound, Counter, Counterexample, Judged, LIMIT_DEFAULT, Limits,
        Lock, Model, Operation, Part, Queue, Register, Report, Set, Told, Value, Verdict, check,
        check_by_key, check_by_key_within, instants, judged, judged_register, recorded,
        register_input, register_output,
    };
};
const _: () = {
    use netsplit::checks::linearizable::bag::{Bag, Input};
};
const _: () = {
    use netsplit::checks::linearizable::bank::{Balances, Bank, Input};
};
const _: () = {
    use netsplit::checks::linearizable::counter::{Counter, Input};
};
const _: () = {
    use netsplit::checks::linearizable::lock::{Held, Input, Lock};
};
const _: () = {
    use netsplit::checks::linearizable::queue::{Held, Input, Line, Output, Queue};
};
const _: () = {
    use netsplit::checks::linearizable::register::{Content, Input, Output, Register};
};
const _: () = {
    use netsplit::checks::linearizable::set::{Input, Set};
};
const _: () = {
    use netsplit::chunk::Missing;
};
const _: () = {
    use netsplit::cli::main;
};
const _: () = {
    use netsplit::explore::{
        Act, Bounds, Budgets, Expand, Expanded, FanOut, Found, Known, Limits, Made, Model, Offer,
        Offers, Outcome, Planned, Progress, Property, Search, Situation, Stopped, Violation,
        Walker, Worlds, drive, first_violation, run,
    };
};
const _: () = {
    use netsplit::explore::disks::add_faults;
};
const _: () = {
    use netsplit::explore::fingerprint::{Fingerprint, Renamed, mix, of};
};
const _: () = {
    use netsplit::explore::models::paxos::{Acceptor, Action, Ballot, Paxos, Value, Variant};
};
const _: () = {
    use netsplit::explore::models::tcommit::{Action, Rm, TCommit};
};
const _: () = {
    use netsplit::explore::models::two_phase::{Action, Rm, TwoPhase};
};
const _: () = {
    use netsplit::explore::random::{Plan, Setting, plan};
};
const _: () = {
    use netsplit::histories::{
        DRAWN_MAX, LISTED_MAX, LinModel, Marks, Passage, Recording, Refusal, Row, Wrong, clipped,
        legible, verdict_name,
    };
};
const _: () = {
    use netsplit::homework::{
        COLUMNS, Grade, Row, Solved, csv, grade, is_name, known, merge, read, read_kept,
        submission, warning, write_kept,
    };
};
const _: () = {
    use netsplit::homework::file::{BYTES_MAX, Homework, Refusal, read, submissions, write};
};
const _: () = {
    use netsplit::i18n::{
        DiagramStrings, HistoryStrings, HomeStrings, LabStrings, Lang, MoreStrings, Strings, Text,
        fill, formatted,
    };
};
const _: () = {
    use netsplit::lessons::{
        COMPARISONS, Compared, Comparison, Entry, FAMOUS, Famous, Glimpse, Look, LookOut, Opening,
        SEED, Section, Side, StoredCheck, TaskScripts, abouts, all, fetch_entry, fetch_opening,
        find, first_run, glimpse, living_run, position, proof, prose, summary, task_of,
    };
};
const _: () = {
    use netsplit::lessons::checkpoint_rollback::CheckpointLesson;
};
const _: () = {
    use netsplit::lessons::consistent_hashing::HashingLesson;
};
const _: () = {
    use netsplit::lessons::consistent_hashing::experiments::EXPERIMENTS;
};
const _: () = {
    use netsplit::lessons::counters::CountersLesson;
};
const _: () = {
    use netsplit::lessons::dns_failover::DnsLesson;
};
const _: () = {
    use netsplit::lessons::hdfs::HdfsLesson;
};
const _: () = {
    use netsplit::lessons::heartbeat::HeartbeatLesson;
};
const _: () = {
    use netsplit::lessons::heartbeat::properties::{properties, trusts};
};
const _: () = {
    use netsplit::lessons::load_balancing::BalancingLesson;
};
const _: () = {
    use netsplit::lessons::locks::LocksLesson;
};
const _: () = {
    use netsplit::lessons::logs_and_clocks::ClocksLesson;
};
const _: () = {
    use netsplit::lessons::logs_and_clocks::properties::{
        ahead_us, concurrent_pair, entry_of, has_collected, is_complete, properties, written,
    };
};
const _: () = {
    use netsplit::lessons::monitoring::MonitoringLesson;
};
const _: () = {
    use netsplit::lessons::monitoring::properties::properties;
};
const _: () = {
    use netsplit::lessons::paxos::PaxosLesson;
};
const _: () = {
    use netsplit::lessons::paxos::properties::properties;
};
const _: () = {
    use netsplit::lessons::primary_backup::PrimaryBackupLesson;
};
const _: () = {
    use netsplit::lessons::quorum_replication::QuorumReplicationLesson;
};
const _: () = {
    use netsplit::lessons::quorum_replication::properties::{
        are_equal, conflict, found, fresh_read, new_then_old, properties,
    };
};
const _: () = {
    use netsplit::lessons::raft::RaftLesson;
};
const _: () = {
    use netsplit::lessons::raft::properties::properties;
};
const _: () = {
    use netsplit::lessons::redundancy::RedundancyLesson;
};
const _: () = {
    use netsplit::lessons::retry::RetryLesson;
};
const _: () = {
    use netsplit::lessons::retry::properties::{SPREAD_CLIENTS_MIN, properties};
};
const _: () = {
    use netsplit::lessons::self_healing::SelfHealingLesson;
};
const _: () = {
    use netsplit::lessons::shared_memory::SharedMemoryLesson;
};
const _: () = {
    use netsplit::lessons::tracing::TracingLesson;
};
const _: () = {
    use netsplit::lessons::tracing::properties::{collects, fails_unrecorded, properties};
};
const _: () = {
    use netsplit::lessons::transactions::TransactionsLesson;
};
const _: () = {
    use netsplit::lessons::voting::VotingLesson;
};
const _: () = {
    use netsplit::scene::{
        ARC_GAP, Align, Area, Axis, Bar, CELL, Cell, Chart, ChartBar, ChartLine, ChartPlot, Dot,
        Glance, Glyph, Label, Mark, Point, STAGE, Says, Scale, Scene, SceneLink, SceneMessage,
        SceneNode, SceneSet, Scope, Shape, Span, SpanId, SpanRow, Stretch, Stroke, TimerArc, Tint,
        Vital, Way, borders, crossed, decimal, groups, groups_without, is_crowded, labels,
        lay_apart, on_circle, reasons, ring, round, row, span_rows, tick_words, width,
    };
};
const _: () = {
    use netsplit::session::{
        About, Advance, Ahead, Answer, BRANCHES_MAX, BUILT_RUNS, Backdrop, BranchInfo, Breakage,
        Built, Choice, Claims, Crossing, Cut, CutMove, Drive, Driven, EventKind, EventRow,
        ExploreAsk, ExploreFind, ExploreOutcome, FaultSpan, FuzzOutcome, FuzzViolation, Handled,
        HandlerView, Haste, HuntAsk, HuntEnd, HuntFind, HuntProgress, HuntReport, HuntStop,
        LINK_CHARS_MAX, Lesson, LieChoice, Line, LinearCall, LinearFailure, LinearVerdict,
        Linearity, LinkError, MESSAGE_US_MIN, MarkKind, MessageOf, Minimised, Moment, News,
        NodeView, NoteOf, Operation, Origin, Outcome, Param, ParamError, ParamKind, Params, Part,
        Past, Picture, Place, Prediction, PredictionView, PropertyView, RULE, ReadSpans,
        Refutation, ReplyOf, RequestChoice, RequestOf, Returned, Role, Rule, Run, STEPS_MAX,
        Sample, Sampling, Session, SideBySide, Sieve, Sort, SpaceTime, SpaceTimeArrow, SpanEnd,
        SpanKey, Spans, Stage, Status, StoredRun, StoryStep, StoryView, Tally, Task, TaskView,
        Taught, Teaching, TimelineMark, TimerOf, Track, Unjudged, VARIANT, ViewRow, Wording,
        asked_rule, built_task, explore, explore_link, explore_on, fetch_links, fuzz, fuzz_disks,
        has_links, hunt, lesson_of, linearity, minimise, repairs, rules, script_of, seal_link,
        short, span, span_ends,
    };
};
const _: () = {
    use netsplit::session::describe::{Speaker, Told, error_words, loss_words};
};
const _: () = {
    use netsplit::session::experiment::{
        Axis, Experiment, Sample, Series, Summary, Theory, trial_seed,
    };
};
const _: () = {
    use netsplit::session::export::{Format, export};
};
const _: () = {
    use netsplit::session::measurement::{Measurement, POINTS_MAX, TRIALS_MAX, Trial};
};
const _: () = {
    use netsplit::session::script::{Entry, INPUTS_MAX, Script};
};
const _: () = {
    use netsplit::session::values::{
        event_kind, input_error, is_named, link_error, mark_kind, property_kind, stage,
    };
};
const _: () = {
    use netsplit::session::words::{
        ACTS, Act, Limit, Names, NamesOf, PlayError, ScriptError, ScriptText, TEXT_BYTES_MAX,
        TimedAct, describe, find_disk_fault, hint, is_too_fine, link_value, link_words, nearest,
        one_of, parse, parse_span, play, print, print_span,
    };
};
const _: () = {
    use netsplit::sim::{
        ArmedTimer, Clock, Cx, DiskFault, ENGINE_VERSION, Effects, IN_FLIGHT_MAX, InFlight, Input,
        InputError, Latency, Leg, Lie, LinkChange, LinkSettings, LinkTo, LossReason, MessageFault,
        MessageId, Micros, Network, NodeFault, NodeId, PERIOD_MIN, Payload, Power, Protocol,
        Random, Record, RecordId, SCHEDULES_MAX, SPAN_MAX, Schedule, Sink, Slot, Sorted, Target,
        TimerOp, Upcoming, What, World, WorldConfig, Writes, digest, digest_hex, extend_digest,
        has_disks, sin_cos, sort_few,
    };
};
const _: () = {
    use netsplit::ui::act::{Act, EventQuery, Thing, Window};
};
const _: () = {
    use netsplit::ui::course::{Chosen, Course, Part, TITLE_CHARS_MAX, Trouble};
};
const _: () = {
    use netsplit::ui::route::{LessonRoute, Page, Route, only_lang};
};
const _: () = {
    use netsplit::ui::said::{CHARS_MAX, clean, decoded, encoded};
};
