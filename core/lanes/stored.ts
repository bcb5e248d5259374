import { nameOf } from '../text/names.ts';
import type { Arrow, Span } from '../frame/figure/figure.ts';
import { arrowsOf } from './messages.ts';
import { sentMs, type LaneOf, type RunView } from '../frame/figure/run.ts';
import { ground, inTurn } from '../frame/figure/spans.ts';
import { fencingNumbersOf, resourceOf, type WriteMet } from './holdings.ts';

/**
 * What the resource behind a lock has stored, whose it is, and the writes that it was sent. A late write, one by an earlier
 * holder over that of a later, is harm, and so is one by somebody who hasn't seen the last.
 *
 * @param id of the lane.
 * @param what is written: `numbers`.
 */
export function stored(id: string, name: string, what: string): LaneOf {
  return (run) => {
    const writes = resourceOf(run)?.writes ?? [];
    const contents = writes
      .filter(({ taken }) => taken)
      .map(({ atMs, who, late, loses }) => {
        const whose = `${nameOf(who)}’s`;
        return {
          atMs,
          ...(late || loses
            ? ground('harm', `${whose} old ${what}`, whose)
            : ground('done', `${whose} ${what}`, whose)),
        };
      });
    const numbers = fencingNumbersOf(run);
    const arrows = writes.map((write, at): Arrow => {
      const newest = Math.max(
        0,
        ...writes.slice(0, at).map((write) => (write.taken ? (numbers.of(write.token) ?? 0) : 0)),
      );
      const arrow = writeArrow(run, id, write, numbers.of(write.token), newest);
      if (write.late) return { ...arrow, tone: 'harm', label: 'late write', short: 'late' };
      return write.loses ? { ...arrow, tone: 'harm', label: 'lost update', short: 'lost' } : arrow;
    });
    const lost = arrowsOf(run, 'resource', ({ sent, arrivedMs }) => {
      return sent.to === 'resource' && arrivedMs === null ? { to: id } : undefined;
    });
    return {
      id,
      name,
      spans: [...inTurn([{ atMs: 0, ...ground('done', 'empty') }, ...contents]), ...refusalsOf(arrows)],
      arrows: [...arrows, ...lost],
    };
  };
}

/** A refusal changes nothing, but the lane’s head says so. */
export function refusalsOf(arrows: readonly Arrow[]): Span[] {
  return arrows
    .filter(({ refused }) => refused)
    .map(({ arrivedMs, label = '' }) => ({
      fromMs: arrivedMs!,
      toMs: Infinity,
      look: 'none',
      tone: 'done',
      says: label,
    }));
}

/** A write, with the number that it carries. @param newest the greatest number that has come before. */
export function writeArrow(
  run: RunView,
  to: string,
  write: WriteMet,
  number: number | undefined,
  newest: number,
): Arrow {
  const label = number ? `${number} < ${newest}: refused` : 'refused';
  return {
    from: write.who,
    to,
    sentMs: sentMs(run, run.trace.records[write.seq]!),
    arrivedMs: write.atMs,
    tone: 'calls',
    number,
    ...(!write.taken && { refused: true, label, short: 'refused' }),
  };
}
