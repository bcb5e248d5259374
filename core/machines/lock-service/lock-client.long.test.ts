import { describe, expect, test } from 'vitest';
import { drive, type Driven } from '../fixtures/drive.ts';
import { lockClientMachine } from './lock-client.ts';
import { presets, type PresetId } from './presets.ts';

const id = 500_000_000;
/** A wait that is over, or an event. */
type Input = string | { type: string; [field: string]: unknown };

const ours = (type: string, more = {}): Input => ({ type, id, sentMs: 0, ...more });
const foreign = (type: string): Input => ours(type, { id: 7 });
const [acquire, release, terminate] = [{ type: 'acquire' }, { type: 'release' }, { type: 'terminate' }];
const drawn = (draw: number): Input => ({ type: 'drawn', draw });

const asking = [acquire, drawn(0.5)];
const sleeping = [...asking, ours('busy', { version: 1 }), drawn(0.5)];
const held = [...asking, ours('granted')];
const renewing = [...held, 'renewal'];
const resigning = [...renewing, 'tries'];
const releasing = [...held, release];
const withdrawing = [...sleeping, release];

function after(preset: PresetId, inputs: Input[], more = {}): Driven {
  const input = { name: 'ana', service: 'service', rules: presets[preset], listens: true, ...more };
  return inputs.reduce(
    (client: Driven, input) =>
      typeof input === 'string' ? client.wait(input, { nowMs: 0 }) : client.hear({ nowMs: 0, ...input }),
    drive(lockClientMachine, input),
  );
}

const told = (client: Driven) =>
  client.effects().map((effect) => {
    const { type, message, how, token } = effect as {
      type: string;
      message?: { type: string };
      how?: string;
      token?: number;
    };
    return message ? `>${message.type}` : [type, how ?? token ?? ''].join(' ').trim();
  });

const trying = 'held.kept.renewing.trying';
const refused = 'held.kept.renewing.refused';

// prettier-ignore
test.each<[PresetId, string, Input[], Input, string, string[]]>([
  ['redis-py', 'idle', [], acquire, 'waiting.new', ['draw']],
  ['redis-py', 'waiting.new', [acquire], drawn(0.5), 'waiting.asking', ['>acquire']],
  ['redis-py', 'waiting.asking', asking, 'retry', 'waiting.asking', ['>acquire']],
  ['redis-py', 'waiting.asking', asking, ours('busy'), 'waiting.refused', ['draw']],
  ['redis-py', 'waiting.asking', asking, foreign('busy'), 'waiting.asking', []],
  ['redis-py', 'waiting.asking', asking, foreign('granted'), 'waiting.asking', []],
  ['redis-py', 'waiting.asking', asking, ours('granted'), 'held.kept.fresh', ['held']],
  ['etcd', 'waiting.sleeping', sleeping, ours('granted', { token: 4 }), 'held.kept.fresh', ['held 4']],
  ['redis-py', 'waiting.sleeping', sleeping, 'nextLook', 'waiting.asking', ['>acquire']],
  ['redis-py', 'waiting.sleeping', sleeping, ours('vacant'), 'waiting.woken', []],
  ['redis-py', 'waiting.sleeping', sleeping, foreign('vacant'), 'waiting.sleeping', []],
  ['redis-py', 'waiting.woken', [...sleeping, ours('vacant')], 'restOfPoll', 'waiting.asking', ['>acquire']],
  ['redis-py', 'waiting.sleeping', sleeping, release, 'withdrawing', ['released', '>release']],
  ['redis-py', 'waiting.sleeping', sleeping, terminate, 'waiting.sleeping', []],
  ['etcd', 'waiting.sleeping', sleeping, terminate, 'withdrawing', ['>release']],
  ['etcd', 'withdrawing', withdrawing, 'retry', 'withdrawing', ['>release']],
  ['etcd', 'withdrawing', withdrawing, ours('granted'), 'withdrawing', []],
  ['etcd', 'withdrawing', withdrawing, ours('notOwned'), 'released', []],
  ['etcd', 'withdrawing', withdrawing, ours('released'), 'released', []],
  ['etcd', 'withdrawing', withdrawing, acquire, 'waiting.new', ['draw']],
  ['etcd', 'held.kept.fresh', held, ours('granted'), 'held.kept.fresh', []],
  ['etcd', 'held.kept.fresh', held, 'renewal', trying, ['>renew']],
  ['etcd', 'held.kept.fresh', held, 'restOfLease', 'lost', ['lost deadline']],
  ['etcd', 'held.kept.fresh', held, terminate, 'releasing', ['>release']],
  ['client-go', 'held.kept.fresh', held, terminate, 'held.kept.fresh', []],
  ['client-go-release', 'held.kept.fresh', held, terminate, 'releasing', ['>release']],
  ['etcd', trying, renewing, 'retry', trying, ['>renew']],
  ['etcd', trying, renewing, ours('renewed'), 'held.kept.fresh', []],
  ['etcd', trying, renewing, foreign('renewed'), trying, []],
  ['etcd', trying, renewing, foreign('lapsed'), trying, []],
  ['etcd', trying, renewing, ours('lapsed'), refused, []],
  ['etcd', refused, [...renewing, ours('lapsed')], 'insists', 'lost', ['lost refusal']],
  ['client-go', trying, renewing, ours('lapsed'), trying, []],
  ['client-go', trying, renewing, 'tries', 'lost', ['lost deadline']],
  ['client-go-release', trying, renewing, 'tries', 'held.resigning.trying', ['>release']],
  ['client-go-release', 'held.resigning.trying', resigning, 'retry', 'held.resigning.trying', ['>release']],
  ['client-go-release', 'held.resigning.trying', resigning, ours('renewed'), 'held.resigning.trying', []],
  ['client-go-release', 'held.resigning.trying', resigning, foreign('released'), 'held.resigning.trying', []],
  ['client-go-release', 'held.resigning.trying', resigning, ours('released'), 'lost', ['lost deadline']],
  ['client-go-release', 'held.resigning.trying', resigning, ours('notOwned'), 'lost', ['lost deadline']],
  ['client-go-release', 'held.resigning.trying', resigning, 'resigns', 'lost', ['lost deadline']],
  ['redisson', trying, renewing, ours('lapsed'), 'held.unheard', []],
  ['client-go', 'lost', [...renewing, 'tries'], release, 'released', ['released']],
  ['redis-py', 'held.kept.fresh', held, release, 'releasing', ['>release']],
  ['redis-py', 'releasing', releasing, 'retry', 'releasing', ['>release']],
  ['redis-py', 'releasing', releasing, ours('released'), 'released', ['released']],
  ['redis-py', 'releasing', releasing, ours('notOwned'), 'released', ['lost release', 'released']],
  ['etcd', 'releasing', releasing, ours('lapsed'), 'releasing', []],
  ['redlock-using', 'releasing', releasing, ours('notOwned'), 'insisting', []],
  ['redlock-using', 'insisting', [...releasing, ours('notOwned')], 'insists', 'released', ['lost release', 'released']],
  ['redis-py', 'released', [...releasing, ours('released')], acquire, 'waiting.new', ['draw']],
])('%s, %s, row %#', (preset, from, before, input, to, effects) => {
  expect(after(preset, before).state()).toBe(from);
  const client = after(preset, [...before, input]);
  expect([client.state(), told(client)]).toEqual([to, effects]);
});

