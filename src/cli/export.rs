//! `netsplit run --export`: the run in the format of another tool, and a warning if that tool cannot use it.

use super::offers::{Verb, of_run};
use super::output::Output;
use super::words::{lang, say};
use super::{Failure, select, warn};
use crate::lessons::{self, Entry};
use crate::session::Session;
use crate::session::export::{Caveat, Format, MERMAID_TEXT_MAX, exported, history_of_key, keys};
use crate::session::words::{NamesOf, parse, play, print_span};

pub(super) fn print(session: &Session, format: Format, key: Option<&str>, output: &mut Output) -> Result<(), Failure> {
    if let Some(key) = key {
        return Ok(output.text(&single_key_history(session, format, key)?)?);
    }
    let export = exported(session, format, lang());
    output.text(&export.text)?;
    output.flush()?;
    match export.caveat {
        Some(Caveat::Empty) => warn(&empty_warning(session, format)),
        Some(Caveat::TooLong(fits_until)) => {
            let until = print_span(fits_until);
            warn(&say!(
                "Mermaid draws at most {MERMAID_TEXT_MAX} characters, and this diagram has more; write `--until {until}`, or raise its `maxTextSize`",
                "Mermaid 最多绘制 {MERMAID_TEXT_MAX} 个字符，这张图超出了；请写 `--until {until}`，或调大它的 `maxTextSize`"
            ));
        }
        _ => {}
    }
    Ok(())
}

fn single_key_history(session: &Session, format: Format, key: &str) -> Result<String, Failure> {
    if format != Format::Edn {
        return Err(Failure::Input(say!(
            "only a client history has keys; leave out `--key`, or write `--export edn`",
            "只有客户端历史才有键；请去掉 `--key`，或写 `--export edn`"
        )));
    }
    let keys = keys(session);
    let keys: Vec<&str> = keys.iter().map(String::as_str).collect();
    if keys.contains(&key) {
        return Ok(history_of_key(session, key));
    }
    let instead = match keys[..] {
        [] => say!("it has no keys, so leave out `--key`", "其中没有任何键，请去掉 `--key`"),
        _ => select::hint(key, &keys),
    };
    Err(Failure::Input(say!(
        "no client used the key `{key}` in this run; {instead}",
        "这次运行中没有客户端用过键 `{key}`；{instead}"
    )))
}

/// The warning for an empty export, with advice on how to get some content.
fn empty_warning(session: &Session, format: Format) -> String {
    let now = print_span(session.status().now);
    let what = match format {
        Format::Edn => say!(
            "the history is empty: no client made a call up to {now}",
            "历史是空的：到 {now} 为止没有客户端发起调用"
        ),
        _ => say!("there is next to nothing to export up to {now}", "到 {now} 为止几乎没有可导出的内容"),
    };
    let entry = lessons::find(session.about().id);
    match entry.and_then(|entry| suggested_script_line(entry, session, format)) {
        Some(line) => say!(
            "{what}; add `--script FILE` with a line such as `{line}`",
            "{what}；请加上 `--script 文件`，在其中写入 `{line}` 这样的行"
        ),
        None => say!(
            "{what}; try another format, a later `--until` or other parameters",
            "{what}；请试试别的格式、更晚的 `--until` 或别的参数"
        ),
    }
}

/// A script line that would make this export non-empty. Found by playing each example request in a fresh run.
fn suggested_script_line(entry: &Entry, session: &Session, format: Format) -> Option<String> {
    let open = || (entry.open)(session.params().clone(), session.seed()).ok();
    let gives_content = |line: &String| {
        open().is_some_and(|mut run| {
            let script = parse(&format!("{line}\n1s end"), &NamesOf(&run));
            script.is_ok_and(|script| play(&mut run, &script).is_ok())
                && exported(&run, format, lang()).caveat != Some(Caveat::Empty)
        })
    };
    let offers = of_run(&*open()?, Verb::Request).into_iter();
    offers.map(|offer| format!("0s {}", offer.act)).find(gives_content)
}
