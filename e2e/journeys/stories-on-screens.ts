import type { ViewportSize } from 'playwright/test';
import { lessons } from '../../lessons/index.ts';
import { primers } from '../../lessons/primers.ts';
import { sampleOf } from '../suite/sampled.ts';

/**
 * Every story on every screen. The sample is one lesson and one primer.
 *
 * It is drawn from the pairs, because two samples that rotate side by side could show a story on the same screen every time.
 */
export function storiesOn(
  screens: Record<string, ViewportSize>,
): { id: string; name: string; viewport: ViewportSize }[] {
  return [lessons, primers].flatMap((stories) => {
    const pairs = stories.flatMap(({ id }) =>
      Object.entries(screens).map(([name, viewport]) => ({ id, name, viewport })),
    );
    return sampleOf(pairs, 1);
  });
}
