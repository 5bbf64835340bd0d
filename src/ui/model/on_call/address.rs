//! The address of a night: `#/challenges/on-call/CASE?night=N&did=PRESS,PRESS`.

use super::Case;
use super::shift::Press;
use crate::homework::query::{decoded, unstuck, value};

/// No shift keeps so many presses.
const PRESSES_MAX: usize = 100;

#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Damage {
    Night,
    Presses,
}

#[derive(Default)]
pub struct Address {
    /// From one. Without it, any night will do.
    pub night: Option<u32>,
    pub presses: Vec<Press>,
    /// What could not be used.
    pub damage: Option<Damage>,
}

impl Address {
    pub fn parse(hash: &str, case: &Case) -> Self {
        let query = hash.split_once('?').unwrap_or_default().1;
        let (night, did) = (value(query, "night"), value(query, "did"));
        let Some(night) = night.and_then(|it| unstuck(it).parse().ok()).filter(|number| *number > 0) else {
            return Self { damage: night.or(did).map(|_| Damage::Night), ..Self::default() };
        };
        let Some(did) = did else { return Self { night: Some(night), ..Self::default() } };
        let did = decoded(did).unwrap_or_else(|| did.to_owned());
        let ids = did.trim_end_matches(|letter: char| !letter.is_ascii_alphanumeric()).split(',');
        let known = Vec::from_iter(Press::all(case).into_iter().map(|press| (press.id(), press)));
        let find = |id: &str| Some(known.iter().find(|(known, _)| known == id)?.1);
        let presses = Vec::from_iter(ids.clone().take(PRESSES_MAX).map_while(find));
        let damage = (presses.len() < ids.count()).then_some(Damage::Presses);
        Self { night: Some(night), presses, damage }
    }
}

pub fn hash(case: &Case, night: u32, presses: &[Press]) -> String {
    let hash = format!("{}?night={night}", case.listed.hash());
    if presses.is_empty() {
        return hash;
    }
    format!("{hash}&did={}", Vec::from_iter(presses.iter().map(|press| press.id())).join(","))
}
