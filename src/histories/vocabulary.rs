//! What the name or the value of a field suggests. A suggestion can get a history refused, but never decides a verdict.

use super::datum::Datum;
use super::fields::is_same_name;

/// What a name suggests that its field holds.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub(super) enum Hint {
    /// Where, when or by whom an operation ran.
    Circumstance,
    /// What must hold for a change to happen.
    Condition,
    /// How long a change lasts.
    Lifetime,
    /// Which object is meant.
    Key,
    /// Which collection of keys is meant.
    Scope,
    /// What is written or read.
    Value,
    /// What is answered.
    Answer,
    /// How an operation ended.
    Outcome,
    /// That it went wrong.
    Error,
    /// That it went wrong, or how long it was allowed to take.
    Timeout,
    /// That it went well.
    Success,
    None,
}

const CIRCUMSTANCE: &str = "node server host hostname replica peer leader term client clerk process thread worker pid tid \
    session id uuid index seq seqno sequence trace span time timestamp ts date wall latency duration elapsed took attempt \
    attempts retry retries note notes comment description debug log logger level severity tag tags label test run seed \
    region zone dc shard api schema app";
const CONDITION: &str = "version ver rev revision generation etag expect expected old prev previous if cas compare cond \
    condition precondition nx xx 版本";
const LIFETIME: &str = "ttl expire expires expiry expiration lease";
const KEY: &str = "key k object obj register reg variable var lock mutex queue set counter name resource path input 键";
const SCOPE: &str = "table bucket namespace collection db database";
const VALUE: &str = "value values val v data new arg args amount delta by item items element elements 值";
const ANSWER: &str =
    "output out result res answer response resp reply return returned ret retval read got observed 结果";
const OUTCOME: &str = "outcome status code rc errno 状态";
const ERROR: &str = "err error errors errmsg exception failure fail failed aborted rejected unknown maybe 错误";
const TIMEOUT: &str = "timeout timed timedout";
const SUCCESS: &str = "ok success successful succeeded applied committed ack acked acknowledged done completed swapped \
    acquired granted found exists";

const PASSED: &str = "ok okay success succeeded successful done committed applied completed ack";
const ABSENT: &str = "notfound nokey errnokey missing absent empty none nil null";
const FAILED: &str = "fail failed failure err error timeout timedout unknown info pending indeterminate maybe aborted \
    rejected refused conflict unavailable cancelled canceled 失败 超时";

fn has_word(list: &str, word: &str) -> bool {
    list.split(' ').any(|it| is_same_name(it, word))
}

/// The words of a name, as in `if_match`, `mod-revision` and `PrevValue`.
fn words(name: &str) -> Vec<String> {
    let mut spaced = String::new();
    for letter in name.chars() {
        if letter.is_uppercase() && spaced.ends_with(char::is_lowercase) {
            spaced.push(' ');
        }
        spaced.push(if letter.is_alphanumeric() { letter } else { ' ' });
    }
    spaced.split_whitespace().map(str::to_owned).collect()
}

/// Classifies a field by the words of its name. The first rule that matches wins, so `client_version` is a circumstance
/// and `prev_version` a condition. `lock_id` is classified by `lock`.
pub(super) fn hint(name: &str) -> Hint {
    let words = words(name);
    let [first, last] = [words.first(), words.last()].map(|it| it.map_or("", |it| it));
    let any = |list| words.iter().any(|word| has_word(list, word));
    let is_id = is_same_name(last, "id");
    let subject_in = |list| has_word(list, if is_id { first } else { last });
    let hints = [
        (has_word(ERROR, last), Hint::Error),
        (has_word(CIRCUMSTANCE, first), Hint::Circumstance),
        (any(CONDITION), Hint::Condition),
        (any(LIFETIME), Hint::Lifetime),
        (has_word(OUTCOME, last), Hint::Outcome),
        (any(ERROR), Hint::Error),
        (any(TIMEOUT), Hint::Timeout),
        (has_word(SUCCESS, last), Hint::Success),
        (subject_in(KEY), Hint::Key),
        (subject_in(SCOPE), Hint::Scope),
        (has_word(VALUE, last), Hint::Value),
        (has_word(ANSWER, last), Hint::Answer),
        (has_word(CIRCUMSTANCE, last), Hint::Circumstance),
    ];
    hints.iter().find(|it| it.0).map_or(Hint::None, |it| it.1)
}

/// Whether programs write this value where they have none.
pub(super) fn is_blank(value: &Datum) -> bool {
    let is_zero = matches!(value, Datum::Nil | Datum::Bool(false) | Datum::Number(0));
    is_zero || value.name() == Some("") || matches!(value, Datum::List(all) if all.is_empty())
}

/// Whether it is a word for success.
pub(super) fn means_success(value: &Datum) -> bool {
    value.name().is_some_and(|word| has_word(PASSED, word))
}

/// Whether it is a report that begins with a word for success or failure, such as "error: connection refused".
pub(super) fn is_report(value: &Datum) -> bool {
    let first = value.name().and_then(|text| text.split_once([':', ' ', '：']));
    first.is_some_and(|(word, _)| has_word(PASSED, word) || has_word(FAILED, word))
}

/// Whether it is a word for a value that is not there.
pub(super) fn means_absent(value: &Datum) -> bool {
    value.name().is_some_and(|word| has_word(ABSENT, word))
}

/// Whether it is a word for failure or doubt, or an error as Go names them: `ErrVersion`.
pub(super) fn means_failure(value: &Datum) -> bool {
    let word = value.name().unwrap_or_default();
    let after_err = word.strip_prefix("Err");
    has_word(FAILED, word) || after_err.is_some_and(|rest| rest.starts_with(char::is_uppercase))
}
