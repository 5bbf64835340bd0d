//! The links between the pages that the bar's *Lab* stands for.

use crate::i18n::Lang;
use crate::strings::Strings;
use crate::ui::browser::sheet::Sheet;
use crate::ui::site::map::FAMOUS_ADDRESS;
use crate::what_if::listing;
use yew::prelude::*;

const STYLE: &str = include_str!("../../../static/lab-tabs.css");

/// The tabs, with the one of that address marked.
pub fn lab_tabs(here: &str, lang: Lang) -> Html {
    let strings = Strings::of(lang);
    let tabs = [
        (listing::ADDRESS, strings.what_if),
        ("#/broken", strings.broken),
        ("#/compare", strings.compare),
        ("#/history", strings.history_check),
        (FAMOUS_ADDRESS, strings.bar_famous),
    ];
    let link = |(address, name): (&'static str, &'static str)| {
        html! { <a href={address} aria-current={(address == here).then_some("page")}>{ name }</a> }
    };
    html! {
        <nav class="beside__lab" aria-label={strings.bar_lab}>
            <Sheet css={STYLE} />
            <>{ for tabs.map(link) }</>
        </nav>
    }
}
