//! The strings of the home page's search.

super::tables! {
    /// The strings of that search.
    TopicStrings

    searching: "Searching…", "正在搜索……";
    found: "Results: {0}.", "找到 {0} 项结果。";
    found_without: "Results: {0}. These words are in no lesson, and were left out: {1}", "找到 {0} 项结果。各课中都没有这些词，已将其忽略：{1}";
    see_run: "See it happen →", "看看它怎样发生 →";
    story: "Story: ", "故事：";
    challenge: "Challenge: ", "挑战：";
    case: "On call: ", "值班：";
    what_if: "What if: ", "假设分析：";
    mistake: "Misconception: ", "误解：";
    none: "Nothing was found in the lessons. Try another word, or look through the lessons below.", "各课中没有找到相关内容。可以换一个词，或浏览下面的各课。";
    missing: "The lessons' text could not be loaded. Check the connection, then try again.", "各课的正文未能加载。请检查网络连接后重试。";
}
