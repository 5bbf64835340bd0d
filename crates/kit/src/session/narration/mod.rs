//! A run in sentences. The account is read from the run alone. A copy of the run without its last act says whether
//! that act made a difference, when the next one comes, and how it moved the gauges. Copies that are
//! played on with trial requests say whether clients are still served.

pub(super) mod account;
mod act;
mod compare;
mod counterfactual;
mod folding;
mod key_lines;
pub(super) mod lines;
mod observed;
mod origins;
mod outcome;
mod poor_links;
pub(super) mod reasons;
pub(super) mod report;
pub(super) mod sentences;
mod stuck;
mod title;
mod trial;
pub(super) mod tried_outlook;
