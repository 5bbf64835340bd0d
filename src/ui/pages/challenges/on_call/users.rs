//! What the users got: a figure, and a bar for each stretch of time.

use crate::i18n::{Lang, say};
use crate::ui::model::on_call::Case;
use crate::ui::model::on_call::card::seconds;
use crate::ui::model::on_call::recovery::{Applied, Branch};
use crate::ui::model::on_call::shift::Shift;
use crate::ui::model::on_call::users::Users;
use yew::prelude::*;

/// One line, or one for each cause on which the remedies are tried.
pub fn users(shift: &Shift, lang: Lang) -> Html {
    let case = shift.case();
    let line = |users: &Users, applied: &[Applied], cause: Option<String>| {
        let (usual, window) = (users.usual_count(), seconds(case.window_ms()));
        let (figure, remark) = match cause {
            Some(cause) => (say!(lang, "{} of {usual} answers", "{}/{usual} 个答复", users.good_count()), cause),
            None => (
                users.figure(lang),
                say!(lang, "in the last {window}; {usual} expected", "最近 {window}；应有 {usual} 个"),
            ),
        };
        html! {
            <div data-role="users" data-alert={(!users.have_recovered()).then_some("")}>
                <p><b>{ figure }</b>{ " " }<small>{ remark }</small></p>
                { bars(case, users, applied, lang) }
            </div>
        }
    };
    let Some(recovery) = &shift.recovery else { return line(&shift.inquiry.evidence.users, &[], None) };
    let is_shown = |branch: &&Branch| !recovery.is_cured() || branch.cause == shift.night.draw.cause;
    let shown = Vec::from_iter(recovery.branches.iter().filter(is_shown));
    let cause =
        |branch: &Branch| (shown.len() > 1).then(|| say!(lang, "if {}", "如果 {}", branch.cause.statement(lang)));
    shown.iter().map(|branch| line(&branch.users, &recovery.applied, cause(branch))).collect()
}

/// A bar is full if as many answers were good as on a quiet night. A line marks each remedy.
pub fn bars(case: &Case, users: &Users, applied: &[Applied], lang: Lang) -> Html {
    let bar = |(index, (good, usual)): (usize, (&u32, &u32))| {
        let percent = (100 * good).checked_div(*usual).map_or(100, |percent| percent.min(100));
        html! { <span ~style={format!("--share:{percent}%")} data-remedy={applied.iter().any(|it| it.at_bar == index).then_some("")} /> }
    };
    let (span, counts) = (seconds(case.bar_ms), Vec::from_iter(users.good.iter().map(u32::to_string)).join(", "));
    let label = say!(lang, "Good answers in each {span}: {counts}", "每 {span} 的正常答复：{counts}");
    html! {
        <span class="night__bars" role="img" title={label.clone()} aria-label={label}>
            { for users.good.iter().zip(&users.usual).enumerate().map(bar) }
        </span>
    }
}
