//! Marks, own seeds and gradebooks.
//!
//! A course with *own seeds* (`own=` in its link) derives each student's seeds from their ID (`Seat`), so a copied run
//! earns nothing. *The site's own run* is a solution that the site itself shows.

use super::downloads::Printed;
use super::given::zipped;
use super::{folder, grade, solution};
use crate::common::cli::{assert_refused, program, text};
use netsplit::homework::seat::Seat;
use netsplit::lessons;
use netsplit::session::{Params, STEPS_MAX, script_of};
use netsplit::sim::{Input, Micros, NodeFault};
use serde_json::Value;

const COURSE: &str = "https://example.org/#/course?l=raft:two-terms,two-leaders&v=1";
const OWN_SEEDS_COURSE: &str = "https://example.org/#/course?own=0a1b&l=raft:two-terms,two-leaders&v=1";

/// A run of this seed that solves `two-terms`: each server in turn is down for a while.
pub fn run(seed: u64) -> String {
    let raft = lessons::find("raft").unwrap();
    let mut run = (raft.open)(Params::defaults(raft.params), seed).unwrap();
    run.set_questions(false);
    for (node, ..) in run.nodes().into_iter().filter(|(.., is_server)| *is_server) {
        for fault in [NodeFault::Crash, NodeFault::Restart] {
            run.advance(run.status().now + Micros::from_s(1), STEPS_MAX);
            run.inject(Input::node(node, fault)).unwrap();
        }
    }
    run.link().unwrap()
}

fn line(name: &str, link: &str) -> String {
    format!("{name},raft/two-terms,https://example.org/#/lesson/raft?run={link}\n")
}

/// A hand-in whose run has a seed of the student with this ID.
fn own_line(name: &str, id: &str) -> String {
    line(&format!("{name} ({id})"), &run(Seat::of("0a1b", id).seed(1)))
}

/// A Moodle download with a text for each student.
fn download(texts: &[(&str, &str)]) -> Vec<u8> {
    let name = |(number, (name, _)): (u32, &(&str, &str))| {
        format!("{name}_{number}_assignsubmission_onlinetext/onlinetext.html")
    };
    let names: Vec<String> = (7001..).zip(texts).map(name).collect();
    let files = names.iter().zip(texts).map(|(name, (_, text))| (&**name, text.as_bytes()));
    zipped(&files.collect::<Vec<_>>())
}

/// Grades standard input. Returns standard output without its byte order mark, and standard error.
fn marks(args: &[&str], stdin: &[u8]) -> (String, String) {
    let output = grade(&[&["-"], args].concat(), stdin);
    assert_eq!(output.status.code(), Some(0), "{}", text(&output.stderr));
    // A filled gradebook has a byte order mark only if the original had one.
    let bom = if args.contains(&"--into") { "" } else { "\u{feff}" };
    let marks = text(&output.stdout).strip_prefix(bom).expect("Excel needs the mark");
    (marks.to_owned(), text(&output.stderr).to_owned())
}

#[test]
fn a_task_earns_one_point_and_the_sites_run_none_unless_the_teacher_says_so() {
    let (one, stored) = (run(5), solution("raft", "two-terms"));
    let list = [
        line("张三", &one),
        line("张三", &one).replace("raft/two", "two"),
        line("=Bo", &stored),
        line("Cy", &one),
        line("Di", &stored),
        line("Di", &run(6)),
        line("Ed", &one[..40]),
    ];
    let head = "name,id,raft/two-terms,raft/two-leaders,total,notes\n";
    let (found, stderr) = marks(&["--course", COURSE, "--marks", "--ignore-unread"], list.concat().as_bytes());
    let expect = "'=Bo,,0,,0,raft/two-terms: the site's own run\nCy,,1,,1,raft/two-terms: same run as 张三\nDi,,1,,1,\n\
        Ed,,0,,0,raft/two-terms: the link is damaged: characters are missing or changed; copy the whole link again\n\
        张三,,1,,1,raft/two-terms: same run as Cy\n";
    assert_eq!(found, format!("{head}{expect}"));
    assert!(stderr.contains("the site's own: 2.") && stderr.contains("handed in: 3."), "{stderr}");
    let (found, _) =
        marks(&["--course", COURSE, "--marks", "--ignore-unread", "--count-site-runs"], list[2].as_bytes());
    assert_eq!(found, format!("{head}'=Bo,,1,,1,raft/two-terms: the site's own run\n"));
}

