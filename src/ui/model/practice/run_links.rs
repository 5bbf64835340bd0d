//! The links from an answered question to its run, and to its twin if it has one.

use crate::i18n::fill;
use crate::questions::{Question, mark};
use crate::strings::PracticeStrings;
use crate::ui::model::route::LessonRoute;
use practice::Moment;

/// A link that opens a run in its lesson.
pub struct RunLink {
    pub address: String,
    pub label: String,
}

/// Twins get a link each, named by what is true in that run. *Side by side* cannot show them: it gives all of its runs
/// the same acts, and twins differ only in their acts.
pub fn run_links(question: &Question, lesson: &LessonRoute) -> Vec<RunLink> {
    let (moment, strings) = (question.moment, PracticeStrings::of(question.lang));
    let link_to = |run: &str, label: String| {
        let route = LessonRoute { run: Some(run.to_owned()), ..lesson.clone() };
        RunLink { address: route.hash(), label }
    };
    let Some(twin) = moment.twin else {
        return vec![link_to(moment.link, strings.open_run.to_owned())];
    };
    let (marked_twin, _) = mark(question.practice, Moment { link: twin, ..moment }, question.lang);
    vec![
        link_to(moment.link, fill(strings.open_one_run, &[&question.marked.truth])),
        link_to(twin, fill(strings.open_other_run, &[&marked_twin.truth])),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::Lang;
    use crate::lessons::practice::{IDS, find};
    use crate::ui::model::route::Route;
    use practice::Marked;

    /// Follows a link as the page would, and marks the question in the run that it opens.
    fn follow(link: &RunLink, question: &Question) -> Marked {
        let Route::Lesson(LessonRoute { id, run: Some(run), course, .. }) = Route::parse(&link.address) else {
            panic!("{} opens no run", link.address);
        };
        assert_eq!((id.as_str(), course.as_deref()), (question.run.about().id, Some("v=1")));
        let Question { practice, moment, lang, .. } = question;
        practice.replay(&run).and_then(|run| run.mark(moment.kind, moment.variation, *lang)).unwrap()
    }

    fn links_in_a_course(question: &Question) -> Vec<RunLink> {
        let lesson = LessonRoute { course: Some("v=1".to_owned()), ..LessonRoute::start(question.run.about().id) };
        run_links(question, &lesson)
    }

    #[test]
    fn the_links_of_twins_open_runs_with_opposite_answers_and_say_what_is_true_in_each() {
        let mut checked = 0;
        for practice in IDS.iter().map(|id| find(id).unwrap()) {
            for moment in practice.moments().into_iter().filter(|it| it.twin.is_some()) {
                let question = Question::new(practice, moment, Lang::ALL[moment.number as usize % 2]);
                let links = links_in_a_course(&question);
                let [one, other] = &links[..] else { panic!("{moment:?} needs two links") };
                let (in_one, in_other) = (follow(one, &question), follow(other, &question));
                assert_ne!(in_one.answer, in_other.answer, "{moment:?}");
                assert!(one.label.ends_with(&in_one.truth) && other.label.ends_with(&in_other.truth), "{moment:?}");
                checked += 1;
            }
        }
        assert!(checked > 0);
    }

    #[test]
    fn a_question_without_a_twin_links_to_its_own_run() {
        let raft = find("raft").unwrap();
        let moment = raft.moments().into_iter().find(|it| it.twin.is_none()).unwrap();
        let links = links_in_a_course(&Question::new(raft, moment, Lang::En));
        let links = Vec::from_iter(links.into_iter().map(|it| (it.label, it.address)));
        assert_eq!(links, [("Open this run".to_owned(), format!("#/lesson/raft?run={}&course=v=1", moment.link))]);
    }
}
