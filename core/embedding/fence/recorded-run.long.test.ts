/**
 * The fixtures are recordings of real processes on the embedded ensemble, with an observer.
 *
 * In `freeze`, three replicas run `withLock(withRetry(withBreaker(…)))`, and billing-1 gets SIGSTOP during its first call.
 * In `election`, two clients stand for election, and the leader gets SIGKILL.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, onTestFinished, test } from 'vitest';
import { callZootrope } from '../../node/fixtures/call-zootrope.ts';
import { mermaidOf, resolveRun, staticView } from '../../node/views/index.ts';
import { abbreviate } from '../../pictures/recording/wording.ts';
import { markupOf } from '../../pictures/shapes/svg.ts';
import { describeStage } from '../../pictures/stage/paint/describe.ts';
import { instantAt } from '../../pictures/stage/track.ts';
import { chainOf } from '../../pictures/stage/why.ts';
import { finishedStrip } from '../../pictures/strip/finished-strip.ts';
import { compactHeight, planStrip } from '../../pictures/strip/plan-strip.ts';
import { readTrace, writeTrace } from '../../trace/ndjson.ts';
import type { Draft, RecordingGap, Trace, TraceHeader } from '../../trace/record.ts';
import { debuggedRecording } from './recorded-run.ts';

function fixture(name: string): Trace {
  const bytes = readFileSync(new URL(`fixtures/recorded-${name}.ndjson.gz`, import.meta.url));
  return readTrace(gunzipSync(bytes).toString());
}

const freeze = fixture('freeze');
const election = fixture('election');

/** @param drafts in any order. The trace ends with the last of them. */
function traceOf(header: TraceHeader, drafts: readonly Draft[], endMs?: number): Trace {
  const sorted = drafts.filter(({ kind }) => kind !== 'end').sort((a, b) => a.atMs - b.atMs);
  const end: Draft = { atMs: endMs ?? sorted.at(-1)?.atMs ?? 0, actor: 'run', cause: null, kind: 'end', why: 'time' };
  return { header, records: [...sorted, end].map((record, seq) => ({ ...record, seq, cause: null })) };
}

function gapRecords(gap: Pick<RecordingGap, 'of' | 'why' | 'process'>, fromMs: number, toMs: number): Draft[] {
  const base = {
    actor: gap.process ?? 'run',
    cause: null,
    kind: 'fault',
    fault: { type: 'gap', ...gap, fromMs, toMs },
  } as const;
  return [
    { ...base, atMs: fromMs, change: 'begins' },
    { ...base, atMs: toMs, change: 'ends' },
  ];
}

const stepsOf = (trace: Trace, isLive = false): string[] =>
  debuggedRecording(trace, { isLive }).stage.steps.map(({ text }) => text);

function pictureOf(trace: Trace, view: string): string {
  const { draw, initial } = staticView(resolveRun({ trace }), { view });
  return markupOf(draw(initial, 'file'))
    .replace(/<(title|desc|style)\b.*?<\/\1>|<[^>]*>/gs, ' ')
    .replace(/\s+/g, ' ');
}

function spansOf(trace: Trace, lane: string): [label: string | undefined, fromS: number, toS: number][] {
  const { spans } = debuggedRecording(trace).figure.lanes.find(({ id }) => id === lane)!;
  const seconds = (ms: number): number => Math.round(ms / 100) / 10;
  return spans
    .filter(({ look }) => look !== 'none')
    .map(({ label, fromMs, toMs }) => [label, seconds(fromMs), seconds(toMs)]);
}

function saved(trace: Trace): string {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-recording-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'recording.ndjson'), writeTrace(trace));
  return join(folder, 'recording.ndjson');
}

async function verdictsOf(trace: Trace): Promise<Record<string, string | number>> {
  const { exit, stdout } = await callZootrope('check', saved(trace), '--json');
  const { claims } = JSON.parse(stdout) as { claims: { id: string; verdict: string }[] };
  return { exit, ...Object.fromEntries(claims.map(({ id, verdict }) => [id, verdict])) };
}

