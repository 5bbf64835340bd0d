//! All that a course's address says: the [`Course`], and what a teacher may choose beside it.
//!
//! `s=locks:leases,redlock;retry:lost` lists the stories of those lessons of which the course has only some.
//! `own=KEY` gives each student their own seeds, and `hide=1` hides the solutions. `py=election,raft` lists the
//! assignments to program, `b=` the briefs, `my=` the teacher's own stories, and `do=` the instructions.
//! `quiz=` lists the quizzes. A lesson with a quiz may have no story, which is written `s=raft:-`.
//! An edited course may also have [`Earlier`]'s keys.
//! In a long address, `words=` has the instructions and each brief's title and story instead, compressed.
//! They all stand before the course's own query, whose version comes last.

use crate::briefs::{self, SetBrief, Wording};
use crate::course::{Chosen, Course, NONE, Trouble, VERSION};
use crate::earlier::Earlier;
use crate::marks::Rules;
use crate::query::{decoded, encoded, pack, plain_or_packed, unpack, value};
use crate::quiz::{self, Quiz};
use crate::replay::check::Checked;
use crate::syntax::is_name;
use kit::entry::Entry;
use std::collections::BTreeSet;
use workshop::{ID, LISTED};

/// The longest instructions, in characters.
pub const INSTRUCTIONS_CHARS_MAX: usize = 500;

/// The version of a query's format. A release that ignored a quiz or earlier passes would give wrong totals, so a course
/// with either has a version that it refuses.
fn version(query: &str) -> &'static str {
    if Earlier::is_in(query) { "3" } else { value(query, "quiz").map_or(VERSION, |_| "2") }
}

/// Gives a lesson by its name.
type Find = fn(&str) -> Option<&'static Entry>;

/// A course, with the choices that go beyond its lessons, tasks and variants.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Syllabus {
    /// Its lessons, tasks and variants.
    pub course: Course,
    /// The lessons of which it has only some stories, each with the names of those.
    pub stories: Vec<(String, Vec<String>)>,
    /// The key that is hashed with a student's ID to give that student's own seeds.
    pub key: Option<String>,
    /// Whether its lessons offer no solutions.
    pub hides_solutions: bool,
    /// The IDs of its assignments, each of which is the task `workshop/ID`.
    pub assignments: Vec<String>,
    /// The teacher's own tasks for *Design a system*. They count only while the course has that lesson.
    pub briefs: Vec<SetBrief>,
    /// The teacher's own stories, each packed as in its link. They earn no marks.
    pub own_stories: Vec<String>,
    /// What the teacher tells students about handing in, as plain text.
    pub instructions: String,
    /// At most one quiz for each lesson. A quiz counts only while the course has its lesson.
    pub quizzes: Vec<Quiz>,
    /// See [`Self::accepting`].
    pub earlier: Earlier,
}

impl Syllabus {
    /// The syllabus of a query.
    pub fn read(query: &str) -> Result<Self, Trouble> {
        let version = version(query);
        let course = match value(query, "l") {
            // `Course::read` refuses an empty list of lessons, so it gets a placeholder.
            None if value(query, "py").is_some() => {
                Course { lessons: Vec::new(), ..Course::read_as(&format!("l={ID}&{query}"), version)? }
            }
            _ => Course::read_as(query, version)?,
        };
        let stories = value(query, "s").map_or(Some(Vec::new()), read_stories).ok_or(Trouble::Damaged)?;
        let assignments = value(query, "py").map_or(Some(Vec::new()), read_assignments).ok_or(Trouble::Damaged)?;
        let key = value(query, "own").map(str::to_owned);
        if key.as_ref().is_some_and(|key| !is_name(key)) {
            return Err(Trouble::Damaged);
        }
        let hides_solutions = value(query, "hide").is_some();
        let briefs = read_briefs(query).ok_or(Trouble::Damaged)?;
        let own_stories = value(query, "my").map_or(Some(Vec::new()), read_packed).ok_or(Trouble::Damaged)?;
        let instructions = Self::instructions_of(query).ok_or(Trouble::Damaged)?;
        let syllabus = Self {
            quizzes: quiz::read_all(query).ok_or(Trouble::Damaged)?,
            earlier: Earlier::read(query).ok_or(Trouble::Damaged)?,
            instructions,
            course,
            briefs,
            own_stories,
            stories,
            key,
            hides_solutions,
            assignments,
        };
        let is_valid = syllabus.quizzes.iter().all(|quiz| syllabus.has_lesson(&quiz.lesson))
            && syllabus.stories.iter().all(|(lesson, names)| syllabus.allows_stories(lesson, names));
        is_valid.then_some(syllabus).ok_or(Trouble::Damaged)
    }

