//! The drawing of the shop, in which the learner edits the design. Each part is a button. A ghost is a part that is for
//! sale but not bought yet. Coordinates are percentages of the drawing.
//!
//! A design (`Choices`) is tested in several *incidents*, such as a crash. Its result in one is a *cell* of the
//! scorecard, which has a `reason` if it failed. The *open* incident is the one selected there, and the drawing tags
//! the parts that it strikes. A [`Cure`] is a choice that would help. Here a zone is a data centre.

use super::clients::client;
use super::controller::{Controller, Msg};
use super::view::coin;
use super::words::Hint;
use super::{icons, words};
use crate::i18n::{Lang, say};
use crate::lessons::design::scorecard::{Choice, Choices, Cure, Incident, Level};
use crate::ui::model::design::drawing::{Plate, has_sides, is_tall, plates, wires};
use crate::ui::model::design::part::Part;
use crate::ui::widgets::icons::{Sign, icon};
use crate::ui::widgets::roving::use_roving;
use yew::prelude::*;

// The halves of the drawing, as `Part::side` numbers them.
const ZONE_A: u8 = 0;
const ZONE_B: u8 = 1;

// Indices of an incident's faults. Where the zones fail, zone B goes first and zone A second.
const FIRST_FAULT: usize = 0;
const SECOND_FAULT: usize = 1;

/// Half the height of a wire's bend, as a fraction of the wire's height.
const HALF_BEND: f64 = 0.2;

fn id(part: Part) -> String {
    match part {
        Part::Server(nth) => format!("server-{nth}"),
        Part::Cache(nth) => format!("cache-{nth}"),
        Part::Users => "users".to_owned(),
        Part::Balancer => "balancer".to_owned(),
        Part::Provider => "provider".to_owned(),
        Part::Database => "database".to_owned(),
        Part::Standby => "standby".to_owned(),
        Part::Monitor => "monitor".to_owned(),
        Part::Backup => "backup".to_owned(),
        Part::ZoneB => "zone".to_owned(),
        Part::ThirdCopy => "third-copy".to_owned(),
        Part::ZoneC => "third-zone".to_owned(),
    }
}

pub fn selector(part: Part) -> String {
    format!("[data-part={}]", id(part))
}

pub fn new_mark(lang: Lang) -> Html {
    html! { <span class="new">{ lang.pick("new", "新") }</span> }
}

/// The wire between two plates' centres. It runs behind them, and bends in the gap between their rows.
fn wire((from, to): &(Plate, Plate)) -> Html {
    let (x1, y1, x2, y2) = (from.x, from.y, to.x, to.y);
    let is_server = |plate: &Plate| matches!(plate.part, Part::Server(_));
    // The middle of the bend, as a fraction of the way. It shifts away from a server, which is taller than other parts.
    let middle = if is_server(from) {
        0.58
    } else if is_server(to) {
        0.42
    } else {
        0.5
    };
    let [start, mid, end] =
        [middle - HALF_BEND, middle, middle + HALF_BEND].map(|fraction| (y1 + (y2 - y1) * fraction) as i32);
    let (x1, y1, x2, y2) = (x1 as i32, y1 as i32, x2 as i32, y2 as i32);
    html! { <path class={to.is_ghost.then_some("wire--ghost")} d={format!("M{x1} {y1}V{start}C{x1} {mid} {x2} {mid} {x2} {end}V{y2}")} /> }
}

#[derive(Properties, PartialEq)]
struct DrawingProps {
    class: Classes,
    label: &'static str,
    children: Html,
}

/// One stop of the Tab key, within which arrows move.
#[component]
fn Drawing(props: &DrawingProps) -> Html {
    let (drawing, onkeydown) = use_roving();
    html! { <div ref={drawing} class={props.class.clone()} role="toolbar" aria-label={props.label} {onkeydown}>{ props.children.clone() }</div> }
}

