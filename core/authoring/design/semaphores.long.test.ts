/** Semaphores and `withLock` in a design. core/node/design compares generated programs with the real client. */
import { describe, expect, test } from 'vitest';
import { designOf } from './fixtures/design-of.ts';
import { searchOf } from './fixtures/search-of.ts';
import { barsOf, diagramOf, transcriptOf } from './fixtures/transcript.ts';
import { logsOf } from './logs-of.ts';

const cast = `const [a, b, c] = ['A', 'B', 'C'].map((name) => participant(name));
const zk = zookeeper('ZooKeeper', { session: '4s' });
const api = participant('API', { async get(ms) { await sleep(ms); } });
`;

async function logsIn(code: string): Promise<string[]> {
  return logsOf((await designOf(cast + code)).cases[0].asWritten).map(({ text }) => text);
}

const frozen = (code: string, length = '7s'): Promise<string[]> =>
  logsIn(`at(0, a, async () => {
    const permit = await zk.semaphore('/gate', 2);
    const { signal } = permit;
    const look = () => console.log(signal.aborted, permit.state, zk.state);
    ${code}
  });
  at('500ms', () => fault.pause(a, '${length}'));`);

describe('after a freeze', () => {
  test.each([
    "await sleep('1s'); look();",
    'await api.get(1000); look();',
    "await retry({ wait: '1s' }, (n) => { if (n === 1) throw 'busy'; look(); });",
    "await retry({ timeout: '1s' }, (n) => (n === 1 ? api.get(9000) : look()));",
    "await retry({ deadline: '1s' }, () => api.get(9000)).catch(look);",
    "await timeout('1s', () => api.get(9000)).catch(look);",
    'await breaker()(() => api.get(1000)); look();',
    "await sleep('1s'); await zk.exists('/').catch(look);",
    "zk.on('suspended', look);",
  ])('past the session, the permit is doubtful at once: %s', async (code) => {
    expect(await frozen(code)).toEqual(['true doubtful suspended']);
  });

  test('a new session is trusted for its whole timeout, until the client hangs up', async () => {
    expect(await frozen("await sleep('1s'); look(); await sleep(1); look();", '3s')).toEqual([
      'false held connected',
      'true doubtful suspended',
    ]);
  });

  test('timers fire in the order in which they came due, and before any reply', async () => {
    const request = "await zk.exists('/').catch((error) => console.log(error.name));";
    expect(await frozen(`await sleep('1s'); ${request}`)).toEqual(['ConnectionLoss']);
    expect(await frozen("await retry({ timeout: '2s' }, (n) => sleep('1s').then(() => console.log(n)));")).toEqual([
      '1',
    ]);
    expect(await frozen("await timeout('2s', () => api.get(1000)).catch((error) => console.log(error.name));")).toEqual(
      ['TimeoutError'],
    );
  });

  test('a client whose session has expired is connecting again', async () => {
    const code = `at(0, a, async () => {
      await zk.exists('/');
      zk.on('expired', () => console.log(zk.state));
      await fault.partition(a, zk, '20s');
      await sleep('9s');
      console.log(zk.state);
    });`;
    expect(await logsIn(code)).toEqual(['expired', 'connecting']);
  });

  test('a released permit stays released', async () => {
    const code = "await sleep('1s'); await zk.exists('/').catch(() => permit.release()); console.log(permit.state);";
    expect(await frozen(code)).toEqual(['released']);
  });
});

const holders = `async function job(me) {
  me.permit = await zk.semaphore('/gate', 2);
  await sleep('6s');
  await me.permit.release();
}
[a, b, c].forEach((who, index) => at(100 * index, who, job));
claim.always('At most two hold a permit.', () => [a, b, c].filter(({ permit }) => permit?.state === 'held').length <= 2);
`;