    fn has_lesson(&self, lesson: &str) -> bool {
        self.course.lessons.iter().any(|it| it.lesson == lesson)
    }

    /// Only a lesson with a quiz may be without stories.
    fn allows_stories(&self, lesson: &str, names: &[String]) -> bool {
        !names.is_empty() || self.quiz_of(lesson).is_some()
    }

    /// The quiz that it sets in one of its lessons.
    pub fn quiz_of(&self, lesson: &str) -> Option<&Quiz> {
        self.quizzes.iter().find(|quiz| quiz.lesson == lesson)
    }

    /// Sets a lesson's quiz, replacing any earlier one. A missing lesson is added without tasks, variants or stories.
    pub fn set_quiz(&mut self, quiz: Quiz) {
        if !self.has_lesson(&quiz.lesson) {
            self.course.lessons.push(Chosen {
                lesson: quiz.lesson.clone(),
                tasks: Some(Vec::new()),
                variants: Some(Vec::new()),
            });
            self.stories.push((quiz.lesson.clone(), Vec::new()));
        }
        self.quizzes.retain(|it| it.lesson != quiz.lesson);
        self.quizzes.push(quiz);
    }

    /// This edit of the course that was `sent`, in which the passes of that version and of those before it count.
    pub fn accepting(mut self, sent: &Self) -> Self {
        let is_replaced = |quiz: &&Quiz| self.quiz_of(&quiz.lesson).is_some_and(|now| now != *quiz);
        let quizzes = sent.earlier.quizzes.iter().chain(&sent.quizzes).filter(is_replaced).cloned().collect();
        let key = [&sent.key].into_iter().chain(&sent.earlier.key).find(|key| **key != self.key).cloned();
        self.earlier = Earlier { quizzes, key };
        self
    }

    /// The task ids of a lesson's quiz: the present one, and then the earlier ones whose passes count for it.
    pub fn quiz_tasks(&self, lesson: &str) -> Vec<String> {
        let Some(quiz) = self.quiz_of(lesson) else { return Vec::new() };
        [quiz].into_iter().chain(self.earlier.quizzes.iter().filter(|it| it.lesson == lesson)).map(Quiz::task).collect()
    }

    /// The instructions alone; `None` if they are damaged.
    pub fn instructions_of(query: &str) -> Option<String> {
        let text = match value(query, "words") {
            Some(packed) => unpack(packed)?.into_iter().next(),
            None => decoded(value(query, "do").unwrap_or_default()),
        };
        text.filter(|text| text.chars().count() <= INSTRUCTIONS_CHARS_MAX)
    }

    /// The briefs that it sets in one of its lessons.
    pub fn briefs_of(&self, lesson: &str) -> &[SetBrief] {
        if lesson == briefs::LESSON { &self.briefs } else { &[] }
    }

    /// Adds a brief, replacing any with the same task id. `None` if the address would be too long.
    pub fn with_brief(mut self, brief: SetBrief) -> Option<Self> {
        if !self.has_lesson(briefs::LESSON) {
            self.course.lessons.push(Chosen { tasks: Some(Vec::new()), ..Chosen::all(briefs::LESSON) });
        }
        self.briefs.retain(|it| it.task != brief.task);
        self.briefs.push(brief);
        Self::read(&self.query()).is_ok().then_some(self)
    }

    /// Adds a teacher's story. An empty course also gets `lessons`, without their tasks. `None` if the address would be
    /// too long.
    pub fn with_story(mut self, packed: String, lessons: &[&str]) -> Option<Self> {
        if self.is_empty() {
            self.course.lessons.extend(lessons.iter().map(|id| Chosen { tasks: Some(Vec::new()), ..Chosen::all(id) }));
        }
        self.own_stories.retain(|it| *it != packed);
        self.own_stories.push(packed);
        Self::read(&self.query()).is_ok().then_some(self)
    }

    /// Whether it has neither lessons nor assignments.
    pub const fn is_empty(&self) -> bool {
        self.course.lessons.is_empty() && self.assignments.is_empty()
    }

