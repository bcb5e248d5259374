import { bank } from './app.js';

export async function pay(order) {
  try {
    // @name timeout
    // The call times out after 2 s.
    // @at retry:trying
    await bank.charge(order);
    return 'paid';
  } catch (error) {
    if (error.name !== 'TimeoutError') {
      throw error;
    }
    // @at retry:idle @name giveUp
    return 'failed';
  }
}
