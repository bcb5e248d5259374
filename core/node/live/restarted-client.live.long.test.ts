/** A client is killed and started again: in simulation, and on a real ensemble. */
import { expect, test } from 'vitest';
import { inTime } from '../../../e2e/servers/in-time.ts';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { describeArms } from '../../../e2e/suite/describe-arms.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { lookup, registered } from '../../simulator/cast/registries.ts';
import { stepsOf } from '../../analysis/facts/steps.ts';
import { replay } from '../../kernel/replay.ts';
import { header, toldBy } from '../../machines/fixtures/sessions.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { simulate } from '../../simulator/sim/simulate.ts';
import type { Trace } from '../../trace/record.ts';
import { readConnectString } from '../wire/servers.ts';
import { runLive } from './run-live.ts';

const path = `/restarted-${process.pid}/ana`;

const scenario: Scenario = {
  actors: {
    ...registered('ana', { path, strategy: 'once' }, { timeoutMs: 2000, servers: 1 }),
    ...lookup('client', path, 1),
  },
  ensemble: { tickTimeMs: 200 },
  script: [],
  faults: [{ type: 'kill', process: 'ana', fromMs: 1000, toMs: 1300 }],
  network: { latencyMs: [0.1, 1], loss: 0 },
  endMs: 8000,
};

function asKilled(trace: Trace): void {
  const sessions = toldBy(trace, 'ana').flatMap(({ effect }) => effect['sessionId'] ?? []);
  expect(new Set(sessions).size).toBe(2);
  const answers = stepsOf(trace, 'ana/registrar').flatMap(({ event }) =>
    event['id'] === 'register' ? event['error'] : [],
  );
  expect(answers.slice(-2)).toEqual([null, 'NodeExists']);
  expect(stepsOf(trace, 'client/lookup').at(-1)!.to).toBe('missing');
}

const arms: Record<string, () => Promise<Trace>> = {
  simulated: () => Promise.resolve(simulate({ header: header('sim'), scenario })),
  live: () =>
    runLive({
      header: header('live'),
      scenario,
      servers: readConnectString(zookeeper!).servers,
      giveUpAfterMs: 30_000,
    }),
};

describeArms(arms, { live: needs(anyZooKeeper) }, (arm, run) => {
  test('it has a new session, finds its old entry, and loses it with the old session', async () => {
    const trace = await inTime(run, asKilled, arm === 'live');
    expect(replay(trace, scenario.actors)).toEqual(trace);
  });
});
