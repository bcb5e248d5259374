import { expect, test, vi } from 'vitest';

/** A copy of the module stands for another process that happens to begin at the same port. */
async function allocatorAtStart() {
  vi.resetModules();
  const random = vi.spyOn(Math, 'random').mockReturnValue(0);
  const { lastingPort } = await import('./free-port.ts');
  random.mockRestore();
  return lastingPort;
}

test('a lasting port isn’t handed out again while its server is still starting, or down', async () => {
  const first = await allocatorAtStart();
  const second = await allocatorAtStart();
  expect(second).not.toBe(first);
  expect(await first()).not.toBe(await second());
});
