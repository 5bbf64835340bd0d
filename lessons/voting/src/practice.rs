//! The questions of the tab *Practice*.

mod general;
mod voter;

use crate::{OPENING, VotingLesson};

practice::kinds!(VotingLesson: voter::Voter, general::General);
