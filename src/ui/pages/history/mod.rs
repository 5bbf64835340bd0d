//! The page that checks a recorded history for linearizability. A web worker parses and searches it.

mod examples;
mod levels;
mod manual_order;
mod result;
mod worker;

pub use worker::{Post, check};

use crate::histories::{DRAWN_MAX, LinModel, Object};
use crate::i18n::{Lang, fill};
use crate::strings::{HistoryStrings, Strings};
use crate::ui::browser::focus::come_to;
use crate::ui::lab::background::{Background, Said, Task};
use examples::{EXAMPLES, FORMATS};
use manual_order::{ManualOrder, Move};
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, File, HtmlElement, HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use worker::{Finding, News};
use yew::prelude::*;

/// The largest history.
const MIB_MAX: usize = 8;
/// The largest text that the page can handle without stalling. Only up to this size is a file shown in the field, and a
/// history parsed for [`ManualOrder`].
const SHORT_KIB: usize = 64;

/// The properties of [`HistoryPage`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The reader's language.
    pub lang: Lang,
}

/// An event of the page. A `u32` is the round that the event belongs to.
pub enum Msg {
    /// The page was rendered for the first time. It checks the first example as a demonstration.
    Opened,
    Example(usize),
    Chosen(File),
    /// The name of a file, and its text if it has one.
    Read(u32, String, Option<String>),
    TextEdited,
    SettingEdited,
    Check,
    Stop,
    /// `None` when the thread failed.
    FromWorker(u32, Option<News>),
    Moved(Move),
}

#[derive(Default)]
enum Phase {
    #[default]
    Idle,
    Working {
        _thread: Background,
    },
    Stopped,
    TooLarge,
    Unreadable,
    NoThread,
    Done(Box<[Finding; 2]>),
}

/// The form and the result of its check.
#[derive(Default)]
pub struct HistoryPage {
    text: NodeRef,
    model: NodeRef,
    initial: NodeRef,
    fields: NodeRef,
    status: NodeRef,
    result: NodeRef,
    /// The name and text of a file that is too long for the field.
    file: Option<(String, String)>,
    /// Grows with each change of the input, so that late news of an earlier input is ignored.
    round: u32,
    phase: Phase,
    /// Whether the history is known to fail, even without an explanation.
    fails: bool,
    /// Whether a result has just arrived and must be brought into view.
    must_reveal_result: bool,
    /// Whether this is the check of the opening example, whose result must not take the focus.
    is_demo: bool,
    manual_order: Option<ManualOrder>,
}

impl Component for HistoryPage {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Read(round, ..) | Msg::FromWorker(round, _) if round != self.round => return false,
            // The reader has already entered something, which the example must not replace.
            Msg::Opened if self.round > 0 => return false,
            Msg::Opened => {
                // The default model stays selected, since it fits this example and most pasted histories.
                let (_, _, text) = &EXAMPLES[0];
                self.show_text(text);
                self.begin(ctx);
                (self.is_demo, self.must_reveal_result) = (true, false);
            }
            Msg::Example(index) => {
                self.show_example(index);
                self.begin(ctx);
            }
            Msg::Chosen(file) => self.load(ctx, file),
            Msg::Read(_, _, None) => self.end(Phase::Unreadable),
            Msg::Read(_, name, Some(text)) => {
                let is_short = text.len() <= SHORT_KIB << 10;
                self.show_text(if is_short { &text } else { "" });
                self.file = (!is_short).then_some((name, text));
                self.begin(ctx);
            }
            Msg::TextEdited => {
                self.file = None;
                self.reset();
            }
            Msg::SettingEdited => self.reset(),
            Msg::Check => self.begin(ctx),
            Msg::Stop => self.end(Phase::Stopped),
            Msg::FromWorker(_, None) => self.end(Phase::NoThread),
            Msg::FromWorker(_, Some(News::Alive)) => return false,
            Msg::FromWorker(_, Some(News::Fails)) => self.fails = true,
            Msg::FromWorker(_, Some(News::Done(findings))) => {
                self.manual_order = self.short_history();
                self.end(Phase::Done(findings));
            }
            Msg::Moved(step) => {
                if let Some(manual_order) = &mut self.manual_order {
                    manual_order.make(step, ctx.props().lang);
                }
            }
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first {
            ctx.link().send_message(Msg::Opened);
        }
        if core::mem::take(&mut self.must_reveal_result)
            && let Some(status) = self.status.cast::<HtmlElement>()
            && let Some(result) = self.result.cast::<Element>()
        {
            // The result is there to read even if the browser refuses the focus.
            let _ = status.focus();
            result::reveal_core(&result);
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (lang, link) = (ctx.props().lang, ctx.link());
        let strings = HistoryStrings::of(lang);
        let dropped = link.batch_callback(|event: DragEvent| {
            // Dropped text goes into the field by itself.
            let file = event.data_transfer()?.files()?.get(0)?;
            event.prevent_default();
            Some(Msg::Chosen(file))
        });
        html! {
            <div class="checker" ondragover={|event: DragEvent| event.prevent_default()} ondrop={dropped}>
                <header class="beside__row">
                    <h1>{ Strings::of(lang).history_check }</h1>
                    <button type="button" class="btn" data-role="to-form" onclick={|_| come_to(".checker textarea")}>{ strings.to_form }</button>
                </header>
                <p class="beside__row beside__choices" data-role="examples">
                    { strings.examples }
                    { for EXAMPLES.iter().enumerate().map(|(index, (name, ..))| html! {
                        <button type="button" class="btn" onclick={link.callback(move |_| Msg::Example(index))}>
                            { name.get(lang) }
                        </button>
                    }) }
                </p>
                <div>
                    <div ref={&self.status} tabindex="-1" aria-live="polite" data-role="status">{ self.status(lang) }</div>
                    <div ref={&self.result}>{ self.result(ctx) }</div>
                </div>
                <div class="checker__input">
                    <p>{ strings.intro }{ " " }<strong>{ strings.private }</strong></p>
                    { self.form(ctx) }
                </div>
            </div>
        }
    }
}