impl Controller {
    /// The hint for the open incident if that has failed, or else for the first one that has.
    pub(super) fn hinted(&self) -> Hint {
        let (editor, open) = (&self.editor, self.editor.open_cell());
        let failure =
            |incident: &Incident| Some((editor.latest(*incident).filter(|it| it.cell.reason.is_some())?, *incident));
        let Some((tested, incident)) = failure(&open).or_else(|| editor.level.incidents().iter().find_map(failure))
        else {
            // Nothing has failed, so only the price can be wrong.
            return if editor.level.affords(editor.choices) { Hint::Nothing } else { Hint::Bill };
        };
        // In `Encore` both zones fail in quick succession. In the open level, a standby that survives this fails
        // another incident, so suggesting one would lead in circles.
        let is_dilemma = (editor.level, incident) == (Level::OPEN, Incident::Encore);
        match (tested.cell.cure(editor.choices), client(editor.level)) {
            // A level that is a client's commission has a fixed hint.
            (_, Some(client)) => Hint::OfClient(&client.hint),
            (None | Some(Cure { choice: Choice::Standby, .. }), _) if is_dilemma => Hint::Impossible,
            (Some(cure), _) => Hint::Cure(cure),
            (None, _) => Hint::NoneLeft,
        }
    }

    pub(super) fn board(&self, ctx: &Context<Self>) -> Html {
        let (lang, level, choices) = (self.prefs.lang(), self.editor.level, self.editor.choices);
        let (all, has_zone_b) = (plates(level, choices), Part::ZoneB.is_in(choices));
        // Groups the plates for screen readers. Until zone B is bought, both halves of the drawing are in zone A.
        let zone_of = |plate: &Plate| match plate.part {
            Part::ZoneB => Some(ZONE_B),
            Part::ThirdCopy if !Part::ZoneC.is_in(choices) => Some(ZONE_A),
            part => part.side().filter(|_| has_sides(level)).map(|side| if has_zone_b { side } else { ZONE_A }),
        };
        let group = |zone: Option<u8>| -> Html {
            all.iter().filter(|plate| zone_of(plate) == zone).map(|plate| self.plate(ctx, *plate)).collect()
        };
        let zone_name = |side: u8| say!(lang, "Zone {}", "可用区 {}", ["A", "B"][usize::from(side)]);
        let class =
            classes!("drawing", is_tall(level).then_some("drawing--tall"), has_zone_b.then_some("drawing--zones"));
        html! {
            <Drawing {class} label={lang.pick("Your shop", "你的网店")}>
                if has_sides(level) { { self.regions(zone_name(ZONE_A)) } }
                <svg class="wires" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
                    { for wires(&all, choices).iter().map(wire) }
                </svg>
                <p class="drawing__keys">{ lang.pick("Arrow keys move between the parts.", "用方向键在部件之间移动。") }</p>
                <div>{ group(None) }</div>
                if has_sides(level) {
                    <div role="group" aria-label={zone_name(ZONE_A)}>{ group(Some(ZONE_A)) }</div>
                    <div role="group" aria-label={zone_name(ZONE_B)}>{ group(Some(ZONE_B)) }</div>
                }
            </Drawing>
        }
    }

    /// The zones, and what the open incident does to them.
    fn regions(&self, zone_a_name: String) -> Html {
        let (lang, has_zone_b) = (self.prefs.lang(), Part::ZoneB.is_in(self.editor.choices));
        let incident = self.editor.open_cell();
        // Faults that the failure search has found are shown instead of the incident's.
        let shows_incident = self.search.found().is_none();
        let tag = |nth| {
            (shows_incident && matches!(incident, Incident::Zone | Incident::Encore))
                .then(|| html! { <span class="tag">{ words::fault(incident, nth, lang) }</span> })
        };
        html! {
            <div aria-hidden="true">
                <div class="region"><b>{ zone_a_name }</b>{ tag(SECOND_FAULT) }</div>
                if self.editor.choices.has_raft() {
                    <div class={classes!("region", if Part::ZoneC.is_in(self.editor.choices) { "region--c" } else { "region--annex" })} />
                }
                if has_zone_b { <div class="region region--b">{ tag(FIRST_FAULT) }</div> }
                if shows_incident && incident == Incident::Split { <div class="rift-line"><span class="tag">{ words::fault(incident, FIRST_FAULT, lang) }</span></div> }
            </div>
        }
    }

    /// The tag of a part: the numbers of the faults that the search found, or else what the open incident does to it.
    fn fault_at(&self, part: Part) -> Option<String> {
        let lang = self.prefs.lang();
        let Some(find) = self.search.found() else {
            let incident = self.editor.open_cell();
            return part.is_struck_by(incident).then(|| words::fault(incident, FIRST_FAULT, lang).to_owned());
        };
        let faults_here = (1..).zip(&find.faults).filter(|(_, fault)| fault.parts.contains(&part));
        let numbers =
            Vec::from_iter(faults_here.map(|(number, _): (u32, _)| number.to_string())).join(lang.pick(", ", "、"));
        (!numbers.is_empty()).then(|| say!(lang, "fault {numbers}", "故障 {numbers}"))
    }

