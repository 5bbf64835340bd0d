//! Declares the page's chunks, and connects each to the rest of the page once it has loaded.
//!
//! A chunk exports a table of functions. Loading it stores that table in a *slot*: a static that is declared beside the
//! code that calls the functions, so that no layer imports a later one. `wear` adds a chunk's CSS to the document.

use super::browser::chunks::{self, Chunk};
use super::browser::sheet::wear;
use super::column;
use super::column::practice::{PRACTICE, PRACTICE_SLOT, PracticeParts};
use super::column::reading::{DrawReading, READING, READING_SLOT};
use super::column::story;
use super::lab::{self, LabParts, PARTS, worker};
use super::lesson_page::actions_chunk::{self, ACTIONS, Actions};
use super::lesson_page::panels_chunk::Panels;
use super::lesson_page::tools_chunk::{TOOLS_CHUNK, TOOLS_SLOT, Tools, ToolsChunk};
use super::lesson_page::views::inspector::{INSIDE, INSIDE_SLOT, Inside};
use super::lesson_page::views::layout::ADDING_SLOT;
use super::pages::challenges::on_call::{DrawCase, ON_CALL, ON_CALL_SLOT};
use super::pages::challenges::{CHALLENGES, CHALLENGES_SLOT, ChallengesParts};
use super::pages::class::{self, CLASS, ClassParts};
use super::pages::designer::{DESIGNER, DESIGNER_SLOT, DesignerParts};
use super::pages::home::{self, HOME, Home};
use super::pages::my_story::{STORY, STORY_SLOT, StoryParts};
use super::pages::what_if::{WHAT_IF, WHAT_IF_SLOT, WhatIfParts};
use super::pages::workshop::{WORKSHOP, WORKSHOP_SLOT, WorkshopParts};
use super::pages::{self, PAGES, Pages};
use super::site::map::topics::{DrawTopics, TOPICS, TOPICS_SLOT};
use super::site::shell;
use super::stage::gestures;
use crate::chunk::Missing;

kit::chunk! {
    lab;
    /// The lab.
    fn fetch_lab() -> &'static LabParts { &PARTS }
}

kit::chunk! {
    pages;
    /// The pages other than lessons.
    fn fetch_pages() -> &'static Pages { &PAGES }
}

kit::chunk! {
    actions;
    /// The code that handles the reader's input in a lesson.
    fn fetch_actions() -> &'static Actions { &ACTIONS }
}

kit::chunk! {
    tools;
    /// Menus and dialogs.
    fn fetch_tools() -> &'static ToolsChunk { &TOOLS_CHUNK }
}

kit::chunk! {
    panels;
    /// The inspector, and the tabs of the story besides the first.
    fn fetch_panels() -> &'static Inside { &INSIDE }
}

kit::chunk! {
    home;
    /// The home page.
    fn fetch_home() -> &'static Home { &HOME }
}

kit::chunk! {
    class;
    /// Grading homework, and building course packages.
    fn fetch_class() -> &'static ClassParts { &CLASS }
}

kit::chunk! {
    workshop;
    /// The workshop.
    fn fetch_workshop() -> &'static WorkshopParts { &WORKSHOP }
}

kit::chunk! {
    designer;
    /// The page *Design a system*.
    fn fetch_designer() -> &'static DesignerParts { &DESIGNER }
}

kit::chunk! {
    reading;
    /// The tab *Reading*.
    fn fetch_reading() -> &'static DrawReading { &READING }
}

kit::chunk! {
    story;
    /// *My story*.
    fn fetch_story() -> &'static StoryParts { &STORY }
}

kit::chunk! {
    practice;
    /// The tab *Practice*.
    fn fetch_practice() -> &'static PracticeParts { &PRACTICE }
}

kit::chunk! {
    challenges;
    /// The pages of the challenges.
    fn fetch_challenges() -> &'static ChallengesParts { &CHALLENGES }
}

kit::chunk! {
    on_call;
    /// The page of a case of *On call*.
    fn fetch_on_call() -> &'static DrawCase { &ON_CALL }
}

kit::chunk! {
    topics;
    /// The search in the lessons' text.
    fn fetch_topics() -> &'static DrawTopics { &TOPICS }
}

kit::chunk! {
    what_if;
    /// The page *What if*.
    fn fetch_what_if() -> &'static WhatIfParts { &WHAT_IF }
}

/// Lets the layers below load chunks. A build that is not split has them all from now on.
pub fn connect() {
    chunks::set_loader(|chunk| Box::pin(load(chunk)));
    #[cfg(not(feature = "split"))]
    fill_all();
}

