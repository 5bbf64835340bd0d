//! Grading in the browser: hand-ins are pasted, dropped or chosen, and every run is replayed.
//!
//! Each change of the input starts a new round. A round reads the files, encodes them as a job (an order), and gives
//! that to a web worker, which reports its progress as `News`. If the worker fails, the page does the job itself.
//! Messages carry the number of their round, so that those of an earlier round can be ignored.

use super::files::{self, chooser, listed};
use super::given::{GradingInput, Removal};
use super::results::{Graded, Results, forget_choices};
use super::work::{self, Host, News};
use crate::homework::check::Checked;
use crate::homework::intake::{Columns, Pile};
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, fill, say};
use crate::strings::LabStrings;
use crate::ui::browser::focus::focus_on;
use crate::ui::lab::thread::{OF_CLASS, Thread, Word};
use gloo_events::{EventListener, EventListenerOptions};
use std::cell::{Cell, RefCell};
use std::ops::Range;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::{File, HtmlInputElement, HtmlTextAreaElement};
use workshop::RUNS_DEFAULT;
use yew::prelude::*;

/// Notes beyond this number are folded away.
const NOTES_SHOWN: usize = 5;
const FOLDED_NOTES_MAX: usize = 2_000;

/// The highest first seed, and the most runs of a program.
const FIRST_SEED_MAX: u64 = 1_000_000_000;
const RUNS_MAX: u64 = 100_000;

thread_local! {
    /// The last files and their results, for a teacher who looks at another page and comes back.
    static LAST: RefCell<Option<(GradingInput, Rc<Graded>)>> = const { RefCell::new(None) };
    /// What the text field holds, which may not be graded yet.
    static TYPED: RefCell<String> = const { RefCell::new(String::new()) };
    /// Set while there are files, which a reload would clear. The browser then asks first.
    static LEAVING: Cell<Option<EventListener>> = const { Cell::new(None) };
}

fn ask_before_leaving() -> Option<EventListener> {
    let (window, options) = (web_sys::window()?, EventListenerOptions::enable_prevent_default());
    Some(EventListener::new_with_options(&window, "beforeunload", options, Event::prevent_default))
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub syllabus: Syllabus,
    /// Takes the query of another course to grade with.
    pub on_course: Callback<String>,
    pub lang: Lang,
}

pub enum Msg {
    Chosen(Vec<File>),
    /// The whole input, after the chosen files were added to it.
    Added(GradingInput),
    Pasted,
    Remove(Removal),
    /// The last files are read again, with these columns.
    Columns(Columns),
    /// The round, its encoded job, and a message for each file that could not be read.
    OrderReady(u32, Vec<u8>, Vec<String>),
    News(u32, News),
    /// The thread of this round failed: the page does the work itself.
    WorkerFailed(u32),
    /// Grading in the page failed too.
    Failed(u32),
}

/// The text field, the buttons and the results.
#[derive(Default)]
pub struct Grading {
    pasted: NodeRef,
    /// The fields for the first seed and the number of runs, and what they said when this round began.
    seed_fields: [NodeRef; 2],
    seeds: Range<u64>,
    given: GradingInput,
    /// The number of the current round. Grading in the page stops when it changes.
    round: Rc<Cell<u32>>,
    /// The encoded job, kept in case the worker fails.
    order: Vec<u8>,
    thread: Option<Thread>,
    /// A message for each file that could not be read.
    unread: Vec<String>,
    /// What was read from the files, while its hand-ins are being replayed.
    pile: Option<Pile>,
    /// How many hand-ins are replayed, and their total. `None` unless grading is under way.
    counts: Option<(usize, usize)>,
    checked: Vec<Checked>,
    /// How many runs the program that is being checked has passed.
    runs: Option<u64>,
    /// Notes for the teacher. The flag is set if the note means that somebody's work may be missing.
    notes: Vec<(bool, String)>,
    graded: Option<Rc<Graded>>,
}

