import { framework, sleep } from './app.js';

// The signal aborts when the user gives up.
export async function answer(question, signal) {
  // @name loop
  for (let attempt = 1; ; attempt++) {
    try {
      // @at retry:trying
      return await framework.run(question, signal);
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
