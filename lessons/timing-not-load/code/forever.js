import { model, sleep } from './app.js';

export async function callModel() {
  while (true) {
    try {
      // @at caller:calling
      return await model.call();
    } catch (error) {
      if (error.name !== 'Throttled') {
        throw error;
      }
      // @at caller:drawing caller:backingOff @name sleep
      await sleep(1000);
    }
  }
}