impl Component for Grading {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        let (given, graded) = LAST.with_borrow(Clone::clone).unzip();
        if graded.is_none() {
            forget_choices();
        }
        Self { given: given.unwrap_or_default(), graded, ..Self::default() }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first {
            self.show_pasted();
            self.follow_course(ctx);
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        self.follow_course(ctx);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Chosen(files) => {
                let added = self.given.clone().with_files(files);
                ctx.link().send_future(async move { Msg::Added(added.await) });
            }
            Msg::Added(given) => self.begin_round(ctx, self.with_text(given)),
            Msg::Columns(columns) => {
                self.begin_round(ctx, self.with_text(GradingInput { columns, ..self.given.clone() }))
            }
            Msg::Pasted => {
                let mut given = self.with_text(self.given.clone());
                // With nothing else to grade, an empty text gets the note that nothing is handed in.
                if given.is_empty() {
                    given.pasted = Some(String::new());
                }
                self.begin_round(ctx, given);
            }
            Msg::Remove(removal) => self.remove(ctx, removal),
            Msg::OrderReady(round, order, unread) if round == self.round.get() => {
                (self.order, self.unread) = (order, unread);
                self.start(ctx);
            }
            Msg::News(round, news) if round == self.round.get() => self.handle_news(news),
            Msg::WorkerFailed(round) if round == self.round.get() => self.grade_in_page(ctx),
            Msg::Failed(round) if round == self.round.get() => {
                let words = ctx.props().lang.pick(
                    "A lesson could not be loaded, so nothing was graded. Reload the page, and try again.",
                    "未能加载所需的课，因此没有评分。请刷新页面后重试。",
                );
                self.notes.insert(0, (true, words.to_owned()));
                self.counts = None;
            }
            _ => return false,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { syllabus, on_course, lang } = ctx.props();
        let (lab, link) = (LabStrings::of(*lang), ctx.link());
        // Seeds matter only for Python programs, which may also be handed in when no course is chosen.
        let may_have_programs = syllabus.is_empty() || !syllabus.assignments.is_empty();
        let dropped = link.batch_callback(|event: DragEvent| {
            let files = listed(event.data_transfer()?.files());
            // The browser inserts dropped text into the field itself.
            (!files.is_empty()).then(|| {
                event.prevent_default();
                Msg::Chosen(files)
            })
        });
        html! {
            <section aria-labelledby="grade-title" data-role="grading"
                ondragover={|event: DragEvent| event.prevent_default()} ondrop={dropped}>
                <h2 id="grade-title">{ lab.grade_hand_ins }</h2>
                <p>{ lab.grade_intro }</p>
                <textarea ref={&self.pasted} rows="3" aria-label={lab.grade_lines} spellcheck="false"
                    placeholder="name,task,link"
                    oninput={|event: InputEvent| TYPED.set(event.target_unchecked_into::<HtmlTextAreaElement>().value())} />
                <div hidden={!may_have_programs}>{ self.seeds_choice(*lang) }</div>
                <div class="beside__row">
                    <button type="button" class="btn btn--primary" onclick={link.callback(|_| Msg::Pasted)}>
                        { lab.grade_start }
                    </button>
                    { chooser(lab.grade_files, "files", &link.callback(Msg::Chosen)) }
                    { chooser(lab.grade_folder, "folder", &link.callback(Msg::Chosen)) }
                </div>
                // One wrapper for any number of notes, so that the field above and its pasted text are preserved.
                <div class="beside__list">
                    { self.given.view(&link.callback(Msg::Remove), *lang) }{ self.notes(*lang) }{ self.status(*lang) }
                </div>
                <Results graded={self.graded.clone()} syllabus={syllabus.clone()}
                    on_columns={link.callback(Msg::Columns)} {on_course} lang={*lang} />
            </section>
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        // Stops any grading in the page.
        self.round.set(self.round.get() + 1);
        if LAST.with_borrow(Option::is_none) {
            LEAVING.take();
        }
    }
}

impl Grading {
    fn show_pasted(&self) {
        if let Some(field) = self.pasted.cast::<HtmlTextAreaElement>() {
            TYPED.with_borrow(|text| field.set_value(text));
        }
    }

    /// Reads the files again if they were read for a course with other assignments.
    fn follow_course(&self, ctx: &Context<Self>) {
        if !self.given.is_empty() && self.given.assignments != ctx.props().syllabus.assignments {
            ctx.link().send_message(Msg::Added(self.given.clone()));
        }
    }

