/** Every snippet of `which-lock` meets the lesson's freeze on a real server. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { describe, expect, test, vi, type TestContext } from 'vitest';
import { findPythonWith } from '../../servers/find-program.ts';
import { findDebian12 } from '../../servers/find-system-feature.ts';
import { type Finding } from '../../servers/finding.ts';
import { leash } from '../../servers/leash.ts';
import type { Server } from '../../servers/run-server.ts';
import { etcdctl, findEtcd, startEtcd } from '../../servers/start-etcd.ts';
import { findPostgres, psql, startPostgres } from '../../servers/start-postgres.ts';
import { findRedis, redisCli, startRedis } from '../../servers/start-redis.ts';
import { openLine } from '../../services/line.ts';
import { needs } from '../../suite/needs.ts';
import { areSnippetsBroken, fileToRun, judge, rulesOut } from '../harm.ts';
import { snippetsOf } from '../snippets-of.ts';

interface Service {
  find: () => Finding<string>;
  /** The module that the snippet imports, and its Debian package. Absent for a shell script. */
  python?: [string, string];
  start: () => Promise<Server>;
  prepare?: (server: Server) => Promise<unknown>;
  report: (server: Server) => Promise<string>;
}

const services = {
  Redis: {
    find: findRedis,
    python: ['redis', 'python3-redis'],
    start: startRedis,
    report: (server) => redisCli(server, 'GET', 'report'),
  },
  etcd: {
    find: findEtcd,
    start: async () => (await startEtcd())[0]!,
    report: (server) => etcdctl([server], 'get', 'report', '--print-value-only'),
  },
  PostgreSQL: {
    find: findPostgres,
    python: ['psycopg2', 'python3-psycopg2'],
    start: startPostgres,
    prepare: (server) =>
      psql(server, "CREATE TABLE report AS SELECT id, '' AS body, 0 AS fence FROM generate_series(41, 42) id"),
    // Another report's row must stay empty.
    report: (server) => psql(server, "SELECT string_agg(body, '') FROM report"),
  },
} satisfies Record<string, Service>;

interface Setup {
  /** The first has the lock, and the last the report. */
  uses: Service[];
  /** What the snippet prints when its write is refused. */
  refusal: RegExp;
}

const setups: Record<string, Setup> = {
  Redis: { uses: [services.Redis], refusal: /RuntimeError: not saved/ },
  etcd: { uses: [services.etcd], refusal: /^FAILURE$/m },
  PostgreSQL: { uses: [services.PostgreSQL], refusal: /idle-in-transaction timeout|server closed the connection/ },
  'Redis+PG': { uses: [services.Redis, services.PostgreSQL], refusal: /RuntimeError: not saved/ },
};

/** The shortest lease that etcd grants. */
const timeoutS = 2;
/** However busy the machine is, this doesn't run out. */
const longS = 120;
const snippets = snippetsOf('which-lock');

function startHolder([program, file]: [string, string], env: Record<string, string>, context: TestContext) {
  const child = spawn(program, [file], {
    detached: true,
    env: {
      PATH: `${import.meta.dirname}:${process.env['PATH']}`,
      PYTHONPATH: import.meta.dirname,
      PYTHONDONTWRITEBYTECODE: '1',
      ...env,
    },
  });
  let printed = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data: Buffer) => (printed += data.toString()));
  const signal = (name: NodeJS.Signals) => process.kill(-child.pid!, name);
  // One that is stopped would outlive us.
  child.once('exit', leash('kill -s KILL -- "-$1"', String(child.pid)));
  context.onTestFinished(() => {
    if (child.exitCode === null && child.signalCode === null) signal('SIGKILL');
  });
  return { printed: () => printed, signal, ended: once(child, 'close') };
}

type Holder = ReturnType<typeof startHolder>;

const eventually = (check: () => unknown) => vi.waitFor(check, { timeout: 30_000 });
const untilLocked = (holder: Holder) => eventually(() => expect(holder.printed()).toContain('has the lock'));

test('every snippet has a setup', () => {
  expect(snippets.map(({ library }) => library)).toEqual(Object.keys(setups));
});

