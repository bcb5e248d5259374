import { describe, expect, test } from 'vitest';
import { designOf } from './fixtures/design-of.ts';

const messagesOf = async (list: 'findings' | 'warnings', source: string) =>
  (await designOf(source))[list].map(({ message }) => message);

describe('a restart', () => {
  const design = (code: string, methods = '') => `const a = participant('A', { ${methods} });
    const b = participant('B', { get: () => sleep('2s') });
    ${code}
    at('1s', () => fault.kill(a, { restartAfter: '1s' })); runUntil('9s');`;
  const loop = 'at(0, a, async () => { for (;;) await b.get(); });';

  test.each([loop, 'at(0, a, () => { setInterval(() => {}, 300); });'])(
    'points to onRestart after %s',
    async (code) => {
      expect(await messagesOf('warnings', design(code))).toEqual([
        'A restarts, but its code at line 3 doesn’t. If it should, start it again in an onRestart() method.',
      ]);
    },
  );

  test.each([
    ['it has the method', design(loop, 'onRestart() {}')],
    ['a later start follows', design(`${loop} at('5s', a, () => {});`)],
    ['its code had finished', design('at(0, a, () => clearInterval(setInterval(() => {}, 300)));')],
    ['it only served a call', design('at(0, b, () => timeout(5000, () => a.work()));', "work: () => sleep('3s')")],
  ])('is no news if %s', async (_, source) => {
    expect((await messagesOf('warnings', source)).join()).not.toContain('onRestart');
  });
});

describe('a hang', () => {
  test.each([
    [
      `const b = participant('B', { fail() { throw 'busy'; } });
      at(0, a, () => new Promise((done) => {
        b.fail().then(done); }));`,
      'Nothing catches A’s “busy” at line 4.',
    ],
    [
      `const zk = zookeeper('Z');
      at(0, a, async () => { await zk.create('/x', ''); fault.delay(zk, a, '7s');
        await new Promise((done) => { zk.getChildren('/x').then(done); }); });`,
      'Nothing catches A’s “ConnectionLoss” at line 4.',
    ],
    [
      `const b = participant('B', { async wait() { await new Promise(() => {}); } });
      at(0, a, () => b.wait());`,
      'B is stuck at line 2, waiting for a promise that nothing resolves. Look for a deadlock',
    ],
    [
      `const zk = zookeeper('Z');
      at(0, participant('B'), () => zk.lock('/l'));
      at(99, a, async () => { await zk.lock('/l'); });`,
      'A is stuck at line 4, waiting for “lock /l”',
    ],
  ])('names its cause: %#', async (code, cause) => {
    expect(await messagesOf('findings', `const a = participant('A');\n${code}`)).toEqual([
      expect.stringContaining(cause),
    ]);
  });
});
