//! Every story can be followed to its end, and its run decides every question. The top crate's tests
//! check which option that is.

use crate::Tested;
use crate::seeds::seeds;
use engine::i18n::Lang;
use engine::sim::Micros;
use kit::entry::Entry;
use kit::session::{Advance, Drive, Driven, Params, Session, Track};

/// The length of a frame, and the most frames that one press of *Continue* may take.
const FRAME_US: u64 = 50_000;
const FRAMES_MAX: u32 = 2_000;

/// The parameters of each of a lesson's stories (`Track`s), or the defaults if it declares none.
pub fn tracks(entry: &Entry) -> Vec<Params> {
    let defaults = Params::defaults(entry.params);
    let chosen = |track: &Track| {
        let chosen = defaults.with_each(entry.params, track.params);
        chosen.expect("a track has parameters of its lesson")
    };
    let tracks: Vec<_> = (entry.tracks)().iter().map(chosen).collect();
    if tracks.is_empty() { vec![defaults] } else { tracks }
}

/// Follows the story: waits for its events, and does what the page offers. Returns the questions
/// that came up.
fn follow(session: &mut Session) -> Vec<&'static str> {
    let mut asked = Vec::new();
    let end = Micros::from_s(60);
    while session.status().now < end {
        let story = session.story();
        let Some(next) = story.iter().find(|step| step.reached.is_none()) else {
            break;
        };
        if let Some(act) = next.act.clone() {
            session.inject(act).expect("what the page offers can be done");
        }
        // An act may raise a question itself; one that was answered is not asked again.
        let mut stopped = session.prediction().is_some_and(|question| question.answer.is_none());
        if !stopped {
            let until = session.status().now + Micros::from_ms(20);
            stopped = session.advance(until, 10_000) == Advance::Question;
        }
        if stopped {
            let question = session.prediction().expect("the run stopped for a question");
            assert!(question.options.len() >= 2);
            assert!(question.answer.is_none());
            let answer = session.answer(0).expect("the question can be answered");
            assert!(answer.right.is_some_and(|right| right < question.options.len()));
            asked.push(question.id);
        }
    }
    asked
}

/// Like [`follow`], for a story without tasks. Its acts may be milliseconds apart, so it is played by *Continue*, at 20
/// frames a second.
fn demonstrate(session: &mut Session) -> Vec<&'static str> {
    let mut asked = Vec::new();
    while let Some(mut drive) = Drive::begin_unwatched(session) {
        for frame in 0.. {
            match drive.frame(session, FRAME_US) {
                Driven::Going if frame < FRAMES_MAX => {}
                Driven::Arrived => break,
                Driven::Question => {
                    let question = session.prediction().expect("the run stopped for one");
                    let answer = session.answer(0).expect("the question can be answered");
                    assert!(
                        question.options.len() >= 2 && answer.right.is_some_and(|right| right < question.options.len())
                    );
                    asked.push(question.id);
                }
                ended => panic!("{ended:?}, seed {}: {:?}", session.seed(), session.script()),
            }
        }
    }
    asked
}

pub fn stories_come_to_their_end(entry: &Tested) {
    for params in tracks(entry) {
        for seed in 1..=seeds(29) {
            let mut session = (entry.open)(params.clone(), seed).expect("a track can be opened");
            // A demonstration is a story that the parameter `story` selects, and in which no task counts.
            let is_demonstration =
                entry.params.iter().any(|it| it.key == "story") && session.tasks().iter().all(|task| !task.fits);
            let asked = match is_demonstration {
                false => follow(&mut session),
                true => demonstrate(&mut session),
            };
            let story = session.story();
            assert!((5..=9).contains(&story.len()), "{} steps", story.len());
            let missed: Vec<_> = story.iter().filter(|step| step.reached.is_none()).map(|step| step.id).collect();
            assert!(missed.is_empty(), "{} seed {seed}: {missed:?}", entry.about.id);
            let times: Vec<_> = story.iter().filter_map(|step| step.reached).collect();
            assert!(times.is_sorted(), "events are reached in the order of the story");
            assert!(asked.len() >= 2, "{} seed {seed} asked {asked:?}", entry.about.id);
        }
    }
}

pub fn every_story_step_question_and_task_has_its_words(entry: &Tested) {
    let session = (entry.open)(Params::defaults(entry.params), 1).expect("defaults are allowed");
    let runs = tracks(entry).into_iter();
    let stories = runs.flat_map(|params| {
        let run = (entry.open)(params, 1).expect("a track can be opened");
        run.story()
    });
    let stories: Vec<_> = stories.collect();
    let ends = tracks(entry).into_iter().map(|params| {
        let run = (entry.open)(params, 1).expect("a track can be opened");
        let last = run.story().last().map(|step| step.id);
        format!("end.{}", last.expect("a story has steps"))
    });
    let names: Vec<String> = stories
        .iter()
        .map(|step| format!("story.{}", step.id))
        .chain(ends)
        .chain(session.tasks().iter().map(|task| format!("task.{}", task.id)))
        .chain(["hook", "teach", "sources"].map(str::to_owned))
        .collect();
    for lang in Lang::ALL {
        for name in &names {
            let found = entry.prose(lang).iter().any(|(id, ..)| id == name);
            assert!(found, "{} lacks {name} in {}", entry.about.id, lang.tag());
        }
        let text = |name: &str| entry.prose(lang).iter().find(|(id, ..)| *id == name);
        // The first experiment needs a text, since the page opens on it. The page hides any other that has no text, so
        // the teacher's guide must give its command.
        for (index, experiment) in (entry.experiments)().iter().enumerate() {
            let command = format!("netsplit measure {}", experiment.id);
            let is_named = index > 0 && text("teach").is_some_and(|(_, _, html)| html.contains(&command));
            let has_text = text(&format!("experiment.{}", experiment.id)).is_some();
            assert!(has_text || is_named, "{} in {}", experiment.id, lang.tag());
        }
    }
}
