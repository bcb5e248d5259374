/** `open` reads a recording with other code than `check` does, and has to tell the same story. */
import { expect, test } from 'vitest';
import { tellFalseBelief } from '../analysis/check/gate-story.ts';
import { recordingOf } from '../analysis/facts/recording.ts';
import { writeTrace } from '../trace/ndjson.ts';
import { Scene, type ScriptedProcess, type ScriptedTurn, timeoutMs } from '../trace/recording/fixtures/scene.ts';
import { historyOfTraces, readClientTraces } from './client-trace.ts';
import { explainIncidents } from './explain.ts';

function storiesOf(scene: Scene, permits = 1): { check: string[]; open: string[] } {
  const { header, records } = scene.trace();
  const trace = { header: { ...header, startedAt: '2026-12-22T04:00:00.000Z' }, records };
  const text = writeTrace(trace).replaceAll('/n-lock-', permits > 1 ? `/n-lease-of-${permits}-lock-` : '$&');
  const bytes = new TextEncoder().encode(text);
  const traces = readClientTraces([{ name: 'night.ndjson', bytes: bytes.length, head: bytes, pieces: () => [bytes] }]);
  const evidence = traces.map(({ trace: log }) => ({ sessions: log.sessions, log }));
  const [opened] = explainIncidents(historyOfTraces(traces, { path: () => true }), { names: new Map(), evidence });
  const [check, open] = [recordingOf(trace).account, opened!.account].map((account) =>
    account.falseBeliefs.map((belief) => tellFalseBelief(account, belief)),
  );
  return { check: check!, open: open! };
}

const both = (story: unknown) => ({ check: [story], open: [story] });

/** Ana takes a permit and freezes past her session. Then Bo gets a permit. */
function frozenAna(isObserved: boolean, permits: number, before?: (take: Take, scene: Scene) => void) {
  const scene = new Scene();
  scene.sequence = 7;
  if (isObserved) scene.observe({ observer: 'watching' });
  let token = 0;
  const take: Take = (name, process = scene.start(name)) => {
    const turn = process.enter(process.connect(), '/gate', isObserved ? 0 : null, permits);
    process.step(turn.id, { type: 'replied' }, 'held', { type: 'held', path: turn.znode, token: ++token });
    return { process, turn };
  };
  const ana = take('ana');
  before?.(take, scene);
  ana.process.isRunning = false;
  scene.wait(timeoutMs + 100);
  if (isObserved) scene.delete(ana.turn.znode);
  return { scene, take, ana, bo: take('bo') };
}

type Take = (name: string, process?: ScriptedProcess) => { process: ScriptedProcess; turn: ScriptedTurn };

test('a process that is killed while it is wrong was wrong at least until its last sign of life', () => {
  const { scene, ana } = frozenAna(true, 1);
  scene.wait(2000);
  ana.process.write({ kind: 'beat' });
  ana.process.end('kill');
  scene.wait(1000);
  expect(storiesOf(scene)).toEqual(
    both('ana wrongly believed for at least 2 s that it held /gate. Meanwhile, bo held the lock.'),
  );
});

test('a process whose sessions overlap has one name', () => {
  const { scene, take, ana, bo } = frozenAna(true, 1);
  const next = bo.process.enter(bo.process.connect(), '/gate');
  bo.process.release(bo.turn);
  bo.process.release(bo.process.hold(next));
  take('bo', bo.process);
  scene.wait(2000);
  ana.process.learnOfExpiry(ana.turn);
  expect(storiesOf(scene)).toEqual(
    both('ana wrongly believed for 2 s that it held /gate. Meanwhile, bo held the lock.'),
  );
});

test('without an observer, a killed holder isn’t taken to have held its permit any longer', () => {
  const { scene, take, ana, bo } = frozenAna(false, 2, (take) => take('cy').process.end('kill'));
  const dee = take('dee');
  scene.wait(2000);
  for (const { process, turn } of [bo, dee]) process.release(turn);
  ana.process.learnOfExpiry(ana.turn);
  const story = /^ana wrongly believed for at least 2 s .* Meanwhile, bo and dee each held a permit, so the limit/;
  expect(storiesOf(scene, 2)).toEqual(both(expect.stringMatching(story)));
});

test('without an observer, a holder in doubt has held its permit until the release that the server confirmed', () => {
  const { scene, take, ana, bo } = frozenAna(false, 2);
  bo.process.step(bo.turn.id, { type: 'suspended' }, 'doubtful.silent', { type: 'doubted' });
  const cy = take('cy');
  scene.wait(2000);
  for (const { process, turn } of [bo, cy]) process.release(turn);
  ana.process.learnOfExpiry(ana.turn);
  const story = /^ana wrongly believed for at least 2 s .* Meanwhile, bo and cy each held a permit, so the limit/;
  expect(storiesOf(scene, 2)).toEqual(both(expect.stringMatching(story)));
});

test('without an observer, a later holder is recognised although the lock’s znode was created anew', () => {
  const { scene, ana } = frozenAna(false, 1, (_take, scene) => (scene.sequence = 0));
  scene.wait(2000);
  ana.process.learnOfExpiry(ana.turn);
  const story = 'ana wrongly believed for at least 2 s that it held /gate. Meanwhile, bo held the lock.';
  expect(storiesOf(scene)).toEqual(both(story));
});
