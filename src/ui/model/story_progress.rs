//! Which stories the reader has finished, and where they left the others. None of it earns marks.

use super::stories::{is_offered_in, running};
use crate::homework::course::Part;
use crate::homework::query::value;
use crate::lessons::{Opening, abouts, position, stories};
use crate::session::Params;

/// A story, by its lesson and its index (`place`) among that lesson's stories.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct StoryId {
    pub lesson: &'static str,
    pub place: usize,
}

impl StoryId {
    /// The stories of a lesson.
    pub fn of(lesson: &'static str) -> impl Iterator<Item = Self> + Clone {
        (0..stories(lesson).len()).map(move |place| Self { lesson, place })
    }

    /// The stories of all lessons, in course order.
    pub fn all() -> impl Iterator<Item = Self> + Clone {
        abouts().iter().flat_map(|about| Self::of(about.id))
    }

    /// The stories that the course with this query offers, in its order; without a course, all.
    pub fn offered(course: Option<&str>) -> Vec<Self> {
        let Some(query) = course else { return Self::all().collect() };
        // A course lists its lessons as `l=raft:two-terms;retry`, each optionally with tasks after a colon.
        let lessons = value(query, "l").unwrap_or_default().split(';');
        let lessons = lessons.filter_map(|part| known_lesson(part.split(':').next()?));
        let is_offered = |story: &Self| {
            Part::of(query, story.lesson).is_some_and(|it| is_offered_in(&it, story.lesson, story.name()))
        };
        lessons.flat_map(Self::of).filter(is_offered).collect()
    }

    /// The story of a run with these parameters.
    pub fn running(lesson: &Opening, params: &Params) -> Option<Self> {
        let (tracks, track) = ((lesson.tracks)(), running(lesson, params));
        let place = tracks.iter().position(|it| track.is_some_and(|track| core::ptr::eq(it, track)));
        // A track holds the parameters of one story. A lesson with a single story may have no tracks.
        let only_story = tracks.is_empty().then_some(0);
        Some(Self { lesson: lesson.about.id, place: place.or(only_story)? })
    }

    pub fn title(self, lang: crate::i18n::Lang) -> &'static str {
        position(self.lesson).map_or("", |lesson| crate::lessons::story_title(abouts()[lesson], self.place, lang))
    }

    /// Its name in addresses.
    pub fn name(self) -> &'static str {
        stories(self.lesson).get(self.place).map_or("", |story| story.name)
    }
}

/// The catalogue's own copy of a lesson's id. `None` if this release has no such lesson.
fn known_lesson(id: &str) -> Option<&'static str> {
    Some(abouts()[position(id)?].id)
}

/// The card at which a story was left.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Bookmark {
    /// The card's id.
    pub card: String,
    /// Its number, from one, and how many cards the story has.
    pub number: u8,
    pub count: u8,
}

/// The reader's progress in one story.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Standing {
    pub story: StoryId,
    /// Whether its summary was ever reached.
    pub is_finished: bool,
    /// Whether it was last opened in a teacher's course.
    pub is_in_course: bool,
    /// `None` before its first card, and at its summary.
    pub bookmark: Option<Bookmark>,
}

impl Standing {
    /// The progress in a story that was never begun.
    pub fn new(story: StoryId) -> Self {
        Self { story, is_finished: false, is_in_course: false, bookmark: None }
    }

    /// Parses `lesson,story,finished,in course`, optionally followed by a bookmark's `card,number,count`. For example:
    /// `raft,repair,0,0,conflict,4,9`.
    fn read(entry: &str) -> Option<Self> {
        let mut fields = entry.split(',');
        let (lesson, name) = (known_lesson(fields.next()?)?, fields.next()?);
        let story = StoryId::of(lesson).find(|story| story.name() == name)?;
        let (is_finished, is_in_course) = (fields.next()? == "1", fields.next()? == "1");
        let mut bookmark = || {
            let (card, number, count) = (fields.next()?, fields.next()?.parse().ok()?, fields.next()?.parse().ok()?);
            Some(Bookmark { card: card.to_owned(), number, count })
        };
        Some(Self { story, is_finished, is_in_course, bookmark: bookmark() })
    }

    fn entry(&self) -> String {
        let [finished, in_course] = [self.is_finished, self.is_in_course].map(u8::from);
        let bookmark = self.bookmark.as_ref().map(|it| format!(",{},{},{}", it.card, it.number, it.count));
        format!("{},{},{finished},{in_course}{}", self.story.lesson, self.story.name(), bookmark.unwrap_or_default())
    }
}

/// The stories that were begun, the latest first.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StoryProgress(Vec<Standing>);

impl StoryProgress {
    /// Parses the stored text: an entry for each story, separated by spaces.
    pub fn read(stored: &str) -> Self {
        Self(stored.split_whitespace().filter_map(Standing::read).collect())
    }

