import { model, sleep } from './app.js';

export async function callModel() {
  for (let attempt = 1; ; attempt++) {
    try {
      // @at caller:calling
      return await model.call();
    } catch (error) {
      // @name limit
      if (attempt === 3) {
        // @at caller:refused
        throw error;
      }
      // @at caller:drawing caller:backingOff @name sleep
      await sleep(Math.random() * 2000);
    }
  }
}
