// Whether the stage can be read at a card, as a browser draws it. story-walk.mjs asks this at a story's longest and fullest
// cards, and in the thorough walk at every card.

import assert from 'node:assert/strict';
import { LAPTOP, NO_WORKER, PHONE } from '../support/browser.mjs';

/** The most controls that a story has outside its card, unless it is presented. */
const STORY_CONTROLS_MAX = 14;
/** `letters` is the smallest font size allowed, in pixels, and `controls` the largest number of visible controls. */
export const SCREENS = [
  { name: 'laptop', size: LAPTOP, isPresented: false, letters: 14, controls: 21 },
  { name: 'phone', size: PHONE, isPresented: false, letters: 13, controls: 10 },
  // The last row of a hall reads letters of a thirty-eighth of the screen's height. The median card must have them:
  // a long caption takes its room from the stage.
  { name: 'projector', size: { width: 1280, height: 720 }, isPresented: true, letters: 720 / 40, lettersMedian: 720 / 38, controls: 16 },
];

/**
 * Runs in the page, and measures the current card. In the result, `share` is the part of the screen that the drawing
 * covers, `letters` its smallest font size, `nameless` the number of unlabelled nodes, `overlaps` the texts that
 * something covers, and `places` the positions of the stage and of Continue.
 */
export function measure() {
  const svg = document.querySelector('.stage__svg');
  // Every pair of texts is compared, and asking the browser for a box is slow.
  const boxes = new Map();
  const box = (it) => boxes.get(it) ?? boxes.set(it, it.getBoundingClientRect().toJSON()).get(it);
  const isShown = (it) => it.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && box(it).width > 0;
  const all = (selector, root = svg) => [...root.querySelectorAll(selector)].filter(isShown);
  const middle = (it) => [box(it).x + box(it).width / 2, box(it).y + box(it).height / 2];
  // The screen box of an SVG rectangle, inset by 5 units. It measures nodes that the card hides, which still take up
  // room.
  const place = ({ x, y, width, height }) => {
    const [from, to] = [5, -5].map((inset, end) => new DOMPoint(x.baseVal.value + end * width.baseVal.value + inset, y.baseVal.value + end * height.baseVal.value + inset).matrixTransform(svg.getScreenCTM()));
    return { left: from.x, top: from.y, right: to.x, bottom: to.y };
  };
  const drawn = [...all('.node__shape, .backdrop > *, .lamp, .history'), ...all('.logs--main table, .main-chart svg', document)];
  const parts = [...drawn.map(box), ...[...svg.querySelectorAll('.node--absent .node__hit')].map(place)];
  const span = (low, high) => Math.max(...parts.map((it) => it[high])) - Math.min(...parts.map((it) => it[low]));
  const texts = all('text').filter((it) => it.textContent.trim());

  // The box of a text is higher than its letters.
  const ink = (it) => ({ left: box(it).left + 1, right: box(it).right - 1, top: box(it).top + box(it).height / 5, bottom: box(it).bottom - box(it).height / 5 });
  const meet = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  const owner = (it) => it.closest('.node, .message, .trail__label, .pin, .remedy') ?? it;
  const covers = all('.message__shape, .pin circle, .remedy__shape');
  const isAbove = (it, text) => text.compareDocumentPosition(it) & Node.DOCUMENT_POSITION_FOLLOWING;
  const overlaps = texts.flatMap((text, k) => {
    const others = [...texts.slice(k + 1), ...covers.filter((it) => owner(it) !== owner(text) && isAbove(it, text))];
    const inner = (it) => (it.localName === 'text' ? ink(it) : { ...ink(it), left: box(it).left + 4, right: box(it).right - 4 });
    return others.filter((it) => meet(ink(text), inner(it))).map((it) => `${text.textContent} / ${owner(it).textContent}`);
  });

  // `elementFromPoint` skips pins, which ignore pointer events. So those are turned on while checking that no pin is
  // covered.
  const notes = svg.querySelector('.play-marks:has(.pin)') ?? svg.querySelector('.notes');
  notes.style.pointerEvents = 'auto';
  const pins = [...all('.pin'), ...all('.logs--main .logs__pin, .chart__pin', document)].filter((pin) => pin.contains(document.elementFromPoint(...middle(pin))));
  notes.style.pointerEvents = '';
  const controls = all('button, a[href], input, select, summary, [role=slider]', document).filter((it) => {
    const hit = document.elementFromPoint(...middle(it));
    // Messages and lines of the account can be pressed, but count as content and not as controls.
    return !svg.contains(it) && !it.closest('.in-flight, .repairs, .caused') && hit && (it.contains(hit) || hit.contains(it));
  });
  const onward = box(document.querySelector('.story__onward, [data-role=start-again], .playground__try .btn'));
  return {
    share: (span('left', 'right') * span('top', 'bottom')) / (innerWidth * innerHeight),
    letters: Math.min(...texts.map((it) => parseFloat(getComputedStyle(it).fontSize) * it.getScreenCTM().d)),
    nameless: all('.node:not(.node--dot)').filter((it) => !it.querySelector('.node__noun')?.textContent).length + (all('.node--dot').length > 0 && all('.zone__caption').length === 0),
    overlaps,
    pins: pins.map((it) => it.textContent).sort(),
    sentences: document.querySelectorAll('.story__step .sentences li, .playground .caused__told').length,
    controls: controls.length,
    // Only some lessons have a table of logs, or the tab Practice.
    ownControls: controls.filter((it) => it.matches('[data-role=show-logs], [data-role=logs] input[type=range], #tab-practice')).length,
    storyControls: document.querySelector('.story__step') ? controls.filter((it) => !it.closest('.story__card')).length : 0,
    canContinue: controls.includes(document.querySelector('.story__onward:enabled')),
    kinds: [...new Set(texts.map((it) => it.classList[0] ?? it.parentElement.classList[0]))],
    isBesidePicture: Boolean(document.querySelector('.logs--main, .main-chart')),
    places: JSON.stringify([box(svg), onward.bottom, onward.right]),
  };
}