describe.concurrent.each(snippets)('$library', ({ library, file, ranWith }) => {
  const { uses, refusal } = setups[library]!;
  const tools = uses.map(({ find, python }) => {
    const server = find();
    return { server, client: python ? findPythonWith(...python) : { found: { python: 'sh', version: server.found } } };
  });
  const findings = tools.flatMap(({ server, client }) => [server, client]);

  async function setUp(context: TestContext) {
    const servers: Server[] = [];
    for (const service of uses) {
      const server = await service.start();
      context.onTestFinished(server.close);
      await service.prepare?.(server);
      servers.push(server);
    }
    const [lock, data] = [servers[0]!, servers.at(-1)!];
    const report = () => uses.at(-1)!.report(data);
    const start = (holder: string, seconds: number, dataPort = data.port) =>
      startHolder(
        [tools[0]!.client.found!.python, fileToRun(file)],
        { HOLDER: holder, TIMEOUT_S: String(seconds), PORT: String(lock.port), DATA_PORT: String(dataPort) },
        context,
      );
    /** Bo finishes while Ana is frozen in her work. Then she wakes up. */
    const expectOnlyBoWrites = async (ana: Holder, bo: Holder) => {
      await bo.ended;
      expect(await report(), bo.printed()).toBe('by Bo');
      expect(ana.printed()).toBe('has the lock\n');

      ana.signal('SIGCONT');
      await ana.ended;
      const last = await report();
      await rulesOut('Ana overwrites Bo', () => expect(last).toBe('by Bo'));
      expect(ana.printed()).toMatch(refusal);
    };
    return { lock, data, start, report, expectOnlyBoWrites };
  }

  test.skipIf(areSnippetsBroken)(
    'the snippet names the versions that it runs with',
    needs(...findings, findDebian12()),
    () => {
      const named = ranWith.map((library) => library.split(' ')[1]!);
      const versions = tools.flatMap(({ server, client }) => [client.found?.version, server.found]);
      expect(versions.map((version, at) => version?.slice(0, named[at]!.length))).toEqual(named);
    },
  );

  test('Bo gets the lock while Ana is frozen, and her late write is refused', needs(...findings), async (context) => {
    const { start, report, expectOnlyBoWrites } = await setUp(context);
    const beganMs = performance.now();
    const ana = start('Ana', timeoutS);
    await untilLocked(ana);
    const bo = start('Bo', longS);
    const trial = async () => {
      await rulesOut('a frozen holder blocks everybody', () => untilLocked(bo));
      expect(performance.now() - beganMs, 'Bo has to wait for her').toBeGreaterThan(1000 * timeoutS);
      await expectOnlyBoWrites(ana, bo);
      // The lock that Ana has lost can be taken again.
      await start('Cleo', longS).ended;
      expect(await report()).toBe('by Cleo');
    };
    await judge(file, trial(), () => ana.printed() + bo.printed());
  });

  if (uses.length === 1 || areSnippetsBroken) return;

  test('Redis forgets her lock in a crash, and her late write is refused', needs(...findings), async (context) => {
    const { lock, start, expectOnlyBoWrites } = await setUp(context);
    const ana = start('Ana', longS);
    await untilLocked(ana);
    await lock.stop('crash');
    await lock.start();
    expect(await redisCli(lock, 'DBSIZE')).toBe('0');
    await expectOnlyBoWrites(ana, start('Bo', longS));
  });

  test('Bo loses the lock before he has a number, and still only one writes', needs(...findings), async (context) => {
    const { lock, data, start, expectOnlyBoWrites } = await setUp(context);
    const line = await openLine(data.port);
    context.onTestFinished(line.close);
    // We have the lock until Bo is connected to both servers. His request for a number then stays in the line.
    await redisCli(lock, 'SET', 'report-lock', 'ours');
    const bo = start('Bo', longS, line.port);
    await eventually(async () => expect(await redisCli(lock, 'CLIENT', 'LIST')).toContain('cmd=set'));
    line.hold();
    await redisCli(lock, 'DEL', 'report-lock');
    // His time runs out as soon as he has the lock.
    await eventually(async () => expect(await redisCli(lock, 'PEXPIRE', 'report-lock', '0')).toBe('1'));

    const ana = start('Ana', longS);
    await untilLocked(ana);
    line.resume();
    await expectOnlyBoWrites(ana, bo);
  });
});
