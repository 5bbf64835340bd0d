//! A conclusion that says "because" credits events. Under random faults, those are judged against the events table, by
//! rules that share no code with the lessons.

use crate::outlooks::lasting_fault;
use kit::session::{EventRow, Narration};
use netsplit::i18n::Lang;
use netsplit::lessons::{self, Entry};
use netsplit::session::Session;
use netsplit::sim::{Input, MessageFault, Micros, NodeFault, Random};
use std::collections::BTreeSet;
use testkit::seeds::seeds;

/// A lesson without rules only has to say no "because".
const RUNS_WITHOUT_RULES: u64 = 20;
const RUNS: u64 = 900;
const STEPS_MAX: u32 = 1_500;

/// A conclusion, with the events that it credits and all events so far.
struct Claim<'a> {
    sentence: &'a str,
    credited: Vec<&'a EventRow>,
    rows: &'a [EventRow],
}

/// The word that follows `before` in a text, without punctuation at its end.
fn word_after<'a>(text: &'a str, before: &str) -> &'a str {
    let rest = text.split_once(before).map_or("", |(_, rest)| rest);
    rest.split([' ', ',', ':', '\'']).next().unwrap().trim_end_matches('.')
}

impl Claim<'_> {
    fn said(&self, before: &str) -> &str {
        word_after(self.sentence, before)
    }

    fn subject(&self) -> &str {
        self.sentence.split([' ', '\'']).next().unwrap()
    }

    /// The credited event that has all these words.
    fn credits(&self, words: &[&str]) -> Option<&EventRow> {
        self.credited.iter().copied().find(|row| words.iter().all(|it| row.words.contains(it)))
    }

    /// The events up to `last` that have all these words.
    fn until<'a>(&'a self, last: &'a EventRow, words: &'a [&str]) -> impl Iterator<Item = &'a EventRow> {
        self.rows.iter().filter(move |row| row.id <= last.id && words.iter().all(|it| row.words.contains(it)))
    }

    /// Whether the credited charge is its request's only one, and a call with these words had reached the service.
    fn is_charged_after(&self, call: &[&str]) -> Option<bool> {
        let charge = self.credits(&["S: charges"])?;
        let request = word_after(&charge.words, "request ");
        let charges =
            self.until(self.rows.last()?, &["S: charges"]).filter(|it| word_after(&it.words, "request ") == request);
        let mut calls = self.until(charge, call).filter(|it| word_after(&it.words, "key C1-") == request);
        Some(charges.count() == 1 && calls.next().is_some())
    }
}

/// A lesson, a phrase of its conclusions, and what the events must show. `None` counts as false.
type Rule = (&'static str, &'static str, fn(&Claim) -> Option<bool>);