/// Fetches a chunk, applies its styles and fills its slots.
async fn load(chunk: Chunk) -> Result<(), Missing> {
    match chunk {
        Chunk::Lab => wear(fill_lab(fetch_lab().await?).style),
        Chunk::Pages => wear(fill_pages(fetch_pages().await?).style),
        Chunk::Tools => wear(fill_tools(fetch_tools().await?).style),
        Chunk::Panels => wear(fill_panels(fetch_panels().await?).style),
        Chunk::Actions => wear(fill_actions(fetch_actions().await?).style),
        Chunk::WhatIf => wear(fill_what_if(fetch_what_if().await?).style),
        Chunk::Home => home::HOME_SLOT.fill(fetch_home().await?),
        Chunk::Class => fill_class(fetch_class().await?),
        Chunk::Workshop => fill_workshop(fetch_workshop().await?),
        Chunk::Designer => fill_designer(fetch_designer().await?),
        Chunk::Practice => PRACTICE_SLOT.fill(fetch_practice().await?),
        Chunk::Reading => READING_SLOT.fill(fetch_reading().await?),
        Chunk::Challenges => CHALLENGES_SLOT.fill(fetch_challenges().await?),
        Chunk::OnCall => ON_CALL_SLOT.fill(fetch_on_call().await?),
        Chunk::Topics => TOPICS_SLOT.fill(fetch_topics().await?),
        Chunk::Story => fill_story(fetch_story().await?),
        Chunk::Lesson(_) | Chunk::Whole(_) | Chunk::Links => return Err(Missing),
    }
    Ok(())
}

/// Fills every slot, in a build that is not split into chunks.
#[cfg(not(feature = "split"))]
fn fill_all() {
    fill_lab(&PARTS);
    fill_pages(&PAGES);
    fill_tools(&TOOLS_CHUNK);
    fill_panels(&INSIDE);
    fill_actions(&ACTIONS);
    home::HOME_SLOT.fill(&HOME);
    fill_class(&CLASS);
    fill_workshop(&WORKSHOP);
    fill_designer(&DESIGNER);
    PRACTICE_SLOT.fill(&PRACTICE);
    READING_SLOT.fill(&READING);
    fill_story(&STORY);
    CHALLENGES_SLOT.fill(&CHALLENGES);
    ON_CALL_SLOT.fill(&ON_CALL);
    TOPICS_SLOT.fill(&TOPICS);
    fill_what_if(&WHAT_IF);
}

fn fill_lab(parts: &'static LabParts) -> &'static LabParts {
    lab::LAB_SLOT.fill(parts);
    parts
}

fn fill_pages(parts: &'static Pages) -> &'static Pages {
    pages::PAGES_SLOT.fill(parts);
    worker::HISTORY_SLOT.fill(&parts.check);
    parts
}

fn fill_tools(parts: &'static ToolsChunk) -> &'static Tools {
    TOOLS_SLOT.fill(parts);
    shell::HELP_SLOT.fill(&parts.tools.help);
    parts.tools
}

fn fill_panels(parts: &'static Inside) -> &'static Panels {
    INSIDE_SLOT.fill(parts);
    column::TABS_SLOT.fill(&parts.panels.story);
    parts.panels
}

fn fill_actions(parts: &'static Actions) -> &'static Actions {
    actions_chunk::ACTIONS_SLOT.fill(parts);
    story::CARDS_SLOT.fill(parts.cards);
    column::PROGRESS_SLOT.fill(parts.progress);
    gestures::GESTURES_SLOT.fill(parts.gestures);
    parts
}

fn fill_what_if(parts: &'static WhatIfParts) -> &'static WhatIfParts {
    WHAT_IF_SLOT.fill(parts);
    worker::TRIALS_SLOT.fill(&parts.listen);
    parts
}

fn fill_class(parts: &'static ClassParts) {
    class::CLASS_SLOT.fill(parts);
    worker::GRADING_SLOT.fill(&parts.work);
}

fn fill_workshop(parts: &'static WorkshopParts) {
    WORKSHOP_SLOT.fill(parts);
    worker::CHECKING_SLOT.fill(&parts.work);
}

fn fill_designer(parts: &'static DesignerParts) {
    DESIGNER_SLOT.fill(parts);
    worker::DESIGNING_SLOT.fill(&parts.work);
}

fn fill_story(parts: &'static StoryParts) {
    STORY_SLOT.fill(parts);
    ADDING_SLOT.fill(&parts.adding);
}
