//! The frame of a case's page: the bar, the text, the map or the replay, the users, and the buttons.

use super::super::bar::bar;
use super::super::view::{NOT_STORED, button};
use super::controller::{Command, Controller, Msg};
use super::map::map;
use super::replay::ReplayStage;
use super::users::users;
use crate::i18n::{Lang, say};
use crate::sim::digest_hex;
use crate::ui::model::challenge::in_lang;
use crate::ui::model::challenge::program::Program;
use crate::ui::model::on_call::address::{self, Damage};
use crate::ui::model::on_call::listing::LISTED;
use crate::ui::model::on_call::shift::Shift;
use crate::ui::widgets::icons::{Sign, icon};
use crate::ui::widgets::live_region::Live;
use yew::prelude::*;

/// What stands beside the map.
pub struct Screen {
    pub name: &'static str,
    pub text: Html,
    pub buttons: Html,
    /// What a screen reader says when it appears.
    pub spoken: String,
}

/// A button that sends a command, or is disabled without one.
pub fn command_button(
    role: &'static str,
    class: &'static str,
    face: Html,
    command: Option<Command>,
    ctx: &Context<Controller>,
) -> Html {
    button(role, class, face, command.map(|command| ctx.link().callback(move |_| Msg::Command(command.clone()))))
}

impl Controller {
    pub fn page(&self, ctx: &Context<Self>) -> Html {
        let (case, prefs) = (ctx.props().case, &ctx.props().prefs);
        let (lang, number, count) = (prefs.lang(), case.listed.number(), LISTED.len());
        let position = say!(lang, "On call, {number} of {count}", "值班，{number}/{count}");
        let items = html! {
            <>
                <a class="btn btn--quiet" href={address::hash(case, self.night, &[])}>{ icon(Sign::Restart) }<span>{ lang.pick("Start again", "重新开始") }</span></a>
                <a class="btn btn--quiet" href={self.another_night(ctx)}>{ icon(Sign::Seed) }<span>{ lang.pick("Another night", "换一晚") }</span></a>
            </>
        };
        html! {
            <>
                { bar(prefs, in_lang(case.listed.title, lang), position, items) }
                if let Some(shift) = &self.shift { { self.main(shift, ctx) } } else {
                    <main class="page"><p class="quiet" role="status">{ prefs.strings().lesson_coming }</p></main>
                }
            </>
        }
    }

    pub fn another_night(&self, ctx: &Context<Self>) -> String {
        address::hash(ctx.props().case, self.night.checked_add(1).unwrap_or(1), &[])
    }

    fn main(&self, shift: &Shift, ctx: &Context<Self>) -> Html {
        let (case, lang, score) = (shift.case(), ctx.props().prefs.lang(), shift.score());
        let Screen { name, text, buttons, spoken } = match (&shift.recovery, &score) {
            (Some(recovery), Some(score)) => self.ending(shift, recovery, score, ctx),
            (Some(recovery), None) => self.remedies(shift, recovery, ctx),
            (None, _) => self.inquiry(shift, ctx),
        };
        let (rows, replay_px) = (case.picture.grid.len(), case.picture.height_px(&Program::none(&case.picture)));
        let digest = score.is_some().then(|| digest_hex(shift.night.run.session.digest()));
        html! {
            <main class={classes!("challenge", "night", score.is_some().then_some("challenge--over"))} ~style={format!("--rows:{rows};--stage:{replay_px}px")}
                data-screen={name} data-replay={self.replay.is_some().then_some("")} data-busy={shift.is_busy().to_string()} data-digest={digest}>
                <div class="challenge__text" key={format!("text-{name}")} tabindex="0" role="group" aria-labelledby="night-heading">{ self.warning(lang) }{ text }</div>
                <div class="night__stage" key="stage">
                    if let Some(replay) = self.replay.clone() { <ReplayStage {replay} {lang} /> } else { { map(shift, ctx) } }
                </div>
                <div class="night__users" key="users">{ users(shift, lang) }</div>
                <div class="challenge__buttons" key={name}>{ buttons }</div>
                <Live key="live" text={spoken} />
            </main>
        }
    }

    fn warning(&self, lang: Lang) -> Option<Html> {
        let words = match self.damage {
            _ if self.is_unstored => NOT_STORED,
            Some(Damage::Night) => (
                "The night in this address is not a whole number from 1 to 4,294,967,295, so another one was drawn.",
                "地址里的 night 不是 1 到 4294967295 之间的整数，所以另抽了一晚。",
            ),
            Some(Damage::Presses) => (
                "The end of this address is damaged or cut off. The night goes on from the last press that could be read.",
                "地址的末尾已损坏或被截断。这一晚从最后一个能读出的操作继续。",
            ),
            None => return None,
        };
        Some(html! { <div class="notice notice--bad" role="alert"><p>{ in_lang(words, lang) }</p></div> })
    }
}
