//! Orders the topics for a query. What has more of the query, and its rarer words, comes first.
//!
//! A topic's score is that of BM25 (Robertson and Zaragoza 2009), with bonuses for titles and keywords. A topic is short,
//! and may have a word by chance. So its score also depends on how much its whole lesson is about the query.

use super::excerpt::{self, Excerpt, Marked};
use super::index::Posting;
use super::query::{Query, as_phrase};
use super::{Index, Kind, Topic};

/// How many topics are listed, and how many of those may be of one lesson.
const FOUND_MAX: usize = 8;
const OF_ONE_LESSON_MAX: usize = 3;
/// So many of the best topics are then read, to see whether they have the query's words together.
const CANDIDATES: usize = 40;
/// BM25's k1 and b: how soon repeats of a word stop counting, and how much a text's length counts against it.
const SATURATION: f64 = 1.2;
const LENGTH_WEIGHT: f64 = 0.5;
/// What a word adds in a topic's title, among its keywords, and in its lesson's title. One mention adds about 1.
const IN_TITLE: f64 = 0.8;
const AS_KEYWORD: f64 = 2.0;
const IN_LESSON_TITLE: f64 = 1.2;
/// For a lesson: how many mentions of a word a keyword is worth, and how many give half of the word's weight.
const KEYWORD_MENTIONS: f64 = 4.0;
const LESSON_SATURATION: f64 = 5.0;
/// What a score gains, as a share, if one keyword or title is the whole query, or one sentence has all of it.
const AS_PHRASE: f64 = 1.5;
const IN_ONE_SENTENCE: f64 = 1.0;
/// The factor for a topic that has a query of several words just as it was typed.
const VERBATIM: f64 = 3.0;
/// The factor for a story that teaches the very term that was typed.
const AS_TERM: f64 = 2.0;
/// A query of at most so many words is the name of one thing.
const NAME_WORDS_MAX: usize = 3;
/// A topic is left out if it scores less than this share of the best.
const SHARE_OF_BEST_MIN: f64 = 0.15;

/// A topic that was found.
pub struct Found<'a> {
    pub topic: &'a Topic,
    pub title: Marked<'a>,
    /// Its sentence with the most of the query, or a symptom's whole answer.
    pub sentence: Marked<'a>,
    /// The keyword that fits best, if that has more of the query than the title.
    pub keyword: Option<Marked<'a>>,
}

pub struct Results<'a> {
    /// The best first.
    pub found: Vec<Found<'a>>,
    /// The words of the query that no topic has.
    pub unknown: Vec<String>,
}

#[derive(Copy, Clone, Default)]
struct Tally {
    score: f64,
    /// The weight of the query's words that the topic or its lesson's title has.
    weight: f64,
}

impl Kind {
    /// The factor for its score. A symptom has many words, so it is preferred only for a query that describes one.
    fn prominence(self, query: &Query) -> f64 {
        match self {
            Self::Symptom if query.words.len() > NAME_WORDS_MAX => 1.5,
            Self::Story => 1.2,
            Self::Challenge | Self::Case | Self::WhatIf | Self::Passage => 1.0,
            Self::Symptom | Self::Mistake => 0.7,
            Self::Sources => 0.5,
        }
    }
}

impl Index {
    pub fn has_every_word(&self, text: &str) -> bool {
        Query::read(text, self).unknown.is_empty()
    }

