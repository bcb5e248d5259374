import type { ScreenClock } from '../../stage/screen-clock.ts';
import type { Stage } from '../../stage/stage.ts';

/** On screen, a long wait keeps this much of its start and of its end. Its middle then passes in the same time. */
const waitPartMs = 500;

/** A reader's code may wait for a day between two requests. @returns the stage's clock, sped up wherever nothing happens. */
export function withShortWaits({ clock, steps }: Stage): ScreenClock {
  const { speed } = clock!;
  const slowed = clock!.stretches.filter(({ extraMs }) => extraMs > 0);
  const eventsMs = [...steps.map(({ atMs }) => atMs), ...slowed.flatMap(({ fromMs, toMs }) => [fromMs, toMs])];
  eventsMs.sort((a, b) => a - b);
  const hurried = eventsMs.slice(1).flatMap((nextMs, index) => {
    const fromMs = eventsMs[index]! + waitPartMs * speed;
    const toMs = nextMs - waitPartMs * speed;
    const extraMs = waitPartMs - (toMs - fromMs) / speed;
    return extraMs < 0 ? [{ fromMs, toMs, extraMs }] : [];
  });
  return { speed, stretches: [...slowed, ...hurried].sort((a, b) => a.fromMs - b.fromMs) };
}
