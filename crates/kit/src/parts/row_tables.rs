//! Tables of [`crate::session::Rows`]. A text in a row is either `("English", "中文", values…)` in the syntax of
//! [`engine::i18n::say`], or an expression in braces.

/// The rows of a lesson's messages.
///
/// A row has the message's [kind](crate::session::MessageKind), its [part](crate::session::Exchange) in an exchange,
/// its letters, its handler and its label of about 20 letters. After `+` comes the value that it carries, as words and
/// a colour. After a comma comes a full description, where the label leaves out something that a trace needs.
///
/// ```text
/// pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
///     kit::messages! { wanted, match message {
///         Ping { round } => Periodic Asks "P" "on_ping" ("ping", "探测"), ("ping {round}", "第 {round} 次探测");
///         Store(value) => Data Asks "S" "on_store" ("store", "保存") + {(value.to_string(), Tint(1))};
///         Stored => Data Acks "ok" "on_stored" ("stored", "已保存");
///     }}
/// }
/// ```
#[macro_export]
macro_rules! messages {
    ($wanted:ident, match $message:ident { $(
        $pattern:pat $(if $guard:expr)? => $kind:ident $exchange:ident $letters:literal $handler:literal
        $label:tt $(+ $chip:block)? $(, $description:tt)?;
    )+ }) => {{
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
/// A row has the note's [rank](crate::session::Rank) and its words, which follow the node's name in a sentence. They
/// may use `world` for names and settings, but not for state: old notes are described with the present world. Then come,
/// each optional: the words for a [`repeated`](crate::session::NoteRow::repeated) note, the `mark` on the timeline,
/// the `moment` in the strip, and the state that it `begins` or `ends`.
///
/// ```text
/// pub fn note(note: &Note, world: Option<&World<Raft>>, lang: Lang) -> NoteRow {
///     kit::notes! { world, lang, match note {
///         Elected(term) => Major ("wins term {term}", "赢得任期 {term}"), mark Role, begins ("leads", "领导") {Tint(1)};
///         Deposed => Major ("steps down", "退位"), mark Role, moment "steps down" "退位", ends state;
///         Voted(to) => Detail ("votes for {}", "投票给 {}", name(world, *to));
///     }}
/// }
/// ```
#[macro_export]
macro_rules! notes {
    ($world:ident, $lang:ident, match $note:ident { $(
        $pattern:pat $(if $guard:expr)? => $rank:ident $words:tt $(, repeated $repeated:tt)?
        $(, mark $mark:ident)? $(, moment $en:literal $zh:literal)? $(, begins $state:tt $tint:block)? $(, ends $ends:ident)?;
    )+ }) => {{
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
                $(
                    let $ends = $crate::session::Phase::Ends;
                    row.phase = Some($ends);
                )?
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
