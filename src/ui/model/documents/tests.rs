//! A randomised test that no text is lost. Two tabs edit documents in a browser whose storage is sometimes full.
//!
//! Each typed text is a unique word. Until the user replaces or erases it, the word must either survive a reload, or be
//! shown in a tab that warns that it is unsaved.

use super::fake::Browser;
use super::{Documents, List, Slot};
use crate::homework::briefs::Wording;
use crate::i18n::Lang::En;
use crate::lessons::design::scorecard::{Choices, Level};
use crate::sim::Random;
use crate::ui::model::design::brief_draft::BriefDraft;
use crate::ui::model::design::drafts::SavedDesigns;
use crate::ui::model::my_courses::document::Kind;
use crate::ui::model::my_courses::links::SavedLinks;
use crate::ui::model::my_courses::{Item, MyCourses};
use crate::ui::model::my_story::Story;
use crate::ui::model::my_story::library::Library;
use crate::ui::model::program_draft::{ProgramDraft, change_student};
use std::collections::BTreeSet;

const STORAGE_0_1_5: &str = include_str!("../../../../tests/it/released/storage-0.1.5.json");
const STORAGE_0_1_6: &str = include_str!("../../../../tests/it/released/storage-0.1.6.json");

fn program(page: &Documents) -> ProgramDraft {
    ProgramDraft::load(page, workshop::ASSIGNMENTS.iter().find(|it| it.id == "counter").unwrap())
}

fn designs(page: &Documents) -> SavedDesigns<'_> {
    SavedDesigns::new(page, String::new())
}

fn blank_form() -> BriefDraft {
    BriefDraft::of(Level::FIRST, Wording::default())
}

fn course(title: &str) -> String {
    format!("l=retry&title={title}&v=1")
}

/// A different design for each number below 144: the choices are its digits, in the bases 4, 3, 3, 2 and 2.
fn design(number: usize) -> Choices {
    let servers = number % 4 + 1;
    let retries = ["off", "at-once", "backoff"][number / 4 % 3];
    let checks = ["off", "shallow", "deep"][number / 12 % 3];
    let (caches, backup) = (number / 36 % 2, ["snapshots", "log"][number / 72 % 2]);
    Choices::parse(&format!("servers={servers} retries={retries} checks={checks} caches={caches} backup={backup}"))
        .unwrap()
}

fn items(page: &Documents) -> Vec<Item> {
    Kind::ALL.map(|kind| MyCourses::new(page, En).items(kind)).concat()
}

/// The words that a user can find, grouped by the page that has them, each with whether that page shows its warning.
fn words_by_page(page: &Documents) -> [(Vec<String>, bool); 4] {
    let (my_courses, program, list) = (MyCourses::new(page, En), program(page), List::UnfinishedBriefs);
    let names = items(page).into_iter().map(|item| item.name(En)).chain(my_courses.binned().into_iter().map(|it| it.0));
    let forms = page.all(list).map(|it| it.1).chain(page.binned(list).into_iter().map(|it| it.text));
    [
        (names.collect(), my_courses.has_unsaved()),
        (forms.map(|query| blank_form().read(&query).wording.title).collect(), page.has_unsaved(list)),
        ([program.earlier(page), vec![program.source.clone()]].concat(), program.is_unsaved(page)),
        (designs(page).all_of(Level::OPEN).iter().map(|it| it.words(" ")).collect(), designs(page).is_unsaved()),
    ]
}

/// A browser tab: its view of the store, and its editors' state. Editors are not notified of the other tab's changes.
struct Tab {
    page: Documents,
    course_title: String,
    story: Option<Slot>,
    form: BriefDraft,
    program: ProgramDraft,
    design: Choices,
    listed: Vec<Item>,
}

impl Tab {
    fn open(browser: &Browser) -> Self {
        let page = browser.open();
        Self {
            course_title: String::new(),
            story: Library::open(&page).last_used(),
            form: blank_form(),
            program: program(&page),
            design: designs(&page).drafts().of(Level::OPEN),
            listed: items(&page),
            page,
        }
    }
}