/**
 * The problems in `seen`, a result of `measure`. Only a lesson with zones has pins, and must have no overlapping text.
 */
export function flaws(seen, screen, zones) {
  const numbers = Array.from({ length: seen.sentences }, (_, k) => String(k + 1));
  return [
    ...(zones ? seen.overlaps : []),
    seen.letters < screen.letters - 0.01 && `letters of ${seen.letters} px`,
    seen.nameless > 0 && 'a node without a noun',
    seen.controls - seen.ownControls > screen.controls && `${seen.controls} controls`,
    !screen.isPresented && seen.storyControls > STORY_CONTROLS_MAX && `${seen.storyControls} controls outside the card`,
    zones && (seen.sentences === 0 || String(seen.pins) !== String(numbers)) && `pins ${seen.pins} for ${seen.sentences} sentences`,
    !zones && seen.pins.length > 0 && `pins ${seen.pins} without zones`,
    !screen.isPresented && !seen.canContinue && 'Continue is out of reach',
  ].filter(Boolean);
}

export default {
  async 'small letters, a covered word and a hidden pin are noticed'(visits) {
    const lesson = await visits.visit({ ...NO_WORKER, ...LAPTOP, path: '#/lesson/retry' });
    await lesson.onward();
    const found = async () => flaws(await lesson.page.evaluate(measure), SCREENS[0], true).join('\n');
    assert.equal(await found(), '');
    await lesson.page.evaluate(() => {
      const [one, other] = document.querySelectorAll('.node:not(.node--absent) .node__noun');
      for (const name of ['x', 'y']) other.setAttribute(name, one.getAttribute(name));
      one.setAttribute('font-size', '11');
      document.querySelector('.pin').remove();
    });
    assert.match(await found(), /Service \/ .*\nletters of 1[01].*\npins 2,3 for 3/s);
  },
};
