//! *About*: the release, who wrote and checked the lessons, the licences, and a line to cite.

use crate::i18n::{Lang, Text, fill};
use crate::strings::Strings;
use crate::ui::browser::site_url;
use crate::ui::site::report::{RELEASE, repository};
use crate::ui::widgets::copy_button::CopyButton;
use yew::prelude::*;

static THIS_IS: Text = Text::new("This is {0}.", "当前版本是 {0}。");
static SOURCE: Text = Text::new("Its source code", "源代码");

static AUTHORS_TITLE: Text = Text::new("Who wrote and checked it", "谁编写，谁检查");
static AUTHORS: [Text; 3] = [
    Text::new(
        "Language models wrote the program and the lessons, in both languages, and language models checked them. No class has tried them yet, so nobody knows how well students learn from them.",
        "程序和两种语言的课文都由语言模型编写，也由语言模型检查。还没有任何班级试用过，所以学生用它学得怎么样，目前无人知道。",
    ),
    Text::new(
        "Automatic tests play every story and a solution of every task. They run each algorithm under random faults, and check its guarantees after every step. They also plant known mistakes, to show that those checks can fail.",
        "自动测试会播放每个故事和每个任务的一种解答，在随机故障下运行每个算法，并在每一步之后检查它的各项保证。测试还会故意植入已知的错误，以证明这些检查确实能发现问题。",
    ),
    Text::new(
        "Tests are no proof, and they cannot tell whether a sentence is true. Earlier releases had mistakes. Each lesson lists its sources in the tab Reading, so that you can check it.",
        "测试不是证明，也无法判断一句话是否正确。以前的版本就出过错。每一课都在“阅读”标签页列出了资料来源，供你核对。",
    ),
];

static MISTAKE_TITLE: Text = Text::new("If you find a mistake", "发现错误怎么办");
static MISTAKE: Text = Text::new(
    "Open the menu ··· of the lesson or the challenge, and press “Report a mistake”. That prepares a text with the release and a link to your run. Nothing is sent until you send it.",
    "打开这一课或这个挑战的菜单 ···，点击“报告错误”。页面会准备一段文字，其中有版本号和这次运行的链接。除非你自己发送，否则不会发出任何内容。",
);

static LICENCES_TITLE: Text = Text::new("Licences", "许可证");
static LICENCES: Text = Text::new(
    "You may use, change and share Netsplit under the MIT licence or the Apache licence 2.0, at your choice. The pictograms are from Lucide, under the ISC licence.",
    "你可以任选 MIT 许可证或 Apache 2.0 许可证，使用、修改和分发 Netsplit。图标来自 Lucide，采用 ISC 许可证。",
);
static WORKSHOP_NOTICES: Text =
    Text::new("The notices of the libraries in the workshop", "编程工坊所用程序库的许可声明");

static CITE_TITLE: Text = Text::new("How to cite it", "如何引用");

pub fn about(lang: Lang) -> Html {
    let strings = Strings::of(lang);
    let site = site_url::site();
    let notices = [site.trim_end_matches(|letter| letter != '/'), "workshop/LICENSES.txt"].concat();
    let citation = format!(
        "The Netsplit authors. Netsplit: Learn distributed systems by breaking them. Version {}. {}",
        env!("CARGO_PKG_VERSION"),
        repository().unwrap_or(&site)
    );
    html! {
        <>
            <h1>{ strings.about }</h1>
            <p>
                { fill(THIS_IS.get(lang), &[RELEASE]) }{ " " }
                if let Some(address) = repository() { <a href={address}>{ SOURCE.get(lang) }</a> }
            </p>
            <section>
                <h2>{ AUTHORS_TITLE.get(lang) }</h2>
                { for AUTHORS.iter().map(|text| html! { <p>{ text.get(lang) }</p> }) }
            </section>
            <section><h2>{ MISTAKE_TITLE.get(lang) }</h2><p>{ MISTAKE.get(lang) }</p></section>
            <section>
                <h2>{ LICENCES_TITLE.get(lang) }</h2>
                <p>{ LICENCES.get(lang) }{ " " }<a href={notices}>{ WORKSHOP_NOTICES.get(lang) }</a></p>
            </section>
            <section>
                <h2>{ CITE_TITLE.get(lang) }</h2>
                <p lang="en" translate="no" data-role="citation">{ &citation }</p>
                <p class="beside__row"><CopyButton label={strings.more().copy} text={citation.clone()} {lang} /></p>
            </section>
        </>
    }
}
