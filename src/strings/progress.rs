//! The strings about the stories that were read. The home page and a course's page show them.

super::tables! {
    /// The strings of *Continue*.
    ProgressStrings

    onward: "Continue: {0}", "继续：{0}";
    at_card: "{0}, card {1} of {2}", "{0}：第 {1} 段，共 {2} 段";
    next_story: "Next: {0}", "接下来：{0}";
    finished: "You have finished {0} of {1} stories.", "已学完 {0} 个故事，共 {1} 个。";
    clear: "Clear progress", "清除进度";
    cleared: "Progress is cleared. Solved tasks and best practice rounds are kept.", "进度已清除，已完成的任务和练习的最好成绩仍然保留。";
    undo: "Undo", "撤销";
}
