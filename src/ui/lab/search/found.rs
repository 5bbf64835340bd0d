//! Draws the result of a failure search: the violation that it found, or how much it tried.
//!
//! A violated *eventually* property is called *overdue*. A link to such a run has to name that property.

use super::controller::{Controller, Job};
use super::{fill_numbers, status_line};
use crate::checks::Kind;
use crate::i18n::{Lang, fill};
use crate::session::{HuntEnd, HuntFind, HuntReport, HuntStop, Origin, PropertyView};
use crate::sim::Micros;
use crate::strings::LabStrings;
use crate::ui::browser::classroom_url;
use crate::ui::lab::background::{End, Explored, Way};
use crate::ui::model::route::{FOUND, LessonRoute};
use crate::ui::site::hand_in::run_address;
use crate::ui::widgets::copy_button::CopyButton;
use crate::ui::widgets::icons::Sign;
use yew::prelude::*;

/// The result, when there is one.
pub fn result(
    controller: &Controller,
    properties: &[PropertyView],
    lesson: &'static str,
    lang: Lang,
    open_as_branch: &Callback<String>,
) -> Html {
    if controller.job() == Some(Job::Hunt) {
        return Html::default();
    }
    let view = View {
        properties,
        lesson,
        lang,
        strings: LabStrings::of(lang),
        open_as_branch,
        is_afresh: controller.was_afresh,
    };
    match (&controller.report, &controller.explored) {
        (Some(report), _) => view.report(report, controller.origin.as_ref()),
        (None, Some(explored)) => view.explored(explored),
        (None, None) => Html::default(),
    }
}

struct View<'a> {
    properties: &'a [PropertyView],
    lesson: &'static str,
    lang: Lang,
    strings: &'static LabStrings,
    open_as_branch: &'a Callback<String>,
    /// Whether what was found is a run of its own, and no branch of the one shown.
    is_afresh: bool,
}

