// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const asWritten: Printed<'look' | 'charge' | 'save'> = {
  lines: [
    {"text":"export async function checkOut(order) {"},
    {"text":"  const key = order.id;"},
    {"text":"  if (await store.get(key)) {","at":["idempotencyAsWritten:open"],"name":"look"},
    {"text":"    return;"},
    {"text":"  }"},
    {"text":"  try {"},
    {"text":"    await bank.charge(order);","at":["idempotencyAsWritten:open"],"name":"charge"},
    {"text":"    await ship(order);"},
    {"text":"  } finally {"},
    {"text":"    await store.set(key, 'done');","at":["idempotencyAsWritten:open"],"name":"save"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const bankOnly: Printed = {
  lines: [
    {"text":"export async function checkOut(order) {"},
    {"text":"  const key = order.id;"},
    {"text":"  await bank.charge(order, { key });","at":["callTimeout:connecting","callTimeout:reading"]},
    {"text":"  await ship(order);"},
    {"text":"}"},
  ],
};

export const bank: Printed = {
  lines: [
    {"text":"export function charge(order, { key }) {"},
    {"text":"  if (!charges.has(key)) {"},
    {"text":"    charges.set(key, debit(order));"},
    {"text":"  }"},
    {"text":"  return charges.get(key);"},
    {"text":"}"},
  ],
};

export const byContent: Printed<'look' | 'charge' | 'save'> = {
  lines: [
    {"text":"export async function checkOut(order) {"},
    {"text":"  const key = hash(order.items);"},
    {"text":"  if (await store.get(key)) {","at":["idempotencyAsWritten:open"],"name":"look"},
    {"text":"    return;"},
    {"text":"  }"},
    {"text":"  try {"},
    {"text":"    await bank.charge(order);","at":["idempotencyAsWritten:open"],"name":"charge"},
    {"text":"    await ship(order);"},
    {"text":"  } finally {"},
    {"text":"    await store.set(key, 'done');","at":["idempotencyAsWritten:open"],"name":"save"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const claim: Printed<'claim' | 'charge' | 'ship' | 'save'> = {
  lines: [
    {"text":"export async function checkOut(order) {"},
    {"text":"  const key = order.id;"},
    {"text":"  if (!(await store.claim(key, 5000))) {","at":["idempotency:recorded","idempotency:unrecorded"],"name":"claim"},
    {"text":"    return;"},
    {"text":"  }"},
    {"text":"  await bank.charge(order);","at":["idempotency:recorded","idempotency:unrecorded"],"name":"charge"},
    {"text":"  await ship(order);","name":"ship"},
    {"text":"  await store.set(key, 'done');","at":["idempotency:recorded","idempotency:unrecorded"],"name":"save"},
    {"text":"}"},
  ],
};

export const complete: Printed<'claim' | 'charge' | 'ship' | 'save'> = {
  lines: [
    {"text":"export async function checkOut(order) {"},
    {"text":"  const key = order.id;"},
    {"text":"  if (!(await store.claim(key, 5000))) {","at":["idempotency:recorded","idempotency:unrecorded"],"name":"claim"},
    {"text":"    return;"},
    {"text":"  }"},
    {"text":"  await bank.charge(order, { key });","at":["idempotency:recorded","idempotency:unrecorded"],"name":"charge"},
    {"text":"  await ship(order, { key });","name":"ship"},
    {"text":"  await store.set(key, 'done');","at":["idempotency:recorded","idempotency:unrecorded"],"name":"save"},
    {"text":"}"},
  ],
};

export const corrected: Printed<'claim' | 'charge' | 'ship' | 'save'> = {
  lines: [
    {"text":"export async function checkOut(order) {"},
    {"text":"  const key = order.id;"},
    {"text":"  if (!(await store.claim(key, 5000))) {","at":["idempotency:recorded","idempotency:unrecorded"],"name":"claim"},
    {"text":"    return;"},
    {"text":"  }"},
    {"text":"  await bank.charge(order, { key });","at":["idempotency:recorded","idempotency:unrecorded"],"name":"charge"},
    {"text":"  await ship(order);","name":"ship"},
    {"text":"  await store.set(key, 'done');","at":["idempotency:recorded","idempotency:unrecorded"],"name":"save"},
    {"text":"}"},
  ],
};

export const locked: Printed<'lock' | 'look' | 'charge' | 'save'> = {
  lines: [
    {"text":"export async function checkOut(order) {"},
    {"text":"  const key = order.id;"},
    {"text":"  await withLock(key, 5000, async () => {","at":["keyLock:asking","keyLock:waiting"],"name":"lock"},
    {"text":"    if (await store.get(key)) {","at":["idempotencyAsWritten:open"],"name":"look"},
    {"text":"      return;"},
    {"text":"    }"},
    {"text":"    try {"},
    {"text":"      await bank.charge(order);","at":["idempotencyAsWritten:open"],"name":"charge"},
    {"text":"      await ship(order);"},
    {"text":"    } finally {"},
    {"text":"      await store.set(key, 'done');","at":["idempotencyAsWritten:open"],"name":"save"},
    {"text":"    }"},
    {"text":"  });","at":["keyLock:releasing"]},
    {"text":"}"},
  ],
};