/// A run of this seed that wins the first level of *Design a system*.
fn design(seed: u64) -> String {
    let script = "0s request U submit 1 servers=2 checks=shallow\n100ms end\n";
    let script = folder("equal-designs", &[("script.txt", script)]) + "/script.txt";
    let args = ["run", "design", "--json", "--script", &script, "--seed", &seed.to_string()];
    let json: Value = serde_json::from_slice(&program().args(args).output().unwrap().stdout).unwrap();
    json["link"].as_str().unwrap().to_owned()
}

#[test]
fn own_seeds_without_a_course_are_a_question_and_equal_runs_are_then_noted() {
    let twice = |seed| {
        let link = design(seed);
        let list = format!("Ada (s1),design/level-1,{link}\nBo (s2),design/level-1,{link}\n");
        if seed != 1 {
            Printed::grade(&["-", "--marks"], list.as_bytes()).assert_stops("--ignore-seeds");
        }
        marks(&["--marks", "--ignore-seeds"], list.as_bytes())
    };
    let (found, stderr) = twice(Seat::of("0a1b", "s1").seed(1));
    assert!(found.ends_with("Bo (s2),s2,1,1,design/level-1: same run as Ada (s1); no seeds were checked\n"), "{found}");
    assert!(stderr.contains("also handed in: 2."), "{stderr}");
    let (found, stderr) = twice(1);
    assert_eq!(found.matches("but the task has few answers").count(), 2, "{found}");
    assert!(!stderr.contains("also handed in"), "{stderr}");
}

#[test]
fn a_playgrounds_run_earns_no_point() {
    let mut trial = testkit::suites::playground::Trial::new(&lesson_raft::OPENING, 0);
    assert!(trial.press(0));
    trial.watch();
    let list = line("Bo", &trial.run.link().expect("it fits into a link"));
    let (found, _) = marks(&["--course", COURSE, "--marks"], list.as_bytes());
    assert!(found.ends_with("Bo,,0,,0,raft/two-terms: the site's own run\n"), "{found}");
}

#[test]
fn every_stored_solution_of_today_and_of_the_release_is_the_sites_unless_an_honest_one_may_equal_it() {
    let (mut list, mut links) = (String::new(), Vec::new());
    for entry in lessons::all() {
        let id = entry.about.id;
        let mut files = netsplit_press::released_lists(format!("lessons/{id}").as_ref()).unwrap();
        files.push(crate::common::record_path(id, "runs.txt"));
        for line in String::from_iter(files.iter().map(|file| std::fs::read_to_string(file).unwrap())).lines() {
            if let Some((task, rest)) = line.strip_prefix("task.").and_then(|it| it.split_once(' ')) {
                links.push(rest.rsplit(' ').next().unwrap().to_owned());
                list += &format!("{},{id}/{task},{}\n", list.len(), links[links.len() - 1]);
            }
        }
    }
    let json: Value = serde_json::from_slice(&grade(&["-", "--json"], list.as_bytes()).stdout).unwrap();
    let rows = json["submissions"].as_array().unwrap();
    assert!(rows.len() >= 2 * 275, "{}", rows.len());
    let mut obvious = Vec::new();
    for (row, link) in rows.iter().zip(&links) {
        let task = row["task"].as_str().unwrap();
        let is_built = ["/build-", "design/level-"].iter().any(|kind| task.contains(kind));
        let step = row["why"].as_str().unwrap().split([' ', ';']).find_map(|word| word.parse().ok()).unwrap();
        let is_made_while_paused = script_of(link).unwrap().before(step).0.iter().all(|act| act.at == Micros::ZERO);
        obvious.extend(is_made_while_paused.then_some(task));
        assert_eq!(row["copied"].as_str(), (!is_built && !is_made_while_paused).then_some("site"), "{row}");
    }
    assert!(["broadcast/three-chats", "transactions/commit-unseen"].iter().all(|task| obvious.contains(task)));
    let (found, _) = marks(&["--marks"], format!("Nora,{}", solution("broadcast", "three-chats")).as_bytes());
    assert!(found.ends_with("Nora,,1,1,\n"), "{found}");
}

