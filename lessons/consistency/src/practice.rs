//! The questions of the tab *Practice*.

mod history;
mod model;

use crate::{ConsistencyLesson, OPENING};

practice::kinds!(ConsistencyLesson: model::Model);
