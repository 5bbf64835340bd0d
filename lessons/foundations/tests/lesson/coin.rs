//! With coins, the nodes follow Ben-Or's paper, whose proof holds against a network that sees everything.

use engine::sim::{MessageId, NodeId, What};
use kit::{Setting, given};
use lesson_foundations::FoundationsLesson as This;
use lesson_foundations::protocol::{Bit, Message, Note, Phase, Position};
use std::collections::BTreeMap;
use testkit::Played;

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);

const KEEP: &[Setting] = given!["mode" = "rounds"];
const COIN: &[Setting] = given!["mode" = "rounds", "tie" = "coin"];

#[derive(Copy, Clone, PartialEq, Debug)]
enum Kind {
    Report,
    Proposal,
}

/// A message of the paper.
#[derive(Copy, Clone, PartialEq, Debug)]
struct Said {
    kind: Kind,
    round: u32,
    value: Option<Bit>,
}

fn said(message: &Message) -> Option<Said> {
    match *message {
        Message::Report { round, value } | Message::Kept(Position { round, value, phase: Phase::Reported }) => {
            Some(Said { kind: Kind::Report, round, value: Some(value) })
        }
        Message::Proposal { round, value } | Message::Kept(Position { round, phase: Phase::Proposed(value), .. }) => {
            Some(Said { kind: Kind::Proposal, round, value })
        }
        Message::Value { .. } | Message::Decided { .. } => None,
    }
}

/// A network that sees the coins. It keeps N3 a round behind, so as to choose its proposal after N1 has tossed.
struct Opponent {
    settings: &'static [Setting],
    seed: u64,
    script: String,
    now_ms: u32,
}

impl Opponent {
    const ROUNDS: u32 = 12;

    /// Whether it prevents a decision for all its rounds, with one of eight seeds. Its first round needs luck.
    fn wins(settings: &'static [Setting], first_acts: &str) -> bool {
        (0..8).any(|seed| {
            let script = format!("0s latency all fixed 10s; {first_acts}1ms request N1 begin; 1ms request N2 begin");
            let mut opponent = Self { settings, seed, script, now_ms: 1 };
            (1..=Self::ROUNDS).all(|round| opponent.play_round(round).is_some())
        })
    }

    /// `None` if it loses this round.
    fn play_round(&mut self, round: u32) -> Option<()> {
        let value_of_n1 = self.held_value(N1)?;
        if self.held_value(N2)? == value_of_n1 {
            return None;
        }
        self.deliver(N2, N1, Kind::Report, round)?;
        self.deliver(N1, N2, Kind::Report, round)?;
        self.deliver(N2, N1, Kind::Proposal, round)?;
        let with_other_value = if self.held_value(N1)? == value_of_n1 { N2 } else { N1 };
        self.deliver(with_other_value, N3, Kind::Report, round)?;
        self.deliver(N3, N2, Kind::Proposal, round)
    }

    fn played(&self) -> Played<This> {
        testkit::played::<This>(self.settings, self.seed, &format!("{}; {}ms end", self.script, self.now_ms + 1))
    }

    fn held_value(&self, id: NodeId) -> Option<Bit> {
        Some(self.played().world.slots()[id.index()].disk.position?.value)
    }

    fn deliver(&mut self, from: NodeId, to: NodeId, kind: Kind, round: u32) -> Option<()> {
        let message = self.played().records.iter().find_map(|record| {
            let What::Sent { message, from: sender, to: receiver, payload, .. } = &record.what else { return None };
            let said = said(payload)?;
            ((*sender, *receiver, said.kind, said.round) == (from, to, kind, round)).then_some(*message)
        })?;
        self.now_ms += 2;
        self.script += &format!("; {}ms deliver {}", self.now_ms, message.0);
        Some(())
    }
}

#[test]
fn a_network_that_sees_the_coins_wins_only_in_the_first_edition() {
    assert!(Opponent::wins(given!["mode" = "rounds", "tie" = "coin", "edition" = 1], ""));
    assert!(!Opponent::wins(COIN, ""));

    let coins = "1ms request N1 coin; 1ms request N2 coin; 1ms request N3 coin; ";
    assert!(Opponent::wins(given!["mode" = "rounds", "edition" = 1], coins));
    assert!(!Opponent::wins(KEEP, coins));
}

