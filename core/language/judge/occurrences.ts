import { nameOf } from '../../text/names.ts';
import { stepsOf, type RunView } from '../../frame/figure/run.ts';
import type { Interval } from '../../frame/figure/spans.ts';
import { breakerOf } from '../../lanes/breaker.ts';
import { holdersOf, strayWrites, timesOf, writesOf, wrongOf } from './happened.ts';
import type { Counter } from '../parse/events.ts';
import { clock } from './wording.ts';
import { called, type Setup } from '../build/setup.ts';
import { tallyOf } from './counters.ts';

export const whole: Interval = { fromMs: 0, toMs: Infinity };

interface Occurrence {
  atMs: number;
  /** Of what lasts. */
  toMs?: number;
  says: string;
}

/** What there is of a thing in a run, in order. */
export function occurrences({ id }: Pick<Counter, 'id'>, run: RunView, setup: Setup, part = whole): Occurrence[] {
  const tally = tallyOf(id, run, setup);
  if (tally) return tally.count > 0 ? [{ atMs: tally.atMs ?? 0, says: tally.says }] : [];
  const what = setup.written ? ` the ${setup.written.name}`.replace('the /', '/') : '';
  const writes = writesOf(run, setup);
  const told = (all: typeof writes, how: string) =>
    all.map(({ atMs, who }) => ({ atMs, says: `${nameOf(who)} ${how}` }));
  switch (id) {
    case 'write':
      return told(
        writes.filter(({ taken }) => taken),
        `writes${what}`,
      );
    case 'lateWrite': {
      const late = writes.filter((write, at) => write.taken && (write.late || isOutdated(at, run, setup)));
      return late.map(({ atMs, who }) => {
        const last = writes.findLast((write) => write.atMs < atMs && write.taken && write.who !== who);
        return { atMs, says: `${nameOf(who)} writes${what} over ${nameOf(last?.who ?? 'somebody')}’s` };
      });
    }
    case 'lostUpdate':
      return writes.flatMap(({ atMs, who, loses }) => {
        if (!loses) return [];
        const read = `read${what} at ${clock(loses.readMs)}`;
        return [
          { atMs, says: `${nameOf(who)}, who ${read}, overwrites ${nameOf(loses.who)}’s of ${clock(loses.atMs)}` },
        ];
      });
    case 'refusedWrite':
      return told(
        writes.filter(({ taken }) => !taken),
        'is refused, since the token is too old',
      );
    case 'strayWrite':
      return told(strayWrites(run, setup), `writes${what} without the lock`);
    case 'falseHolder':
    case 'falseLeader':
      return wrongOf(run, setup, part).map(({ who, fromMs, toMs }) => {
        const lost = id === 'falseLeader' ? 'no longer leads' : 'has lost the lock';
        return { atMs: fromMs, toMs, says: `${nameOf(who)} ${lost} and doesn’t know it` };
      });
    case 'charge':
      return timesOf({ who: participant(setup.served), does: 'charge' }, run, setup).map(({ fromMs }) => {
        return { atMs: fromMs, says: `${called(participant(setup.served))} charges` };
      });
    case 'call':
      return stepsOf(run, setup.served)
        .filter(({ event }) => event.type === 'call')
        .map(({ atMs }) => ({ atMs, says: 'a call comes' }));
    case 'deadlock':
      return setup.deadlocks?.(run) ?? [];
    case 'refusedCall':
      return (breakerOf(run)?.rejectedMs ?? []).map((atMs) => ({ atMs, says: 'the breaker refuses a call' }));
    default:
      return [];
  }
}

/** What an earlier leader says, once there is another. */
function isOutdated(at: number, run: RunView, setup: Setup): boolean {
  if (setup.holds !== 'election') return false;
  const { atMs, who } = writesOf(run, setup)[at]!;
  return holdersOf(run, setup).findLast(({ fromMs }) => fromMs <= atMs)?.participant !== who;
}

const participant = (address = '') => address.replace(/\/.*/, '');

/** A write without the lock does no harm if nobody has written since: until the next pause. */
export function nearly({ id }: Counter, run: RunView, setup: Setup): Occurrence | undefined {
  if (id !== 'lateWrite' || setup.holds !== 'lock' || writesOf(run, setup).some(({ taken }) => !taken))
    return undefined;
  const [stray] = occurrences({ id: 'strayWrite' }, run, setup);
  return stray && { ...stray, says: `${stray.says}, at ${clock(stray.atMs)}, but overwrites nothing newer.` };
}

/** Why there is none, or what became of the writes instead: `: Ana is refused at 22 s`. */
export function insteadOf({ id }: Counter, run: RunView, setup: Setup): string {
  const why = id === 'deadlock' ? setup.noDeadlock?.(run) : undefined;
  if (why !== undefined) return `: ${why}`;
  const writes = writesOf(run, setup);
  const refused = writes.find(({ taken }) => !taken);
  if ((id !== 'lateWrite' && id !== 'strayWrite') || writes.length === 0) return '';
  if (refused) return `: ${nameOf(refused.who)} is refused at ${clock(refused.atMs)}`;
  const firsts = writes.filter(({ who }, at) => writes.findIndex((write) => write.who === who) === at).slice(0, 3);
  return `: ${firsts.map(({ who, atMs }, at) => `${nameOf(who)}${at === 0 ? ' writes' : ''} at ${clock(atMs)}`).join(', ')}`;
}

/** `Ana at 3 s, Bo at 6 s` */
export function whoWrote(writes: ReturnType<typeof writesOf>, these: readonly Occurrence[]): string {
  const all = writes.filter((write) => write.taken && these.some(({ atMs }) => atMs === write.atMs));
  return all.map(({ who, atMs }) => `${nameOf(who)} at ${clock(atMs)}`).join(', ');
}
