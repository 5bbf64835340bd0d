// What a student has solved, kept in the LMS and in the browser.
//
// An LMS is read once, at launch, and each write replaces a value. So the solved tasks are a set that only grows: every
// tab merges the browser's copy before it writes, and sends all that the LMS did not have at launch, in one commit.
// Interactions cannot be read back, so each task has a slot of its own among them. Longer runs go behind those slots.

import { hashed, responses, resumed, suspended } from './progress.js';

/**
 * @typedef {object} Lms
 * @property {(name: string) => string} get
 * @property {(name: string, value: string | number) => boolean} set
 * @property {() => boolean} commit
 */

/** In the suspended data: the hash of the course's tasks, the slot of the first task, and the first free slot. */
const LAYOUT = /(?:^| )@(\w+):(\d{1,4}):(\d{1,4})/;
/** In the browser: a run, and its first slot if it is long. */
const COPY = /^([^\s,=/]*)(?: (\d{1,4}))?$/;
/** A long run fills up to a multiple of this many slots, so that no piece of another device's run stays behind it. */
const BLOCK = 4;

/** In the place of a task's name: the tasks that the LMS is known to have had. */
const DELIVERED = 'delivered';
/** A task that has not arrived must not be lost because an LMS changes the package's address. */
const ANY_ACTIVITY = '*';

/** In the place of a task's name, in the copy of an earlier release or package: that copy has been taken over. */
const MIGRATED = 'migrated';

/** In the place of a task's name, under a prefix that edits of the course share: the prefix of the version launched last. */
const LATEST = 'latest';

/** A course's query without the teacher's own words, which may change between uploads of one piece of homework. */
function withoutWords(/** @type {string} */ query) {
  const pairs = query.split('&').filter((pair) => !/^(title|do|my|words)=/.test(pair));
  return pairs.map((pair) => (pair.startsWith('b=') ? pair.replace(/:[^;]*/g, '') : pair)).join('&');
}

const prefixOf = (/** @type {string} */ query) => `netsplit.package.${hashed(query)}`;

/** Whether a launch counts. A preview or a review may show none of the student's data. */
export function hasCredit(/** @type {Lms} */ lms) {
  return lms.get('cmi.core.credit') !== 'no-credit' && !['browse', 'review'].includes(lms.get('cmi.core.lesson_mode'));
}

export class Ledger {
  /** @type {import('./progress.js').Solved} */
  solved;
  /** Whether the browser has kept every task. */
  isCopied = true;
  /** Whether the LMS has taken every interaction. SCORM lets it refuse them. */
  takesRuns = true;

  #lms;
  #tasks;
  /** The tasks, and the quizzes of earlier packages whose passes count for them. */
  #counted;
  #student;
  #storage;
  #prefix;
  /** The slot of the first task. */
  #base;
  /** The first slot behind the tasks' own that was free at launch. */
  #free;
  /** The tasks that the LMS had at launch, with their runs in its report. */
  #confirmed;
  /** The first slot of each long run. @type {Map<string, number>} */
  #places = new Map();
  #hasSent = false;
  /** Names the activity, since a teacher may use one package for several. */
  #activity;
  /** Whether that name is known to be the same at every launch. */
  #isNamedForGood;
  /** A preview that lacks what the LMS once had writes nothing, since it would undo a teacher's reset. */
  #isReadOnly;

