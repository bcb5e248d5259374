import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { fourLetterWord } from '../../../e2e/servers/four-letter-word.ts';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect, type ZooKeeper } from '../client.ts';
import { startZootrope, zootrope } from '../fixtures/zootrope.ts';

const server = zookeeper?.split(',')[0];
const path = `/who-${Date.now().toString(36)}`;

describe('who', needs(anyZooKeeper), () => {
  let [ana, ben]: ZooKeeper[] = [];

  /** As a lock of ours does. */
  async function enter(zk: ZooKeeper, name: string): Promise<string> {
    return zk.create(`${path}/_c_${zk.sessionId.slice(2)}-${name}-lock-`, 'secret', { mode: 'ephemeralSequential' });
  }

  const sessions = async () => (await fourLetterWord(server!, 'dump')).match(/0x[0-9a-f]{9,}/g)!;

  beforeAll(async () => {
    [ana, ben] = await Promise.all([connect(server!, { timeoutMs: 4000 }), connect(server!, { timeoutMs: 3000 })]);
    await ana.create(path);
    await enter(ana, 'ana');
    await enter(ben, 'ben');
  });

  afterAll(async () => {
    await ana?.close();
    await ben?.delete(path).catch(() => undefined);
    await ben?.close();
  });

  test('says who holds and who waits, and leaves nothing behind', async () => {
    const before = await sessions();
    const { exit, stdout, stderr } = await zootrope('who', server!, path, '--json');
    expect({ exit, stderr }).toEqual({ exit: 0, stderr: '' });
    const { holders, waiting } = JSON.parse(stdout) as Record<'holders' | 'waiting', unknown[]>;
    const address = expect.stringMatching(/^127\.0\.0\.1:\d+$/) as string;
    const [silentMs, token] = [expect.any(Number), expect.any(Number)] as number[];
    expect(holders).toMatchObject([
      { name: 'ana', session: ana!.sessionId, sessionTimeoutMs: 4000, address, silentMs, token },
    ]);
    expect(waiting).toMatchObject([{ name: 'ben', session: ben!.sessionId, sessionTimeoutMs: 3000 }]);
    expect(stdout).not.toContain('secret');
    // A server lists a closed session for a moment longer, and one that was left behind for four seconds.
    const left = async () => (await sessions()).filter((session) => !before.includes(session));
    await vi.waitFor(async () => expect(await left()).toEqual([]), { timeout: 3000 });
  });

  test('a lock that is free and one that is not there are told apart', async () => {
    const none = await zootrope('who', server!, `${path}-none`);
    expect(none).toMatchObject({ exit: 0, stderr: '' });
    expect(none.stdout).toMatch(`${path}-none does not exist. It may be a lock that has never been used`);
    await ana!.create(`${path}-free`);
    const free = await zootrope('who', server!, `${path}-free`);
    await ana!.delete(`${path}-free`);
    expect(free.stdout).toBe(`Nobody holds ${path}-free: it exists, and its queue is empty.\n`);
  });

  test('the root of a chroot can be the lock', async () => {
    const { stdout } = await zootrope('who', server! + path, '/');
    expect(stdout).toContain('ana holds /; 1 is waiting.');
  });

  test('the root names the locks below it, even beside a znode that can’t be read', async () => {
    const root = await ana!.create(`${path}-root`);
    const hidden = await ana!.create(`${root}/hidden`, '', { acl: [{ perms: 2, scheme: 'world', id: 'anyone' }] });
    const lock = await ana!.create(`${root}/report`);
    const holder = await ana!.create(`${lock}/a-lock-`, '', { mode: 'ephemeralSequential' });
    const answer = await zootrope('who', server! + root, '/');
    for (const created of [holder, lock, hidden, root]) await ana!.delete(created);
    expect(answer).toMatchObject({ exit: 0, stdout: 'Nobody holds / itself, but there are holders at /report.\n' });
  });

  test('the start of a holding is reported only if the znodes show it', async () => {
    const heldSince = async () => {
      const { holders } = JSON.parse((await zootrope('who', server!, `${path}/turns`, '--json')).stdout) as {
        holders: { heldSince: string | null; inLineSince: string }[];
      };
      return holders.map((holder) => holder.heldSince === holder.inLineSince);
    };
    await ana!.create(`${path}/turns`);
    const first = await ana!.create(`${path}/turns/a-lock-`, '', { mode: 'ephemeralSequential' });
    const second = await ben!.create(`${path}/turns/b-lock-`, '', { mode: 'ephemeralSequential' });
    expect(await heldSince()).toEqual([true]);
    await ana!.delete(first);
    // It waited, and nothing says for how long.
    expect(await heldSince()).toEqual([false]);
    await ben!.delete(second);
    await ana!.delete(`${path}/turns`);
  });

  test('with --watch it says so when the lock passes on, until it is interrupted', async () => {
    const { child, done } = startZootrope('who', server!, path, '--watch');
    let said = '';
    child.stdout.on('data', (text) => (said += String(text)));
    await vi.waitFor(() => expect(said).toContain(`ana holds ${path}; 1 is waiting.`), { timeout: 60_000 });
    await ana!.close();
    await vi.waitFor(() => expect(said).toContain(`ben holds ${path}; nobody is waiting.`), { timeout: 60_000 });
    child.kill('SIGINT');
    expect(await done).toMatchObject({ exit: 0, stderr: '' });
  });
});
