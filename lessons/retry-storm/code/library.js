import { MODEL_URL, readAnswer, sleep } from './app.js';

export async function complete(question) {
  // @name loop
  for (let attempt = 1; ; attempt++) {
    try {
      // @at retry:trying
      const response = await fetch(MODEL_URL, {
        method: 'POST',
        body: question,
        // @name timeout
        signal: AbortSignal.timeout(1000),
      });
      return await readAnswer(response);
    } catch (error) {
      // @name limit
      if (attempt === 3) {
        // @at retry:idle @name giveUp
        throw error;
      }
      // @at retry:drawing retry:waiting @name sleep
      await sleep(1000 * 2 ** (attempt - 1));
    }
  }
}
