import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { asZooKeeper34, editingRelay, errorReply, type Edit } from '../../../e2e/servers/editing-relay.ts';
import { findPs } from '../../../e2e/servers/find-program.ts';
import { findSystemFile } from '../../../e2e/servers/find-system-feature.ts';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { errors } from '../../zk/errors.ts';
import { connect, type ZooKeeper } from '../client.ts';
import { startZootrope, zootrope } from '../fixtures/zootrope.ts';

const server = zookeeper ?? '';
const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
afterAll(() => rmSync(folder, { recursive: true }));

const lock = 'timing-not-load/lock';
/** One claim is about time, and allows for the network's delay: with a slow one, a busy machine is quick enough. */
const small = ['callers=4', 'serviceMs=30', 'sessionTimeoutMs=4000', 'latencyMs=500'].flatMap((knob) => [
  '--set',
  knob,
]);
/** Nobody is done with this before the test is. */
const long = ['--set', 'callers=8', '--set', 'serviceMs=10000', '--set', 'sessionTimeoutMs=4000'];

describe('on an ensemble that is not ours', needs(anyZooKeeper), () => {
  let zk: ZooKeeper;
  let home = '';
  let made = 0;

  /** Every znode below the test's own. */
  async function below(path = home): Promise<string[]> {
    const children = (await zk.getChildren(path)).map((name) => `${path}/${name}`);
    return [...children, ...(await Promise.all(children.map(below))).flat()];
  }

  async function removeAll(path: string): Promise<void> {
    for (const child of await zk.getChildren(path)) await removeAll(`${path}/${child}`);
    await zk.delete(path);
  }

  const contenders = async () => (await below().catch(() => [])).filter((path) => path.includes('/model-gate/'));
  const isContended = () => expect.poll(async () => (await contenders()).length).toBe(8);

  beforeEach(async () => {
    home = `/visited-${process.pid}-${++made}`;
    zk = await connect(server);
    await zk.create(home);
  });
  afterEach(async () => {
    vi.unstubAllEnvs();
    await zk.addAuth('digest', 'ana:se:cret');
    await removeAll(home);
    await zk.close();
  });

  test('a run leaves nothing behind', async () => {
    expect(await zootrope('run', lock, ...small, '--on', server + home)).toMatchObject({ exit: 0, stderr: '' });
    expect(await below()).toEqual([]);
  });

  test.each(['SIGINT', 'SIGTERM'] as const)(
    'nor does one that is ended by %s, and its trace is kept',
    async (signal) => {
      const out = join(folder, `${signal}.ndjson`);
      const { child, done } = startZootrope('run', lock, ...long, '--on', server + home, '--out', out);
      await isContended();
      child.kill(signal);
      expect(await done).toMatchObject({ exit: { SIGINT: 130, SIGTERM: 143 }[signal], stderr: '' });
      expect(await below()).toEqual([]);
      expect(readFileSync(out, 'utf8')).toMatch(/"kind":"end","cause":null,"why":"stopped"}\n$/);
    },
  );

  test('nor one whose trace finds no room', needs(findSystemFile('/dev/full')), async () => {
    const run = await zootrope('run', lock, ...small, '--on', server + home, '--out', '/dev/full');
    expect(run).toEqual({ exit: 2, stdout: '', stderr: 'zootrope: cannot write /dev/full: the disk is full\n' });
    expect(await below()).toEqual([]);
  });

  test.each(['throw new Error("boom")', 'Promise.reject(new Error("boom"))'])(
    'nor one in which nothing catches `%s`',
    async (bug) => {
      const preload = encodeURIComponent(`process.on('SIGUSR2', () => { ${bug} })`);
      vi.stubEnv('NODE_OPTIONS', `--import=data:text/javascript,${preload}`);
      const { child, done } = startZootrope('run', lock, ...long, '--on', server + home);
      await isContended();
      child.kill('SIGUSR2');
      expect(await done).toMatchObject({
        exit: 2,
        stderr: expect.stringMatching(/^zootrope: internal error \(boom\).*\n$/),
      });
      expect(await below()).toEqual([]);
    },
  );

  test('nor one whose output is closed', async () => {
    const { child, done } = startZootrope('run', lock, ...small, '--on', server + home);
    child.stdout.destroy();
    expect(await done).toMatchObject({ stderr: '' });
    expect(await below()).toEqual([]);
  });

  test('a run that loses a reply ends when its callers are done', async () => {
    const fault = ['--decide', '0 s: lose a reply to caller-1'];
    const { stdout } = await zootrope('run', lock, ...small, ...fault, '--on', server + home);
    expect(stdout).toContain('Callers served: 4 of 4');
  });

  test('a path that the run created is kept if another client has used it, even when it is empty', async () => {
    const { child, done } = startZootrope('run', lock, ...long, '--on', `${server}${home}/new`);
    await isContended();
    await zk.delete(await zk.create(`${home}/new/other-`, '', { mode: 'ephemeralSequential' }));
    child.kill('SIGINT');
    expect((await done).stderr).toBe(`zootrope: ${home}/new was kept, because another client uses it\n`);
    expect(await below()).toEqual([`${home}/new`]);
  });

  test('a path that is not there is created, and removed again', async () => {
    const on = `${server}${home}/some/where`;
    expect(await zootrope('run', lock, ...small, '--on', on)).toMatchObject({ exit: 0, stderr: '' });
    expect(await below()).toEqual([]);
  });

  describe('a real run doesn’t excuse what its simulation breaks', { timeout: 120_000 }, () => {
    const saved = (name: string, lines: string[]): string => {
      writeFileSync(join(folder, name), lines.join('\n'));
      return join(folder, name);
    };
    /** The server grants sessions of only 4 s, so only the real run has an expiry. */
    const expiry = ['ana takes /lock, works 9 s', 'session timeout 30 s', 'when ana holds the lock: pause ana for 8 s'];
    /** Only the simulated root has the server's own znode. */
    const design = [
      "const app = participant('App', { charges: 0 });",
      'const zk = zookeeper();',
      "at(0, app, async (me) => (me.charges = (await zk.exists('/zookeeper')) ? 2 : 1));",
      "claim('It charges once.', () => app.charges === 1);",
    ];
    const lesson = ['sessionTimeoutMs=30000', 'silenceMs=10000', 'workMs=2200'].flatMap((knob) => ['--set', knob]);

    test.each([
      ['scenario', () => [saved('expiry.txt', [...expiry, 'expect ana expires'])]],
      ['design', () => [saved('root.js', design)]],
      ['lesson', () => ['two-holders/as-written', ...lesson]],
    ])('in a %s', async (_kind, subject) => {
      const { exit, stdout } = await zootrope('run', ...subject(), '--on', server + home);
      expect([exit, stdout]).toEqual([1, expect.stringContaining('In the simulation: ')]);
    });
  });

  describe('where only ana may create znodes', () => {
    const credentials = 'digest:ana:se:cret';

    beforeEach(async () => {
      await zk.addAuth('digest', 'ana:se:cret');
      await zk.setAcl(home, [
        { perms: 1, scheme: 'world', id: 'anyone' },
        { perms: 31, scheme: 'auth', id: '' },
      ]);
    });

    test.each(['', '/some/where'])('without a permission there is no verdict, but one line and a 3%s', async (path) => {
      const { exit, stdout, stderr } = await zootrope('run', lock, ...small, '--on', server + home + path);
      expect([exit, stdout, stderr.split('\n')]).toEqual([3, '', [expect.any(String), '']]);
      expect(stderr).toContain(`zootrope: NoAuth: the ensemble does not permit "create ${home}/`);
    });

    test(
      'credentials open it, and are neither in the trace nor in the list of processes',
      needs(findPs()),
      async () => {
        const out = join(folder, 'ana.ndjson');
        const { child, done } = startZootrope(
          'run',
          lock,
          ...long,
          '--on',
          server + home,
          '--auth',
          credentials,
          '--out',
          out,
        );
        await isContended();
        expect(execFileSync('ps', ['-ww', '-o', 'args=', '-p', String(child.pid)], { encoding: 'utf8' })).not.toContain(
          'cret',
        );
        child.kill('SIGINT');
        expect(await done).toMatchObject({ exit: 130, stderr: '' });
        expect(readFileSync(out, 'utf8')).not.toMatch(/cret|"auth"/);
        expect(await below()).toEqual([]);
      },
    );

    test('two runs of a text at once need them too, and don’t meet', async () => {
      const text = join(folder, 'alone.txt');
      writeFileSync(text, 'ana takes /lock, works 3 s\nexpect ana holds the lock');
      const run = (...auth: string[]) => zootrope('run', text, '--steps', '--on', server + home, ...auth);
      const alone = { exit: 0, stderr: '', stdout: expect.stringContaining('the znode lock-0000') };
      const runs = await Promise.all([run('--auth', credentials), run('--auth', credentials), run()]);
      expect(runs).toMatchObject([alone, alone, { exit: 3, stderr: expect.stringMatching(/^zootrope: NoAuth.*\n$/) }]);
      expect(await below()).toEqual([]);
    });

    test('credentials may come from the environment', async () => {
      vi.stubEnv('ZOOTROPE_AUTH', credentials);
      expect(await zootrope('run', lock, ...small, '--on', server + home)).toMatchObject({ exit: 0, stderr: '' });
      expect(await below()).toEqual([]);
    });
  });

  test.each<[string, Edit, string]>([
    ['that is too old', asZooKeeper34, 'Unimplemented: .*; this needs ZooKeeper 3.5 or newer'],
    [
      'that wants SASL',
      (frame) =>
        frame.readInt32BE(0) === 0
          ? { pass: frame }
          : { refuse: errorReply(frame, errors.SessionClosedRequireSaslAuth.code) },
      'SessionClosedRequireSaslAuth: .* SASL',
    ],
  ])('there is no verdict on one %s, but the reason and a 3', async (_which, edit, reason) => {
    const relay = await editingRelay(server, edit);
    const { exit, stdout, stderr } = await zootrope('run', lock, ...small, '--on', relay.hostPort);
    expect([exit, stdout]).toEqual([3, '']);
    expect(stderr).toMatch(new RegExp(`^zootrope: ${reason}`));
    relay.close();
  });

  test('nothing half-written stays in the folder of a trace', () => {
    expect(readdirSync(folder).filter((name) => name.endsWith('.part'))).toEqual([]);
  });
});
