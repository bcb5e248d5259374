// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const budgeted: Printed<'call' | 'limit'> = {
  lines: [
    {"text":"let credit = 30;"},
    {"text":""},
    {"text":"export async function callWithRetries() {"},
    {"text":"  credit = Math.min(credit + 1, 30);"},
    {"text":"  let waitMs = 1000;"},
    {"text":"  for (let tries = 1; ; tries++) {"},
    {"text":"    try {"},
    {"text":"      return await call({ timeoutMs: 3000 });","at":["retry:trying"],"name":"call"},
    {"text":"    } catch (error) {"},
    {"text":"      if (tries === 4) {","name":"limit"},
    {"text":"        throw error;"},
    {"text":"      }"},
    {"text":"      await sleep(waitMs * 2 * Math.random());","at":["retry:waiting","retry:drawing"]},
    {"text":"      waitMs = Math.min(2 * waitMs, 16_000);"},
    {"text":"      if (credit < 10) {"},
    {"text":"        throw error;"},
    {"text":"      }"},
    {"text":"      credit -= 10;"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const doubling: Printed<'call' | 'limit'> = {
  lines: [
    {"text":"export async function callWithRetries() {"},
    {"text":"  let waitMs = 1000;"},
    {"text":"  for (let tries = 1; ; tries++) {"},
    {"text":"    try {"},
    {"text":"      return await call({ timeoutMs: 3000 });","at":["retry:trying"],"name":"call"},
    {"text":"    } catch (error) {"},
    {"text":"      if (tries === 100) {","name":"limit"},
    {"text":"        throw error;"},
    {"text":"      }"},
    {"text":"      await sleep(waitMs);","at":["retry:waiting","retry:drawing"]},
    {"text":"      waitMs = Math.min(2 * waitMs, 16_000);"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const fixed: Printed<'call' | 'limit'> = {
  lines: [
    {"text":"export async function callWithRetries() {"},
    {"text":"  for (let tries = 1; ; tries++) {"},
    {"text":"    try {"},
    {"text":"      return await call({ timeoutMs: 3000 });","at":["retry:trying"],"name":"call"},
    {"text":"    } catch (error) {"},
    {"text":"      if (tries === 5) {","name":"limit"},
    {"text":"        throw error;"},
    {"text":"      }"},
    {"text":"      await sleep(1000);","at":["retry:waiting","retry:drawing"]},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const jittered: Printed<'call' | 'limit'> = {
  lines: [
    {"text":"export async function callWithRetries() {"},
    {"text":"  let waitMs = 1000;"},
    {"text":"  for (let tries = 1; ; tries++) {"},
    {"text":"    try {"},
    {"text":"      return await call({ timeoutMs: 3000 });","at":["retry:trying"],"name":"call"},
    {"text":"    } catch (error) {"},
    {"text":"      if (tries === 100) {","name":"limit"},
    {"text":"        throw error;"},
    {"text":"      }"},
    {"text":"      await sleep(waitMs * 2 * Math.random());","at":["retry:waiting","retry:drawing"]},
    {"text":"      waitMs = Math.min(2 * waitMs, 16_000);"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const once: Printed = {
  lines: [
    {"text":"export async function call({ timeoutMs }) {"},
    {"text":"  const signal = AbortSignal.timeout(timeoutMs);"},
    {"text":"  const response = await fetch(url, { signal });","at":["retry:trying"]},
    {"text":"  if (!response.ok) {"},
    {"text":"    throw new Error(`HTTP ${response.status}`);"},
    {"text":"  }"},
    {"text":"  return response.json();"},
    {"text":"}"},
  ],
};
