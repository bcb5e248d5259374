/** Compares a lesson's run on a real ZooKeeper with its simulation, by what the clients saw: such a run has no observer. */
import { compareRuns, type Comparison, type KeyEvent } from '../../core/analysis/check/comparison.ts';
import { grantsOf, termsIn } from '../../core/analysis/facts/holdings.ts';
import { isComplete, stepsWith } from '../../core/analysis/facts/steps.ts';
import type { Scenario } from '../../core/simulator/scenario/scenario.ts';
import { capitalize } from '../../core/text/sentence.ts';
import type { Trace, TraceHeader } from '../../core/trace/record.ts';
import type { Model, Variant } from './model.ts';
import { who } from './outcome/note.ts';
import { whatHappened } from './outcome/outcome.ts';
import { type Choices, headerOf, scenarioOf, verdicts } from './run.ts';

/** The simulated ensemble has as many servers as the real one, since the clients and the faults count on that. */
export function simulationFor(
  { servers = 1 }: Pick<TraceHeader, 'servers'>,
  lesson: Model,
  choices: Choices,
): { header: TraceHeader; scenario: Scenario } {
  const header = headerOf(lesson, choices, { world: 'sim', servers });
  const { ensemble, ...rest } = scenarioOf(lesson, choices, header);
  const size = Math.max(servers, ensemble?.servers ?? 1) as 1 | 3 | 5;
  const scenario = { ...rest, ...(ensemble && { ensemble: { ...ensemble, servers: size } }) };
  return { header, scenario };
}

export function compareLessonRuns(lesson: Model, variant: Variant, simulated: Trace, real: Trace): Comparison {
  const expected = verdicts(variant, simulated);
  const claims = verdicts(variant, real).map(({ id, statement, verdict }, at) => ({
    id,
    text: statement,
    simulated: expected[at]!.verdict,
    real: verdict,
  }));
  // Facts sum up a whole run, so those of a part can't be compared with them.
  const sideOf = (trace: Trace) => ({
    trace,
    events: [...clientEvents(trace), ...(isComplete(real) ? timedFacts(lesson, trace) : [])],
  });
  return compareRuns(claims, sideOf(simulated), sideOf(real));
}

function clientEvents(trace: Trace): KeyEvent[] {
  const terms = termsIn(trace).map((term) => ({ text: `${who(term.who)} leads`, atMs: term.atMs }));
  const grants = grantsOf(trace).map(({ step }) => ({ text: `${who(step.actor)} gets the lock`, atMs: step.atMs }));
  const expiries = stepsWith(trace, 'expired', 'session').map(({ actor, atMs }) => ({
    text: `${who(actor)} learns that the session has expired`,
    atMs,
  }));
  return [...(terms.length > 0 ? terms : grants), ...expiries].map(({ text, atMs }) => ({
    text: capitalize(text),
    atMs,
  }));
}

/** A fact reads `Late write: yes, at 22 s`. That of an expiry has the server's time in one run, and the client's in the other. */
function timedFacts(lesson: Model, trace: Trace): KeyEvent[] {
  return whatHappened(lesson, trace).facts.flatMap(({ id, says, atMs }) =>
    atMs === undefined || id === 'expired' ? [] : { text: /^[^:]*(?:: no\b)?/.exec(says)![0], atMs },
  );
}