    /// The input with what the text field holds, so that no line in sight goes ungraded.
    fn with_text(&self, given: GradingInput) -> GradingInput {
        let text = self.pasted.cast::<HtmlTextAreaElement>().map(|field| field.value());
        TYPED.set(text.clone().unwrap_or_default());
        GradingInput { pasted: text.filter(|text| !text.trim().is_empty()), ..given }
    }

    fn remove(&mut self, ctx: &Context<Self>, removal: Removal) {
        if !matches!(removal, Removal::File(_)) {
            TYPED.take();
            self.show_pasted();
        }
        self.begin_round(ctx, self.with_text(self.given.clone().without(removal)));
        if self.given.is_empty() {
            forget_choices();
        }
        // The button that was pressed is gone.
        focus_on("[data-role=files]");
    }

    /// Starts a new round, which grades `given` from the beginning.
    fn begin_round(&mut self, ctx: &Context<Self>, given: GradingInput) {
        let [Some(first), Some(runs)] = self.seed_fields.each_ref().map(number) else {
            return;
        };
        (self.seeds, self.given) = (first..first + runs, given.clone());
        let (assignments, seeds) = (ctx.props().syllabus.assignments.clone(), self.seeds.clone());
        self.given.assignments.clone_from(&assignments);
        self.round.set(self.round.get() + 1);
        self.runs = None;
        self.thread = None;
        self.graded = None;
        // A total of 0 means that the files are still being read.
        self.counts = (!given.is_empty()).then_some((0, 0));
        LAST.take();
        LEAVING.set((!given.is_empty()).then(ask_before_leaving).flatten());
        self.notes.clear();
        if given.is_empty() {
            return;
        }
        let (round, link, lang) = (self.round.get(), ctx.link().clone(), ctx.props().lang);
        let lab = LabStrings::of(lang);
        spawn_local(async move {
            let pasted = given.pasted.clone().map(|text| (lab.grade_pasted.to_owned(), text.into_bytes()));
            let (mut read, mut unread, mut used_bytes) = (Vec::from_iter(pasted), Vec::new(), 0);
            for (file, path) in given.files.iter().zip(given.paths()) {
                match files::bytes(file, used_bytes).await {
                    Some(bytes) => {
                        used_bytes += bytes.len();
                        read.push((path, bytes));
                    }
                    None => unread.push(path),
                }
            }
            let notes = Vec::from_iter(unread.iter().map(|path| format!("{path}{}{}", lab.colon, lab.grade_unread)));
            let order = files::order(read, unread, assignments, given.columns, seeds, lang).await;
            link.send_message(Msg::OrderReady(round, order, notes));
        });
    }

    fn start(&mut self, ctx: &Context<Self>) {
        let (round, link, failed) = (self.round.get(), ctx.link().clone(), ctx.link().clone());
        let on_message = move |message| {
            if let Word::Bytes(news) = message
                && let Ok(news) = postcard::from_bytes(&news)
            {
                link.send_message(Msg::News(round, news));
            }
        };
        let on_error = Rc::new(move || failed.send_message(Msg::WorkerFailed(round)));
        // The first byte tells the worker which kind of job follows.
        let order = [&[OF_CLASS], &self.order[..]].concat();
        self.thread = Thread::start(&order, Box::new(on_message), on_error);
        if self.thread.is_none() {
            self.grade_in_page(ctx);
        }
    }

    fn grade_in_page(&mut self, ctx: &Context<Self>) {
        self.thread = None;
        let (order, link) = (std::mem::take(&mut self.order), ctx.link().clone());
        let (round, current_round) = (self.round.get(), self.round.clone());
        spawn_local(async move {
            let post = |news| {
                link.send_message(Msg::News(round, news));
                current_round.get() == round
            };
            if !work::grade(&order, Host::Page, &post).await {
                link.send_message(Msg::Failed(round));
            }
        });
    }

