import { library, sleep } from './app.js';

export async function run(question) {
  // @name loop
  for (let attempt = 1; ; attempt++) {
    try {
      // @at retry:trying
      return await library.complete(question);
    } catch (error) {
      // @name limit
      if (attempt === 3) {
        // @at retry:idle @name giveUp
        throw error;
      }
      // @name sleep
      const longest = 2000 * 2 ** (attempt - 1);
      // @at retry:drawing retry:waiting
      await sleep(Math.random() * longest);
    }
  }
}
