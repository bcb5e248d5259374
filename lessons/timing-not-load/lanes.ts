import { amendLane } from '../kit/amend-lane.ts';
import type { Span } from '../../core/frame/figure/figure.ts';
import type { LaneOf } from '../../core/frame/figure/run.ts';
import { callsTo } from '../../core/facts/calls.ts';
import { callers } from '../../core/lanes/callers.ts';

/** What share of the run a refused call takes in the figure: it's over too soon to be seen. */
export const refusalShare = 1 / 70;

/** A row for each caller, with a block for each refused call, and the name of what they wait for. */
const callerRows = amendLane(callers('callers', 'The callers'), ({ spans, marks }, run) => {
  const { variant } = run.trace.header;
  const named = spans.map((span): Span => {
    if (span.look !== 'thin') return span;
    if (span.tone !== 'harm') return { ...span, label: `waits for ${awaited[variant] ?? 'its turn'}` };
    return { ...span, label: ['by-the-second', 'three-tries'].includes(variant) ? 'refused' : 'refused, tries again' };
  });
  const refusals = marks.map(({ row = 0, atMs }): Span => {
    const toMs = atMs + run.endMs * refusalShare;
    return { row, fromMs: atMs, toMs, look: 'bar', tone: 'harm', says: 'is refused' };
  });
  return { spans: [...named, ...refusals] };
});

/** A row has room for only one answer. */
export const namedCallers: LaneOf = (run) => (run.trace.header.variant === 'drifting' ? undefined : callerRows(run));

/** By variant. */
const awaited: Readonly<Record<string, string>> = { semaphore: 'a permit', lock: 'the lock' };

/** The calls that reach the model in each second, served or refused. */
export const modelLoad: LaneOf = ({ trace, endMs }) => {
  const { limit, serviceMs } = trace.header.knobs;
  const counts = Array<number>(Math.ceil(endMs / 1000) + 1).fill(0);
  for (const { atMs } of callsTo(trace, 'model')) if (atMs <= endMs) counts[Math.floor(atMs / 1000)]!++;
  const stairs = counts.map((count, second) => ({ atMs: 1000 * second, count }));
  const count = Number(((limit! * 1000) / serviceMs!).toPrecision(2));
  return { id: 'calls', name: 'The model', stairs, limit: { count, label: `${count} a second` } };
};
