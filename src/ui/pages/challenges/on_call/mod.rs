//! The page of a case of *On call*. It is a chunk of its own, and its logic is in `model::on_call`.

mod controller;
mod inquiry;
mod map;
mod recovery;
mod replay;
mod users;
mod view;

use crate::lessons::Opening;
use crate::ui::browser::chunks::Slot;
use crate::ui::browser::settings::Prefs;
use crate::ui::browser::sheet::Sheet;
use crate::ui::model::on_call::cases;
use crate::ui::model::on_call::listing::Listed;
use controller::Controller;
use yew::prelude::*;

const STYLE: &str = include_str!("../../../../../static/on-call.css");

pub(in crate::ui) type DrawCase = fn(&'static Listed, &'static Opening, Prefs) -> Html;

/// Filled by the chunk `on_call`.
pub(in crate::ui) static ON_CALL_SLOT: Slot<DrawCase> = Slot::new();

pub(in crate::ui) static ON_CALL: DrawCase = |listed, opening, prefs| html! { <><Sheet css={STYLE} /><Controller case={cases::of(listed)} {opening} {prefs} /></> };
