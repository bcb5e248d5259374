import { rulesOut } from '../harm.ts';
import type { Trial } from './trial.ts';

/** The service plays three replicas: a path begins with the replica's number. */
export const quorumWrite: Trial = async ({ expect, service, start }) => {
  const [ana, bo] = [start(), start()];
  const copies = new Map<string, number>();
  /** By replica, how many of its OKs are lost. Every request is stored. */
  let losses: Record<string, number> = {};
  service.behave(({ path, body, answer, drop }) => {
    copies.set(path, Number(body));
    const replica = path.split('/')[1]!;
    if (replica in losses && losses[replica]!-- > 0) drop();
    else answer(200);
  });
  async function record(id: string, cents: number, payer = ana) {
    const { value, error } = await payer.call('record', id, cents);
    return value ?? error;
  }
  const totals = () =>
    ['/1/', '/2/', '/3/'].map((replica) =>
      [...copies].reduce((sum, [path, cents]) => sum + (path.startsWith(replica) ? cents : 0), 0),
    );

  expect(await Promise.all([record('a', 1), record('b', 10, bo)])).toEqual(['saved', 'saved']);
  expect(totals(), 'neither payment replaces the other').toEqual([11, 11, 11]);
  losses = { 3: Infinity };
  expect(await record('c', 100)).toBe('saved');
  losses = { 2: 1, 3: 1 };
  expect(await record('d', 1000)).toBe('saved');
  losses = { 2: Infinity, 3: Infinity };
  const unconfirmed = await record('e', 10_000);
  await rulesOut('a write that every replica has is reported as failed', () => expect(unconfirmed).not.toBe('failed'));
  expect(unconfirmed).toBe('unknown');
  expect(totals()).toEqual([11_111, 11_111, 11_111]);
};
