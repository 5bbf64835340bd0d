//! The lessons: one crate each in `lessons/`, and one line each in the list that is `lessons!` below.
//!
//! On the page, a lesson has two chunks. One holds its [`Opening`], which is enough to start a run. The other, for the
//! lab, holds its full [`Entry`], with searches and experiments.

mod compare;
mod comparisons;
mod famous;
pub(crate) mod practice;
mod run_names;

pub(crate) use compare::read_settings;
pub use compare::{Compared, Comparison, Find, Side, longest_unserved};
pub use comparisons::COMPARISONS;
pub use famous::{FAMOUS, Famous};
pub use kit::entry::*;
pub use kit::session::Story;

use crate::chunk::Missing;
use crate::i18n::{Lang, Text};
use crate::session::{About, Track};
use core::pin::Pin;

/// A chunk that is being fetched. Each is boxed: one future for all lessons would grow the first visit with every lesson.
type Fetch<T> = Pin<Box<dyn Future<Output = Result<&'static T, Missing>>>>;

/// The contents of a lesson's lab chunk: its entry, and the function that starts a search for failures (a *hunt*).
type Whole = (&'static Entry, &'static BeginHunt);

/// A lesson's position in the course, from zero.
pub fn position(id: &str) -> Option<usize> {
    abouts().iter().position(|about| about.id == id)
}

/// The names of a lesson's stories.
pub(crate) fn story_names(lesson: &str) -> Vec<&'static str> {
    stories(lesson).iter().map(|story| story.name).collect()
}

/// Lists the lessons in course order: the name of each, that of its chunk of the lab, and its crate.
macro_rules! lessons {
    ($($name:ident, $lab:ident: $lesson:ident;)*) => {
        $(
            pub use $lesson as $name;

            kit::chunk! {
                $name;
                /// This lesson's entry point.
                fn $name() -> &'static Opening {
                    &$lesson::OPENING
                }
            }

            kit::chunk! {
                $lab;
                /// The whole of this lesson.
                fn $lab() -> &'static Whole {
                    static WHOLE: Whole = (&$lesson::ENTRY, &$lesson::HUNTER);
                    &WHOLE
                }
            }
        )*

        /// The protocol of each lesson, under the lesson's name.
        pub(crate) mod protocols {
            $(pub use $lesson::protocol as $name;)*
        }

        /// The map entries of all lessons in course order: each comes after its prerequisites.
        pub fn abouts() -> &'static [&'static About] {
            static ABOUTS: &[&About] = &[$($lesson::ABOUT,)*];
            ABOUTS
        }

        /// A one-sentence summary of a lesson.
        pub fn summary(about: &About, lang: Lang) -> &'static str {
            static SUMMARIES: &[Text] = &[$($lesson::SUMMARY,)*];
            position(about.id).map_or("", |index| SUMMARIES[index].get(lang))
        }

        /// The question that a lesson answers.
        #[cfg(target_arch = "wasm32")]
        pub(crate) fn question(about: &About, lang: Lang) -> &'static str {
            static QUESTIONS: &[Text] = &[$($lesson::LISTED_QUESTION,)*];
            position(about.id).map_or("", |index| QUESTIONS[index].get(lang))
        }

        /// The stories of a lesson, in the order of its tracks; none if no lesson has that name.
        pub fn stories(lesson: &str) -> &'static [Story] {
            static STORIES: &[&[Story]] = &[$($lesson::LISTED_STORIES,)*];
            position(lesson).map_or(&[], |index| STORIES[index])
        }

        /// The title of the story with this index in a lesson; the lesson's own if it has only one.
        pub fn story_title(about: &'static About, index: usize, lang: Lang) -> &'static str {
            static TRACKS: &[&[Track]] = &[$($lesson::TRACKS,)*];
            let track = position(about.id).and_then(|lesson| TRACKS[lesson].get(index));
            track.map_or(&about.title, |track| &track.title).get(lang)
        }

        /// Fetches a lesson's entry point. `None` if no lesson has that name.
        pub fn fetch_opening(id: &str) -> Option<Fetch<Opening>> {
            static FETCHES: &[fn() -> Fetch<Opening>] = &[$(|| Box::pin($name()),)*];
            Some(FETCHES[position(id)?]())
        }

        /// Fetches the whole of a lesson. `None` if no lesson has that name.
        pub fn fetch_entry(id: &str) -> Option<Fetch<Entry>> {
            let whole = fetch_whole(id)?;
            Some(Box::pin(async { Ok(whole.await?.0) }))
        }

        /// Like [`fetch_entry`], but also gives the function that starts a search for failures.
        pub(crate) fn fetch_whole(id: &str) -> Option<Fetch<Whole>> {
            static FETCHES: &[fn() -> Fetch<Whole>] = &[$(|| Box::pin($lab()),)*];
            Some(FETCHES[position(id)?]())
        }

        /// Every lesson. A page that is split into chunks holds only those that were fetched.
        #[cfg(not(feature = "split"))]
        pub fn all() -> &'static [Entry] {
            static ALL: std::sync::LazyLock<Vec<Entry>> =
                std::sync::LazyLock::new(|| vec![$($lesson::ENTRY),*]);
            &ALL
        }
    };
}

