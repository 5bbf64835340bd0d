//! The top bar of a challenge or a case.

use crate::ui::browser::settings::Prefs;
use crate::ui::browser::site_url;
use crate::ui::model::report::Place;
use crate::ui::model::route::CHALLENGES;
use crate::ui::site::bar::{language_button, theme_button};
use crate::ui::site::report::ReportButton;
use crate::ui::widgets::dropdown::Dropdown;
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

/// `position` says which one it is, and `items` come first in the menu.
pub fn bar(prefs: &Prefs, title: &'static str, position: String, items: Html) -> Html {
    let lang = prefs.lang();
    // The address always has the run.
    let place = Callback::from(move |()| Place {
        title: title.to_owned(),
        run: site_url::site() + &site_url::asked(),
        card: None,
    });
    html! {
        <header class="bar challenge__bar">
            <nav class="bar__nav" aria-label={prefs.strings().bar}>
                <a class="btn btn--quiet" href={CHALLENGES}>{ icon(Sign::Backward) }<b>{ prefs.strings().bar_challenges }</b></a>
                <span>{ position }</span>
            </nav>
            <Dropdown role="menu" class="btn btn--quiet btn--icon" face={icon(Sign::Pending)} label={lang.pick("Menu", "菜单")}>
                { items }
                <ReportButton {lang} {place} />
                { language_button(prefs, "language") }
                <span data-stays="">{ theme_button(prefs) }</span>
            </Dropdown>
        </header>
    }
}
