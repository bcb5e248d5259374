import { charges, debit } from './app.js';

export function charge(order, { key }) {
  if (!charges.has(key)) {
    charges.set(key, debit(order));
  }
  return charges.get(key);
}
