//! Macros for the rows of a lesson's tables. A row names its lesson's type as `This`, which the
//! file of the table brings in.

/// A script from `scripts/` in a lesson's folder. The page opens stored runs by their links, so a
/// first visit does not wait for scripts.
#[macro_export]
macro_rules! script {
    ($($part:expr),+) => {
        if cfg!(target_arch = "wasm32") {
            ""
        } else {
            include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/scripts/", $($part),+))
        }
    };
}

/// Settings by name: `given!["variant" = "none", "nodes" = 5]`. After lists of settings and a
/// semicolon, they come on top of those: `given![STORM; "clients" = 1]`.
#[macro_export]
macro_rules! given {
    ($($list:expr),*; $($key:literal = $value:literal),*) => {
        const {
            const PARTS: &[&[$crate::Setting]] =
                &[$($list,)* $crate::given![$($key = $value),*]];
            &$crate::joined_settings::<{ $crate::total(PARTS) }>(PARTS)
        }
    };
    ($($key:literal = $value:literal),* $(,)?) => {
        const {
            &$crate::by_name(
                <This as $crate::session::Lesson>::PARAMS,
                [$(($key, concat!($value))),*],
            )
        }
    };
}

/// The number of a choice, by its name: `choice!("mode" = "hybrid")`. A name that is not there does not compile.
#[macro_export]
macro_rules! choice {
    ($key:literal = $value:literal) => {
        const { $crate::by_name(<This as $crate::session::Lesson>::PARAMS, [($key, concat!($value))])[0].1 }
    };
}

/// Whether a parameter has one of these values: `chosen!(params, "mode" = "hybrid" | "backup")`.
#[macro_export]
macro_rules! chosen {
    ($params:expr, $key:literal = $($value:literal)|+) => {{
        let value = $params.get(<This as $crate::session::Lesson>::PARAMS, $key);
        $(value == $crate::choice!($key = $value))||+
    }};
}

/// The [`Condition`](crate::session::Condition) that follows `when` in a row.
#[doc(hidden)]
#[macro_export]
macro_rules! condition {
    () => { None };
    ([$($key:literal = $($value:literal)|+),+]) => {{
        fn holds(params: &$crate::session::Params) -> bool {
            $($crate::chosen!(params, $key = $($value)|+))&&+
        }
        Some(holds)
    }};
    ($function:ident) => { Some($function) };
}

