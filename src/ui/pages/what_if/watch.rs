//! The dialog that plays one run of a cell, above that run's figures and those of the whole cell.

mod player;

use crate::i18n::{Lang, say};
use crate::ui::browser::sheet::Sheet;
use crate::ui::model::route::LessonRoute;
use crate::ui::widgets::dialog::Dialog;
use crate::what_if::{Place, Results, Table, Trial};
use player::Player;
use std::rc::Rc;
use yew::prelude::*;

const STYLE: &str = include_str!("../../../../static/what-if-watch.css");

/// The properties of [`Watch`].
#[derive(Properties, PartialEq)]
pub struct WatchProps {
    /// The table, in which the cell is final and measured. Its other cells may still change.
    pub results: Rc<Results>,
    /// The cell.
    pub place: Place,
    /// The reader's language.
    pub lang: Lang,
    /// Emitted when the reader has closed the dialog.
    pub on_close: Callback<()>,
}

/// The dialog.
#[component]
pub fn Watch(props: &WatchProps) -> Html {
    let WatchProps { results, place, lang, on_close } = props;
    let (place, lang, table) = (*place, *lang, results.table());
    let shows_worst = use_state_eq(|| false);
    let cell = results.cell(place);
    let trial = if *shows_worst { cell.worst() } else { cell.middle() };
    let trial = trial.expect("only a measured cell is watched");
    let plan = Rc::new(table.plan(place, trial.number));
    let caption = plan.caption.get(lang).to_owned();

    let choice = |is_worst: bool, role: &'static str, name: &'static str| {
        let setter = shows_worst.setter();
        html! {
            <button type="button" class="btn" data-role={role} aria-pressed={(*shows_worst == is_worst).to_string()}
                onclick={move |_| setter.set(is_worst)}>{ name }</button>
        }
    };
    let lesson = LessonRoute { run: Some(trial.link.clone()), ..LessonRoute::start(&trial.lesson) };
    html! {
        <Dialog title={cell_title(table, place, lang)} on_close={on_close.clone()}>
            <Sheet css={STYLE} />
            <div class="trial">
                <p class="trial__caption" aria-live="polite">{ caption }</p>
                <Player key={trial.link.clone()} link={trial.link.clone()} {plan} {lang} />
                <div class="trial__runs">
                    { choice(false, "typical-run", lang.pick("Typical run", "典型的一次")) }
                    { choice(true, "worst-run", lang.pick("Worst run", "最差的一次")) }
                    <a href={lesson.hash()} data-role="open-in-lesson">{ lang.pick("Open in the lesson", "在这一课中打开") }</a>
                </div>
                { figures(results, place, trial, lang) }
                if let Some(theory) = results.theory_sentence(place, lang) { <p class="quiet">{ theory }</p> }
            </div>
        </Dialog>
    }
}

/// A cell in words: its row and its incident.
pub(super) fn cell_title(table: &Table, place: Place, lang: Lang) -> String {
    let name = table.name(place.row, lang);
    let incident = table.title(place, lang);
    match name.detail.as_str() {
        "" => format!("{} · {incident}", name.title),
        detail => say!(lang, "{} ({detail}) · {incident}", "{}（{detail}）· {incident}", name.title),
    }
}

fn figures(results: &Results, place: Place, trial: &Trial, lang: Lang) -> Html {
    let runs = results.cell(place).trials.len();
    let rows = results.details(place, trial, lang).into_iter().map(|detail| {
        html! { <tr><th scope="row">{ detail.label }</th><td>{ detail.own }</td><td>{ detail.pooled }</td></tr> }
    });
    html! {
        <table class="trial__figures">
            <thead>
                <tr>
                    <td />
                    <th scope="col">{ lang.pick("This run", "这次运行") }</th>
                    <th scope="col">{ say!(lang, "All {runs} runs", "全部 {runs} 次") }</th>
                </tr>
            </thead>
            <tbody>{ for rows }</tbody>
        </table>
    }
}
