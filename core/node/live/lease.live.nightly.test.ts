/** The lease of an ephemeral znode, whose holder falls silent: in the simulated ensemble and on Apache ZooKeeper. */
import { expect, test } from 'vitest';
import { inTime } from '../../../e2e/servers/in-time.ts';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { describeArms } from '../../../e2e/suite/describe-arms.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { beliefsApart } from '../../analysis/check/mutual-exclusion.ts';
import { entered } from '../../analysis/facts/steps.ts';
import { replay } from '../../kernel/replay.ts';
import { fenced, znodeHolder } from '../../machines/fixtures/lease-znode-runs.ts';
import { closes, header } from '../../machines/fixtures/sessions.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { simulate } from '../../simulator/sim/simulate.ts';
import { writeTrace } from '../../trace/ndjson.ts';
import type { Trace } from '../../trace/record.ts';
import { runLive } from './run-live.ts';
import { readConnectString } from '../wire/servers.ts';

const timeoutMs = 3000;
/** Of the server that the tests start. */
const tickTimeMs = 200;
const silentMs = 1500;
const healedMs = 7000;
let made = 0;

function simulated(scenario: Scenario): Promise<Trace> {
  return Promise.resolve(simulate({ header: header('sim'), scenario }));
}

function live(scenario: Scenario): Promise<Trace> {
  return runLive({
    header: header('live'),
    scenario,
    servers: readConnectString(zookeeper!).servers,
    giveUpAfterMs: 10_000,
  });
}

/** Ana holds from the beginning and writes late; bo wants it, and writes as soon as it holds. */
function scenario(): Scenario {
  const path = `/lease-${process.pid}-${++made}`;
  const acquires = (atMs: number, name: string) => ({ atMs, to: `${name}/lease`, event: { type: 'acquire' } });
  return {
    actors: {
      ...znodeHolder('ana', { path, timeoutMs, prepareMs: 6000 }),
      ...znodeHolder('bo', { path, timeoutMs, prepareMs: 0 }),
      ...fenced,
    },
    ensemble: { tickTimeMs },
    script: [
      acquires(300, 'ana'),
      acquires(800, 'bo'),
      // Time enough for a dial that is under way when the network is back, and for the next.
      closes(healedMs + 6000, 'ana'),
      closes(healedMs + 6000, 'bo'),
    ],
    faults: [{ type: 'partition', between: ['ana', 'server-1'], fromMs: silentMs, toMs: healedMs }],
    network: { latencyMs: [0.1, 1], loss: 0 },
    endMs: 16_000,
  };
}

describeArms({ simulated, live }, { live: needs(anyZooKeeper) }, (arm, run) => {
  test('a holder that falls silent is followed, and its late write refused', async () => {
    const what = scenario();
    const into = ({ records }: Trace, name: string, machine: string, state: string) =>
      records.find((record) => record.actor === `${name}/${machine}` && entered(record, machine, state));
    const tokensIn = ({ records }: Trace) =>
      records.flatMap((record) =>
        record.kind === 'step'
          ? record.effects.filter(({ type }) => type === 'held').map(({ token }) => Number(token))
          : [],
      );
    const asScripted = (trace: Trace) => {
      // The ensemble last heard of ana up to a ping's interval before; it looks at what has expired every tick.
      const followedMs = into(trace, 'bo', 'lease', 'held')!.atMs - silentMs;
      expect(followedMs).toBeGreaterThan((2 * timeoutMs) / 3 - tickTimeMs);
      expect(followedMs).toBeLessThanOrEqual(timeoutMs + 2 * tickTimeMs);
      const doubtfulMs = into(trace, 'ana', 'lease', 'doubtful')!.atMs - silentMs;
      expect(doubtfulMs).toBeLessThanOrEqual((2 * timeoutMs) / 3 + tickTimeMs);
      expect(beliefsApart('lease')(trace)).toMatchObject({ verdict: 'holds', measured: 0 });
      expect(tokensIn(trace)).toHaveLength(2);
      expect(into(trace, 'bo', 'writer', 'done')).toBeDefined();
      expect(into(trace, 'ana', 'writer', 'fenced')).toBeDefined();
      // Only the ensemble can tell ana, when it can be reached again.
      expect(into(trace, 'ana', 'lease', 'lost')!.atMs).toBeGreaterThan(healedMs);
    };
    const trace = await inTime(() => run(what), asScripted, arm === 'live');
    const tokens = tokensIn(trace);
    expect(tokens).toEqual([...new Set(tokens)].toSorted((a, b) => a - b));
    expect(writeTrace(replay(trace, what.actors))).toBe(writeTrace(trace));
  });

  test('a lease that is given back is the next one’s at once', async () => {
    const what = scenario();
    const release = { atMs: 1200, to: 'ana/lease', event: { type: 'release' } };
    const closing = [closes(2000, 'ana'), closes(2000, 'bo')];
    const script = [...what.script.slice(0, 2), release, ...closing];
    const atOnce = (trace: Trace) => {
      const held = trace.records.filter((record) => entered(record, 'lease', 'held'));
      expect(held.map(({ actor }) => actor)).toEqual(['ana/lease', 'bo/lease']);
      expect(held[1]!.atMs - release.atMs).toBeLessThan(500);
      expect(beliefsApart('lease')(trace)).toMatchObject({ verdict: 'holds', measured: 0 });
    };
    await inTime(() => run({ ...what, script, faults: [], endMs: 9000 }), atOnce, arm === 'live');
  });
});
