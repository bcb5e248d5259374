import { expect, test } from 'vitest';
import { harmThroughout } from '../../core/pictures/fixtures/harm-throughout.ts';
import { entry, registration } from '../../core/pictures/timeline/lanes/session.ts';
import { registersOwnEntry } from './lesson.ts';
import { type Line, story } from '../../core/analysis/check/fixtures/story.ts';
import { foundInTheEnd } from '../../core/analysis/check/found-in-the-end.ts';
import { stepsInto } from '../../core/analysis/facts/steps.ts';
import { claimed, played } from '../../core/analysis/check/fixtures/played.ts';
import { harms } from '../../core/pictures/timeline/lanes/bands.ts';
import type { RegistrarInput } from '../../core/machines/registry/registrar.ts';
import type { Fault } from '../../core/simulator/scenario/faults.ts';
import { timelineOf } from '../../core/pictures/timeline/timeline-of.ts';
import type { Timeline } from '../../core/pictures/timeline/timeline.ts';
import { serviceRun } from '../kit/fixtures/service-run.ts';

const looks: Line = ['client/lookup', 'notified', 'looking'];
const finds: Line = ['client/lookup', 'replied', 'found'];
const findsNothing: Line = ['client/lookup', 'replied', 'missing'];

test('what counts is what clients find in the end, and for how long they have not is measured', () => {
  expect(foundInTheEnd(story([looks, findsNothing, looks, finds]))).toMatchObject({ verdict: 'holds', measured: 0 });
  const lost = story([looks, finds, looks, findsNothing, ['ana/registrar', 'x', 'registered']]);
  expect(foundInTheEnd(lost)).toMatchObject({ verdict: 'broken', records: [3], measured: 2 });
});

test('a run that was cut short, or in which nobody looks, does not tell', () => {
  expect(foundInTheEnd(story([looks, finds], { cutShort: true })).verdict).toBe('unknown');
  expect(foundInTheEnd(story([['ana/registrar', 'x', 'registered']])).verdict).toBe('unknown');
});

/** Ana connects in a session, and registers with this outcome. */
function registers(...tries: [sessionId: string, error: string | null][]) {
  const trace = story(
    tries.flatMap(([sessionId]): Line[] => [
      ['ana/session', 'received', 'connected', { type: 'connected', sessionId }],
      ['ana/registrar', 'connected', 'registering'],
      ['ana/registrar', 'replied', 'registered'],
    ]),
  );
  tries.forEach(([, error], i) => {
    const record = trace.records[3 * i + 2]!;
    if (record.kind === 'step') Object.assign(record.event, { id: 'register', error });
  });
  return trace;
}

test('an entry that is already there is one’s own only if the same session made it', () => {
  expect(registersOwnEntry(registers(['0x1', null], ['0x1', 'NodeExists'])).verdict).toBe('holds');
  expect(registersOwnEntry(registers(['0x1', null], ['0x2', null])).verdict).toBe('holds');
  expect(registersOwnEntry(registers(['0x1', null], ['0x2', 'NodeExists']))).toMatchObject({
    verdict: 'broken',
    records: [5],
  });
});

test('a service with an entry is found, even if the client that looked has lost its own session', () => {
  const how = { knobs: { silenceMs: 0 }, decisions: ['pause:server-1@119.494-12019.494'] };
  expect(claimed('session/corrected', 'back-on-the-list', how)).toMatchObject({ verdict: 'holds', measured: 0 });
});

test('an entry’s znode identifies its owner, even if the reply to its creator was lost', () => {
  const calm = { knobs: { goneMs: 0 } };
  const answer = played('registration/as-written', calm).records.find((record) => {
    if (record.kind !== 'send' || record.to !== 'ana/session') return false;
    const { body } = record.message as { type: string; body?: { op: string; path?: string } | null };
    return body?.op === 'create' && body.path === '/services/ana';
  })!;
  const how = { ...calm, decisions: [`drop:${answer.seq}`] };
  expect(registersOwnEntry(played('registration/as-written', how)).verdict).toBe('holds');
});