    fn plate(&self, ctx: &Context<Self>, Plate { part, is_ghost, x, y }: Plate) -> Html {
        let (lang, editor) = (self.prefs.lang(), &self.editor);
        let fault = self.fault_at(part).filter(|_| !is_ghost);
        let class = classes!(
            "part",
            icons::tint(part),
            is_ghost.then_some("part--ghost"),
            fault.is_some().then_some("part--struck"),
            matches!(part, Part::ZoneB | Part::ZoneC).then_some("part--zone"),
            (self.has_hint && matches!(self.hinted(), Hint::Cure(cure) if Part::hinted(cure) == part))
                .then_some("part--hinted")
        );
        let is_untouched = editor.level == Level::FIRST && editor.choices == Choices::default() && !editor.can_undo();
        let tip = match part {
            Part::Balancer => {
                Some(lang.pick("Press to choose how it checks servers.", "按一下，选择它怎样检查服务器。"))
            }
            Part::Server(2) => Some(lang.pick("Press to add a server.", "按一下，加一台服务器。")),
            _ => None,
        };
        html! {
            <button type="button" key={id(part)} {class} data-part={id(part)} ~style={format!("--x: {}%; --y: {}%", x as i32, y as i32)}
                aria-expanded={(!is_ghost).then(|| (self.part == Some(part)).to_string())}
                aria-disabled={(is_ghost && part.bought(editor.choices).is_err()).then_some("true")}
                onclick={ctx.link().callback(move |_| Msg::Press(part))}>
                { if is_ghost { self.ghost(part) } else { self.bought(part) } }
                if let Some(fault) = fault { <span class="tag">{ fault }</span> }
                if let Some(tip) = tip.filter(|_| is_untouched && self.part.is_none()) { <span class="tip" aria-hidden="true">{ tip }</span> }
            </button>
        }
    }

    fn ghost(&self, part: Part) -> Html {
        let (lang, editor) = (self.prefs.lang(), &self.editor);
        // The design after buying this part, or the prerequisite that it lacks.
        let bought = part.bought(editor.choices);
        let price = bought.ok().map(|bought| bought.coins() - editor.choices.coins());
        let remark = match bought {
            Err(need) => Some(words::needs(need, lang).to_owned()),
            Ok(bought) => editor
                .left_after(bought)
                .filter(|left| *left < 0)
                .map(|left| say!(lang, "{} over budget", "超支 {} 枚", -left)),
        };
        html! {
            <>
                <span class="part__head">
                    { icon(Sign::Plus) }<span class="unseen">{ lang.pick("Buy: ", "购买：") }</span>
                    <b>{ words::noun(part, lang) }{ " " }</b>{ price.map(|price| coin(price, lang)) }
                </span>
                if let Some(remark) = remark { <span class="part__remark">{ " " }{ remark }</span> }
                if part.is_new(editor.level) { { new_mark(lang) } }
            </>
        }
    }

    fn bought(&self, part: Part) -> Html {
        let (lang, level, choices) = (self.prefs.lang(), self.editor.level, self.editor.choices);
        let (settings, price) = (part.settings(level), part.price(choices));
        let setting = |choice: &Choice| {
            // A setting is paid once for all servers, so only the first shows its price.
            let shared_price = Some(choices.price(*choice)).filter(|price| *price > 0 && part == Part::Server(1));
            html! {
                <span class="part__choice">
                    <span>{ " " }{ words::short_name(*choice, lang) }{ " " }</span>
                    <b>{ words::value(*choice, choices.get(*choice), lang) }</b>
                    if choice.level() == level.number() && level != Level::FIRST { { new_mark(lang) } }
                    if let Some(price) = shared_price {
                        <span class="part__shared" title={lang.pick("Paid once, for all servers", "只付一次，所有服务器通用")}>{ coin(price, lang) }</span>
                    } else {
                        { icon(Sign::Unfold) }
                    }
                </span>
            }
        };
        html! {
            <>
                <span class="part__head">
                    { icons::part(part) }<b>{ words::name(part, choices, lang) }{ " " }</b>
                    if price > 0 { { coin(price, lang) } }
                </span>
                { for settings.iter().map(setting) }
                if settings.is_empty() && !matches!(part, Part::ZoneB | Part::ZoneC) { <span class="part__remark">{ " " }{ words::job(part, lang) }</span> }
            </>
        }
    }
}
