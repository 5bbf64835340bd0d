//! Says which causes fit what the learner has seen. It is never told the true one.

use super::Name;
use super::cause::{Cause, TAKES};
use super::evidence::{Evidence, Finding, Topic};
use super::run::Run;

/// A cause as it was played in one take.
struct Rehearsal {
    evidence: Evidence,
    findings: Findings,
}

/// One for each of the judge's topics.
pub struct Findings(Vec<Option<Finding>>);

pub struct Judge {
    onset: Run,
    usual: Vec<u32>,
    topics: Vec<Topic>,
    pub causes: Vec<Cause>,
    /// [`TAKES`] for each cause, once all are played.
    rehearsals: Vec<Rehearsal>,
}

impl Judge {
    /// `usual` has the bars of the run without a fault.
    pub fn new(onset: &Run, usual: &[u32]) -> Self {
        let (topics, causes) = (Topic::all(onset.case), onset.case.causes());
        Self { onset: onset.unmonitored_fork(), usual: usual.to_vec(), topics, causes, rehearsals: Vec::new() }
    }

    /// Until it is, it can only rehearse.
    pub fn is_ready(&self) -> bool {
        self.rehearsals.len() == TAKES * self.causes.len()
    }

    /// Plays one more take, so that the page can draw between them.
    pub fn rehearse(&mut self) {
        let (cause, take) = (self.causes[self.rehearsals.len() / TAKES], self.rehearsals.len() % TAKES);
        let evidence = Evidence::of(&self.onset.fork().with(cause, take), &self.usual);
        self.rehearsals.push(Rehearsal { findings: self.findings(&evidence), evidence });
    }

    pub fn findings(&self, evidence: &Evidence) -> Findings {
        Findings(self.topics.iter().map(|topic| evidence.finding(*topic)).collect())
    }

    fn takes(&self, cause: Cause) -> &[Rehearsal] {
        let index = self.causes.iter().take_while(|other| **other != cause).count();
        &self.rehearsals[TAKES * index..][..TAKES]
    }

    /// The first take of a cause. It differs from the night in every contradiction.
    pub fn example(&self, cause: Cause) -> &Evidence {
        &self.takes(cause)[0].evidence
    }

    /// The topics in which every take of a cause differs from the findings, whether or not she has seen them.
    pub fn contradictions(&self, cause: Cause, night: &Findings) -> Vec<Topic> {
        let takes = self.takes(cause);
        let is_contradiction = |index: &usize| takes.iter().all(|take| differ(&take.findings, night, *index));
        (0..self.topics.len()).filter(is_contradiction).map(|index| self.topics[index]).collect()
    }

    pub fn fitting(&self, night: &Findings, asked: &[Name]) -> Vec<Cause> {
        let fits = |cause: &Cause| !self.contradictions(*cause, night).iter().any(|topic| topic.is_seen(asked));
        self.causes.iter().copied().filter(fits).collect()
    }

    /// The node after whose answer the fewest causes are expected to fit. It uses only the findings that she has seen.
    /// `None` if asking all the others would rule out nothing.
    pub fn best_to_ask(&self, night: &Findings, asked: &[Name]) -> Option<Name> {
        let (fitting, nodes) = (self.fitting(night, asked), self.onset.case.nodes());
        let seen = Vec::from_iter((0..self.topics.len()).filter(|index| self.topics[*index].is_seen(asked)));
        let takes = fitting.iter().flat_map(|cause| self.takes(*cause));
        let possible = takes.filter(|take| !seen.iter().any(|index| differ(&take.findings, night, *index)));
        // For each night that this may be, and each cause that fits so far: what would rule that cause out.
        let refutations = Vec::from_iter(
            possible.flat_map(|take| fitting.iter().map(|cause| self.contradictions(*cause, &take.findings))),
        );
        let ruled_out =
            |asked: &[Name]| refutations.iter().filter(|topics| topics.iter().any(|it| it.is_seen(asked))).count();
        let unasked = || nodes.iter().copied().filter(|node| !asked.contains(node));
        // A link tells nothing until both of its ends are asked, so the look after this one counts too.
        let worth = |node: &Name| {
            let with = |next| ruled_out(&[asked, &[*node, next]].concat());
            (with(node), unasked().map(with).sum::<usize>())
        };
        unasked().rev().max_by_key(worth).filter(|_| ruled_out(&nodes) > 0)
    }
}

/// A run that does not decide a topic may agree.
fn differ(one: &Findings, other: &Findings, topic: usize) -> bool {
    matches!((&one.0[topic], &other.0[topic]), (Some(one), Some(other)) if one != other)
}