/// A parameter of a lesson or an experiment.
///
/// ```text
/// param!("task_ms", 200..=2_000 "ms", default: 1_000,
///     label: ("A task takes", "任务用时"),
///     help: ("On a straggler it takes ten times as long.", "在掉队者上要用十倍的时间。"))
/// ```
///
/// | after the key | the values are |
/// | --- | --- |
/// | `1..=9`, `1..=9 "ms"` | a range, with its unit |
/// | `flag` | off (0) and on (1) |
/// | `one of [3, 5]` | these numbers |
/// | `among ["name" => ("English", "中文")]` | these names, numbered from zero; `among from 1 […]` starts at one |
/// | `variants VARIANTS` | the rows of [`broken`](crate::broken); it takes only `help` |
/// | `built of RULES` | the rules of [`built`](crate::built); it takes nothing else |
///
/// With `when: ["mode" = "hybrid" | "backup"]` after the default, the page offers the parameter only under those
/// settings. All keys in the list must fit. The name of a `fn(&Params) -> bool` may stand in the list's place. A single
/// choice takes its condition after its label: `"ring" => ("Ring", "环") when ["mode" = "snapshots"]`.
///
/// `param!(latency 1..=100, default: 20)` is the mean delay in milliseconds that [`crate::world`] takes.
/// `param!(edition, newest: 2, help: (…))` is appended to the parameters of a corrected lesson. Its help says what the
/// earlier editions do wrong.
#[macro_export]
macro_rules! param {
    (latency $low:literal..=$high:literal, $(default:)? $default:literal) => {
        $crate::param!("latency_ms", $low..=$high "ms", default: $default,
            label: ("Message delay, mean", "消息平均延迟"),
            help: ("Each message takes between ½ and 1½ times this.", "实际延迟在其一半到一倍半之间。"))
    };
    (edition, newest: $newest:literal, $($help:tt)+) => {
        $crate::param!(@ "edition",
            $crate::session::ParamKind::Choice(const { &$crate::editions::<$newest>() }), $newest,
            label: ("Rules", "规则版本"), $($help)+)
    };
    ($key:literal, flag, default: $default:literal, $($texts:tt)+) => {
        $crate::param!(@ $key, $crate::session::ParamKind::Flag, $default, $($texts)+)
    };
    ($key:literal, one of [$($value:literal),+], default: $default:literal, $($texts:tt)+) => {
        $crate::param!(@ $key, $crate::session::ParamKind::Choice(const {
            &[$($crate::session::Choice {
                value: $value,
                name: stringify!($value),
                label: $crate::engine::i18n::Text::new(stringify!($value), stringify!($value)),
                when: None,
            }),+]
        }), $default, $($texts)+)
    };
    ($key:literal, among [$($names:tt)+], $($rest:tt)+) => {
        $crate::param!($key, among from 0 [$($names)+], $($rest)+)
    };
    (
        $key:literal, among from $first:literal [$($name:literal => $label:tt $(when $when:tt)?),+ $(,)?],
        default: $default:literal, $($texts:tt)+
    ) => {
        $crate::param!(@ $key, $crate::session::ParamKind::Choice(const {
            const NAMES: &[&str] = &[$($name),+];
            &[$($crate::session::Choice {
                value: $crate::position(NAMES, $name) + $first,
                name: $name,
                label: $crate::engine::i18n::Text::new $label,
                when: $crate::condition!($($when)?),
            }),+]
        }), $crate::position(&[$($name),+], $default) + $first, $($texts)+)
    };
    ($key:literal, variants $choices:ident, help: $help:tt $(,)?) => {
        $crate::param!(@ $key, $crate::session::ParamKind::Choice(&$choices), 0,
            label: ("Broken on purpose", "故意出错"), help: $help)
    };
    ($key:literal, built of $rules:ident) => {
        $crate::param!(@ $key, $crate::session::ParamKind::Rule(&$rules), 0,
            label: ("Built by you", "自己搭的规则"),
            help: ("Lines of a rule, as the tab \"Build\" puts them together.", "“搭规则”一栏里选出来的各行。"))
    };
    ($key:literal, $low:literal..=$high:literal $($unit:literal)?, default: $default:literal, $($texts:tt)+) => {
        $crate::param!(@ $key, $crate::session::ParamKind::Range($low, $high, concat!($($unit)?)), $default, $($texts)+)
    };
    (@ $key:literal, $kind:expr, $default:expr, $(when: $when:tt,)? label: $label:tt, help: $help:tt $(,)?) => {
        $crate::session::Param {
            key: $key,
            label: $crate::engine::i18n::Text::new $label,
            help: $crate::engine::i18n::Text::new $help,
            kind: $kind,
            default: $default,
            when: $crate::condition!($($when)?),
        }
    };
}

/// One of several short lessons: its title in English and Chinese, and the settings that choose it.
#[macro_export]
macro_rules! track {
    ($en:literal, $zh:literal, [$($given:tt)*]) => {
        $crate::session::Track {
            title: $crate::engine::i18n::Text::new($en, $zh),
            params: $crate::given![$($given)*],
        }
    };
}

/// In `impl Teaching`: the modules of a lesson's stories, in order. Each has a [`Script`](crate::session::story::Script)
/// called `SCRIPT`.
#[macro_export]
macro_rules! scripts {
    ($($($story:ident)::+),+ $(,)?) => {
        const SCRIPTS: &'static [$crate::session::story::Script<Self::P>] = &[$($($story)::+::SCRIPT),+];
        const WITHOUT: &'static [$crate::session::Without] = {
            use $crate::session::story::Script;
            &Script::replays::<{ Script::replays::<0>(Self::SCRIPTS).1 }>(Self::SCRIPTS).0
        };
    };
}

