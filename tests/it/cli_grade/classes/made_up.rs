//! Makes up a class from a seed: who is in it, who does what, and which points each has truly earned.

use oorandom::Rand32;

pub const TASKS: usize = 2;
const FIRST_NAMES: [&str; 9] = ["Nora", "Omar", "José", "Wingyan", "Zoë", "William", "Li", "Ana María", "伟"];
const LAST_NAMES: [&str; 9] = ["Vance", "Roe", "García", "Lau", "Müller", "O'Neill", "Wang", "Diaz-Ruiz", "张"];
/// No listed name has one of these.
const NICKNAMES: [&str; 14] =
    ["Kit", "Bill", "Pepe", "Zo", "Izzy", "Max", "Flo", "Sunny", "Ace", "Bea", "Cal", "Dot", "Eli", "Fen"];
const GROUPS: [&str; 5] = ["Team Red", "Team Blue", "Team Green", "Team Gold", "Team Grey"];
const FIRST_ID: usize = 20_270_101;

/// How the work arrives.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Channel {
    Files,
    Pasted,
    Form,
    Moodle,
    Canvas,
    Blackboard,
    Brightspace,
    Teams,
    Sakai,
}

impl Channel {
    const ALL: [Self; 9] = [
        Self::Files,
        Self::Pasted,
        Self::Form,
        Self::Moodle,
        Self::Canvas,
        Self::Blackboard,
        Self::Brightspace,
        Self::Teams,
        Self::Sakai,
    ];

    /// Whether the teacher sees only what the lines say.
    pub fn has_only_lines(self) -> bool {
        matches!(self, Self::Files | Self::Pasted)
    }
}

#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum List {
    None,
    /// The registrar's or the teacher's, with names and IDs. It may list a student twice.
    Roster,
    /// Moodle's grading worksheet or Canvas's gradebook, with the platform's numbers and without the IDs.
    Platforms,
}

#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Slip {
    Nickname,
    OnlyNickname,
    MisspeltName,
    /// Upper case, without accents, and the last name first.
    NameAsInPassport,
    IdWithDashes,
    IdOfNobody,
    IdOfClassmate,
    /// The runs were made with a mistyped ID, and the lines were then corrected by hand.
    CorrectedId,
    DeletedId,
}

const SLIPS: [Slip; 9] = [
    Slip::Nickname,
    Slip::OnlyNickname,
    Slip::MisspeltName,
    Slip::NameAsInPassport,
    Slip::IdWithDashes,
    Slip::IdOfNobody,
    Slip::IdOfClassmate,
    Slip::CorrectedId,
    Slip::DeletedId,
];

/// What a person hands in.
#[derive(Clone, Debug)]
pub struct Lines {
    pub name: String,
    pub id: Option<String>,
    /// The ID whose seeds the runs have, and the person who made them.
    pub seeds_id: String,
    pub maker: usize,
    pub tasks: [bool; TASKS],
}

#[derive(Clone, Debug)]
pub struct Person {
    pub first_name: &'static str,
    pub last_name: &'static str,
    pub id: String,
    /// The platform's own number.
    pub number: usize,
    pub group: Option<&'static str>,
    pub is_listed: bool,
    /// The name and the ID that the person types, into the site and into a form.
    pub typed_name: String,
    pub typed_id: Option<String>,
    pub lines: Option<Lines>,
    /// Whose the lines are to a teacher who knows everything. A friend's lines, without any wrapping, are the friend's.
    pub author: usize,
    pub has_copied: bool,
    /// The points that the person deserves.
    pub points: [bool; TASKS],
}

impl Person {
    pub fn name(&self) -> String {
        format!("{} {}", self.first_name, self.last_name)
    }
}

#[derive(Debug)]
pub struct Class {
    pub channel: Channel,
    pub list: List,
    pub has_own_seeds: bool,
    pub is_listed_twice: bool,
    /// Whether students type their ID after their name, without brackets.
    pub has_ids_in_names: bool,
    pub people: Vec<Person>,
}

