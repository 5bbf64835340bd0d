//! Decides what a screen reader is told about a run: plain sentences, each once, and no faster than a voice speaks.

use super::clock::Resume;
use super::overlays::Overlay;
use super::{PageKind, RunId, RunPlayer, cards};
use crate::i18n::{fill, say};
use crate::session::{EventKind, Rank, Session};
use crate::strings::PlayStrings;
use crate::ui::model::cards::Way;
use crate::ui::model::modes::STORY_TAB;
use crate::ui::model::prose::{QuestionProse, spoken};
use kit::session::event_sentence;

/// While a run plays, each word gets this long, which makes 150 a minute. A default voice speaks about 175.
const WORD_MS: f64 = 400.0;
/// While a run plays, only so many of the sentences that have piled up are said: the first, and the latest.
const SENTENCES_WHILE_PLAYING: usize = 3;
/// How many of the latest events are searched for one to tell.
const EVENTS_MAX: usize = 12;

#[derive(Default)]
pub struct Announcer {
    /// The time stamp of the latest frame, and that at which the voice is free again.
    pub(super) frame_ms: f64,
    free_at_ms: f64,
    /// The sentences about the run that need not be said again.
    said: Vec<String>,
    /// The run, and the step of its last act. Once either changes, a sentence that comes back is news.
    act: (RunId, Option<u32>),
    /// The text of the card or question that was said last.
    card: Option<String>,
    step: u32,
    was_running: bool,
}

/// Emits what is new since the last call.
pub fn announce(player: &mut RunPlayer) {
    let is_running = player.clock.is_running();
    let act = (player.run_id(), player.explanation.report().map(|report| report.last.0));
    let has_acted = core::mem::replace(&mut player.announcer.act, act) != act;
    let has_stopped = core::mem::replace(&mut player.announcer.was_running, is_running) && !is_running;
    let step = player.snapshot.status.step;
    let has_stepped = core::mem::replace(&mut player.announcer.step, step) != step && !has_acted && !has_stopped;
    // Announcements tell of the whole run, which one node does not see.
    if player.modes.is_autoplay() || player.panels.viewpoint().is_some() {
        return;
    }
    let card = card(player);
    let mut sentences = Vec::from_iter(card.clone().filter(|_| card != player.announcer.card));
    if card.is_some() || is_running {
        player.announcer.card = card;
    }
    if has_stepped && !is_running && sentences.is_empty() {
        sentences.extend(last_step(player));
    }
    let mut present = player.explanation.spoken(is_running, player.lang);
    if present.is_empty() && is_running && player.clock.drive().is_none() {
        present.extend(latest_outcome(player));
    }
    let mut new = player.announcer.take_new(present, has_acted, is_running);
    new.retain(|sentence| !sentences.contains(sentence));
    sentences.append(&mut new);
    if has_stopped || has_acted && act.1.is_some() {
        sentences.extend(pause(player));
    }
    if !sentences.is_empty() {
        let text = sentences.join(" ");
        player.announcer.free_at_ms = player.announcer.frame_ms + WORD_MS * word_count(&text) as f64;
        player.outbox.announce(&text);
    }
}

impl Announcer {
    /// Those of the `present` sentences that are to be said now.
    fn take_new(&mut self, present: Vec<String>, has_acted: bool, is_running: bool) -> Vec<String> {
        if has_acted {
            self.said.retain(|sentence| present.contains(sentence));
        } else if is_running && self.frame_ms < self.free_at_ms {
            return Vec::new();
        }
        let mut new = Vec::from_iter(present.into_iter().filter(|sentence| !self.said.contains(sentence)));
        self.said.extend(new.iter().cloned());
        if is_running && new.len() > SENTENCES_WHILE_PLAYING {
            new.drain(1..=new.len() - SENTENCES_WHILE_PLAYING);
        }
        new
    }
}

/// Two Chinese characters take about as long as a word.
pub fn word_count(text: &str) -> usize {
    let han = text.chars().filter(|letter| ('\u{4e00}'..='\u{9fff}').contains(letter)).count();
    text.split(' ').filter(|word| word.chars().any(|it| it.is_ascii_alphanumeric())).count() + han / 2
}

