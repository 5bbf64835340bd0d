//! Lesson prose for the pages, which need it for several lessons and show it as it loads.

use crate::i18n::Lang;
use crate::strings::Strings;
use crate::ui::browser::chunks;
use crate::ui::browser::prose::Prose;
use crate::ui::browser::texts;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The loading state of several lessons' prose.
#[derive(Clone, PartialEq)]
pub struct Words {
    lang: Lang,
    has_failed: bool,
    retry: Callback<()>,
}

impl Words {
    /// The prose loaded so far for a lesson.
    pub fn of(&self, lesson: &str) -> Prose {
        texts::known(lesson, self.lang).unwrap_or(Prose(&[]))
    }

    /// A notice that some prose failed to load, with a retry button.
    pub fn notice(&self) -> Html {
        if !self.has_failed {
            return Html::default();
        }
        let (strings, retry) = (Strings::of(self.lang), self.retry.clone());
        html! {
            <div class="beside__row" role="alert">
                <p class="notice notice--bad">{ strings.actions().more_words_missing }</p>
                <button type="button" class="btn" onclick={move |_| retry.emit(())}>
                    { strings.try_again }
                </button>
            </div>
        }
    }
}

/// The names of every lesson.
pub fn every_lesson() -> Vec<&'static str> {
    chunks::ids().collect()
}

/// Loads the prose of several lessons: the opening part of each, plus the rest if `with_rest` is set.
#[hook]
pub fn use_words(lessons: Vec<&'static str>, with_rest: bool, lang: Lang) -> Words {
    let has_failed = use_state(|| false);
    let tries = use_state(|| 0_u32);
    let rerender = use_force_update();
    {
        let has_failed = has_failed.setter();
        use_effect_with((lessons, lang, *tries), move |(lessons, lang, _)| {
            has_failed.set(false);
            for lesson in lessons.clone() {
                let (has_failed, rerender, lang) = (has_failed.clone(), rerender.clone(), *lang);
                spawn_local(async move {
                    match fetch(lesson, with_rest, lang).await {
                        Some(_) => rerender.force_update(),
                        None => has_failed.set(true),
                    }
                });
            }
        });
    }
    let retry = Callback::from({
        let tries = tries.clone();
        move |()| tries.set(*tries + 1)
    });
    Words { lang, has_failed: *has_failed, retry }
}

pub async fn fetch(lesson: &'static str, with_rest: bool, lang: Lang) -> Option<Prose> {
    let first = match texts::known(lesson, lang) {
        Some(first) => first,
        None => texts::fetch(lesson, lang, false).await?,
    };
    if with_rest && !first.is_whole() {
        return texts::fetch(lesson, lang, true).await;
    }
    Some(first)
}
