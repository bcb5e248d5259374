/** Sentences about whoever holds or leads, without a name. */
import { expect, test } from 'vitest';
import { parse, run } from './index.ts';

const election = 'a, b and c stand for leader, write the schedule every 2 s\nsession timeout 6 s';
const lock = 'ana, bo and cy take /lock, work 4.5 s, write the report';
const holds = (...lines: string[]) => run(lines.join('\n')).judged!.map((judgement) => judgement.holds);

test.each([
  [election, '5 s: partition a for 15 s', 'leader', false],
  [election, '5 s: kill a', 'leader', true],
  [lock, '2 s: pause ana for 20 s', 'holder', false],
  [lock, '2 s: pause ana for 1 s', 'holder', true],
  [`${lock}\non Redis`, '2 s: pause ana for 12 s', 'holder', false],
])('%s, %s: at most 1 %s is %s', (text, fault, role, isTrue) => {
  expect(holds(text, fault, `expect at most 1 ${role}`)).toEqual([isTrue]);
});

test.each(['expect only 1 leader', 'expect at most 1 leader at a time', 'expect at most 1 lieder please'])(
  'what is offered for “%s” still fails a split brain',
  (line) => {
    const text = `${election}\n5 s: partition a for 15 s`;
    const [diagnostic] = parse(`${text}\n${line}`).diagnostics;
    const offered = diagnostic!.suggestion ?? /“(expect [^”]*)”$/.exec(diagnostic!.message)![1]!;
    expect(holds(text, offered)).toEqual([false]);
  },
);

test.each([
  ['1 s after somebody holds /lock: expire them', 'ana'],
  ['1 s after somebody holds /lock: expire the next in line', 'bo'],
  ['when somebody writes /report under /lock: expire them', 'ana'],
])('“%s” strikes %s', (fault, who) => {
  expect(run(`${lock}\n${fault}`).injected!.map((timed) => timed.fault.targets)).toEqual([[who]]);
});

test.each([election, `${lock}\nclient curator`])('the next in line is found in %s', (text) => {
  const event = text === election ? 'leads' : 'holds the lock';
  const [timed] = run(`${text}\n3 s after somebody ${event}: kill the next in line`).injected!;
  expect(timed!.fault.targets).toEqual([text === election ? 'b' : 'bo']);
});

test('a fault against “the leader” gets a sentence that works', () => {
  const [diagnostic] = parse(`${election}\n5 s: partition the leader for 15 s`).diagnostics;
  const offered = /“(.*)”/.exec(diagnostic!.message)![1]!;
  expect(holds(election, offered, 'expect a false leader')).toEqual([true]);
});