lessons! {
    foundations, foundations_lab: lesson_foundations;
    retry, retry_lab: lesson_retry;
    heartbeat, heartbeat_lab: lesson_heartbeat;
    redundancy, redundancy_lab: lesson_redundancy;
    load_balancing, load_balancing_lab: lesson_load_balancing;
    cache, cache_lab: lesson_cache;
    isolation, isolation_lab: lesson_isolation;
    consistent_hashing, consistent_hashing_lab: lesson_consistent_hashing;
    monitoring, monitoring_lab: lesson_monitoring;
    tracing, tracing_lab: lesson_tracing;
    logs_and_clocks, logs_and_clocks_lab: lesson_logs_and_clocks;
    clock_sync, clock_sync_lab: lesson_clock_sync;
    self_healing, self_healing_lab: lesson_self_healing;
    dns_failover, dns_failover_lab: lesson_dns_failover;
    primary_backup, primary_backup_lab: lesson_primary_backup;
    message_log, message_log_lab: lesson_message_log;
    hdfs, hdfs_lab: lesson_hdfs;
    mapreduce, mapreduce_lab: lesson_mapreduce;
    checkpoint_rollback, checkpoint_rollback_lab: lesson_checkpoint_rollback;
    locks, locks_lab: lesson_locks;
    transactions, transactions_lab: lesson_transactions;
    counters, counters_lab: lesson_counters;
    voting, voting_lab: lesson_voting;
    quorum_replication, quorum_replication_lab: lesson_quorum_replication;
    shared_memory, shared_memory_lab: lesson_shared_memory;
    design, design_lab: lesson_design;
    broadcast, broadcast_lab: lesson_broadcast;
    consistency, consistency_lab: lesson_consistency;
    raft, raft_lab: lesson_raft;
    paxos, paxos_lab: lesson_paxos;
    pbft, pbft_lab: lesson_pbft;
    shards, shards_lab: lesson_shards;
}

/// The lesson of that name.
#[cfg(not(feature = "split"))]
pub fn find(id: &str) -> Option<&'static Entry> {
    all().iter().find(|entry| entry.about.id == id)
}

/// The link of every run that the site stores, or stored when it was released.
pub fn stored_links() -> Vec<&'static str> {
    static FILES: &[&str] = include!(concat!(env!("OUT_DIR"), "/stored.rs"));
    let lines = FILES.iter().flat_map(|file| file.lines());
    lines.filter_map(|line| line.rsplit(' ').next()).collect()
}

/// The picture of a lesson's fault, as SVG with the words of both languages; empty if the lesson has none.
#[cfg(target_arch = "wasm32")]
pub(crate) fn tile_picture(lesson: &str) -> &'static str {
    static PICTURES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/tiles.rs"));
    PICTURES.iter().find(|(id, _)| *id == lesson).map_or("", |(_, svg)| svg)
}

/// One section of a lesson's prose: its name, its title, and its body as HTML.
pub type Section = (&'static str, &'static str, &'static str);

// `PROSE`: the sections of every lesson in every language, which build.rs renders from
// lessons/*/{en,zh-CN}.md. The page fetches them instead.
#[cfg(not(target_arch = "wasm32"))]
include!(concat!(env!("OUT_DIR"), "/prose.rs"));

/// The prose of a lesson: (section, title, HTML) in the order of the text; empty when there is no
/// such lesson.
#[cfg(not(target_arch = "wasm32"))]
pub fn prose(id: &str, lang: Lang) -> &'static [Section] {
    PROSE.iter().find(|(lesson, in_lang, _)| *lesson == id && *in_lang == lang).map_or(&[], |(_, _, sections)| sections)
}
