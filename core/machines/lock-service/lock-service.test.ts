import { expect, test } from 'vitest';
import { drive, type Driven } from '../fixtures/drive.ts';
import { lockServiceMachine } from './lock-service.ts';
import { presets, type PresetId } from './presets.ts';
import { withTerm } from './rules.ts';

const ids = { ana: 1, bo: 2, cleo: 3 };
/** An event, or the instant at which the timer of the term fires. */
type Input = object | number;

const request =
  (type: string) =>
  (holder: keyof typeof ids, nowMs = 0, more = {}): Input => ({
    type,
    id: ids[holder],
    holder,
    from: holder,
    sentMs: nowMs,
    nowMs,
    ...more,
  });
const [acquire, renew, release] = [request('acquire'), request('renew'), request('release')];
const fault = (type: string, process: string, nowMs: number, more = {}): Input => ({
  type: 'fault',
  begins: true,
  fault: { type, process, fromMs: nowMs, ...more },
  nowMs,
});

const taken = [acquire('ana')];
const queued = [...taken, acquire('bo', 1000)];

function after(preset: PresetId, inputs: Input[]): Driven {
  return inputs.reduce(
    (service: Driven, input) =>
      typeof input === 'number' ? service.wait('restOfTerm', { nowMs: input }) : service.hear(input),
    drive(lockServiceMachine, { name: 'service', rules: presets[preset] }),
  );
}

const told = (service: Driven) =>
  service
    .effects()
    .map((effect) => {
      const { type, to, holder, why, token } = { ...effect, ...(effect['message'] as object) } as Record<
        string,
        string
      >;
      return [to ? `${to}:` : holder, why ?? type, token].filter(Boolean).join(' ');
    })
    .join(', ');

// prettier-ignore
test.each<[PresetId, string, Input[], Input, string, string]>([
  ['redis-py', 'free', [], acquire('ana'), 'taken', 'ana leased, ana: granted'],
  ['etcd', 'free', [], acquire('ana'), 'taken', 'ana leased 1, ana: granted 1'],
  ['etcd', 'free', [], renew('ana'), 'free', 'ana: lapsed'],
  ['etcd', 'free', [], release('ana'), 'free', 'ana: notOwned'],
  ['etcd', 'taken', taken, acquire('ana', 500), 'taken', 'ana: granted 1'],
  ['etcd', 'taken', taken, acquire('bo'), 'taken', 'bo: busy'],
  ['etcd', 'taken', taken, renew('ana', 3000), 'taken', 'ana: renewed'],
  ['etcd', 'taken', taken, renew('bo'), 'taken', 'bo: lapsed'],
  ['etcd', 'taken', taken, release('bo'), 'taken', 'bo: notOwned'],
  ['etcd', 'taken', taken, release('ana'), 'free', 'ana: released, ana released'],
  ['etcd', 'taken', taken, 10_000, 'free', 'ana expired'],
  // The term is over, and the tick hasn't come.
  ['etcd', 'taken', [acquire('ana', 100)], renew('ana', 10_200), 'taken', 'ana: lapsed'],
  // A request before the overdue timer, as after a freeze.
  ['redis-py', 'taken', taken, acquire('bo', 12_000), 'taken', 'ana expired, bo leased, bo: granted'],
  ['redis-py', 'taken', queued, 10_000, 'free', 'ana expired, bo: vacant'],
  ['etcd', 'taken', queued, 10_000, 'taken', 'ana expired, bo leased 2, bo: vacant'],
  // Bo's own lease has run out in line.
  ['etcd', 'taken', [...queued, renew('ana', 9000)], release('ana', 12_000), 'free', 'ana: released, ana released'],
  ['etcd', 'taken', [...queued, release('bo', 2000)], 10_000, 'free', 'ana expired'],
  // Repeated and late requests.
  ['etcd', 'free', [...taken, release('ana')], release('ana'), 'free', 'ana: released'],
  ['etcd', 'free', [...taken, release('ana'), acquire('bo'), release('bo')], release('ana'), 'free', 'ana: released'],
  ['etcd', 'free', [...taken, release('ana')], acquire('ana'), 'free', ''],
  ['etcd', 'free', [release('ana')], acquire('ana'), 'free', ''],
  ['client-go', 'taken', taken, acquire('bo', 99_000), 'taken', 'bo: busy'],
  ['client-go', 'taken', taken, acquire('bo', 0, { over: 1 }), 'taken', 'ana takenOver, bo leased 2, bo: granted 2'],
  ['client-go', 'taken', [...taken, renew('ana')], acquire('bo', 0, { over: 1 }), 'taken', 'bo: busy'],
  ['client-go', 'taken', [...taken, acquire('ana')], acquire('bo', 0, { over: 1 }), 'taken', 'bo: busy'],
  ['redis-py', 'taken', queued, fault('kill', 'ana', 2000), 'taken', ''],
  ['pg-advisory', 'taken', queued, fault('kill', 'ana', 2000), 'taken', 'ana closed, bo leased, bo: vacant'],
  ['pg-advisory', 'taken', queued, fault('pause', 'ana', 2000), 'taken', ''],
  ['pg-advisory', 'taken', queued, fault('disconnect', 'bo', 2000), 'taken', 'bo: vacant'],
  ['pg-advisory', 'taken', queued, fault('disconnect', 'service', 2000), 'free', 'bo: vacant, ana closed'],
  ['pg-advisory', 'free', [fault('kill', 'ana', 5)], acquire('ana', 6, { sentMs: 4 }), 'free', ''],
  ['pg-advisory', 'free', [fault('kill', 'ana', 5)], acquire('ana', 6), 'taken', 'ana leased, ana: granted'],
])('%s, %s, row %#', (preset, from, before, input, to, effects) => {
  expect(after(preset, before).state()).toBe(`serving.${from}`);
  const service = after(preset, [...before, input]);
  expect([service.state(), told(service)]).toEqual([`serving.${to}`, effects]);
});

// prettier-ignore
test.each<[PresetId, string, Input[], number | undefined]>([
  ['redis-py', 'a repeated request renews nothing', [...taken, acquire('ana', 4000)], 6000],
  ['redis-py-default', 'there is no term', taken, undefined],
  ['client-go', 'the server doesn’t count', taken, undefined],
  ['etcd', 'a renewal lasts for a term, and until the next tick', [...taken, renew('ana', 3100)], 10_400],
  ['pg-idle-timeout', 'the term begins with the lock, not the wait', [...queued, release('ana', 5000)], 10_000],
])('%s: %s', (preset, _, inputs, leftMs) => {
  expect(after(preset, inputs).waits()['restOfTerm']).toBe(leftMs);
});

test('with another term, client-go’s periods keep their proportions, and redis-py polls as before', () => {
  const periods = { termMs: 7500, renewMs: 1000, retryMs: 1000, triesMs: 5000, pollMs: [1000, 2200] };
  expect(withTerm(presets['client-go'], 7500)).toMatchObject(periods);
  expect(withTerm(presets['redis-py-default'], 3000)).toEqual({ ...presets['redis-py-default'], termMs: 3000 });
});
