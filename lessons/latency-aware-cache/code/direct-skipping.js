import { database, redis } from './app.js';

export async function getPrice(id) {
  // @name skip
  if (redis.meanLatencyMs({ last: 100 }) > 40) {
    // @at cache:quiet cache:timing @name skipped
    return database.get(id);
  }
  try {
    // @at cache:quiet cache:timing @name lookUp
    return await redis.get(id, { timeoutMs: 50 });
  } catch (error) {
    if (error.name !== 'TimeoutError') {
      throw error;
    }
    // @at cache:quiet cache:timing @name query
    return database.get(id);
  }
}
