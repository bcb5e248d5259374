import { bank, hash, ship, store } from './app.js';

export async function checkOut(order) {
  const key = hash(order.items);
  // @at idempotencyAsWritten:open @name look
  if (await store.get(key)) {
    return;
  }
  try {
    // @at idempotencyAsWritten:open @name charge
    await bank.charge(order);
    await ship(order);
  } finally {
    // @at idempotencyAsWritten:open @name save
    await store.set(key, 'done');
  }
}