impl HistoryPage {
    /// Ends the check and removes its result.
    fn reset(&mut self) {
        self.round += 1;
        self.is_demo = false;
        (self.phase, self.fails, self.manual_order) = (Phase::Idle, false, None);
    }

    fn end(&mut self, phase: Phase) {
        (self.phase, self.must_reveal_result) = (phase, !self.is_demo);
    }

    fn show_text(&self, text: &str) {
        if let Some(field) = self.text.cast::<HtmlTextAreaElement>() {
            field.set_value(text);
        }
    }

    fn show_example(&mut self, index: usize) {
        let (_, model, text) = &EXAMPLES[index];
        self.file = None;
        self.show_text(text);
        if let Some(field) = self.model.cast::<HtmlSelectElement>() {
            field.set_value(model.name());
        }
        for field in [&self.initial, &self.fields].into_iter().filter_map(NodeRef::cast::<HtmlInputElement>) {
            field.set_value("");
        }
    }

    /// The text, the options as [`worker::read`] takes them, and the initial value.
    fn input(&self) -> [String; 3] {
        let text = match &self.file {
            Some((_, text)) => Some(text.clone()),
            None => self.text.cast().as_ref().map(HtmlTextAreaElement::value),
        };
        let model = self.model.cast().as_ref().map(HtmlSelectElement::value);
        let initial = self.initial.cast().as_ref().map(HtmlInputElement::value);
        let fields = self.fields.cast().as_ref().map(HtmlInputElement::value);
        let options = model.zip(fields).map(|(model, fields)| format!("{model}\n{fields}"));
        [text, options, initial].map(Option::unwrap_or_default)
    }

    fn load(&mut self, ctx: &Context<Self>, file: File) {
        self.reset();
        if file.size() > (MIB_MAX << 20) as f64 {
            return self.end(Phase::TooLarge);
        }
        let (link, round) = (ctx.link().clone(), self.round);
        spawn_local(async move {
            let text = super::text_file::text_without_guess(&file).await;
            link.send_message(Msg::Read(round, file.name(), text));
        });
    }

    fn begin(&mut self, ctx: &Context<Self>) {
        self.reset();
        let [text, options, initial] = self.input();
        if text.len() + initial.len() > MIB_MAX << 20 {
            return self.end(Phase::TooLarge);
        }
        let (link, failed, round) = (ctx.link().clone(), ctx.link().clone(), self.round);
        let thread = Background::start(
            &Task::History(text, options, initial),
            move |message| {
                if let Said::History(bytes) = message {
                    link.send_message(Msg::FromWorker(round, postcard::from_bytes(&bytes).ok()));
                }
            },
            move || failed.send_message(Msg::FromWorker(round, None)),
        );
        match thread {
            Some(thread) => self.phase = Phase::Working { _thread: thread },
            None => self.end(Phase::NoThread),
        }
    }

    /// The history for ordering by hand, if it is short enough.
    fn short_history(&self) -> Option<ManualOrder> {
        let [text, options, initial] = self.input();
        if text.len() + initial.len() > SHORT_KIB << 10 {
            return None;
        }
        let history = worker::read(&text, &options, &initial, &mut drop).ok().filter(|it| !it.is_untimed)?;
        (history.operations() <= DRAWN_MAX).then(|| ManualOrder::new(history))
    }

