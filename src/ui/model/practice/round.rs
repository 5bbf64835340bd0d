//! A round of questions: which are asked, which is shown, and how they were answered.
//!
//! A lesson has a pool of questions, each identified by a `Moment`: a step of a recorded run. A question has a *kind*,
//! such as `vote`, and a *case* of that kind, such as `old-term`. `draw` picks from the pool at random.

use crate::homework::query::{unstuck, value};
use crate::i18n::{Lang, say};
use crate::questions::{Preference, Question, address_name, draw, is_same_case};
use crate::quizzes::is_right;
use crate::ui::model::route::PRACTICE;
use kit::joined;
use practice::{Choice, Moment, Practice, Prompt};

pub const QUESTIONS: usize = 6;

/// What an address asks for.
#[derive(Copy, Clone, PartialEq, Debug)]
pub enum Request {
    /// `practice=1`: any round.
    Any,
    /// `practice=vote`: a round of the kind with this index.
    Kind(usize),
    /// `practice=vote.17`: a round that begins with this question.
    Question(Moment),
}

impl Request {
    /// Parses `practice=` in a URL. The error is a message for the reader.
    pub fn of(practice: &Practice, address: &str, lang: Lang) -> Result<Self, String> {
        let asked = address.split_once('?').and_then(|(_, query)| value(query, PRACTICE)).unwrap_or("1");
        // A question's id, `raft/vote/17`, is understood too.
        let asked = asked.trim_start_matches(&format!("{}/", practice.lesson.about.id)).replace('/', ".");
        let asked = Some(unstuck(&asked)).filter(|it| !it.is_empty()).unwrap_or(&asked);
        if asked == "1" {
            return Ok(Self::Any);
        }
        let (id, number) = asked.split_once('.').unwrap_or((asked, ""));
        let kind = practice.kinds.iter().position(|it| it.id == id).ok_or_else(|| {
            let kinds = joined(practice.kinds.iter().map(|it| it.id.to_owned()), ", ");
            say!(
                lang,
                "This lesson has no kind of question called “{id}”. It has: {kinds}.",
                "本课没有名为“{id}”的题型。现有题型：{kinds}。"
            )
        })?;
        let pool = Vec::from_iter(practice.moments().into_iter().filter(|it| it.kind == kind));
        match pool.iter().find(|it| number.parse() == Ok(it.number)) {
            Some(moment) => Ok(Self::Question(*moment)),
            None if number.is_empty() => Ok(Self::Kind(kind)),
            None => Err(say!(
                lang,
                "There is no question “{asked}”. Those of “{id}” are numbered from 1 to {}. The link may be damaged.",
                "没有题目“{asked}”。题型“{id}”的编号是 1 到 {}。链接可能已损坏。",
                pool.len()
            )),
        }
    }
}

#[derive(Copy, Clone, PartialEq, Debug)]
pub enum Press {
    /// Chooses the option at this index. That answers the question, unless it [needs a check](Round::needs_check).
    Option(usize),
    /// Marks the open question with whatever is chosen, or else goes to the next.
    Forward,
    Back,
}

/// The digit key of an option: its value if some options are digits, and otherwise its place.
pub fn option_digit(prompt: &Prompt, index: usize) -> Option<usize> {
    let digit = |option: &Choice| option.text.parse().ok().filter(|value| *value <= 9);
    if prompt.options.iter().any(|it| digit(it).is_some()) { digit(&prompt.options[index]) } else { Some(index + 1) }
}

/// One question of a round.
#[derive(Copy, Clone, PartialEq, Debug)]
pub struct Turn {
    pub moment: Moment,
    /// A bit for each chosen option.
    chosen: u8,
    /// `None` while it is open.
    pub is_right: Option<bool>,
}

impl Turn {
    fn open(moment: Moment) -> Self {
        Self { moment, chosen: 0, is_right: None }
    }

    pub fn has_chosen(&self, option: usize) -> bool {
        self.chosen >> option & 1 == 1
    }

    pub fn is_blank(&self) -> bool {
        self.chosen == 0
    }

    /// The ids of the chosen options.
    pub fn chosen_ids(&self, question: &Question) -> Vec<String> {
        let options = question.prompt.options.iter().enumerate();
        options.filter(|(index, _)| self.has_chosen(*index)).map(|(_, it)| it.id.clone()).collect()
    }

