/** `embeds/`: figures as people pasted them into their own pages. */
import { controlsOn } from './plays.ts';
import type { Probe } from './probe.ts';
import type { Observation, Release } from './release.ts';
import type { Tab } from './tab.ts';

const noteRest = `<script>
  addEventListener('zootrope-rest', ({ detail }) => (document.documentElement.dataset.restMs = detail.atMs));
</script>`;

export function embeds(release: Release, tab: Tab): Probe[] {
  return release
    .filesIn('embeds')
    .map((file) => [`embedded figure ${file}`, () => embed(tab, release.text(`embeds/${file}`))]);
}

async function embed({ page, open, idle, publish }: Tab, html: string): Promise<Observation> {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  try {
    await open(publish(noteRest + html));
    await page.locator('zootrope-figure').locator('figure, [role=figure], .wrong').first().waitFor();
    await idle();
    return { ...(await page.evaluate(look)), controls: await controlsOn(page) };
  } finally {
    await page.emulateMedia({ reducedMotion: 'reduce' });
  }
}

/** Runs in the page. */
async function look(): Promise<Observation> {
  const root = document.querySelector('zootrope-figure')!.shadowRoot!;
  const before = root.innerHTML;
  for (let frame = 0; frame < 40; frame++) await new Promise(requestAnimationFrame);
  const { restMs } = document.documentElement.dataset;
  return {
    isDrawn: root.querySelector('figure, [role=figure]') !== null,
    wrong: root.querySelector('.wrong')?.textContent ?? '',
    moves: root.innerHTML !== before,
    ...(restMs !== undefined && { atMs: Number(restMs) }),
  };
}
