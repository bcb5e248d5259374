import { describe, expect, test } from 'vitest';
import measured from '../../lessons/extras/services/measured.json';
import type { ClientId, TrialId } from '../../lessons/extras/services/trials.ts';
import { cases } from './cases.ts';
import { agreement, machineRuns } from './compare.ts';

interface Entry {
  client: ClientId;
  trouble: TrialId;
  nextMs: (number | null)[];
  toldMs: (number | null)[];
}

const entries = measured.runs as Entry[];
const healsMs = 30_000;
const zooKeepersTickMs = 2000;

/**
 * The two known differences of more than a second.
 *
 * @returns the machine's time if one of them explains the real one, else the real one.
 */
function explained({ client, trouble }: Entry, key: 'nextMs' | 'toldMs', realMs: number | null): number | null {
  const [first] = machineRuns(client, trouble);
  const machineMs = first![key];
  if (realMs === null || machineMs === null) return realMs;
  // TCP doubles its pause after every dropped packet, from 0.2 s on. What waits for the end of the cut goes out at its next attempt.
  if (trouble === 'cut-off' && machineMs >= healsMs) {
    // redlock 5 renews 7.5 s into the cut and tries again 26 s later. The others release at 18 s, and try again 13 s later.
    const backOffMs = client === 'redlock-using' ? 4500 : 2000;
    return realMs >= machineMs && realMs <= machineMs + backOffMs ? machineMs : realMs;
  }
  // ZooKeeper ends sessions at a tick. A simulated trial always begins at the same point between two ticks, and a real one anywhere.
  const isTicked = (client === 'kazoo' || client === 'curator') && key === 'nextMs';
  return isTicked && realMs <= machineMs && realMs >= machineMs - zooKeepersTickMs ? machineMs : realMs;
}

describe('the machine has the order of every kept run, and its times within a second', () => {
  test.each(entries)('$client, $trouble', (entry) => {
    const { client, trouble, nextMs, toldMs } = entry;
    expect(nextMs.length).toBeGreaterThan(0);
    expect(toldMs).toHaveLength(nextMs.length);
    for (const at of nextMs.keys()) {
      const real = { nextMs: nextMs[at] ?? null, toldMs: toldMs[at] ?? null };
      const near = { nextMs: explained(entry, 'nextMs', real.nextMs), toldMs: explained(entry, 'toldMs', real.toldMs) };
      const [{ order }, { times }] = [agreement(client, trouble, real), agreement(client, trouble, near)];
      expect({ order, times }, JSON.stringify(real)).toEqual({ order: true, times: true });
    }
  });
});

test('every trial that can be run here has been recorded', () => {
  const isKept = (trial: (typeof cases)[number]) =>
    entries.some(({ client, trouble }) => client === trial.client && trouble === trial.trouble);
  expect(cases.filter((trial) => trial.client !== 'etcd-command' && !isKept(trial))).toEqual([]);
});

test.each([
  ['more than a second late', { nextMs: 9200, toldMs: 30_000 }, { order: true, times: false }],
  ['in which Ana is never told', { nextMs: 8000, toldMs: null }, { order: false, times: false }],
  ['in which she is told first', { nextMs: 8000, toldMs: 7000 }, { order: false, times: false }],
])('a run %s does not agree', (_, real, expected) => {
  expect(agreement('redis-py', 'frozen', real)).toEqual(expected);
});
