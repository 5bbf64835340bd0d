//! The row of tools beside the stage.

use crate::strings::PlayStrings;
use crate::ui::browser::focus::leave_after_pointer;
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::command::Command;
use crate::ui::model::stage_tool::StageTool;
use crate::ui::widgets::icons::{Sign, icon};
use crate::ui::widgets::roving::use_roving;
use yew::prelude::*;

/// The properties of [`ToolBar`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The tool that is chosen.
    pub tool: StageTool,
    /// Whether its use is explained.
    pub has_hint: bool,
    /// Called with the reader's choice.
    pub on: Callback<Command>,
}

/// The tools for the four commonest faults. One stays in hand until it is pressed again.
#[component]
pub fn ToolBar(props: &Props) -> Html {
    let strings = PlayStrings::of(use_prefs().lang());
    let (row, on_key) = use_roving();
    let button = |(tool, key): (StageTool, &'static str)| {
        let (id, sign, label, hint) = tool.face(strings)?;
        Some(html! {
            <button type="button" class="tool" data-tool={id} aria-pressed={(tool == props.tool).to_string()}
                aria-keyshortcuts={key} title={format!("{hint} ({})", key.to_ascii_uppercase())}
                onclick={props.on.reform(move |_: MouseEvent| Command::ToggleTool(tool))}>
                { sign }<span>{ label }</span>
            </button>
        })
    };
    html! {
        <div class="tools">
            <div ref={row} class="tools__row" role="toolbar" aria-label={strings.tools} onkeydown={on_key} onclick={leave_after_pointer}>
                { for StageTool::ALL.into_iter().filter_map(button) }
            </div>
            <div role="status">
                if let Some((id, .., hint)) = props.tool.face(strings).filter(|_| props.has_hint) {
                    <p key={id} class="tools__hint">{ hint }<br />{ strings.put_down }</p>
                }
            </div>
        </div>
    }
}

impl StageTool {
    /// Its name in the document, its icon, its label and how it is used.
    fn face(self, strings: &PlayStrings) -> Option<(&'static str, Html, &'static str, &'static str)> {
        Some(match self {
            Self::Look => return None,
            Self::Crash => ("crash", icon(Sign::Fault), strings.crash, strings.crash_hint),
            Self::Cut => ("cut", icon(Sign::Scissors), strings.cut, strings.cut_hint),
            Self::Drop => ("drop", icon(Sign::Drop), strings.drop, strings.catch_hint),
            Self::Delay => ("delay", icon(Sign::Hourglass), strings.delay, strings.catch_hint),
        })
    }
}
