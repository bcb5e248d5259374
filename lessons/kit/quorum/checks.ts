import { harmAt, neverHappens } from '../../../core/analysis/check/harm.ts';
import { isComplete, stepsOf, stepsWith } from '../../../core/analysis/facts/steps.ts';
import { restarted } from '../../../core/analysis/facts/faults.ts';
import { type Check, didNotHappen, type Finding } from '../../../core/analysis/check/verdict.ts';
import { at, topic, recordOf } from '../outcome/note.ts';
import type { OutcomeReader } from '../outcome/outcome.ts';

export const servers = ['server-1', 'server-2', 'server-3'];

/**
 * Servers end up with what the client was told: most of them have the change when it succeeded, and none has it when it
 * failed. The answer `unknown` is never wrong. Measures how many have the change.
 *
 * @param asker who is told: `ana/asker`.
 * @param servers each has a number that starts at 0, and that the change raises.
 */
export function asTold(asker: string, servers: readonly string[]): Check {
  return (trace) => {
    const settled = stepsOf(trace, asker).find(({ event }) => event.type === 'settled');
    const asks = stepsWith(trace, 'call', asker).length > 0;
    if (!settled && asks) return didNotHappen(trace, 'nobody is told how it ended');
    if (!settled || !isComplete(trace)) return { verdict: 'unknown', why: 'nobody is told how it ended' };
    const { type, error } = settled.event['outcome'] as { type: string; error?: string };
    const changes = servers.flatMap((server) => {
      const steps = stepsOf(trace, server);
      // A restarted server has lost its counter.
      const life = steps.slice(steps.findLastIndex(({ event }) => event.type === restarted) + 1);
      const changing = life.flatMap(({ seq, effects }) =>
        effects.filter((effect) => effect.type === 'has').map(({ value }) => ({ seq, value: Number(value) })),
      );
      return changing.at(-1) ?? [];
    });
    const measured = changes.filter(({ value }) => value > 0).length;
    const broken = (why: string, seq: number): Finding => {
      return { verdict: 'broken', why, records: [seq], measured, unit: 'servers' };
    };
    const undone = changes.find(({ value }) => value < 0);
    if (undone) return broken('a server undoes what it never did', undone.seq);
    if (type === 'succeeded' && 2 * measured <= servers.length)
      return broken('told that it succeeded, and most servers lack it', settled.seq);
    if (type === 'failed' && error !== 'unknown' && measured > 0)
      return broken('told that it failed, and a server has it', settled.seq);
    return { verdict: 'holds', measured, unit: 'servers' };
  };
}

export const matchesAnswer = asTold('ana/asker', servers);

/** In the end, a majority has the change. */
export const isSaved: Check = (trace) =>
  2 * (matchesAnswer(trace).measured ?? 0) > servers.length
    ? { verdict: 'holds' }
    : didNotHappen(trace, 'no majority has the change');

/** For a change on three servers. */
export const toldOfChange: OutcomeReader = (trace) => {
  const goal = matchesAnswer(trace);
  const note = topic('told', 'Ana is told');
  const settled = stepsOf(trace, 'ana/asker').find(({ event }) => event.type === 'settled');
  const unheard = 'Ana never hears how it ended.';
  if (!settled && goal.verdict === 'broken') return [note.harm([neverHappens(trace, 'ana', unheard)], 'nothing')];
  if (!settled) return [note('open', 'nothing', unheard)];
  const { type, error } = settled.event['outcome'] as { type: string; error?: string };
  const word = type === 'succeeded' ? 'it worked' : error === 'unknown' ? 'the result is unknown' : 'it failed';
  const heard = note('plain', `${word}, ${at(settled.atMs)}`, undefined, settled.atMs);
  if (goal.measured === undefined) return [heard];
  const servers = topic('servers', 'Servers with the change');
  const { measured: count } = goal;
  const have = `${['no server', 'one server', 'two servers'][count] ?? 'all three'} ${count > 1 ? 'have' : 'has'} the change`;
  const answer = count === 0 ? 'none' : String(count);
  if (goal.verdict === 'holds') return [heard, servers('well', answer, [`Ana is told ${word}`, `and ${have}.`])];
  const record = recordOf(trace, goal)!;
  if (goal.records?.[0] === settled.seq)
    return [
      heard,
      servers.harm([harmAt(settled, 'misled', `${have}.`)], answer, [`Ana is told ${word}`, `but ${have}.`]),
    ];
  const undone = topic('undone', 'Undo of a change that was never made');
  const [what, when] = ['A server undoes a change it never made', at(record.atMs)];
  const harm = harmAt(record, 'broken-rule', `${what}.`);
  return [undone.harm([harm], `yes, ${when}`, [what, `${when}.`]), heard, servers('plain', answer)];
};