    /// The syllabus of a link as somebody pasted it: that of the course, of its editor, or of a lesson in it.
    pub fn of_link(link: &str) -> Result<Self, Trouble> {
        let link = link.trim().trim_matches(['<', '>', '"', '\'', '.']).replace("&amp;", "&");
        let hash = link.rsplit('#').next().unwrap_or_default();
        let query = hash.split_once("course=").or(hash.split_once('?'));
        Self::read(query.map_or(hash, |(_, query)| query))
    }

    /// The inverse of [`Syllabus::read`].
    pub fn query(&self) -> String {
        plain_or_packed(self.plain_query(), || {
            let of_briefs = self.briefs.iter().flat_map(|it| [&*it.wording.title, &it.wording.story]);
            let texts = Vec::from_iter([self.instructions.trim()].into_iter().chain(of_briefs));
            let mut bare = Self { instructions: String::new(), ..self.clone() };
            bare.briefs.iter_mut().for_each(|it| it.wording = Wording::default());
            format!("words={}&{}", pack(&texts), bare.plain_query())
        })
    }

    /// The query without `words=`, as release 0.1.5 wrote it.
    pub fn plain_query(&self) -> String {
        let quizzes =
            Vec::from_iter(self.course.lessons.iter().filter_map(|it| self.quiz_of(&it.lesson)).map(Quiz::write));
        let stories =
            self.stories.iter().filter(|(lesson, names)| self.has_lesson(lesson) && self.allows_stories(lesson, names));
        let list = |names: &[String]| if names.is_empty() { NONE.to_owned() } else { names.join(",") };
        let stories = stories.map(|(lesson, names)| format!("{lesson}:{}", list(names)));
        let stories = stories.collect::<Vec<_>>().join(";");
        let parts = [
            (!stories.is_empty()).then(|| format!("s={stories}&")),
            self.key.as_ref().map(|key| format!("own={key}&")),
            self.hides_solutions.then(|| "hide=1&".to_owned()),
            (!self.assignments.is_empty()).then(|| format!("py={}&", self.assignments.join(","))),
            (self.has_lesson(briefs::LESSON) && !self.briefs.is_empty())
                .then(|| format!("b={}&", briefs::write(&self.briefs))),
            (!self.own_stories.is_empty()).then(|| format!("my={}&", self.own_stories.join(","))),
            (!self.instructions.trim().is_empty()).then(|| format!("do={}&", encoded(self.instructions.trim()))),
            (!quizzes.is_empty()).then(|| format!("quiz={}&", quizzes.join(";"))),
            Some(self.earlier.write()),
        ];
        let start = String::from_iter(parts.into_iter().flatten());
        let version = version(&start);
        start + &self.course.query_as(version)
    }

    /// What earns a point in it. An empty course sets every task that was handed in.
    pub fn rules(&self, find: Find, checked: &[Checked]) -> Rules {
        let mut rules = Rules::default();
        rules.key.clone_from(&self.key);
        rules.accepts_any_seed = self.earlier.has_shared_seeds();
        let with_present = |quiz: &Quiz| Some((quiz.full_task(), self.quiz_of(&quiz.lesson)?.full_task()));
        rules.earlier_tasks = self.earlier.quizzes.iter().filter_map(with_present).collect();
        for chosen in &self.course.lessons {
            let tasks = find(&chosen.lesson).map_or_else(Vec::new, |entry| (entry.tasks)());
            let tasks = tasks.into_iter().filter(|task| chosen.has_task(task));
            let briefs = self.briefs_of(&chosen.lesson).iter().map(|brief| brief.task.clone());
            rules.tasks.extend(tasks.map(str::to_owned).chain(briefs).map(|task| format!("{}/{task}", chosen.lesson)));
            rules.tasks.extend(self.quiz_of(&chosen.lesson).map(Quiz::full_task));
        }
        let assignments = self.assignments.iter().filter(|id| is_assignment(id));
        rules.tasks.extend(assignments.map(|id| format!("{ID}/{id}")));
        if self.is_empty() {
            rules.needs_course = true;
            let played = checked.iter().filter(|one| one.link.is_some() || one.is_program);
            let tasks: BTreeSet<&String> = played.flat_map(|one| &one.task).collect();
            rules.tasks.extend(tasks.into_iter().cloned());
        }
        rules
    }

