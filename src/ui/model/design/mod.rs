//! The model of *Design a system*, a game in which the learner buys and configures the parts of an online shop.
//!
//! A design (`Choices`) is tested against each *incident* of a level, such as a crashed server. Each result is a *cell*
//! of the scorecard. A *brief* is a level with its own budget and targets, which a teacher can write.

pub mod asked;
pub mod brief_draft;
pub mod drafts;
pub mod drawing;
pub mod editor;
pub mod part;
#[cfg(test)]
mod tests;