/// Whether the paper lets a node say `next`, if it has said `own` and then heard `other` in the same phase.
fn follows_in_the_paper(own: Said, other: Said, next: Said) -> bool {
    if (own.kind, own.round) != (other.kind, other.round) {
        return false;
    }
    if own.kind == Kind::Report {
        let value = if own.value == other.value { own.value } else { None };
        return next == Said { kind: Kind::Proposal, round: own.round, value };
    }
    let has_right_value = match (own.value, other.value) {
        (Some(_), Some(_)) => false,
        (Some(value), None) | (None, Some(value)) => next.value == Some(value),
        (None, None) => true,
    };
    has_right_value && (next.kind, next.round) == (Kind::Report, own.round + 1)
}

/// Judges a run by its messages alone: each new one must follow from the sender's last, and from one that it has received.
fn follows_the_paper(played: &Played<This>) -> bool {
    let mut sent: BTreeMap<MessageId, Said> = BTreeMap::new();
    let (mut spoken, mut heard): ([Vec<Said>; 3], [Vec<Said>; 3]) = Default::default();
    for record in &played.records {
        match &record.what {
            What::Delivered { message, to, .. } => heard[to.index()].extend(sent.get(message).copied()),
            What::Sent { message, from, payload, .. } => {
                let Some(next) = said(payload) else { continue };
                sent.insert(*message, next);
                let (spoken, heard) = (&mut spoken[from.index()], &heard[from.index()]);
                if spoken.contains(&next) {
                    continue;
                }
                let is_allowed = match spoken.last() {
                    Some(own) => heard.iter().any(|other| follows_in_the_paper(*own, *other, next)),
                    None => (next.kind, next.round) == (Kind::Report, 1),
                };
                if !is_allowed {
                    return false;
                }
                spoken.push(next);
            }
            _ => {}
        }
    }
    true
}

#[test]
fn with_losses_and_restarts_the_coin_follows_the_paper_and_decides() {
    let script = "0s loss all 30%; 0s reordering all 50%; 0s duplication all 10%; 1ms crash N3; 2ms request N1 begin; \
        900ms restart N3; 900ms crash N2; 1s crash N1; 1100ms restart N1; 120s end";
    let first_edition: &[Setting] = given!["mode" = "rounds", "tie" = "coin", "edition" = 1];
    assert!((0..40).any(|seed| !follows_the_paper(&testkit::played::<This>(first_edition, seed, script))));
    for seed in 0..40 {
        let played = testkit::played::<This>(COIN, seed, script);
        assert!(follows_the_paper(&played) && played.failed().is_empty(), "seed {seed}");
    }
}

#[test]
fn a_node_that_missed_the_rounds_before_the_coins_still_joins_in() {
    let start = "1ms crash N3; 2ms request N1 begin; 5s crash N2; 5999ms restart N3";
    for coins in ["6s request N1 coin", "6s request N3 coin", "6s request N1 coin; 6s request N3 coin"] {
        let played = testkit::played::<This>(KEEP, 1, &format!("{start}; {coins}; 20s end"));
        assert!(played.notes().any(|(id, note)| id == N3 && matches!(note, Note::Skipped { .. })), "{coins}");
        assert!(played.failed().is_empty(), "{coins}");
    }
}

/// A node that has skipped a phase has nothing to repeat for it, so the node that is left with it must skip too.
#[test]
fn coins_that_are_handed_out_among_losses_survive_a_crash() {
    let start = "0s loss all 50%; 0s latency N2-N3 fixed 900ms; 1ms request N1 begin; 1s request N2 coin; \
        2s request N3 coin; 6s request N1 coin";
    for (seed, crashed) in (0..150).zip(["N1", "N2", "N3"].into_iter().cycle()) {
        let played =
            testkit::played::<This>(KEEP, seed, &format!("{start}; 6s crash {crashed}; 6s loss all 0%; 90s end"));
        assert!(played.failed().is_empty(), "seed {seed}");
    }
}

#[test]
fn the_fixed_rules_for_ties_play_as_in_the_first_edition() {
    let script = "0s loss all 30%; 0s reordering all 50%; 1ms crash N3; 2ms request N1 begin; 2s restart N3; 9s end";
    // The rules `keep`, `zero` and `one`.
    for tie in 0..3 {
        let digest = |edition| {
            let settings = [KEEP, &[("tie", tie), ("edition", edition)]].concat();
            testkit::played::<This>(&settings, 1, script).run.digest()
        };
        assert_eq!(digest(1), digest(2));
    }
}