    /// The items of the course that this version of the site lacks, each as `lesson` or `lesson/name`.
    pub fn lacking(&self, find: Find, stories_of: fn(&str) -> Vec<&'static str>) -> Vec<String> {
        let mut lacking = Vec::new();
        for chosen in &self.course.lessons {
            let Some(entry) = find(&chosen.lesson) else {
                lacking.push(chosen.lesson.clone());
                continue;
            };
            let stories = self.stories.iter().find(|(id, _)| *id == chosen.lesson);
            for (wanted, available) in [
                (chosen.tasks.as_ref(), (entry.tasks)()),
                (chosen.variants.as_ref(), entry.variants().map(|it| it.name).collect()),
                (stories.map(|it| &it.1), stories_of(&chosen.lesson)),
            ] {
                let missing = wanted.into_iter().flatten().filter(|name| !available.contains(&&***name));
                lacking.extend(missing.map(|name| format!("{}/{name}", chosen.lesson)));
            }
        }
        let missing = self.assignments.iter().filter(|id| !is_assignment(id));
        lacking.extend(missing.map(|id| format!("{ID}/{id}")));
        lacking
    }

    /// Whether it has this story of one of its lessons.
    pub fn has_story(&self, lesson: &str, name: &str) -> bool {
        let own = self.stories.iter().find(|(id, _)| id == lesson);
        own.is_none_or(|(_, names)| names.iter().any(|known| known == name))
    }
}

fn is_assignment(id: &str) -> bool {
    LISTED.iter().any(|listed| listed.id == id)
}

fn read_assignments(list: &str) -> Option<Vec<String>> {
    let ids: Vec<String> = decoded(list)?.split(',').map(str::to_owned).collect();
    let distinct: BTreeSet<&String> = ids.iter().filter(|id| is_name(id)).collect();
    (distinct.len() == ids.len()).then_some(ids)
}

fn read_briefs(query: &str) -> Option<Vec<SetBrief>> {
    let mut all = value(query, "b").map_or(Some(Vec::new()), briefs::read)?;
    if let Some(packed) = value(query, "words") {
        for (brief, texts) in all.iter_mut().zip(unpack(packed)?.get(1..)?.chunks(2)) {
            brief.wording = Wording::of(texts)?;
        }
    }
    Some(all)
}

fn read_packed(list: &str) -> Option<Vec<String>> {
    let is_packed = |text: &str| text.chars().all(|it| it.is_ascii_alphanumeric() || "-_.".contains(it));
    decoded(list)?.split(',').map(|it| is_packed(it).then(|| it.to_owned())).collect()
}

