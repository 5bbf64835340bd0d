//! The released forms of the table macros, whose values have no names. Each is translated to the form with names.

#[doc(hidden)]
#[macro_export]
macro_rules! positional_param {
    (edition $($help:literal),+ $(,)?) => { $crate::param!(edition, help: ($($help),+)) };
    ($key:literal, variants $choices:ident, $($help:literal),+ $(,)?) => {
        $crate::param!($key, variants $choices, help: ($($help),+))
    };
    ($key:literal, flag, $($rest:tt)+) => { $crate::positional_param!([$key, flag] $($rest)+) };
    ($key:literal, one of $values:tt, $($rest:tt)+) => { $crate::positional_param!([$key, one of $values] $($rest)+) };
    ($key:literal, among from $first:literal [$($name:literal $en:literal $zh:literal),+ $(,)?], $($rest:tt)+) => {
        $crate::positional_param!([$key, among from $first [$($name => ($en, $zh)),+]] $($rest)+)
    };
    ($key:literal, $low:literal..=$high:literal $($unit:literal)?, $($rest:tt)+) => {
        $crate::positional_param!([$key, $low..=$high $($unit)?] $($rest)+)
    };
    (@ $key:literal, $kind:expr, $default:expr, $en:literal, $zh:literal, $help_en:literal, $help_zh:literal) => {
        $crate::param!(@ $key, $kind, $default, label: ($en, $zh), help: ($help_en, $help_zh))
    };
    ([$($key_and_values:tt)+] $default:literal, $en:literal, $zh:literal, $help_en:literal, $help_zh:literal $(,)?) => {
        $crate::param!($($key_and_values)+, default: $default, label: ($en, $zh), help: ($help_en, $help_zh))
    };
    ($($unknown:tt)*) => {
        compile_error!("expected `param!(KEY, VALUES, default: VALUE, label: (EN, ZH), help: (EN, ZH))`")
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! positional_broken {
    (
        $correct_en:literal $correct_zh:literal;
        $($id:literal $en:literal $zh:literal
            $settings:tt breaks $property:literal in $runs:literal, shown $example_settings:tt by $seed:literal;)+
    ) => {
        $crate::broken!(@ ($correct_en, $correct_zh) $({
            id: $id,
            label: ($en, $zh),
            settings: $settings,
            breaks: $property,
            found_within_runs: $runs,
            example_settings: $example_settings,
            example_seed: $seed,
        })+);
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! positional_built {
    ($($rule:literal $(in $settings:tt)? { $($role:ident $line:literal $variant:path;)+ })+) => {
        $crate::built!($(rule $rule $(, search_settings: $settings)? {
            $(line $line => { role: $role, released: $variant })+
        })+);
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! positional_messages {
    ($wanted:ident, $message:ident, $(
        $pattern:pat $(if $guard:expr)? => $kind:ident $exchange:ident $letters:literal $handler:literal
        $label:tt $(+ $chip:block)? $(, $description:tt)?;
    )+) => {
        $crate::messages! { $wanted, match $message { $($pattern $(if $guard)? => {
            kind: $kind, exchange: $exchange, letters: $letters, handler: $handler,
            label: $label $(, chip: $chip)? $(, description: $description)?
        })+ }}
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! positional_notes {
    // The row ends a state, whatever word follows `ends`.
    (@ends $word:ident) => { true };
    ($world:ident, $lang:ident, $note:ident, $(
        $pattern:pat $(if $guard:expr)? => $rank:ident $text:tt $(, repeated $repeated:tt)? $(, mark $mark:ident)?
        $(, moment $en:literal $zh:literal)? $(, begins $state:tt $tint:block)? $(, ends $word:ident)?;
    )+) => {
        $crate::notes! { $world, $lang, match $note { $($pattern $(if $guard)? => {
            rank: $rank, text: $text $(, text_if_repeated: $repeated)? $(, timeline_mark: $mark)?
            $(, history_label: ($en, $zh))? $(, begins_state: $state, tint: $tint)?
            $(, ends_state: $crate::positional_notes!(@ends $word))?
        })+ }}
    };
}