describe('a holder that freezes', () => {
  test('the timeline names the freeze, the expiry and the false belief', () => {
    const picture = pictureOf(freeze, 'timeline');
    for (const words of ['frozen for 7.6 s', 'billing-1’s session expires', 'billing-1 is wrong for 3.6 s'])
      expect(picture).toContain(words);
    expect(spansOf(freeze, '/zookeeper').slice(1, 4)).toEqual([
      ['held by billing-1', 1.1, 5.5],
      ['held by billing-2', 5.5, 8.4],
      ['held by billing-3', 8.4, 9.9],
    ]);
    expect(spansOf(freeze, 'billing-2/breaker').map(([label]) => label)).toEqual([
      'closed',
      'open',
      'half-open',
      'closed',
    ]);
  });

  test('a short turn still names its holder, by the part in which the names differ', () => {
    const { spans } = debuggedRecording(freeze).figure.lanes[0]!;
    expect(spans.slice(1, 4).map(({ shortest }) => shortest)).toEqual(['…1', '…2', '…3']);
    expect(abbreviate('eu-worker', ['eu-worker', 'us-worker'])).toBe('eu…');
    expect(abbreviate('eu-a-1', ['eu-a-1', 'eu-b-1'])).toBe('eu-a-1');
  });

  test('the stage and the sequence diagram show the false belief', () => {
    const [, , first, second] = describeStage(debuggedRecording(freeze).stage, instantAt(6000));
    expect(first).toMatch(/^billing-1: frozen; believes: I hold the lock, which is false/);
    expect(second).toMatch(/^billing-2: believes: I hold the lock; try 1 of 4/);
    expect(pictureOf(freeze, 'stage')).toContain('session: expired');
    expect(pictureOf(freeze, 'messages')).toContain('still claims the lock');
    expect(mermaidOf(resolveRun({ trace: freeze }), { view: 'messages' })).toContain('session expires');
  });

  test('every try that reached the service is told, and a refused one is told as refused', () => {
    const sends = freeze.records.filter(
      (record) => record.kind === 'send' && record.to === 'service' && record.message.type === 'call',
    );
    expect(stepsOf(freeze).filter((text) => text.includes('calls the service'))).toHaveLength(sends.length);
    expect(stepsOf(freeze)).toContain(
      'billing-2’s breaker refuses try 4, which never reaches the service. billing-2 gives up after 4 tries.',
    );
  });

  test('“Why?” leads from the second holder back to the freeze', () => {
    const { stage, why } = debuggedRecording(freeze);
    const { links } = chainOf(why, stage.steps.find(({ isHarm }) => isHarm)!.seq);
    expect(links.map(({ caption }) => caption)).toEqual([
      'billing-1 freezes.',
      'ZooKeeper expires billing-1’s session and deletes its znode, so billing-1 no longer holds the lock. billing-1 doesn’t know that.',
      'billing-2 takes the lock. billing-1 and billing-2 claim /billing at the same time, and billing-1 is wrong.',
    ]);
  });

  test('a live recording ends with the present', () => {
    const sofar = traceOf(
      freeze.header,
      freeze.records.filter(({ atMs }) => atMs < 6000),
    );
    expect(stepsOf(sofar, true).at(-1)).toBe(
      'Right now, billing-1 is frozen, and wrongly believes that it holds the lock; billing-2 believes that it holds the lock; billing-3 waits for the lock.',
    );
  });

  test('without an observer, the next holder shows who was wrong, and nothing claims to know the server', () => {
    const header = { ...freeze.header, recording: { ...freeze.header.recording!, isObserved: false } };
    const blind = traceOf(
      header,
      freeze.records.filter(({ kind }) => kind !== 'znode' && kind !== 'session'),
    );
    const all = [...['timeline', 'stage', 'messages'].map((view) => pictureOf(blind, view)), ...stepsOf(blind)].join(
      ' ',
    );
    expect(all).toContain('billing-1 wrongly believed for at least 3.6 s that it held /billing.');
    expect(all).toContain('ZooKeeper not observed');
    expect(all).not.toMatch(/held by|session expires|lock-0/);
  });

  test('the strip has all ten lanes, or says how many it leaves out', () => {
    const strip = finishedStrip(debuggedRecording(freeze).figure);
    const namesAt = (height: number): string[] =>
      planStrip(strip, { width: 800, height }).rows.map(({ row }) => row.name);
    expect(namesAt(compactHeight(strip))).toHaveLength(10);
    expect(namesAt(80)).toEqual(['/billing', 'billing-1', 'billing-2', '7 more']);
  });
});