    fn handle_news(&mut self, news: News) {
        match news {
            News::Read(pile, count, refused) => {
                let lost = self.unread.iter().cloned().chain(refused).map(|words| (true, words));
                let notes = pile.notes.iter().map(|note| (note.is_loss, note.words.clone()));
                self.notes = lost.chain(notes).collect();
                self.notes.sort_by_key(|(is_loss, _)| !is_loss);
                self.pile = Some(pile);
                self.counts = Some((0, count));
                self.checked = Vec::new();
            }
            News::Checked(count, checked, runs) => {
                self.runs = runs;
                self.checked.extend(checked);
                self.counts = self.counts.map(|(done, all)| (done + count, all));
                let is_finished = self.counts.take_if(|(done, all)| done >= all).is_some();
                if is_finished {
                    let checked = std::mem::take(&mut self.checked);
                    let pile = self.pile.take().filter(|_| !checked.is_empty());
                    self.graded = pile.map(|pile| Rc::new(Graded { pile, checked, seeds: self.seeds.clone() }));
                    (self.thread, self.order) = (None, Vec::new());
                    LAST.set(self.graded.clone().map(|graded| (self.given.clone(), graded)));
                }
            }
        }
    }

    fn seeds_choice(&self, lang: Lang) -> Html {
        let field = |at: usize, role: &'static str, words: &'static str, [lowest, default_value, highest]: [u64; 3]| {
            // Yew would reset a `value` at every render, so the default is a placeholder, which `number` reads.
            html! {
                <label class="field">
                    <span>{ words }</span>
                    <input ref={&self.seed_fields[at]} type="number" min={lowest.to_string()} max={highest.to_string()}
                        placeholder={default_value.to_string()} data-role={role} />
                </label>
            }
        };
        html! {
            <fieldset class="beside__seeds">
                <legend>{ lang.pick("Programs in Python (.py files, links with code)", "Python 程序（.py 文件或带代码的链接）") }</legend>
                <div class="beside__row">
                    { field(0, "first-seed", lang.pick("First seed", "起始种子"), [0, 0, FIRST_SEED_MAX]) }
                    { field(1, "runs", lang.pick("Runs of each", "每个程序的运行次数"), [1, RUNS_DEFAULT, RUNS_MAX]) }
                </div>
            </fieldset>
        }
    }

    fn notes(&self, lang: Lang) -> Html {
        let note = |(is_loss, words): &(bool, String)| {
            html! { <p class={classes!("notice", is_loss.then_some("notice--bad"))} role={is_loss.then_some("alert")}>{ words }</p> }
        };
        let (first, rest) = self.notes.split_at(self.notes.len().min(NOTES_SHOWN));
        let (count, lines) = (rest.len(), rest.iter().map(|(_, words)| &**words));
        html! {
            <>
                { for first.iter().map(note) }
                if count > 0 {
                    <details>
                        <summary>{ say!(lang, "More notes: {count}", "另有 {count} 条提示") }</summary>
                        <textarea readonly=true rows="8" value={lines.take(FOLDED_NOTES_MAX).collect::<Vec<_>>().join("\n")}
                            aria-label={lang.pick("More notes", "更多提示")} />
                    </details>
                }
            </>
        }
    }

    fn status(&self, lang: Lang) -> Html {
        let Some((done, all)) = self.counts else {
            return Html::default();
        };
        let solved = self.checked.iter().filter(|one| one.grade.solved).count();
        let counts = [done, all, solved].map(|count| count.to_string());
        let progress = match all {
            0 => say!(lang, "Reading the files…", "正在读取文件……"),
            _ => fill(LabStrings::of(lang).grade_done, &counts.each_ref().map(|count| &**count)),
        };
        let count = self.seeds.end - self.seeds.start;
        html! {
            <>
                <p role="status" aria-busy="true">{ progress }</p>
                if let Some(runs) = self.runs {
                    <p class="quiet">{ say!(lang, "Checking a program: {runs} of {count} runs", "正在检查程序：{runs} / {count} 次运行") }</p>
                }
            </>
        }
    }
}

/// The number in a field, or its placeholder. The browser says what is wrong with one that is out of bounds.
fn number(field: &NodeRef) -> Option<u64> {
    let field = field.cast::<HtmlInputElement>()?;
    field.report_validity().then_some(())?;
    match field.value().is_empty() {
        true => field.placeholder().parse().ok(),
        false => Some(field.value_as_number() as u64),
    }
}
