/** `design-pages.json`: links to designs and to examples, and a browser's drafts, on the page for writing a design. */
import { alertsOn, codeOn } from './pages.ts';
import type { Probe } from './probe.ts';
import type { Observation, Release } from './release.ts';
import type { Stored, Tab } from './tab.ts';

export interface DesignPage {
  what: string;
  link: string;
  storage?: Stored;
  /** Part of the title of a draft to choose first. */
  choose?: string;
}

export function designPages(release: Release, tab: Tab): Probe[] {
  const all = (release.json('design-pages.json') ?? []) as DesignPage[];
  return all.map((kept) => [`design page: ${kept.what}`, (expected) => visit(tab, kept, expected)]);
}

async function visit(tab: Tab, { link, storage, choose }: DesignPage, expected?: Observation): Promise<Observation> {
  const { page } = tab;
  await tab.open(link, storage);
  await page.getByRole('textbox').waitFor();
  // An example's code is ours, and may change. The page has an alert if the example is gone.
  if (link.includes('example=')) return { wrong: await alertsOn(page) };
  if (choose !== undefined) {
    const value = await page.locator('option', { hasText: choose }).getAttribute('value');
    await page.getByRole('combobox', { name: 'drafts' }).selectOption(value);
  }
  const verdict = page.locator('[aria-label=Verdict][aria-busy=false]:not([data-mark=idle])');
  return tab.watch(async () => {
    const fails = (await verdict.getAttribute('data-mark')) === 'harm';
    return { code: await codeOn(page), fails, wrong: await alertsOn(page) };
  }, expected);
}