describe('a semaphore', () => {
  test('has the real client’s znodes', async () => {
    const code =
      "at(0, a, async () => { await zk.semaphore('/gate', 2); console.log(...(await zk.getChildren('/gate'))); });";
    expect(await logsIn(code)).toEqual([expect.stringMatching(/^_c_[\da-f]+-1-lease-of-2-lock-0000000000$/)]);
  });

  test('is drawn with its size, a bar for every holder, and the one that is wrong', async () => {
    const diagram = await diagramOf(`${cast}${holders}at('1s', () => fault.pause(a, '20s')); at('7s', b, job);`);
    const bars = diagram.periods.filter(({ look }) => look === 'holds' || look === 'mistaken');
    const nameOf = (column: string) => diagram.columns.find(({ id }) => id === column)!.name;
    expect(bars.map(({ column, legend }) => `${nameOf(column)} ${legend}`)).toEqual([
      'A holds a permit',
      'A wrongly thinks it holds a permit',
      'B holds a permit',
      'C holds a permit',
      'B holds a permit',
    ]);
    expect(transcriptOf(diagram).slice(0, 2)).toEqual([
      'A->ZooKeeper: semaphore /gate (2 permits)',
      'ZooKeeper-->A: permit granted',
    ]);
  });

  test('shows a holder as such during its backoff, and as doubtful from the moment that it wakes up', async () => {
    const diagram = await diagramOf(`${cast}at(0, a, async () => {
      await zk.semaphore('/gate', 2);
      await retry({ wait: '1s' }, (n) => { if (n === 1) throw 'busy'; return api.get(1); });
    });
    at('500ms', () => fault.pause(a, '7s'));`);
    expect(barsOf(diagram).filter((bar) => /^(holds|waits|doubts)/.test(bar))).toEqual([
      expect.stringMatching(/^holds: permit granted … No heartbeats/),
      expect.stringMatching(/^doubts: Wakes up/),
    ]);
  });

  test('keeps a claim about its holders, until the search finds a fault', async () => {
    const onlyPauses = 'assume({ startAt: false, delay: false, drop: false, partition: false, kill: false });';
    expect((await designOf(cast + holders)).verdict.status).toBe('holds');
    expect((await searchOf(`${cast}${holders}${onlyPauses}`)).counterexample?.heading).toMatch(/A freezes/);
  });

  test('hangs if its permits are never released', async () => {
    const { verdict } = await designOf(`${cast}at(0, [a, b, c], () => zk.semaphore('/gate', 2));`);
    expect(verdict).toMatchObject({ status: 'broken', says: expect.stringContaining('semaphore /gate (2 permits)') });
  });

  test.each([
    ['fault.fail(a, zk)', [expect.stringContaining('This relies on zk.semaphore, which retries A’s failed release')]],
    ["fault.partition(a, zk, '20s')", []],
  ])('is credited with a recovery only if the session survives: %s', async (fault, warnings) => {
    const design = await designOf(`${cast}at(0, a, async (me) => {
      const permit = await zk.semaphore('/gate', 2);
      await sleep(100); await ${fault}; await permit.release(); me.isDone = true;
    });
    claim('A finishes.', () => a.isDone === true);`);
    expect(design.warnings.map(({ message }) => message)).toEqual(warnings);
  });
});

describe('withLock', () => {
  const job = (work: string, options = '{ permits: 2 }'): string => `const job = (me) =>
    withLock(zk, '/gate', ${work}, ${options})
      .catch((error) => error.error ?? error)
      .then((outcome) => console.log(String(me), outcome, Math.floor(Date.now() / 1000)));`;

  test.each([
    ["async () => { await sleep('1s'); return 'done'; }", undefined, ['A done 1', 'B done 1', 'C done 2']],
    ["async () => { await sleep('1s'); throw 'bug'; }", '{}', ['A bug 1', 'B bug 2', 'C bug 3']],
    ["() => sleep('3s').then(() => 1)", "{ permits: 2, acquireWithinMs: '1s' }", ['C timeout 1', 'A 1 3', 'B 1 3']],
  ])('takes turns: %s', async (work, options, logs) => {
    expect(await logsIn(`${job(work, options)} [a, b, c].forEach((who, n) => at(20 * n, who, job));`)).toEqual(logs);
  });

  test('fails as soon as it doubts the lock, but keeps the lock until the work has ended', async () => {
    const code = `${job("() => sleep('9s').then(() => 'done')", '{}')} at(0, a, job); at(100, b, job);`;
    expect(await logsIn(`${code} at('1s', () => fault.drop(zk, a));`)).toEqual(['A lost 1', 'B done 18']);
  });

  test('doesn’t report work as done that ended during a partition', async () => {
    const code = `${job("() => sleep('1s')")} at(0, a, job); at(500, () => fault.partition(a, zk, '9s'));`;
    expect(await logsIn(code)).toEqual(['A lost 2']);
  });

  test.each([
    ["withLock('/gate', () => {})", 'withLock takes the design’s ZooKeeper and a path first'],
    ["withLock(zk, '/gate', () => {}, { permit: 2 })", 'did you mean "permits"'],
    ["withLock(zk, '/gate', () => {}, { permits: 0 })", 'permits must be a whole number'],
    ["withLock(zk, 'gate', () => {})", 'gate'],
    ["zk.semaphore('/gate')", 'permits must be a positive whole number'],
  ])('%s is refused', (call, message) => expect(designOf(`${cast}at(0, a, () => ${call});`)).rejects.toThrow(message));

  test('a design may still define a function of that name', async () => {
    expect(await logsIn('const withLock = (work) => work(); at(0, a, () => withLock(() => console.log(1)));')).toEqual([
      '1',
    ]);
  });
});
