//! A polite live region that announces the latest event to readers who cannot see the stage.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// The minimum interval between announcements, in milliseconds of real time: a screen reader that is constantly
/// interrupted conveys nothing.
pub const PAUSE_MS: u32 = 1_500;

/// The properties of [`Live`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The text to announce. If it changes faster than it can be spoken, only the latest value is announced.
    pub text: AttrValue,
}

/// Announces the lines of a text that are new, at most once every [`PAUSE_MS`].
#[component]
pub fn Live(props: &Props) -> Html {
    let announcement = use_state(|| props.text.clone());
    let previous_text = use_mut_ref(|| props.text.clone());
    let waiting = use_mut_ref(|| None::<Timeout>);
    let latest = use_mut_ref(|| props.text.clone());
    {
        let announcement = announcement.setter();
        use_effect_with(props.text.clone(), move |text| {
            *latest.borrow_mut() = text.clone();
            let mut timer = waiting.borrow_mut();
            if timer.is_none() {
                let waiting = waiting.clone();
                *timer = Some(Timeout::new(PAUSE_MS, move || {
                    let text = latest.borrow().clone();
                    let before = previous_text.replace(text.clone());
                    let new = Vec::from_iter(text.lines().filter(|line| before.lines().all(|old| old != *line)));
                    if !new.is_empty() || text.is_empty() {
                        announcement.set(new.join(" ").into());
                    }
                    waiting.borrow_mut().take();
                }));
            }
        });
    }
    html! { <div class="unseen" role="status" aria-live="polite">{ &*announcement }</div> }
}