/// The simulated user.
struct User {
    random: Random,
    count: usize,
    /// The words that must not be lost.
    kept: BTreeSet<String>,
    /// The titles of courses and briefs that were handed out. An edit leaves those alone.
    handed_out: BTreeSet<String>,
}

impl User {
    fn pick<T: Clone>(&mut self, among: &[T]) -> Option<T> {
        among.get(self.random.below(among.len().max(1) as u64) as usize).cloned()
    }

    fn new_word(&mut self) -> String {
        self.count += 1;
        self.kept.insert(format!("word{}", self.count));
        format!("word{}", self.count)
    }

    fn type_over(&mut self, old_word: &str) -> String {
        if !self.handed_out.contains(old_word) {
            self.kept.remove(old_word);
        }
        self.new_word()
    }

    fn hand_out(&mut self, title: &str) {
        self.kept.insert(title.to_owned());
        self.handed_out.insert(title.to_owned());
    }

    /// Makes a random edit as a teacher: to a course, a story, or the form for a brief.
    fn edit_for_class(&mut self, tab: &mut Tab) {
        let (page, library) = (&tab.page, Library::open(&tab.page));
        match self.random.below(10) {
            // Retitle the course.
            0 | 1 => {
                let title = self.type_over(&tab.course_title);
                SavedLinks::courses(page).save_edit(&course(&tab.course_title), &course(&title));
                tab.course_title = title;
            }
            // Hand the course out.
            2 if !tab.course_title.is_empty() => {
                SavedLinks::courses(page).save_final(&course(&tab.course_title));
                self.hand_out(&tab.course_title);
            }
            // Add a story.
            3 => tab.story = Some(library.add(&Story { title: self.new_word(), ..Story::default() }, En).unwrap().slot),
            // Retitle the story.
            4 | 5 => {
                let Some((slot, Ok(mut story))) = tab.story.map(|slot| (slot, library.story(slot, En))) else { return };
                let count = library.stories(En).len();
                story.title = self.type_over(&story.title);
                library.amend(slot, &library.text(slot).unwrap(), &story);
                assert_eq!(Library::open(page).stories(En).len(), count, "typing adds no story");
            }
            // Retitle the brief in the form.
            6 | 7 => {
                let mut edited = tab.form.clone();
                edited.wording.title = self.type_over(&edited.wording.title);
                tab.form.save_edit(page, &edited);
                tab.form = edited;
            }
            // Save the form as a brief.
            8 if tab.form != blank_form() && tab.form.level(En).is_ok() => {
                tab.form.finish(page);
                self.hand_out(&tab.form.wording.title);
            }
            // Open another unfinished brief.
            _ => tab.form = self.pick(&tab.form.others(page)).unwrap_or_else(blank_form),
        }
    }

    /// Makes a random edit as a student: to a program or a design.
    fn edit_homework(&mut self, tab: &mut Tab) {
        let page = &tab.page;
        match self.random.below(5) {
            0 | 1 => tab.program.edit(page, self.type_over(&tab.program.source)),
            2 => tab.program.replace(page, self.new_word()),
            // A link shows somebody else's design.
            3 => tab.design = Choices::default(),
            _ => {
                self.count += 1;
                let changed = design(self.count);
                designs(page).keep(designs(page).drafts(), Level::OPEN, tab.design, changed);
                self.kept.remove(&tab.design.words(" "));
                self.kept.insert(changed.words(" "));
                tab.design = changed;
            }
        }
    }

