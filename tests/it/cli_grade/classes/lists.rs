//! The lists of a made-up class as people keep them, with the truth about each row.

use super::made_up::{Channel, Class, Dice, List, Person};
use netsplit::homework::csv;

const PLACEHOLDERS: [&str; 5] = ["n/a", "-", "0", "pending", "new2027"];
const LINES_ABOVE: [&str; 5] =
    ["Group,Tuesday", "Email,office@example.edu", "Name,Distributed Systems", "Course,CS4410", "Winter term"];

/// What is wrong with a list, so that it must not give marks.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Fault {
    /// Each row has two students. The header is in this line.
    TwoHalves(usize),
    /// A quote in this line is not closed.
    OpenQuote(usize),
    /// In the roster, each student has the next one's address.
    Shifted,
}

pub struct Lists {
    /// The gradebook if there is a roster too, and otherwise the only list.
    pub first: String,
    pub roster: Option<String>,
    /// The person of each line of the first list.
    pub people: Vec<Option<usize>>,
    pub fault: Option<Fault>,
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum Column {
    RowNumber,
    Id,
    Name,
    /// The name in another script.
    OtherName,
    Address,
    TutorsAddress,
    ClassNumber,
    Group,
    Section,
}

/// A line below the header.
#[derive(Copy, Clone)]
struct Row {
    person: usize,
    section: &'static str,
    placeholder: Option<&'static str>,
    /// Whose address it has.
    addressee: usize,
}

type Columns = Vec<(Column, &'static str)>;

fn cell(class: &Class, column: Column, row: Row, number: usize) -> String {
    let Person { first_name, last_name, id, group, .. } = &class.people[row.person];
    let katakana = |letter: char| char::from_u32(0x30a1 + u32::from(letter) % 80).unwrap();
    match column {
        Column::RowNumber => number.to_string(),
        Column::Id => row.placeholder.unwrap_or(id).to_owned(),
        Column::Name => format!("{last_name}, {first_name}"),
        Column::OtherName => last_name.chars().chain(first_name.chars()).map(katakana).collect(),
        Column::Address => format!("{}@example.edu", class.people[row.addressee].id),
        Column::TutorsAddress => format!("tutor-{}@example.edu", ["hart", "ochs"][row.person % 2]),
        Column::ClassNumber => format!("27010{}", row.person % 2),
        Column::Group => group.unwrap_or_default().to_owned(),
        Column::Section => row.section.to_owned(),
    }
}

/// The header and the rows.
fn lines(class: &Class, columns: &Columns, rows: &[Row]) -> Vec<String> {
    let line = |(row, number): (&Row, usize)| {
        let cells = Vec::from_iter(columns.iter().map(|(column, _)| cell(class, *column, *row, number)));
        // Unlike `csv`, this leaves a lone hyphen as it is.
        Vec::from_iter(cells.iter().map(|it| if it.contains(',') { format!("\"{it}\"") } else { it.clone() })).join(",")
    };
    [csv(columns.iter().map(|it| it.1))].into_iter().chain(rows.iter().zip(1..).map(line)).collect()
}

/// The `needed` columns, with some that tell nothing about who a student is.
fn with_extras(mut needed: Columns, dice: &mut Dice) -> Columns {
    let has_plain_id = needed.contains(&(Column::Id, "ID"));
    for extra in [(Column::TutorsAddress, "Marker"), (Column::ClassNumber, "Class"), (Column::Section, "Section")] {
        if dice.one_in(2) {
            needed.insert(dice.below(needed.len() + 1), extra);
        }
    }
    if dice.one_in(3) {
        needed.insert(0, (Column::RowNumber, if has_plain_id { "No." } else { "ID" }));
    }
    needed
}

fn platforms_list(class: &Class) -> Lists {
    let is_moodle = class.channel == Channel::Moodle;
    let mut first = String::from(if is_moodle { "Identifier,Full name,Group\n" } else { "Student,ID,SIS Login ID\n" });
    let mut people = vec![None];
    for (at, it) in class.people.iter().enumerate().filter(|(_, it)| it.is_listed) {
        let number = it.number.to_string();
        first += &match is_moodle {
            true => csv([&*format!("Participant {number}"), &it.name(), it.group.unwrap_or_default()]),
            false => csv([&*format!("{}, {}", it.last_name, it.first_name), &number, &format!("user{number}")]),
        };
        first.push('\n');
        people.push(Some(at));
    }
    Lists { first, roster: None, people, fault: None }
}

fn rows(class: &Class, has_placeholders: bool, dice: &mut Dice) -> Vec<Row> {
    let (mut rows, placeholder) = (Vec::new(), dice.pick(&PLACEHOLDERS));
    for (person, it) in class.people.iter().enumerate().filter(|(_, it)| it.is_listed) {
        let sections = if class.is_listed_twice && it.number.is_multiple_of(3) { 2 } else { 1 };
        let placeholder = (has_placeholders && dice.one_in(2)).then_some(placeholder);
        let row = |section: &&'static str| Row { person, section, placeholder, addressee: person };
        rows.extend(["Lecture", "Lab"][..sections].iter().map(row));
    }
    rows
}

/// A roster for a gradebook that has these rows. It is in another order, and has the IDs and groups.
fn roster_for(class: &Class, rows: &[Row], is_shifted: bool, dice: &mut Dice) -> String {
    let mut rows = Vec::from_iter(rows.iter().rev().copied());
    if is_shifted {
        let people = kit::distinct(rows.iter().map(|row| row.person));
        for row in &mut rows {
            row.addressee = people[(people.iter().position(|it| *it == row.person).unwrap() + 1) % people.len()];
        }
    }
    let name = if is_shifted || dice.one_in(2) { Column::Name } else { Column::OtherName };
    let needed = vec![(name, "Name"), (Column::Id, "Student ID"), (Column::Address, "Email"), (Column::Group, "Group")];
    lines(class, &with_extras(needed, dice), &rows).join("\n")
}

/// Only a list that is not careful can have a fault.
pub fn lists(class: &Class, seed: u64, is_careful: bool) -> Option<Lists> {
    match class.list {
        List::None => return None,
        List::Platforms => return Some(platforms_list(class)),
        List::Roster => {}
    }
    let dice = &mut Dice::new(!seed);
    let (has_roster, has_addresses) = (dice.one_in(4), dice.one_in(2));
    let rows = rows(class, has_addresses && dice.one_in(2), dice);
    let mut needed = match dice.one_in(2) {
        _ if has_roster => vec![(Column::Name, "Name")],
        true => vec![(Column::Name, "Name"), (Column::Id, "ID"), (Column::Group, "Group")],
        false => vec![(Column::Id, "Student ID"), (Column::Name, "Name"), (Column::Group, "Group")],
    };
    needed.extend((has_roster || has_addresses).then_some((Column::Address, "Email")));
    needed.extend(dice.one_in(4).then_some((Column::OtherName, "姓名")));
    let mut text = Vec::from_iter(LINES_ABOVE.into_iter().filter(|_| dice.one_in(6)).map(str::to_owned));
    let (header, mut table) = (text.len() + 1, lines(class, &with_extras(needed, dice), &rows));
    let has_several_names = rows.iter().any(|row| class.people[row.person].name() != class.people[0].name());
    let fault = match dice.below(24) {
        _ if is_careful => None,
        0 => Some(Fault::TwoHalves(header)),
        1 => Some(Fault::OpenQuote(header + 1 + dice.below(rows.len()))),
        2..8 if has_roster && has_several_names => Some(Fault::Shifted),
        _ => None,
    };
    if let Some(Fault::TwoHalves(_)) = fault {
        table.insert(0, table[0].clone());
        table = table.chunks(2).map(|pair| pair.join(",")).collect();
    }
    text.extend(table);
    if let Some(Fault::OpenQuote(line)) = fault {
        text[line - 1] = text[line - 1].replace("\",", ",").trim_end_matches('"').to_owned();
    }
    Some(Lists {
        first: text.join("\n") + "\n",
        roster: has_roster.then(|| roster_for(class, &rows, fault == Some(Fault::Shifted), dice)),
        people: std::iter::repeat_n(None, header).chain(rows.iter().map(|row| Some(row.person))).collect(),
        fault,
    })
}
