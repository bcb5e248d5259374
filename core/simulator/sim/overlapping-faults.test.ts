import { setup } from 'xstate';
import { expect, test } from 'vitest';
import { replay } from '../../kernel/replay.ts';
import { header } from '../../machines/fixtures/sessions.ts';
import type { Fault } from '../scenario/faults.ts';
import type { Trace } from '../../trace/record.ts';
import { simulate } from './simulate.ts';

const ticking = setup({ delays: { second: 1000 } }).createMachine({
  id: 'ticking',
  initial: 'on',
  states: { on: { after: { second: { target: 'on', reenter: true } } } },
});
const actors = { 'ana/clock': { machine: ticking, input: {} } };

function run(...faults: Fault[]): Trace {
  const network = { latencyMs: [1, 1], loss: 0 } as const;
  return simulate({ header: header('sim', 7), scenario: { actors, script: [], faults, network, endMs: 10_000 } });
}

const ticks = ({ records }: Trace) =>
  records.filter(({ kind, atMs }) => kind === 'step' && atMs > 0).map(({ atMs }) => atMs);

const pause = (fromMs: number, toMs: number): Fault => ({ type: 'pause', process: 'ana', fromMs, toMs });

test.each([
  ['within another', pause(2500, 7500), pause(3500, 4500)],
  ['that begins before another ends', pause(2500, 5500), pause(4500, 7500)],
  ['as long as another', pause(2500, 7500), pause(2500, 7500)],
])('a process is frozen until its last pause ends: one %s', (_, fault, other) => {
  const trace = run(fault, other);
  expect(ticks(trace)).toEqual([1000, 2000, 7500, 8500, 9500]);
  expect(replay(trace, actors)).toEqual(trace);
});
