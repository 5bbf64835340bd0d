//! How a checklist is written.

/// A goal that is met at the first step at which all its lines hold. The page shows those same lines.
/// [`task`](crate::task) takes the same syntax, so this is needed only where several tasks share a goal.
///
/// ```text
/// checklist!(|world, step, it: Progress| {
///     never inputs(step).any(is_pause) => ("no node is ever paused", "没有节点被暂停过");
///     it.queries >= 2 => ("two apps query: {} so far", "两个应用查询：已有 {} 个", it.queries);
/// })
/// ```
///
/// The third parameter is optional, and names a [`Memory`](crate::Memory). While the lines are shown, `step` is empty.
///
/// | line | holds |
/// | --- | --- |
/// | `TEST => WORDS;` | while the test is true |
/// | `once TEST => WORDS;` | from the first step at which it is true |
/// | `never TEST => WORDS;` | until the first step at which it is true, and is then lost |
/// | `milestone TEST => WORDS;`, `milestone once TEST => WORDS;` | as without `milestone`, and also whenever the next line holds. So it shows the way, and rules out no solution. |
/// | `waits SPAN, since START => WORDS;` | from so long after `START`, an `Option<Micros>`. The page adds the time. |
/// | `lasts SPAN;`, as the last line | once all the others have held together for so long |
///
/// After a test, `, impossible_if TEST` says when the line can never hold again, and `, due TIME` when it will hold by waiting, as an
/// `Option<Micros>`. Words are `("English", "中文")`, the same with values for their `{}`, or `(|lang| STRING)`.
#[macro_export]
macro_rules! checklist {
    (|$world:pat_param, $step:pat_param| $lines:tt) => {
        $crate::checklist!(|$world, $step, _memory: ()| $lines)
    };
    (|$world:pat_param, $step:pat_param, $it:ident: $memory:ty| { $($lines:tt)+ }) => {
        $crate::Checklist::<<This as $crate::session::Lesson>::P, $memory>::new(|$world, $step, $it, lines| {
            $crate::checklist_lines!(lines; $($lines)+);
        })
    };
}

/// Passes the lines of a checklist to a [`Lines`](crate::Lines), the last one first.
#[doc(hidden)]
#[macro_export]
macro_rules! checklist_lines {
    (@words $lines:ident, $lang:ident, ($en:literal, $zh:literal)) => { $lines.set_text($lang, &[$en, $zh]) };
    (@words $lines:ident, $lang:ident, (|$named:ident| $words:expr)) => {
        let $named = $lang;
        $lines.set_words($words)
    };
    (@words $lines:ident, $lang:ident, ($($text:tt)+)) => { $lines.set_words($crate::engine::i18n::say!($lang, $($text)+)) };
    (@$kind:ident $lines:ident; $test:expr $(, impossible_if $lost:expr)? $(, due $due:expr)? => $words:tt; $($later:tt)*) => {
        $crate::checklist_lines!($lines; $($later)*);
        let is_true = $lines.needs($crate::LineKind::$kind) && $test;
        if let Some(lang) = $lines.check($crate::LineKind::$kind, is_true) {
            $crate::checklist_lines!(@words $lines, lang, $words);
            $($lines.set_lost($lost);)?
            $($lines.set_due($due);)?
        }
    };
    ($lines:ident;) => {};
    ($lines:ident; lasts $span:expr;) => { $lines.lasts($span); };
    ($lines:ident; waits $span:expr, since $since:expr => $words:tt; $($later:tt)*) => {
        $crate::checklist_lines!($lines; $($later)*);
        if let Some(lang) = $lines.wait($since, $span) {
            $crate::checklist_lines!(@words $lines, lang, $words);
        }
    };
    ($lines:ident; once $($rest:tt)+) => { $crate::checklist_lines!(@Once $lines; $($rest)+); };
    ($lines:ident; never $($rest:tt)+) => { $crate::checklist_lines!(@Never $lines; $($rest)+); };
    ($lines:ident; milestone once $($rest:tt)+) => { $crate::checklist_lines!(@MilestoneOnce $lines; $($rest)+); };
    ($lines:ident; milestone $($rest:tt)+) => { $crate::checklist_lines!(@Milestone $lines; $($rest)+); };
    ($lines:ident; $($rest:tt)+) => { $crate::checklist_lines!(@Now $lines; $($rest)+); };
}
