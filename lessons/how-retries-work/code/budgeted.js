import { call, sleep } from './app.js';

let credit = 30;

export async function callWithRetries() {
  credit = Math.min(credit + 1, 30);
  let waitMs = 1000;
  for (let tries = 1; ; tries++) {
    try {
      // @at retry:trying @name call
      return await call({ timeoutMs: 3000 });
    } catch (error) {
      // @name limit
      if (tries === 4) {
        throw error;
      }
      // @at retry:waiting retry:drawing
      await sleep(waitMs * 2 * Math.random());
      waitMs = Math.min(2 * waitMs, 16_000);
      if (credit < 10) {
        throw error;
      }
      credit -= 10;
    }
  }
}