    /// The topics that fit a query.
    pub fn search(&self, text: &str) -> Results<'_> {
        let query = Query::read(text, self);
        let mut ranked = Vec::new();
        if query.is_understood() {
            let mut scores = self.scores(&query);
            scores.sort_by(|a, b| b.0.total_cmp(&a.0));
            scores.truncate(CANDIDATES);
            ranked.extend(scores.into_iter().filter_map(|(score, topic)| self.read(topic, score, &query)));
            ranked.sort_by(|a, b| b.0.total_cmp(&a.0));
        }
        let least = ranked.first().map_or(0.0, |best| best.0 * SHARE_OF_BEST_MIN);
        let mut found = Vec::<Found>::new();
        for (_, next) in ranked.into_iter().filter(|(score, _)| *score >= least) {
            let of_lesson = found.iter().filter(|it| it.topic.about.id == next.topic.about.id).count();
            let is_new = found.iter().all(|it| it.topic.address != next.topic.address);
            if found.len() < FOUND_MAX && of_lesson < OF_ONE_LESSON_MAX && is_new {
                found.push(next);
            }
        }
        Results { found, unknown: query.unknown }
    }

    /// A score for each topic that has a word of the query. A lesson's title alone makes none of its topics fit.
    fn scores(&self, query: &Query) -> Vec<(f64, &Topic)> {
        let mut tallies = vec![Tally::default(); self.topics.len()];
        let mut titles = vec![Tally::default(); self.lesson_titles.len()];
        for word in &query.words {
            let is_in_title = Vec::from_iter(self.lesson_titles.iter().map(|title| title.contains(&word.term)));
            for (title, _) in titles.iter_mut().zip(&is_in_title).filter(|(_, is_in_title)| **is_in_title) {
                title.score += word.weight * IN_LESSON_TITLE;
                title.weight += word.weight;
            }
            for posting in self.postings(word.term) {
                let id = usize::from(posting.topic);
                tallies[id].score += word.weight * self.fit(posting);
                if !is_in_title[self.topics[id].lesson] {
                    tallies[id].weight += word.weight;
                }
            }
        }
        let (lessons, whole) = (self.lesson_scores(query), query.weight());
        let with_words = tallies.iter().zip(&self.topics).filter(|(tally, _)| tally.score > 0.0);
        let scores = with_words.map(|(tally, it)| {
            let title = titles[it.lesson];
            let share = (tally.weight + title.weight) / whole;
            ((tally.score + title.score) * share * lessons[it.lesson] * it.topic.kind.prominence(query), &it.topic)
        });
        scores.collect()
    }

    fn fit(&self, posting: &Posting) -> f64 {
        let topic = &self.topics[usize::from(posting.topic)].topic;
        let length = ((topic.title.len() + topic.text.len()) * self.topics.len()) as f64 / self.text_bytes as f64;
        let count = f64::from(posting.count);
        let in_text =
            count * (SATURATION + 1.0) / (count + SATURATION * (1.0 - LENGTH_WEIGHT + LENGTH_WEIGHT * length));
        let bonus = |applies: bool, bonus: f64| if applies { bonus } else { 0.0 };
        f64::max(in_text + bonus(posting.is_in_title, IN_TITLE), bonus(posting.is_keyword, AS_KEYWORD))
    }

    /// For each lesson, how much it is about the query.
    fn lesson_scores(&self, query: &Query) -> Vec<f64> {
        let mut scores = vec![0.0; self.lesson_titles.len()];
        for word in &query.words {
            let mut mentions = vec![0.0; scores.len()];
            for posting in self.postings(word.term) {
                let worth = if posting.is_keyword { KEYWORD_MENTIONS } else { 1.0 };
                mentions[self.topics[usize::from(posting.topic)].lesson] += worth;
            }
            for (score, count) in scores.iter_mut().zip(mentions) {
                *score += word.weight * count / (count + LESSON_SATURATION);
            }
        }
        scores
    }

    /// Reads a candidate for its final score, and for the words to show.
    fn read<'a>(&self, topic: &'a Topic, score: f64, query: &Query) -> Option<(f64, Found<'a>)> {
        let title = excerpt::of(&topic.title, query, self);
        let sentence = excerpt::best(excerpt::sentences(&topic.text), query, self, |it| it.weight);
        let keyword = excerpt::best(topic.keywords.iter().map(String::as_str), query, self, |it| it.likeness());
        let is_whole = [&title, &sentence, &keyword].iter().any(|it| it.words == query.words.len());
        // Otherwise 微服务 (microservice) would find every passage on a 服务 (service).
        let is_name = query.words.len() <= NAME_WORDS_MAX && query.words.iter().any(|word| word.is_character);
        if is_name && !is_whole {
            return None;
        }
        let likeness = f64::max(title.likeness(), keyword.likeness()) / query.weight();
        let score = score * (1.0 + AS_PHRASE * likeness + if is_whole { IN_ONE_SENTENCE } else { 0.0 });
        let is_verbatim = |it: &&Excerpt| it.words > 1 && as_phrase(it.marked.text).contains(&query.phrase);
        let score = if [&title, &sentence, &keyword].iter().any(is_verbatim) { score * VERBATIM } else { score };
        let is_its_term = topic.kind == Kind::Story && topic.keywords.iter().any(|it| as_phrase(it) == query.phrase);
        let score = if is_its_term { score * AS_TERM } else { score };
        let keyword = (keyword.weight > title.weight).then_some(keyword.marked);
        let sentence = if topic.kind == Kind::Symptom { excerpt::of(&topic.text, query, self) } else { sentence };
        Some((score, Found { topic, title: title.marked, sentence: sentence.marked, keyword }))
    }
}