    /// The text to store after a visit to a story. Entries that this release cannot parse are preserved.
    pub fn stored_after(stored: &str, visit: Standing) -> String {
        let is_finished = visit.is_finished || Self::read(stored).of(visit.story).is_finished;
        let updated = Standing { is_finished, ..visit };
        let others =
            stored.split_whitespace().filter(|entry| Standing::read(entry).is_none_or(|it| it.story != updated.story));
        others.fold(updated.entry(), |all, entry| all + " " + entry)
    }

    pub fn of(&self, story: StoryId) -> Standing {
        self.0.iter().find(|it| it.story == story).cloned().unwrap_or(Standing::new(story))
    }

    pub fn latest(&self) -> Option<&Standing> {
        self.0.first()
    }

    /// How many of these stories are finished.
    pub fn finished(&self, among: impl Iterator<Item = StoryId>) -> usize {
        among.filter(|story| self.of(*story).is_finished).count()
    }

    /// Where to go on among these stories: in the latest, or after it in the next one that is not finished. `None` if
    /// none is begun, or all are finished.
    pub fn onward(&self, among: &[StoryId]) -> Option<Standing> {
        let latest = self.0.iter().find(|it| among.contains(&it.story))?;
        if latest.bookmark.is_some() {
            return Some(latest.clone());
        }
        let (before, after) = among.split_at(among.iter().position(|story| *story == latest.story)?);
        after.iter().chain(before).map(|story| self.of(*story)).find(|it| !it.is_finished)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const REPAIR: StoryId = StoryId { lesson: "raft", place: 1 };

    fn onward(stored: &str, among: impl Iterator<Item = StoryId>) -> Option<String> {
        StoryProgress::read(stored).onward(&Vec::from_iter(among)).map(|it| it.entry())
    }

    #[test]
    fn a_story_that_is_read_again_stays_finished() {
        let left =
            Standing { bookmark: Some(Bookmark { card: "x".into(), number: 4, count: 9 }), ..Standing::new(REPAIR) };
        let stored = StoryProgress::stored_after("paxos,duel,1,1", left.clone());
        assert_eq!(stored, "raft,repair,0,0,x,4,9 paxos,duel,1,1");
        let stored = StoryProgress::stored_after(&stored, Standing { is_finished: true, ..Standing::new(REPAIR) });
        assert_eq!(stored, "raft,repair,1,0 paxos,duel,1,1");
        let progress = StoryProgress::read(&StoryProgress::stored_after(&stored, left.clone()));
        assert_eq!(progress.latest(), Some(&Standing { is_finished: true, ..left }));
        assert_eq!((progress.finished(StoryId::all()), progress.finished(StoryId::of("raft"))), (2, 1));
    }

    #[test]
    fn what_cannot_be_read_counts_for_nothing_and_is_kept() {
        let stored = "gossip,rumour,1,0 raft,later,1,0 raft,repair ,,, {}";
        assert_eq!(StoryProgress::read(stored), StoryProgress::default());
        assert_eq!(StoryProgress::stored_after(stored, Standing::new(REPAIR)), format!("raft,repair,0,0 {stored}"));
    }

    #[test]
    fn the_reader_goes_on_at_the_bookmark_or_with_the_next_story_that_is_not_finished() {
        for (stored, expect) in [
            ("", None),
            ("raft,repair,0,0,x,4,9 paxos,duel,0,0,y,1,7", Some("raft,repair,0,0,x,4,9")),
            ("raft,repair,1,0", Some("raft,figure-8,0,0")),
            ("raft,repair,1,0 raft,figure-8,1,0 raft,reads,0,0,z,2,7", Some("raft,reads,0,0,z,2,7")),
            ("retry,jitter,1,0", Some(&*Standing::new(StoryId { lesson: "heartbeat", place: 0 }).entry())),
        ] {
            assert_eq!(onward(stored, StoryId::all()).as_deref(), expect, "{stored}");
        }
    }

    #[cfg(not(feature = "split"))]
    #[test]
    fn a_run_is_of_the_story_whose_parameters_it_has() {
        for (id, place) in [("raft", 1), ("retry", 0), ("design", 0)] {
            let lesson = crate::lessons::find(id).unwrap().opening;
            let settings = (lesson.tracks)().get(place).map_or(&[][..], |track| track.params);
            let params = Params::defaults(lesson.params).with_each(lesson.params, settings).unwrap();
            assert_eq!(StoryId::running(lesson, &params), Some(StoryId { lesson: id, place }));
        }
    }

    #[test]
    fn only_the_given_stories_are_offered() {
        let stored = "paxos,duel,0,0,y,1,7 raft,members,1,0";
        assert_eq!(onward(stored, StoryId::of("raft")).as_deref(), Some("raft,raft,0,0"));
        assert_eq!(onward(stored, StoryId::of("retry")), None);
        assert_eq!(onward("raft,repair,1,0", [REPAIR].into_iter()), None);
    }
}
