import {
  bank,
  isDeclined,
  isTakeTimeout,
  order,
  stock,
} from './app.js';

try {
  // @at order:taking @name take
  await stock.take(order.id, { timeoutMs: 2500 });
  // @at order:paying
  await bank.charge(order);
} catch (error) {
  if (isDeclined(error) || isTakeTimeout(error)) {
    // @at order:undoing
    await stock.undo(order.id);
  }
  throw error;
}
