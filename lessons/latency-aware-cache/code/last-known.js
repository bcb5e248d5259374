import { lastKnown } from './app.js';
import { getSharedPrice } from './shared.js';

// @at cache:quiet cache:timing @name recall
export const getKnownPrice = lastKnown(getSharedPrice, {
  // @name refresh
  refreshMs: 1000,
  // @name age
  maxAgeMs: 30_000,
});
