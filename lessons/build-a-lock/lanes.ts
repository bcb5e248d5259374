import { claimsOf } from '../../core/analysis/facts/claims.ts';
import { expiriesOf } from '../../core/analysis/facts/sessions.ts';
import type { Holding } from '../../core/analysis/facts/holdings.ts';
import { effectsIn, type Step, stepsOf } from '../../core/analysis/facts/steps.ts';
import type { Arrow, Band, Lane, Mark } from '../../core/pictures/timeline/timeline.ts';
import type { BandOf, LaneOf, RunView } from '../../core/pictures/timeline/run-view.ts';
import { beliefs } from '../../core/pictures/timeline/lanes/beliefs.ts';
import { lockSpans } from '../../core/pictures/timeline/lanes/lock.ts';
import { stopAt } from '../../core/pictures/timeline/lanes/states.ts';
import { amendLane } from '../kit/amend-lane.ts';

function holdings({ trace, endMs }: RunView): Holding[] {
  return claimsOf(trace, 'lock').map(({ participant, fromMs, toMs }) => ({
    participant,
    fromMs,
    toMs: Math.min(toMs, endMs),
  }));
}

export const lockLane: LaneOf = (run) => ({ id: 'lock', name: 'The lock', spans: lockSpans(run, holdings(run)) });

/** The holder's session has ended, and its znode is still there. */
export const stuck: BandOf = (_lanes, _harms, { trace, endMs }) => {
  const last = claimsOf(trace, 'lock').at(-1);
  if (last?.toMs !== Infinity) return [];
  return expiriesOf(trace)
    .filter(({ who, record }) => who === last.participant && record.atMs < endMs)
    .map(({ record: { atMs } }): Band => {
      const words = { label: 'nobody gets the lock', short: 'stuck' };
      return { between: ['lock', 'bo'], fromMs: atMs, toMs: endMs, harmsFromMs: atMs, ...words };
    });
};

/** @returns a note on what comes of a wake-up: the lock, or more waiting. */
function outcomeOf({ atMs, seq }: Step, steps: readonly Step[]): NonNullable<Lane['notes']>[number] {
  const next = steps.find((step) => step.seq >= seq && (step.to === 'held' || step.to.endsWith('.waiting')));
  if (!next) return { atMs, text: 'wakes up' };
  const short = next.to === 'held' ? 'goes in' : 'waits again';
  return { atMs, text: `wakes up, ${short}`, short };
}

/** A worker, with a tick for each try to create the lock's znode, and an arrow when its watch fires. */
export function workerLane(who: string): LaneOf {
  return amendLane(beliefs(who, { machine: 'lock', holdings, says: 'acts as holder' }), ({ marks }, { trace }) => {
    const steps = stepsOf(trace, `${who}/lock`);
    const wakeUps = steps.filter(({ event }) => event.type === 'notified');
    const exits = steps.filter(({ event }) => event.type === 'cancel');
    const tries = effectsIn(steps, 'submit').filter(({ effect }) => effect['id'] === 'create');
    const ticks = tries.map(({ atMs }): Mark => ({
      atMs,
      look: 'tick',
      tone: 'calls',
      says: 'tries to create the znode',
    }));
    return {
      arrows: wakeUps.map(({ atMs }): Arrow => ({
        from: 'lock',
        to: who,
        sentMs: atMs,
        arrivedMs: atMs,
        tone: 'calls',
      })),
      marks: [...marks, ...ticks, ...exits.map(stopAt)],
      notes: [
        ...wakeUps.map((step) => outcomeOf(step, steps)),
        ...exits.map(({ atMs }) => ({ atMs, text: 'gives up' })),
      ],
    };
  });
}
