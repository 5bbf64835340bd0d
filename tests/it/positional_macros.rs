//! The released forms of the kit's table macros, whose values have no names, mean the same as the forms with names.

use kit::scene::Tint;
use kit::session::Wanted;
use kit::{messages, notes, param};
use netsplit::i18n::Lang;
use netsplit::lessons::cache::protocol::Variant;

#[test]
fn parameters_are_the_same() {
    let pairs = [
        (param!("k", flag, 1, "a", "b", "c", "d"), param!("k", flag, default: 1, label: ("a", "b"), help: ("c", "d"))),
        (
            param!("k", -1..=9, 2, "a", "b", "c", "d",),
            param!("k", -1..=9, default: 2, label: ("a", "b"), help: ("c", "d")),
        ),
        (
            param!("k", one of [3, 5], 5, "a", "b", "c", "d"),
            param!("k", one of [3, 5], default: 5, label: ("a", "b"), help: ("c", "d")),
        ),
        (
            param!("k", among ["x" "e" "f", "y" "g" "h"], "y", "a", "b", "c", "d"),
            param!("k", among ["x" => ("e", "f"), "y" => ("g", "h")], default: "y", label: ("a", "b"), help: ("c", "d")),
        ),
        (param!(latency 1..=60, 50), param!(latency 1..=60, default: 50)),
        (param!(edition "c", "d"), param!(edition, help: ("c", "d"))),
    ];
    for (positional, named) in pairs {
        assert_eq!(format!("{positional:?}"), format!("{named:?}"));
    }
}

#[test]
fn rules_are_the_same() {
    let positional = {
        kit::built! { "r" in ["apps" = 2] { Needed "a" Variant::NoLease; Wrong "b" Variant::DeleteFirst; } }
        format!("{RULES:?}")
    };
    kit::built! {
        rule "r", search_settings: ["apps" = 2] {
            line "a" => { role: Needed, if_left_out: Variant::NoLease }
            line "b" => { role: Wrong, if_included: Variant::DeleteFirst }
        }
    }
    assert_eq!(positional, format!("{RULES:?}"));
}

#[test]
fn rows_of_messages_are_the_same() {
    let message = 7;
    for wanted in [Wanted::Style, Wanted::Label(Lang::En), Wanted::Description(Lang::Zh)] {
        let positional = messages! { wanted, match message {
            value => Data Asks "S" "on_store" ("a", "b") + {(value.to_string(), Tint(1))}, ("c {value}", "d {value}");
        }};
        let named = messages! { wanted, match message {
            value => {
                kind: Data, exchange: Asks, letters: "S", handler: "on_store",
                label: ("a", "b"), chip: (value.to_string(), Tint(1)), description: ("c {value}", "d {value}"),
            }
        }};
        assert_eq!(positional, named);
    }
}

#[test]
fn rows_of_notes_are_the_same() {
    let (world, lang) = (Some(()), Lang::Zh);
    for note in [0, 1] {
        let positional = notes! { world, lang, match note {
            term if term > 0 => Major ("a", "b"), repeated ("c", "d"), mark Role, begins ("e", "f") {Tint(1)};
            _ => Minor ("a", "b"), moment "g" "h", ends state;
        }};
        let named = notes! { world, lang, match note {
            term if term > 0 => {
                rank: Major, text: ("a", "b"), text_if_repeated: ("c", "d"),
                timeline_mark: Role, begins_state: ("e", "f"), tint: Tint(1),
            }
            _ => { rank: Minor, text: ("a", "b"), history_label: ("g", "h"), ends_state: true }
        }};
        assert_eq!(positional, named);
    }
}
