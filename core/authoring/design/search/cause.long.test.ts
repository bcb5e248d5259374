import { describe, expect, test } from 'vitest';
import { describeSequence } from '../../../pictures/sequence/describe-sequence.ts';
import { drawSequence } from '../../../pictures/sequence/draw-sequence.ts';
import { excerptAtRow } from '../../../pictures/sequence/excerpt.ts';
import { mermaidSequence } from '../../../pictures/sequence/mermaid-sequence.ts';
import type { Disturbance } from '../../../machines/program/design-protocol.ts';
import { designSequence } from '../diagram/design-sequence.ts';
import { designOf } from '../fixtures/design-of.ts';
import { searchFixture, searchOf } from '../fixtures/search-of.ts';
import { transcriptOf } from '../fixtures/transcript.ts';
import { withCause } from './cause.ts';

async function diagramOf(source: string, ...disturbances: Disturbance[]) {
  const [designCase] = (await designOf(source)).cases;
  const run = designCase!.run(disturbances);
  return designSequence(
    [withCause(designCase!, { ...run, claims: run.claims.filter(({ holds }) => !holds) })],
    'Breaks',
  );
}

const cast = `const a = participant('A'), b = participant('B'), c = store('Store', { n: 0 });`;
const start = (index: number, atMs: number): Disturbance => ({ kind: 'start', start: index, atMs });
const delay = (who: string, other: string, nth: number): Disturbance => ({
  kind: 'delay',
  who,
  other,
  nth,
  forMs: 3000,
});

const checkThenAct = `${cast}
  async function take(me) { if (await quiet(() => c.get('n')) === 0) { await c.incr('n'); } }
  at(0, a, take); at('1s', b, take); claim.always('Once', () => c.get('n') < 2);`;

