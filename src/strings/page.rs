//! The strings that a first visit needs.

use super::{ActionStrings, MoreStrings, tables};
use crate::i18n::Lang;

tables! {
    /// Every fixed string of the page itself.
    Strings
    // The site
    tag: "en", "zh-CN";
    language_name: "English", "中文";
    site_name: "Netsplit", "Netsplit";
    promise: "Learn distributed systems by breaking them.", "亲手制造故障，看懂分布式系统。";
    skip_to_content: "Skip to the content", "跳到正文";
    skip_to_next: "Skip to the next action", "跳到下一步操作";
    bar_lessons: "Lessons", "各课";
    bar_challenges: "Challenges", "挑战";
    bar_famous: "Famous failures", "著名故障";
    bar_design: "Design a system", "设计一个系统";
    bar_lab: "Lab", "实验室";
    bar_teach: "Teach", "教学";
    bar_work: "My work", "我的学习";
    homework: "My homework", "我的作业";
    for_teachers: "For teachers", "教师专区";
    guides: "Teacher guides", "教师指南";
    what_if: "What if", "假设分析";
    broken: "Broken on purpose", "故意出错";
    compare: "Side by side", "并排比较";
    history_check: "History check", "历史检查";
    about: "About Netsplit", "关于 Netsplit";
    course: "The course", "课程";
    minutes: "{0} min", "{0} 分钟";

    // Bar, settings
    bar: "Site", "站点";
    lesson_map: "Lesson map", "各课地图";
    theme_auto: "Theme: match device", "主题：跟随设备";
    theme_light: "Theme: light", "主题：浅色";
    theme_dark: "Theme: dark", "主题：深色";
    share: "Share", "分享";
    presenter: "Presenter mode", "演示模式";
    help: "Help", "帮助";

    // Not found, loading, missing content
    lesson_coming: "Loading the lesson…", "正在加载本课……";
    lesson_missing: "This lesson is not saved on this device and could not be loaded. Check the connection, then try again.",
        "本机没有保存这一课，也未能加载。请检查网络连接，然后重试。";
    words_coming: "Loading the text…", "正在加载课文……";
    words_missing: "The lesson's text could not be loaded. The run works without it. Check the connection, then try again.",
        "课文未能加载，不影响运行本身。请检查网络连接，然后重试。";
    replaced: "This site was updated while you had it open. Reload to go on; your run is kept.",
        "网站在您打开期间更新了。请刷新页面继续，当前的运行会保留。";
    reload: "Reload", "刷新页面";
    undrawn: "Messages in flight that are not drawn: {0}", "另有 {0} 条消息在途，未画出";
    try_again: "Try again", "重试";
    not_found_title: "Page not found", "找不到这个页面";
    not_found: "The address may be mistyped, or the lesson may not exist yet.",
        "地址可能写错了，或者这一课还没有上线。";
    to_home: "Go to the lesson map", "去各课地图";

    // Transport
    play: "Run", "运行";
    pause: "Stop", "停止";
    at_limit: "This run has reached its limit of 150,000 steps (fewer if it has very many faults, requests or messages). Go back on the timeline, or restart.",
        "这次运行已达到 15 万步的上限（故障、请求或消息极多时上限更低）。请在时间线上后退，或重新开始。";
    nothing_left: "Nothing more happens by itself. Click something on the stage, or send a request.",
        "现在不会自行发生任何事。请点击舞台上的对象，或发一个请求。";
    step_of: "Step {0} of {1}", "第 {0} 步，共 {1} 步";

    // Timeline
    timeline: "Timeline", "时间线";
    timeline_hint: "Drag, or use the arrow keys, to go to another moment",
        "拖动或用方向键可以移到其他时刻";

    // The stage
    stage_name: "Stage: servers, clients and messages", "舞台：服务器、客户端与消息";

    // Inspector
    inspector_open: "Look inside", "看看内部";

    // Story
    story: "Story", "讲解";
    story_continue: "Continue", "继续";
    story_begin: "Start the story", "开始讲解";
    story_key: "Space, or the clicker's Page Down", "空格键，或翻页笔的下一页";
    story_back: "Back", "返回";
    story_again: "Restart the story", "从头开始讲解";
    story_repair: "Repair it and go on", "修复并继续";
    part_story: "Story", "讲解";
    part_tasks: "Tasks", "任务";
    part_more: "More", "更多";
    story_question: "To the question", "看问题";

    // Measure
    lab_coming: "Loading this part of the page…", "正在加载这部分内容……";
    lab_missing: "This part of the page could not be loaded. The rest works without it. Check the connection, then try again.",
        "这部分内容未能加载，其余部分不受影响。请检查网络连接，然后重试。";

    // Help
    key_space: "Space", "空格";

    // Notices
    dismiss: "Dismiss", "知道了";
}

impl Strings {
    pub(crate) fn lang(&self) -> Lang {
        Lang::from_tag(self.tag).unwrap_or_default()
    }

    /// The strings that follow the reader's first action, in the same language.
    pub fn actions(&self) -> &'static ActionStrings {
        ActionStrings::of(self.lang())
    }

    /// The strings for menus, dialogs and tabs in the same language.
    pub fn more(&self) -> &'static MoreStrings {
        MoreStrings::of(self.lang())
    }
}
