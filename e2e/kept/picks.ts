/** `picks.json`: links that keep a reader's fix and fault in a lesson, such as `two-holders.html#17?option=corrected`. */
import { setOf } from './compare.ts';
import type { Probe } from './probe.ts';
import type { Observation, Release } from './release.ts';
import type { Tab } from './tab.ts';

/** These parameters of a link to Explore say where it opens, which may change when a lesson is retold. */
const notOfTheRun = ['v', 'at', 'beat', 'record'];

export function picks(release: Release, tab: Tab): Probe[] {
  const links = (release.json('picks.json') ?? []) as string[];
  return links.map((link) => [`pick: ${link}`, (expected) => follow(tab, link, expected)]);
}

async function follow({ page, open, idle, watch }: Tab, link: string, expected?: Observation): Promise<Observation> {
  await open(link);
  // The page's link to Explore spells out the run that it is showing.
  const explore = page.getByRole('link', { name: 'Explore this run', includeHidden: true }).first();
  // An ending shows two runs, so only its handle tells where the fault is.
  const handles = page.locator('figure.unit :is(.slider, .handle) input');
  return watch(async () => {
    await idle();
    // A try that the lesson has stopped playing opens in Explore, which has a knob in place of the handle.
    const isInExplore = page.url().includes('explore.html');
    const { run, settings } = pickedRunIn(isInExplore ? page.url() : (await explore.getAttribute('href'))!);
    const positions = isInExplore ? Object.values(settings) : await handles.evaluateAll(positionsOf);
    return { run, ...settings, handles: setOf(positions) };
  }, expected);
}

export function pickedRunIn(linkToExplore: string): { run: string | undefined; settings: Record<string, string> } {
  const [run, search] = linkToExplore.split('#/')[1]!.split('?');
  const query = new URLSearchParams(search);
  const names = [...query.keys()].filter((name) => !notOfTheRun.includes(name));
  return { run, settings: Object.fromEntries(names.map((name) => [name, query.getAll(name).join(' ')])) };
}

/** Runs in the page. */
function positionsOf(handles: HTMLInputElement[]): string[] {
  return handles.map(({ value }) => value);
}