/// In `impl Teaching`: the modules of the stories, as for [`scripts`], and the module that has the functions `tasks` and
/// `refutations`, as in `teaching!([lost, storm], tasks)`. A lesson with challenges adds its `HARMS` as a third argument.
/// A story that could not be told as declared does not compile.
#[macro_export]
macro_rules! teaching {
    ([$($stories:tt)+], $($tasks:ident)::+ $(, $harms:path)?) => {
        $crate::scripts![$($stories)+];
        $(const HARMS: &'static [$crate::session::harm::TaskHarm<Self::P>] = $harms;)?

        fn tasks() -> Vec<$crate::session::Task<Self::P>> {
            const { $crate::session::story::Script::check(Self::SCRIPTS) };
            $($tasks)::+::tasks()
        }
        fn refutations() -> Vec<$crate::session::Refutation<Self::P>> {
            $($tasks)::+::refutations()
        }
    };
}

/// In `impl Lesson`: its `STORIES` and `TRACKS`, computed from its [`scripts`].
#[macro_export]
macro_rules! listed_stories {
    () => {
        const STORIES: &'static [$crate::session::Story] = {
            use $crate::session::{Teaching, story::Script};
            &Script::stories::<{ Self::SCRIPTS.len() }>(Self::SCRIPTS)
        };
        const TRACKS: &'static [$crate::session::Track] = {
            use $crate::session::{Teaching, story::Script};
            &Script::tracks::<{ Self::SCRIPTS.len() }>(Self::SCRIPTS)
        };
    };
}

/// The correct protocol and its broken variants.
///
/// ```text
/// broken! {
///     Variant::None => { label: ("Correct", "正确的算法") }
///     Variant::NoLease => {
///         id: "no-lease",
///         label: ("No lease", "没有租约"),
///         when: ["mode" = "cache"],
///         settings: ["clients" = 2],
///         breaks: "fresh",
///         found_within_runs: 100,
///         example_settings: ["nodes" = 3],
///         example_seed: 1,
///     }
/// }
/// ```
///
/// With the `settings`, a search under random faults must break the property within so many runs. The example is the
/// smallest run that shows the bug. Its settings come on top, and its script is `scripts/variant.<id>.txt`. Both lists
/// of settings are optional, and so is `when`, which is as in [`param`](crate::param).
///
/// The macro defines `VARIANTS`, the choices of the parameter `variant`; `VARIANT_BY_CHOICE`, the protocol's variant for
/// each choice; and `BROKEN`. Links store a row's position, so add new rows at the end.
#[macro_export]
macro_rules! broken {
    (
        $type:ident::$correct:ident => { label: $correct_label:tt $(,)? }
        $($variant:expr => $row:tt)+
    ) => {
        const VARIANT_BY_CHOICE: &[$type] = &[$type::$correct, $($variant),+];
        $crate::broken!(@ $correct_label $($row)+);
    };
    (@ $correct_label:tt $({
        id: $id:literal,
        label: $label:tt,
        $(when: $when:tt,)?
        $(settings: [$($settings:tt)*],)?
        breaks: $property:literal,
        found_within_runs: $runs:literal,
        $(example_settings: [$($example_settings:tt)*],)?
        example_seed: $seed:literal $(,)?
    })+) => {
        const NAMES: &[&str] = &["none", $($id),+];

        static VARIANTS: [$crate::session::Choice; NAMES.len()] = [
            $crate::session::Choice {
                value: 0,
                name: "none",
                label: $crate::engine::i18n::Text::new $correct_label,
                when: None,
            },
            $($crate::session::Choice {
                value: $crate::position(NAMES, $id),
                name: $id,
                label: $crate::engine::i18n::Text::new $label,
                when: $crate::condition!($($when)?),
            }),+
        ];

        /// The broken variants: where each is looked for, and the run that shows it.
        pub static BROKEN: [$crate::session::Breakage; NAMES.len() - 1] = [
            $($crate::session::Breakage {
                variant: $id,
                params: $crate::given![$crate::given![$($($settings)*)?]; "variant" = $id],
                property: $property,
                runs_max: $runs,
                shown_in: $crate::given![
                    $crate::given![$($($settings)*)?],
                    $crate::given![$($($example_settings)*)?]; "variant" = $id
                ],
                seed: $seed,
                script: $crate::script!("variant.", $id, ".txt"),
            }),+
        ];
    };
}