    fn form(&self, ctx: &Context<Self>) -> Html {
        let (lang, link) = (ctx.props().lang, ctx.link());
        let strings = HistoryStrings::of(lang);
        let submitted = link.callback(|event: SubmitEvent| {
            event.prevent_default();
            Msg::Check
        });
        let chosen = link.batch_callback(|event: Event| {
            let input = event.target_dyn_into::<HtmlInputElement>()?;
            let file = input.files()?.get(0);
            // The same file can then be chosen again.
            input.set_value("");
            file.map(Msg::Chosen)
        });
        let placeholder = match &self.file {
            Some((name, _)) => fill(strings.loaded, &[name]),
            None => FORMATS[0].to_owned(),
        };
        let setting = |field: &NodeRef, [name, help, example]: [&'static str; 3]| {
            html! {
                <label class="field">
                    <span>{ name }</span>
                    <input ref={field} type="text" spellcheck="false" autocapitalize="off"
                        oninput={link.callback(|_| Msg::SettingEdited)} />
                    <span class="field__help">{ help }{ " " }<code translate="no">{ example }</code></span>
                </label>
            }
        };
        let is_working = matches!(self.phase, Phase::Working { .. });
        html! {
            <form onsubmit={submitted}>
                <label class="field">
                    <span>{ strings.text }</span>
                    <textarea ref={&self.text} rows="8" spellcheck="false" autocapitalize="off" {placeholder}
                        oninput={link.callback(|_| Msg::TextEdited)} />
                </label>
                <details>
                    <summary>{ strings.formats }</summary>
                    <p>{ strings.formats_help }</p>
                    { for FORMATS.map(|event| html! { <p><code translate="no">{ event }</code></p> }) }
                </details>
                <label class="field">
                    <span>{ strings.model }</span>
                    <select ref={&self.model} onchange={link.callback(|_| Msg::SettingEdited)}>
                        { for Object::ALL.map(|model| html! {
                            <option value={model.name()} selected={model == Object::Of(LinModel::CasRegister)}>
                                { format!("{} · {}", model.name(), model.about().get(lang)) }
                            </option>
                        }) }
                    </select>
                </label>
                { setting(&self.initial, [strings.initial, strings.initial_help, "{0 10, 1 20}"]) }
                { setting(&self.fields, [strings.fields, strings.fields_help, "output=val, ignore=node"]) }
                <div class="beside__row">
                    <button type="submit" class="btn btn--primary">{ strings.check }</button>
                    <button type="button" class="btn" disabled={!is_working} onclick={link.callback(|_| Msg::Stop)}>
                        { strings.stop }
                    </button>
                    <label class="btn beside__file">
                        <input type="file" class="unseen" onchange={chosen} />
                        { strings.choose }
                    </label>
                </div>
            </form>
        }
    }

    fn finding(&self, lang: Lang) -> Option<&Finding> {
        match &self.phase {
            Phase::Done(both) => Some(lang.pick(&both[0], &both[1])),
            _ => None,
        }
    }

    fn status(&self, lang: Lang) -> Html {
        let (strings, finding) = (HistoryStrings::of(lang), self.finding(lang));
        let verdict = finding.and_then(|it| it.verdict.as_deref());
        let words = match self.phase {
            Phase::Working { .. } if self.fails => strings.explaining,
            Phase::Working { .. } => strings.working,
            Phase::Stopped => strings.stopped,
            _ => finding.map_or("", |it| &it.summary),
        };
        let problems = match self.phase {
            Phase::TooLarge => vec![fill(strings.too_large, &[&MIB_MAX.to_string()])],
            Phase::Unreadable => vec![strings.unreadable.to_owned()],
            Phase::NoThread => vec![strings.no_thread.to_owned()],
            _ => finding.map_or_else(Vec::new, |it| it.problems.clone()),
        };
        html! {
            <>
                if let Some(verdict) = verdict.or(self.fails.then_some(strings.fails)) {
                    <h2 data-role="verdict">{ verdict }</h2>
                }
                if let Some(finding) = finding.filter(|it| !it.level.is_empty()) {
                    <p data-role="level"><strong>{ &finding.level }</strong></p>
                }
                if !words.is_empty() {
                    <p class="quiet">{ words }</p>
                }
                { for problems.iter().map(|words| result::problem(words)) }
            </>
        }
    }

    fn result(&self, ctx: &Context<Self>) -> Html {
        let lang = ctx.props().lang;
        let Some(finding) = self.finding(lang).filter(|it| it.verdict.is_some()) else {
            return Html::default();
        };
        let [operations, kib] = [DRAWN_MAX, SHORT_KIB].map(|most| most.to_string());
        html! {
            <>
                { result::explanation(finding, lang) }
                if let Some(manual_order) = &self.manual_order {
                    { manual_order.view(&ctx.link().callback(Msg::Moved), lang) }
                } else if finding.summary != HistoryStrings::of(lang).untimed {
                    <p class="quiet">{ fill(HistoryStrings::of(lang).hand_too_long, &[&operations, &kib]) }</p>
                }
            </>
        }
    }
}