    fn mark(&mut self, question: &Question) {
        self.is_right = Some(is_right(&question.answer, &self.chosen_ids(question)));
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct Round {
    turns: Vec<Turn>,
    /// The index of the turn that is shown. The summary comes after the last.
    shown: usize,
    is_graded: bool,
}

impl Round {
    /// Goes on with the `saved` round, unless the address asks for something else.
    pub fn open(practice: &Practice, request: Request, saved: Option<&str>, seed: u64) -> Self {
        let saved = saved.and_then(|text| Self::restore(practice, text));
        let mut pool = practice.moments();
        match (request, saved) {
            (Request::Any, Some(saved)) => saved,
            (Request::Question(asked), Some(saved)) if saved.turn().is_some_and(|it| it.moment == asked) => saved,
            (Request::Any, None) => Self::drawn(practice, pool, Preference::default(), seed),
            (Request::Kind(kind), _) => {
                pool.retain(|it| it.kind == kind);
                Self::drawn(practice, pool, Preference::default(), seed)
            }
            (Request::Question(moment), _) => {
                pool.retain(|it| *it == moment || !is_same_case(it, &moment));
                Self::drawn(practice, pool, Preference { due: &[moment], seen: &[] }, seed)
            }
        }
    }

    /// A quiz's round, whose first questions were answered with the options of these ids. It shows what follows them.
    pub fn answered(practice: &'static Practice, moments: &[Moment], answers: &[Vec<String>]) -> Self {
        let mut turns = Vec::from_iter(moments.iter().copied().map(Turn::open));
        for (turn, ids) in turns.iter_mut().zip(answers) {
            let question = Question::new(practice, turn.moment, Lang::En);
            let options = question.prompt.options.iter().enumerate();
            turn.chosen = options.map(|(index, it)| u8::from(ids.contains(&it.id)) << index).sum();
            turn.is_right = Some(is_right(&question.answer, ids));
        }
        Self { turns, shown: answers.len(), is_graded: true }
    }

    /// This round, showing its first question.
    pub fn rewound(self) -> Self {
        Self { shown: 0, ..self }
    }

    /// This round's questions, all open, as a class gets them. A finished round begins again.
    pub fn for_class(&self) -> Self {
        let turns = self.turns.iter().map(|it| Turn::open(it.moment)).collect();
        Self { turns, shown: if self.score().is_some() { 0 } else { self.shown }, is_graded: false }
    }

    /// A round of other questions. It begins with each case that was missed in this one.
    pub fn next(&self, practice: &Practice, seed: u64) -> Self {
        let seen = Vec::from_iter(self.turns.iter().map(|it| it.moment));
        let mut pool = practice.moments();
        pool.retain(|moment| !seen.contains(moment));
        Self::drawn(practice, pool, Preference { due: &self.missed(), seen: &seen }, seed)
    }

    /// After the questions that are due come those from the first, easier half of their kind's cases. Sorting fully by
    /// case would hint at the answers.
    fn drawn(practice: &Practice, pool: Vec<Moment>, preference: Preference, seed: u64) -> Self {
        let mut due = draw(pool, QUESTIONS, preference, seed);
        let rest = due.split_off(preference.due.len());
        let (easy, hard): (Vec<_>, Vec<_>) =
            rest.into_iter().partition(|it| it.case * 2 < practice.kinds[it.kind].cases.len());
        Self { turns: [due, easy, hard].into_iter().flatten().map(Turn::open).collect(), shown: 0, is_graded: false }
    }

    pub fn turns(&self) -> &[Turn] {
        &self.turns
    }

    pub fn shown(&self) -> usize {
        self.shown
    }

    /// `None` at the summary.
    pub fn turn(&self) -> Option<Turn> {
        self.turns.get(self.shown).copied()
    }

    /// Whether choosing an option leaves the question open until *Check* is pressed.
    pub fn needs_check(&self, question: &Question) -> bool {
        self.is_graded || question.prompt.is_choose_all
    }

    /// Applies a press to the shown turn, whose question is `question`. An answer cannot be changed.
    pub fn press(&mut self, press: Press, question: Option<&Question>) {
        let needs_check = question.is_some_and(|it| self.needs_check(it));
        let open = self.turns.get_mut(self.shown).filter(|it| it.is_right.is_none());
        match (press, open.zip(question)) {
            (Press::Option(index), Some((turn, question))) if index < question.prompt.options.len() => {
                turn.chosen = if question.prompt.is_choose_all { turn.chosen ^ 1 << index } else { 1 << index };
                if !needs_check {
                    turn.mark(question);
                }
            }
            (Press::Option(_), _) => {}
            (Press::Forward, Some((turn, _))) if self.is_graded && turn.is_blank() => {}
            (Press::Forward, Some((turn, question))) => turn.mark(question),
            (Press::Forward, None) => self.shown = self.turns.len().min(self.shown + 1),
            (Press::Back, _) => self.shown = self.shown.saturating_sub(1),
        }
    }

    /// How many answers were right, once all are given.
    pub fn score(&self) -> Option<usize> {
        self.turns.iter().map(|it| it.is_right.map(usize::from)).sum()
    }

    /// One question of each case that was missed. One that was only revealed to a class is not missed.
    pub fn missed(&self) -> Vec<Moment> {
        let mut missed = Vec::new();
        for turn in self.turns.iter().filter(|it| it.is_right == Some(false) && !it.is_blank()) {
            if !missed.iter().any(|it| is_same_case(it, &turn.moment)) {
                missed.push(turn.moment);
            }
        }
        missed
    }

    /// Serialises the round as the shown index, then `name:chosen bits:result` for each turn: `1 vote.17:2:true
    /// kept.3:0: …`.
    pub fn save(&self, practice: &Practice) -> String {
        let turns = self.turns.iter().map(|it| {
            let result = it.is_right.map(|is_right| is_right.to_string()).unwrap_or_default();
            format!("{}:{}:{result}", address_name(practice, &it.moment), it.chosen)
        });
        format!("{} {}", self.shown, joined(turns, " "))
    }

    fn restore(practice: &Practice, text: &str) -> Option<Self> {
        let (pool, (shown, turns)) = (practice.moments(), text.split_once(' ')?);
        let turn = |word: &str| {
            let (name, rest) = word.split_once(':')?;
            let (chosen, result) = rest.split_once(':')?;
            let moment = *pool.iter().find(|it| address_name(practice, it) == name)?;
            Some(Turn { moment, chosen: chosen.parse().ok()?, is_right: result.parse().ok() })
        };
        let turns = turns.split(' ').map(turn).collect::<Option<_>>()?;
        let round = Self { turns, shown: shown.parse().ok()?, is_graded: false };
        let is_in_order = round.turns.get(..round.shown)?.iter().all(|it| it.is_right.is_some());
        (round.turns.len() == QUESTIONS && is_in_order).then_some(round)
    }
}
