//! The last sentences of the explanation after a fault. If a ring change or a client is blocked, they say by which
//! node. Otherwise they say how the system recovered, and how many keys can be read. R1 is the keeper of the ring.
//!
//! The keeper's disk has the current ring (`view`), and during a change the next one (`pending`). A change is committed
//! once its new replicas have fetched their keys. Each helper returns `None` if its sentence does not apply.

use crate::outlook::{has, outlook};
use crate::protocol::{Key, Message, Node, Note, Reply};
use crate::{Ch, HashingLesson};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, What, World};
use kit::can_talk;
use kit::session::{Aftermath, Conclusion, Picture};

pub fn conclusion(aftermath: &Aftermath<Ch>, lang: Lang) -> Conclusion {
    let world = aftermath.world;
    let (failed, change) = (counted_as_failed(aftermath, lang), blocked_change(world, lang));
    let blocked = Vec::from_iter(change.into_iter().chain(blocked_client(world, lang))).join(lang.pick(" ", ""));
    let past = || {
        let of_ring = delayed_change(aftermath, lang).or_else(|| membership(aftermath, lang)).map(Conclusion::from);
        of_ring.or_else(|| repeated_write(aftermath, lang)).or_else(|| Some(after_drop(aftermath, lang)?.into()))
    };
    let (reason, present) = match blocked.is_empty() {
        true => (failed.map(Conclusion::from).or_else(past), outlook(world, lang).sentence),
        false => (failed.map(Conclusion::from), blocked),
    };
    reason.map_or_else(|| present.clone().into(), |reason| reason.then(&present, lang))
}

/// The nodes that the keeper has suspected since the fault, and not heard from again.
fn counted_as_failed(aftermath: &Aftermath<Ch>, lang: Lang) -> Option<String> {
    let is_suspected = |id: &NodeId| {
        let latest =
            aftermath.notes().rfind(|(_, it)| matches!(it, Note::Suspects(of) | Note::Returns(of) if of == id));
        matches!(latest, Some((_, Note::Suspects(_))))
    };
    if aftermath.notes().filter(|(_, note)| matches!(note, Note::Returns(_))).count() >= 3 {
        let (en, zh) = (
            "Pings keep going unanswered, so R1 has dropped running nodes and taken them back several times.",
            "探测屡屡得不到应答，所以 R1 已多次把运行中的节点移出又加回。",
        );
        return Some(lang.pick(en, zh).to_owned());
    }
    let names = aftermath.world.ids().filter(is_suspected).map(|id| format!("S{id}"));
    let who = Vec::from_iter(names).join(lang.pick(", ", "、"));
    (!who.is_empty()).then(|| {
        say!(lang, "After unanswered pings, R1 counts {who} as failed.", "探测得不到应答，所以 R1 认为 {who} 已失效。")
    })
}

/// A request for a key of a node out of reach, which holds up its client's other requests.
fn blocked_client(world: &World<Ch>, lang: Lang) -> Option<String> {
    let keeper = world.protocol().keeper();
    world.protocol().client_ids().filter(|id| can_talk(world, keeper, *id)).find_map(|id| {
        let Node::Client(client) = world.node(id)? else { return None };
        let key = client.waiting.filter(|_| !client.queue.is_empty())?.op.key();
        let replicas = world.slot(keeper)?.disk.view.replicas(key);
        let unreachable = *replicas.iter().find(|it| !can_talk(world, keeper, **it))?;
        Some(say!(
            lang,
            "The client has no answer for {key}, whose node S{unreachable} is out of reach, and its further requests wait behind that one.",
            "{key} 所在的 S{unreachable} 联系不上，客户端对这个键的请求还没有答复，后续请求都排在它后面等待。"
        ))
    })
}

/// Describes a join or leave that was committed although a `Fetch` to some node was lost.
fn delayed_change(aftermath: &Aftermath<Ch>, lang: Lang) -> Option<String> {
    let _change = aftermath.notes().find(|(_, note)| matches!(note, Note::Joins(_) | Note::Leaves(_)))?;
    // The node that a `Fetch` of the latest proposal failed to reach. It becomes `waited_for` at the commit.
    let (mut lost_fetch_to, mut has_answered, mut waited_for) = (None, false, None);
    for (at, record) in aftermath.records.iter().enumerate() {
        match &record.what {
            What::Lost { message: lost, to, .. } => {
                // The record of a loss has only the message's id, so the payload comes from the record of its sending.
                let sent = aftermath.records[..at].iter().rev().find_map(|it| match &it.what {
                    What::Sent { message, payload, .. } if message == lost => Some(&**payload),
                    _ => None,
                });
                if matches!(sent, Some(Message::Fetch { .. })) {
                    (lost_fetch_to, has_answered) = (Some(*to), false);
                }
            }
            What::Sent { from, payload, .. } if matches!(**payload, Message::Transfer(..)) => {
                has_answered |= Some(*from) == lost_fetch_to;
            }
            What::Noted { note, .. } => match note {
                Note::Proposes(_) => (lost_fetch_to, waited_for) = (None, None),
                Note::Commits(_) => waited_for = lost_fetch_to.map(|id| (id, has_answered)),
                _ => {}
            },
            _ => {}
        }
    }
    let (id, has_answered) = waited_for?;
    if !has_answered {
        return Some(say!(
            lang,
            "S{id} did not answer, so the change went on without it.",
            "S{id} 没有应答，所以变更没有等它就完成了。"
        ));
    }
    Some(say!(
        lang,
        "The change waited for S{id}, and went through when tried again.",
        "变更曾等待 S{id}，重试后才完成。"
    ))
}

