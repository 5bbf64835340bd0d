//! Draws the sweep: a line and a sentence for each row, and the same points as a table for keyboard and screen reader.

use super::controller::Msg;
use super::view::View;
use super::watch::cell_title;
use crate::i18n::{Lang, say};
use crate::what_if::{Place, Results, Size, percent, set_time};
use yew::prelude::*;

/// Rows with equal shares stand this far apart, in percent of the width, so that each point can be pressed.
const ROW_GAP: f64 = 1.7;

/// The sweep of one row, as far as it has been run.
pub struct Line {
    /// The share that is served at each size.
    shares: Vec<Option<f64>>,
    /// In each of [`Lang::ALL`].
    reach: [Option<String>; 2],
}

impl Line {
    pub fn of(results: &Results, row: usize) -> Self {
        let share = |size: Size| results.served(Place { row, incident: size.column });
        Self {
            shares: results.table().sizes().into_iter().map(share).collect(),
            reach: Lang::ALL.map(|lang| results.reach(row, lang)),
        }
    }
}

pub fn draw(view: &View) -> Option<Html> {
    let (table, lang, lines) = (view.table(), view.lang, &view.page.filling.lines);
    let (title, sizes) = (table.sweep_title(lang)?, table.sizes());
    let is_complete = lines.iter().all(|line| line.reach[0].is_some());
    let sentence = |(row, line): (usize, &Line)| {
        let name = table.name(row, lang);
        let reach =
            lang.pick(&line.reach[0], &line.reach[1]).as_deref().unwrap_or(lang.pick("Simulating…", "正在模拟……"));
        html! {
            <li data-row={(row + 1).to_string()}>
                <span class="sweep__mark" aria-hidden="true">{ row + 1 }</span>
                <p><strong>{ name.title }</strong>{ " " }<small>{ name.detail }</small>{ " " }<span>{ reach }</span></p>
            </li>
        }
    };
    Some(html! {
        <section class="sweep" data-role="sweep" data-swept={is_complete.to_string()} aria-labelledby="sweep-title">
            <h2 id="sweep-title">{ lang.pick("Where each option breaks", "每个方案在哪里撑不住") }</h2>
            <p class="quiet">{ say!(lang, "{title} Press a point to watch its run.", "{title}点一个点，可以看它的运行过程。") }</p>
            <div class="sweep__body">
                { plot(view, &sizes) }
                <ol class="sweep__rows">{ for lines.iter().enumerate().map(sentence) }</ol>
            </div>
            <details>
                <summary>{ lang.pick("The points as a table", "用表格查看各点") }</summary>
                <div class="sweep__points">{ points(view, &sizes) }</div>
            </details>
        </section>
    })
}

fn plot(view: &View, sizes: &[Size]) -> Html {
    let (table, lang, lines) = (view.table(), view.lang, &view.page.filling.lines);
    let middle_row = (lines.len() - 1) as f64 / 2.0;
    let x = |index: usize, row: usize| {
        100.0 * (index as f64 + 0.5) / sizes.len() as f64 + ROW_GAP * (row as f64 - middle_row)
    };
    let y = |share: f64| 100.0 * (1.0 - share);
    let stroke = |(row, line): (usize, &Line)| {
        // A size that has no figure leaves a gap.
        let segment = |(index, pair): (usize, &[Option<f64>; 2])| {
            Some(format!("M{:.1} {:.1}L{:.1} {:.1}", x(index, row), y(pair[0]?), x(index + 1, row), y(pair[1]?)))
        };
        let path: String = line.shares.array_windows().enumerate().filter_map(segment).collect();
        html! { <path data-row={(row + 1).to_string()} d={path} /> }
    };
    let point = |row: usize, index: usize| {
        let (share, place) = (lines[row].shares[index]?, Place { row, incident: sizes[index].column });
        Some(html! {
            <span key={format!("{row}.{index}")} class="sweep__mark" data-row={(row + 1).to_string()} data-point={table.cell_name(place)}
                title={format!("{} · {}", cell_title(table, place, lang), percent(share, lang))}
                ~style={format!("left: {:.1}%; top: {:.1}%", x(index, row), y(share))}
                onclick={view.on_press(move || Msg::OpenCell(place))}>{ row + 1 }</span>
        })
    };
    let marks = (0..lines.len()).flat_map(|row| (0..sizes.len()).map(move |index| (row, index)));
    let label = |size: &Size| {
        let is_own = Some(size.column) == table.swept_column();
        html! { <span>{ set_time(size.ms) }if is_own { <strong>{ lang.pick("yours", "你的") }</strong> }</span> }
    };
    html! {
        <div class="sweep__chart" aria-hidden="true">
            <div class="sweep__shares">{ for [1.0, 0.5, 0.0].map(|share| html! { <span>{ percent(share, lang) }</span> }) }</div>
            <div class="sweep__plot">
                <svg viewBox="0 0 100 100" preserveAspectRatio="none">
                    <path class="sweep__grid" d="M0 0H100M0 50H100M0 100H100" />
                    <g>{ for lines.iter().enumerate().map(stroke) }</g>
                </svg>
                <div>{ for marks.filter_map(|(row, index)| point(row, index)) }</div>
            </div>
            <div class="sweep__sizes">{ for sizes.iter().map(label) }</div>
        </div>
    }
}

fn points(view: &View, sizes: &[Size]) -> Html {
    let (table, lang, filling) = (view.table(), view.lang, &view.page.filling);
    let cell = |row: usize, (size, share): (&Size, &Option<f64>)| {
        let place = Place { row, incident: size.column };
        let words = match share {
            Some(share) => percent(*share, lang),
            None if filling.results.is_final(place) => say!(lang, "not measured", "未测量"),
            None => say!(lang, "not yet", "尚未模拟"),
        };
        html! {
            <td>
                <button type="button" class="btn btn--quiet" data-cell={table.size_at(place).map(|_| table.cell_name(place))}
                    aria-haspopup="dialog" onclick={view.on_press(move || Msg::OpenCell(place))}>{ words }</button>
            </td>
        }
    };
    let line = |(row, line): (usize, &Line)| {
        let name = table.name(row, lang);
        html! {
            <tr>
                <th scope="row">{ name.title }{ " " }<small>{ name.detail }</small></th>
                <>{ for sizes.iter().zip(&line.shares).map(|point| cell(row, point)) }</>
            </tr>
        }
    };
    html! {
        <table>
            <thead><tr><td /><>{ for sizes.iter().map(|size| html! { <th scope="col">{ set_time(size.ms) }</th> }) }</></tr></thead>
            <tbody>{ for filling.lines.iter().enumerate().map(line) }</tbody>
        </table>
    }
}