test('a killed leader keeps the lead on the server until its session expires, and believes nothing', () => {
  expect(spansOf(election, '/zookeeper').map(([label]) => label)).toEqual([
    'free',
    'led by ana',
    'still led by ana',
    'led by bo',
    'free',
  ]);
  expect(pictureOf(election, 'timeline')).toContain('is killed');
  expect(debuggedRecording(election).figure.bands).toEqual([]);
});

test('nothing is drawn or told inside a gap, and a state doesn’t outlast it', () => {
  const kept = freeze.records.filter(({ actor, atMs }) => !actor.startsWith('billing-2') || atMs < 6300 || atMs > 9000);
  const gapped = traceOf(freeze.header, [
    ...kept,
    ...gapRecords({ of: 'all', why: 'dropped', process: 'billing-2' }, 6300, 9000),
  ]);
  for (const lane of ['billing-2', 'billing-2/calls', 'billing-2/breaker'])
    expect(spansOf(gapped, lane).filter(([, fromS, toS]) => fromS < 9.3 && toS > 6.3)).toEqual([
      ['not recorded', 6.3, 9],
    ]);
  // The gap hides nothing of the process that was wrong.
  expect(debuggedRecording(gapped).figure.bands).toEqual(debuggedRecording(freeze).figure.bands);
  expect(describeStage(debuggedRecording(gapped).stage, instantAt(7000))).toContain('billing-2: unknown: a gap.');
  expect(stepsOf(gapped).join(' ')).toContain(
    'billing-2 couldn’t write its records, so nothing is known about it for the next 2.7 s.',
  );
});

test('a history that starts 20 minutes in keeps its times, and its axis starts there', () => {
  const laterMs = 1_200_000;
  const header = { ...freeze.header, recording: { ...freeze.header.recording!, fromMs: laterMs } };
  const shifted = freeze.records.map((record) => ({ ...record, atMs: record.atMs + laterMs + 1 }));
  const trace = traceOf(header, [...gapRecords({ of: 'lock', why: 'trimmed' }, 0, laterMs), ...shifted]);
  expect(debuggedRecording(trace).figure.startMs).toBe(laterMs);
  expect(pictureOf(trace, 'timeline')).toContain('frozen for 7.6 s');
  expect(stepsOf(trace)[0]).toContain('is left out');
});

test('a lock that is trimmed sooner than the calls is shown from where its record is whole', () => {
  const trace = traceOf(freeze.header, [...freeze.records, ...gapRecords({ of: 'lock', why: 'trimmed' }, 0, 3000)]);
  expect(debuggedRecording(trace).figure.startMs).toBe(3000);
});

test('a process that has released the lock doesn’t have it in hand, even if its znode stays', () => {
  const deletion = freeze.records.find((record) => record.kind === 'znode' && record.why === 'released')!;
  const sofar = freeze.records.filter((record) => record !== deletion && record.atMs < deletion.atMs + 500);
  const { stage } = debuggedRecording(traceOf(freeze.header, sofar), { isLive: true });
  expect(stage.lock!.holder.slice(-2).map(([, , who]) => who)).toEqual(['billing-2', null]);
  expect(stage.steps.at(-1)!.text).toContain('the lock belongs to a znode that billing-2 has left behind');
});

test('of twelve processes, each has a lane, and those who claimed the lock together have cards', () => {
  const names = Array.from({ length: 9 }, (_, index) => `a-worker-${index + 1}`);
  const sessions = names.map((name) => [`${name}/session`, { machine: 'session', input: {} }] as const);
  const header = { ...freeze.header, cast: { ...freeze.header.cast, ...Object.fromEntries(sessions) } };
  const { figure, stage } = debuggedRecording({ ...freeze, header });
  expect(figure.lanes.map(({ name }) => name)).toEqual(expect.arrayContaining(names));
  expect(stage.boxes.map(({ name }) => name)).toEqual([
    'ZooKeeper',
    'Service',
    'billing-1',
    'billing-2',
    'billing-3',
    '9 others',
  ]);
});