/// A key that the next ring needs, and that only nodes out of reach have.
fn blocked_change(world: &World<Ch>, lang: Lang) -> Option<String> {
    let config = world.protocol();
    let keeper = &world.slot(config.keeper())?.disk;
    keeper.pending.as_ref()?.view.members.nodes.iter().find_map(|id| {
        if !can_talk(world, config.keeper(), *id) {
            return Some(say!(lang, "The next ring waits for S{id}, which R1 cannot reach.", "下一个环在等 S{id}，而 R1 联系不上它。"));
        }
        let Node::Storage(storage) = world.node(*id)? else { return None };
        let is_beyond_reach = |key: &&Key| !keeper.view.replicas(**key).iter().any(|it| can_talk(world, *id, *it));
        let key = *storage.fetch.as_ref()?.missing.iter().find(is_beyond_reach)?;
        let owner = keeper.view.owner(key)?;
        let what = if has(world, owner, key) { lang.pick("has", "存有") } else { lang.pick("owns", "负责") };
        Some(say!(
            lang,
            "S{id} must take over {key}, but reaches no node that {what} it, so the change waits until S{owner} is back.",
            "S{id} 要接管 {key}，却联系不到{what}它的节点，所以变更要等 S{owner} 恢复才能完成。"
        ))
    })
}

/// Describes the node that the keeper has heard from again.
fn membership(aftermath: &Aftermath<Ch>, lang: Lang) -> Option<String> {
    let config = aftermath.world.protocol();
    let keeper = &aftermath.world.slot(config.keeper())?.disk;
    let is_member = |id: &NodeId| keeper.view.contains(*id);
    let was_out =
        |id| aftermath.notes().any(|(_, note)| matches!(note, Note::Commits(ring) if !ring.nodes.contains(id)));
    let (_, latest) = aftermath.notes().rfind(|(_, note)| matches!(note, Note::Suspects(_) | Note::Returns(_)))?;
    Some(match latest {
        Note::Returns(id) if is_member(id) && was_out(id) => say!(
            lang,
            "S{id} was taken out for its silence. It has joined again, and the ring now puts {0} of the {1} keys on it.",
            "S{id} 曾因没有应答而被移出。它已重新加入，现在的环把 {1} 个键中的 {0} 个分配给它。",
            config.key_ids().filter(|key| keeper.view.replicas(*key).contains(id)).count(),
            config.keys
        ),
        _ => return None,
    })
}

/// Says that a write whose answer was dropped has been sent again, and whether it has got a second version.
fn repeated_write(aftermath: &Aftermath<Ch>, lang: Lang) -> Option<Conclusion> {
    let (_, _, dropped) = aftermath.dropped?;
    let (Message::Done(number, answer) | Message::Answer(number, answer)) = dropped else { return None };
    let Reply::Written(key, first) = *answer else { return None };
    let (world, mut repeat) = (aftermath.world, None);
    // With further clients or a further request, a later write of the key may be another one.
    let records = aftermath.records.iter().take_while(|it| !matches!(it.what, What::Invoked { .. }));
    for record in records.filter(|_| world.protocol().client_ids().count() == 1) {
        let What::Sent { from, payload, .. } = &record.what else { continue };
        match **payload {
            Message::Ask(asked, _) if asked == *number && matches!(dropped, Message::Answer(..)) => {
                repeat = repeat.or(Some((record.id, *from)));
            }
            Message::Write { call, .. } if call == *number && matches!(dropped, Message::Done(..)) => {
                repeat = repeat.or(Some((record.id, *from)));
            }
            Message::Done(_, Reply::Written(written, second)) if written == key && second.counter > first.counter => {
                if !world.protocol().edition.is_before(3) {
                    return None;
                }
                let (repeat, sender) = repeat?;
                let sentence = say!(
                    lang,
                    "{key} was written twice with the same value, because {} got no answer and sent the write again.",
                    "{key} 被写入了两次，值相同，因为 {} 没有收到答复，重发了这次写入。",
                    HashingLesson::name(world, sender)
                );
                return Some(Conclusion::new(sentence, &[repeat, record.id]));
            }
            Message::Done(_, second) if second == *answer && !world.protocol().edition.is_before(3) => {
                let Some((repeat, sender)) = repeat else { continue };
                let sentence = say!(
                    lang,
                    "{} got no answer and sent the write again. It was recognised, so {key} was written only once.",
                    "{} 没有收到答复，重发了这次写入。重发的写入被认了出来，所以 {key} 只写入了一次。",
                    HashingLesson::name(world, sender)
                );
                return Some(Conclusion::new(sentence, &[repeat, record.id]));
            }
            _ => {}
        }
    }
    None
}

/// The rule that makes up for a dropped message.
fn after_drop(aftermath: &Aftermath<Ch>, lang: Lang) -> Option<String> {
    let (_, _, message) = aftermath.dropped?;
    Some(match message {
        Message::Ping | Message::Pong(..) => say!(
            lang,
            "R1 gives a node up only after {} pings in a row without an answer.",
            "连续 {} 次探测都没有应答，R1 才会放弃一个节点。",
            aftermath.world.protocol().silent_max
        ),
        Message::Prepare { .. } | Message::Prepared(_) | Message::Ring(_) => {
            say!(
                lang,
                "R1 repeats a change until every member has confirmed it.",
                "R1 会重发变更，直到每个成员都确认。"
            )
        }
        Message::Fetch { .. } | Message::Transfer(..) | Message::Handover(..) | Message::Keys(..) => {
            say!(lang, "A node asks for its keys again until it has them.", "节点会反复索取它的键，直到拿到为止。")
        }
        _ => say!(lang, "A request that gets no answer is sent again.", "得不到答复的请求会被重发。"),
    })
}