fn read_stories(list: &str) -> Option<Vec<(String, Vec<String>)>> {
    let of_lesson = |part: &str| {
        let (lesson, names) = part.split_once(':')?;
        let names = if names == NONE { Vec::new() } else { names.split(',').map(str::to_owned).collect() };
        let are_names = is_name(lesson) && names.iter().all(|name| is_name(name));
        are_names.then(|| (lesson.to_owned(), names))
    };
    decoded(list)?.split(';').map(of_lesson).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_words_are_packed_and_read_back_in_both_forms() {
        let chinese = |count: u32| String::from_iter((0..count).flat_map(|it| char::from_u32(0x4e00 + it * it % 997)));
        let brief = SetBrief {
            task: "brief-bank".to_owned(),
            wording: Wording { title: "a:;%".to_owned(), story: chinese(99) },
        };
        let syllabus = Syllabus { instructions: chinese(500), ..Syllabus::default() }.with_brief(brief).unwrap();
        let packed = syllabus.query();
        assert!(packed.len() < 1_800 && syllabus.plain_query().len() > 5_000, "{}", packed.len());
        for query in [&packed, &syllabus.plain_query()] {
            assert_eq!(Syllabus::read(query).as_ref(), Ok(&syllabus));
        }
        assert_eq!(Syllabus::read(&packed.replacen("=2.", "=2.AAAA", 1)), Err(Trouble::Damaged));
        assert_eq!(Syllabus::read(&Syllabus { instructions: chinese(501), ..syllabus }.query()), Err(Trouble::Damaged));
    }
    use crate::briefs::{STORY_CHARS_MAX, Wording};
    use crate::course::Part;

    const QUERY: &str = "s=locks:leases,redlock;retry:storm&own=0a1b&hide=1&l=retry;locks;raft&v=1";

    #[test]
    fn a_course_has_all_stories_of_a_lesson_unless_it_names_some() {
        let syllabus = Syllabus::read(QUERY).unwrap();
        assert_eq!(syllabus.query(), QUERY);
        for (lesson, story, has) in [
            ("locks", "redlock", true),
            ("locks", "zookeeper", false),
            ("retry", "lost", false),
            ("raft", "raft", true),
        ] {
            assert_eq!(syllabus.has_story(lesson, story), has, "{story}");
            let part = Part::of(QUERY, lesson).unwrap();
            assert_eq!(part.has_story(story), has, "{story}");
        }
        let rewritten = QUERY.replace(':', "%3A").replace(';', "%3B");
        assert_eq!(Syllabus::read(&rewritten), Ok(syllabus));
    }

    #[test]
    fn a_course_is_read_from_any_of_its_links() {
        let syllabus = Syllabus::read(QUERY).unwrap();
        assert_eq!((syllabus.key.as_deref(), syllabus.hides_solutions), (Some("0a1b"), true));
        for form in ["Q", " <https://example.org/?a=b#/course?Q>\n", "#/teach?Q", "#/lesson/raft?task=a&course=Q"] {
            let link = form.replace('Q', QUERY);
            assert_eq!(Syllabus::of_link(&link).as_ref(), Ok(&syllabus), "{form}");
        }
    }

    #[test]
    fn an_address_without_stories_is_the_course_alone() {
        let query = "l=raft:two-terms;retry&title=Week%203&v=1";
        let syllabus = Syllabus::read(query).unwrap();
        assert_eq!(Ok(&syllabus.course), Course::read(query).as_ref());
        assert_eq!(syllabus.query(), query);
    }

    #[test]
    fn assignments_stand_beside_lessons_or_alone() {
        for (query, lessons) in [("py=election,later&l=raft&v=1", 1), ("py=election,later&l=&title=Lab&v=1", 0)] {
            let syllabus = Syllabus::read(query).unwrap();
            assert_eq!(syllabus.query(), query);
            assert_eq!(syllabus.course.lessons.len(), lessons);
            assert_eq!(syllabus.rules(|_| None, &[]).tasks, ["workshop/election"]);
            let lacking = syllabus.lacking(|_| None, |_| Vec::new());
            assert_eq!(lacking[lessons..], ["workshop/later"]);
            for end in 0..query.len() {
                assert_eq!(Syllabus::read(&query[..end]), Err(Trouble::Damaged));
            }
        }
        for list in ["", "raft,", "raft,raft", "Raft"] {
            let read = Syllabus::read(&format!("py={list}&l=&v=1"));
            assert_eq!(read, Err(Trouble::Damaged), "{list}");
        }
    }

    #[test]
    fn a_list_of_stories_that_is_none_is_damage() {
        for list in ["locks", "locks:", "locks:a,", "Locks:a", "locks:a;", "%"] {
            let read = Syllabus::read(&format!("s={list}&l=locks&v=1"));
            assert_eq!(read, Err(Trouble::Damaged), "{list}");
        }
    }

    #[test]
    fn a_teachers_story_sets_no_task_and_has_to_fit_the_link() {
        let course = Syllabus::default().with_story("2.a-_".to_owned(), &["raft"]).unwrap();
        let course = course.with_story("2.b".to_owned(), &["retry"]).unwrap();
        assert_eq!(course.query(), "my=2.a-_,2.b&l=raft:-&v=1");
        assert_eq!(Syllabus::read(&course.query().replace(',', "%2C")).as_ref(), Ok(&course));
        assert_eq!(course.with_story("a".repeat(8_000), &[]), None);
        assert_eq!(Syllabus::read("my=a%26hide=1&l=raft&v=1"), Err(Trouble::Damaged));
    }

    #[test]
    fn instructions_come_back_as_they_were_typed() {
        let course =
            Syllabus { instructions: "周五 17:00\n<b>&course=#100%".to_owned(), ..Syllabus::read(QUERY).unwrap() };
        assert_eq!(Syllabus::of_link(&course.query()), Ok(course));
        for text in ["%E4", &"a".repeat(INSTRUCTIONS_CHARS_MAX + 1)] {
            assert_eq!(Syllabus::read(&format!("do={text}&{QUERY}")), Err(Trouble::Damaged));
        }
    }

    #[test]
    fn a_quiz_stands_alone_in_an_address_that_a_reader_of_version_1_refuses() {
        let mut course = Syllabus::read("l=retry&v=1").unwrap();
        course.set_quiz(Quiz::new("raft", &[("vote", 45), ("kept", 36)]).unwrap());
        let query = course.query();
        assert_eq!(query, "s=raft:-&quiz=raft:kept.36,vote.45&l=retry;raft:-:-&v=2");
        assert_eq!(Syllabus::read(&query.replace(':', "%3A").replace(',', "%2C")).as_ref(), Ok(&course));
        assert_eq!(Course::read(&query), Err(Trouble::Newer));
        assert_eq!(Syllabus::read(&query.replace("v=2", "v=3")), Err(Trouble::Newer));
        assert!(!Part::of(&query, "raft").unwrap().has_story("raft"));
        assert_eq!(course.rules(|_| None, &[]).tasks, [course.quizzes[0].full_task()]);
        course.course.lessons.pop();
        assert_eq!(course.query(), "l=retry&v=1");
    }

    #[test]
    fn an_edit_remembers_what_it_has_replaced_in_an_address_that_a_reader_of_version_2_refuses() {
        let mut sent = Syllabus::read("quiz=raft:a.20,b.20&l=raft&v=2").unwrap();
        for (edited, earlier) in [
            ("quiz=raft:a.20,b.20&l=raft&title=A&v=2", ""),
            ("quiz=raft:a.20&l=raft&v=2", "was=raft:a.20,b.20&"),
            ("own=k&quiz=raft:b.20&l=raft&v=2", "was=raft:a.20,b.20;raft:a.20&was-own=-&"),
            ("own=k&quiz=raft:a.20&l=raft&v=2", "was=raft:a.20,b.20;raft:b.20&was-own=-&"),
            ("py=raft&l=&v=1", "was-own=k&"),
        ] {
            sent = Syllabus::read(edited).unwrap().accepting(&sent);
            let query = sent.query();
            assert_eq!((&*sent.earlier.write(), query.ends_with("v=3")), (earlier, !earlier.is_empty()));
            assert_eq!(Syllabus::read(&query.replace(':', "%3A")).as_ref(), Ok(&sent));
        }
        for damaged in ["was=raft", "was=raft:a.20;", "was-own=K"] {
            assert_eq!(Syllabus::read(&format!("{damaged}&l=raft&v=3")), Err(Trouble::Damaged));
        }
    }

    #[test]
    fn a_damaged_list_of_quizzes_is_refused() {
        let lists = "raft raft:a raft:a.9 raft:a.1000 raft:a.20,a.30 raft:a.20;raft:b.20 paxos:a.20".split(' ');
        let queries = lists.map(|list| format!("quiz={list}&l=raft&v=2"));
        for query in queries.chain(["quiz=raft:a.20&l=raft&v=1", "s=raft:-&l=raft&v=1"].map(str::to_owned)) {
            assert_eq!(Syllabus::read(&query), Err(Trouble::Damaged), "{query}");
        }
    }

    fn brief(task: &str, story: &str) -> SetBrief {
        SetBrief { task: task.to_owned(), wording: Wording { title: "面包店".to_owned(), story: story.to_owned() } }
    }

    #[test]
    fn a_course_keeps_the_teachers_words_also_if_an_app_encodes_its_marks() {
        let course = Syllabus::default().with_brief(brief("brief-bank", "a: 5%; <b>&course=#")).unwrap();
        let course = course.with_brief(brief("brief-news", "")).unwrap();
        for query in [course.query(), course.query().replace(':', "%3A").replace(';', "%3B")] {
            assert_eq!(Syllabus::of_link(&query).as_ref(), Ok(&course), "{query}");
        }
        assert_eq!(course.rules(|_| None, &[]).tasks, ["design/brief-bank", "design/brief-news"]);
    }

    #[test]
    fn a_damaged_list_of_briefs_is_refused_and_so_is_a_brief_that_makes_the_link_too_long() {
        for list in ["level-1", "brief-a;brief-a", "brief-a:%4", &format!("brief-a:{}", "x".repeat(61))] {
            assert!(Syllabus::read(&format!("b={list}&l=design&v=1")).is_err(), "{list}");
        }
        // A long link is compressed, so no character may come twice.
        let story = |nth: usize| String::from_iter(('一'..).skip(nth * STORY_CHARS_MAX).take(STORY_CHARS_MAX));
        let add = |course: Syllabus, nth| course.with_brief(brief(&format!("brief-a{nth}"), &story(nth)));
        let fits = |count| (0..count).try_fold(Syllabus::default(), add).is_some();
        assert_eq!([2, 20].map(fits), [true, false]);
    }
}
