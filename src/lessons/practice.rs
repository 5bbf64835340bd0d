//! The lessons that have practice. The questions of each are a chunk of their own.

#[cfg(target_arch = "wasm32")]
use crate::i18n::{Lang, Text};
use practice::Practice;

/// The id of each kind of question, with its number of questions. `pools` has a line for each question, which begins
/// with that id.
const fn count<const KINDS: usize>(practice: &Practice) -> [(&'static str, u32); KINDS] {
    let mut sizes = [("", 0); KINDS];
    let mut kind = 0;
    while kind < KINDS {
        let id = practice.kinds[kind].id;
        sizes[kind] = (id, lines_with_first_word(practice.pools.as_bytes(), id.as_bytes()));
        kind += 1;
    }
    sizes
}

/// The title of each kind. A static of these alone keeps the kinds' code out of the page for teachers.
#[cfg(target_arch = "wasm32")]
const fn titles<const KINDS: usize>(practice: &Practice) -> [&'static Text; KINDS] {
    let mut titles = [practice.kinds[0].title; KINDS];
    let mut kind = 0;
    while kind < KINDS {
        titles[kind] = practice.kinds[kind].title;
        kind += 1;
    }
    titles
}

const fn lines_with_first_word(mut text: &[u8], word: &[u8]) -> u32 {
    let mut count = 0;
    // What is left of the word, for as long as the line matches it.
    let mut unmatched = Some(word);
    while let [byte, rest @ ..] = text {
        if let (b' ', Some([])) = (*byte, unmatched) {
            count += 1;
        }
        unmatched = match unmatched {
            _ if *byte == b'\n' => Some(word),
            Some([next, left @ ..]) if *next == *byte => Some(left),
            _ => None,
        };
        text = rest;
    }
    count
}

/// Lists the name of each chunk, and its lesson's crate.
macro_rules! practice {
    ($($chunk:ident: $lesson:ident;)*) => {
        /// The ids of those lessons.
        pub static IDS: &[&str] = &[$($lesson::ABOUT.id,)*];

        /// The id of each of a lesson's kinds, and how many questions it has. They are counted at compile time, so that a
        /// course needs no chunk of questions.
        pub fn pool_sizes(lesson: &str) -> &'static [(&'static str, u32)] {
            static SIZES: &[&[(&str, u32)]] = &[$(&count::<{ $lesson::PRACTICE.kinds.len() }>(&$lesson::PRACTICE),)*];
            IDS.iter().position(|id| *id == lesson).map_or(&[], |index| SIZES[index])
        }

        /// The title of one of a lesson's kinds, or else its id.
        #[cfg(target_arch = "wasm32")]
        pub fn kind_title(lesson: &str, kind: &'static str, lang: Lang) -> &'static str {
            static TITLES: &[&[&Text]] = &[$(&titles::<{ $lesson::PRACTICE.kinds.len() }>(&$lesson::PRACTICE),)*];
            let places = IDS.iter().position(|id| *id == lesson).zip(pool_sizes(lesson).iter().position(|it| it.0 == kind));
            places.map_or(kind, |(lesson, kind)| TITLES[lesson][kind].get(lang))
        }

        /// A lesson's practice.
        #[cfg(not(target_arch = "wasm32"))]
        pub fn find(lesson: &str) -> Option<&'static Practice> {
            Some([$(&$lesson::PRACTICE,)*][IDS.iter().position(|id| *id == lesson)?])
        }

        /// Fetches a lesson's practice.
        #[cfg(target_arch = "wasm32")]
        pub fn fetch(lesson: &str) -> Option<super::Fetch<Practice>> {
            $(kit::chunk! { $chunk; fn $chunk() -> &'static Practice { &$lesson::PRACTICE } })*
            static FETCHES: &[fn() -> super::Fetch<Practice>] = &[$(|| Box::pin($chunk()),)*];
            Some(FETCHES[IDS.iter().position(|id| *id == lesson)?]())
        }
    };
}

practice! {
    retry_practice: lesson_retry;
    heartbeat_practice: lesson_heartbeat;
    isolation_practice: lesson_isolation;
    consistent_hashing_practice: lesson_consistent_hashing;
    logs_and_clocks_practice: lesson_logs_and_clocks;
    message_log_practice: lesson_message_log;
    locks_practice: lesson_locks;
    transactions_practice: lesson_transactions;
    voting_practice: lesson_voting;
    quorum_replication_practice: lesson_quorum_replication;
    broadcast_practice: lesson_broadcast;
    consistency_practice: lesson_consistency;
    raft_practice: lesson_raft;
    paxos_practice: lesson_paxos;
}
