import { call, sleep } from './app.js';

export async function callWithRetries() {
  for (let tries = 1; ; tries++) {
    try {
      // @at retry:trying @name call
      return await call({ timeoutMs: 3000 });
    } catch (error) {
      // @name limit
      if (tries === 5) {
        throw error;
      }
      // @at retry:waiting retry:drawing
      await sleep(1000);
    }
  }
}
