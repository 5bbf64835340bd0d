// Opens the built site in a browser and keeps what each address shows first: `node pages.mjs DIST OUT CHALLENGE LESSON...`.
//
// For the home page, the first challenge and each lesson, in each language, it writes OUT/<name>.<language>.html,
// whose first lines are the title, the description and the minutes that it takes, and
// DIST/pictures/<name>.<language>.png, the picture that a chat or a search engine shows of it.

import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { record } from './recording.mjs';
import { launch } from '../tests/e2e/support/browser.mjs';
import { serve } from '../tests/e2e/support/server.mjs';

const [dist, out, challenge, ...lessons] = process.argv.slice(2);
const LANGUAGES = ['en', 'zh-CN'];
const SCREEN = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 844 };
/** What Open Graph's readers show at its full size. */
const CARD = { width: 1200, height: 630 };

const site = await serve(dist);
const browser = await launch();
await mkdir(dirname(join(out, challenge)), { recursive: true });
await mkdir(join(dist, 'pictures'), { recursive: true });
try {
  for (const lang of LANGUAGES) await inLanguage(lang);
  await touchIcon();
} finally {
  await browser.close();
  site.close();
}

async function inLanguage(lang) {
  const context = await browser.newContext({
    viewport: SCREEN,
    locale: lang,
    colorScheme: 'light',
    // Nothing starts by itself, so that every build sees the same.
    reducedMotion: 'reduce',
    // Visits must not find what an earlier one kept.
    serviceWorkers: 'block',
  });
  const page = await context.newPage();
  await page.goto(`${site.address}#/guide`);
  await page.waitForSelector('.tile');
  const abouts = await page.evaluate(listedLessons);
  const open = async (size) => {
    // A dropped reply solves the first challenge, which the home page would then show.
    await page.evaluate(() => localStorage.clear());
    await page.goto(site.address);
    await page.waitForSelector('.map .tile');
    await page.waitForSelector('.glimpse .stage svg');
    await resize(page, size);
  };
  const still = (markup) => page.evaluate(asPicture, [`<svg class="stage__svg">${markup}</svg>`, false]).then((svg) => svg.replace(/^<svg[^>]*>|<\/svg>$/g, ''));
  const recording = JSON.stringify(await record(page, { open, wide: SCREEN, tall: PHONE, still })).replaceAll('</', '<\\/');
  await open(SCREEN);
  const home = await page.evaluate(() => ({
    title: document.title,
    description: document.querySelector('.hero__more').textContent,
    minutes: '',
  }));
  await keep(page, 'home', lang, { ...home, isPressable: true, recording: `<script type="application/json" id="recording">${recording}</script>` });
  await page.goto(`${site.address}#/${challenge}`);
  await page.reload();
  await page.waitForSelector('.challenge .stage svg');
  await keep(page, challenge, lang, { ...(await page.evaluate(shownChallenge)), minutes: '', isPressable: true });
  for (const id of lessons) {
    await page.goto(`${site.address}#/lesson/${id}`);
    await page.reload();
    await page.waitForSelector('.lesson .prose');
    const about = abouts[id];
    if (!about) throw new Error(`The page of guides does not list ${id}.`);
    await keep(page, id, lang, { ...about, title: await page.title() });
  }
  await context.close();
}

/** The icon for a home screen of iOS, which takes no SVG and rounds the corners itself. */
async function touchIcon() {
  const page = await browser.newPage({ viewport: { width: 180, height: 180 } });
  await page.setContent(`<body style="margin:18px;background:#fff"><img src="${site.address}favicon.svg" width="144" style="display:block">`);
  await page.screenshot({ path: join(dist, 'pictures', 'icon.png') });
}

/** What the page of guides says of each lesson. */
function listedLessons() {
  const text = (node, selector) => node.querySelector(selector).textContent.trim();
  const about = (node) => [
    node.dataset.lesson,
    {
      heading: text(node, '.tile__title'),
      description: text(node, '.tile__words'),
      minutes: text(node, '.tile__foot').replace(/\D/g, ''),
    },
  ];
  return Object.fromEntries([...document.querySelectorAll('.tile')].map(about));
}

/** What the page of a challenge says of it. The height of its stage moves from an attribute into a style sheet. */
function shownChallenge() {
  const heading = document.querySelector('.challenge h1');
  return {
    title: `${heading.textContent} · Netsplit`,
    heading: heading.textContent,
    description: heading.nextElementSibling.textContent,
    before: `<style>.challenge{${document.querySelector('.challenge').style.cssText}}</style>`,
  };
}

/**
 * What the page shows, with the parts of a lesson in the order in which a phone has them: while the file comes, what
 * is there already then stays where it is.
 */
