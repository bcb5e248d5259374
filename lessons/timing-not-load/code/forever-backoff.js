import { model, sleep } from './app.js';

export async function callModel() {
  // @name sleep
  let longest = 1000;
  while (true) {
    try {
      // @at caller:calling
      return await model.call();
    } catch (error) {
      if (error.name !== 'Throttled') {
        throw error;
      }
      // @at caller:drawing caller:backingOff
      await sleep(Math.random() * longest);
      // @name cap
      longest = Math.min(2 * longest, 30_000);
    }
  }
}
