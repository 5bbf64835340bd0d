//! The choices of the part that was pressed. They apply at once.

use super::board::new_mark;
use super::controller::{Controller, Msg};
use super::view::coin;
use super::{icons, words};
use crate::i18n::{Lang, say};
use crate::lessons::design::scorecard::{Choice, Choices, Level};
use crate::ui::model::design::part::{Part, chosen};
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

/// The sentence "This also removes …", for the choices that change only because they depend on the intended one.
fn side_effect_note(
    before: Choices,
    after: Choices,
    is_intended: impl Fn(Choice) -> bool,
    lang: Lang,
) -> Option<String> {
    let others =
        Vec::from_iter(after.differences(before).filter(|it| !is_intended(*it)).map(|it| words::dropped(it, lang)));
    let others = Some(others.join(lang.pick(" and ", "和"))).filter(|others| !others.is_empty())?;
    Some(say!(lang, "This also removes {others}.", "{others}也会一并去掉。"))
}

impl Controller {
    pub(super) fn settings(&self, ctx: &Context<Self>, part: Part) -> Html {
        let (lang, level, choices) = (self.prefs.lang(), self.editor.level, self.editor.choices);
        let title = match part {
            Part::Server(_) => lang.pick("Servers", "服务器").to_owned(),
            _ => words::name(part, choices, lang),
        };
        html! {
            <section class={classes!("settings", icons::tint(part))} aria-labelledby="part-title" data-role="settings">
                <header>
                    { icons::part(part) }<h2 id="part-title" tabindex="-1">{ title }</h2>
                    <button type="button" class="btn" data-role="done" onclick={ctx.link().callback(|_| Msg::ClosePart)}>
                        { lang.pick("Done", "完成") }
                    </button>
                </header>
                <p class="quiet">{ words::description(part, lang) }</p>
                { for part.settings(level).into_iter().map(|choice| self.setting(ctx, part, choice)) }
                { self.removal(ctx, part) }
            </section>
        }
    }

    fn setting(&self, ctx: &Context<Self>, part: Part, choice: Choice) -> Html {
        let (lang, level, choices) = (self.prefs.lang(), self.editor.level, self.editor.choices);
        let option = |value: u8| {
            let (changed, key) = (chosen(choices, choice, value), choice.param().key);
            // The standby's base price is on its plate, so its options show only their extra cost.
            let base_price = if choice == Choice::Standby { part.price(choices) } else { 0 };
            let price = Some(choices.with(choice, value).price(choice) - base_price).filter(|price| *price > 0);
            let remark = match changed {
                Err(need) => Some(need.words().get(lang).to_owned()),
                Ok(changed) => side_effect_note(choices, changed, |it| it == choice, lang),
            };
            html! {
                <label class="mode">
                    <input type="radio" name={key} value={choice.param().word(value.into())} checked={choices.get(choice) == value}
                        disabled={changed.is_err()} onchange={ctx.link().batch_callback(move |_| changed.ok().map(Msg::Change))} />
                    <b>{ words::value(choice, value, lang) }{ " " }</b>
                    { price.map_or_else(|| html! { <span class="mode__free">{ lang.pick("free", "免费") }</span> }, |price| coin(price, lang)) }
                    <span class="mode__words">
                        { " " }{ words::meaning(choice, value, lang) }
                        if let Some(remark) = remark { <em>{ " " }{ remark }</em> }
                    </span>
                </label>
            }
        };
        html! {
            <fieldset key={choice.param().key}>
                <legend>
                    { words::question(choice, lang) }
                    if choice.level() == level.number() && level != Level::FIRST { { new_mark(lang) } }
                </legend>
                { for part.values(level, choice).map(option) }
            </fieldset>
        }
    }

    fn removal(&self, ctx: &Context<Self>, part: Part) -> Option<Html> {
        let (lang, choices) = (self.prefs.lang(), self.editor.choices);
        let removed = part.removed(self.editor.level, choices)?;
        // The first difference is the part itself, since a choice is listed before those that depend on it.
        let intended = removed.differences(choices).next();
        Some(html! {
            <div class="settings__removal">
                <button type="button" class="btn" data-role="remove" onclick={ctx.link().callback(move |_| Msg::Change(removed))}>
                    { icon(Sign::Minus) }{ words::removal(part, lang) }
                    <span>{ lang.pick(" get back ", " 退回 ") }</span>{ coin(choices.coins() - removed.coins(), lang) }
                </button>
                { side_effect_note(choices, removed, |it| Some(it) == intended, lang).map(|words| html! { <p class="quiet">{ words }</p> }) }
            </div>
        })
    }
}