#[test]
fn with_own_seeds_only_a_students_own_runs_count() {
    let (ada, ed) = (own_line("Ada", "s1"), own_line("Ed", "s5"));
    let texts = [
        ("Ada", &*ada),
        ("Bo", &ada),
        ("Cy", &ada.replace("Ada (s1)", "Cy (s3)")),
        ("Di", &line("Di (s4)", &run(1))),
        ("Ed", &ed),
        ("Flo", &ed.replace("Ed (", "Flo (")),
    ];
    // Bo's lines name Ada, so the teacher is asked. Cy's lines are made from Ada's.
    let (args, class) = (["-", "--course", OWN_SEEDS_COURSE, "--marks"], download(&texts[..4]));
    Printed::grade(&args, &class)
        .totals_with_doubt("Ada ; Bo ; Cy 0; Di 0", "the seeds of Ada (s1). That student handed in the same run")
        .assert_stderr("if Bo (7002) copied them: --same-student bo-7002-ada-s1=7002:copied\n");
    let answer = ["--same-student", "bo-7002-ada-s1=7002:copied"];
    let (found, _) = marks(&[&args[1..], &answer].concat(), &class);
    let rows: Vec<&str> = found.lines().skip(1).collect();
    for (row, (start, note)) in rows.iter().zip([
        ("Ada,7001,1,,1,", "same run as Bo, Cy"),
        ("Bo,7002,0,,0,", "the seed of ID s1"),
        ("Cy,7003,0,,0,", "does not have this student's seed"),
        ("Di,7004,0,,0,", "does not have this student's seed"),
    ]) {
        assert!(row.starts_with(start) && row.contains(note), "{row}");
    }
    assert_eq!(rows.len(), 4);
    // Ed and Flo give the same ID, and nothing shows whose it is.
    let class = download(&[texts[4], texts[5]]);
    Printed::grade(&args, &class).assert_stops("the ID s5, which several give. Another submission has the same run.");
    let sheet = "Identifier,Full name,Email address,Grade\nParticipant 7001,Ed,s5@example.org,\nParticipant 7002,Flo,s6@example.org,\n";
    let sheet = folder("own-seeds", &[("sheet.csv", sheet)]) + "/sheet.csv";
    let answer = "flo-7002-s5=7002:copied";
    let (found, _) =
        marks(&["--course", OWN_SEEDS_COURSE, "--into", &sheet, "--max", "2", "--same-student", answer], &class);
    assert!(found.ends_with("Ed,s5@example.org,1.00\nParticipant 7002,Flo,s6@example.org,0.00\n"), "{found}");
    let plain = grade(&args[..3], &download(&texts[2..4]));
    assert_eq!(text(&plain.stdout).matches(",no,").count(), 2);
}

#[test]
fn two_typed_names_with_one_id_get_a_question() {
    let ada = own_line("Ada", "s1");
    let both = ada.clone() + &ada.replace("Ada (", "Cy (");
    Printed::grade(&["-", "--course", OWN_SEEDS_COURSE, "--marks"], both.as_bytes())
        .assert_stops("stands beside several names");
    let (found, _) = marks(&["--course", OWN_SEEDS_COURSE, "--marks"], both.replace("Cy (s1", "Cy (s3").as_bytes());
    assert!(found.contains("\nAda (s1),s1,1,") && found.contains("\nCy (s3),s3,0,"), "{found}");
    let two = ["--same-student", "ada=Ada", "--same-student", "cy=Cy"];
    let (found, _) = marks(&[&["--course", COURSE, "--marks"][..], &two].concat(), both.as_bytes());
    assert_eq!(found.matches(",s1,1,,1,").count(), 2, "{found}");
}

#[test]
fn one_student_under_two_names_blocks_nobody_and_is_joined_on_request() {
    let class = own_line("Ada", "s1") + &own_line("Finn Tabs", "s6") + &own_line("Finn", "S6");
    for course in [OWN_SEEDS_COURSE, COURSE] {
        let graded =
            |more: &[&str]| Printed::grade(&[&["-", "--course", course, "--marks"], more].concat(), class.as_bytes());
        graded(&[]).totals_with_doubt("Ada (s1) 1; Finn (S6) ; Finn Tabs (s6) ", "one student: --same-student s6\n");
        graded(&["--same-student", "S6"]).totals("Ada (s1) 1; Finn Tabs (s6) 1");
    }
    let table = format!("Name,Student ID,Link\nFinn,s6,?run={}\nJo,s6,?run={}\n", run(5), run(6));
    Printed::grade(&["-", "--course", COURSE, "--marks", "--same-student", "s6"], table.as_bytes()).totals("Finn 1");
}