/// The rules that a learner can put together from lines, in the tab *Build*. Defines `RULES`.
///
/// ```text
/// built! {
///     rule "fencing", search_settings: ["clients" = 2] {
///         line "stop" => { role: Needed, if_left_out: Variant::IgnoresLease }
///         line "restart" => { role: Wrong, if_included: Variant::LeaseAtRestart }
///     }
/// }
/// ```
///
/// A line has its [role](crate::session::Part), and the variant that the protocol runs if a needed line is left out, or
/// another line is included. The optional `search_settings` come on top of those of the rule's task, so that the search
/// finds each mistake quickly. Before them, `when` may say [when the rule is offered](crate::param).
#[macro_export]
macro_rules! built {
    ($(rule $rule:literal $(, when: $when:tt)? $(, search_settings: [$($key:literal = $value:literal),+])? {
        $(line $line:literal => { role: $role:ident, $condition:ident: $variant:path })+
    })+) => {
        /// The rules that a learner can build.
        pub static RULES: [$crate::session::Rule; const { [$($rule),+].len() }] = [
            $($crate::session::Rule {
                id: $rule,
                when: $crate::condition!($($when)?),
                tried_in: &[$($(($key, concat!($value))),+)?],
                lines: &[$($crate::session::Line {
                    id: $line,
                    part: $crate::built!(@role $role $condition),
                    variant: stringify!($variant),
                    number: $variant as u32,
                }),+],
            }),+
        ];
    };
    (@role Needed if_left_out) => { $crate::session::Part::Needed };
    (@role Wrong if_included) => { $crate::session::Part::Wrong };
    (@role Idle if_included) => { $crate::session::Part::Idle };
}

/// A task: its id, the `settings:` that it is set in, and its goal. That is the lines of a [`checklist`](crate::checklist!),
/// or `breaks "property"`, or `breaks "property" after` a checklist of milestones, or any monitor. Its scripts are
/// `scripts/<id>.txt`, which solves it, and `scripts/<id>.tempting.txt`, which does not.
#[macro_export]
macro_rules! task {
    ($id:literal, $(settings:)? [$($given:tt)*], |$($lines:tt)+) => {
        $crate::task!($id, [$($given)*], $crate::checklist!(|$($lines)+))
    };
    ($id:literal, $(settings:)? [$($given:tt)*], breaks $property:literal after $($lines:tt)+) => {
        $crate::task!(
            @ $id, $crate::given![$($given)*],
            $crate::checklist!($($lines)+).leading_to($crate::breaks::<This>($id, $crate::given![$($given)*], $property))
        )
    };
    ($id:literal, $(settings:)? [$($given:tt)*], breaks $property:literal) => {
        $crate::task!(
            @ $id, $crate::given![$($given)*],
            $crate::breaks::<This>(
                $id, $crate::given![$($given)*], $property
            )
        )
    };
    ($id:literal, $(settings:)? [$($given:tt)*], $monitor:expr) => {
        $crate::task!(
            @ $id, $crate::given![$($given)*],
            $crate::goal($id, $monitor)
        )
    };
    (@ $id:literal, $params:expr, $goal:expr) => {
        $crate::session::Task {
            id: $id,
            params: $params,
            goal: $goal,
            solution: $crate::script!($id, ".txt"),
            tempting: $crate::script!($id, ".tempting.txt"),
        }
    };
}

/// The refutation of a common mistake: its id, the name of its `script:`, the `settings:` of the run,
/// and what the run shows: `|world, step| TEST`, `solves "task"`, `breaks "property"`, or a monitor.
#[macro_export]
macro_rules! mistake {
    ($id:literal, $(script:)? $script:literal, $(settings:)? [$($given:tt)*], |$($test:tt)+) => {
        $crate::mistake!($id, $script, [$($given)*], $crate::when::<<This as $crate::session::Lesson>::P>(|$($test)+))
    };
    ($id:literal, $(script:)? $script:literal, $(settings:)? [$($given:tt)*], solves $task:literal) => {
        $crate::mistake!(@ $id, $script, $crate::given![$($given)*], $crate::solves::<This>($id, $task))
    };
    ($id:literal, $(script:)? $script:literal, $(settings:)? [$($given:tt)*], breaks $property:literal) => {
        $crate::mistake!(
            @ $id, $script, $crate::given![$($given)*],
            $crate::breaks::<This>(
                $id, $crate::given![$($given)*], $property
            )
        )
    };
    ($id:literal, $(script:)? $script:literal, $(settings:)? [$($given:tt)*], $monitor:expr) => {
        $crate::mistake!(
            @ $id, $script, $crate::given![$($given)*],
            $crate::goal($id, $monitor)
        )
    };
    (@ $id:literal, $script:literal, $params:expr, $shows:expr) => {
        $crate::session::Refutation {
            id: $id,
            params: $params,
            script: $crate::script!($script, ".txt"),
            shows: $shows,
        }
    };
}