describe('the race', () => {
  test.each<[string, string, Disturbance, string[]]>([
    ['check, then act', checkThenAct, start(1, 0), ['B’s “GET n” now comes before A’s “INCR n”.']],
    [
      'a write between a read and a write',
      `${cast} const r = participant('R', { tag: [], SADD() { this.tag.push(1); }, SMEMBERS() { return this.tag; }, DEL() { this.tag = []; } });
      at(0, a, async () => { await r.SMEMBERS(); await r.DEL(); }); at('1s', b, () => r.SADD()); at('2s', a, () => r.DEL());`,
      start(1, 1),
      ['B’s “SADD” now comes between A’s “SMEMBERS” and “DEL”.'],
    ],
    [
      'a read that is stale when it is used elsewhere',
      `${cast} const cache = participant('Cache', { fill(n) { this.isStale = Date.now() > 1000 && n === 0; } });
      at(0, a, async () => cache.fill(await c.get('n'))); at('1s', b, () => c.set('n', 1));
      claim.always('Fresh', () => !cache.isStale);`,
      delay('a', 'd', 1),
      ['B’s “SET n = 1” now comes between A’s “GET n” and “fill 0”.'],
    ],
    [
      'two requests of one service',
      `${cast} const api = participant('API', { async take() { await c.set('n', await c.get('n') + 1); } });
      at(0, a, () => api.take()); at('1s', b, () => api.take());`,
      start(1, 0),
      ['API’s “GET n” for B now comes before API’s “SET n = 1” for A.'],
    ],
    [
      'a cancellation that overtakes',
      `${cast} at(0, a, () => timeout('1s', () => c.set('room', 1)).catch(() => c.del('room')));`,
      delay('a', 'c', 1),
      ['A’s “DEL room” now overtakes A’s “SET room = 1”.'],
    ],
    [
      'replies',
      `${cast} const api = participant('API', { find: (text) => text });
      for (const n of [0, 1]) at(n * 1000, a, async (me) => { me.shown = await api.find('q' + n); });`,
      delay('a', 'd', 1),
      ['API’s reply “q1” now comes before API’s reply “q0”.'],
    ],
    [
      'an expiry',
      `${cast} at(0, [a, b], () => c.set('k', 1, { ifAbsent: true, ttl: '1s' }));`,
      start(1, 2000),
      ['“k expires” at Store now comes before B’s “SET k = 1 if absent, TTL 1 s”.'],
    ],
    [
      'an await inside a method',
      `${cast} const w = participant('W', { n: 1, async take() { if (this.n) { await sleep(9); this.n--; } } });
      at(0, a, () => w.take()); at('1s', b, () => w.take());`,
      start(1, 2),
      ['B’s “take” now arrives while W is still handling A’s “take”.'],
    ],
    [
      'two calls that read the same',
      `${cast} const d = participant('D', { n: 0, add() { this.n++; } });
      for (const time of [0, 1000]) at(time, a, () => d.add());`,
      delay('a', 'd', 1),
      ['A’s “add” now overtakes the one before.'],
    ],
    [
      'replicas',
      `${cast} const all = [c, store('Copy')];
      at(0, a, () => all.map((each) => each.set('n', 1))); at('1s', b, () => all.map((each) => each.get('n')));`,
      start(0, 2000),
      ['At Store and Copy, B’s “GET n” now comes before A’s “SET n = 1”.'],
    ],
    [
      'ZooKeeper',
      `${cast} const zk = zookeeper('Z', { znodes: { '/n': '0' } });
      async function add() { await zk.getData('/n'); await zk.setData('/n', '1'); } at(0, a, add); at('1s', b, add);`,
      start(1, 0),
      ['B’s “getData /n” now comes before A’s “setData /n = 1”.'],
    ],
    [
      'nothing for different keys',
      `${cast} at(0, a, () => c.incr('x')); at(9, b, () => c.incr('y'));`,
      start(0, 20),
      [],
    ],
    ['nothing for two reads', `${cast} at(0, a, () => c.get('n')); at(9, b, () => c.get('n'));`, start(0, 20), []],
  ])('%s', async (_, source, disturbance, notes) => {
    const diagram = await diagramOf(source, disturbance);
    expect(diagram.notes).toEqual(notes);
    expect(diagram.rows.filter(({ isRacing }) => isRacing).length > 1).toBe(notes.length > 0);
  });

  test('is marked in every format, even inside `quiet`', async () => {
    const diagram = await diagramOf(checkThenAct, start(1, 0));
    expect(transcriptOf(diagram).slice(0, 3)).toEqual(['B->Store: GET n *', 'Store-->B: 0', 'A->Store: INCR n *']);
    expect(describeSequence(diagram)).toContain('B to Store: GET n. Part of the race.');
    expect(mermaidSequence(diagram)).toContain('GET n · the race');
    expect(drawSequence(diagram, 600).shapes.filter(({ look }) => look === 'fill waits')).toHaveLength(3);
  });

  test('stays in the excerpt of a long run', async () => {
    const diagram = await diagramOf(
      `${cast} at(0, a, () => c.set('n', 1)); at(9, b, () => c.set('n', 2));
      at(99, a, async (me) => { for (let i = 0; i < 130; i++) await c.set('other', i); me.isDone = true; });
      claim.always('C', () => !a.isDone || c.get('n') === 2);`,
      start(0, 20),
    );
    const rows = transcriptOf(excerptAtRow(diagram));
    expect(rows.length).toBeLessThan(120);
    expect(rows.filter((row) => /[*!]$|left out/.test(row))).toHaveLength(4);
  });

  test('is in the notes of a search, even if a mistake ends the run before its second half', async () => {
    const { counterexample } = await searchOf(searchFixture('read-before-create'));
    expect(counterexample!.notes).toEqual(['Mailer’s “GET user” now comes before Signup’s “SET user = {name: Ana}”.']);
  });
});

describe('a restart with nothing to do', () => {
  const kill: Disturbance = { kind: 'kill', who: 'a', atMs: 50, forMs: 10 };
  const loop = `${cast} at(0, a, async () => { for (;;) { await sleep(99); await c.incr('n'); } }); runUntil(500);`;

  test('is pointed out', async () => {
    const diagram = await diagramOf(`${loop} claim('Counts', () => c.get('n') > 0);`, kill);
    expect(diagram.notes).toEqual([expect.stringContaining('onRestart()')]);
    expect(transcriptOf(diagram)).toContain('A [risk]: Doesn’t resume: it has no onRestart()');
  });

  test('isn’t blamed for what was broken before it', async () => {
    const diagram = await diagramOf(`${loop} at(0, b, () => c.set('x')); claim.always('C', () => !c.get('x'));`, kill);
    expect(diagram.notes).toEqual([]);
  });
});
