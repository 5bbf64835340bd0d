//! The strings of the tab *Practice*.

super::tables! {
    /// The strings of that tab.
    PracticeStrings

    question_of: "Question {0} of {1}", "第 {0} 题，共 {1} 题";
    picture: "What you are given", "已知条件";
    both_runs: "Two runs that are the same to you", "在你看来完全相同的两次运行";
    show_rule: "Show the rule", "查看规则";
    check: "Check", "提交";
    right: "Right.", "答对了。";
    wrong: "Not quite.", "不太对。";
    right_option: "Right answer:", "正确答案：";
    wrong_option: "Your wrong answer:", "你选错的答案：";
    missed_option: "missed", "漏选";
    rule_in_reading: "The rule in Reading", "到“阅读”中看这条规则";
    open_run: "Open this run", "打开这次运行";
    open_one_run: "Open one run: {0}", "打开其中一次运行：{0}";
    open_other_run: "Open the other run: {0}", "打开另一次运行：{0}";
    see_break: "See what this mistake can break", "看看这种错误的后果";
    next: "Next question", "下一题";
    previous: "Previous question", "上一题";
    to_summary: "See your result", "查看成绩";
    score: "{0} of {1} right", "{1} 题答对 {0} 题";
    best: "Your best round: {0} of {1}", "你的最好成绩：{0} / {1}";
    missed: "The situations that you missed", "你答错的情形";
    none_missed: "Another round has other questions, and may have cases that this one lacked.", "下一轮的题目不同，还可能出现这一轮没有的情形。";
    again_missed: "Practise these again", "针对这些再练一轮";
    again: "Another round", "再练一轮";
    presented: "That was the last question.", "这一轮的题目到此结束。";
    reveal: "Show the answer", "揭晓答案";
    start: "Start a round", "开始一轮练习";
}
