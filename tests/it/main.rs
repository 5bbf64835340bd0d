//! The native tests of several lessons and of the command line, as one program: `cargo test --test it cli_grade::` runs
//! one module of them.
#![cfg(not(target_arch = "wasm32"))]

mod account;
mod chart;
mod cli;
mod cli_check;
mod cli_design;
mod cli_explore;
mod cli_grade;
mod cli_hash;
mod cli_lang;
mod cli_lin;
mod cli_measure;
mod cli_offers;
mod cli_questions;
mod cli_serve;
mod code;
mod common;
mod compare;
mod conclusions;
mod corrected_verdicts;
mod diagrams;
mod disks;
mod docs;
mod drive;
mod explore_lessons;
mod explore_search;
mod export;
mod fault_and_request;
mod free_play;
mod history;
mod hostile;
mod hunt;
mod listed;
mod newer_acts;
mod outlooks;
mod partitions;
mod playground;
mod positional_macros;
mod predictions_on_faults;
mod predictions_on_replicas;
mod prose;
mod published;
mod reasons;
#[rustfmt::skip]
mod released;
mod released_playgrounds;
mod released_scorecards;
mod replay;
mod session;
mod story;
mod story_declarations;
mod strip;
mod task_conditions;
mod tokens;
mod verdicts;
