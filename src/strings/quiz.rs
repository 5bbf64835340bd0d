//! The strings of a course's quizzes.

super::tables! {
    /// The strings for setting a quiz and for taking it.
    QuizStrings

    title: "Quiz: {0}", "测验：{0}";
    terms: "Ten questions. Nine right answers earn the point, and you may try again.", "共十道题，答对九道即可得分，可以重做。";
    start: "Start the quiz", "开始测验";
    resume: "Go on with the quiz", "继续测验";
    see_answers: "See the answers", "查看作答";
    attempt: "Quiz, attempt {0}", "测验，第 {0} 次作答";
    review: "{0}, attempt {1}: {2} of 10 right", "{0}，第 {1} 次作答：10 题答对 {2} 题";
    to_course: "Back to the course", "返回课程";
    passed: "You have passed. Hand the quiz in from the course’s page, or your teacher will not get it.", "你已通过测验。请到课程页面提交，否则老师收不到。";
    passed_in_lms: "You have passed, and earned the point.", "你已通过测验，得到了这一分。";
    failed: "You need nine right answers. The next attempt has other questions.", "需要答对九道题。下一次作答会换一批题目。";
    best_failure: "Your best attempt has {0} of 10 right. It earns no point, but you can hand it in to show your teacher that you tried.",
        "你最好的一次作答是 10 题答对 {0} 题。它不得分，但可以提交，让老师知道你做过。";
    cannot_pass: "You can no longer pass this attempt. You can try again after its last question.", "这次作答已无法通过。答完最后一题后可以重做。";
    again: "Try again", "再做一次";
    moved_on: "This quiz has changed in another tab, so your last press did not count.", "这个测验在另一个标签页中有了变化，所以你刚才的操作没有生效。";
    unkept: "This browser refuses to store your answers. Finish and hand in before you reload or close this page.", "浏览器拒绝保存你的作答。请先做完并提交，再刷新或关闭本页。";
    not_set: "This address has no course that sets this quiz. Open the course’s link, and start the quiz there.", "这个地址没有附带布置该测验的课程。请打开课程的链接，从那里开始测验。";
    damaged: "This link does not hold a finished quiz. It may be damaged, so copy the whole link again.", "这个链接里没有做完的测验。它可能已损坏，请重新复制完整的链接。";
    lacking: "This version of the site lacks some of this quiz’s questions. Reload the page; if that does not help, tell whoever gave you the link.",
        "这个版本的网站缺少该测验的部分题目。请刷新页面；如果仍然不行，请告诉给你链接的人。";
    ungraded: "This round earns no point.", "这轮练习不计分。";
    to_quiz: "Take the quiz", "去做测验";

    set: "Set the practice as a graded quiz", "把练习布置为计分测验";
    needed: "To leave the quiz out, tick a story first, or untick the lesson.", "要去掉测验，请先勾选一个讲解，或取消勾选这一课。";
    kinds: "Kinds of question: {0} of {1}", "题型：已选 {0} 种，共 {1} 种";
    kinds_note: "A quiz needs at least one kind.", "测验至少要有一种题型。";
    pool_size: "{0} questions", "{0} 道题";
    examples: "Examples", "例题";
    quick_title: "A graded quiz", "计分测验";
    quick_intro: "Each student gets their own ten questions for each lesson, and nine right answers earn its point. They may try again. The site reveals the answers, so keep the stakes low.",
        "每一课为每名学生各抽十道题，答对九道得一分，可以重做。网站会公开答案，所以分值不宜过高。";
    quick_lessons: "Lessons of the quiz", "测验包含的课";
    quick_make: "Make the quiz", "生成测验";
    quick_next: "Next you get its link, and can add instructions.", "下一步会给出链接，还可以填写给学生的要求。";
    quick_none: "Tick at least one lesson.", "请至少勾选一课。";
}
