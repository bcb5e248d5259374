/** How long Bo waits when Ana freezes: simulated, and as measured on real servers. Only the site's build draws these. */

import { describeEvents } from '../../../core/frame/figure/figure-of.ts';
import { emptyLane, type Figure, type Lane } from '../../../core/frame/figure/figure.ts';
import { ground } from '../../../core/frame/figure/spans.ts';
import { usualPreset } from '../../../core/machines/lock-service/presets.ts';
import { baseline, variantOf } from '../../kit/model.ts';
import { choicesOf, play } from '../../kit/run.ts';
import measured from './measured.json' with { type: 'json' };
import { knobs, locks, type ServiceLock } from '../../which-lock/cast.ts';
import { boGotMs, historiesOf } from '../../which-lock/history.ts';
import lesson from '../../which-lock/lesson.ts';

const endMs = 32_000;

export function simulatedWaitsMs(): number[][] {
  const runs = Array.from({ length: 10 }, (_, i) =>
    play(lesson, choicesOf(lesson, variantOf(lesson, baseline), {}, i + 1)),
  );
  return locks.map((_, at) => runs.map((run) => boGotMs(historiesOf(run)[at]!) - knobs.troubleFromMs.value));
}

export function measuredWaitsMs(): number[][] {
  return locks.map(({ service }) =>
    measured.runs
      .filter(({ client, trouble }) => client === usualPreset[service] && trouble === 'frozen')
      .flatMap(({ nextMs }): (number | null)[] => nextMs)
      .map((waitMs) => waitMs ?? Infinity),
  );
}

/** By their names in `story.md`. */
export const waits: Readonly<Record<string, () => Figure>> = {
  'simulated-waits': () => barsOf(simulatedWaitsMs()),
  'measured-waits': () => barsOf(measuredWaitsMs()),
};

function barsOf(waitsMs: readonly number[][]): Figure {
  const figure = { endMs, lanes: locks.map((lock, at) => barOf(lock, waitsMs[at]!)), bands: [], arrows: [] };
  return { ...figure, told: describeEvents(figure, []) };
}

/** As long as the longest wait. */
function barOf({ id, service }: ServiceLock, waitsMs: readonly number[]): Lane {
  const [leastMs, mostMs] = [Math.min(...waitsMs), Math.max(...waitsMs)];
  const range = `${[...new Set([leastMs, mostMs].map((ms) => (ms / 1000).toFixed(1)))].join(' to ')} s`;
  const toMs = Math.round(mostMs);
  const spans: Lane['spans'] = [
    { ...ground('waits', `Bo waits ${range}`, range), fromMs: 0, toMs },
    { look: 'none', tone: 'waits', says: `Bo waits ${range}`, fromMs: toMs, toMs: endMs },
  ];
  return { ...emptyLane, id, name: service, spans };
}
