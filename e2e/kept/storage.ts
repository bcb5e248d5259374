/** `storage.json`: what a browser stored. An item counts as shown if its page looks different without it. */
import type { Probe } from './probe.ts';
import type { Observation, Release } from './release.ts';
import type { Stored, Tab } from './tab.ts';

export interface Storage {
  kept: Stored;
  /** For each key, a link to a page that shows it. */
  shownOn: Record<string, string>;
}

export function storage(release: Release, tab: Tab): Probe[] {
  const { kept, shownOn } = (release.json('storage.json') ?? { kept: {}, shownOn: {} }) as Storage;

  async function observe(key: string, link: string, expected?: Observation): Promise<Observation> {
    const { [key]: value, ...others } = kept;
    const branches = key.includes(':branches:') ? (JSON.parse(value!) as { name: string }[]) : [];
    await tab.open(link, others);
    const without = await shownIn(tab);
    await tab.open(link, kept);
    return tab.watch(async () => {
      const shown = await shownIn(tab);
      const names = Object.fromEntries(branches.map(({ name }) => [name, shown.includes(name)]));
      return { isShown: shown !== without, ...(branches.length > 0 && { names }) };
    }, expected);
  }
  return Object.entries(shownOn).map(([key, link]) => [
    `in the browser: ${key}`,
    (expected) => observe(key, link, expected),
  ]);
}

/** @returns everything that the finished page shows or tells a screen reader, with its `<details>` open. */
export async function shownIn({ page, idle }: Tab): Promise<string> {
  await idle();
  const closed = await page.$$eval('details:not([open])', (all) =>
    all.map((element) => element.toggleAttribute('open')),
  );
  if (closed.length > 0) await idle();
  return page.evaluate(() => {
    const controls = document.querySelectorAll('[aria-label], [aria-pressed], [aria-checked], [aria-selected], input');
    const states = [...controls].map((control) =>
      [control.ariaLabel, control.ariaPressed, control.ariaSelected, control.matches(':checked')].join(' '),
    );
    return [document.documentElement.dataset['theme'], document.body.innerText, ...states].join('\n');
  });
}
