import { bisect } from '../../core/collections/bisect.ts';
import { numberOf } from '../../core/trace/fields.ts';
import type { LaneOf, RunView } from '../../core/pictures/timeline/run-view.ts';
import { callsTo } from '../../core/analysis/facts/calls.ts';
import { stepsOf } from '../../core/analysis/facts/steps.ts';
import { ground, inTurn } from '../../core/pictures/timeline/spans.ts';
import { loadSeconds } from './drawing/data.ts';

const fast = { look: 'ground', tone: 'holds', label: 'fast', says: 'fast' } as const;
const slow = { look: 'silent', tone: 'done', label: 'slow', says: 'slow' } as const;

/** When the model is told how long a call takes. */
function changesOf(run: RunView): { atMs: number; serviceMs: number }[] {
  return stepsOf(run.trace, 'the-model')
    .filter(({ event }) => event.type === 'slow')
    .flatMap(({ atMs, event }) => {
      const serviceMs = numberOf(event, 'serviceMs');
      return serviceMs === undefined ? [] : [{ atMs, serviceMs }];
    });
}

/** When the model is at its slowest, if that changes during the run. */
export const slowness: LaneOf = (run) => {
  const changes = changesOf(run);
  const slowestMs = Math.max(...changes.map(({ serviceMs }) => serviceMs));
  const states = changes.map(({ atMs, serviceMs }) => ({ atMs, ...(serviceMs === slowestMs ? slow : fast) }));
  return { id: 'the-model', name: 'The model', spans: inTurn([{ atMs: 0, ...fast }, ...states]) };
};

const [few, tooMany] = [ground('holds', 'few'), ground('harm', 'too many')];

/** The model's calls a second against its capacity, in runs with many users. @param serviceMs its normal response time. */
export function load(serviceMs: number): LaneOf {
  return (run) => {
    if (stepsOf(run.trace, 'users/client').length === 0) return undefined;
    const calls = callsTo(run.trace, 'the-model');
    const callsBy = (atMs: number) => bisect(calls, (call) => call.atMs > atMs);
    const stairs = Array.from({ length: Math.ceil(run.endMs / 1000) }, (_, second) => {
      const atMs = 1000 * second;
      const recent = callsBy(atMs) - callsBy(atMs - 1000 * loadSeconds);
      return { atMs, count: Math.round(recent / loadSeconds) };
    });
    const changes = changesOf(run);
    const capacityAt = (atMs: number) =>
      1000 / (changes.findLast((change) => change.atMs <= atMs)?.serviceMs ?? serviceMs);
    const spans = inTurn(stairs.map(({ atMs, count }) => ({ atMs, ...(count > capacityAt(atMs) ? tooMany : few) })));
    const capacities = changes.map(({ atMs }) => ({ atMs, count: capacityAt(atMs) }));
    const limit = { count: 1000 / serviceMs, label: 'its capacity', changes: capacities };
    return { id: 'load', name: 'Calls a second', spans, stairs, stairsAre: 'calls a second', limit };
  };
}
