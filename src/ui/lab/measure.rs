//! Supplies the Measure tab with the lesson's experiments, their prose, and the results so far.

use super::kept::PerLesson;
use super::measure_panel::{Bench, Experiments, MeasurePanel};
use crate::i18n::Lang;
use crate::ui::browser::chunks;
use crate::ui::browser::texts;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

thread_local! {
    /// The measurements for each lesson.
    static BENCHES: PerLesson<Bench> = const { PerLesson::new() };
}

/// The properties of [`Measure`].
#[derive(PartialEq, Properties)]
#[allow(missing_docs)]
pub struct Props {
    pub lesson: &'static str,
    /// The reader's language.
    pub lang: Lang,
}

/// The lesson's experiments. Their descriptions appear once the prose has loaded.
#[component]
pub fn Measure(props: &Props) -> Html {
    let Props { lesson, lang } = *props;
    let prose = use_state(|| None);
    {
        let prose = prose.setter();
        use_effect_with((lesson, lang), move |_| {
            prose.set(texts::known(lesson, lang));
            spawn_local(async move {
                // The prose comes in two parts: the opening (`false`), and the rest (`true`), which is added to it.
                if texts::known(lesson, lang).is_none() {
                    texts::fetch(lesson, lang, false).await;
                }
                prose.set(texts::fetch(lesson, lang, true).await);
            });
        });
    }
    let experiments = chunks::entry(lesson).map_or(&[][..], |entry| (entry.experiments)());
    if experiments.is_empty() {
        return Html::default();
    }
    html! {
        <MeasurePanel key={lesson} experiments={Experiments(experiments)} bench={BENCHES.with(|benches| benches.of(lesson))}
            prose={*prose} {lang} />
    }
}
