//! The closing sentences of the explanation: the lesson's conclusion, and the state of the latest client request.

use super::act::Gesture;
use super::sentences::{Narrator, fix_spacing};
use super::tried_outlook::Trials;
use crate::session::api::history::{Operation, Outcome};
use crate::session::lesson::aftermath::Conclusion;
use crate::session::lesson::outlook::Progress;
use crate::session::run::session::Session;
use crate::session::world::trace::AnyEvent;
use engine::i18n::{Lang, say};
use engine::sim::{LossReason, RecordId};

/// How many of the latest records `latest_requests` reads. It is called in every frame.
const RECORDS_MAX: u32 = 50_000;
/// How many of the latest requests it considers.
const REQUESTS_MAX: usize = 16;
/// How many of the latest records a lesson gets for its conclusion.
const AFTERMATH_MAX: u32 = 4_000;

/// The lesson's reason why the system has survived a fault, or what it waits for. `None` after a violation.
pub(super) fn conclusion(run: &Session, fault: Gesture, trials: &Trials, lang: Lang) -> Option<Conclusion> {
    let (trace, record_count) = (run.trace(), run.state.at.records);
    let is_unviolated = run.state.at.violations == 0;
    let RecordId(fault_record) = run.first_record(fault.step(), fault.at()).filter(|_| is_unviolated)?.id;
    let records = record_count.saturating_sub(AFTERMATH_MAX)..record_count;
    let first = fault_record.max(records.start);
    let mut fault_records = trace.range(first, record_count).take_while(|record| record.step == fault.step());
    let loss = fault_records
        .find(|record| matches!(record.what, AnyEvent::MessageEnd { lost: Some((_, LossReason::Dropped)), .. }));
    // The cause of a loss is the record that sent the message.
    let dropped_message = loss.and_then(|loss| loss.cause);
    let Conclusion { sentence: words, credited } =
        run.state.world.conclusion(trace, records, first, dropped_message, lang)?;
    let outlook = run.state.world.outlook(lang);
    let is_denied = outlook.as_ref().is_some_and(|it| it.progress == Progress::Denied);
    // A conclusion may end with the outlook, which stands only as far as the trial bears it out.
    let sentence = match outlook.and_then(|it| words.strip_suffix(&it.sentence)) {
        Some(before) => before.to_owned() + &trials.outlook(run, lang).map(|it| it.sentence).unwrap_or_default(),
        None if is_denied => words,
        // What keeps clients waiting matters more than how an earlier step came about.
        None if trials.has_obstacle() => return None,
        None if trials.is_stuck() => trials.with_findings(run, words, &[], lang),
        None => {
            let more = [trials.what_is_stuck(run, lang), trials.links(Narrator { run, lang })];
            more.into_iter().flatten().fold(words, |all, sentence| format!("{all} {sentence}"))
        }
    };
    Some(Conclusion { sentence: fix_spacing(sentence.trim_end()), credited }).filter(|it| !it.sentence.is_empty())
}

pub(super) fn latest_requests(run: &Session, lang: Lang) -> Vec<Operation> {
    run.history_from(run.state.at.records.saturating_sub(RECORDS_MAX), REQUESTS_MAX, lang)
}

/// Describes one request. If any began at or after `step`, only those are considered. In order of preference, it is: a
/// newer request that has waited for longer than the system's recovery time; the last to end since `step`; one that
/// still waits.
pub(super) fn latest_request(run: &Session, step: u32, lang: Lang) -> Option<String> {
    let mut history = latest_requests(run, lang);
    if history.last().is_some_and(|it| it.invoked.step >= step) {
        history.retain(|it| it.invoked.step >= step);
    }
    let end_since_step = |request: &Operation| request.ended.filter(|end| end.step >= step).map(|end| end.record);
    let last_ended = history.iter().filter(|it| end_since_step(it).is_some()).max_by_key(|it| end_since_step(it));
    // Only a client's last request counts as waiting: an earlier one may have been lost in a crash.
    let is_last_of_client = |it: &Operation| history.iter().rfind(|other| other.client == it.client) == Some(it);
    let waiting = history.iter().rfind(|it| it.ended.is_none() && is_last_of_client(it));
    let is_newer = |it: &&Operation| last_ended.is_none_or(|ended| ended.invoked.record < it.invoked.record);
    let overdue = waiting.filter(|it| run.now - it.invoked.at > run.pace()).filter(is_newer);
    let Operation { name, request, outcome, .. } = overdue.or(last_ended).or(waiting)?;
    Some(fix_spacing(&match outcome {
        Outcome::Answered(reply) => {
            say!(lang, "{name}: “{request}” ended with “{reply}”", "{name}：“{request}”以“{reply}”结束")
        }
        Outcome::Unknown => say!(lang, "{name} gave up on “{request}”", "{name} 放弃了“{request}”"),
        Outcome::Pending => say!(lang, "{name} has no answer to “{request}”", "{name} 的“{request}”没有得到答复"),
    }))
}
