/** Every variant that runs on a real ensemble, as the command runs it: on three servers, each below a znode of its own. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { inTime } from '../../../e2e/servers/in-time.ts';
import { javaZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { startEnsemble, type RunningEnsemble } from '../../../e2e/servers/start-ensemble.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import { lessons } from '../../../lessons/index.ts';
import type { Model } from '../../../lessons/kit/model.ts';
import type { verdicts } from '../../../lessons/kit/run.ts';
import { connect } from '../client.ts';
import { zootrope } from '../fixtures/zootrope.ts';

/** What makes a run short, where that doesn't decide its claims; some have a day of a fixed length. */
const shorter: Record<string, readonly string[]> = {
  'timing-not-load': ['callers=12', 'serviceMs=500', 'spreadMs=10000'],
  // Long enough that five a second are too many.
  'timing-not-load/five-a-second': ['callers=12', 'serviceMs=2000'],
  'timing-not-load/rate-limited': ['callers=30', 'serviceMs=500', 'slowdown=20'],
  // More callers than three rounds serve.
  'timing-not-load/three-tries': ['callers=25', 'serviceMs=2000'],
  // Enough callers to fill the model when their timers line up.
  'timing-not-load/drifting': ['callers=30'],
  'timing-not-load/on-timers': ['callers=40'],
  'timing-not-load/timers-three-tries': ['callers=40'],
  // Bo must have written before Ana is done, however late in a tick her session expires.
  'two-holders': ['sessionTimeoutMs=4000', 'silenceMs=14000', 'workMs=3500'],
  // It is about its own session timeout.
  'two-holders/long-session': ['silenceMs=8000', 'workMs=2200'],
  // Ana must give orders for a while after Bo has been elected.
  'leader-election': ['sessionTimeoutMs=4000', 'silenceMs=10000', 'everyMs=1500'],
  // Both shops must have heard from Bo before Ana's next order. If she is only cut off, the ensemble's tick decides that by chance.
  'leader-election/numbered': ['trouble=1', 'sessionTimeoutMs=4000', 'silenceMs=12000', 'everyMs=1500'],
  // Ana must wake up between Bo's first order and his second, however late in a tick her session expires.
  'leader-election/unheard': ['sessionTimeoutMs=4000', 'silentFromMs=3000', 'silenceMs=7000', 'everyMs=6000'],
  'circuit-breaker': ['perSecond=20', 'failing=50', 'openMs=3000', 'forMs=20000'],
  'circuit-breaker/no-limit': ['outageFromMs=3000', 'forMs=20000'],
  'circuit-breaker/limit': ['outageFromMs=3000', 'forMs=20000'],
  // Its outage begins at 25 s.
  'circuit-breaker/recovery': ['forMs=40000'],
  // Its service is well after a minute, and the breaker has to be stuck for another.
  'circuit-breaker/stuck': ['forMs=125000'],
};

/** Ten minutes pass in them, and Ana still hangs: that is all there is to see. */
const tooLong = ['dead-holder/hung', 'dead-holder/impatient'];
/** These servers have the default `maxSessionTimeout`. */
const notGranted = ['session/raised-limit', 'session/dead-and-listed'];

const allRuns = lessons
  .filter((lesson: Model) => lesson.vantage === 'client')
  .flatMap((lesson: Model) => lesson.variants.map((variant) => ({ id: `${lesson.id}/${variant.id}`, lesson, variant })))
  .filter(({ id }) => !tooLong.includes(id) && !notGranted.includes(id));

/** The runs mostly wait. Many more at a time would delay each other whenever they start together. */
const atOnce = 16;
const runs = sampleOf(allRuns, atOnce);

/** However late anything comes. When a failure occurs, and how long something takes, is up to the machine and to timing. */
const always = ['catches-up', 'billed-once', 'own-entry', 'tokens-grow', 'no-late-write', 'no-old-order', 'one-wakes'];

/** @returns a function that starts the jobs given to it in order, at most `limit` at a time. */
function queue(limit: number): <T>(job: () => Promise<T>) => Promise<T> {
  const waiting: (() => void)[] = [];
  let free = limit;
  return async (job) => {
    if (free-- <= 0) await new Promise<void>((resolve) => waiting.push(resolve));
    return job().finally(() => {
      free++;
      waiting.shift()?.();
    });
  };
}

describe('on three servers', needs(javaZooKeeper), () => {
  let ensemble: RunningEnsemble;
  let hosts = '';
  type Finding = ReturnType<typeof verdicts>[number];
  const begun = new Map<string, ReturnType<typeof run>>();
  let firstRuns: Promise<unknown>;

  async function run(row: (typeof runs)[number]): Promise<Finding[]> {
    const { id, lesson } = row;
    const knobs = (shorter[id] ?? shorter[lesson.id] ?? []).flatMap((knob) => ['--set', knob]);
    const { exit, stdout, stderr } = await zootrope('run', id, ...knobs, '--on', hosts, '--json');
    // Faults name their server, so no run means anything once a server has crashed. This throws the end of its log.
    await Promise.all(ensemble.members.map((member) => member.serving()));
    // A busy ensemble may not answer in time.
    if (exit === 3) return run(row);
    expect(stderr).toBe('');
    const { claims } = JSON.parse(stdout) as { claims: Finding[] };
    const missed = claims.filter(({ verdict }) => verdict !== 'holds');
    expect(exit).toBe(missed.length === 0 ? 0 : 1);
    return missed;
  }

  beforeAll(async () => {
    ensemble = await startEnsemble();
    hosts = ensemble.members.map(({ hostPort }) => hostPort).join(',');
    const inTurn = queue(atOnce);
    for (const other of runs)
      begun.set(
        other.id,
        inTurn(() => run(other)),
      );
    // Each failure is reported by the test that awaits it, which may start later.
    firstRuns = Promise.allSettled(begun.values());
  });
  afterAll(() => ensemble.stop());

  test.concurrent.for(runs)(
    '$id: every claim holds',
    // Some take more than a minute, and may have to be made again.
    { timeout: 900_000 },
    async (row, context) => {
      const next = () => {
        const first = begun.get(row.id);
        begun.delete(row.id);
        // A repeat waits, or the load of the other runs would make it late again.
        return first ?? firstRuns.then(() => run(row));
      };
      const missed = await inTime(next, (missed) => expect(missed).toEqual([]), true, context);
      if (row.variant.id === 'corrected') expect(missed.filter(({ id }) => always.includes(id))).toEqual([]);
    },
  );

  test('and none of them leaves a znode behind', async () => {
    const zk = await connect(hosts);
    await zk.sync('/');
    expect(await zk.getChildren('/')).toEqual(['zookeeper']);
    await zk.close();
  });
});
