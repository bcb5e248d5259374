import { call, sleep } from './app.js';

export async function callWithRetries() {
  let waitMs = 1000;
  for (let tries = 1; ; tries++) {
    try {
      // @at retry:trying @name call
      return await call({ timeoutMs: 3000 });
    } catch (error) {
      // @name limit
      if (tries === 100) {
        throw error;
      }
      // @at retry:waiting retry:drawing
      await sleep(waitMs);
      waitMs = Math.min(2 * waitMs, 16_000);
    }
  }
}
