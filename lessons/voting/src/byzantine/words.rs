//! The texts of the generals' messages, notes and lies.

use super::super::{HONEST, Lies, ModeWording, World};
use super::view::{letter, tint};
use crate::protocol::byzantine::lies::{OPPOSITE, RANDOM, SILENT, SPLIT, Tell, lie_to, tells};
use crate::protocol::byzantine::{Byzantine, Command, Message, Note, Order, Timer};
use engine::i18n::{Lang, Text, say, text};
use engine::sim::{Lie, NodeId};
use kit::join_with;
use kit::session::{LieChoice, MessageKind, MessageRow, NoteRow, Wanted};

/// The name of an order.
pub fn order(order: Order, lang: Lang) -> String {
    match order {
        Order::Attack => say!(lang, "attack", "进攻"),
        Order::Retreat => say!(lang, "retreat", "撤退"),
    }
}

/// The names of the things that a traitor can tell one general.
static TELLS: [(&str, Tell); 4] =
    [("truth", Tell::Truth), ("attack", Tell::Attack), ("retreat", Tell::Retreat), ("nothing", Tell::Nothing)];

fn tell_label(id: NodeId, tell: Tell) -> Text {
    match tell {
        Tell::Truth => text!("tell G{id} the truth", "对 G{id} 说实话"),
        Tell::Attack => text!("tell G{id}: attack", "对 G{id} 说：进攻"),
        Tell::Retreat => text!("tell G{id}: retreat", "对 G{id} 说：撤退"),
        Tell::Nothing => text!("tell G{id} nothing", "对 G{id} 不作声"),
    }
}

/// The generals who do not get the truth under a lie, and what each gets instead.
fn deceived(byzantine: &Byzantine, lie: Lie) -> impl Iterator<Item = (NodeId, Tell)> {
    let ids = byzantine.general_ids();
    let told = ids.filter_map(move |id| Some((id, tells(lie, id)?)));
    told.filter(|(_, tell)| *tell != Tell::Truth)
}

impl ModeWording for Byzantine {
    #[rustfmt::skip]
    const LIES: Lies = Lies(&[
        ("silent", SILENT, Text::new("say nothing", "不作声")),
        ("split", SPLIT, Text::new("tell some to attack, others to retreat", "对一些人说进攻，对另一些人说撤退")),
        ("random", RANDOM, Text::new("tell each a random order", "对每人说随机的命令")),
        ("opposite", OPPOSITE, Text::new("tell everyone the opposite", "对所有人说反话")),
    ]);

    fn message(message: &Message, wanted: Wanted) -> MessageRow {
        let (lang, path) = (wanted.lang(), message.path.generals());
        let said = || order(message.order, lang);
        let mut row = kit::messages! { wanted, match message {
            _ => {
                kind: Control, exchange: Asks, letters: "", handler: "byzantine::on_message",
                label: {match path {
                    [first, second, _] => say!(lang, "G{second}: G{first} said", "G{second}：G{first} 说"),
                    [first, _] => say!(lang, "G{first} said", "G{first} 说"),
                    _ => say!(lang, "order", "命令"),
                }},
                chip: (said(), tint(message.order)),
                description: {path.iter().rev().skip(1).fold(said(), |words, id| {
                    say!(lang, "G{id} says: {words}", "G{id} 说：{words}")
                })},
            }
        }};
        row.letters = letter(message.order);
        // Each round has a look of its own.
        match path.len() {
            1 => {}
            2 => row.kind = MessageKind::Data,
            _ => row.kind = MessageKind::Vote,
        }
        row
    }
    #[rustfmt::skip]
    fn note(note: &Note, world: Option<&World>, lang: Lang) -> NoteRow {
        kit::notes! { world, lang, match note {
            Note::Commanded { order: what, .. } => {
                rank: Minor,
                text: ("takes command with the order to {}", "担任司令官，要下的命令是{}", order(*what, lang)),
                timeline_mark: Client,
            }
            Note::Lied { .. } => {
                rank: Minor, text: ("falsifies or withholds an order", "篡改或扣下了命令"),
                timeline_mark: Fault, history_label: ("lies", "说谎"),
            }
            Note::Missed { from, .. } => {
                rank: Minor,
                text: (
                    "misses word from {} and counts that as retreat",
                    "缺少 {} 的消息，按撤退计",
                    join_with(world.ids().filter(|id| from.contains(id)).map(|id| format!("G{id}")), lang.pick(", ", "、")),
                ),
            }
            Note::Ignored { from, .. } => {
                rank: Minor, text: ("ignores a late message from G{from}", "忽略 G{from} 迟到的消息"),
            }
            Note::Decided { order: what, .. } => {
                rank: Major, text: ("decides to {}", "决定{}", order(*what, lang)),
                timeline_mark: Commit, history_label: ("decides", "决定"),
            }
        }}
    }
    fn timer(_: Timer, lang: Lang) -> String {
        say!(lang, "end of round", "本轮结束定时器")
    }
    fn request(Command(what): Command, lang: Lang) -> String {
        let what = order(what, lang);
        say!(lang, "command: {what}", "下令：{what}")
    }
    /// Generals obey without replying.
    fn reply((): &(), _: Lang) -> String {
        String::new()
    }
    /// The named lies, and then every way to change what one other general is told.
    fn lie_choices(&self, node: NodeId, current: Lie) -> Vec<LieChoice> {
        let others = self.general_ids().filter(|id| *id != node);
        let each = others.flat_map(|id| {
            let told = tells(current, id).unwrap_or(Tell::Truth);
            let other = Tell::ALL.into_iter().filter(move |tell| *tell != told);
            other.map(move |tell| LieChoice { label: tell_label(id, tell), lie: lie_to(current, id, tell) })
        });
        Self::LIES.choices().chain(each).collect()
    }
    fn lie(&self, lie: Lie, lang: Lang) -> Option<String> {
        if let Some((_, description)) = Self::LIES.describe(lie) {
            return Some(description.get(lang).to_owned());
        }
        let words = |(id, tell)| tell_label(id, tell).get(lang).to_owned();
        Some(join_with(deceived(self, lie).map(words), ", ")).filter(|words| !words.is_empty())
    }
    /// `split`, or `2=attack,3=retreat,4=nothing` to choose for each general.
    fn parse_lie(words: &str) -> Option<Lie> {
        let each = |lie, part: &str| {
            let (id, tell) = part.trim().split_once('=')?;
            let number: u16 = id.trim_start_matches('G').parse().ok()?;
            let (_, tell) = TELLS.iter().find(|(name, _)| *name == tell)?;
            Some(lie_to(lie, NodeId(number.checked_sub(1)?), *tell))
        };
        let chosen = || words.split(',').try_fold(HONEST, each);
        Self::LIES.named(words).or_else(chosen)
    }
    fn print_lie(&self, lie: Lie) -> Option<String> {
        if let Some((name, _)) = Self::LIES.describe(lie) {
            return Some(name.to_owned());
        }
        let part = |(id, told)| {
            let (name, _) = TELLS.iter().find(|(_, tell)| *tell == told)?;
            Some(format!("{id}={name}"))
        };
        Some(join_with(deceived(self, lie).filter_map(part), ",")).filter(|words| !words.is_empty())
    }
}