test('hundreds of concurrent calls are counted, and none is lost', () => {
  const { recording } = freeze.header;
  const header = {
    ...freeze.header,
    cast: { 'api/breaker': { machine: 'breaker', input: {} } },
    recording: { zeroMs: 0, fromMs: 0, isObserved: false, locks: [], pids: recording!.pids },
  };
  const base = { actor: 'api/breaker', cause: null } as const;
  const records = Array.from({ length: 300 }, (_, index): Draft[] => {
    const call = { type: 'call', call: `call#${index}` };
    const settled = { ...call, type: 'settled', outcome: { type: index % 10 === 0 ? 'failed' : 'succeeded' } };
    const step = { ...base, kind: 'step', from: 'closed', to: 'closed' } as const;
    return [
      { ...step, atMs: 3 * index, event: call, effects: [call] },
      { ...base, atMs: 3 * index, kind: 'send', to: 'service', message: call },
      { ...step, atMs: 3 * index + 10, event: settled, effects: [settled] },
    ];
  });
  const trace = traceOf(header, records.flat());
  expect(stepsOf(trace).slice(1, -1)).toEqual([
    'Within a second, api calls the service 300 times, gets 270 answers and has 30 failures.',
  ]);
  expect(debuggedRecording(trace).figure.lanes[0]).toMatchObject({ name: 'api calls', rows: 4 });
});

const empty = traceOf(
  { ...freeze.header, cast: {}, recording: { zeroMs: 0, fromMs: 0, isObserved: true, locks: [], pids: {} } },
  [],
);

test.each(['timeline', 'stage', 'messages'])('an empty recording has a %s', (view) => {
  expect(pictureOf(empty, view)).toContain('No process has used');
  expect(markupOf(staticView(resolveRun({ trace: empty }), { view }).draw(0, 'file'))).not.toMatch(/NaN|Infinity/);
});

describe('the commands', { timeout: 60_000 }, () => {
  test('check passes only what was at risk and is fully recorded', async () => {
    const alone = election.records.filter(({ actor }) => !actor.startsWith('bo'));
    const unobserved = [...election.records, ...gapRecords({ of: 'server', why: 'unobserved' }, 2000, 3000)];
    const trimmed = [...election.records, ...gapRecords({ of: 'lock', why: 'trimmed' }, 2000, 3000)];
    const claimsOf = (drafts: readonly Draft[]) => verdictsOf(traceOf(election.header, drafts));
    expect(await verdictsOf(freeze)).toEqual({
      exit: 1,
      'one-holder': 'broken',
      'true-beliefs': 'broken',
      'calls-succeed': 'broken',
    });
    expect(await verdictsOf(election)).toEqual({ exit: 0, 'one-holder': 'holds', 'true-beliefs': 'holds' });
    expect(await claimsOf(alone)).toMatchObject({ exit: 1, 'one-holder': 'unknown' });
    expect(await claimsOf(unobserved)).toEqual({ exit: 1, 'one-holder': 'holds', 'true-beliefs': 'unknown' });
    expect(await claimsOf(trimmed)).toEqual({ exit: 1, 'one-holder': 'unknown', 'true-beliefs': 'unknown' });
    expect(await verdictsOf(empty)).toEqual({ exit: 1, 'something-recorded': 'unknown' });
  });

  test('check doesn’t pass a recording whose other lock it hasn’t judged', async () => {
    const { header, records } = election;
    const locks = [...header.recording!.locks, { path: '/other', turns: 2 }];
    const verdicts = await verdictsOf({ header: { ...header, recording: { ...header.recording!, locks } }, records });
    expect(verdicts).toEqual({ exit: 1, 'one-holder': 'holds', 'true-beliefs': 'holds', 'other-locks': 'unknown' });
  });

  test('open tells each process of a recording apart, and the expiry that the observer saw', async () => {
    const file = saved(freeze);
    const { stdout } = await callZootrope('open', file, '--out', `${file}.svg`);
    expect(stdout).toContain('billing-2 gets the lock');
    expect(stdout).toMatch(/billing-1’s session/);
    expect(stdout).not.toContain('closes its session');
  });
});
