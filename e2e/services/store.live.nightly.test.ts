/**
 * A design's `store` and a real Redis get the same commands, and must give the same replies.
 *
 * Redis's clock is moved in steps of 20 min, and every TTL ends halfway through a step, so real time decides nothing.
 */
import fc from 'fast-check';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { designOf } from '../../core/authoring/design/fixtures/design-of.ts';
import type { Server } from '../servers/run-server.ts';
import { findRedis, startRedis } from '../servers/start-redis.ts';
import { needs } from '../suite/needs.ts';
import { findCompiler, movableClock } from './movable-clock.ts';

type Value = string | number;
type WriteOptions = { ttl?: number; ifAbsent?: boolean; ifValue?: Value };
type Command =
  | ['get', string]
  | ['set', string, Value, WriteOptions]
  | ['del' | 'incr', string, WriteOptions]
  // A step passes, and the key is read. The read is sent during a pause, and after a wait.
  | ['wait' | 'pause', string];

const stepMs = 20 * 60_000;
const ttl = 1.5 * stepMs;
const oddKeys = [
  '',
  ' a b',
  'ключ',
  '0',
  '$memory',
  '__proto__',
  'constructor',
  'toJSON',
  'get',
  'status',
  'memory',
  'then',
];
const oddValues = [
  '',
  'text',
  '41',
  '-41',
  '041',
  '+41',
  ' 41',
  '41.0',
  '4e1',
  '0x29',
  '-0',
  1.5,
  -1,
  0,
  1e20,
  1.000001,
];

/** The usual scripts for what Redis 7 has no single command for. */
const scripts = {
  setIf: `local found = redis.call('GET', KEYS[1])
    if found == ARGV[1] or (not found and ARGV[2] == 'true') then return redis.call('SET', KEYS[1], unpack(ARGV, 3)) end`,
  delIf: `if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end`,
  incrFor: `redis.call('SET', KEYS[1], 0, 'NX', 'PX', ARGV[1]) return redis.call('INCR', KEYS[1])`,
};

let clock: Awaited<ReturnType<typeof movableClock>>;
let server: Server;
let redis: Redis;
let aheadMs = 0;

async function send(command: Command): Promise<unknown> {
  const key = command[1];
  switch (command[0]) {
    case 'get':
      return redis.get(key);
    case 'set': {
      const [, , value, { ttl, ifAbsent, ifValue }] = command;
      const rest = ttl === undefined ? [value] : [value, 'PX', ttl];
      if (ifValue === undefined) return (await redis.call('SET', key, ...rest, ...(ifAbsent ? ['NX'] : []))) === 'OK';
      return (await redis.eval(scripts.setIf, 1, key, ifValue, String(ifAbsent), ...rest)) === 'OK';
    }
    case 'del': {
      const { ifValue } = command[2];
      return (await (ifValue === undefined ? redis.del(key) : redis.eval(scripts.delIf, 1, key, ifValue))) === 1;
    }
    case 'incr':
      return command[2].ttl === undefined ? redis.incr(key) : redis.eval(scripts.incrFor, 1, key, command[2].ttl);
    default: {
      if (command[0] === 'pause') server.signal('SIGSTOP');
      aheadMs += stepMs;
      clock.setAhead(aheadMs / 1000);
      const reply = redis.get(key);
      server.signal('SIGCONT');
      return reply;
    }
  }
}

function sourceOf(commands: readonly Command[], replies: readonly string[]): string {
  return `
    const client = participant('Client', { result: 'unfinished' });
    const redis = store('Redis');
    async function send([name, ...args]) {
      if (name !== 'wait' && name !== 'pause') return redis[name](...args);
      if (name === 'pause') fault.pause(redis, ${stepMs});
      else await sleep(${stepMs});
      return redis.get(...args);
    }
    at(0, client, async (me) => {
      const expected = ${JSON.stringify(replies)};
      for (const [index, command] of ${JSON.stringify(commands)}.entries()) {
        const reply = await send(command).then(String, () => 'error');
        if (reply !== expected[index]) return (me.result = [index, JSON.stringify(command), reply].join(' '));
      }
      me.result = 'same';
    });
    claim('Every reply is Redis’s.', () => client.result === 'same');`;
}

