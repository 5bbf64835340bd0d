//! The State tab: the variables of each node, side by side.

use super::logs::StateLogs;
use crate::session::NodeView;
use crate::sim::NodeId;
use crate::strings::{DiagramStrings, Strings};
use crate::ui::browser::settings::use_prefs;
use crate::ui::widgets::icons::{Sign, icon};
use std::rc::Rc;
use yew::prelude::*;

/// The properties of [`StatePanel`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The views of all nodes, in order.
    pub views: Rc<[NodeView]>,
    /// The number of steps executed so far.
    pub step: u32,
    /// The nodes that are down.
    #[prop_or_default]
    pub down: Vec<NodeId>,
}

/// A context that adds a note above an expanded value. It is given the node's index and the variable's name.
#[derive(Clone, PartialEq)]
pub(in crate::ui) struct Footnote(pub Callback<(usize, &'static str), Html>);

/// This variable has no row when the table of logs is shown.
const LOG: &str = "log[]";

/// A variable: its name, and whether it is on disk.
type Variable = (&'static str, bool);

/// The state shown at a step, and at the previously shown step.
#[derive(Default)]
struct Shown {
    step: u32,
    views: Option<Rc<[NodeView]>>,
    before: Option<Rc<[NodeView]>>,
    /// The variables that each node has had: their rows stay, so that nothing moves under the reader's eyes.
    variables: Vec<Vec<Variable>>,
}

impl Shown {
    fn show(&mut self, step: u32, views: &Rc<[NodeView]>) {
        if self.step != step {
            self.before = self.views.take();
            self.step = step;
        }
        self.views = Some(views.clone());
        self.variables.resize(views.len(), Vec::new());
        for (known, view) in self.variables.iter_mut().zip(&**views) {
            for row in &view.rows {
                if !known.iter().any(|(name, _)| *name == row.name) {
                    known.push((row.name, row.durable));
                }
            }
        }
    }
}

/// One table per kind of node, with a row per variable and a column per node. Changes since the previously shown
/// moment are highlighted. Each value takes one line; a variable's name expands its values in full.
#[component]
pub fn StatePanel(props: &Props) -> Html {
    let prefs = use_prefs();
    let strings = prefs.strings();
    let shown = use_mut_ref(Shown::default);
    let footnote = use_context::<Footnote>();
    let logs = use_context::<StateLogs>().and_then(|logs| logs.0);
    let expanded = use_state(Vec::<&'static str>::new);
    shown.borrow_mut().show(props.step, &props.views);
    let shown = shown.borrow();
    let toggle_expanded = {
        let (now, expanded) = ((*expanded).clone(), expanded.setter());
        Callback::from(move |name: &'static str| {
            let mut now = now.clone();
            match now.iter().position(|known| *known == name) {
                Some(index) => drop(now.remove(index)),
                None => now.push(name),
            }
            expanded.set(now);
        })
    };
    let table = |members: Vec<usize>| {
        let table = Table {
            strings,
            props,
            before: shown.before.as_deref(),
            expanded: &expanded,
            toggle_expanded: &toggle_expanded,
            footnote: footnote.as_ref(),
        };
        let mut variables = variables(&shown.variables, &members);
        variables.retain(|(name, _)| logs.is_none() || *name != LOG);
        table.draw(&members, &variables)
    };
    html! {
        <div class="state">
            { logs.clone() }
            { for kinds(&shown.variables).into_iter().flat_map(|kind| groups(kind, &props.views)).map(table) }
            <p class="quiet state__legend">
                <span>{ icon(Sign::Disk) }{ strings.more().on_disk_note }</span>
                <span><mark>{ strings.more().just_changed }</mark></span>
                <span>{ DiagramStrings::of(prefs.lang()).state_whole }</span>
            </p>
        </div>
    }
}

/// The nodes by kind: those that share a variable are of one kind.
fn kinds(nodes: &[Vec<Variable>]) -> Vec<Vec<usize>> {
    let shares = |a: usize, b: usize| {
        let has = |(name, _): &Variable| nodes[b].iter().any(|(other, _)| other == name);
        nodes[a].iter().any(has)
    };
    let mut kinds: Vec<Vec<usize>> = Vec::new();
    // Among many nodes a lesson shows the variables of some only.
    let shown = |index: &usize| !nodes[*index].is_empty();
    for index in (0..nodes.len()).filter(shown) {
        let kind = kinds.iter_mut().find(|kind| kind.iter().any(|member| shares(*member, index)));
        match kind {
            Some(kind) => kind.push(index),
            None => kinds.push(vec![index]),
        }
    }
    kinds
}

/// Many columns cut each value to a few letters. So if many nodes form groups, such as A1 to A3 and B1 to B3, each group
/// gets a table.
fn groups(kind: Vec<usize>, views: &[NodeView]) -> Vec<Vec<usize>> {
    const COLUMNS_MAX: usize = 5;
    let group_of = |node: &usize| views[*node].name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    let groups = Vec::from_iter(kind.chunk_by(|a, b| group_of(a) == group_of(b)).map(<[usize]>::to_vec));
    if kind.len() > COLUMNS_MAX && groups.iter().all(|group| group.len() > 1) { groups } else { vec![kind] }
}

/// The variables of some nodes, each once, in the order in which they are first met.
fn variables(nodes: &[Vec<Variable>], members: &[usize]) -> Vec<Variable> {
    let mut found: Vec<Variable> = Vec::new();
    for variable in members.iter().flat_map(|member| &nodes[*member]) {
        if !found.iter().any(|known| known.0 == variable.0) {
            found.push(*variable);
        }
    }
    found
}

/// How wide the column of names is, in letters. Beside many nodes a name wraps, so its longest word decides.
fn name_width(variables: &[Variable], nodes: usize) -> usize {
    const WIDTH_MIN: usize = 10;
    const WIDTH_MAX: usize = 20;
    const FEW_NODES: usize = 3;
    let lines = variables.iter();
    let lines = lines.flat_map(|(name, _)| name.split(move |letter| letter == ' ' && nodes > FEW_NODES));
    lines.map(str::len).fold(WIDTH_MIN, usize::max).min(WIDTH_MAX)
}

/// The data needed to render a table.
struct Table<'a> {
    strings: &'static Strings,
    props: &'a Props,
    before: Option<&'a [NodeView]>,
    /// The variables whose values are shown whole.
    expanded: &'a [&'static str],
    toggle_expanded: &'a Callback<&'static str>,
    footnote: Option<&'a Footnote>,
}

impl Table<'_> {
    fn draw(&self, members: &[usize], variables: &[Variable]) -> Html {
        let (strings, props) = (self.strings, self.props);
        let heads = members.iter().map(|member| {
            let view = &props.views[*member];
            html! {
                <th scope="col" class={column_class(props, *member)} title={view.role.clone()}>
                    { &view.name }<small>{ &view.role }</small>
                </th>
            }
        });
        let (nodes, name_width) = (members.len(), name_width(variables, members.len()));
        html! {
            <div class="scroll" tabindex="0" role="group" aria-label={strings.more().state_caption}>
                <table class="state__table" translate="no" ~style={format!("--nodes: {nodes}; --letters: {name_width}")}>
                    <thead>
                        <tr><th scope="col">{ strings.more().variable }</th>{ for heads }</tr>
                    </thead>
                    <tbody>{ for variables.iter().map(|variable| self.row(members, *variable)) }</tbody>
                </table>
            </div>
        }
    }

    fn row(&self, members: &[usize], (name, is_durable): Variable) -> Html {
        let strings = self.strings;
        let is_expanded = self.expanded.contains(&name);
        let cell = |member: &usize| {
            let note = self.footnote.filter(|_| is_expanded).map(|it| it.0.emit((*member, name)));
            cell(strings, self.props, self.before, (*member, name), note)
        };
        html! {
            <tr key={name} class={is_expanded.then_some("state__row--whole")}>
                <th scope="row">
                    <button type="button" aria-expanded={is_expanded.to_string()}
                        onclick={self.toggle_expanded.reform(move |_: MouseEvent| name)}><code translate="no">{ name }</code></button>
                    if is_durable {
                        <span class="state__disk" title={strings.more().on_disk_note}>
                            { icon(Sign::Disk) }
                            <span class="unseen">{ strings.more().on_disk }</span>
                        </span>
                    }
                </th>
                { for members.iter().map(cell) }
            </tr>
        }
    }
}

fn column_class(props: &Props, member: usize) -> Option<&'static str> {
    let down = props.down.iter().any(|node| node.index() == member);
    down.then_some("state__down")
}

fn cell(
    strings: &Strings,
    props: &Props,
    before: Option<&[NodeView]>,
    (member, name): (usize, &str),
    footnote: Option<Html>,
) -> Html {
    let class = column_class(props, member);
    let Some(now) = value(&props.views, member, name) else {
        return html! { <td class={class}><span class="unseen">{ strings.more().no_value }</span></td> };
    };
    let then = before.and_then(|views| value(views, member, name));
    if then.is_some_and(|then| then != now) && !now.is_empty() {
        let note = strings.more().just_changed;
        return html! {
            <td class={class} title={now.to_owned()}>{ footnote }<mark>{ now }<span class="unseen">{ ", " }{ note }</span></mark></td>
        };
    }
    html! { <td class={class} title={now.to_owned()}>{ footnote }{ now }</td> }
}

fn value<'a>(views: &'a [NodeView], member: usize, name: &str) -> Option<&'a str> {
    let row = views.get(member)?.rows.iter().find(|row| row.name == name)?;
    Some(&row.value)
}
