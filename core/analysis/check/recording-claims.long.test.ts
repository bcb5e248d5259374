import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { callZootrope } from '../../node/fixtures/call-zootrope.ts';
import { writeTrace } from '../../trace/ndjson.ts';
import { sampled } from '../../../e2e/suite/sampled.ts';
import { summaryOf } from '../../text/verdict.ts';
import type { Trace } from '../../trace/record.ts';
import { Scene, timeoutMs } from '../../trace/recording/fixtures/scene.ts';
import type { ScriptedProcess, ScriptedSession, ScriptedTurn } from '../../trace/recording/fixtures/scene.ts';
import { recordingOf } from '../facts/recording.ts';
import { isPartial } from './gate-story.ts';
import { judgedLocksOf } from './judged-locks.ts';
import { judgeLock } from './lock-findings.ts';
import { claimsOfRecording } from './recording-claims.ts';

interface Worker {
  name: string;
  process: ScriptedProcess;
  session: ScriptedSession;
}

/** Workers take turns at any number of gates, and make a call for each turn. It knows the truth without a judge. */
class Works {
  readonly scene = new Scene();
  readonly workers: Worker[];
  taken = 0;
  calls = 0;
  readonly #isObserved: boolean;
  readonly #permits: number;
  readonly #lines = new Map<string, { worker: Worker; turn: ScriptedTurn }[]>();
  /** Who got a permit of which gate, in order. */
  readonly #grants: [path: string, who: string][] = [];

  constructor(isObserved: boolean, permits: number) {
    this.#isObserved = isObserved;
    this.#permits = permits;
    if (isObserved) this.scene.observe({ observer: 'watching' });
    this.workers = ['ana', 'bo', 'cy', 'di'].map((name) => this.hire(name));
  }

  hire(name: string): Worker {
    const process = this.scene.start(name);
    return { name, process, session: process.connect() };
  }