pub struct Dice(Rand32);

impl Dice {
    pub fn new(seed: u64) -> Self {
        Self(Rand32::new(seed))
    }

    pub fn below(&mut self, count: usize) -> usize {
        self.0.rand_u32() as usize % count
    }

    pub fn one_in(&mut self, count: usize) -> bool {
        self.below(count) == 0
    }

    pub fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())]
    }
}

impl Class {
    /// In a careful class nobody slips or copies, and everybody who hands in is listed.
    pub fn new(seed: u64, is_careful: bool) -> Self {
        let dice = &mut Dice::new(seed);
        let channel = dice.pick(&Channel::ALL);
        let list = match dice.below(4) {
            0 => List::None,
            1 | 2 if matches!(channel, Channel::Moodle | Channel::Canvas) => List::Platforms,
            _ => List::Roster,
        };
        let has_groups = list != List::None && matches!(channel, Channel::Files | Channel::Moodle) && dice.one_in(3);
        let (has_own_seeds, is_listed_twice) = (!dice.one_in(4), dice.one_in(4));
        let has_ids_in_names = is_careful && !has_own_seeds && list == List::Roster && seed.is_multiple_of(2);
        let mut class = Self { channel, list, has_own_seeds, is_listed_twice, has_ids_in_names, people: Vec::new() };
        class.enrol(dice, has_groups, is_careful);
        // Without own seeds the site asks for no ID, but a teacher of namesakes does.
        let asks_for_ids = has_own_seeds || dice.one_in(2) || (0..class.people.len()).any(|at| class.has_namesake(at));
        for at in 0..class.people.len() {
            class.work(at, dice, asks_for_ids, is_careful);
        }
        if !is_careful && !has_groups {
            class.copy(dice);
        }
        class
    }

    fn enrol(&mut self, dice: &mut Dice, has_groups: bool, is_careful: bool) {
        let size = 4 + dice.below(NICKNAMES.len() - 3);
        for at in 0..size {
            let is_listed = is_careful || has_groups || at < 2 || !dice.one_in(10);
            let (first_name, last_name) = match self.people.last() {
                _ if !is_listed => (["Pat", "Quinn", "Ravi", "Sol"][at % 4], LAST_NAMES[at / 4]),
                Some(last) if last.is_listed && dice.one_in(10) => (last.first_name, last.last_name),
                _ => (dice.pick(&FIRST_NAMES), dice.pick(&LAST_NAMES)),
            };
            self.people.push(Person {
                first_name,
                last_name,
                id: (FIRST_ID + at + if is_listed { 0 } else { 500 }).to_string(),
                number: 7_001 + at,
                group: has_groups.then(|| GROUPS[at / 3]),
                is_listed,
                typed_name: format!("{first_name} {last_name}"),
                typed_id: None,
                lines: None,
                author: at,
                has_copied: false,
                points: [false; TASKS],
            });
        }
    }

    fn has_namesake(&self, at: usize) -> bool {
        self.people.iter().filter(|other| other.name() == self.people[at].name()).count() > 1
    }

    fn work(&mut self, at: usize, dice: &mut Dice, asks_for_ids: bool, is_careful: bool) {
        let mut person = self.people[at].clone();
        person.typed_id = asks_for_ids.then(|| person.id.clone());
        let mut seeds_id = person.id.clone();
        // Without a list, nothing could show which of two namesakes has slipped.
        let may_slip = !is_careful && (self.list != List::None || !self.has_namesake(at));
        let slips = if may_slip && dice.one_in(4) { 1 + dice.below(2) } else { 0 };
        for _ in 0..slips {
            self.slip(dice.pick(&SLIPS), at, &mut person, &mut seeds_id);
        }
        let has_group_handed_in =
            self.people.iter().any(|it| it.group.is_some() && it.group == person.group && it.lines.is_some());
        if at == 0 || !dice.one_in(5) && !has_group_handed_in {
            let tasks = dice.pick(&[[true, true], [true, false], [false, true]]);
            let (name, id) = (person.typed_name.clone(), person.typed_id.clone());
            (person.lines, person.points) = (Some(Lines { name, id, seeds_id, maker: at, tasks }), tasks);
            self.people
                .iter_mut()
                .filter(|it| it.group.is_some() && it.group == person.group)
                .for_each(|it| it.points = tasks);
        }
        self.people[at] = person;
    }