test('it gives up waiting at its deadline, and leaves the line', () => {
  const client = after('etcd', [...sleeping, 'acquireDeadline'], { acquireWithinMs: 3000 });
  expect([client.state(), told(client)]).toEqual(['withdrawing', ['failed', '>release']]);
});

test.each<[PresetId, Input[]]>([
  ['etcd', [...held, 'restOfLease']],
  ['etcd', [...renewing, ours('lapsed'), 'insists']],
  ['client-go', [...renewing, 'tries']],
  ['client-go-release', [...resigning, 'resigns']],
])('a program that doesn’t listen believes on when %s gives up, and nothing is renewed', (preset, inputs) => {
  const client = after(preset, inputs, { listens: false });
  expect([client.state(), client.waiting()]).toEqual(['held.unheard', []]);
});

test.each<PresetId>(['redis-py', 'redlock', 'pg-advisory', 'pg-lease'])('%s does nothing while it holds', (preset) => {
  expect(after(preset, held).waiting()).toEqual([]);
});

test('redlock counts from its request, and etcd from the answer', () => {
  const late = [...asking, ours('granted', { nowMs: 1000 })];
  expect(after('redlock-using', late).waits()).toEqual({ renewal: 8400 });
  expect(after('etcd', late).waits()).toEqual({ renewal: 3333, restOfLease: 10_000 });
});

describe('a waiter of client-go', () => {
  const sees = (version: number, nowMs: number) => [ours('busy', { version, nowMs }), drawn(0)];
  const overAt = (nowMs: number, inputs: Input[]) => {
    const [asked] = after('client-go', [...asking, ...inputs])
      .wait('nextLook', { nowMs })
      .effects();
    // oxlint-disable-next-line no-unsafe-optional-chaining -- without a request, the test should fail
    return (asked?.['message'] as { over?: number }).over;
  };

  test.each([
    [0, 2000],
    [0.5, 3200],
    [1, 4400],
  ])('sleeps for RetryPeriod and up to 1.2 times as much again: a draw of %d is %d ms', (draw, nextLook) => {
    expect(after('client-go', [...asking, ours('busy'), drawn(draw)]).waits()).toEqual({ nextLook });
  });

  test('takes over when it has seen one version for LeaseDuration', () => {
    const same = [...sees(1, 1000), 'nextLook', ...sees(1, 9000)];
    expect([overAt(15_999, same), overAt(16_000, same)]).toEqual([undefined, 1]);
  });

  test('counts anew from every change that it sees', () => {
    const changed = [...sees(1, 1000), 'nextLook', ...sees(2, 9000)];
    expect([overAt(23_999, changed), overAt(24_000, changed)]).toEqual([undefined, 2]);
  });
});
