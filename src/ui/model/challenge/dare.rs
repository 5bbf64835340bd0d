//! What a challenge's page begins with: the reader's attempt, and a solution that somebody has dared them to match.

use super::address::Links;
use super::attempt::{Attempt, Refusal};
use super::progress::Progress;
use super::{Challenge, list};
use crate::i18n::Lang;
use crate::lessons::Opening;

pub struct Beginning {
    pub attempt: Attempt,
    pub dare: Option<Attempt>,
    /// Why one of the links was not used.
    pub refusal: Option<Refusal>,
}

impl Beginning {
    pub fn of(challenge: &'static Challenge, links: &Links<&str>, progress: &Progress, opening: &Opening) -> Self {
        let [run, dare] = [links.run, links.dare].map(|link| Some(Attempt::of_link(challenge, link?, opening)));
        let dare = dare.map(|dare| dare.and_then(|it| if it.is_solved() { Ok(it) } else { Err(Refusal::OtherRun) }));
        let refusal = [&run, &dare].into_iter().find_map(|it| it.as_ref()?.as_ref().err().copied());
        let (mut run, mut dare) = (run.and_then(Result::ok), dare.and_then(Result::ok));
        // A solution of a round that this reader has not won is somebody else's, as when they copied their address.
        let is_foreign =
            |it: &mut Attempt| it.is_solved() && it.system.id().is_some() && it.system.moves(progress).is_none();
        dare = run.take_if(is_foreign).or(dare);
        if progress.is_repair_due() && list::number(challenge) == 1 && *links == Links::default() {
            run = Some(won_as_on_home_page(challenge, opening));
        }
        let system = dare.as_ref().map_or(challenge.unpatched(), |dare| dare.system);
        Self { attempt: run.unwrap_or_else(|| Attempt::new(system, opening)), dare, refusal }
    }
}

/// The first challenge after a use of each tool: a payment, and the loss of its receipt.
fn won_as_on_home_page(challenge: &'static Challenge, opening: &Opening) -> Attempt {
    let mut attempt = Attempt::new(challenge.unpatched(), opening);
    for tool in 0..challenge.first.tools.len() {
        let offer = attempt.buttons(Lang::En)[tool].offers[0].clone();
        attempt.make(&offer);
        attempt.go_on();
    }
    attempt.go_on();
    attempt
}