/// The question, its answer or the card that the story has stopped at, in the order in which it is read.
fn card(player: &RunPlayer) -> Option<String> {
    let (lang, actions, prose) = (player.lang, player.strings().actions(), player.prose?);
    if player.clock.is_running() || player.page == PageKind::Other {
        return None;
    }
    if let Some(question) = player.snapshot.question.as_ref().filter(|_| player.questions.is_shown()) {
        let parts = QuestionProse::parse(prose.get(&format!("predict.{}", question.id))?.1);
        // The question's title has the focus, and is spoken for that.
        let Some(outcome) = parts.outcome(question, lang) else { return Some(spoken(parts.question)) };
        let feedback = outcome.feedback.unwrap_or_default();
        return Some(spoken(&[outcome.verdict, &outcome.result, feedback, outcome.reason].join(" ")));
    }
    match cards::playback_state(player) {
        _ if player.is_free() || player.modes.tab() != STORY_TAB => return None,
        Way::Stuck(true) => return Some(actions.story_broken.to_owned()),
        Way::Stuck(false) => return Some(actions.story_stuck.to_owned()),
        _ if player.explanation.report().is_some()
            || player.clock.drive().is_some() && cards::paused_at(player).is_none() =>
        {
            return None;
        }
        _ => {}
    }
    let section = cards::section(player)?;
    let ((title, html), all) = (prose.get(&section)?, &player.snapshot.cards);
    let index = all.iter().position(|card| section.strip_prefix("story.") == Some(card.id));
    let place = index.map(|index| fill(actions.story_step, &[&(index + 1).to_string(), &all.len().to_string()]));
    let stop = if title.ends_with(['?', '？']) { "" } else { lang.pick(".", "。") };
    Some(spoken(&format!("{}{title}{stop} {html}", place.map(|it| it + lang.pick(": ", "：")).unwrap_or_default())))
}

/// The last note, delivery or timeout of the step that the learner has just gone to.
fn last_step(player: &RunPlayer) -> Option<String> {
    let (run, step) = (player.run.borrow(), player.snapshot.status.step);
    let events = run.events(None, EVENTS_MAX, None, &[], player.lang);
    events.into_iter().take_while(|event| event.step + 1 == step).find_map(|event| match event.kind {
        EventKind::Fault => None,
        EventKind::Timer => Some(event.words + player.lang.pick(".", "。")),
        _ => event_sentence(&run, event.id, player.lang),
    })
}

/// The latest major note or request, for a run in which nobody has acted.
fn latest_outcome(player: &RunPlayer) -> Option<String> {
    let run: &Session = &player.run.borrow();
    let events = run.events(None, EVENTS_MAX, None, &[EventKind::Note, EventKind::Client], player.lang);
    let event = events.iter().find(|it| it.kind == EventKind::Client || run.rank(it.id) == Some(Rank::Major))?;
    event_sentence(run, event.id, player.lang)
}

/// Why the learner's own run stands still, unless a menu, a card or a playground's outcome shows that.
fn pause(player: &RunPlayer) -> Option<String> {
    let (lang, snapshot) = (player.lang, &player.snapshot);
    let has_menu = matches!(player.overlays.current(), Some(Overlay::Menu(_)));
    let has_card = snapshot.violation.is_some() || snapshot.task_end.is_some() || player.is_guided();
    if player.clock.is_running() || !player.is_free() || has_menu || has_card {
        return None;
    }
    Some(match snapshot.status.next_at {
        None => PlayStrings::of(lang).idle.to_owned(),
        Some(_) if player.clock.resumes(Resume::OnAct) || player.clock.resumes(Resume::OnCloseOrAct) => {
            say!(lang, "The clock waits for your move.", "时钟在等你操作。")
        }
        Some(_) => say!(lang, "The clock waits until you press Run.", "按“运行”之后时钟才会继续。"),
    })
}