test('nobody is registered in vain who is dead', () => {
  const dies = { knobs: { goneMs: 0 }, decisions: ['kill:ana@6000'] };
  expect(claimed('registration/as-written', 'never-found-again', dies)).toMatchObject({ didNotOccur: true });
});

test('a session that nobody replaces is told from an entry that nobody makes again', () => {
  expect(claimed('session/as-written', 'gone-for-good').verdict).toBe('holds');
  const restarted = { knobs: { silenceMs: 0 }, decisions: ['kill:ana@200-1200'] };
  expect(claimed('session/as-written', 'gone-for-good', restarted)).toMatchObject({ didNotOccur: true });
});

test('an entry of a dead process is taken for one’s own also if it has gone by the time that the answer is heard', () => {
  const restartedMs = 9000;
  const hears = stepsInto(played('registration/as-written'), 'registrar', 'registered').find(
    ({ atMs }) => atMs > restartedMs,
  )!;
  const how = { decisions: [`pause:ana@${hears.atMs - 0.5}-${hears.atMs + 12_000}`] };
  expect(claimed('registration/as-written', 'takes-another', how).verdict).toBe('holds');
});

/** Ana registers, and something happens to her at 6 s. */
function draw(strategy: RegistrarInput['strategy'], type: 'kill' | 'pause', forMs: number): Timeline {
  const fault: Fault = { type, process: 'ana', fromMs: 6000, toMs: 6000 + forMs };
  const { trace, words } = serviceRun(strategy, { timeoutMs: 10_000, servers: 1 }, [fault]);
  const lanes = [entry('ana', 'The entry'), registration('ana')];
  return timelineOf(trace, {
    harms: harmThroughout,
    lanes,
    bands: [harms(['entry', 'ana'], 'not found', 'gone')],
    words,
    endMs: 25_000,
  });
}

/** A lane as text, in whole seconds: `6–14 ghost holds`. */
function lane({ lanes }: Timeline, id: string): string[] {
  const s = (ms: number) => Math.round(ms / 1000);
  const spans = lanes.find((lane) => lane.id === id)?.spans ?? [];
  const drawn = spans.filter(({ look, fromMs, toMs }) => look !== 'none' && toMs - fromMs > 100);
  return drawn.map(({ fromMs, toMs, look, tone, wrong }) =>
    [`${s(fromMs)}–${s(toMs)}`, look, tone, wrong && 'wrong'].filter(Boolean).join(' '),
  );
}

test('an entry outlives its process as a ghost, and leaves a gap that does harm to a new one that counts on it', () => {
  const figure = draw('once', 'kill', 3000);
  expect(lane(figure, 'entry')).toEqual(['0–6 ground holds', '6–14 ghost holds', '14–25 gap harm']);
  expect(lane(figure, 'ana')).toEqual(['0–6 bar holds', '9–14 bar holds', '14–25 bar holds wrong']);
  expect(figure.bands).toMatchObject([{ between: ['entry', 'ana'], toMs: 25_000 }]);
  expect(figure.arrows).toMatchObject([
    { from: 'ana', to: 'entry', refused: true, label: 'refused: the znode exists' },
  ]);
});

test('who waits for the old entry to go is never wrong', () => {
  const figure = draw('ownEntry', 'kill', 3000);
  expect(lane(figure, 'entry')).toEqual(['0–6 ground holds', '6–14 ghost holds', '14–25 ground holds']);
  expect(lane(figure, 'ana')).toEqual(['0–6 bar holds', '9–14 thin waits', '14–25 bar holds']);
  expect(figure.bands).toEqual([]);
});

test('the entry of a frozen process is no ghost, and its gap harms nobody until that wakes up', () => {
  const figure = draw('once', 'pause', 15_000);
  expect(lane(figure, 'entry')).toEqual(['0–14 ground holds', '14–21 gap done', '21–25 gap harm']);
});