/** @returns the replies, as text. */
async function expectSameReplies(commands: readonly Command[]): Promise<string[]> {
  await redis.flushdb();
  const replies: string[] = [];
  for (const command of commands) replies.push(await send(command).then(String, () => 'error'));
  const design = await designOf(sourceOf(commands, replies));
  expect(design.findings, `Redis replies ${replies.join(', ')}`).toEqual([]);
  expect(design.cases[0]!.asWritten.claims).toMatchObject([{ holds: true }]);
  return replies;
}

function anyCommands(): fc.Arbitrary<Command[]> {
  const key = fc.constantFrom('a', 'b');
  // No number has a twin in text, which only Redis would take for the same value.
  const value = fc.constantFrom<Value>('ana', '', 0, 1, 2, 1.5);
  const ttl = fc.constantFrom(0.5 * stepMs, 1.5 * stepMs, 2.5 * stepMs);
  const some = (options: object) => fc.record(options, { requiredKeys: [] });
  const command = fc.oneof(
    fc.tuple(fc.constantFrom('get', 'wait', 'pause'), key),
    fc.tuple(fc.constant('set'), key, value, some({ ttl, ifAbsent: fc.boolean() })),
    fc.tuple(fc.constant('set'), key, value, some({ ttl, ifAbsent: fc.boolean(), ifValue: value })),
    fc.tuple(fc.constant('del'), key, some({ ifValue: value })),
    fc.tuple(fc.constant('incr'), key, some({ ttl })),
  );
  return fc.array(command, { maxLength: 120, size: 'max' });
}

describe('the store agrees with Redis', needs(findRedis(), findCompiler()), () => {
  beforeAll(async () => {
    clock = await movableClock();
    server = await startRedis(['--save', ''], clock.env);
    redis = new Redis(server.port, '127.0.0.1');
  });
  afterAll(async () => {
    redis.disconnect();
    await server.close();
    clock.close();
  });

  test.each<[string, Command, string]>([
    ['incr keeps a TTL', ['incr', 'k', {}], 'null'],
    ['incr doesn’t renew a TTL', ['incr', 'k', { ttl }], 'null'],
    ['set clears a TTL', ['set', 'k', 2, {}], '2'],
    ['set renews a TTL', ['set', 'k', 2, { ttl, ifValue: 1 }], '2'],
    ['a refused ifAbsent leaves the TTL', ['set', 'k', 2, { ttl, ifAbsent: true }], 'null'],
    ['a refused ifValue leaves the TTL', ['set', 'k', 2, { ifValue: 7 }], 'null'],
    ['a refused del leaves the TTL', ['del', 'k', { ifValue: 7 }], 'null'],
  ])('%s, which also runs during a pause', async (_, command, last) => {
    const replies = await expectSameReplies([['set', 'k', 1, { ttl }], ['wait', 'k'], command, ['pause', 'k']]);
    expect([replies[1], replies[3]]).toEqual(['1', last]);
  });

  test('incr takes only an integer, which may be text', async () => {
    await expectSameReplies(
      oddValues.flatMap((value): Command[] => [
        ['set', 'k', value, {}],
        ['incr', 'k', {}],
        ['get', 'k'],
      ]),
    );
  });

  test('no key is special', async () => {
    const commands = oddKeys.flatMap((key): Command[] => [
      ['get', key],
      ['del', key, {}],
      ['set', key, 1, { ttl, ifAbsent: true }],
      ['incr', key, {}],
      ['wait', key],
      ['wait', key],
      ['incr', key, {}],
      ['del', key, {}],
      ['get', key],
    ]);
    await expectSameReplies(commands);
  });

  test.each<Command>([
    ['set', 'k', 1, { ttl: 0 }],
    ['set', 'k', 1, { ttl: -1 }],
    ['incr', 'k', { ttl: 0 }],
  ])('%s refuses a TTL that isn’t positive (%#)', async (...command) => {
    await expect(send(command)).rejects.toThrow('invalid expire time');
    await expect(designOf(sourceOf([command], []))).rejects.toThrow(/ttl|time/i);
  });

  test('on generated commands', async () => {
    const agrees = fc.asyncProperty(anyCommands(), async (commands) => {
      await expectSameReplies(commands);
    });
    await fc.assert(agrees, { numRuns: 10 });
  });
});
