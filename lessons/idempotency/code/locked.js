import { bank, ship, store, withLock } from './app.js';

export async function checkOut(order) {
  const key = order.id;
  // @at keyLock:asking keyLock:waiting @name lock
  await withLock(key, 5000, async () => {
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
    // @at keyLock:releasing
  });
}
