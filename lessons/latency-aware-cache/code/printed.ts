// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const directLimited: Printed<'lookUp' | 'limit' | 'query'> = {
  lines: [
    {"text":"export async function getPrice(id) {"},
    {"text":"  try {"},
    {"text":"    return await redis.get(id, { timeoutMs: 50 });","at":["cache:quiet","cache:timing"],"name":"lookUp"},
    {"text":"  } catch (error) {"},
    {"text":"    if (error.name !== 'TimeoutError') {"},
    {"text":"      throw error;"},
    {"text":"    }"},
    {"text":"    if (database.queriesInFlight >= 7) {","name":"limit"},
    {"text":"      throw new Error('Too busy', { cause: error });"},
    {"text":"    }"},
    {"text":"    return database.get(id);","at":["cache:quiet","cache:timing"],"name":"query"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const directSkipping: Printed<'skip' | 'skipped' | 'lookUp' | 'query'> = {
  lines: [
    {"text":"export async function getPrice(id) {"},
    {"text":"  if (redis.meanLatencyMs({ last: 100 }) > 40) {","name":"skip"},
    {"text":"    return database.get(id);","at":["cache:quiet","cache:timing"],"name":"skipped"},
    {"text":"  }"},
    {"text":"  try {"},
    {"text":"    return await redis.get(id, { timeoutMs: 50 });","at":["cache:quiet","cache:timing"],"name":"lookUp"},
    {"text":"  } catch (error) {"},
    {"text":"    if (error.name !== 'TimeoutError') {"},
    {"text":"      throw error;"},
    {"text":"    }"},
    {"text":"    return database.get(id);","at":["cache:quiet","cache:timing"],"name":"query"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const direct: Printed<'lookUp' | 'query'> = {
  lines: [
    {"text":"export async function getPrice(id) {"},
    {"text":"  try {"},
    {"text":"    return await redis.get(id, { timeoutMs: 50 });","at":["cache:quiet","cache:timing"],"name":"lookUp"},
    {"text":"  } catch (error) {"},
    {"text":"    if (error.name !== 'TimeoutError') {"},
    {"text":"      throw error;"},
    {"text":"    }"},
    {"text":"    return database.get(id);","at":["cache:quiet","cache:timing"],"name":"query"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const lastKnown: Printed<'recall' | 'refresh' | 'age'> = {
  lines: [
    {"text":"export const getKnownPrice = lastKnown(getSharedPrice, {","at":["cache:quiet","cache:timing"],"name":"recall"},
    {"text":"  refreshMs: 1000,","name":"refresh"},
    {"text":"  maxAgeMs: 30_000,","name":"age"},
    {"text":"});"},
  ],
};

export const localBoth: Printed<'lookUp' | 'keep' | 'limit' | 'query'> = {
  lines: [
    {"text":"export async function getPrice(id) {"},
    {"text":"  if (local.has(id)) {"},
    {"text":"    return local.get(id);"},
    {"text":"  }"},
    {"text":"  let price;"},
    {"text":"  try {"},
    {"text":"    price = await redis.get(id, { timeoutMs: 50 });","name":"lookUp"},
    {"text":"    local.set(id, price, { ttlMs: 10_000 });","name":"keep"},
    {"text":"  } catch (error) {"},
    {"text":"    if (error.name !== 'TimeoutError') {"},
    {"text":"      throw error;"},
    {"text":"    }"},
    {"text":"    if (database.queriesInFlight >= 7) {","name":"limit"},
    {"text":"      throw new Error('Too busy', { cause: error });"},
    {"text":"    }"},
    {"text":"    price = await database.get(id);","name":"query"},
    {"text":"    local.set(id, price, { ttlMs: 10_000 });","name":"keep"},
    {"text":"  }"},
    {"text":"  return price;"},
    {"text":"}"},
  ],
};

export const localLimited: Printed<'lookUp' | 'keep' | 'limit' | 'query'> = {
  lines: [
    {"text":"export async function getPrice(id) {"},
    {"text":"  if (local.has(id)) {"},
    {"text":"    return local.get(id);"},
    {"text":"  }"},
    {"text":"  let price;"},
    {"text":"  try {"},
    {"text":"    price = await redis.get(id, { timeoutMs: 50 });","name":"lookUp"},
    {"text":"    local.set(id, price, { ttlMs: 10_000 });","name":"keep"},
    {"text":"  } catch (error) {"},
    {"text":"    if (error.name !== 'TimeoutError') {"},
    {"text":"      throw error;"},
    {"text":"    }"},
    {"text":"    if (database.queriesInFlight >= 7) {","name":"limit"},
    {"text":"      throw new Error('Too busy', { cause: error });"},
    {"text":"    }"},
    {"text":"    price = await database.get(id);","name":"query"},
    {"text":"  }"},
    {"text":"  return price;"},
    {"text":"}"},
  ],
};

export const localSkipping: Printed<'skip' | 'lookUp' | 'keep' | 'query'> = {
  lines: [
    {"text":"export async function getPrice(id) {"},
    {"text":"  if (local.has(id)) {"},
    {"text":"    return local.get(id);"},
    {"text":"  }"},
    {"text":"  if (redis.meanLatencyMs({ last: 100 }) > 40) {","name":"skip"},
    {"text":"    return database.get(id);"},
    {"text":"  }"},
    {"text":"  let price;"},
    {"text":"  try {"},
    {"text":"    price = await redis.get(id, { timeoutMs: 50 });","name":"lookUp"},
    {"text":"    local.set(id, price, { ttlMs: 10_000 });","name":"keep"},
    {"text":"  } catch (error) {"},
    {"text":"    if (error.name !== 'TimeoutError') {"},
    {"text":"      throw error;"},
    {"text":"    }"},
    {"text":"    price = await database.get(id);","name":"query"},
    {"text":"  }"},
    {"text":"  return price;"},
    {"text":"}"},
  ],
};

export const localStored: Printed<'lookUp' | 'keep' | 'query'> = {
  lines: [
    {"text":"export async function getPrice(id) {"},
    {"text":"  if (local.has(id)) {"},
    {"text":"    return local.get(id);"},
    {"text":"  }"},
    {"text":"  let price;"},
    {"text":"  try {"},
    {"text":"    price = await redis.get(id, { timeoutMs: 50 });","name":"lookUp"},
    {"text":"    local.set(id, price, { ttlMs: 10_000 });","name":"keep"},
    {"text":"  } catch (error) {"},
    {"text":"    if (error.name !== 'TimeoutError') {"},
    {"text":"      throw error;"},
    {"text":"    }"},
    {"text":"    price = await database.get(id);","name":"query"},
    {"text":"    local.set(id, price, { ttlMs: 10_000 });","name":"keep"},
    {"text":"  }"},
    {"text":"  return price;"},
    {"text":"}"},
  ],
};

export const local: Printed<'lookUp' | 'keep' | 'query'> = {
  lines: [
    {"text":"export async function getPrice(id) {"},
    {"text":"  if (local.has(id)) {"},
    {"text":"    return local.get(id);"},
    {"text":"  }"},
    {"text":"  let price;"},
    {"text":"  try {"},
    {"text":"    price = await redis.get(id, { timeoutMs: 50 });","name":"lookUp"},
    {"text":"    local.set(id, price, { ttlMs: 10_000 });","name":"keep"},
    {"text":"  } catch (error) {"},
    {"text":"    if (error.name !== 'TimeoutError') {"},
    {"text":"      throw error;"},
    {"text":"    }"},
    {"text":"    price = await database.get(id);","name":"query"},
    {"text":"  }"},
    {"text":"  return price;"},
    {"text":"}"},
  ],
};

export const shared: Printed<'share'> = {
  lines: [
    {"text":"// Calls for the same product share one lookup."},
    {"text":"export const getSharedPrice = singleFlight(getPrice);","name":"share"},
  ],
};
