import type { LaneOf, RunView } from '../frame/figure/run.ts';
import { stepsOf, type Step } from '../facts/steps.ts';
import type { Span } from '../frame/figure/figure.ts';
import { during, inTurn, type Look, blank } from '../frame/figure/spans.ts';
import type { StateMark } from '../frame/reading/words.ts';
import { markOf } from './states.ts';

/**
 * What one retry layer does for the single request of `asker`: a bar for each attempt, a tick where it begins, and harm
 * once the asker has left. Left out if the run has no such asker.
 *
 * @param address of the retry. If it handles several calls at once, each gets a row.
 */
export function tries(id: string, name: string, asker: string, address = id): LaneOf {
  return (run) => {
    const asked = stepsOf(run.trace, asker);
    if (asked.length === 0) return undefined;
    const leftMs = asked.find((step) => markOf(run, step) === 'lost')?.atMs ?? Infinity;
    const calls = attemptsOf(run, address);
    const spans = calls.flatMap((steps, row): Span[] => {
      const states = inTurn(steps.map((step) => ({ atMs: step.atMs, ...(attemptLooks[markOf(run, step)] ?? blank) })));
      const shown = states.filter(({ look }) => look !== 'none');
      return calls.length === 1 ? shown : shown.map((span) => ({ ...span, row, look: 'thin' }));
    });
    const starts = calls.flat().filter((step) => markOf(run, step) === 'calls');
    return {
      id,
      name,
      ...(calls.length > 1 && { rows: calls.length }),
      spans: during(spans, [{ fromMs: leftMs, toMs: Infinity }], { tone: 'harm' }),
      marks: starts.map(({ atMs }) => ({ atMs, look: 'tick', tone: atMs > leftMs ? 'harm' : 'calls' })),
      counts: 'tries',
    };
  };
}

const attemptLooks: Partial<Record<StateMark, Look>> = {
  calls: { look: 'bar', tone: 'calls', says: 'tries' },
  'backs-off': { look: 'thin', tone: 'calls', says: 'waits to try again' },
};

/** The state changes of a retry layer, grouped by the call that they handle. */
function attemptsOf(run: RunView, address: string): Step[][] {
  const steps = stepsOf(run.trace).filter(({ from, to }) => from !== to);
  const its = steps.filter(({ actor }) => actor === address || actor.startsWith(`${address}-`));
  const tried = [...new Set(its.map(({ actor }) => actor))].map((actor) => its.filter((step) => step.actor === actor));
  return tried.filter((steps) => steps.some((step) => markOf(run, step) === 'calls'));
}
