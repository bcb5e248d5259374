import { bank, sleep } from './app.js';

export async function pay(order) {
  // @name loop
  for (let tries = 1; ; tries++) {
    try {
      // @name timeout
      // The call times out after 2 s.
      // @at retry:trying @name charge
      await bank.charge(order, { key: order.id });
      return 'paid';
    } catch (error) {
      if (error.name !== 'TimeoutError') {
        throw error;
      }
      // @name limit
      if (tries === 3) {
        // @at retry:idle @name giveUp
        return 'failed';
      }
      // @at retry:drawing retry:waiting
      await sleep(1000 * 2 ** (tries - 1));
    }
  }
}
