import { database, redis } from './app.js';

export async function getPrice(id) {
  try {
    // @at cache:quiet cache:timing @name lookUp
    return await redis.get(id, { timeoutMs: 50 });
  } catch (error) {
    if (error.name !== 'TimeoutError') {
      throw error;
    }
    // @name limit
    if (database.queriesInFlight >= 7) {
      throw new Error('Too busy', { cause: error });
    }
    // @at cache:quiet cache:timing @name query
    return database.get(id);
  }
}