    fn slip(&self, slip: Slip, at: usize, person: &mut Person, seeds_id: &mut String) {
        let id_of_nobody = format!("20720{}", &person.id[5..]);
        // Nothing could tell a student who types a namesake's ID from that namesake.
        let mut neighbours = [at + 1, at.wrapping_sub(1)].into_iter().filter_map(|at| self.people.get(at));
        let classmates_id = neighbours.find(|it| it.name() != person.name()).map_or(&id_of_nobody, |it| &it.id).clone();
        let mut type_id = |typed: Option<String>, of_seeds: String| {
            if person.typed_id.is_some() {
                (person.typed_id, *seeds_id) = (typed, of_seeds);
            }
        };
        match slip {
            Slip::IdWithDashes => {
                let id = format!("{}-{}", &person.id[..4], &person.id[4..]);
                type_id(Some(id.clone()), id);
            }
            Slip::IdOfNobody => type_id(Some(id_of_nobody.clone()), id_of_nobody),
            Slip::IdOfClassmate => type_id(Some(classmates_id.clone()), classmates_id),
            Slip::CorrectedId => {
                type_id(Some(person.id.clone()), if at.is_multiple_of(2) { classmates_id } else { id_of_nobody });
            }
            Slip::DeletedId => type_id(None, person.id.clone()),
            Slip::Nickname => person.typed_name = format!("{} {}", NICKNAMES[at], person.last_name),
            Slip::OnlyNickname => person.typed_name = NICKNAMES[at].to_owned(),
            Slip::MisspeltName => person.typed_name = format!("{} {}e", person.first_name, person.last_name),
            Slip::NameAsInPassport => {
                let name = format!("{}, {}", person.last_name, person.first_name).to_uppercase();
                person.typed_name = name.replace(['É', 'Ë'], "E").replace('Í', "I").replace('Ü', "U");
            }
        }
    }

    /// Some of those who have done nothing hand in a friend's lines, as they are or under their own name.
    fn copy(&mut self, dice: &mut Dice) {
        for at in 0..self.people.len() {
            let friend = dice.below(self.people.len());
            let is_possible = self.people[at].lines.is_none() && self.people[at].is_listed;
            let Some(mut lines) =
                self.people[friend].lines.clone().filter(|it| it.maker == friend && is_possible && dice.one_in(2))
            else {
                continue;
            };
            // If the friend typed the ID of the copier or a namesake, the copy is exactly what that one's own work would be.
            let owner = self.people.iter().position(|it| it.id == lines.seeds_id).filter(|owner| *owner != friend);
            if owner.is_some_and(|owner| self.people[owner].name() == self.people[at].name()) {
                continue;
            }
            let is_namesake = self.people[at].name() == self.people[friend].name();
            let needs_id = is_namesake || self.list == List::None && lines.id.is_none() && self.has_namesake(at);
            let (is_only_friends, person) = (dice.one_in(2) && !is_namesake, &mut self.people[at]);
            if !is_only_friends {
                lines.name.clone_from(&person.typed_name);
                if needs_id || dice.one_in(2) {
                    lines.id.clone_from(&person.typed_id);
                }
            }
            if is_only_friends && self.channel.has_only_lines() {
                person.author = friend;
            } else {
                // Without own seeds a copy earns its point, with a note.
                person.has_copied = self.has_own_seeds;
                person.points = if self.has_own_seeds { [false; TASKS] } else { lines.tasks };
            }
            person.lines = Some(lines);
        }
    }
}