const RULES: &[Rule] = &[
    ("retry", "because the backup kept it", |it| it.is_charged_after(&["S receives from B"])),
    ("retry", "because the client asked again", |it| {
        let later = (2..=9).map(|attempt| it.is_charged_after(&["S receives from C1", &format!("attempt {attempt},")]));
        Some(later.flatten().any(|is_so| is_so))
    }),
    ("retry", " was charged", |it| {
        it.is_charged_after(&["S receives from C1", &format!("attempt {},", it.said("Attempt "))])
    }),
    ("retry", "the key kept the service", |it| Some(it.credits(&["S: charges"])?.id < it.credits(&["by its key"])?.id)),
    ("retry", "the backup's copy harmless", |it| {
        let repeat = it.credits(&["by its key"])?;
        Some(it.credits(&["S: charges"])?.id < repeat.id && it.until(repeat, &["S receives from B"]).count() > 0)
    }),
    ("retry", "because no attempt succeeded", |it| {
        let end = it.credits(&["C1 is answered", ";"]).or(it.credits(&["C1 is answered"]))?;
        let failure = it.until(end, &["C1: reports"]).last().filter(|row| row.step == end.step)?;
        let request = format!("reply to request {},", word_after(&failure.words, "request "));
        Some(it.until(end, &["C1 receives from S", &request, "receipt"]).count() == 0)
    }),
    ("retry", "The backup did not confirm it", |it| {
        let failure = it.until(it.rows.last()?, &["C1: reports"]).last()?;
        let mut handovers = it.until(failure, &["C1: ", "backup"]).filter(|row| row.id < failure.id);
        Some(handovers.any(|row| word_after(&row.words, "request ") == word_after(&failure.words, "request ")))
    }),
    ("voting", "because the voter did not get", |it| {
        let vote = it.credits(&["V: "])?;
        let answers =
            Vec::from_iter(it.until(vote, &["V receives from M"]).map(|row| row.words.split_once(": ").unwrap().1));
        let latest_input = answers.iter().max_by_key(|answer| word_after(answer, "input ").parse::<u32>().unwrap())?;
        Some(vote.words.contains("no majority") && answers.iter().filter(|answer| *answer == latest_input).count() < 2)
    }),
    ("paxos", "because too few answered", |it| {
        Some(it.credits(&[it.subject(), it.said("gave up ballot "), "quorum"]).is_some())
    }),
    ("paxos", "because it met a higher one", |it| {
        Some(it.credits(&[it.subject(), it.said("gave up ballot "), "higher"]).is_some())
    }),
    ("paxos", "had already chosen", |it| {
        let (last_vote, words) = (it.credited.first()?, [": accepts", it.said("'s ballot ")]);
        let voters = BTreeSet::from_iter(it.until(last_vote, &words).map(|row| row.node));
        Some(voters.len() >= it.said("quorum is ").parse().ok()? && last_vote.id < it.credited.last()?.id)
    }),
    ("paxos", "because a promise reported", |it| {
        let value = format!("value {}", it.said("adopt value "));
        let adoption = it.credits(&[it.subject(), "adopts", &value])?;
        Some(it.until(adoption, &[": accepts", &value]).count() > 0)
    }),
    ("raft", "Leaders come and go", |it| {
        let latest = it.credits(&["becomes leader"])?;
        Some(it.until(latest, &["becomes leader"]).count() > 3)
    }),
    ("raft", "sent it again.", |it| {
        let (client, deletion) = (it.said("because "), it.credits(&[it.subject(), "deletes"]));
        let retry = it.credited.first().filter(|row| row.words.starts_with(client))?;
        let answer = format!("{client} is answered: written");
        Some(deletion.is_some() && it.rows.iter().any(|row| row.id > retry.id && row.words.starts_with(&answer)))
    }),
    ("raft", "because its next message reached", |it| {
        let arrival = it.credits(&[&format!("{} receives from {}", it.said("reached "), it.subject())])?;
        let drop = it.until(arrival, &["lost from", "dropped"]).last()?;
        Some(it.until(arrival, &["starts an election"]).all(|row| row.id < drop.id))
    }),
    ("raft", "has won without that message", |it| Some(it.credits(&[it.subject(), "becomes leader"]).is_some())),
    ("raft", "after a follower's timer ran out", |it| {
        let won = it.credits(&[it.subject(), "becomes leader"])?;
        let candidacy = [it.subject(), "starts an election"];
        Some(word_after(&it.until(won, &candidacy).last()?.words, "term ") == word_after(&won.words, "term "))
    }),
    ("consistent-hashing", "was written only once", |it| {
        let (repeat, second) = (it.credits(&[&format!("{} sends", it.subject())])?, it.credited.last()?);
        let written = format!("{} is written", it.said(", so "));
        Some(second.words.contains(&written) && it.until(repeat, &["lost from", &written]).count() > 0)
    }),
    ("transactions", "is not in doubt, because", |it| {
        let decision = it.credits(&[&format!("{}: ", it.subject())])?;
        let arrival = &it.rows[decision.cause?.0 as usize].words;
        let is_from_sender = arrival.starts_with(&format!("{} receives from {}:", it.subject(), it.said("because ")));
        Some(
            is_from_sender
                && ["commit", "abort"].iter().any(|word| arrival.contains(word) && decision.words.contains(word)),
        )
    }),
    ("pbft", "became the primary", |it| {
        let view = format!("view {}", it.said("asked for view "));
        let (proposal, words) = (it.credits(&[it.subject(), "proposes", &view])?, ["asks for", &view]);
        Some(
            BTreeSet::from_iter(it.until(proposal, &words).map(|row| row.node)).len()
                >= it.said("because ").parse().ok()?,
        )
    }),
    ("message-log", "because the leader lacked them", |it| {
        let deletion = it.credits(&[it.subject(), "deletes"])?;
        Some(it.until(deletion, &["receives from B"]).any(|row| Some(row.id) == deletion.cause))
    }),
    ("message-log", "because P sent it again", |it| {
        let record = it.sentence.split(" is saved").next()?.rsplit(' ').next()?;
        let (again, appended) = (it.credits(&["P sends"])?, it.credits(&[&format!("appends {record} ")])?);
        Some(
            it.until(again, &["P sends"]).filter(|row| row.words == again.words || row.words.contains(record)).count()
                > 1
                && again.id < appended.id,
        )
    }),
];

