/** Every snippet of the ZooKeeper lessons meets its lesson's fault on an Apache ZooKeeper. */
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, type TestContext } from 'vitest';
import { connect } from '../../core/node/client.ts';
import { findDebian12 } from '../servers/find-system-feature.ts';
import { announce } from '../servers/finding.ts';
import { anyZooKeeper } from '../servers/own-zookeeper.ts';
import type { RunningZooKeeper } from '../servers/running-zookeeper.ts';
import { startZooKeeper } from '../servers/start-zookeeper.ts';
import { needs } from '../suite/needs.ts';
import { areSnippetsBroken, fileToRun, judge } from './harm.ts';
import { lessonsWithSnippets, snippetsOf } from './snippets-of.ts';
import { findLibraries } from './zookeeper/libraries.ts';
import { deadHolder, leaderElection, lockRecipe, orphanLock, runsTwice, twoHolders } from './zookeeper/lock-trials.ts';
import { startProgram } from './zookeeper/program.ts';
import { kazooRetry, staleRead, thunderingHerd, timingNotLoad } from './zookeeper/request-trials.ts';
import {
  busyKazoo,
  lostWatch,
  patientKazoo,
  plainKazooWatch,
  registration,
  session,
} from './zookeeper/session-trials.ts';
import type { Stage, Trial } from './zookeeper/trial.ts';

/** The longest come first, so that the others run while those wait. */
const trials: [lesson: string, claim: string, trial: Trial][] = [
  ['registration', 'the entry is back after a quick restart, and after a freeze', registration],
  ['leader-election', 'a leader that is cut off steps down, and a frozen one has the lower number', leaderElection],
  ['session', 'the entry is back after an outage that ended the session', session],
  ['lost-watch', 'changes during and after an expiry both arrive', lostWatch],
  ['two-holders', 'the late write of a frozen holder has the lower token', twoHolders],
  [
    'thundering-herd',
    'idle workers only keep their sessions alive, and a new task wakes one at a time',
    thunderingHerd,
  ],
  [
    'timing-not-load',
    'two processes share five permits, and a failed call or a dead process returns its own',
    timingNotLoad,
  ],
  ['kazoo-retry', 'a call that is stuck or has no connection ends, and is not retried', kazooRetry],
  ['dead-holder', 'a holder whose work hangs lets go, with its session alive', deadHolder],
  ['orphan-lock', 'a lost delete leaves no place in the line', orphanLock],
  ['runs-twice', 'a replica dies halfway, and each customer still gets one bill a night', runsTwice],
  ['lock-recipe', 'a waiter waits on when the one before it gives up', lockRecipe],
  ['stale-read', 'a parcel does not leave for an address that has changed', staleRead],
];

/** Longer than a test waits for anything, so that no expiry can come to a snippet's rescue. */
const lastingMs = 120_000;
const libraries = findLibraries();
let server: RunningZooKeeper;
let folder: string;

const snippetOf = (lesson: string, name: string) => snippetsOf(lesson).find(({ library }) => library === name)!;

async function stageFor(library: string, file: string, printed: string[][], context: TestContext): Promise<Stage> {
  const chroot = `/snippet-${randomUUID()}`;
  const above = await connect(server.hostPort, { timeoutMs: lastingMs });
  await above.create(chroot);
  await above.close();
  const zk = await connect(server.hostPort + chroot, { timeoutMs: lastingMs });
  context.onTestFinished(() => zk.close());
  return {
    library,
    zk,
    lock: (path, options) => (library === 'Curator' ? zk.semaphore(path, 1, options) : zk.lock(path, options)),
    async start(sessionMs = lastingMs) {
      const command = libraries[library]!.found!.command(file, folder);
      const program = await startProgram(command, server.hostPort, chroot, sessionMs);
      printed.push(program.complaints);
      context.onTestFinished(program.stop);
      context.onTestFailed(() => announce([file, ...program.said, ...program.complaints].join('\n  ')));
      return program;
    },
  };
}

test('every lesson with snippets for ZooKeeper has a trial, and all three libraries', () => {
  const namesIn = (lesson: string) => snippetsOf(lesson).map(({ library }) => library);
  const lessons = lessonsWithSnippets.filter((lesson) => namesIn(lesson).some((name) => name in libraries));
  expect(lessons.sort()).toEqual(trials.map(([lesson]) => lesson).sort());
  for (const lesson of lessons) expect(namesIn(lesson)).toEqual(Object.keys(libraries));
});

describe.concurrent('on a real ZooKeeper', needs(anyZooKeeper), () => {
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'zootrope-snippets-'));
    const compiled = Object.entries(libraries).map(async ([name, { found }]) => {
      const files = trials.map(([lesson]) => fileToRun(snippetOf(lesson, name).file));
      await found?.compile?.(files, folder);
    });
    const started = startZooKeeper({ settings: { config: { maxSessionTimeout: lastingMs } } });
    [server] = await Promise.all([started, ...compiled]);
  });
  afterAll(async () => {
    rmSync(folder, { recursive: true });
    await server.stop();
  });

  test(
    'kazoo calls a plain watcher on disconnection, and its read fails after an expiry',
    needs(libraries['kazoo']!),
    async (context) => {
      await plainKazooWatch(
        await stageFor('kazoo', join(import.meta.dirname, 'zookeeper/plain_watch.py'), [], context),
      );
    },
  );

  for (const [claim, trial] of [
    ['that never waits stays CONNECTED after its znode has gone', busyKazoo('never')],
    ['with a timeout on each request stays CONNECTED, too', busyKazoo('briefly')],
    ['that waits for each answer hangs up, and keeps its session', patientKazoo],
  ] as const)
    test(`on a silent connection, a busy kazoo client ${claim}`, needs(libraries['kazoo']!), async (context) => {
      await trial(await stageFor('kazoo', join(import.meta.dirname, 'zookeeper/busy_client.py'), [], context));
    });

  for (const [lesson, claim, trial] of trials)
    for (const [name, library] of Object.entries(libraries))
      test(`${lesson}, ${name}: ${claim}`, needs(library), async (context) => {
        const file = fileToRun(snippetOf(lesson, name).file);
        const printed: string[][] = [];
        await judge(file, trial(await stageFor(name, file, printed, context)), () => printed.flat().join('\n'));
      });

  for (const [name, library] of Object.entries(libraries)) {
    test.skipIf(areSnippetsBroken)(
      `${name}: the snippets name the versions that they run with`,
      needs(library, findDebian12()),
      () => {
        for (const [lesson] of trials)
          expect(snippetOf(lesson, name).ranWith).toEqual([
            `${name} ${library.found!.version}`,
            `ZooKeeper ${server.version}`,
          ]);
      },
    );
  }
});
