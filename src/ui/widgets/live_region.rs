//! Announces a text of a view to screen readers.

use crate::ui::browser::announcer::announce;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// How long a text that changes often must stay the same before it is announced, in milliseconds of real time.
pub const PAUSE_MS: u32 = 1_500;

/// The properties of [`Live`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// Plain text.
    pub text: AttrValue,
    /// Whether to wait for [`PAUSE_MS`] first.
    #[prop_or_default]
    pub waits: bool,
}

/// Announces its text when it appears, and whenever it changes. It draws nothing.
#[component]
pub fn Live(props: &Props) -> Html {
    // A screen reader stops speaking when the focus moves, so even a prompt announcement comes after this render.
    let delay_ms = if props.waits { PAUSE_MS } else { 0 };
    use_effect_with(props.text.clone(), move |text| {
        let text = text.clone();
        let timer = Timeout::new(delay_ms, move || announce(&text));
        move || drop(timer)
    });
    Html::default()
}
