import { bisect } from '../../../../collections/bisect.ts';
import type { StageFlight, StageStep, StageTraffic } from '../../stage.ts';

/** A page can't carry every message of a finished run, so each step gets a tally of those that it doesn't name. */
export function withTraffic(steps: readonly StageStep[], flights: readonly StageFlight[]): StageStep[] {
  const named = new Set(steps.flatMap(({ messages }) => messages.map(({ sent }) => sent.seq)));
  const tallies = steps.map(() => new Map<string, StageTraffic>());
  for (const { from, wire, kind, isReply, abandonedMs } of flights) {
    const index = bisect(steps, ({ seq }) => seq >= from.seq);
    const [before, step] = [steps[index - 1], steps[index]];
    if (!before || !step || named.has(from.seq) || (kind === 'heartbeat' && isReply)) continue;
    const percent = Math.round((100 * (from.atMs - before.atMs)) / (step.atMs - before.atMs || 1));
    const shown = isReply && abandonedMs !== undefined ? 'late' : kind;
    const [, , count = 0, first = percent] = tallies[index]!.get(`${wire} ${shown}`) ?? [];
    tallies[index]!.set(`${wire} ${shown}`, [wire, shown, count + 1, first, percent]);
  }
  return steps.map((step, index) => {
    // A stray request or two without a label would only raise questions.
    const traffic = [...tallies[index]!.values()].filter(([, kind, count]) => kind === 'heartbeat' || count > 2);
    return traffic.length > 0 ? { ...step, traffic } : step;
  });
}
