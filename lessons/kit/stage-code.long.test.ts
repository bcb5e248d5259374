import { describe, expect, test } from 'vitest';
import type { CardBox, CrowdBox, Stage, StageListing } from '../../core/pictures/stage/stage.ts';
import { instantAt, valueAt } from '../../core/pictures/stage/track.ts';
import type { Decision } from '../../core/simulator/scenario/decision.ts';
import { lessons } from '../index.ts';
import { runOf } from './fixtures/means.ts';
import { variantOf } from './model.ts';
import { choicesOf, play } from './run.ts';
import { stageFor } from './stage.ts';

function stageNamed(name: string, decisions: Decision[] = []): Stage {
  const [id, variant = 'as-written'] = name.split('/');
  const lesson = lessons.find((candidate) => candidate.id === id)!;
  const own = variantOf(lesson, variant);
  return stageFor(
    lesson,
    play(lesson, { ...choicesOf(lesson, own, { ...lesson.story.small, ...own.knobs }), decisions }),
  );
}

function card({ boxes }: Stage, id: string): CardBox {
  return boxes.find((box): box is CardBox => box.id === id && box.kind === 'card')!;
}

function listingsOf({ boxes }: Pick<Stage, 'boxes'>): [string, StageListing][] {
  return boxes.flatMap((box) => ('listing' in box && box.listing ? [[box.id, box.listing]] : []));
}

test.each([
  ['lock-recipe', ['cleo: if ((prev = await ahead(me))) { assumes I’m next']],
  ['lock-recipe/corrected', []],
  ['lock-recipe/holder', []],
  ['two-holders', ['ana: await report.write(text); assumes I hold it']],
  ['two-holders/long-session', []],
  ['two-holders/corrected', []],
  ['lost-watch', ['ana: await refresh(); only the first session']],
  ['lost-watch/only-watches', ["ana: zk.on('expired', () => zk.exists('/price', refresh)); doesn’t read again"]],
  // She uses an old price only while she is cut off.
  ['lost-watch/also-reads', []],
  ['did-it-happen', ['shop: await bank.charge(order); assumes retry is safe']],
  ['did-it-happen/once', ["shop: return 'failed'; only a guess"]],
  ['kazoo-retry', ['ana: return zk.get_children("/") no timeout']],
  ['kazoo-retry/each', []],
  ['idempotency', ['shop-2', 'shop-3'].map((id) => `${id}: if (await store.get(key)) { assumes I’m alone`)],
  ['idempotency/lock', []],
  ['idempotency/stored-failure', ["shop-1: await store.set(key, 'done'); stores a timeout, too"]],
  ['timing-not-load', ["callers: await rateLimit('300 a minute'); assumes a free slot"]],
  ['timing-not-load/spread', []],
  ['runs-twice', ['bo: await bill(customer); assumes I’m first']],
  ['runs-twice/corrected', []],
  ['orphan-lock', ["bo: console.warn(error); // It's ephemeral anyway. assumes it’s gone"]],
  ['orphan-lock/corrected', []],
  ['timing-not-load/local', ['callers: const permit = await semaphoreOfThisProcess(5); counts one process']],
  ['retry-storm', ['app', 'framework'].map((id) => `${id}: for (let attempt = 1; ; attempt++) { retries the retries`)],
])('%s blames %j', (name, expected) => {
  const blamed = listingsOf(stageNamed(name)).flatMap(([id, { lines, blame }]) =>
    blame ? [`${id}: ${lines[blame.line]!.text.trim()} ${blame.note}`] : [],
  );
  expect(blamed).toEqual(expected);
});

test.each([
  ['lock-recipe/corrected', ['while']],
  ['dead-holder/work-timeout', ['const signal = AbortSignal.timeout(20_000);', '{ signal }']],
  [
    'two-holders/corrected',
    [
      'lock.token',
      'export function accepts(token) {',
      'if (token < memory.highest) {',
      'return false;',
      'memory.highest = token;',
      'return true;',
    ],
  ],
  ['lost-watch/corrected', ["zk.on('expired', refresh);"]],
  ['lost-watch/also-reads', ["zk.on('expired', refresh);"]],
  [
    'did-it-happen/pending',
    [
      '{ key: order.id }',
      'pending',
      'export function charge(order, { key }) {',
      'if (!charges.has(key)) {',
      'charges.set(key, debit(order));',
      'return charges.get(key);',
    ],
  ],
  ['two-holders/long-session', ['40']],
  ['did-it-happen/patient', ['10']],
  ['idempotency/claim', ['if (!(await store.claim(key, 5000))) {']],
  [
    'partial-failure/corrected',
    ['id', 'if (db.taken.delete(id)) {', 'db.undone.add(id);', '|| db.undone.has(id)', 'db.taken.add(id);'],
  ],
])('%s changes %j', (name, expected) => {
  const lines = listingsOf(stageNamed(name)).flatMap(([, listing]) => listing.lines);
  const changes = lines.flatMap(({ text, changed }) => (changed ? [text.slice(...changed)] : []));
  expect(new Set(changes)).toEqual(new Set(expected));
});

