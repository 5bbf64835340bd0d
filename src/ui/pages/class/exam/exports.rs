//! The ways in which an exam leaves the page: the printer, files, and its link.

use super::{ExamEditor, Message, site};
use crate::exams::ADDRESS;
use crate::exams::moodle::{self, Scope};
use crate::exams::paper::{Part, version_letter};
use crate::i18n::{Lang, say};
use crate::strings::{CourseStrings, LabStrings};
use crate::ui::browser::documents::documents;
use crate::ui::model::documents::List;
use crate::ui::model::my_courses::full;
use crate::ui::model::my_courses::links::SavedLinks;
use crate::ui::widgets::copy_button::CopyButton;
use crate::ui::widgets::hand_out::HandOut;
use yew::prelude::*;

impl ExamEditor {
    pub(super) fn exports(&self, ctx: &Context<Self>) -> Html {
        let (lang, disabled, query) = (ctx.props().lang, self.exam.rows.is_empty(), self.exam.query());
        let button = |role: &'static str, label: String, message: Message| {
            let class = classes!("btn", matches!(message, Message::Print(Part::Questions)).then_some("btn--primary"));
            html! { <button type="button" {class} {disabled} data-role={role} onclick={ctx.link().callback(move |_| message.clone())}>{ label }</button> }
        };
        let only = self.only(Part::Questions).map(version_letter);
        let paper = only
            .map_or_else(|| say!(lang, "the exam", "试卷"), |letter| say!(lang, "version {letter}", " {letter} 卷"));
        let [chosen, all] =
            [Scope::Chosen, Scope::WholePools].map(|scope| moodle::questions(&self.exam, &self.catalog, scope).len());
        html! {
            <div class="exam__exports beside__screen">
                <h2>{ lang.pick("On paper", "纸质试卷") }</h2>
                <div class="beside__row">
                    { button("print", say!(lang, "Print {paper}", "打印{paper}"), Message::Print(Part::Questions)) }
                    { button("print-key", say!(lang, "Print the key", "打印参考答案"), Message::Print(Part::Key)) }
                    { button("save-exam", say!(lang, "Download {paper}", "下载{paper}"), Message::SavePaper(Part::Questions)) }
                    { button("save-key", say!(lang, "Download the key", "下载参考答案"), Message::SavePaper(Part::Key)) }
                    if only.is_some() {
                        <small class="quiet">{ lang.pick(
                            "Each version is printed by itself: choose it in the preview. The key has all versions.",
                            "每套试卷单独打印：请在预览中选择。参考答案包含各套试卷。",
                        ) }</small>
                    }
                </div>
                <h2>{ lang.pick("For Moodle", "Moodle 题库") }</h2>
                <div class="beside__row">
                    { button("save-bank", say!(lang, "Download all versions’ questions ({chosen})", "下载各套试卷的题目（{chosen}）"), Message::SaveBank(Scope::Chosen)) }
                    { button("save-pools", say!(lang, "Download the whole pools ({all})", "下载所选题型的完整题库（{all}）"), Message::SaveBank(Scope::WholePools)) }
                    <small class="quiet">{ lang.pick(
                        "Import the file as Moodle XML. Draw random questions from a whole kind, since those of one case often share their answer.",
                        "请以 Moodle XML 格式把文件导入题库。随机抽题时请从整个题型中抽，因为同一情形的题目往往答案相同。",
                    ) }</small>
                </div>
                <h2>{ lang.pick("For colleagues", "分享给同事") }</h2>
                <div class="beside__row">
                    <HandOut class="beside__row" on_taken={ctx.link().batch_callback(move |()| (!disabled).then_some(Message::HandOut))}>
                        <CopyButton label={LabStrings::of(lang).teach_copy} text={site() + ADDRESS + &query} {disabled} {lang} />
                    </HandOut>
                    <small class="quiet">{ lang.pick(
                        "It opens the key too.",
                        "这个链接也能打开参考答案。",
                    ) }</small>
                </div>
                { saved_note(&query, lang) }
            </div>
        }
    }
}

fn saved_note(query: &str, lang: Lang) -> Option<Html> {
    let (class, text) = match SavedLinks::exams(documents()).all().find(|link| link.query == query) {
        _ if documents().has_unsaved(List::Exams) => ("notice notice--bad", CourseStrings::of(lang).refused.to_owned()),
        Some(link) if link.is_draft => {
            ("quiet", say!(lang, "Kept in My courses, as a draft.", "已作为草稿保存在“我的课程”中。"))
        }
        Some(_) => (
            "quiet",
            say!(
                lang,
                "Kept in My courses, with its key. A change begins a new draft.",
                "已连同参考答案保存在“我的课程”中。再做修改会另建一份草稿。"
            ),
        ),
        None if documents().is_full(List::Exams) => ("notice notice--bad", full(lang)),
        None => return None,
    };
    Some(html! { <p {class} data-role="saved">{ text }</p> })
}
