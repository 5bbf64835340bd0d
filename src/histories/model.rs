//! The models that a history can be checked against.

use super::event::is_query;
use crate::i18n::Text;

/// The kind of object that the clients used.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum LinModel {
    /// Read and write.
    Register,
    /// Read, write, compare and set.
    CasRegister,
    /// Get, put and append, by key.
    Kv,
    /// Acquire and release.
    Lock,
    /// Acquire, even while holding, and release.
    ReentrantLock,
    /// Acquire with a token that grows, and release.
    FencedLock,
    /// Acquire and release one of several permits.
    Semaphore,
    /// Enqueue and dequeue, in order.
    Queue,
    /// Enqueue and dequeue, in any order.
    UnorderedQueue,
    /// Add, remove and read.
    Set,
    /// Add and read.
    Counter,
    /// Transfer and read.
    Bank,
}

/// Any model that the command line and the page offer. New ones go here, because a new variant of the public
/// [`LinModel`] would break programs that match on it.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub(crate) enum Object {
    Of(LinModel),
    /// Get, and put at an expected version, by key.
    VersionedKv,
}

impl Object {
    pub(crate) const ALL: [Self; LinModel::ALL.len() + 1] = {
        let mut all = [Self::VersionedKv; LinModel::ALL.len() + 1];
        let mut nth = 0;
        while nth < LinModel::ALL.len() {
            all[nth] = Self::Of(LinModel::ALL[nth]);
            nth += 1;
        }
        all
    };

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Of(model) => model.name(),
            Self::VersionedKv => "versioned-kv",
        }
    }

    pub(crate) fn about(self) -> Text {
        match self {
            Self::Of(model) => model.about(),
            Self::VersionedKv => {
                Text::new("Get, and put at a version, as in MIT 6.5840", "读取、按版本号写入，同 MIT 6.5840")
            }
        }
    }

    /// Whether an operation that succeeds has an answer.
    pub(super) fn is_answered(self, f: &str) -> bool {
        is_query(f) || (self == Self::Of(LinModel::FencedLock) && f == "acquire")
    }
}

impl LinModel {
    /// Every model.
    pub const ALL: [Self; 12] = [
        Self::Register,
        Self::CasRegister,
        Self::Kv,
        Self::Lock,
        Self::ReentrantLock,
        Self::FencedLock,
        Self::Semaphore,
        Self::Queue,
        Self::UnorderedQueue,
        Self::Set,
        Self::Counter,
        Self::Bank,
    ];

    /// The model with this name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|model| model.name() == name)
    }

    /// Its operations, in a few words.
    pub fn about(self) -> Text {
        match self {
            Self::Register => Text::new("Read and write", "读、写"),
            Self::CasRegister => Text::new("Read, write, compare and set", "读、写、比较并设置"),
            Self::Kv => Text::new("Get, put and append, by key", "按键读取、写入、追加"),
            Self::Lock => Text::new("Acquire and release", "获取、释放"),
            Self::ReentrantLock => {
                Text::new("Acquire, even while holding, and release", "获取、释放，持有者可重复获取")
            }
            Self::FencedLock => Text::new("Acquire with a token that grows, and release", "获取时得到递增的令牌，释放"),
            Self::Semaphore => Text::new("Acquire and release one of several permits", "获取、释放多个许可之一"),
            Self::Queue => Text::new("Enqueue and dequeue, in order", "入队、出队，先进先出"),
            Self::UnorderedQueue => Text::new("Enqueue and dequeue, in any order", "入队、出队，顺序不限"),
            Self::Set => Text::new("Add, remove and read", "添加、删除、读取"),
            Self::Counter => Text::new("Add and read", "累加、读取"),
            Self::Bank => Text::new("Transfer and read", "转账、读取"),
        }
    }

    /// Its name, the same in every language.
    pub fn name(self) -> &'static str {
        match self {
            Self::Register => "register",
            Self::CasRegister => "cas-register",
            Self::Kv => "kv",
            Self::Lock => "lock",
            Self::ReentrantLock => "reentrant-lock",
            Self::FencedLock => "fenced-lock",
            Self::Semaphore => "semaphore",
            Self::Queue => "queue",
            Self::UnorderedQueue => "unordered-queue",
            Self::Set => "set",
            Self::Counter => "counter",
            Self::Bank => "bank",
        }
    }
}
