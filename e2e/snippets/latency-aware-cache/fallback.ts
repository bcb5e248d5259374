import { bulkhead } from 'cockatiel';
import { Redis } from 'ioredis';
import ky from 'ky';
import { LRUCache } from 'lru-cache';

const redisUrl = process.env['REDIS_URL']!;
const database = ky.create({
  prefixUrl: process.env['SERVICE_URL']!,
  retry: 0,
});

const fromDatabase = (item: string, timeout: number) =>
  database.get(item, { timeout }).text();

// region
const redis = new Redis(redisUrl, { commandTimeout: 100 });
const queries = bulkhead(3, 0); // Refuses at once: no queue.
const limitMs = 5000; // Or three hung queries block all.
const local = new LRUCache<string, string>({
  max: 10_000,
  ttl: 30_000,
  // Whichever of the two answers, the cache stores it.
  fetchMethod: async (item) =>
    (await redis.get(item).catch(() => null)) ??
    queries.execute(() => fromDatabase(item, limitMs)),
});

export const price = (item: string) => local.fetch(item);
// endregion
