/** `plays.json`: links to plays of a primer. `web/player/link.long.test.ts` compares whole runs; this checks that the page opens them. */
import type { Locator, Page } from 'playwright';
import type { Probe } from './probe.ts';
import type { Project } from './project.ts';
import type { Observation, Release } from './release.ts';
import { figureOf } from './story-file.ts';
import type { Tab } from './tab.ts';

export function plays(release: Release, tab: Tab, { product }: Project): Probe[] {
  const links = (release.json('plays.json') ?? []) as string[];
  return links.map((link) => [`play: ${link}`, (expected) => replay(tab, product, link, expected)]);
}

async function replay(
  { page, open, watch }: Tab,
  product: string,
  link: string,
  expected?: Observation,
): Promise<Observation> {
  await open(link);
  const [primer = '', beat = ''] = link.split(/\.html#|\?/);
  // The primer's other figures have controls with the same ids.
  const figure = page.locator(`#app figure#${figureOf(product, primer, beat)?.id}`);
  // The page's link to Explore spells out the run that it is showing.
  const explore = page.locator('a[href*="explore.html"][href*="seed="]').first();
  await explore.or(page.getByRole('alert')).first().waitFor({ state: 'attached' });
  return watch(async () => {
    const said = (await page.getByRole('alert').allTextContents()).join('');
    if (said) return { opens: false, said };
    return { opens: true, run: playedRunIn((await explore.getAttribute('href'))!), controls: await controlsOn(figure) };
  }, expected);
}

export function playedRunIn(linkToExplore: string): Observation {
  const query = new URLSearchParams(linkToExplore.split('?')[1]);
  query.delete('v');
  return { ...Object.fromEntries(query), do: query.getAll('do').join(' ') };
}

/** @returns for each control of a primer: a slider's position, `selected` for the current choice, or else `offered`. */
export async function controlsOn(within: Page | Locator): Promise<Record<string, string>> {
  const states = await within.locator('[data-control]').evaluateAll((controls) =>
    controls.map((control): [string, string] => {
      const isSelected = control.matches('[aria-pressed=true]');
      const state = control instanceof HTMLInputElement ? control.value : isSelected ? 'selected' : 'offered';
      return [control.dataset['control']!, state];
    }),
  );
  return Object.fromEntries(states);
}