#[test]
fn the_hand_ins_show_which_columns_of_a_roster_hold_ids_and_names() {
    let graded = |lines: &str, roster: &str| {
        let roster = folder("given-ids", &[("list.csv", roster)]) + "/list.csv";
        Printed::grade(&["-", "--course", OWN_SEEDS_COURSE, "--marks", "--roster", &roster], lines.as_bytes())
    };
    let class = own_line("Mara Quill", "0041201") + &own_line("Bob Brandt", "0041202");
    for (titles, row) in [
        ("Section,PID,Student,Email\n", "A00,00ID,NAME,ID@example.edu"),
        ("Name,ID,Email\n", "NAME,00ID,xID@example.edu"),
        ("Student,Name,Email\n", "00ID,NAME,xID@example.edu"),
        ("Name,Student ID\n", "NAME,ID"),
        ("Name,Login,Email\n", "NAME,ID,xID@example.edu"),
        ("", "00ID,NAME,MAJOR"),
        ("", "MAJOR,NAME,ID"),
    ] {
        let students =
            [("41201", "Mara Quill", "Physics"), ("41202", "Robert Brandt", "Law"), ("41203", "Lea Okafor", "Art")];
        let rows =
            students.map(|(id, name, major)| row.replace("ID", id).replace("NAME", name).replace("MAJOR", major));
        let roster = titles.to_owned() + &rows.join("\n");
        graded(&class, &roster).totals("Lea Okafor 0; Mara Quill 1; Robert Brandt 1");
        let borrowed = own_line("Mara Quill", "0041201") + &own_line("Robert Brandt", "0041203");
        let expect = "Lea Okafor ; Mara Quill 1; Robert Brandt ";
        graded(&borrowed, &roster).totals_with_doubt(expect, "names different students");
    }
    graded(&class, "student id,major\n0041201,Physics\n0041202,Law\n")
        .totals("Bob Brandt (0041202) 1; Mara Quill (0041201) 1");
}

#[test]
fn work_for_another_course_is_named_as_that() {
    let ada = own_line("Ada", "s1");
    let other_week = "own=2c3d&l=raft:two-leaders&v=1";
    let (found, stderr) = marks(&["--course", other_week, "--marks"], ada.as_bytes());
    assert!(found.ends_with(",0,handed in tasks that this course does not set: raft/two-terms\n"), "{found}");
    assert!(stderr.contains("belongs to another course"), "{stderr}");
    let rows = grade(&["-", "--course", other_week], ada.as_bytes());
    assert!(text(&rows.stdout).contains(",no,this course does not set this task,"), "{}", text(&rows.stdout));
    Printed::grade(&["-", "--course", &OWN_SEEDS_COURSE.replace("0a1b", "2c3d"), "--marks"], ada.as_bytes())
        .assert_stops("another version of this one");
    let with_extra = ada + &line("Ada (s1)", &solution("raft", "break-vote")).replace("two-terms", "break-vote");
    let (found, stderr) = marks(&["--course", OWN_SEEDS_COURSE, "--marks"], with_extra.as_bytes());
    let row = "Ada (s1),s1,1,,1,handed in tasks that this course does not set: raft/break-vote\n";
    assert!(found.ends_with(row) && !stderr.contains("another course"), "{found}{stderr}");
}

#[test]
fn a_cell_of_json_is_read_as_the_text_in_it() {
    let address = |seed| format!("https://example.org/#/lesson/raft?run={}", run(seed));
    let row = |user: &str, text: String| {
        format!(
            "Homework,{user},\"{}\",\n",
            serde_json::json!({ "parts": [{ "text": text }] }).to_string().replace('"', "\"\"")
        )
    };
    let two_links = format!("{}\n{}", address(5).replace(&run(5), &solution("raft", "break-vote")), address(5));
    let table = [
        "Problem Name,Username,Response,Score\n".to_owned(),
        row("ada", two_links),
        row("bo", line("Bo \"B\" Li", &run(6))),
    ];
    let (found, _) = marks(&["--course", COURSE, "--marks"], table.concat().as_bytes());
    assert!(found.ends_with("\nada,ada,1,,1,handed in tasks that this course does not set: raft/break-vote\n\"Bo \"\"B\"\" Li\",bo,1,,1,\n"), "{found}");
}

/// Checks a gradebook in which `#` stands for the cell that is to become `grade`.
#[track_caller]
fn check_filled(name: &str, book: &str, args: &[&str], class: &[u8], grade: &str) -> String {
    let path = folder(name, &[("book.csv", &book.replace('#', ""))]) + "/book.csv";
    let (found, stderr) = marks(&[&["--course", COURSE, "--into", &path], args].concat(), class);
    assert_eq!(found, book.replace('#', grade));
    stderr
}

