import { entered, killed, oncePerTrace, stepsOf } from '../../core/facts/steps.ts';
import type { Interval } from '../../core/frame/figure/spans.ts';
import { textOf } from '../../core/trace/fields.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { Trace } from '../../core/trace/record.ts';
import { locks, type ServiceLock } from './cast.ts';

interface Turn extends Interval {
  who: string;
}

interface Write {
  who: string;
  atMs: number;
  seq: number;
  /** `late`: taken after a write by somebody who got the lock later. */
  fate: 'taken' | 'late' | 'refused';
}

/** What became of one lock and its report. */
export interface History extends ServiceLock {
  /** Whose it was, by the server's word. */
  turns: Turn[];
  /** When Ana believed that it was hers. */
  beliefs: Interval[];
  writes: Write[];
}

/** @returns the history of every lock that takes part in a run. */
export const historiesOf = oncePerTrace((trace): History[] =>
  locks
    .filter(({ id }) => trace.records.some(({ actor }) => actor === id))
    .map((lock) => {
      const turns = turnsOf(trace, lock);
      return { ...lock, turns, beliefs: beliefsOf(trace, lock), writes: writesOf(trace, lock, turns) };
    }),
);

function turnsOf(trace: Trace, { id }: ServiceLock): Turn[] {
  const turns: Turn[] = [];
  for (const { atMs, effects } of stepsOf(trace, id))
    for (const effect of effects) {
      if (effect.type === 'ended') turns.at(-1)!.toMs = atMs;
      if (effect.type === 'leased') turns.push({ who: String(effect['holder']), fromMs: atMs, toMs: Infinity });
    }
  return turns;
}

function beliefsOf({ records }: Trace, { id }: ServiceLock): Interval[] {
  const client = `ana/${id}/lock`;
  const beliefs: Interval[] = [];
  for (const record of records) {
    const last = beliefs.at(-1);
    const isOver = record.kind === 'step' && record.actor === client && !record.to.startsWith('held');
    if (last && (isOver || killed(record) === 'ana')) last.toMs = Math.min(last.toMs, record.atMs);
    if (entered(record, client, 'held')) beliefs.push({ fromMs: record.atMs, toMs: Infinity });
  }
  return beliefs;
}

function writesOf(trace: Trace, { id }: ServiceLock, turns: readonly Turn[]): Write[] {
  let latest = -1;
  return [...stepsOf(trace, `resource/${id}`), ...stepsOf(trace, `${id}/report`)]
    .filter(({ event }) => event.type === 'write')
    .map(({ atMs, seq, event, effects }): Write => {
      const who = participantOf(String(event['from']));
      if (textOf(effects[0]?.['message'], 'type') !== 'written') return { who, atMs, seq, fate: 'refused' };
      const turn = turns.findLastIndex((turn) => turn.who === who && turn.fromMs <= atMs);
      latest = Math.max(latest, turn);
      return { who, atMs, seq, fate: turn < latest ? 'late' : 'taken' };
    });
}

/** @returns when Bo first had the lock; Infinity if he never did. */
export function boGotMs({ turns }: History): number {
  return turns.find(({ who }) => who === 'bo')?.fromMs ?? Infinity;
}
