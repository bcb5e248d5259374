import { library, sleep } from './app.js';

export async function run(question, signal) {
  // @name loop
  for (let attempt = 1; ; attempt++) {
    try {
      // @at retry:trying
      return await library.complete(question, signal);
    } catch (error) {
      // @name limit
      if (attempt === 3 || signal.aborted) {
        // @at retry:idle @name giveUp
        throw error;
      }
      // @at retry:drawing retry:waiting @name sleep
      await sleep(1000 * 2 ** (attempt - 1), signal);
    }
  }
}
