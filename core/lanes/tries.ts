import { type LaneOf, stepsOf, type RunView, type Step } from '../frame/figure/run.ts';
import type { Span } from '../frame/figure/figure.ts';
import { during, inTurn, type Look, blank } from '../frame/figure/spans.ts';
import type { StateMark } from '../frame/reading/words.ts';
import { markOf } from './states.ts';

/**
 * What one layer of retries does for the one question that `asker` has: a bar for each try, a tick where it begins, and harm
 * from when the asker has left. Runs without this asker have no such lane.
 *
 * @param address of the retry. Where it is at several calls at once, each has a row.
 */
export function tries(id: string, name: string, asker: string, address = id): LaneOf {
  return (run) => {
    const asked = stepsOf(run, asker);
    if (asked.length === 0) return undefined;
    const leftMs = asked.find((step) => markOf(run, step) === 'lost')?.atMs ?? Infinity;
    const calls = callsOf(run, address);
    const spans = calls.flatMap((steps, row): Span[] => {
      const states = inTurn(steps.map((step) => ({ atMs: step.atMs, ...(looks[markOf(run, step)] ?? blank) })));
      const shown = states.filter(({ look }) => look !== 'none');
      return calls.length === 1 ? shown : shown.map((span) => ({ ...span, row, look: 'thin' }));
    });
    const begun = calls.flat().filter((step) => markOf(run, step) === 'calls');
    return {
      id,
      name,
      ...(calls.length > 1 && { rows: calls.length }),
      spans: during(spans, [{ fromMs: leftMs, toMs: Infinity }], { tone: 'harm' }),
      marks: begun.map(({ atMs }) => ({ atMs, look: 'tick', tone: atMs > leftMs ? 'harm' : 'calls' })),
      counts: 'tries',
    };
  };
}

const looks: Partial<Record<StateMark, Look>> = {
  calls: { look: 'bar', tone: 'calls', says: 'tries' },
  'backs-off': { look: 'thin', tone: 'calls', says: 'waits to try again' },
};

/** The changes of a retry; of one that has several calls at once, those of each. */
function callsOf(run: RunView, address: string): Step[][] {
  const steps = stepsOf(run).filter(({ from, to }) => from !== to);
  const its = steps.filter(({ actor }) => actor === address || actor.startsWith(`${address}-`));
  const tried = [...new Set(its.map(({ actor }) => actor))].map((actor) => its.filter((step) => step.actor === actor));
  return tried.filter((steps) => steps.some((step) => markOf(run, step) === 'calls'));
}
