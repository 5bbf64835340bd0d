//! The bin, on any page that lists documents.

use crate::i18n::{Lang, say};
use crate::ui::browser::sheet::Sheet;
use crate::ui::model::documents::bin::Binned;
use yew::prelude::*;

const STYLE: &str =
    ".bin summary { min-height: var(--target); align-content: center; color: var(--accent); cursor: pointer; }
.bin li { display: flex; flex-wrap: wrap; gap: var(--s2); margin-top: var(--s2); }
.bin .btn { min-width: 0; white-space: normal; overflow-wrap: anywhere; }";

#[derive(Clone, PartialEq)]
pub enum BinAct {
    Restore(Binned),
    Erase(Binned),
}

/// Lists deleted documents by name, with buttons to restore or erase each. The style sheet is added even for an empty
/// bin, since other lists use the class `bin`.
pub fn bin(named: Vec<(String, Binned)>, on: &Callback<BinAct>, lang: Lang) -> Html {
    let press = |act: BinAct| on.reform(move |_: MouseEvent| act.clone());
    let row = |(name, binned): &(String, Binned)| {
        html! {
            <li>
                <button type="button" class="btn" onclick={press(BinAct::Restore(binned.clone()))}>
                    { say!(lang, "Bring back “{name}”", "恢复“{name}”") }
                </button>
                <button type="button" class="btn btn--danger" aria-label={say!(lang, "Delete for good: {name}", "彻底删除：{name}")}
                    onclick={press(BinAct::Erase(binned.clone()))}>{ lang.pick("Delete for good", "彻底删除") }</button>
            </li>
        }
    };
    html! {
        <>
            <Sheet css={STYLE} />
            if !named.is_empty() {
                <details class="bin" data-role="bin">
                    <summary>{ say!(lang, "Bin ({})", "回收站（{}）", named.len()) }</summary>
                    <p class="quiet">{ lang.pick(
                        "What you delete, or another tab overwrites, stays here until you delete it for good.",
                        "你删除的内容和被其他标签页覆盖的内容都留在这里，直到你将其彻底删除。",
                    ) }</p>
                    <ul>{ for named.iter().map(row) }</ul>
                </details>
            }
        </>
    }
}
