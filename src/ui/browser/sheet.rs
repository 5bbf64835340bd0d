//! Styles that a first visit does not need. They come with the chunks that use them.
//!
//! The document adopts them as constructed style sheets, because the site's content security policy refuses new style
//! elements. For the same reason, components set the property `~style` and never the attribute.

use js_sys::Array;
use std::cell::Cell;
use web_sys::{CssStyleSheet, window};
use yew::prelude::*;

/// The styles that are needed after the reader's first action. An unsplit build links to them as ordinary files.
pub(in crate::ui) static CARD_STYLE: &str = include_str!("../../../static/cards.css");

/// The styles of cards, followed by those of menus, dialogs and tabs.
pub static DEFERRED_STYLE: &str = concat!(
    include_str!("../../../static/cards.css"),
    include_str!("../../../static/inspector.css"),
    include_str!("../../../static/menus.css")
);

thread_local! {
    /// The sheet of the deferred styles, and the length of its text.
    static APPLIED: Cell<Option<(CssStyleSheet, usize)>> = const { Cell::new(None) };
}

/// Applies `css`, which is [`DEFERRED_STYLE`] or a prefix of it, unless at least as much is applied already. It comes
/// first among the adopted sheets, so every [`Sheet`] overrides it.
pub fn wear(css: &str) {
    let applied = APPLIED.take().or_else(|| Some((adopt("", Array::unshift)?, 0)));
    APPLIED.set(applied.map(|(sheet, length)| {
        if css.len() > length {
            // This cannot fail on a constructed sheet.
            let _ = sheet.replace_sync(css);
        }
        (sheet, length.max(css.len()))
    }));
}

/// The live list of the document's adopted sheets; `None` in a worker.
fn adopted() -> Option<Array> {
    Some(window()?.document()?.adopted_style_sheets())
}

fn adopt(css: &str, add: fn(&Array, &wasm_bindgen::JsValue) -> u32) -> Option<CssStyleSheet> {
    let sheets = adopted()?;
    let sheet = CssStyleSheet::new().ok()?;
    sheet.replace_sync(css).ok()?;
    add(&sheets, &sheet);
    Some(sheet)
}

/// The properties of [`Sheet`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The rules.
    pub css: AttrValue,
}

/// A style sheet that applies while this component is on the page.
pub struct Sheet(Option<CssStyleSheet>);

impl Component for Sheet {
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        Self(adopt(&ctx.props().css, Array::push))
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        Component::destroy(self, ctx);
        *self = <Self as Component>::create(ctx);
        false
    }

    fn view(&self, _: &Context<Self>) -> Html {
        Html::default()
    }

    fn destroy(&mut self, _: &Context<Self>) {
        let (Some(own), Some(sheets)) = (self.0.take(), adopted()) else {
            return;
        };
        let others: Vec<_> = sheets.iter().filter(|sheet| *sheet != ***own).collect();
        sheets.set_length(0);
        for sheet in others {
            sheets.push(&sheet);
        }
    }
}
