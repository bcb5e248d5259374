/** A client is killed and started again: a new process with the same machines, and nothing left of the old one. */
import { expect, test } from 'vitest';
import { emit, setup } from 'xstate';
import { replay } from '../../kernel/replay.ts';
import { header } from '../../machines/fixtures/sessions.ts';
import type { Fault } from '../scenario/faults.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { Typed } from '../../trace/record.ts';
import { simulate } from './simulate.ts';

/** Once it is told to start, it works for two seconds; meanwhile it ticks. */
const worker = setup({
  types: { emitted: {} as Typed },
  delays: { second: 1000 },
  actions: { work: emit({ type: 'work', id: 'job', forMs: 2000 }) },
}).createMachine({
  id: 'worker',
  initial: 'idle',
  states: {
    idle: { on: { start: 'busy' } },
    busy: {
      entry: 'work',
      initial: 'on',
      states: { on: { after: { second: { target: 'on', reenter: true } } } },
      on: { worked: 'done' },
    },
    done: {},
  },
});

function run(...faults: Fault[]): [number, string][] {
  const scenario: Scenario = {
    actors: { 'ana/worker': { machine: worker, input: {} } },
    script: [{ atMs: 200, to: 'ana/worker', event: { type: 'start' } }],
    faults,
    network: { latencyMs: [1, 1], loss: 0 },
    endMs: 9000,
  };
  const trace = simulate({ header: header('sim'), scenario });
  expect(replay(trace, scenario.actors)).toEqual(trace);
  return trace.records.flatMap((record): [number, string][] =>
    record.kind === 'step' ? [[record.atMs, record.event.type.split('.')[0]!]] : [],
  );
}

test('it starts again: it hears nothing that the old process had asked for, and no timer of that one fires', () => {
  expect(run({ type: 'kill', process: 'ana', fromMs: 1500, toMs: 2000 })).toEqual([
    [0, 'start-of-run'],
    [200, 'start'],
    [1200, 'xstate'],
    [2000, 'restart-of-process'],
    [2000, 'start'],
    [3000, 'xstate'],
    [4000, 'worked'],
  ]);
});

test('a pause that its old process did not live to see does not hold it', () => {
  const paused: Fault = { type: 'pause', process: 'ana', fromMs: 1000, toMs: 2500 };
  const steps = run(paused, { type: 'kill', process: 'ana', fromMs: 1500, toMs: 2000 });
  expect(steps.slice(2)).toEqual([
    [2000, 'restart-of-process'],
    [2000, 'start'],
    [3000, 'xstate'],
    [4000, 'worked'],
  ]);
});