    /// Does something random in *My courses* (delete, restore, erase, rename or import), or discards the form.
    fn use_list(&mut self, tab: &mut Tab) {
        let (my_courses, item) = (MyCourses::new(&tab.page, En), self.pick(&tab.listed));
        match (self.random.below(8), item, self.pick(&my_courses.binned())) {
            (0..=2, Some(item), _) => _ = my_courses.delete(&item),
            (3, _, Some((_, binned))) => my_courses.bring_back(&binned).unwrap(),
            (4, _, Some((name, binned))) => {
                tab.page.erase(&binned);
                self.kept.remove(&name);
            }
            (5, Some(item), _) => {
                let title = self.new_word();
                // A rename replaces the old name. If it is refused, the new title was never stored.
                self.kept.remove(&my_courses.rename(&item, &title).map_or(title, |_| item.name(En)));
            }
            (6, ..) => {
                let courses = [course(&self.new_word())];
                let file = serde_json::json!({
                    "format": "netsplit-courses", "version": 1, "courses": courses, "drafts": [], "stories": [], "briefs": []
                });
                assert_eq!(my_courses.restore(&file.to_string()).unwrap().added, 1);
            }
            _ => tab.form.discard(&tab.page),
        }
        tab.listed = items(&tab.page);
    }
}

/// The words that a reload would show, and those that a tab shows beside a warning.
fn accounted_for(browser: &Browser, tabs: &[Tab]) -> BTreeSet<String> {
    let warned = tabs.iter().flat_map(|tab| words_by_page(&tab.page)).filter(|(_, has_warning)| *has_warning);
    words_by_page(&browser.copy().open()).into_iter().chain(warned).flat_map(|(words, _)| words).collect()
}

#[test]
fn a_text_goes_only_by_an_explicit_act_or_after_a_warning() {
    for seed in 0..testkit::seeds::seeds(90).max(6) {
        let browser = Browser::with(["{}", STORAGE_0_1_5, STORAGE_0_1_6][seed as usize % 3]);
        // All that the browser starts with must be kept, except the assignment's starter program.
        let kept =
            accounted_for(&browser, &[]).into_iter().filter(|word| *word != program(&Browser::default().open()).source);
        let mut user =
            User { random: Random::stream(seed, 0), count: 0, kept: kept.collect(), handed_out: BTreeSet::new() };
        // Every other browser starts out full.
        let mut room = (seed % 2 == 0).then_some(0);
        browser.set_room(room);
        let mut tabs = [Tab::open(&browser), Tab::open(&browser)];
        for step in 0..80 {
            let tab = &mut tabs[user.random.below(2) as usize];
            tab.page.retry();
            let warnings = words_by_page(&tab.page).map(|(_, has_warning)| has_warning);
            assert!(room.is_some() || warnings == [false; 4], "seed {seed}, step {step}: there is room again");
            match user.random.below(12) {
                0 => {
                    // Change the free space, in bytes. `None` is unlimited.
                    room = user.pick(&[None, None, Some(0), Some(30), Some(200)]).unwrap();
                    browser.set_room(room);
                }
                1 => {
                    // Reload the tab. Only words that it has warned about may be lost.
                    let warned = words_by_page(&tab.page).into_iter().filter(|(_, has_warning)| *has_warning);
                    let at_risk = BTreeSet::from_iter(warned.flat_map(|(words, _)| words));
                    let saved = accounted_for(&browser, &[]);
                    user.kept.retain(|word| saved.contains(word) || !at_risk.contains(word));
                    let [(listed, _), ..] = words_by_page(&browser.copy().open());
                    user.handed_out.retain(|word| listed.contains(word) || !at_risk.contains(word));
                    *tab = Tab::open(&browser);
                }
                2..=6 => user.edit_for_class(tab),
                7 | 8 => user.edit_homework(tab),
                _ => user.use_list(tab),
            }
            let found = accounted_for(&browser, &tabs);
            assert_eq!(user.kept.difference(&found).next(), None, "seed {seed}, step {step}: it is lost");
        }
    }
}

