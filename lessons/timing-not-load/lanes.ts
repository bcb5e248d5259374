import { throttledCalls } from './checks.ts';
import { amendLane } from '../kit/amend-lane.ts';
import type { Span } from '../../core/frame/figure/figure.ts';
import type { LaneOf } from '../../core/frame/figure/run.ts';
import { callsTo } from '../../core/facts/calls.ts';
import { type LookChange, ground, inTurn } from '../../core/frame/figure/spans.ts';
import { callers } from '../../core/lanes/callers.ts';

/** What share of the run a refused call takes in the figure: it's over too soon to be seen. */
export const refusalShare = 1 / 70;

/** A row for each caller, with a block for each refused call, and the name of what they wait for. */
export const namedCallers = amendLane(callers('callers', 'The callers'), ({ spans, marks }, run) => {
  const { variant } = run.trace.header;
  const named = spans.map((span): Span => {
    if (span.look !== 'thin') return span;
    if (span.tone !== 'harm') return { ...span, label: `waits for ${awaited[variant] ?? 'its turn'}` };
    return { ...span, label: variant === 'by-the-second' ? 'refused' : 'refused, tries again' };
  });
  const refusals = marks.map(({ row = 0, atMs }): Span => {
    const toMs = atMs + run.endMs * refusalShare;
    return { row, fromMs: atMs, toMs, look: 'bar', tone: 'harm', says: 'is refused' };
  });
  return { spans: [...named, ...refusals] };
});

/** By variant. */
const awaited: Readonly<Record<string, string>> = { semaphore: 'a permit', lock: 'the lock' };

/** Whether the model has had to refuse calls lately, and above that how many it has had, served or refused. */
export const modelLoad: LaneOf = (run) => {
  const { limit, retryMs, quotaPerMinute } = run.trace.header.knobs;
  const refused = throttledCalls(run.trace);
  const keepsUp = { ...ground('holds', `up to ${limit} at a time`), label: `serves up to ${limit} at a time` };
  const refuses = { ...ground('harm', 'refuses calls', 'full'), label: `serves ${limit}, refuses the rest` };
  const changes = refused.flatMap(({ atMs }, at): LookChange[] => {
    const calmMs = atMs + 2 * retryMs!;
    const isLast = (refused[at + 1]?.atMs ?? Infinity) > calmMs;
    return [{ atMs, ...refuses }, ...(isLast ? [{ atMs: calmMs, ...keepsUp }] : [])];
  });
  const stairs = callsTo(run.trace, 'model').map(({ atMs }, at) => ({ atMs, count: at + 1 }));
  const spans = inTurn([{ atMs: 0, ...keepsUp }, ...changes]);
  // The quota also gives the stairs of all runs the same scale.
  const quota = { count: quotaPerMinute!, label: `quota: ${quotaPerMinute} a minute` };
  return { id: 'calls', name: 'The model', spans, stairs, counts: 'total calls', limit: quota };
};
