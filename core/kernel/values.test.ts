import { describe, expect, test } from 'vitest';
import { and, assign, not, setup } from 'xstate';
import { recording } from '../machines/plan.ts';
import { stepperOf } from './compile.ts';
import { Kernel, type Batch } from './kernel.ts';
import { reference } from './xstate.ts';

const counter = setup({
  types: { context: {} as { count: number } },
  guards: {
    isOdd: ({ context }) => context.count % 2 === 1,
    isAbove: ({ context }, { least }: { least: number }) => context.count > least,
  },
  actions: { count: assign(({ context }) => ({ count: context.count + 1 })) },
}).createMachine({
  context: { count: 0 },
  meta: recording<{ count: number }>({ count: ({ count }) => count, limit: () => Infinity }),
  initial: 'counting',
  states: {
    counting: {
      on: { add: { actions: 'count' } },
      initial: 'quiet',
      states: {
        quiet: { on: { shout: { guard: 'isOdd', target: 'loud' } } },
        loud: {
          on: { check: { guard: and(['isOdd', not({ type: 'isAbove', params: { least: 9 } })]), target: '#deciding' } },
        },
      },
    },
    deciding: {
      id: 'deciding',
      always: [{ guard: { type: 'isAbove', params: { least: 2 } }, target: 'full' }, { target: 'counting' }],
    },
    full: {},
  },
});

const stepsIn = ({ records }: Batch) => records.filter((record) => record.kind === 'step');

describe.each([
  ['compiled', stepperOf],
  ['stepped by XState', reference],
])('a machine that is %s', (_, stepper) => {
  function run(events: string) {
    const kernel = new Kernel({ ana: { machine: counter, input: {} } }, stepper);
    const batches = [kernel.start(0), ...events.split(' ').map((type) => kernel.deliver(0, 'ana', { type }))];
    return [...batches, kernel.restart(0, 'ana')].flatMap(stepsIn);
  }

  test('records all its values when it starts or restarts, and otherwise those that change', () => {
    const all = { count: 0, limit: null };
    expect(run('add shout').map(({ values }) => values)).toEqual([all, { count: 1 }, undefined, all]);
  });

  test('records the guards that took it to another top-level state, and no others', () => {
    const steps = run('add shout check add add shout check');
    expect(steps.filter(({ guard }) => guard !== undefined)).toMatchObject([
      { from: 'counting.loud', to: 'full', guard: 'isOdd & not isAbove(9), isAbove(2)' },
    ]);
  });
});
