import fc from 'fast-check';
import { expect, test } from 'vitest';
import { participantOf } from '../participant-of.ts';
import type { RecordingGap, Trace, TraceRecord } from '../record.ts';
import { BoundedHistory } from './bounded-history.ts';
import type { Entry } from './entry.ts';
import { Landmarks } from './landmarks.ts';
import { ProcessLife } from './process-life.ts';
import { Scene, timeoutMs, type ScriptedProcess, type ScriptedSession, type ScriptedTurn } from './fixtures/scene.ts';

interface Player {
  process: ScriptedProcess;
  session?: ScriptedSession | undefined;
  turn?: ScriptedTurn | undefined;
  calls: ((breakerState?: string) => void)[];
}

const moves = 'call call call answer answer open close lock lock lock ping wait freeze expire kill'.split(' ');

/** Three names take turns at one lock, call a service, freeze, expire and restart. */
function play(script: readonly [move: string, who: number][]): Scene {
  const scene = new Scene();
  scene.observe({ observer: 'watching' });
  const start = (who: number): Player => ({ process: scene.start(`p${who}`), calls: [] });
  const players = [0, 1, 2].map(start);
  let line: Player[] = [];
  const leave = (player: Player) => {
    const wasFirst = line[0] === player;
    line = line.filter((other) => other !== player);
    player.turn = undefined;
    if (wasFirst && line[0]) line[0].process.hold(line[0].turn!);
  };
  for (const [move, who] of script) {
    const player = players[who]!;
    const { process, turn, calls } = player;
    player.session ??= process.connect();
    if (move === 'call') calls.push(process.call());
    else if (move === 'answer') calls.shift()?.();
    else if (move === 'open' || move === 'close') calls.pop()?.(move === 'open' ? 'open' : 'closed');
    else if (move === 'ping') process.ask(player.session, { op: 'ping' })();
    else if (move === 'wait') scene.wait(300);
    else if (move === 'lock' && !turn) {
      player.turn = process.enter(player.session, '/lock', 20);
      if (line.push(player) === 1) process.hold(player.turn);
    } else if (move === 'lock' && turn) {
      process.release(turn, 20);
      leave(player);
    } else {
      if (move === 'kill') process.end('kill');
      process.isRunning = false;
      scene.wait(move === 'freeze' ? 1500 : timeoutMs + 100);
      if (move !== 'freeze' && turn) {
        scene.delete(turn.znode);
        leave(player);
      }
      scene.wait(500);
      if (move === 'kill') players[who] = start(who);
      else process.isRunning = true;
      if (move !== 'expire' || !turn) continue;
      process.learnOfExpiry(turn);
      player.session = undefined;
    }
  }
  scene.wait(100);
  return scene;
}

const gapsIn = ({ records }: Trace) =>
  records.flatMap((each) => (each.kind === 'fault' && each.fault.type === 'gap' ? (each.fault as RecordingGap) : []));

/** Addresses are numbered among the machines that a trace has, so they are compared without their numbers. */
const unnumbered = (text: string) => text.replace(/\/(retry|session|lock)-\d+/g, '/$1');

function factOf({ seq: _seq, cause: _cause, ...fact }: TraceRecord): string {
  return unnumbered(JSON.stringify(fact));
}

function kindsOf({ actor }: TraceRecord): RecordingGap['of'][] {
  if (actor === 'server-1' || actor.includes('/lock')) return ['lock'];
  // A session's requests about a lock belong to the lock's turns.
  return actor.includes('/session') ? ['sessions', 'lock'] : ['calls'];
}

function isInGap(gaps: readonly RecordingGap[], atMs: number, kinds: readonly string[]): boolean {
  return gaps.some(
    ({ of, fromMs, toMs = Infinity }) => [...kinds, 'all'].includes(of) && fromMs <= atMs && atMs <= toMs,
  );
}

/** What a picture would draw at an instant: the busy machines of living processes, and the znodes. */
function stateAt({ records }: Trace, atMs: number, kind: 'lock' | 'calls'): string[] {
  const states = new Map<string, string>();
  for (const record of records) {
    if (record.atMs > atMs) break;
    if (record.kind === 'fault' && record.fault.type === 'kill' && record.change === 'begins')
      for (const address of states.keys()) if (participantOf(address) === record.actor) states.delete(address);
    if (kindsOf(record).join() !== kind) continue;
    if (record.kind === 'znode') states.set(record.path, record.change);
    if (record.kind === 'step') states.set(record.actor, record.to);
  }
  const busy = [...states].filter(([, state]) => !/^(idle|closed|deleted)$/.test(state));
  return busy.map(([subject, state]) => `${unnumbered(subject)} ${state}`).sort();
}

