//! The short account that ends a grading: what was read, who was found and how, and whose total is in doubt.

use super::{Mark, Marks};
use crate::hand_in::who::Basis;
use crate::hand_in::{Doubt, Pile, Remedy};
use crate::identity::class::Class;
use crate::identity::work::{By, Why};
use engine::i18n::{Lang, say};

impl Marks {
    /// Warnings for the teacher: about work that may belong to another course, about runs that were taken for part of
    /// the question, and about each student whose total may be wrong.
    pub fn cautions(&self, lang: Lang) -> Vec<String> {
        let unsure = self.marks.iter().filter(|mark| mark.is_unsure);
        let line = |name: String, notes: String| {
            say!(lang, "{name}: {notes}", "{name}：{notes}").replace(char::is_control, " ")
        };
        let students = unsure.map(|mark| line(self.full_name(mark), mark.notes.join(" | ")));
        self.other_course_caution(lang).into_iter().chain(self.of_question.clone()).chain(students).collect()
    }

    /// The files of this pile that were read and skipped, the students, and by what they were recognised.
    pub fn account(&self, pile: &Pile, lang: Lang) -> String {
        let (all, skipped) = pile.counts;
        let is_counted =
            |mark: &&Mark| !mark.is_absent && (mark.has_work || !mark.unread.is_empty() || !mark.is_withheld);
        let students = self.marks.iter().filter(is_counted).count();
        let read = all - skipped;
        let counts = say!(
            lang,
            "Files read: {read}; skipped: {skipped}. Students: {students}.",
            "已读取 {read} 个文件，跳过 {skipped} 个。共 {students} 名学生。"
        );
        let ways = self
            .ways
            .iter()
            .map(|(method, count)| say!(lang, "{} ({count})", "{}（{count}）", describe_method(*method, lang)));
        let found = match ways.collect::<Vec<_>>().join(lang.pick(", ", "、")) {
            ways if ways.is_empty() => counts,
            ways => say!(lang, "{counts} Recognised by {ways}.", "{counts}识别依据：{ways}。"),
        };
        [&[found], &self.list_accounts[..]].concat().join(lang.pick(" ", ""))
    }

    /// The doubt that the list is that of another class. Namesakes do match it.
    pub(super) fn nobody_matches(&self, class: &Class<'_>) -> Option<Doubt> {
        let fits_several = class.work.iter().any(|work| work.open().is_some_and(|open| open.why == Why::Several));
        let is_any_found = self.ways.keys().any(Result::is_ok) || self.open.iter().any(|it| it.has_exact_id);
        if !class.has_list || self.open.len() < 2 || is_any_found || fits_several {
            return None;
        }
        let (student, lang) = (class.work.first()?.student, class.lang);
        let advice = match student.basis {
            Basis::Moodle => say!(
                lang,
                "For Moodle's ZIP file, take the grading worksheet of the same assignment",
                "对于 Moodle 的 ZIP 文件，请使用同一份作业的评分工作表"
            ),
            Basis::Canvas => say!(
                lang,
                "For Canvas's ZIP file, take the export of the same course's gradebook",
                "对于 Canvas 的 ZIP 文件，请使用同一门课程导出的成绩册"
            ),
            _ => say!(
                lang,
                "Take a list of this class that has the IDs, mail addresses or names on the hand-ins",
                "请使用本班的名单，其中应含有作业上所写的学号、邮箱或姓名"
            ),
        };
        let first = &student.name;
        let words = say!(
            lang,
            "none of those who handed in, such as {first}, matches a student in the list. {advice}",
            "提交作业的人（例如 {first}）都对不上名单中的学生。{advice}"
        );
        Some(Doubt::new(&words, Remedy::OtherFile))
    }
}

pub(super) fn columns_in_paths(titles: &[String], lang: Lang) -> Vec<String> {
    let words =
        |title| say!(lang, "The column {title:?} gave the IDs in files' paths.", "文件路径中的标识取自 {title:?} 列。");
    titles.iter().map(words).collect()
}

/// Describes how students were identified: in the roster (`Ok`), or from the hand-in alone (`Err`).
fn describe_method(method: Result<By, Basis>, lang: Lang) -> String {
    let files = |platform: &str| say!(lang, "{platform}'s file names", "{platform} 的文件名");
    match method {
        Ok(By::Id) => say!(lang, "an ID in the list", "名单中的标识"),
        Ok(By::Name) => say!(lang, "a name that the list has once", "名单中唯一的姓名"),
        Ok(By::Group) => say!(lang, "a group in the list", "名单中的小组"),
        Ok(By::Answer) => say!(lang, "your answer", "你的回答"),
        Err(Basis::Moodle) => files("Moodle"),
        Err(Basis::Canvas) => files("Canvas"),
        Err(Basis::Blackboard) => files("Blackboard"),
        Err(Basis::Brightspace) => files("Brightspace"),
        Err(Basis::Teams) => files("Teams"),
        Err(Basis::Sakai) => files("Sakai"),
        Err(Basis::Columns) => say!(lang, "a table's columns", "表格中的列"),
        Err(Basis::Sender) => say!(lang, "the sender of a mail", "邮件的发件人"),
        Err(Basis::Typed) => say!(lang, "the name that they typed", "学生自己填写的姓名"),
        Err(Basis::Folder) => say!(lang, "the names of folders and files", "文件夹名和文件名"),
        Err(Basis::File) => say!(lang, "nothing but their file", "仅凭各自的文件"),
    }
}
