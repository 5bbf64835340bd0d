//! "Find me a failure": searches for failures from the current moment on, and checks whether the client history up to
//! that moment is linearizable. A thread does the work; the results are kept for the lifetime of the page.

mod controller;
mod form;
mod found;
mod history;

use super::kept::PerLesson;
use crate::checks::Kind;
use crate::i18n::{Lang, fill};
use crate::session::{Breakage, Origin, Params};
use crate::strings::LabStrings;
use crate::ui::browser::chunks;
use crate::ui::browser::sheet::Sheet;
use crate::ui::widgets::icons::{Sign, icon};
use controller::{Controller, Job};
use form::form;
use std::cell::RefCell;
use std::rc::Rc;
use yew::html::Scope;
use yew::prelude::*;

const STYLE: &str = include_str!("../../../../static/search.css");

thread_local! {
    /// The search state for each lesson.
    static CONTROLLERS: PerLesson<Rc<RefCell<Controller>>> = const { PerLesson::new() };
}

/// The properties of [`Search`].
#[derive(PartialEq, Properties)]
#[allow(missing_docs)]
pub struct Props {
    pub lesson: &'static str,
    /// The reader's language.
    pub lang: Lang,
    /// Whether it searches the running variant at once, without the form.
    pub is_for_variant: bool,
    /// Gives the run that is shown, as the value of `run=`.
    pub ask: Callback<(), Option<String>>,
    /// Is given the link of a run that should be taken up as a branch.
    pub say: Callback<String>,
}

/// The panel's messages.
pub enum Msg {
    /// Something was chosen in the form.
    Choose(form::Choice),
    /// A job is to begin.
    Start(Job),
    /// Stop the running job.
    Stop,
    /// There is something new to show.
    Redraw,
}

/// The panel.
pub struct Search {
    controller: Rc<RefCell<Controller>>,
}

impl Component for Search {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let controller = CONTROLLERS.with(|controllers| controllers.of(ctx.props().lesson));
        let shown = ctx.props().ask.emit(());
        if let Some(shown) = shown.and_then(|link| Origin::of(&link).ok()) {
            controller.borrow_mut().forget_others(&shown);
        }
        controller.borrow_mut().redraw = Some(ctx.link().callback(|()| Msg::Redraw));
        if ctx.props().is_for_variant {
            ctx.link().send_message(Msg::Start(Job::Hunt));
        }
        Self { controller }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Choose(choice) => self.controller.borrow_mut().choose(choice),
            Msg::Start(job) => {
                let Props { lesson, lang, ask, is_for_variant, .. } = ctx.props();
                let mut controller = self.controller.borrow_mut();
                // The inspector's panel and a variant's share the controller.
                controller.redraw = Some(ctx.link().callback(|()| Msg::Redraw));
                if *is_for_variant {
                    controller.choose_defaults();
                }
                drop(controller);
                controller::start(&self.controller, job, lesson, ask.emit(()), *lang);
            }
            Msg::Stop => self.controller.borrow_mut().halt(),
            Msg::Redraw => {}
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { lesson, lang, ask, .. } = ctx.props();
        let (lang, controller) = (*lang, self.controller.borrow());
        let strings = LabStrings::of(lang);
        let Some(entry) = chunks::entry(lesson) else {
            return Html::default();
        };
        // Which properties there are depends on the run.
        let link = ask.emit(()).unwrap_or_default();
        let variant = variant_of(lesson, &link).map(|(_, variant)| variant);
        // A search for a broken variant may start from the parameters under which it is known to fail.
        let known = variant.filter(|_| controller.is_afresh());
        let params = match known {
            Some(known) => Params::defaults(entry.params).with_each(entry.params, known.params).ok(),
            None => params_of(lesson, &link),
        };
        let mut properties = params.map_or_else(Vec::new, |params| (entry.properties)(&params));
        // A *sometimes* property can only be observed, never violated.
        properties.retain(|property| property.kind != Kind::Sometimes);
        let outcome = html! {
            <>{ progress(&controller, lang) }{ found::result(&controller, &properties, lesson, lang, &ctx.props().say) }</>
        };
        if ctx.props().is_for_variant {
            return html! {
                <div class="search" data-role="search" data-state={controller.state()}>
                    <Sheet css={STYLE} />
                    <section>{ outcome }{ stop_or_start(&controller, lang, ctx.link()) }</section>
                </div>
            };
        }
        let has_history = (entry.keeps)();
        html! {
            <div class="search" data-role="search" data-state={controller.state()}>
                <Sheet css={STYLE} />
                <section>
                    <h2>{ strings.search_title }</h2>
                    <p class="quiet">{ strings.search_note }</p>
                    { form(&controller, &properties, entry.has_disks, variant.is_some(), lang, ctx.link()) }
                    { outcome }
                </section>
                if has_history {
                    { history::section(&controller, lang, ctx.link()) }
                }
            </div>
        }
    }
}

/// The button of a search without a form. It is gone once there is a result, since the same search finds the same.
fn stop_or_start(controller: &Controller, lang: Lang, link: &Scope<Search>) -> Option<Html> {
    let strings = LabStrings::of(lang);
    let is_working = controller.job() == Some(Job::Hunt);
    let onclick = link.callback(move |_| if is_working { Msg::Stop } else { Msg::Start(Job::Hunt) });
    let name = if is_working { strings.search_stop } else { strings.search_start };
    controller.report.is_none().then(|| html! { <p><button type="button" class="btn" {onclick}>{ name }</button></p> })
}

fn params_of(lesson: &str, link: &str) -> Option<Params> {
    let specs = chunks::entry(lesson)?.params;
    Origin::of(link).ok()?.params.checked(specs).ok()
}

/// The broken variant of a run, with its index.
fn variant_of(lesson: &str, link: &str) -> Option<(usize, &'static Breakage)> {
    let entry = chunks::entry(lesson)?;
    let name = params_of(lesson, link)?.broken_variant(entry.params)?.name;
    let mut all = (entry.breakages)().iter().enumerate();
    all.find(|(_, known)| known.variant == name)
}

/// The search's progress, or the reason why it could not start.
fn progress(controller: &Controller, lang: Lang) -> Html {
    let strings = LabStrings::of(lang);
    if let Some(trouble) = controller.trouble {
        let text = match trouble {
            controller::Trouble::NoThread => strings.search_no_thread,
            controller::Trouble::TooLong => strings.search_too_long,
            controller::Trouble::Unread => strings.search_unread,
        };
        return html! { <p class="notice notice--bad" role="alert">{ text }</p> };
    }
    match controller.progress_words(lang) {
        Some(text) => html! { <p role="status" data-role="search-progress">{ text }</p> },
        None => Html::default(),
    }
}

/// A sentence after a status icon.
fn status_line(sign: Sign, class: &'static str, text: &str) -> Html {
    html! { <p class={classes!("check-row__light", class)} role="status">{ icon(sign) }<span>{ text }</span></p> }
}

/// Formats a number with its digits in groups of three.
fn group_digits(value: u64) -> String {
    let digits = value.to_string();
    let mut grouped = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            // A narrow space, which does not break.
            grouped.push('\u{202f}');
        }
        grouped.push(digit);
    }
    grouped
}

fn fill_numbers(template: &str, values: &[u64]) -> String {
    let values: Vec<String> = values.iter().map(|value| group_digits(*value)).collect();
    let values: Vec<&str> = values.iter().map(String::as_str).collect();
    fill(template, &values)
}