test(
  'a bounded trace says nothing that the unbounded one doesn’t, and lacks nothing outside its gaps',
  { tags: 'nightly', timeout: 60_000 },
  () => {
    const move = fc.tuple(fc.constantFrom(...moves), fc.nat(2));
    const scripts = fc.array(move, { minLength: 100, maxLength: 250, size: 'max' });
    let trimmed = 0;
    let compared = 0;
    const property = fc.property(scripts, fc.constantFrom(0.02, 0.05, 0.1), (script, scale) => {
      const scene = play(script);
      const [whole, bounded] = [scene.trace({}, Infinity), scene.trace({}, scale)];
      const gaps = gapsIn(bounded);
      const [wholeFacts, boundedFacts] = [whole, bounded].map(({ records }) => new Set(records.map(factOf)));
      const isTrimming = (record: TraceRecord) => record.kind === 'fault' && record.fault['why'] === 'trimmed';
      expect(bounded.records.filter((record) => !isTrimming(record) && !wholeFacts!.has(factOf(record)))).toEqual([]);

      const missing = whole.records.filter((record) => !boundedFacts!.has(factOf(record)));
      const isOfMachine = (record: TraceRecord) =>
        record.kind !== 'fault' && !(record.kind === 'step' && record.event.type === 'restart');
      expect(missing.filter((each) => isOfMachine(each) && !isInGap(gaps, each.atMs, kindsOf(each)))).toEqual([]);
      trimmed += missing.length;

      const instants = [
        ...gaps.flatMap(({ toMs }) => toMs ?? []),
        ...whole.records.map(({ atMs }) => atMs).filter((_, n) => n % 25 === 0),
      ];
      for (const atMs of new Set(instants.map((atMs) => atMs + 0.01)))
        for (const kind of ['lock', 'calls'] as const) {
          if (isInGap(gaps, atMs, [kind])) continue;
          expect([atMs, stateAt(bounded, atMs, kind)]).toEqual([atMs, stateAt(whole, atMs, kind)]);
          compared++;
        }
    });
    fc.assert(property, { seed: 120, numRuns: 40, endOnFailure: true });
    expect(Math.min(trimmed, compared)).toBeGreaterThan(500);
  },
);

test('a freeze and an expiry outlast a minute of 50 calls and 5 turns a second, at their true times', () => {
  const scene = new Scene();
  scene.observe({ observer: 'watching' });
  const [ana, bo] = [scene.start('ana'), scene.start('bo')];
  const lost = ana.hold(ana.enter(ana.connect()));
  const session = bo.connect();
  let turn = bo.enter(session);
  ana.call()('open');
  ana.isRunning = false;
  scene.wait(timeoutMs + 100);
  scene.delete(lost.znode);
  bo.hold(turn);
  scene.wait(3000);
  ana.isRunning = true;
  ana.learnOfExpiry(lost);
  const incident = ({ records }: Trace) =>
    records
      .filter((each) => /^(ana|ana\/lock|server-1)$/.test(each.actor) || (each.kind === 'step' && each.to === 'open'))
      .filter(({ kind }) => kind !== 'znode')
      .map(factOf);
  const before = incident(scene.trace());

  for (let call = 0; call < 3000; call++) {
    bo.call()();
    scene.wait(20);
    if (call % 10 > 0) continue;
    bo.release(turn);
    turn = bo.hold(bo.enter(session));
  }
  const trace = scene.trace();
  expect(incident(trace)).toEqual(before);
  expect(before.join()).toMatch(/"to":"open".*"pause".*"expired".*"to":"lost"/);
  expect(trace.records.length).toBeLessThan(5400);
});

test('a holder stays a holder through an hour of pings', () => {
  const scene = new Scene();
  scene.observe({ observer: 'watching' });
  const ana = scene.start('ana');
  const { session, znode } = ana.hold(ana.enter(ana.connect()));
  for (let second = 0; second < 3600; second++) {
    scene.wait(1000);
    ana.ask(session, { op: 'ping' })();
  }
  const trace = scene.trace();
  expect(stateAt(trace, Infinity, 'lock')).toEqual([`${znode} created`, 'ana/lock held']);
  expect(isInGap(gapsIn(trace), 100, ['lock'])).toBe(false);
  expect(trace.records.length).toBeLessThan(400);
});

test('thousands of processes, locks and unfinished calls leave a small trace', { tags: 'nightly' }, () => {
  const scene = new Scene();
  scene.observe({ observer: 'watching' });
  for (let number = 0; number < 2000; number++) {
    const job = scene.start(`job-${number}`);
    job.release(job.hold(job.enter(job.connect(), `/orders/${number}`)));
    job.call()();
    job.end('exit');
  }
  const burst = scene.start('burst');
  for (let call = 0; call < 2000; call++) burst.call();
  const trace = scene.trace();
  expect(trace.header.recording!.locks.length).toBeLessThanOrEqual(32);
  expect(trace.records.length).toBeLessThan(6000);
  expect(gapsIn(trace).find(({ of }) => of === 'calls')).not.toHaveProperty('toMs');
});

test('an episode’s entries are read as often when 8,000 are pending as when 500 are', () => {
  function readsPerEpisode(pending: number): number {
    const history = new BoundedHistory({ budget: 300, landmarks: new Landmarks() });
    const process = new ProcessLife(1, 0);
    let reads = 0;
    let id = 0;
    const step = (index: number, from: string, to: string): Entry => ({
      id: id++,
      atMs: id,
      place: { process, name: undefined, key: 'retry', machine: 'retry', input: {}, index },
      get body() {
        reads++;
        return { kind: 'step' as const, event: { type: 'call' }, from, to, effects: [] };
      },
    });
    for (let done = 0; done < 16_000; done += pending) {
      const episodes = Array.from({ length: pending }, () => history.begin());
      episodes.forEach((episode, index) => history.add(episode, step(index, 'idle', 'trying')));
      episodes.forEach((episode, index) => {
        history.add(episode, step(index, 'trying', 'idle'));
        history.end(episode);
      });
    }
    return reads / 16_000;
  }
  expect(readsPerEpisode(8000)).toBeLessThan(1.5 * readsPerEpisode(500));
});
