import { database, local, redis } from './app.js';

export async function getPrice(id) {
  if (local.has(id)) {
    return local.get(id);
  }
  let price;
  try {
    // @name lookUp
    price = await redis.get(id, { timeoutMs: 50 });
    // @name keep
    local.set(id, price, { ttlMs: 10_000 });
  } catch (error) {
    if (error.name !== 'TimeoutError') {
      throw error;
    }
    // @name limit
    if (database.queriesInFlight >= 7) {
      throw new Error('Too busy', { cause: error });
    }
    // @name query
    price = await database.get(id);
  }
  return price;
}