  /** Fills the gate and has one more wait, and then passes a permit on. */
  turn(path: string, restMs: number): void {
    const line = this.#lineAt(path);
    while (line.length <= this.#permits) this.#enter(path);
    this.workers[this.calls++ % 4]!.process.call()();
    this.scene.wait(restMs);
    this.#release(path);
  }

  drain(path: string): void {
    while (this.#lineAt(path).length > 0) this.#release(path);
  }

  /** A new process freezes with a permit, loses its session, and wakes some turns later. @returns the truth about that. */
  freeze(name: string, path: string, turns: number, restMs: number) {
    const { scene } = this;
    const worker = this.hire(name);
    this.drain(path);
    const line = this.#lineAt(path);
    const turn = this.#enter(path, worker);
    while (line.length <= this.#permits) this.#enter(path);
    worker.process.isRunning = false;
    scene.wait(timeoutMs + 100);
    const [fromMs, before] = [scene.nowMs, this.#grants.length];
    const holders = line.slice(1, this.#permits).map((each) => each.worker.name);
    const next = line.at(-1)!;
    scene.delete(turn.znode);
    next.worker.process.step(next.turn.id, { type: 'notified', event: 'NodeDeleted', path: turn.znode });
    this.#leave(path);
    for (let done = 0; done < turns; done++) this.turn(path, restMs);
    scene.wait(50);
    worker.process.isRunning = true;
    worker.process.learnOfExpiry(turn);
    const later = this.#grants.slice(before).map(([, who]) => who);
    return { who: name, lengthMs: scene.nowMs - fromMs, meanwhile: [...new Set([...holders, ...later])].sort() };
  }

  #lineAt(path: string) {
    return this.#lines.get(path) ?? this.#lines.set(path, []).get(path)!;
  }

  #enter(path: string, given?: Worker): ScriptedTurn {
    const line = this.#lineAt(path);
    const free = this.workers.filter((each) => !line.some(({ worker }) => worker === each));
    const worker = given ?? free[this.taken % free.length]!;
    const turn = worker.process.enter(worker.session, path, this.#isObserved ? 0 : null, this.#permits);
    if (line.push({ worker, turn }) <= this.#permits) this.#grant(path, line.length - 1);
    else worker.process.step(turn.id, { type: 'replied' }, 'queued.watching');
    return turn;
  }

  #release(path: string): void {
    const { worker, turn } = this.#lineAt(path)[0]!;
    worker.process.release(turn);
    this.#leave(path);
  }

  #leave(path: string): void {
    const line = this.#lineAt(path);
    line.shift();
    if (line.length >= this.#permits) this.#grant(path, this.#permits - 1);
  }

  #grant(path: string, place: number): void {
    const { worker, turn } = this.#lineAt(path)[place]!;
    worker.process.hold(turn);
    this.#grants.push([path, worker.name]);
    this.taken++;
  }
}

const scale = 0.1;
const statusesOf = (trace: Trace) =>
  Object.fromEntries(claimsOfRecording(trace).map(({ id, verdict }) => [id, verdict.status]));
const wordsOf = (trace: Trace) =>
  claimsOfRecording(trace)
    .map(({ verdict }) => summaryOf(verdict))
    .join(' ');

const runs = fc.record({
  isObserved: fc.boolean(),
  permits: fc.integer({ min: 1, max: 3 }),
  busyLocks: fc.integer({ min: 1, max: 3 }),
  /** Whether most turns are at locks that are used only once, so that locks are forgotten. */
  hasStream: fc.boolean(),
  restMs: fc.constantFrom(2, 40, 600),
  at: fc.nat(119),
  lock: fc.constantFrom('/busy/0', '/busy/1', '/rare'),
  frozenTurns: fc.constantFrom(0, 3, 80),
  idleMs: fc.constantFrom(0, 11 * 60_000),
  everyLock: fc.boolean(),
});

type Run = typeof runs extends fc.Arbitrary<infer Value> ? Value : never;

function record<Planted>(run: Run, plant: (works: Works) => Planted) {
  const works = new Works(run.isObserved, run.permits);
  let planted: Planted | undefined;
  for (let turn = 0; turn < 120; turn++) {
    if (turn === run.at) planted = plant(works);
    const isOnce = run.hasStream && turn % 2 > 0;
    const path = isOnce ? `/orders/${turn}` : `/busy/${turn % run.busyLocks}`;
    works.turn(path, run.restMs);
    if (isOnce) works.drain(path);
    // The live page asks for traces meanwhile.
    if (turn % 50 === 25) works.scene.tell((merger, atMs) => merger.trace(atMs));
    if (turn === 90) works.scene.wait(run.idleMs);
  }
  const trace = works.scene.trace({ everyLock: run.everyLock }, scale, judgeLock);
  expect(recordingOf(trace).gaps.some(({ why }) => why === 'trimmed')).toBe(true);
  return { works, trace, planted: planted! };
}

function forEveryRun(check: (run: Run) => void): void {
  fc.assert(fc.property(runs, check), { seed: 5, numRuns: sampled(100, 5), endOnFailure: true });
}

test('a correct recording passes, and counts every turn and call, whatever its length and its number of locks', () => {
  forEveryRun((run) => {
    const { works, trace } = record(run, () => {});
    const observed = run.isObserved && { 'true-beliefs': 'holds' };
    expect(statusesOf(trace)).toEqual({ 'one-holder': 'holds', ...observed, 'calls-succeed': 'holds' });
    expect(wordsOf(trace)).toContain(` taken ${works.taken} times`);
    expect(wordsOf(trace)).toContain(` ${works.calls} calls succeeded`);
  });
});

test('a false belief is kept whole, with everybody who held meanwhile, wherever it was and whichever lock is shown', () => {
  forEveryRun((run) => {
    const { works, trace, planted } = record(run, (works) =>
      works.freeze('eve', run.lock, run.frozenTurns, run.restMs),
    );
    expect(trace.header.recording!.lock).toBe(run.lock);
    for (const each of [trace, works.scene.trace({ path: '/busy/0' }, scale, judgeLock)]) {
      expect(statusesOf(each)).toEqual({ 'one-holder': 'broken', 'true-beliefs': 'broken', 'calls-succeed': 'holds' });
      const failed = judgedLocksOf(each).filter(({ tally }) => tally!.falseBeliefs > 0);
      expect(failed).toMatchObject([{ path: run.lock, tally: { falseBeliefs: 1 } }]);
      const [belief, ...others] = failed[0]!.facts!.account.falseBeliefs;
      expect([belief!.who, belief!.meanwhile.toSorted(), others]).toEqual([planted.who, planted.meanwhile, []]);
      expect(Math.abs(belief!.toMs - belief!.fromMs - planted.lengthMs)).toBeLessThan(1);
      expect(isPartial(belief!)).toBe(!run.isObserved);
    }
  });
});

test('open tells the whole false belief too, although most turns during it were trimmed', async () => {
  const works = new Works(true, 1);
  works.freeze('eve', '/busy', 80, 100);
  const { header, records } = works.scene.trace({}, scale, judgeLock);
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'run.ndjson');
  writeFileSync(file, writeTrace({ header: { ...header, startedAt: '2027-01-01T00:00:00.000Z' }, records }));
  const [told] = /eve wrongly believed for 8\.\d s/.exec(wordsOf({ header, records }))!;
  expect((await callZootrope('open', file, '--out', `${file}.svg`)).stdout).toContain(told);
});

test('one failed call is kept, wherever it was', () => {
  forEveryRun((run) => {
    const { works, trace } = record(run, ({ workers }) => workers[1]!.process.call('failed')());
    expect(wordsOf(trace)).toContain(`1 of ${works.calls + 1} calls failed, in bo.`);
    const failed = recordingOf(trace).processes.flatMap(({ name, calls }) =>
      calls.flatMap(({ outcome }) => (outcome === 'failed' ? name : [])),
    );
    expect(failed).toEqual(['bo']);
  });
});

test('records that were lost leave every claim untested, however long ago that was', () => {
  forEveryRun((run) => {
    const { trace } = record(run, (works) => {
      const { process } = works.hire('eve');
      process.write({ kind: 'gap', fromMs: works.scene.nowMs, dropped: 5 });
      process.end('exit');
    });
    expect(new Set(Object.values(statusesOf(trace)))).toEqual(new Set(['unknown']));
  });
});

test('of too many failures, the first of each lock, the worst and the latest are kept, and all are counted', () => {
  const works = new Works(true, 1);
  for (let number = 0; number < 60; number++) {
    works.freeze(`eve-${number}`, number === 30 ? '/rare' : '/busy', number === 40 ? 5 : 1, 10);
    works.scene.wait(11_000);
    works.workers[0]!.process.call('failed')();
    works.scene.wait(11_000);
  }
  const trace = works.scene.trace({}, scale, judgeLock);
  const kept = judgedLocksOf(trace).flatMap(({ facts }) => facts!.account.falseBeliefs.map(({ who }) => who));
  expect(kept).toEqual(expect.arrayContaining(['eve-0', 'eve-30', 'eve-40', 'eve-59']));
  expect(kept.length).toBeLessThan(60);
  expect(wordsOf(trace)).toMatch(
    /eve-40 wrongly believed.* 59 such false beliefs at \/busy\. eve-30 wrongly.* 60 of \d+ calls failed/,
  );
});

test('the judge waits for a process whose lines are still on their way', () => {
  const works = new Works(false, 1);
  const { process, session } = works.hire('eve');
  process.write({ kind: 'process', pid: 5, thread: 0, isPrompt: false });
  const turn = process.enter(session, '/busy', null);
  process.isRunning = false;
  const heldMs = works.scene.nowMs;
  for (let done = 0; done < 60; done++) works.turn('/busy', 200);
  const held = { kind: 'step', id: turn.id, event: { type: 'replied' }, from: 'queued' } as const;
  works.scene.tell((merger) => {
    merger.add(process.recording, { ...held, at: heldMs, to: 'held', effects: [{ type: 'held', path: turn.znode }] });
    merger.add(process.recording, { ...held, at: heldMs + 100, from: 'held', to: 'idle', effects: [] });
  });
  expect(wordsOf(works.scene.trace({}, scale, judgeLock))).toMatch(/^ana and eve claimed \/busy at the same time/);
});
