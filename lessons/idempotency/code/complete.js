import { bank, ship, store } from './app.js';

export async function checkOut(order) {
  const key = order.id;
  // @at idempotency:recorded idempotency:unrecorded @name claim
  if (!(await store.claim(key, 5000))) {
    return;
  }
  // @at idempotency:recorded idempotency:unrecorded @name charge
  await bank.charge(order, { key });
  // @name ship
  await ship(order, { key });
  // @at idempotency:recorded idempotency:unrecorded @name save
  await store.set(key, 'done');
}
