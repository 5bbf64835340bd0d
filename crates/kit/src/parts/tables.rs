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

/// A parameter: its key, its allowed values, its default, and its name and help in English and Chinese. Values are
/// `flag`, `one of` some numbers, a choice `among` names (numbered from zero, or `from` another number), a range, the
/// variants in a [`broken`] table, or the rules in a [`built`] table. `param!(latency 1..=100, 20)` is the mean
/// delay in milliseconds that [`crate::world`] takes.
#[macro_export]
macro_rules! param {
    (latency $low:literal..=$high:literal, $default:literal) => {
        $crate::param!(
            "latency_ms", $low..=$high "ms", $default, "Message delay, mean", "消息平均延迟",
            "Each message takes between ½ and 1½ times this.", "实际延迟在其一半到一倍半之间。"
        )
    };
    // The last parameter of a lesson whose protocol was corrected. Its words say what the first edition does.
    (edition $en:literal, $zh:literal $(,)?) => {
        $crate::param!(
            "edition", among from 1 ["1" "As in old links" "与旧链接相同", "2" "Corrected" "已修正"], "2",
            "Rules", "规则版本", $en, $zh
        )
    };
    ($key:literal, flag, $default:literal, $($words:literal),+ $(,)?) => {
        $crate::param!(@ $key, $crate::session::ParamKind::Flag, $default, $($words),+)
    };
    ($key:literal, one of [$($value:literal),+], $default:literal, $($words:literal),+ $(,)?) => {
        $crate::param!(@ $key, $crate::session::ParamKind::Choice(const {
            &[$($crate::session::Choice {
                value: $value,
                name: stringify!($value),
                label: $crate::engine::i18n::Text::new(stringify!($value), stringify!($value)),
            }),+]
        }), $default, $($words),+)
    };
    ($key:literal, among [$($names:tt)+], $($rest:literal),+ $(,)?) => {
        $crate::param!($key, among from 0 [$($names)+], $($rest),+)
    };
    (
        $key:literal, among from $first:literal [$($name:literal $en:literal $zh:literal),+ $(,)?], $default:literal,
        $($words:literal),+ $(,)?
    ) => {
        $crate::param!(@ $key, $crate::session::ParamKind::Choice(const {
            const NAMES: &[&str] = &[$($name),+];
            &[$($crate::session::Choice {
                value: $crate::position(NAMES, $name) + $first,
                name: $name,
                label: $crate::engine::i18n::Text::new($en, $zh),
            }),+]
        }), $crate::position(&[$($name),+], $default) + $first, $($words),+)
    };
    ($key:literal, variants $choices:ident, $($help:literal),+ $(,)?) => {
        $crate::param!(
            @ $key, $crate::session::ParamKind::Choice(&$choices), 0,
            "Broken on purpose", "故意出错", $($help),+
        )
    };
    ($key:literal, built of $rules:ident) => {
        $crate::param!(
            @ $key, $crate::session::ParamKind::Rule(&$rules), 0, "Built by you", "自己搭的规则",
            "Lines of a rule, as the tab \"Build\" puts them together.",
            "“搭规则”一栏里选出来的各行。"
        )
    };
    ($key:literal, $low:literal..=$high:literal, $($rest:literal),+ $(,)?) => {
        $crate::param!($key, $low..=$high "", $($rest),+)
    };
    ($key:literal, $low:literal..=$high:literal $unit:literal, $default:literal, $($words:literal),+ $(,)?) => {
        $crate::param!(
            @ $key, $crate::session::ParamKind::Range($low, $high, $unit), $default, $($words),+
        )
    };
    (@ $key:literal, $kind:expr, $default:expr, $en:literal, $zh:literal, $help_en:literal, $help_zh:literal) => {
        $crate::session::Param {
            key: $key,
            label: $crate::engine::i18n::Text::new($en, $zh),
            help: $crate::engine::i18n::Text::new($help_en, $help_zh),
            kind: $kind,
            default: $default,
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
/// `refutations`, as in `teaching!([lost, storm], tasks)`. A story that could not be told as declared does not compile.
#[macro_export]
macro_rules! teaching {
    ([$($stories:tt)+], $($tasks:ident)::+) => {
        $crate::scripts![$($stories)+];
        const HAS_CONDITIONS: bool = false;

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

/// The stories of a lesson without [`scripts`], each with its name in addresses and its minutes.
#[doc(hidden)]
#[macro_export]
macro_rules! stories {
    ($($name:literal $minutes:literal),+ $(,)?) => {
        &[$($crate::session::Story::new($name, $minutes)),+]
    };
}

/// The broken variants, one per row: the name, the label in English and Chinese, the settings to search in, the
/// property it breaks and within how many random runs, the extra settings of the smallest run that shows it, and the
/// seed of that run, whose script is `scripts/variant.<name>.txt`. Defines `VARIANTS` (the parameter's choices) and
/// `BROKEN`.
#[macro_export]
macro_rules! broken {
    (
        correct $correct_en:literal $correct_zh:literal;
        $($name:literal $en:literal $zh:literal
            [$($given:tt)*] breaks $property:literal in $runs:literal,
            shown [$($shown:tt)*] by $seed:literal;)+
    ) => {
        const NAMES: &[&str] = &["none", $($name),+];

        static VARIANTS: [$crate::session::Choice; NAMES.len()] = [
            $crate::session::Choice {
                value: 0,
                name: "none",
                label: $crate::engine::i18n::Text::new($correct_en, $correct_zh),
            },
            $($crate::session::Choice {
                value: $crate::position(NAMES, $name),
                name: $name,
                label: $crate::engine::i18n::Text::new($en, $zh),
            }),+
        ];

        /// The broken variants: where each is looked for, and the run that shows it.
        pub static BROKEN: [$crate::session::Breakage; NAMES.len() - 1] = [
            $($crate::session::Breakage {
                variant: $name,
                params: $crate::given![
                    $crate::given![$($given)*]; "variant" = $name
                ],
                property: $property,
                runs_max: $runs,
                shown_in: $crate::given![
                    $crate::given![$($given)*],
                    $crate::given![$($shown)*]; "variant" = $name
                ],
                seed: $seed,
                script: $crate::script!("variant.", $name, ".txt"),
            }),+
        ];
    };
}

/// The rules that a learner can build, each with its lines: the line's role in the rule, its name, and the protocol
/// variant that omits or adds it. `in` introduces settings, applied on top of those of the rule's task, in which the
/// search finds each mistake quickly. Defines `RULES`.
#[macro_export]
macro_rules! built {
    ($($rule:literal $(in [$($key:literal = $value:literal),+])? { $($part:ident $line:literal $variant:path;)+ })+) => {
        /// The rules that a learner can build.
        pub static RULES: [$crate::session::Rule; const { [$($rule),+].len() }] = [
            $($crate::session::Rule {
                id: $rule,
                tried_in: &[$($(($key, concat!($value))),+)?],
                lines: &[$($crate::session::Line {
                    id: $line,
                    part: $crate::session::Part::$part,
                    variant: stringify!($variant),
                    number: $variant as u32,
                }),+],
            }),+
        ];
    };
}

/// A task: its id, the settings that it is set in, and its goal. That is the lines of a [`checklist`](crate::checklist!),
/// or `breaks "property"`, or `breaks "property" after` a checklist of milestones, or any monitor. Its scripts are
/// `scripts/<id>.txt`, which solves it, and `scripts/<id>.tempting.txt`, which does not.
#[macro_export]
macro_rules! task {
    ($id:literal, [$($given:tt)*], |$($lines:tt)+) => {
        $crate::task!($id, [$($given)*], $crate::checklist!(|$($lines)+))
    };
    ($id:literal, [$($given:tt)*], breaks $property:literal after $($lines:tt)+) => {
        $crate::task!(
            @ $id, $crate::given![$($given)*],
            $crate::checklist!($($lines)+).leading_to($crate::breaks::<This>($id, $crate::given![$($given)*], $property))
        )
    };
    ($id:literal, [$($given:tt)*], breaks $property:literal) => {
        $crate::task!(
            @ $id, $crate::given![$($given)*],
            $crate::breaks::<This>(
                $id, $crate::given![$($given)*], $property
            )
        )
    };
    ($id:literal, [$($given:tt)*], $monitor:expr) => {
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

/// The refutation of a common mistake: its id, the name of the script, the settings of the run,
/// and what the run shows: `|world, step| TEST`, `solves "task"`, `breaks "property"`, or a monitor.
#[macro_export]
macro_rules! mistake {
    ($id:literal, $script:literal, [$($given:tt)*], |$($test:tt)+) => {
        $crate::mistake!($id, $script, [$($given)*], $crate::when::<<This as $crate::session::Lesson>::P>(|$($test)+))
    };
    ($id:literal, $script:literal, [$($given:tt)*], solves $task:literal) => {
        $crate::mistake!(@ $id, $script, $crate::given![$($given)*], $crate::solves::<This>($id, $task))
    };
    ($id:literal, $script:literal, [$($given:tt)*], breaks $property:literal) => {
        $crate::mistake!(
            @ $id, $script, $crate::given![$($given)*],
            $crate::breaks::<This>(
                $id, $crate::given![$($given)*], $property
            )
        )
    };
    ($id:literal, $script:literal, [$($given:tt)*], $monitor:expr) => {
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
