//! Tables of [`crate::session::Rows`]. A text in a row is either `("English", "中文", values…)` in the syntax of
//! [`engine::i18n::say`], or an expression in braces.

/// The rows of a lesson's messages. Write the fields in this order.
///
/// | field | holds |
/// | --- | --- |
/// | `kind` | a [`MessageKind`](crate::session::MessageKind), which gives the shape and the colour |
/// | `exchange` | its part in an [`Exchange`](crate::session::Exchange) |
/// | `letters` | its abbreviation in the glossary and the space-time diagram |
/// | `handler` | the name of the protocol's function that receives it |
/// | `label` | about 20 letters that travel with it on the stage |
/// | `chip`, optional | the value that it carries, as a text and a colour beside the label |
/// | `description`, optional | the full text, where the label leaves out something that a trace needs |
///
/// ```text
/// pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
///     kit::messages! { wanted, match message {
///         Store { value, round } => {
///             kind: Data, exchange: Asks, letters: "S", handler: "on_store",
///             label: ("store", "保存"), chip: (value.to_string(), Tint(1)),
///             description: ("store {value} in round {round}", "第 {round} 轮保存 {value}"),
///         }
///     }}
/// }
/// ```
#[macro_export]
macro_rules! messages {
    ($wanted:ident, match $message:ident { $($pattern:pat $(if $guard:expr)? => {
        kind: $kind:ident, exchange: $exchange:ident, letters: $letters:literal, handler: $handler:literal,
        label: $label:tt $(, chip: $chip:expr)? $(, description: $description:tt)? $(,)?
    })+ }) => {{
        use $crate::session::{Exchange, MessageKind, MessageRow, Wanted};
        let lang = $wanted.lang();
        match $message {
            $($pattern $(if $guard)? => {
                let text = match $wanted {
                    Wanted::Style => None,
                    $(Wanted::Description(_) => Some($crate::row_text!(lang, $description).into()),)?
                    _ => Some($crate::scene::Capsule::from($crate::row_text!(lang, $label))$(.with_chip($chip))?),
                };
                MessageRow::new(MessageKind::$kind, Exchange::$exchange, $letters, $handler, text)
            })+
        }
    }};
}

/// The rows of a lesson's notes.
///
/// A note is an event that a handler reports, such as winning an election. Only `rank` and `text` are required.
/// Write the fields in this order.
///
/// | field | holds |
/// | --- | --- |
/// | `rank` | its importance, a [`Rank`](crate::session::Rank) |
/// | `text` | the words that follow the node's name in a sentence |
/// | `text_if_repeated` | the words for a [`repeated`](crate::session::NoteRow::repeated) note |
/// | `timeline_mark` | a [`MarkKind`](crate::session::MarkKind) |
/// | `history_label` | a short label in the node's lane of the history strip |
/// | `begins_state`, `tint` | the name and the colour of a band that starts in that lane |
/// | `ends_state` | `true` if the band ends |
///
/// Texts may use `world` for names and settings, but not for state: old notes are described with the present world.
///
/// ```text
/// pub fn note(note: &Note, world: Option<&World<Raft>>, lang: Lang) -> NoteRow {
///     kit::notes! { world, lang, match note {
///         Elected(term) => {
///             rank: Major, text: ("wins term {term}", "赢得任期 {term}"),
///             timeline_mark: Role, begins_state: ("leads", "领导"), tint: Tint(1),
///         }
///         Voted(to) => { rank: Detail, text: ("votes for {}", "投票给 {}", name(world, *to)) }
///     }}
/// }
/// ```
#[macro_export]
macro_rules! notes {
    ($world:ident, $lang:ident, match $note:ident { $($pattern:pat $(if $guard:expr)? => {
        rank: $rank:ident, text: $words:tt
        $(, text_if_repeated: $repeated:tt)?
        $(, timeline_mark: $mark:ident)?
        $(, history_label: ($en:literal, $zh:literal))?
        $(, begins_state: $state:tt, tint: $tint:expr)?
        $(, ends_state: $ends:expr)? $(,)?
    })+ }) => {{
        use $crate::session::{NoteRow, Rank};
        match $note {
            $($pattern $(if $guard)? => {
                #[allow(unused_variables)]
                let words: String = match $world {
                    Some($world) => $crate::row_text!($lang, $words).into(),
                    None => String::new(),
                };
                #[allow(unused_mut)]
                let mut row = NoteRow::new(Rank::$rank, words);
                $(row.repeated = $world.map(|_| $crate::row_text!($lang, $repeated).into());)?
                $(row.mark = Some($crate::session::MarkKind::$mark);)?
                $(row.moment = Some($lang.pick($en, $zh));)?
                $(
                    #[allow(unused_variables)]
                    let state = $world.map(|$world| $crate::row_text!($lang, $state).into());
                    row.phase = Some($crate::session::Phase::Begins(state.unwrap_or_default(), $tint));
                )?
                $(if $ends {
                    row.phase = Some($crate::session::Phase::Ends);
                })?
                row
            })+
        }
    }};
}

/// One text of a row.
#[doc(hidden)]
#[macro_export]
macro_rules! row_text {
    ($lang:ident, ($($text:tt)+)) => { $crate::engine::i18n::say!($lang, $($text)+) };
    ($lang:ident, { $text:expr }) => { $text };
}
