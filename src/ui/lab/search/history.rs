//! Whether the client history is linearizable, with the evidence.

use super::controller::{Controller, Job};
use super::{Msg, Search, fill_numbers, status_line};
use crate::i18n::{Lang, fill};
use crate::session::{LinearCall, LinearFailure, LinearVerdict, Linearity, Unjudged};
use crate::strings::LabStrings;
use crate::ui::widgets::icons::Sign;
use yew::html::Scope;
use yew::prelude::*;

/// The section about the history.
pub fn section(controller: &Controller, lang: Lang, link: &Scope<Search>) -> Html {
    let strings = LabStrings::of(lang);
    let is_working = controller.job() == Some(Job::History);
    let press = link.callback(move |_: MouseEvent| if is_working { Msg::Stop } else { Msg::Start(Job::History) });
    let name = if is_working { strings.search_stop } else { strings.linear_check };
    html! {
        <section class="search__history">
            <h2>{ strings.linear_title }</h2>
            <p class="quiet">{ strings.linear_note }</p>
            <p><button type="button" class="btn" disabled={controller.job() == Some(Job::Hunt)} onclick={press}
                data-role="linear-go">{ name }</button></p>
            if is_working {
                <p role="status">{ strings.linear_works }</p>
            }
            if let Some(linear) = &controller.linear {
                { verdict(linear.as_ref(), lang) }
            }
        </section>
    }
}

fn verdict(linear: Result<&Linearity, &Unjudged>, lang: Lang) -> Html {
    let strings = LabStrings::of(lang);
    let linear = match linear {
        Ok(linear) => linear,
        Err(why) => {
            let content = match why {
                Unjudged::NoModel => strings.linear_no_model,
                Unjudged::NoCalls => strings.linear_none,
                Unjudged::Unread => strings.search_unread,
            };
            return html! { <p role="status" data-role="linear" data-verdict="none">{ content }</p> };
        }
    };
    let (name, content) = match &linear.verdict {
        LinearVerdict::Yes(order) => ("yes", linearizable(order, lang)),
        LinearVerdict::No(failure) => ("no", not_linearizable(failure, lang)),
        LinearVerdict::GaveUp => {
            let content = fill_numbers(strings.linear_gave_up, &[linear.explored]);
            ("gave-up", status_line(Sign::Pending, "", &content))
        }
    };
    let until = linear.until.to_string();
    let counts = [linear.operations, linear.unknown].map(|count| count.to_string());
    let explored = linear.explored.to_string();
    let summary = fill(strings.linear_sum, &[&until, &counts[0], &counts[1], &explored]);
    html! {
        <div data-role="linear" data-verdict={name}>
            { content }
            <p class="quiet">{ summary }</p>
        </div>
    }
}

fn linearizable(order: &[LinearCall], lang: Lang) -> Html {
    let strings = LabStrings::of(lang);
    html! {
        <>
            { status_line(Sign::Holds, "check-row--good", strings.linear_yes) }
            <details>
                <summary>{ strings.linear_order }</summary>
                { calls(order, lang) }
            </details>
        </>
    }
}

fn not_linearizable(failure: &LinearFailure, lang: Lang) -> Html {
    let strings = LabStrings::of(lang);
    let stuck = &failure.stuck;
    let reply = stuck.reply.as_deref().unwrap_or(strings.linear_unknown);
    let at = stuck.returned.map_or_else(String::new, |at| at.to_string());
    let prefix = fill(strings.linear_prefix, &[&stuck.client, &stuck.request, reply, &at]);
    let core = match failure.core.len() {
        1 => strings.linear_core_one,
        _ => strings.linear_core,
    };
    html! {
        <>
            { status_line(Sign::Violated, "check-row--bad", strings.linear_no) }
            <p>{ prefix }</p>
            if !failure.is_longest {
                <p class="quiet">{ strings.linear_not_longest }</p>
            }
            <p>{ core }</p>
            { calls(&failure.core, lang) }
            if !failure.is_smallest {
                <p class="quiet">{ strings.linear_not_smallest }</p>
            }
            <details>
                <summary>{ strings.linear_before }</summary>
                { calls(&failure.before, lang) }
            </details>
        </>
    }
}

/// Operations, in order.
fn calls(calls: &[LinearCall], lang: Lang) -> Html {
    let strings = LabStrings::of(lang);
    let call = |call: &LinearCall| {
        let span = match call.returned {
            Some(at) => format!("{} – {at}", call.called),
            None => format!("{} –", call.called),
        };
        let reply = call.reply.as_deref().unwrap_or(strings.linear_unknown);
        html! {
            <li>
                <strong>{ &call.client }</strong>{ strings.colon }{ &call.request }{ " → " }{ reply }
                <small class="quiet">{ " " }{ span }</small>
            </li>
        }
    };
    html! { <ol class="search__calls">{ for calls.iter().map(call) }</ol> }
}
