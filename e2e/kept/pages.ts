/** `pages.json`: links, elements and stored data, each with what its page has to show. */
import { isDeepStrictEqual } from 'node:util';
import type { Page } from 'playwright';
import type { EditorElement } from '../journeys/editor.ts';
import type { Story } from '../../lessons/kit/story/story.ts';
import type { Probe } from './probe.ts';
import type { Observation, Release } from './release.ts';
import { shownIn } from './storage.ts';
import { placeInView } from './stories.ts';
import type { Stored, Tab } from './tab.ts';

export interface KeptPage {
  what: string;
  link?: string;
  /** Instead of a link: markup on somebody else's page. */
  html?: string;
  storage?: Stored;
  /** Part of the name of a button to press first. */
  press?: string;
  shows?: string[];
  /** The whole text of each editor. */
  code?: string[];
  /** One link on the page has all of these parts. */
  leadsTo?: string[];
  /** A selector. */
  has?: string;
  /** The window shows a figure that comes after the question. */
  isBeat?: boolean;
  /** The page looks different without `storage`. */
  changesThePage?: boolean;
}

const script = '<script type="module" src="SITE/embed/zootrope-figure.js"></script>';

export function pages(release: Release, tab: Tab): Probe[] {
  const all = (release.json('pages.json') ?? []) as KeptPage[];
  return all.map((kept) => [kept.what, () => visit(tab, kept)]);
}

async function visit(tab: Tab, kept: KeptPage): Promise<Observation> {
  const link = kept.link ?? tab.publish(script + (kept.html ?? ''));
  const conditions = conditionsOf(tab.page, kept);
  if (kept.changesThePage) {
    await tab.open(link);
    const without = await shownIn(tab);
    conditions.set('is shown', async () => (await shownIn(tab)) !== without);
  }
  conditions.set('has no alert', async () => (await alertsOn(tab.page)) === '');
  await tab.open(link, kept.storage);
  if (kept.press) await tab.page.getByRole('button', { name: kept.press }).click();
  if (kept.isBeat) await tab.idle();

  async function look(): Promise<Observation> {
    const found: Observation = {};
    for (const [name, holds] of conditions) found[name] = await holds();
    return found;
  }
  return tab.watch(look, Object.fromEntries([...conditions.keys()].map((name) => [name, true])));
}

function conditionsOf(page: Page, { shows = [], code, leadsTo, has, isBeat }: KeptPage) {
  const conditions = new Map<string, () => boolean | Promise<boolean>>();
  for (const words of shows) conditions.set(`shows “${words}”`, async () => (await textOf(page)).includes(words));
  if (code) conditions.set('has its code', async () => isDeepStrictEqual(await codeOn(page), code));
  if (leadsTo)
    conditions.set('leads to its run', async () =>
      (await linksOn(page)).some((link) => leadsTo.every((part) => link.includes(part))),
    );
  if (has) conditions.set(`has ${has}`, async () => (await page.locator(has).count()) > 0);
  if (isBeat) conditions.set('stays past the question', () => isPastTheQuestion(page));
  return conditions;
}

async function isPastTheQuestion(page: Page): Promise<boolean> {
  const { beats } = JSON.parse((await page.locator('script#story').textContent())!) as Story;
  const { shown } = await page.evaluate(placeInView);
  return beats.findIndex(({ id }) => id === shown) > beats.findIndex(({ kind }) => kind === 'ask');
}

/** @returns the text in the page's embedded figures if it has any, and otherwise the page's own. */
function textOf(page: Page): Promise<string> {
  return page.evaluate(() => {
    const inside = [...document.querySelectorAll('zootrope-figure')]
      .flatMap(({ shadowRoot }) => [...(shadowRoot?.children ?? [])])
      .filter(({ tagName }) => tagName !== 'STYLE');
    if (inside.length > 0) return inside.map(({ textContent }) => textContent).join('\n');
    const labels = [...document.querySelectorAll('[aria-label]')].map(({ ariaLabel }) => ariaLabel);
    return [document.body.innerText, ...labels].join('\n');
  });
}

/** A lesson may have several exercises, so only the one that is in the window counts. */
export function codeOn(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const figures = [...document.querySelectorAll('figure.unit')];
    const shown = figures.find((figure) => figure.checkVisibility() && figure.getBoundingClientRect().top > -1);
    const editors = (shown ?? document).querySelectorAll<EditorElement>('textarea, .cm-content');
    return [...editors].map((editor) => editor.cmTile?.root.view.state.doc.toString() ?? editor.value);
  });
}

function linksOn(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll<HTMLAnchorElement>('a[href]')].map(({ href }) =>
      decodeURIComponent(href.replaceAll('+', ' ')),
    ),
  );
}

export function alertsOn(page: Page): Promise<string> {
  return page.evaluate(() =>
    [...document.querySelectorAll('[role=alert]')]
      .map((alert) => (alert.checkVisibility() ? alert.textContent.trim() : ''))
      .join(''),
  );
}
