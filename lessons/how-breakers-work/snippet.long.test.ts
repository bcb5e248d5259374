import { expect, test } from 'vitest';
import { callTurns, healths } from '../../core/simulator/cast/visible-calls.ts';
import { applyDecisions, type Decision } from '../../core/simulator/scenario/decision.ts';
import { simulateInto } from '../../core/simulator/sim/simulate.ts';
import { textOf } from '../../core/trace/fields.ts';
import type { TraceRecord, Typed } from '../../core/trace/record.ts';
import { findPython } from '../../e2e/servers/find-program.ts';
import { needs } from '../../e2e/suite/needs.ts';
import { runSnippet } from '../kit/fixtures/run-snippet.ts';
import primer from './primer.ts';

/** Each call has a thread, which waits until the run's own call has ended. */
const driver = `
from queue import Queue
from threading import Thread
result, outcomes, paused = {}, {}, Queue()
now = lambda: at_ms / 1000
def user(id):
  def call(timeout):
    assert timeout == 5
    paused.put(id)
    if outcomes[id].get() == 'failed': raise TimeoutError
    return 'succeeded'
  try: result[id] = breaker(call, TimeoutError)
  except Refused: result[id] = 'rejected'
  except TimeoutError: result[id] = 'failed'
  paused.put(id)
for at_ms, id, outcome in given:
  if outcome: outcomes[id].put(outcome)
  else:
    outcomes[id] = Queue()
    Thread(target=user, args=[id], daemon=True).start()
  paused.get(timeout=5)
`;

const outcomeOf = ({ outcome }: Typed) =>
  textOf(outcome, 'error') === 'rejected' ? 'rejected' : textOf(outcome, 'type');

test(
  'the code to copy passes, fails and refuses the same calls as the last beat’s breaker',
  needs(findPython()),
  () => {
    const turns = (['hung', 'healthy', 'down', 'half-broken', 'flaky', 'slow'] as const).map((health, i): Decision => ({
      type: 'turn',
      knob: 'service',
      value: healths.indexOf(health),
      atMs: 20_000 * i + 1,
    }));
    const scenario = applyDecisions(
      { ...primer.beats['play']!.scenario({ traffic: 4 }), endMs: 120_000 },
      turns,
      callTurns,
    );
    const records: TraceRecord[] = [];
    simulateInto(records, { seed: 1, scenario });
    const steps = records
      .filter((record) => record.kind === 'step')
      .filter(({ actor, event }) => actor === 'app/breaker' && 'call' in event);
    const ends = steps.flatMap(({ effects }) => effects.filter(({ type }) => type === 'settled'));
    const given = steps.map(({ atMs, event }) => [atMs, event['call'], outcomeOf(event)]);
    expect(new Set(ends.map(outcomeOf)).size).toBe(3);
    expect(runSnippet(new URL('story.md', import.meta.url), driver, given)).toEqual(
      Object.fromEntries(ends.map((end) => [end['call'], outcomeOf(end)])),
    );
  },
);
