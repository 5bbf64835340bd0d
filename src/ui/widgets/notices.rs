//! Notices, which report a failure or a completed action and what the reader can do about it.

use super::icons::{Sign, icon};
use crate::strings::Strings;
use yew::prelude::*;

/// How a notice is meant.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Default)]
pub enum Tone {
    /// Good to know.
    #[default]
    Info,
    /// Well done.
    Good,
    /// Something is wrong.
    Bad,
}

/// One notice.
#[derive(Clone, PartialEq, Debug)]
pub struct Notice {
    /// Its number, to dismiss it by.
    pub id: u32,
    /// How it is meant.
    pub tone: Tone,
    /// The notice's text.
    pub text: AttrValue,
    /// The action that it offers, with a label.
    pub offer: Option<(AttrValue, Callback<MouseEvent>)>,
}

/// All notices, newest last, each with a dismiss button. A notice never times out unless the page keeps its
/// information elsewhere, since people read at different speeds.
pub fn notices(strings: &Strings, notices: &[Notice], on_dismiss: &Callback<u32>) -> Html {
    let notices = notices.iter().map(|notice| {
        let (class, sign) = match notice.tone {
            Tone::Info => ("notice", Sign::Help),
            Tone::Good => ("notice notice--good", Sign::Holds),
            Tone::Bad => ("notice notice--bad", Sign::Violated),
        };
        let id = notice.id;
        html! {
            <li key={id} {class}>
                { icon(sign) }
                <p>
                    { &notice.text }
                    if let Some((words, press)) = &notice.offer {
                        { " " }<button type="button" class="btn btn--link" onclick={press}>{ words }</button>
                    }
                </p>
                <button type="button" class="btn btn--quiet btn--icon"
                    aria-label={strings.dismiss} title={strings.dismiss}
                    onclick={on_dismiss.reform(move |_| id)}>
                    { icon(Sign::Close) }
                </button>
            </li>
        }
    });
    html! {
        <div class="news" role="status" aria-label={strings.actions().notices}>
            <ul class="notices">{ for notices }</ul>
        </div>
    }
}
