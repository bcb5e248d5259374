// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const asWritten: Printed<'loop' | 'timeout' | 'charge' | 'limit' | 'giveUp'> = {
  lines: [
    {"text":"export async function pay(order) {"},
    {"text":"  for (let tries = 1; ; tries++) {","name":"loop"},
    {"text":"    try {"},
    {"text":"      // The call times out after 2 s.","name":"timeout"},
    {"text":"      await bank.charge(order);","at":["retry:trying"],"name":"charge"},
    {"text":"      return 'paid';"},
    {"text":"    } catch (error) {"},
    {"text":"      if (error.name !== 'TimeoutError') {"},
    {"text":"        throw error;"},
    {"text":"      }"},
    {"text":"      if (tries === 3) {","name":"limit"},
    {"text":"        return 'failed';","at":["retry:idle"],"name":"giveUp"},
    {"text":"      }"},
    {"text":"      await sleep(1000 * 2 ** (tries - 1));","at":["retry:drawing","retry:waiting"]},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const askFirst: Printed<'loop' | 'timeout' | 'charge' | 'limit' | 'giveUp'> = {
  lines: [
    {"text":"export async function pay(order) {"},
    {"text":"  for (let tries = 1; ; tries++) {","name":"loop"},
    {"text":"    try {"},
    {"text":"      if (tries > 1 && (await bank.wasCharged(order))) {","at":["askFirst:asking"]},
    {"text":"        return 'paid';"},
    {"text":"      }"},
    {"text":"      // The call times out after 2 s.","name":"timeout"},
    {"text":"      await bank.charge(order);","at":["retry:trying"],"name":"charge"},
    {"text":"      return 'paid';"},
    {"text":"    } catch (error) {"},
    {"text":"      if (error.name !== 'TimeoutError') {"},
    {"text":"        throw error;"},
    {"text":"      }"},
    {"text":"      if (tries === 3) {","name":"limit"},
    {"text":"        return 'failed';","at":["retry:idle"],"name":"giveUp"},
    {"text":"      }"},
    {"text":"      await sleep(1000 * 2 ** (tries - 1));","at":["retry:drawing","retry:waiting"]},
    {"text":"    }"},
    {"text":"  }"},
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

export const keyed: Printed<'loop' | 'timeout' | 'charge' | 'limit' | 'giveUp'> = {
  lines: [
    {"text":"export async function pay(order) {"},
    {"text":"  for (let tries = 1; ; tries++) {","name":"loop"},
    {"text":"    try {"},
    {"text":"      // The call times out after 2 s.","name":"timeout"},
    {"text":"      await bank.charge(order, { key: order.id });","at":["retry:trying"],"name":"charge"},
    {"text":"      return 'paid';"},
    {"text":"    } catch (error) {"},
    {"text":"      if (error.name !== 'TimeoutError') {"},
    {"text":"        throw error;"},
    {"text":"      }"},
    {"text":"      if (tries === 3) {","name":"limit"},
    {"text":"        return 'failed';","at":["retry:idle"],"name":"giveUp"},
    {"text":"      }"},
    {"text":"      await sleep(1000 * 2 ** (tries - 1));","at":["retry:drawing","retry:waiting"]},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const once: Printed<'timeout' | 'giveUp'> = {
  lines: [
    {"text":"export async function pay(order) {"},
    {"text":"  try {"},
    {"text":"    // The call times out after 2 s.","name":"timeout"},
    {"text":"    await bank.charge(order);","at":["retry:trying"]},
    {"text":"    return 'paid';"},
    {"text":"  } catch (error) {"},
    {"text":"    if (error.name !== 'TimeoutError') {"},
    {"text":"      throw error;"},
    {"text":"    }"},
    {"text":"    return 'failed';","at":["retry:idle"],"name":"giveUp"},
    {"text":"  }"},
    {"text":"}"},
  ],
};
