/** `plays.json`: links to plays of a primer. `web/player/link.test.ts` compares whole runs; this checks that the page opens them. */
import type { Page } from 'playwright';
import type { Probe } from './probe.ts';
import type { Observation, Release } from './release.ts';
import type { Tab } from './tab.ts';

export function plays(release: Release, tab: Tab): Probe[] {
  const links = (release.json('plays.json') ?? []) as string[];
  return links.map((link) => [`play: ${link}`, (expected) => replay(tab, link, expected)]);
}

async function replay({ page, open, watch }: Tab, link: string, expected?: Observation): Promise<Observation> {
  await open(link);
  // The page's link to Explore spells out the run that it is showing.
  const explore = page.locator('a[href*="explore.html"][href*="seed="]').first();
  await explore.or(page.getByRole('alert')).first().waitFor({ state: 'attached' });
  return watch(async () => {
    const said = (await page.getByRole('alert').allTextContents()).join('');
    if (said) return { opens: false, said };
    const query = new URLSearchParams((await explore.getAttribute('href'))!.split('?')[1]);
    query.delete('v');
    const run = { ...Object.fromEntries(query), do: query.getAll('do').join(' ') };
    return { opens: true, run, controls: await controlsOn(page) };
  }, expected);
}

/** @returns for each control of a primer: a slider's position, `selected` for the current choice, or else `offered`. */
export async function controlsOn(page: Page): Promise<Record<string, string>> {
  const states = await page.locator('[data-control]').evaluateAll((controls) =>
    controls.map((control): [string, string] => {
      const isSelected = control.matches('[aria-pressed=true]');
      const state = control instanceof HTMLInputElement ? control.value : isSelected ? 'selected' : 'offered';
      return [control.dataset['control']!, state];
    }),
  );
  return Object.fromEntries(states);
}
