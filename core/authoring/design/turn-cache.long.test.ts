import { expect, test } from 'vitest';
import { bundleGuest } from '../../../build-core.js';
import type { Disturbance } from '../../machines/program/design-protocol.ts';
import { openDesignSandbox } from '../../node/sandbox.ts';
import { designOf } from './fixtures/design-of.ts';
import { loadDesign } from './load-design.ts';

const startAt = (start: number, atMs: number): Disturbance => ({ kind: 'start', start, atMs });

/** @returns how many turns the sandbox takes for the disturbed run, after the run as written. */
async function turnsFor(source: string, disturbance: Disturbance): Promise<number> {
  const sandbox = await openDesignSandbox(await bundleGuest(`${import.meta.dirname}/../../..`, 'design'));
  const [written] = loadDesign(sandbox, source).cases;
  let turns = 0;
  sandbox.aroundTurn = (turn) => (turns++, turn());
  written.run([disturbance]);
  return turns;
}

test('a cleared timer that fires at another step needs no sandbox', async () => {
  const source = `const a = participant('A'); const b = participant('B', { go: () => 'ok' });
    at(0, a, async () => { await timeout(50, () => b.go()); await b.go(); await sleep(99); });`;
  expect(await turnsFor(source, { kind: 'delay', who: 'a', other: 'b', nth: 2, forMs: 70 })).toBe(0);
});

test('a new order of updates costs one turn for each state that is new', async () => {
  const source = `const a = participant('A', { n: 0 }); const b = participant('B', { n: 0 });
    const count = async (me) => { me.n++; await sleep(10); me.n++; };
    at(0, a, count); at(5, b, count); claim.always('', () => a.n + b.n < 9);`;
  // As written: 00 10 11 21 22. Now: 00 10 20 21 22.
  expect(await turnsFor(source, startAt(1, 15))).toBe(1);
});

test('a run is judged the same, whatever ran before', async () => {
  const source = `const row = { n: 0 };
    const a = participant('A', { gone: 1, byId: { row }, all: [row], list: [2, 1], memory: { n: 0 } });
    const b = participant('B');
    at(0, a, async (me) => { delete me.gone; me.memory.n++; await sleep(10); me.gone = 2; me.byId.row.n++; me.extra = 1; });
    at(20, b, (me) => { me.n = 1; });
    claim.always('', () => !b.n || (Object.keys(a).join() + a.list[0] + a.list.sort() + a.all[0].n + a.memory.n) === '');`;
  const variations: Disturbance[][] = [
    [startAt(1, 5)],
    [startAt(0, 30)],
    [{ kind: 'kill', who: 'a', atMs: 5, forMs: 1 }],
    [{ kind: 'kill', who: 'a', atMs: 15, forMs: 1 }],
  ];
  const [shared] = (await designOf(source)).cases;
  const reads = variations.map((each) => shared.run(each).claims[0]!.read);
  expect(reads.map((read) => read.replace(/[AB]’s /g, ''))).toEqual([
    'n = 1; list = [1, 2]; all = [{n: 0}]; memory = {n: 1}',
    'n = 1; list = [1, 2]; all = [{n: 0}]; memory = {n: 0}',
    'n = 1; list = [1, 2]; all = [{n: 0}]; memory = {n: 0}',
    'n = 1; list = [1, 2]; all = [{n: 1}]; memory = {n: 0}',
  ]);
});