function inOrder(tall) {
  const body = document.body.cloneNode(true);
  // A phone lays the stage out in its own way. The style sheet shows one of the two.
  body.querySelector('.stage svg').insertAdjacentHTML('afterend', tall.replace('class="stage__svg', '$& stage__svg--tall'));
  // On a screen of another shape it stands in the middle.
  for (const stage of body.querySelectorAll('.stage svg')) stage.removeAttribute('preserveAspectRatio');
  const lesson = body.querySelector('.lesson');
  for (const part of ['.lesson__controls', '.lesson__stage']) {
    const found = lesson?.querySelector(`:scope > ${part}`);
    if (found) lesson.prepend(found);
  }
  // The site's policy refuses style attributes. Only the timeline and bars need theirs, and the app soon draws them.
  for (const mark of body.querySelectorAll('.timeline__track > *, .lanes > *')) mark.remove();
  // What a closed dropdown holds comes with a later chunk, and may or may not be there yet.
  for (const panel of body.querySelectorAll('.dropdown__panel')) panel.replaceChildren();
  // The switch to the logs has its style in a later chunk, and would fill a whole row without it.
  body.querySelector('.logs-switch')?.remove();
  return body.innerHTML;
}

/** Markup in which each stage is a small picture. Only where `early.js` answers can its parts be pressed. */
function asPicture([markup, isPressable]) {
  const body = Object.assign(document.createElement('body'), { innerHTML: markup });
  for (const styled of body.querySelectorAll('[style]')) styled.removeAttribute('style');
  // Fractions of a pixel on the stage compress badly. Small numbers stay, since pictograms are drawn on a fine grid.
  const fractional = /(?<![\d.])([3-9]\d|\d{3,})\.\d+(?![\d.])/g;
  // A timer's ring begins a fraction of a pixel from its end, and would vanish.
  for (const shape of body.querySelectorAll('svg.stage__svg :not(.arc)')) {
    for (const name of ['d', 'x', 'y', 'cx', 'cy', 'width', 'height', 'transform'].filter((it) => shape.hasAttribute(it))) {
      shape.setAttribute(name, shape.getAttribute(name).replace(fractional, (number) => String(Math.round(Number(number)))));
    }
  }
  for (const target of isPressable ? [] : body.querySelectorAll('svg.stage__svg [class*=__hit]')) target.remove();
  const isOfApp = (name) => /^(aria-|role$|tabindex$|data-(from|to)$)/.test(name) || (name === 'data-pick' && !isPressable);
  for (const part of body.querySelectorAll('svg.stage__svg, svg.stage__svg *')) {
    for (const name of part.getAttributeNames().filter(isOfApp)) part.removeAttribute(name);
  }
  for (const stage of body.querySelectorAll('svg.stage__svg')) stage.setAttribute('aria-hidden', 'true');
  // Only browsers that cannot run the app give an icon the focus.
  for (const icon of body.querySelectorAll('[focusable]')) icon.removeAttribute('focusable');
  return body.innerHTML.replaceAll(/><\/(path|rect|circle|line)>/g, '/>');
}

/** Gives the window another size, and waits until the stage is laid out for it. */
async function resize(page, size) {
  await page.setViewportSize(size);
  await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
}

/** Keeps what the page shows, and a picture of it. */
async function keep(page, name, lang, about) {
  await resize(page, PHONE);
  const tall = await page.$eval('.stage svg', (stage) => stage.outerHTML);
  await resize(page, SCREEN);
  const shown = await page.evaluate(asPicture, [await page.evaluate(inOrder, tall), about.isPressable]);
  // The recording follows the first screen, so that a press is answered before the map has been parsed.
  const body = (about.before ?? '') + (about.recording ? shown.replace('<form ', (form) => about.recording + form) : shown);
  const lines = [about.title, about.heading ?? about.title, about.description, about.minutes, body];
  await writeFile(join(out, `${name}.${lang}.html`), lines.join('\n'));
  await resize(page, CARD);
  await page.evaluate(makeCard, about);
  await resize(page, CARD);
  await page.screenshot({ path: join(dist, 'pictures', `${name}.${lang}.png`) });
  await page.setViewportSize(SCREEN);
}

/** Leaves on the page the name, what it is about, and the stage. */
function makeCard({ title, heading, description }) {
  const stage = document.querySelector('.stage svg');
  const card = document.createElement('div');
  card.style.cssText =
    'position:fixed;inset:0;z-index:99;display:grid;grid-template-columns:420px 1fr;gap:32px;align-items:center;' +
    'padding:48px;box-sizing:border-box;background:var(--page, #fff)';
  const words = document.createElement('div');
  const say = (tag, text, size) => {
    const line = words.appendChild(document.createElement(tag));
    line.textContent = text;
    line.style.cssText = `font-size:${size}px;line-height:1.25;margin:0 0 20px`;
  };
  say('p', 'Netsplit', 26);
  say('h1', heading ?? title.split(' · ').pop(), heading ? 60 : 44);
  say('p', description, 26);
  // The stage lays itself out anew for this box.
  const frame = stage.parentElement;
  frame.style.cssText = 'height:534px;min-height:0';
  card.append(words, frame);
  document.body.append(card);
}
