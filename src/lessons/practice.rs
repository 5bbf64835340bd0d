//! The lessons that have practice. The questions of each are a chunk of their own.

use practice::Practice;

/// Lists the name of each chunk, and its lesson's crate.
macro_rules! practice {
    ($($chunk:ident: $lesson:ident;)*) => {
        /// The ids of those lessons.
        pub static IDS: &[&str] = &[$($lesson::ABOUT.id,)*];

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
