import { expect, test } from 'vitest';
import { inTime } from '../../../e2e/servers/in-time.ts';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { choose } from '../../../lessons/kit/choose.ts';
import lesson from '../../../lessons/dead-holder/lesson.ts';
import { headerOf, scenarioOf } from '../../../lessons/kit/run.ts';
import { handedOn } from '../../analysis/check/handed-on.ts';
import { stepsOf } from '../../analysis/facts/steps.ts';
import { readConnectString } from '../wire/servers.ts';
import { runLive } from './run-live.ts';

test(
  'a client that is killed says nothing more, and keeps its lock until its session ends',
  needs(anyZooKeeper),
  async () => {
    const [sessionTimeoutMs, atMs] = [4000, 2000];
    const knobs = Object.entries({ sessionTimeoutMs, atMs, workMs: 10_000 }).map(
      ([id, value]) => [id, String(value)] as const,
    );
    const choices = choose(lesson, { variant: 'killed', knobs });
    const header = headerOf(lesson, choices, { world: 'live', servers: 1 });
    const scenario = scenarioOf(lesson, choices, header);
    const trace = await inTime(
      () => runLive({ header, scenario, servers: readConnectString(zookeeper!).servers, giveUpAfterMs: 10_000 }),
      // She was last heard a third of her timeout before, at the earliest.
      (trace) => expect(handedOn()(trace).measured).toBeGreaterThan(sessionTimeoutMs / 2),
    );
    const killed = trace.records.find(({ kind }) => kind === 'fault')!;
    const last = stepsOf(trace, 'ana/session').at(-1)!;
    expect(last.seq).toBeLessThan(killed.seq);
    expect(handedOn()(trace).verdict).toBe('holds');
  },
);
