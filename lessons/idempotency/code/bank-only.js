import { bank, ship } from './app.js';

export async function checkOut(order) {
  const key = order.id;
  // @at callTimeout:connecting callTimeout:reading
  await bank.charge(order, { key });
  await ship(order);
}
