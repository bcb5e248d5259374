import type { Span } from '../../core/frame/figure/figure.ts';
import type { LaneOf } from '../../core/frame/figure/run.ts';
import { callsTo } from '../../core/facts/calls.ts';
import { type LookChange, ground, inTurn } from '../../core/frame/figure/spans.ts';
import { callers } from '../../core/lanes/callers.ts';

/** What share of the run a refused call takes in the figure: it's over too soon to be seen. */
const refusalShare = 1 / 70;

/** A row for each caller, with a block for each refused call, and the name of what they wait for. */
export function namedCallers(id: string, name: string): LaneOf {
  return (run) => {
    const lane = callers(id, name)(run)!;
    const { variant } = run.trace.header;
    const named = (lane.spans ?? []).map((span): Span => {
      if (span.look !== 'thin') return span;
      if (span.tone !== 'harm') return { ...span, label: `waits for ${awaited[variant] ?? 'its turn'}` };
      return { ...span, label: variant === 'by-the-second' ? 'refused' : 'refused, tries again' };
    });
    const refusals = (lane.marks ?? []).map(({ row = 0, atMs }): Span => {
      const toMs = atMs + run.endMs * refusalShare;
      return { row, fromMs: atMs, toMs, look: 'bar', tone: 'harm', says: 'is refused' };
    });
    return { ...lane, spans: [...named, ...refusals] };
  };
}

/** By variant. */
const awaited: Readonly<Record<string, string>> = { semaphore: 'a permit', lock: 'the lock' };

/** Whether the model has had to refuse calls lately, and above that how many it has had, served or refused. */
export function modelLoad(id: string, name: string): LaneOf {
  return (run) => {
    const { limit, retryMs } = run.trace.header.knobs;
    const calls = callsTo(run.trace, 'model');
    const refused = calls.filter(({ effects }) => !effects.some(({ type }) => type === 'work' || type === 'draw'));
    const keepsUp = { ...ground('holds', `${limit} at a time`), label: `serves ${limit} at a time` };
    const refuses = { ...ground('harm', 'refuses calls', 'refuses'), label: `serves ${limit}, refuses the rest` };
    const changes = refused.flatMap(({ atMs }, at): LookChange[] => {
      const calmMs = atMs + 2 * retryMs!;
      const isLast = (refused[at + 1]?.atMs ?? Infinity) > calmMs;
      return [{ atMs, ...refuses }, ...(isLast ? [{ atMs: calmMs, ...keepsUp }] : [])];
    });
    const stairs = calls.map(({ atMs }, at) => ({ atMs, count: at + 1 }));
    return { id, name, spans: inTurn([{ atMs: 0, ...keepsUp }, ...changes]), stairs, counts: 'total calls' };
  };
}
