//! Notices, the banner of a shared run, and the warning that a run's protocol is old, changed or broken on purpose.

use super::View;
use crate::i18n::fill;
use crate::ui::model::command::Command;
use crate::ui::model::modes::PLAY_TAB;
use crate::ui::model::player::outbox::NoticeKind;
use crate::ui::widgets::icons::{Sign, icon};
use crate::ui::widgets::notices::{self as widget, Notice, Tone};
use yew::prelude::*;

pub fn notices(view: &View) -> Html {
    let return_button = || (view.strings.actions().run_return.into(), view.send(Command::ReturnToPreviousRun));
    let notices = view.player.outbox().notices().iter().map(|notice| Notice {
        id: notice.id,
        tone: match notice.kind {
            NoticeKind::Info | NoticeKind::ReturnOffer => Tone::Info,
            NoticeKind::Success => Tone::Good,
            NoticeKind::Error => Tone::Bad,
        },
        text: notice.text.clone().into(),
        offer: (notice.kind == NoticeKind::ReturnOffer).then(return_button),
    });
    widget::notices(view.strings, &Vec::from_iter(notices), &view.on.command.reform(Command::DismissNotice))
}

pub fn about_run(view: &View) -> Html {
    html! {
        <>
            if view.player.origin().has_banner() { { shared_run_banner(view) } }
            { old_rules_banner(view) }
            { on_purpose(view) }
            if let Some(note) = view.player.note() {
                <p class="said"><q>{ note }</q>{ " " }<small>{ view.strings.actions().said_by }</small></p>
            }
        </>
    }
}

fn shared_run_banner(view: &View) -> Html {
    let strings = view.strings.actions();
    let text = match view.player.origin() {
        _ if view.snapshot.status.at_limit => strings.link_cut,
        origin if origin.is_found() => strings.link_found,
        origin if origin.shared_moment().is_none() => strings.link_stored,
        origin if origin.note().is_none() => strings.link_shared,
        _ => strings.link_said,
    };
    let close = view.on.command.reform(|_| Command::CloseBanner);
    html! {
        <div class="banner" role="status">
            <p>{ text }</p>
            <button type="button" class="btn btn--primary" onclick={view.send(Command::ReplaySharedRun)}>{ strings.link_play }</button>
            <button type="button" class="btn btn--quiet" onclick={close}>{ view.strings.dismiss }</button>
        </div>
    }
}

/// Says what was wrong in the rules of an old link's run, and offers the corrected ones.
fn old_rules_banner(view: &View) -> Html {
    let run = view.player.run().borrow();
    let warnings = run.old_rules_warnings(view.lang);
    if warnings.is_empty() {
        return Html::default();
    }
    let correct = Command::RestartWith { params: run.params().corrected(run.param_specs()), seed: run.seed() };
    html! {
        <div class="banner banner--old" role="status" data-role="old-rules">
            <p>{ warnings.join(view.lang.pick(" ", "")) }</p>
            <button type="button" class="btn" onclick={view.send(correct)}>{ view.strings.actions().use_corrected }</button>
        </div>
    }
}

/// Whether the run has a built rule: a protocol rule that the learner or a playground assembled from a list of lines.
fn has_built_rule(view: &View) -> bool {
    let run = view.player.run().borrow();
    run.params().built(run.param_specs()).is_some()
}

/// The name of the run's deliberately broken protocol variant, if any.
/// `None` during *Replay without …*, whose card already names the missing safeguard.
pub fn broken_variant<'a>(view: &View<'a>) -> Option<&'a str> {
    let run = view.player.run().borrow();
    match view.explanation.playground() {
        _ if view.player.replay_without().is_some() => None,
        Some(playground) if has_built_rule(view) => Some(&playground.sides[playground.side]),
        _ => Some(run.params().broken_variant(run.param_specs())?.label.get(view.lang)),
    }
}

/// One line for a page without the column: the run is broken on purpose, has a built rule, or else follows old rules.
pub fn changed_protocol(view: &View) -> Html {
    let run = view.player.run().borrow();
    if broken_variant(view).is_some() || has_built_rule(view) || run.old_rules_warnings(view.lang).is_empty() {
        return on_purpose(view);
    }
    html! { <p class="on-purpose" data-role="old-rules">{ icon(Sign::Warning) }{ view.strings.actions().has_old_rules }</p> }
}

/// Warns of a broken variant or a built rule, unless a visible playground panel already shows that information.
fn on_purpose(view: &View) -> Html {
    let modes = view.player.modes();
    let (role, sign, text) = match broken_variant(view) {
        _ if modes.playground().is_some() && modes.tab() == PLAY_TAB && !view.player.panels().has_inspector() => {
            return Html::default();
        }
        Some(variant) => ("on-purpose", Sign::Violated, fill(view.strings.actions().variant_is_broken, &[variant])),
        None if has_built_rule(view) => ("built", Sign::Warning, view.strings.actions().rule_is_built.to_owned()),
        None => return Html::default(),
    };
    html! { <p class="on-purpose" data-role={role}>{ icon(sign) }{ text }</p> }
}