#[test]
fn the_drafts_of_0_1_6_open_whole() {
    let page = Browser::with(STORAGE_0_1_6).open();
    assert_eq!(
        (&*program(&page).source, program(&page).earlier(&page)),
        ("# third\n", ["# second\n", "# first\n"].map(String::from).into())
    );
    let designs_of = ["servers=4", "servers=2 checks=shallow", "servers=3"].map(|words| Choices::parse(words).unwrap());
    assert_eq!(designs(&page).all_of(Level::FIRST), designs_of);
    let [form] = &blank_form().others(&page)[..] else { panic!("one brief is unfinished") };
    assert_eq!((&*form.wording.title, form.get("budget")), ("Half done", "abc"));
    form.save_edit(&page, &form.with("budget", "9"));
    assert_eq!(blank_form().others(&page), [form.with("budget", "9")]);
}

#[test]
fn a_program_is_not_overwritten_until_the_bin_has_it() {
    let browser = Browser::default();
    let page = browser.open();
    let mut draft = program(&page);
    draft.edit(&page, "a long program".to_owned());
    browser.set_room(Some(0));
    draft.replace(&page, "short".to_owned());
    assert!(draft.is_unsaved(&page));
    assert_eq!(program(&browser.open()).source, "a long program");
    browser.set_room(None);
    page.retry();
    let reloaded = browser.open();
    assert_eq!((&*program(&reloaded).source, draft.earlier(&reloaded)), ("short", vec!["a long program".to_owned()]));
}

#[test]
fn deleting_an_earlier_draft_makes_room_for_the_program() {
    let browser = Browser::default();
    let page = browser.open();
    let mut draft = program(&page);
    draft.edit(&page, "the first long program".to_owned());
    draft.replace(&page, "a second program".to_owned());
    browser.set_room(Some(0));
    draft.replace(&page, "short".to_owned());
    assert!(draft.is_unsaved(&page));
    draft.erase(&page, "the first long program");
    let reloaded = browser.open();
    assert_eq!((&*program(&reloaded).source, draft.earlier(&reloaded)), ("short", vec!["a second program".to_owned()]));
}

#[test]
fn a_refused_story_keeps_its_slot_when_another_tab_adds_one() {
    let browser = Browser::default();
    let (first, second) = (browser.open(), browser.open());
    browser.now_ms.set(1_000);
    browser.set_room(Some(60));
    let long = Story { title: "long ".repeat(10).trim().to_owned(), ..Story::default() };
    let slot = Library::open(&first).add(&long, En).unwrap().slot;
    Library::open(&second).add(&Story::default(), En).unwrap();
    assert!(first.has_unsaved(List::Stories) && !second.has_unsaved(List::Stories));
    browser.set_room(None);
    first.retry();
    assert_eq!(Library::open(&first).story(slot, En), Ok(long));
}

#[test]
fn a_title_that_another_tab_has_typed_goes_to_the_bin_when_it_is_overwritten_unseen() {
    let page = Browser::default().open();
    let library = Library::open(&page);
    let titled = |title: &str| Story { title: title.to_owned(), ..Story::default() };
    let slot = library.add(&titled("shown"), En).unwrap().slot;
    let shown = library.text(slot).unwrap();
    library.amend(slot, &shown, &titled("theirs"));
    assert_eq!(page.binned(List::Stories), []);
    library.amend(slot, &shown, &titled("mine"));
    assert_eq!(page.binned(List::Stories)[0].text, titled("theirs").write());
}

#[test]
fn another_student_id_gets_its_own_drafts_and_the_first_gets_all_back() {
    let page = Browser::default().open();
    let starter = program(&page).source;
    let texts = || (program(&page).source, program(&page).earlier(&page));
    program(&page).edit(&page, "first".to_owned());
    program(&page).replace(&page, "second".to_owned());
    let own = texts();
    change_student(&page, "s101", " S101");
    assert_eq!(texts(), own);
    change_student(&page, "s101", "s102");
    assert_eq!(texts(), (starter, Vec::new()));
    program(&page).edit(&page, "other".to_owned());
    change_student(&page, "s102", "s101");
    assert_eq!(texts(), own);
    change_student(&page, "s101", "s102");
    assert_eq!(texts(), ("other".to_owned(), Vec::new()));
}
