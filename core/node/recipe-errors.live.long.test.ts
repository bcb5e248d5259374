/** Each error, injected into each request of each recipe: it recovers or tells its caller, and leaves no znode unreported. */
import { EventEmitter } from 'node:events';
import { beforeAll, describe, test, vi } from 'vitest';
import { createActor } from 'xstate';
import { startableZooKeeper } from '../../e2e/servers/own-zookeeper.ts';
import { startZooKeeper } from '../../e2e/servers/start-zookeeper.ts';
import { needs } from '../../e2e/suite/needs.ts';
import { sampleOf } from '../../e2e/suite/sampled.ts';
import { errors, type ErrorName } from '../zk/errors.ts';
import { clientPresets, connect, type ZooKeeper } from './client.ts';
import { labelOf, stories, type Setting, type Story } from './fixtures/recipe-stories.ts';
import { refusingRelay } from './fixtures/refusing-relay.ts';
import { collectWarnings } from './fixtures/warnings.ts';
import { sessionOn } from './machines/zookeeper.ts';

interface Fault {
  label: string;
  nth: number;
  error: ErrorName;
  /** Whether later requests with that label fail too, until the caller has been told. */
  lasts: boolean;
}

const timeoutMs = 40_000;
const patience = { timeout: 60_000, interval: 50 };
const { zooKeeper38 } = clientPresets;
const afterRound = { firstMs: 1, factor: 1, spread: 0, mostMs: 1 };
const reconnectsAtOnce = { ...zooKeeper38, reconnect: { ...zooKeeper38.reconnect, randomMs: 0, afterRound } };

/** Leaves out false statements about the tree, which a client has to believe. The stories provoke those errors for real. */
function errorsFor(label: string): ErrorName[] {
  const facts = label === 'create persistent' ? ['NoNode', 'NodeExists'] : ['NoNode'];
  return (Object.keys(errors) as ErrorName[]).filter((name) => !facts.includes(name));
}

const rows = stories.flatMap(([title, story]) =>
  Object.entries(story.requests).flatMap(([label, count]) =>
    Array.from({ length: count }, (_, index) => [title, label, index + 1, story] as const),
  ),
);

describe('on a real ZooKeeper', needs(startableZooKeeper), () => {
  const warnings = collectWarnings();
  let server: string;
  let other: ZooKeeper;
  let trials = 0;

  beforeAll(async () => {
    const { hostPort, stop } = await startZooKeeper({ tickTimeMs: 2000 });
    server = hostPort;
    other = await connect(server, { timeoutMs });
    return () => other.close().then(stop);
  });

  async function prepare({ label, nth, error, lasts }: Fault) {
    const relay = await refusingRelay(server);
    const successes = new EventEmitter();
    const over = new AbortController();
    const seen = { requests: 0, hasLoginFailed: false };
    let close = (): unknown => undefined;
    relay.onSuccess = (request) => successes.emit(labelOf(request));
    relay.refuse = (request) => {
      if (labelOf(request) !== label || over.signal.aborted) return undefined;
      return ++seen.requests === nth || (lasts && seen.requests > nth) ? error : undefined;
    };
    const setting: Setting = {
      path: `/trial-${++trials}/job`,
      other,
      over: over.signal,
      cut: relay.cut,
      async client() {
        const zk = await connect(relay.hostPort, { timeoutMs, behaviour: reconnectsAtOnce });
        zk.on('authFailed', () => (seen.hasLoginFailed = true));
        close = zk.close;
        return zk;
      },
      session() {
        const session = createActor(sessionOn(relay.hostPort, { timeoutMs })).start();
        session.on('authFailed', () => (seen.hasLoginFailed = true));
        close = () => session.stop();
        return session;
      },
      next: (label, loseReply) =>
        new Promise((resolve) => successes.once(label, () => resolve(loseReply && relay.cut()))),
    };
    return { setting, seen, over, close: () => Promise.resolve(close()).then(relay.close) };
  }

  /** @returns `recovered`, `told`, or what went wrong. */
  async function outcomeOf(story: Story, fault: Fault): Promise<string> {
    const { setting, seen, over, close } = await prepare(fault);
    const isClean = async () => (await other.getChildren(setting.path).catch(() => [])).length === 0;
    const isWarned = () => warnings.some((text) => text.includes(setting.path) && text.includes(fault.error));
    let isDone = false;
    let rejection: Error | undefined;
    let outcome = 'neither finished nor told';
    story.run(setting).then(
      () => (isDone = true),
      (error: unknown) => (rejection = error as Error),
    );
    const isTold = () => seen.hasLoginFailed || rejection !== undefined || isWarned();
    try {
      await vi.waitUntil(() => isDone || isTold(), patience);
      outcome = 'never injected';
      await vi.waitUntil(() => seen.requests >= fault.nth, patience);
      outcome = 'left a znode in silence';
      if (['delete', 'sync'].includes(fault.label)) await vi.waitUntil(async () => isTold() || isClean(), patience);
      const result = isTold() ? 'told' : 'recovered';
      if (rejection && !seen.hasLoginFailed && !isWarned() && !String(rejection).includes(fault.error))
        return `gave another reason: ${rejection}`;
      over.abort();
      outcome = 'left a znode after the errors had ended';
      await vi.waitUntil(async () => seen.hasLoginFailed || isClean(), patience);
      return result;
    } catch {
      return outcome;
    } finally {
      await close();
    }
  }

  test.concurrent.for(sampleOf(rows, 20))('%s: %s, number %i', async ([, label, nth, story], { expect }) => {
    // The warning about watches names no path, so refusals.live.long.test.ts tests it.
    const lasting: ErrorName[] = label === 'setWatches' ? [] : ['Throttled', 'NoAuth'];
    const faults = [
      ...errorsFor(label).map((error) => ({ label, nth, error, lasts: false })),
      ...lasting.map((error) => ({ label, nth, error, lasts: true })),
    ];
    const outcomes = await Promise.all(
      faults.map(async (fault) => ({ ...fault, outcome: await outcomeOf(story, fault) })),
    );
    const mustRecover = ({ error, lasts }: Fault) => !lasts && (error === 'Throttled' || !errors[error].definite);
    const wrong = outcomes.filter((row) => row.outcome !== 'recovered' && (row.outcome !== 'told' || mustRecover(row)));
    expect(wrong.map(({ error, lasts, outcome }) => `${error}${lasts ? ', lasting' : ''}: ${outcome}`)).toEqual([]);
  });
});