impl View<'_> {
    /// The name of a property, as the page knows it.
    fn name<'b>(&'b self, id: &'b str) -> &'b str {
        let property = self.properties.iter().find(|property| property.id == id);
        property.map_or(id, |property| property.name.get(self.lang))
    }

    fn report(&self, report: &HuntReport, origin: Option<&Origin>) -> Html {
        let strings = self.strings;
        match &report.end {
            HuntEnd::BrokenAlready => status_line(Sign::Pending, "", strings.search_broken),
            HuntEnd::Found(find) => self.found(report, find, origin),
            HuntEnd::Nothing => self.nothing(report),
        }
    }

    /// How much was tried without finding anything, and why no more.
    fn nothing(&self, report: &HuntReport) -> Html {
        let strings = self.strings;
        let tried = [report.runs.into(), report.steps, report.states];
        let why = match report.stopped {
            HuntStop::Runs => "",
            HuntStop::Complete => strings.end_complete,
            HuntStop::States => strings.end_states,
            HuntStop::Memory => strings.end_memory,
            HuntStop::Time => strings.end_time,
        };
        let nothing =
            if report.broken_in_fact.is_some() { strings.search_nothing_claimed } else { strings.search_nothing };
        let names: Vec<&str> = report.passed_over.iter().map(|id| self.name(id)).collect();
        html! {
            <div data-role="search-result" data-found="false">
                { status_line(Sign::Pending, "", &fill_numbers(nothing, &tried)) }
                <p>{ why }</p>
                if !names.is_empty() {
                    <p data-role="passed-over">
                        { fill(strings.search_passed_over, &[&names.join(strings.comma)]) }
                    </p>
                }
                if let Some(find) = &report.broken_in_fact {
                    <div data-role="broken-in-fact">
                        <p>{ fill(strings.search_in_fact, &[self.name(&find.property)]) }</p>
                        <p>{ find.why.get(self.lang) }</p>
                        { self.run_buttons(find.link.as_ref(), None) }
                    </div>
                }
                <p class="quiet">{ strings.search_no_proof }</p>
            </div>
        }
    }

    fn found(&self, report: &HuntReport, find: &HuntFind, origin: Option<&Origin>) -> Html {
        let strings = self.strings;
        let property = self.properties.iter().find(|property| property.id == find.property);
        let is_overdue = property.is_some_and(|property| property.kind == Kind::Eventually);
        let overdue = is_overdue.then_some(&find.property);
        let title = if is_overdue { strings.search_overdue } else { strings.search_found };
        let title = fill(title, &[self.name(&find.property)]);
        let after = find.after.to_string();
        let (acts, acts_found) = (find.acts.to_string(), find.acts_found.to_string());
        let origin = origin.filter(|_| !self.is_afresh);
        let from = origin.map_or(Micros::ZERO, |origin| origin.now).to_string();
        let shrinking_note = if is_overdue {
            fill(strings.search_small_overdue, &[&acts, &acts_found, &from])
        } else {
            fill(strings.search_small, &[&acts, &acts_found, &after, &from])
        };
        let tried = match report.states {
            0 => fill_numbers(strings.search_tried, &[report.runs.into()]),
            states => fill_numbers(strings.search_tried_every, &[states]),
        };
        html! {
            <div class="search__found" data-role="search-result" data-found="true"
                data-property={find.property.clone()}>
                { status_line(Sign::Violated, "check-row--bad", &title) }
                <p>{ find.why.get(self.lang) }</p>
                <p class="quiet">
                    { shrinking_note }<br />{ tried }
                </p>
                if is_overdue {
                    <p class="quiet">{ strings.search_overdue_note }</p>
                }
                { self.run_buttons(find.link.as_ref(), overdue) }
                if let Some((acts, servers, link)) = &find.smallest {
                    <p>
                        <a class="btn" data-role="search-smallest" href={self.hash(link, overdue)}>
                            { fill_numbers(strings.search_smallest, &[(*acts).into(), (*servers).into()]) }
                        </a>
                    </p>
                }
            </div>
        }
    }

    fn hash(&self, link: &str, overdue: Option<&String>) -> String {
        let route =
            LessonRoute { run: Some(link.to_owned()), overdue: overdue.cloned(), ..LessonRoute::start(self.lesson) };
        route.hash_with(&format!("{FOUND}=1"))
    }

    /// The buttons that open a found run and copy its link.
    fn run_buttons(&self, link: Option<&String>, overdue: Option<&String>) -> Html {
        let strings = self.strings;
        let Some(link) = link else {
            return html! { <p class="quiet">{ strings.search_no_link }</p> };
        };
        let play = {
            let address = self.hash(link, overdue);
            self.open_as_branch.reform(move |_: MouseEvent| address.clone())
        };
        html! {
            <p class="search__ways">
                if self.is_afresh {
                    <a class="btn btn--primary" data-role="search-run" href={self.hash(link, overdue)}>
                        { strings.search_open_run }
                    </a>
                } else {
                    <button type="button" class="btn btn--primary" onclick={play}
                        data-role="search-play">{ strings.search_play }</button>
                }
                <CopyButton label={strings.search_copy} text={classroom_url::for_others(&run_address(self.lesson, link))}
                    lang={self.lang} />
            </p>
        }
    }

    fn explored(&self, explored: &Explored) -> Html {
        let strings = self.strings;
        let end = match explored.end {
            End::Complete => strings.end_complete,
            End::Violated => strings.end_violated,
            End::States => strings.end_states,
            End::Memory => strings.end_memory,
            End::Time => strings.end_time,
        };
        html! {
            <div data-role="search-result" data-found={explored.end.eq(&End::Violated).to_string()}>
                <p role="status">
                    { fill_numbers(strings.search_states, &[explored.states, explored.depth.into()]) }
                    { end }
                </p>
                <ul class="checks">
                    { for explored.properties.iter().map(|result| self.property(result, &explored.unclaimed)) }
                </ul>
            </div>
        }
    }

    /// One property's result in an exhaustive search. `path` leads to a violation of an *always* property, or to an
    /// example of any other. `unclaimed` lists the properties whose assumptions did not hold in some state.
    fn property(&self, (id, is_always, path): &(String, bool, Option<Way>), unclaimed: &[String]) -> Html {
        let strings = self.strings;
        let (sign, class, text) = match (path, is_always) {
            (Some(path), true) => {
                (Sign::Violated, "check-row--bad", fill_numbers(strings.way_broken, &[path.actions.into()]))
            }
            (Some(path), false) => {
                (Sign::Seen, "check-row--good", fill_numbers(strings.way_seen, &[path.actions.into()]))
            }
            (None, true) if unclaimed.contains(id) => (Sign::Minus, "", strings.way_unclaimed.to_owned()),
            (None, true) => (Sign::Pending, "", strings.way_holds.to_owned()),
            (None, false) => (Sign::Pending, "", strings.way_unseen.to_owned()),
        };
        let title = match path.is_some() && *is_always {
            true => fill(strings.search_found, &[self.name(id)]),
            false => self.name(id).to_owned(),
        };
        html! {
            <li key={id.clone()} data-id={id.clone()}>
                <h3>{ title }</h3>
                { status_line(sign, class, &text) }
                if let Some(path) = path {
                    <p>{ path.why.get(self.lang) }</p>
                    { self.run_buttons(path.link.as_ref(), None) }
                }
            </li>
        }
    }
}
