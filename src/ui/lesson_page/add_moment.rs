//! The dialog *Add to my story*. Part of the chunk `story`.

use super::{LessonPage, Words};
use crate::i18n::fill;
use crate::session::LinkError;
use crate::strings::values::link_error;
use crate::strings::{PlayStrings, StoryStrings};
use crate::ui::browser::chunks::Slot;
use crate::ui::browser::focus::focus_on;
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::my_story::{LINES_MAX, Moment};
use crate::ui::model::route::MY_STORY;
use crate::ui::site::moment_form::MomentForm;
use crate::ui::site::my_story;
use crate::ui::widgets::dialog::Dialog;
use kit::board::plain_text;
use kit::session::Playable;
use yew::prelude::*;

pub(in crate::ui) type DrawAdding = fn(&LessonPage) -> Html;

/// Filled by the chunk `story`.
pub(in crate::ui) static ADDING_SLOT: Slot<DrawAdding> = Slot::new();

pub(in crate::ui) fn adding(page: &LessonPage) -> Html {
    let content = match page.moment() {
        Ok(moment) => html! { <AddMoment {moment} /> },
        Err(error) => html! { <p class="notice notice--bad">{ link_error(page.prefs.strings(), &error) }</p> },
    };
    html! { <Dialog key="add" title={PlayStrings::of(page.lang()).add_to_story} on_close={&page.links.close}>{ content }</Dialog> }
}

/// A sentence of a card, as it is read. Markdown escapes only these four characters.
fn sentence(html: &str) -> String {
    let escapes = [("\n", " "), ("&quot;", "\""), ("&lt;", "<"), ("&gt;", ">"), ("&amp;", "&")];
    escapes.iter().fold(plain_text(html).trim().to_owned(), |text, (escape, letter)| text.replace(escape, letter))
}

impl LessonPage {
    /// The present moment, with the words that the page has for it as a start.
    fn moment(&self) -> Result<Moment, LinkError> {
        // A copy has no future, which would only lengthen the link.
        let run = self.run.as_ref().and_then(|run| run.borrow().fork()).ok_or(LinkError::Refused)?.link()?;
        let card = match (self.card_here(), self.reading.words) {
            (Some(card), Words::Here(prose)) => prose.get(&format!("story.{}", self.data.story[card].id)),
            _ => None,
        };
        let (title, lines): (&str, Vec<String>) = match (card, &self.free.report) {
            (Some((title, html)), _) => (title, html.split("<li>").skip(1).map(sentence).collect()),
            (None, Some(report)) => {
                let now = self.data.status.as_ref().map(|status| status.now);
                let past = report.consequences.iter().filter(|it| Some(it.at) <= now);
                ("", past.take(LINES_MAX).map(|it| it.sentence.clone()).collect())
            }
            (None, None) => ("", Vec::new()),
        };
        Ok(Moment {
            title: title.to_owned(),
            text: lines.join("\n"),
            has_numbers: card.is_some(),
            run,
            ..Moment::default()
        })
    }
}

#[derive(PartialEq, Properties)]
struct Props {
    moment: Moment,
}

#[component]
fn AddMoment(props: &Props) -> Html {
    let (lang, added) = (use_prefs().lang(), use_state(|| None::<(usize, bool)>));
    let (strings, set) = (StoryStrings::of(lang), added.setter());
    use_effect_with(added.is_some(), |_| focus_on("[data-role=added] button"));
    let on_save = move |moment| {
        let mut story = my_story::kept(lang)?;
        story.add(moment, lang).map(|()| set.set(Some((story.moments.len(), my_story::keep(&story)))))
    };
    let Some((number, is_kept)) = *added else {
        return html! { <MomentForm moment={props.moment.clone()} is_kept=false on_save={Callback::from(on_save)} /> };
    };
    html! {
        <>
            <p id="added">{ fill(strings.added, &[&number.to_string()]) }</p>
            if !is_kept { <p class="notice notice--bad" role="alert">{ strings.not_kept }</p> }
            <p class="fields__end" data-role="added">
                <button type="button" class="btn btn--primary" data-close="true" aria-describedby="added">{ strings.stay }</button>
                <a class="btn" href="#/?lessons">{ strings.to_lessons }</a>
                <a class="btn" href={MY_STORY}>{ strings.open }</a>
            </p>
        </>
    }
}
