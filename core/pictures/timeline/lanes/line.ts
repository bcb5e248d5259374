import { queueOf } from '../../../analysis/facts/holdings.ts';
import { effectsIn, stepsOf, type Step } from '../../../analysis/facts/steps.ts';
import type { LaneOf } from '../run-view.ts';
import { during } from '../spans.ts';
import { beliefs } from './beliefs.ts';
import { stopAt, markOf } from './states.ts';
import { textOf } from '../../../trace/fields.ts';
import { type CallerTurn, turns } from './turns.ts';

/** A place that is cleared within this time is not worth showing. */
const soonMs = 500;

/**
 * A client in line for the lock: what it believes and, once it has given up, the place that it leaves behind.
 *
 * @param who a participant: `bo`.
 */
export function inLine(who: string): LaneOf {
  return (run) => {
    const lane = beliefs(who)(run);
    const [gaveUp] = effectsIn(stepsOf(run.trace, `${who}/lock`), 'failed');
    if (!lane || !gaveUp) return lane;
    const { spans = [], marks = [] } = lane;
    const { atMs: fromMs } = gaveUp;
    const own = queueOf(run.trace).contenders.filter(({ participant }) => participant === who);
    const left = own
      .filter(({ createdMs, deletedMs }) => createdMs < fromMs && deletedMs > fromMs + soonMs)
      .map(({ deletedMs }) => ({ fromMs, toMs: deletedMs }));
    const label = `${run.nameOf(who)}’s place, empty`;
    return {
      ...lane,
      spans: during(spans, left, { look: 'ghost', tone: 'waits', label, short: 'empty', says: 'gave up' }),
      marks: [...marks, stopAt(gaveUp)],
    };
  };
}

/**
 * A thin row for each contender, in the order in which they get the lock. A contender's first `getChildren` finds its
 * place and the last one finds that it is first. Those in between are wasted, and get a mark.
 */
export function waitingLine(
  id: string,
  name: string,
  words = { role: 'holds the lock', waiting: 'waits for the lock' },
): LaneOf {
  return (run) => {
    const locks = new Set(stepsOf(run.trace, 'lock').map(({ actor }) => actor));
    const all = [...locks].flatMap((lock): CallerTurn[] => {
      const steps = stepsOf(run.trace, lock);
      const asked = steps.find(({ event }) => event.type === 'acquire');
      if (!asked) return [];
      const isHeld = (step: Step) => markOf(run, step) === 'holds';
      const fromMs = steps.find(isHeld)?.atMs ?? Infinity;
      const toMs = steps.find((step) => step.atMs > fromMs && !isHeld(step))?.atMs ?? Infinity;
      const looks = steps.filter(({ effects }) =>
        effects.some((effect) => textOf(effect['request'], 'op') === 'getChildren'),
      );
      const wasted = looks.slice(1, fromMs < run.endMs ? -1 : undefined);
      const waits = { tone: 'waits', says: words.waiting } as const;
      return [{ askedMs: asked.atMs, fromMs, toMs, wastedMs: wasted.map(({ atMs }) => atMs), waits }];
    });
    return { id, name, ...turns(all, words.role), counts: 'wasted looks' };
  };
}