describe('a card', () => {
  test('shows the two tens as stale from the second read on, and Ana’s as harm once she writes', () => {
    const stage = stageNamed('lock-recipe');
    const [ana, cleo] = [card(stage, 'ana').values[7]!, card(stage, 'cleo').values[7]!];
    const [atMs, seq] = cleo[0]!;
    expect(valueAt(ana, { atMs, seq: seq - 1 })).toEqual({ text: '10', tone: 'calls' });
    for (const track of [ana, cleo])
      expect(valueAt(track, { atMs, seq })).toEqual({ text: '10', tone: 'waits', isFalse: true });
    expect(
      valueAt(
        ana,
        stage.steps.find(({ isHarm }) => isHarm)!,
      )?.tone,
    ).toBe('harm');
  });

  test('goes from its wait to its `finally` block when it gives up', () => {
    expect(card(stageNamed('lock-recipe'), 'bo').line.map(([, , line]) => line)).toEqual([-1, 1, 4, 5, 11, -1]);
  });

  test('numbers fencing tokens as the timeline does', () => {
    const stage = stageNamed('two-holders/corrected');
    expect(['ana', 'bo'].map((id) => card(stage, id).values[0]![0]![2]?.text)).toEqual(['token 1', 'token 2']);
  });

  test('skips the condition of an `if`, and returns to that of a `while`', () => {
    const path = (name: string) => card(stageNamed(name), 'cleo').line.map(([, , line]) => line);
    expect(path('lock-recipe')).toEqual([-1, 1, 4, 5, 7, 8, 9, 11, -1]);
    expect(path('lock-recipe/corrected')).toEqual([-1, 1, 4, 5, 4, 5, 4, 7, 8, 9, 11, -1]);
  });

  test('stays on its line while it is frozen, without a timer', () => {
    const { line, timer } = card(stageNamed('two-holders'), 'ana');
    expect(valueAt(timer, instantAt(1000))).toMatchObject({ toMs: expect.closeTo(4800, -3) });
    expect([valueAt(line, instantAt(3000)), valueAt(timer, instantAt(3000))]).toEqual([2, null]);
    expect(valueAt(line, instantAt(21_000))).toBe(2);
  });

  test('forgets its line and its values when it is killed', () => {
    const kill: Decision = { type: 'fault', fault: { type: 'kill', process: 'ana', fromMs: 10_000 } };
    const { line, values } = card(stageNamed('lost-watch', [kill]), 'ana');
    expect(valueAt(values[3]!, instantAt(9000))?.text).toBe('$10');
    expect([valueAt(line, instantAt(30_000)), valueAt(values[3]!, instantAt(30_000))]).toEqual([-1, null]);
  });
});

test('a caller that gives up still releases its permit', () => {
  const { listing } = stageNamed('timing-not-load/local-three-tries').boxes.find((box) => box.kind === 'crowd')!;
  expect(listing.lines.map(({ text }) => text).join(' ')).toMatch(
    /semaphore.* try \{.*callModel.*\} finally \{.*release.*function callModel.* throw /,
  );
});

test('a crowd has as many green dots as the model has slots, and ends past its last line', () => {
  const { places, listing } = stageNamed('timing-not-load').boxes.find((box): box is CrowdBox => box.kind === 'crowd')!;
  const tones = places.map((track) => valueAt(track, instantAt(700))!.tone);
  expect(tones.filter((tone) => tone === 'holds')).toHaveLength(5);
  expect(new Set(places.map((track) => track.at(-1)![2].line))).toEqual(new Set([listing.lines.length]));
});

test('a breaker’s listing has the open time of its run, and says so if that time grows', () => {
  const shown = (name: string) => card(stageNamed(name), 'breaker').listing.lines.map(({ text }) => text.trim());
  expect(shown('circuit-breaker')).toContain('circuit.openFor(30_000);');
  expect(shown('circuit-breaker/recovery')).toContain('openForMs: { firstMs: 5000, factor: 2, maxMs: 10_000 },');
});

test('a shop whose rival has died isn’t blamed for a race', () => {
  const lesson = lessons.find(({ id }) => id === 'idempotency')!;
  const { choices, min } = lesson.knobs['trouble']!;
  const trouble = min + choices!.indexOf('server dies');
  const stage = stageFor(lesson, runOf(lesson, 'lock', lesson.seed, { trouble, apartMs: 6000, chargeMs: 1000 }));
  expect(card(stage, 'shop-2').listing.blame?.note).toBe('assumes I’m first');
});