#[test]
fn one_column_of_a_gradebook_is_filled_and_every_other_cell_stays() {
    let own = line("Ada", &run(5));
    let class = download(&[("Ada", &own)]);
    let with_stranger = download(&[("Ada", &own), ("Zed", &line("Zed", &run(6)))]);
    let moodle = "Identifier,Full name,Status,Grade,Maximum Grade,Last modified (grade),Feedback comments\r\n\
        Participant 7001,\"Example, Ada\",Submitted,#,100.00,-,\"a\nb\"\r\nParticipant 7003,Zed,No submission,7.00,100.00,-,=1\r\n";
    let stderr = check_filled("moodle", moodle, &["--marks", "--same-student", "zed=none"], &with_stranger, "50.00");
    assert!(stderr.contains("Handed in nothing: Zed") && stderr.contains("in the list of the class: Zed"), "{stderr}");
    let german = "ID;Vollständiger Name;Bewertung;Bestwertung\nTeilnehmer/in7001;Ada;#;10,00\n";
    check_filled("german", german, &["--column", "bewertung"], &class, "5,00");
    let chinese = "标识符,全名,成绩,最高成绩\n参与者7001,张三,#,10.00\n";
    check_filled("chinese", chinese, &[], &class, "5.00");
    let canvas = "Student,ID,SIS User ID,SIS Login ID,Section,Quiz (7),Netsplit (8)\n    Points Possible,,,,,5.00,4.00\n\
        \"Example, Ada\",340934,S1,ada,A,3.00,#\n\"Sample, Bo\",340935,S2,bo,A,,\n";
    let upload = zipped(&[("exampleada_LATE_340934_208490284_a.txt", own.as_bytes())]);
    check_filled("canvas", canvas, &["--column", "Netsplit"], &upload, "2.00");
    let typed = line("Ada (S1)", &run(5));
    check_filled("typed", canvas, &["--column", "7"], typed.as_bytes(), "2.00");
    let named = line("\"Example, Ada\"", &run(5));
    check_filled("named", canvas, &["--column", "7"], named.as_bytes(), "2.00");
}

#[test]
fn what_only_looks_like_moodle_or_like_one_student_is_not_taken_for_it() {
    let list = line("张三(s1)", &run(5)) + &line("李四(1班)", &run(6)) + &line("王五(1班)", &run(7));
    let book = "班级,学号,姓名,作业1,作业2\n计科2301,S1,张三,#,85\n计科2301,S2,赵六,,85\n";
    let stderr = check_filled(
        "own-book",
        book,
        &["--column", "作业1", "--same-student", "1班=none", "--max", "2"],
        list.as_bytes(),
        "1.00",
    );
    assert!(stderr.contains("李四(1班); 王五(1班)"), "{stderr}");
    let numbered = format!("id,name,task,link\n7001,{}", line("Ada", &run(5)));
    let book = folder("numbered", &[("a.csv", "Identifier,Full name,Grade\nParticipant 7001,Bo,\n")]) + "/a.csv";
    Printed::grade(&["-", "--course", COURSE, "--into", &book], numbered.as_bytes())
        .assert_stops("matches no student exactly");
}

#[test]
fn a_course_or_a_gradebook_that_cannot_be_used_is_refused() {
    let books = folder("books", &[("two.csv", "Student,ID,A (7),B (8)\nAda,1,,\n"), ("none.csv", "a,b\nc,d\n")]);
    let (two, none) = (format!("{books}/two.csv"), format!("{books}/none.csv"));
    for (args, expect) in [
        (&["--course", "#/course?l=raft"][..], "the course's link is damaged"),
        (&["--course", "l=raft:gone&v=1"], "raft/gone, which this version lacks"),
        (&["--course", COURSE, "--into", &two], "3 \"A (7)\", 4 \"B (8)\"; name one with --column"),
        (&["--course", COURSE, "--into", &none], "no row has a student's ID"),
    ] {
        let args = [&["-"], args].concat();
        assert_refused(&grade(&args, b""), &args, expect);
    }
}

#[test]
fn an_id_in_full_width_brackets_counts() {
    let link = run(Seat::of("0a1b", "s101").seed(1));
    let graded = |course, names: &[&str]| {
        let list: String = names.iter().map(|name| line(name, &link)).collect();
        Printed::grade(&["-", "--course", course, "--marks"], list.as_bytes())
    };
    graded(OWN_SEEDS_COURSE, &["Ada （s101）"]).totals("Ada （s101） 1");
    graded(OWN_SEEDS_COURSE, &["张三（Ｓ１０１)"]).totals("张三（Ｓ１０１) 1");
    graded(OWN_SEEDS_COURSE, &["Ada (s101)", "Ada（s101）"]).totals("Ada (s101) 1");
    graded(OWN_SEEDS_COURSE, &["Ada (s101)", "Bo（s101）"]).assert_stops("stands beside several names");
    // Such brackets often hold a class.
    graded(COURSE, &["张三（一班）", "李四（一班）", "张三（二班）"])
        .totals("张三（一班） 1; 张三（二班） 1; 李四（一班） 1");
}
