import { readdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { startableZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { startZooKeeper } from '../../../e2e/servers/start-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect } from '../client.ts';
import { startZootrope, zootrope } from '../fixtures/zootrope.ts';

vi.setConfig({ maxConcurrency: 12, testTimeout: 180_000 });

const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
afterAll(() => rmSync(folder, { recursive: true }));

const read = (file: string): string => readFileSync(file, 'utf8');
const fencing = `${read('core/authoring/design/fixtures/tasks/fencing-token.js').replace("'30s'", "'18s'")}runUntil('24s');`;
const cast = `const app = participant('App', { onRestart() { this.isBack = true; } });
const zk = zookeeper('ZooKeeper', { session: '10s' });
const db = participant('DB', { n: 0, add() { this.n++; return 'added'; } });`;

let server = '';
let count = 0;
let started: Promise<unknown> = Promise.resolve();

/** The file that a run writes its trace to until the trace is complete. */
const partOf = (out: string) =>
  readdirSync(folder)
    .map((name) => join(folder, name))
    .find((file) => file.startsWith(`${out}.`));

/** Commands start one by one, so that their simulations don't starve the runs in progress. */
function start(code: string, ...flags: string[]) {
  const file = join(folder, `${++count}.js`);
  const out = `${file}.ndjson`;
  writeFileSync(file, code);
  const starting = started.then(async () => {
    const running = startZootrope('run', file, '--on', server, '--out', out, ...flags);
    await vi.waitUntil(() => partOf(out) !== undefined || running.child.exitCode !== null, 60_000);
    return { ...running, out };
  });
  started = starting;
  return starting;
}

async function run(code: string, ...flags: string[]) {
  const { done, out } = await start(code, ...flags);
  return { ...(await done), out };
}

describe('a design on a real ZooKeeper', needs(startableZooKeeper), () => {
  beforeAll(async () => {
    const { hostPort, stop } = await startZooKeeper({ tickTimeMs: 500 });
    server = hostPort;
    return stop;
  });

  test.concurrent.each([
    [
      'a lost watch',
      `${read('docs/examples/designs/block-list.js')}at('3s', () => fault.partition('Gateway', 'ZooKeeper', '13s')); runUntil('26s');`,
      1,
      /Gateway: .* its session (as|has) expired/,
    ],
    [
      'an unfenced read',
      `${read('docs/examples/designs/fenced-writes.js')}at('2s', () => fault.pause('Worker A', '15s')); runUntil('26s');`,
      1,
      /total = 10; Ledger’s writes = 2/,
    ],
    ['fencing', fencing, 0, /session expires, and it loses the lock[^]*refused/],
    ['fencing without its check', fencing.replace('token < this.highest', 'false'), 1, /writer = Migrator 1/],
    [
      'membership',
      `${read('core/authoring/design/fixtures/tasks/group-membership.js')}runUntil('23s');`,
      0,
      /expires, which deletes \/cluster\/members\/ingest-1/,
    ],
    [
      'a fault that is timed to the millisecond',
      // Bo starts later than in the fixture, because on a busy machine he could otherwise get the lock first.
      `${read('core/authoring/design/fixtures/search/fencing.js').replace("'500ms'", "'3s'")}at('20ms', () => fault.pause('Ana', '16s')); runUntil('20s');`,
      1,
      /Ana: granted, token \d+\n.*Ana: Frozen/,
    ],
  ])('agrees with the simulation on %s', async (_, code, status, story) => {
    const { exit, stdout, stderr } = await run(code);
    expect(stdout).toMatch(story);
    expect(stdout).toContain('The real run agrees with the simulation.');
    expect(stdout).not.toMatch(/ late\)|\(delayed\)/);
    expect([exit, stderr]).toEqual([status, '']);
  });

  test.concurrent('calls fail, a message arrives twice, and clocks jump', async () => {
    const { exit, stdout, out } = await run(`${cast}
      fault.skew(app, '1h');
      at(0, app, async (me) => {
        me.startedAt = Date.now();
        await zk.exists('/job');
        fault.fail(zk, app);
        await zk.create('/job', '').catch(() => (me.lostReply = true));
        fault.fail(app, db);
        fault.fail(db, app);
        await retry({ tries: 3 }, () => db.add());
        fault.duplicate(app, db, '300ms');
        await db.add();
        await fault.skew(me, '-2h');
        me.endedAt = Date.now();
      });
      runUntil('6s');
      claim('All of them hit.', () => app.lostReply && db.n === 4 && app.startedAt >= 3600000 && app.endedAt < 0);`);
    expect(stdout).toMatch(
      /clock is 1 h ahead[^]*call throws[^]*clock jumps 2 h back[^]*\(duplicate\)[^]*✓ All of them hit/,
    );
    expect(exit).toBe(0);
    expect(await zootrope('check', out)).toMatchObject({ exit: 0, stderr: '' });
  });

  test.concurrent('messages are lost and delayed, and a process restarts', async () => {
    const { exit, stdout } = await run(`${cast}
      at(0, app, async (me) => {
        await zk.create('/jobs', '');
        for (const link of [[zk, app], [app, zk]]) {
          fault.drop(...link);
          await retry({ tries: 5 }, () => zk.create('/jobs/j', '', { mode: 'persistentSequential' }));
        }
        const since = Date.now();
        fault.delay(app, zk, '500ms');
        fault.delay(zk, app, '500ms');
        me.jobs = (await zk.getChildren('/jobs')).length;
        fault.delay(app, db, '500ms');
        await db.add();
        me.tookMs = Date.now() - since;
        fault.drop(db, app);
        await retry({ timeout: '2s' }, () => db.add());
        await fault.kill(me, { restartAfter: '100ms' });
      });
      runUntil('16s');
      claim('All of them hit.', () => app.jobs === 3 && db.n === 3 && app.tookMs >= 1500 && app.isBack);`);
    expect(stdout).toContain('✓ All of them hit.');
    expect([exit, stdout.match(/\(lost\)/g)?.length, stdout.match(/ late\)/g)?.length]).toEqual([0, 3, 3]);
  });

  test.concurrent('each case has a fresh tree, and check and figure read the trace', async () => {
    const { exit, stdout, out } = await run(
      `${cast.replace('10s', '30s')}
      const data = cases({ First: 'a', Second: 'b' });
      at(0, app, async (me) => {
        await zk.create('/once', data);
        me.root = await zk.getChildren('/');
      });
      claim('Only a chroot has no /zookeeper.', () => app.root.join() === 'once');`,
      '--json',
      '--steps',
    );
    const { steps, ...report } = JSON.parse(stdout) as { steps: object[] };
    const claims = Array(2).fill({ simulated: 'broken', real: 'holds' });
    expect([exit, report]).toMatchObject([
      1,
      { expect: [false], comparison: { agrees: false, claims }, warnings: [{ line: 2 }] },
    ]);
    expect(steps.at(-1)).toMatchObject({ case: 'Second', text: 'ZooKeeper → App: [once]' });
    expect(JSON.parse((await zootrope('check', out, '--json')).stdout)).toEqual(report);
    expect((await zootrope('figure', out)).stdout).toMatch(/Recorded on a real ZooKeeper[^]*\[once\]/);
    writeFileSync(out, read(out).replace('"text":"[once]"', '"text":"[twice]"'));
    expect((await zootrope('check', out)).stderr).toMatch(/^zootrope: .*the trace was altered\n$/);
  });

  test.concurrent('a fault that hits only in simulation tests nothing', async () => {
    const { exit, stdout } = await run(
      `${cast}
      fault.drop(db, app);
      at(0, app, async () => { if (await zk.exists('/zookeeper')) db.add(); });
      claim('At most once.', () => db.n <= 1);`,
      '--json',
    );
    expect([exit, JSON.parse(stdout)]).toMatchObject([
      1,
      { expect: [null], status: 'unknown', untested: expect.arrayContaining([expect.objectContaining({ line: 4 })]) },
    ]);
  });

  // Only the simulated server shows /zookeeper, so these designs can be slower in the real run.
  test.concurrent('a timed fault whose step comes too late tests nothing', async () => {
    const { exit, stdout } = await run(
      `${cast}
      at(0, app, async () => { if (!(await zk.exists('/zookeeper'))) await sleep('4s'); await db.add(); });
      at('100ms', () => fault.pause(app, '3s'));
      claim('Once.', () => db.n === 1);`,
      '--json',
    );
    expect([exit, JSON.parse(stdout)]).toMatchObject([
      1,
      {
        expect: [null],
        status: 'unknown',
        untested: [{ line: 5, says: expect.stringContaining('not in the real run') }, { line: 6 }],
      },
    ]);
  });

  test.concurrent('a timed fault counts although a loop makes fewer rounds', async () => {
    const { exit, stdout } = await run(
      `${cast}
      at(0, app, async () => {
        const isReal = !(await zk.exists('/zookeeper'));
        for (;;) { await db.add(); await sleep(isReal ? '400ms' : '100ms'); }
      });
      at('5s', () => fault.pause(app, '1s'));
      runUntil('12s');
      claim('It adds.', () => db.n > 0);`,
      '--json',
    );
    expect([exit, JSON.parse(stdout)]).toMatchObject([0, { expect: [true], untested: [] }]);
  });

  test.concurrent.each([
    [1, 130, null],
    [0, 1, false],
  ])('with a limit of %i, Ctrl-C exits with %i', async (limit, status, holds) => {
    const { child, done, out } = await start(
      `${cast}
      cases({ First: 1, Second: 2 });
      at(0, app, async (me) => { await zk.lock('/lock'); await db.add(); await sleep('5min'); me.isDone = true; });
      claim.always('Within the limit.', () => db.n <= ${limit});
      claim('It finishes.', () => app.isDone === true);`,
      '--json',
    );
    await vi.waitUntil(() => read(partOf(out)).includes('"sleeps"'), 60_000);
    child.kill('SIGINT');
    const { exit, stdout } = await done;
    expect([exit, JSON.parse(stdout)]).toMatchObject([status, { expect: [holds, null] }]);
  });

  test('none of these runs has left anything behind', async () => {
    const zk = await connect(server);
    expect(await zk.getChildren('/').finally(() => zk.close())).toEqual(['zookeeper']);
  });
});