  /**
   * Reads the LMS, and merges the browser's copy.
   * @param {Lms} lms
   * @param {{ query: string, plainQuery?: string, tasks: string[], earlierTasks?: Record<string, string> }} course `plainQuery`
   *   has the teacher's words unpacked. `earlierTasks` maps the quizzes of an earlier package to those that replace them.
   * @param {() => Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>} storage It throws where the browser forbids storage.
   * @param {string} path Where the LMS serves the package.
   */
  constructor(lms, { query, plainQuery = query, tasks, earlierTasks = {} }, storage, path = '') {
    // What follows this in Moodle counts the uploads.
    const [activity, revision] = path.split('/mod_scorm/');
    this.#activity = activity && hashed(activity);
    this.#isNamedForGood = revision !== undefined;
    this.#lms = lms;
    this.#tasks = tasks;
    this.#counted = [...tasks, ...Object.keys(earlierTasks)];
    this.#student = lms.get('cmi.core.student_id');
    this.#storage = storage;
    this.#prefix = prefixOf(withoutWords(query));
    for (const earlier of [plainQuery, plainQuery.replace(/\bdo=[^&]*&/, '')]) this.#migrate(prefixOf(earlier));
    this.#migrateReplacedPackage(query);
    const text = lms.get('cmi.suspend_data');
    this.solved = resumed(text);
    const passedEarlier = Object.keys(earlierTasks).filter((task) => this.solved.has(task));
    const creditEarlier = () => {
      for (const [earlier, task] of Object.entries(earlierTasks)) {
        if (this.solved.has(earlier) && !this.solved.has(task)) this.solved.set(task, '');
      }
    };
    creditEarlier();
    const [, hash, base, free] = LAYOUT.exec(text) ?? [];
    const isLaidOut = hash === hashed(tasks.join());
    // Without a layout the runs were appended. Moodle's count leaves out those that were lost, so any may lie behind it.
    const lost = hash ? 0 : [...this.solved].flatMap(([task, run]) => responses(this.#student, task, run)).length;
    const used = Math.max(this.#slots() + lost, Number(free ?? 0));
    this.#base = isLaidOut ? Number(base) : used;
    this.#free = Math.max(used, this.#base + tasks.length);
    this.#confirmed = new Set(isLaidOut ? this.solved.keys() : passedEarlier);
    // A teacher has deleted the attempt, or a new one begins: what the LMS once had must not come back.
    const isFresh = text === '' && ['', 'not attempted', 'browsed'].includes(lms.get('cmi.core.lesson_status')) && hasCredit(lms);
    this.#isReadOnly = text === '' && !hasCredit(lms) && this.#onceDelivered().some((task) => !this.#isOfOtherActivity(task));
    if (isFresh) this.#forgetDelivered();
    else if (hasCredit(lms)) this.#noteDelivered([...this.solved.keys()]);
    this.merge();
    creditEarlier();
    for (const task of tasks.filter((task) => this.solved.has(task) && !this.#stored(task))) this.#copy(task);
  }

  /** How many of the course's tasks are solved. */
  get count() {
    return this.#tasks.filter((task) => this.solved.has(task)).length;
  }

  /** Whether the LMS lacks a task, a run or the score. */
  get hasNews() {
    const isScored = this.count === 0 || Number(this.#lms.get('cmi.core.score.raw')) === this.#score();
    return !isScored || this.#unconfirmed().length > 0;
  }

  /**
   * Adds a task of the course. Its first run stays. Says whether that was new.
   * @param {string} task
   * @param {string} run
   */
  solve(task, run) {
    const isMerged = this.merge();
    if (!this.#tasks.includes(task) || !this.#add(task, run)) return isMerged;
    this.#confirmed.delete(task);
    this.#note(DELIVERED, this.#onceDelivered().filter((other) => other !== task).join(' '));
    this.#noteActivities(task, this.#isNamedForGood ? [this.#activity] : [this.#activity, ANY_ACTIVITY]);
    this.#copy(task);
    return true;
  }

  /** Takes in what other tabs and earlier visits left in the browser. Says whether any of it was new. */
  merge() {
    const added = this.#counted.filter((task) => {
      const [, run, place] = COPY.exec(this.#stored(task) ?? '/') ?? [];
      if (run === undefined || this.#isOfOtherActivity(task)) return false;
      const isNew = this.#add(task, run);
      // Below the first free slot there may be another device's run by now.
      if (run === this.solved.get(task) && Number(place) >= this.#free) this.#places.set(task, Number(place));
      return isNew;
    });
    return added.length > 0;
  }

  /** The student's unfinished work, such as an attempt at a quiz or a design. Only the browser keeps that. */
  draft(/** @type {string} */ name) {
    return this.#stored(name);
  }

  /**
   * Says whether the browser has kept it.
   * @param {string} name
   * @param {string} text
   */
  keepDraft(name, text) {
    this.#note(name, text);
    return this.#stored(name) === text;
  }

  /** Begins the visit. It sets no score, because a 0 would stand in the gradebook. Says whether the LMS accepted it. */
  open() {
    // If the status stays "not attempted", Moodle makes it "completed" at the end.
    const isSet = this.#lms.set('cmi.core.lesson_status', this.#isReadOnly ? 'browsed' : this.#status());
    this.#lms.set('cmi.core.exit', 'suspend');
    return this.#lms.commit() && isSet;
  }

  /**
   * Writes all that is not confirmed. Says whether the LMS accepted the tasks and the score.
   * @param {boolean} repeatsResult Whether a score and a status that were sent are sent again. If the two requests for that
   *   overtake each other, the LMS is left with "passed" and 99.999999.
   */
  send(repeatsResult = true) {
    if (this.#isReadOnly) return true;
    this.merge();
    const runs = this.#unconfirmed().filter((task) => this.solved.get(task));
    for (const task of runs) {
      const hasOwnSlot = this.#tasks.includes(task) && this.#length(task) === 1;
      if (hasOwnSlot || this.#isPlaced(task)) continue;
      this.#places.set(task, this.#end());
      this.#copy(task);
    }
    // Moodle sends only the values that changed since its last request, even if that request was lost.
    if (this.#hasSent) this.#write(runs, true, repeatsResult);
    this.#hasSent = true;
    return this.#write(runs, false, false);
  }

  /** Notes that all that was sent has most likely arrived, so that a teacher's reset removes it. */
  delivered() {
    if (hasCredit(this.#lms)) this.#noteDelivered([...this.solved.keys()]);
  }

  /**
   * Ends the visit.
   * @param {number} spent_ms
   */
  close(spent_ms) {
    const seconds = Math.floor(spent_ms / 1000);
    const parts = [Math.min(Math.floor(seconds / 3600), 9999), Math.floor(seconds / 60) % 60, seconds % 60];
    this.#lms.set('cmi.core.session_time', parts.map((part) => String(part).padStart(2, '0')).join(':'));
  }

  /**
   * @param {string[]} runs The tasks whose runs go into the report.
   * @param {boolean} isVaried Spells each value differently. All of them still hold if no further write arrives.
   * @param {boolean} isResultVaried Does that to the score and the status too.
   */
  #write(runs, isVaried, isResultVaried) {
    const { set, commit } = this.#lms;
    const layout = `@${hashed(this.#tasks.join())}:${this.#base}:${this.#end()}${isVaried ? ':' : ''}`;
    const status = this.#status();
    set('cmi.core.score.min', 0);
    set('cmi.core.score.max', 100);
    const results = [
      set('cmi.suspend_data', suspended(this.solved, layout)),
      this.count === 0 || set('cmi.core.score.raw', isResultVaried ? (this.#score() - 1e-6).toFixed(6) : this.#score()),
      set('cmi.core.lesson_status', isResultVaried && status === 'completed' ? 'passed' : status),
    ];
    this.takesRuns = runs.every((task) => this.#report(task, isVaried));
    return commit() && results.every(Boolean);
  }

  /**
   * Puts a run into the LMS's report. It is there whatever fits into the suspended data.
   * @param {string} task
   * @param {boolean} isVaried
   */
  #report(task, isVaried) {
    const { set } = this.#lms;
    const id = (/** @type {string} */ name, nth = 0) => `${name.replace('/', '.')}.${isVaried ? '0' : ''}${nth}`;
    const first = this.#places.get(task) ?? this.#base + this.#tasks.indexOf(task);
    // SCORM allows no slot to be skipped. An id alone leaves the response that another device wrote there.
    for (let slot = this.#slots(); slot < first; slot += 1) {
      if (!set(`cmi.interactions.${slot}.id`, id(this.#tasks[slot - this.#base] ?? `slot-${slot}`))) return false;
    }
    const pieces = responses(this.#student, task, this.solved.get(task) ?? '', isVaried);
    return Array.from({ length: this.#length(task) }, (_, nth) => pieces[nth] ?? '').every((piece, nth) => {
      const name = `cmi.interactions.${first + nth}`;
      return set(`${name}.id`, id(task, nth)) && set(`${name}.type`, 'fill-in') && set(`${name}.student_response`, piece);
    });
  }

  #score() {
    return Math.round((10_000 * this.count) / Math.max(this.#tasks.length, 1)) / 100;
  }

  /** After any status but "incomplete", Moodle opens the package for review only. */
  #status() {
    return this.count === this.#tasks.length ? 'completed' : 'incomplete';
  }

  #unconfirmed() {
    return this.#counted.filter((task) => this.solved.has(task) && !this.#confirmed.has(task));
  }

  #slots() {
    return Number(this.#lms.get('cmi.interactions._count')) || 0;
  }

  /** How many slots a task's run takes. */
  #length(/** @type {string} */ task) {
    const { length } = responses(this.#student, task, this.solved.get(task) ?? '', true);
    return length === 1 ? 1 : BLOCK * Math.ceil(length / BLOCK);
  }

  /** Whether a long run has slots that no other has. The browser's copy may hold places from different attempts. */
  #isPlaced(/** @type {string} */ task) {
    const first = this.#places.get(task);
    if (first === undefined) return false;
    return [...this.#places].every(([other, at]) => other === task || at >= first + this.#length(task) || at + this.#length(other) <= first);
  }

  /** The first slot that no run has. */
  #end() {
    return Math.max(this.#free, ...[...this.#places].map(([task, first]) => first + this.#length(task)));
  }

  #add(/** @type {string} */ task, /** @type {string} */ run) {
    const isNew = !this.solved.get(task) && this.solved.get(task) !== run;
    if (isNew) this.solved.set(task, run);
    return isNew;
  }

  /** Each task has a key of its own, so that two tabs cannot undo each other's writes. */
  #key(/** @type {string} */ task, prefix = this.#prefix) {
    return `${prefix}.${task}.${this.#student}`;
  }

  /**
   * Takes over the copy of the package that this one replaces, which may have work that never reached the LMS. Moodle's
   * path shows which package that is. Elsewhere it is one that differs only in what this course's `was` keys say.
   * @param {string} query
   */
  #migrateReplacedPackage(query) {
    const values = new URLSearchParams(query);
    const unedited = withoutWords(query).split('&').filter((pair) => !/^(quiz|own|was|was-own|v)=/.test(pair)).join('&');
    const shared = (/** @type {string} */ own) => prefixOf(`${this.#isNamedForGood ? this.#activity : unedited} ${own}`);
    const own = values.get('own') ?? '-';
    if (this.#isNamedForGood || values.has('was') || values.has('was-own')) {
      const latest = this.#stored(LATEST, shared(own)) ?? this.#stored(LATEST, shared(values.get('was-own') ?? own));
      if (latest) this.#migrate(latest);
    }
    this.#note(LATEST, this.#prefix, shared(own));
  }

  /** Takes over the copy under another prefix. It stays, since the package that made it may too. */
  #migrate(/** @type {string} */ prefix) {
    if (prefix === this.#prefix || this.#stored(MIGRATED, prefix)) return;
    const tasks = this.#counted.filter((task) => this.#stored(task, prefix) !== null);
    if (tasks.length === 0) return;
    try {
      for (const name of [DELIVERED, ...tasks.map((task) => `${task}@`)]) {
        const both = [this.#stored(name), this.#stored(name, prefix)].filter(Boolean).join(' ');
        if (both) this.#storage().setItem(this.#key(name), both);
      }
      for (const task of tasks) this.#storage().setItem(this.#key(task), this.#stored(task) || (this.#stored(task, prefix) ?? ''));
      this.#storage().setItem(this.#key(MIGRATED, prefix), '1');
    } catch {
      // The storage is full, so the copy is used where it is.
      this.#prefix = prefix;
    }
  }

  #stored(/** @type {string} */ task, prefix = this.#prefix) {
    try {
      return this.#storage().getItem(this.#key(task, prefix));
    } catch {
      return null;
    }
  }

  /**
   * Keeps a note beside the copy, or with an empty text removes it.
   * @param {string} name
   * @param {string} text
   */
  #note(name, text, prefix = this.#prefix) {
    try {
      if (!text) this.#storage().removeItem(this.#key(name, prefix));
      else if (this.#student) this.#storage().setItem(this.#key(name, prefix), text);
    } catch {
      // Without storage there is no copy to forget.
    }
  }

  /**
   * Changes the note of the activities in which a task counts. Without a note, it counts in any.
   * @param {string} task
   * @param {string[]} added
   * @param {string} removed
   */
  #noteActivities(task, added, removed = '') {
    const all = new Set([...this.#activitiesOf(task), ...added]);
    all.delete(removed);
    if (this.#activity) this.#note(`${task}@`, [...all].join(' '));
  }

  #activitiesOf(/** @type {string} */ task) {
    return this.#activity ? (this.#stored(`${task}@`)?.split(' ') ?? []) : [];
  }

  #isOfOtherActivity(/** @type {string} */ task) {
    const all = this.#activitiesOf(task);
    return all.length > 0 && !all.includes(this.#activity) && !all.includes(ANY_ACTIVITY);
  }

  /** The list is of all activities, since each task's note says which one had it. */
  #noteDelivered(/** @type {string[]} */ tasks) {
    for (const task of tasks) this.#noteActivities(task, [this.#activity], ANY_ACTIVITY);
    const others = this.#onceDelivered().filter((task) => this.#isOfOtherActivity(task));
    this.#note(DELIVERED, [...tasks, ...others].join(' '));
  }

  #onceDelivered() {
    return this.#stored(DELIVERED)?.split(' ').filter(Boolean) ?? [];
  }

  /** A task that never reached the LMS stays, and is sent. */
  #forgetDelivered() {
    for (const task of this.#onceDelivered().filter((task) => !this.#isOfOtherActivity(task))) {
      this.#note(task, '');
      this.#noteActivities(task, [], this.#activity);
    }
    this.#noteDelivered([]);
  }

  #copy(/** @type {string} */ task) {
    try {
      // Without an ID, the copy would go to the next student too.
      if (this.#student) this.#storage().setItem(this.#key(task), `${this.solved.get(task)} ${this.#places.get(task) ?? ''}`.trim());
      else this.isCopied = false;
    } catch {
      this.isCopied = false;
    }
  }
}