/// A fault of any sort, the loss of a message, or a repair of everything.
fn random_act(run: &Session, random: &mut Random) -> Vec<Input> {
    let mut messages = run.scene(Micros::ZERO, Lang::En).messages;
    messages.retain(|it| it.lost.is_none());
    match (random.below(5), messages.get(random.below(messages.len() as u64) as usize)) {
        (0 | 1, Some(message)) => vec![Input::Message(message.id, MessageFault::Drop)],
        (2, _) => {
            let nodes = run
                .nodes()
                .into_iter()
                .flat_map(|(id, ..)| [NodeFault::Restart, NodeFault::Resume].map(|it| Input::node(id, it)));
            nodes.chain([Input::HealAll]).collect()
        }
        _ => lasting_fault(run, random),
    }
}

/// Finds "1 are" and "1 servers".
fn has_plural_of_one(sentence: &str) -> bool {
    let words = Vec::from_iter(sentence.split([' ', '.', ',']));
    let is_plural =
        |word: &str| word == "are" || word.ends_with('s') && !["is", "was", "has", "s", "ms"].contains(&word);
    let is_number_of = |word: &str| ["of", "attempt", "Attempt", "value", "entry", "view", "term"].contains(&word);
    words.windows(3).any(|it| !is_number_of(it[0]) && it[1] == "1" && is_plural(it[2]))
}

/// Plays one run, and judges each new conclusion. Returns the phrases of the rules that applied, or what was untrue.
fn play(entry: &Entry, seed: u64) -> Result<Vec<&'static str>, String> {
    let (id, random, mut met) = (entry.about.id, &mut Random::stream(seed, 0), Vec::new());
    let mut run = (entry.open)(entry.first_params(), seed).unwrap();
    run.set_questions(false);
    let pace = run.pace();
    run.advance(pace, STEPS_MAX);
    for _ in 0..5 {
        let requests = run.requests();
        // The lists begin with the clients' requests, and go on with rarer ones.
        if let Some(choice) = requests.get(random.below(2) as usize).filter(|_| random.below(3) > 0) {
            _ = run.inject(Input::Request(choice.node, choice.request.clone()));
        }
        run.advance(run.status().now + pace, random.below(24) as u32);
        random_act(&run, random).into_iter().for_each(|input| _ = run.inject(input));
        run.advance(run.status().now + Micros(pace.0 * random.below(6)), STEPS_MAX);
        // The trial is left out, since it adds no cause from the past.
        let Some(report) = Narration::of(&run, 0, None).map(|it| it.report(&run, 0, 0, Lang::En)) else { continue };
        let sentence = report.conclusion.unwrap_or_default();
        if has_plural_of_one(&sentence) {
            return Err(format!("{id} {seed}: “{sentence}”"));
        }
        let rules =
            Vec::from_iter(RULES.iter().filter(|(lesson, phrase, _)| *lesson == id && sentence.contains(phrase)));
        if rules.is_empty() && !sentence.contains("because") {
            continue;
        }
        let mut rows = run.events(None, usize::MAX, None, &[], Lang::En);
        rows.sort_by_key(|row| row.id);
        let credited = Vec::from_iter(report.credited.iter().map(|id| &rows[id.0 as usize]));
        assert_eq!(report.credited_step, credited.first().map(|row| row.step));
        let claim = Claim { sentence: &sentence, credited, rows: &rows };
        if rules.is_empty() || rules.iter().any(|(.., holds)| holds(&claim) != Some(true)) {
            let credited = Vec::from_iter(claim.credited.iter().map(|row| &row.words));
            return Err(format!("{id} {seed}: “{sentence}” credits {credited:?}: {}", run.link().unwrap()));
        }
        met.extend(rules.iter().map(|(_, phrase, _)| *phrase));
    }
    Ok(met)
}

#[test]
fn every_cause_that_a_conclusion_gives_is_in_the_trace() {
    let (mut met, mut untrue) = (BTreeSet::new(), Vec::new());
    for entry in lessons::all() {
        let has_rules = RULES.iter().any(|(lesson, ..)| *lesson == entry.about.id);
        for seed in 0..if has_rules { RUNS } else { seeds(RUNS_WITHOUT_RULES) } {
            play(entry, seed).map_or_else(|why| untrue.push(why), |phrases| met.extend(phrases));
        }
    }
    untrue.extend(
        RULES.iter().filter(|(_, phrase, _)| !met.contains(phrase)).map(|(_, it, _)| format!("no run said “{it}”")),
    );
    assert!(untrue.is_empty(), "{}", untrue.join("\n"));
}
