// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const appLayerCancel: Printed<'loop' | 'limit' | 'giveUp' | 'sleep'> = {
  lines: [
    {"text":"// The signal aborts when the user gives up."},
    {"text":"export async function answer(question, signal) {"},
    {"text":"  for (let attempt = 1; ; attempt++) {","name":"loop"},
    {"text":"    try {"},
    {"text":"      return await framework.run(question, signal);","at":["retry:trying"]},
    {"text":"    } catch (error) {"},
    {"text":"      if (attempt === 3 || signal.aborted) {","name":"limit"},
    {"text":"        throw error;","at":["retry:idle"],"name":"giveUp"},
    {"text":"      }"},
    {"text":"      await sleep(1000 * 2 ** (attempt - 1), signal);","at":["retry:drawing","retry:waiting"],"name":"sleep"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const appLayerJitter: Printed<'loop' | 'limit' | 'giveUp' | 'sleep'> = {
  lines: [
    {"text":"export async function answer(question) {"},
    {"text":"  for (let attempt = 1; ; attempt++) {","name":"loop"},
    {"text":"    try {"},
    {"text":"      return await framework.run(question);","at":["retry:trying"]},
    {"text":"    } catch (error) {"},
    {"text":"      if (attempt === 3) {","name":"limit"},
    {"text":"        throw error;","at":["retry:idle"],"name":"giveUp"},
    {"text":"      }"},
    {"text":"      const longest = 2000 * 2 ** (attempt - 1);","name":"sleep"},
    {"text":"      await sleep(Math.random() * longest);","at":["retry:drawing","retry:waiting"]},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const appLayerOnce: Printed = {
  lines: [
    {"text":"export async function answer(question) {"},
    {"text":"  return await framework.run(question);","at":["retry:trying"]},
    {"text":"}"},
  ],
};

export const appLayer: Printed<'loop' | 'limit' | 'giveUp' | 'sleep'> = {
  lines: [
    {"text":"export async function answer(question) {"},
    {"text":"  for (let attempt = 1; ; attempt++) {","name":"loop"},
    {"text":"    try {"},
    {"text":"      return await framework.run(question);","at":["retry:trying"]},
    {"text":"    } catch (error) {"},
    {"text":"      if (attempt === 3) {","name":"limit"},
    {"text":"        throw error;","at":["retry:idle"],"name":"giveUp"},
    {"text":"      }"},
    {"text":"      await sleep(1000 * 2 ** (attempt - 1));","at":["retry:drawing","retry:waiting"],"name":"sleep"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const cappedQueue: Printed<'cap'> = {
  lines: [
    {"text":"export function accept(call) {"},
    {"text":"  if (queue.length >= 5) {","name":"cap"},
    {"text":"    call.refuse();"},
    {"text":"  } else {"},
    {"text":"    queue.push(call);"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const frameworkCancel: Printed<'loop' | 'limit' | 'giveUp' | 'sleep'> = {
  lines: [
    {"text":"export async function run(question, signal) {"},
    {"text":"  for (let attempt = 1; ; attempt++) {","name":"loop"},
    {"text":"    try {"},
    {"text":"      return await library.complete(question, signal);","at":["retry:trying"]},
    {"text":"    } catch (error) {"},
    {"text":"      if (attempt === 3 || signal.aborted) {","name":"limit"},
    {"text":"        throw error;","at":["retry:idle"],"name":"giveUp"},
    {"text":"      }"},
    {"text":"      await sleep(1000 * 2 ** (attempt - 1), signal);","at":["retry:drawing","retry:waiting"],"name":"sleep"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const frameworkJitter: Printed<'loop' | 'limit' | 'giveUp' | 'sleep'> = {
  lines: [
    {"text":"export async function run(question) {"},
    {"text":"  for (let attempt = 1; ; attempt++) {","name":"loop"},
    {"text":"    try {"},
    {"text":"      return await library.complete(question);","at":["retry:trying"]},
    {"text":"    } catch (error) {"},
    {"text":"      if (attempt === 3) {","name":"limit"},
    {"text":"        throw error;","at":["retry:idle"],"name":"giveUp"},
    {"text":"      }"},
    {"text":"      const longest = 2000 * 2 ** (attempt - 1);","name":"sleep"},
    {"text":"      await sleep(Math.random() * longest);","at":["retry:drawing","retry:waiting"]},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const frameworkOnce: Printed = {
  lines: [
    {"text":"export async function run(question) {"},
    {"text":"  return await library.complete(question);","at":["retry:trying"]},
    {"text":"}"},
  ],
};

export const framework: Printed<'loop' | 'limit' | 'giveUp' | 'sleep'> = {
  lines: [
    {"text":"export async function run(question) {"},
    {"text":"  for (let attempt = 1; ; attempt++) {","name":"loop"},
    {"text":"    try {"},
    {"text":"      return await library.complete(question);","at":["retry:trying"]},
    {"text":"    } catch (error) {"},
    {"text":"      if (attempt === 3) {","name":"limit"},
    {"text":"        throw error;","at":["retry:idle"],"name":"giveUp"},
    {"text":"      }"},
    {"text":"      await sleep(1000 * 2 ** (attempt - 1));","at":["retry:drawing","retry:waiting"],"name":"sleep"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const libraryBudget: Printed<'loop' | 'spend' | 'timeout' | 'limit' | 'giveUp' | 'sleep'> = {
  lines: [
    {"text":"export async function complete(question) {"},
    {"text":"  budget.earn(1); // credit"},
    {"text":"  for (let attempt = 1; ; attempt++) {","name":"loop"},
    {"text":"    if (attempt > 1) {"},
    {"text":"      budget.spendOrThrow(10); // credits","at":["retry:idle"],"name":"spend"},
    {"text":"    }"},
    {"text":"    try {"},
    {"text":"      const response = await fetch(MODEL_URL, {","at":["retry:trying"]},
    {"text":"        method: 'POST',"},
    {"text":"        body: question,"},
    {"text":"        signal: AbortSignal.timeout(1000),","name":"timeout"},
    {"text":"      });"},
    {"text":"      return await readAnswer(response);"},
    {"text":"    } catch (error) {"},
    {"text":"      if (attempt === 3) {","name":"limit"},
    {"text":"        throw error;","at":["retry:idle"],"name":"giveUp"},
    {"text":"      }"},
    {"text":"      await sleep(1000 * 2 ** (attempt - 1));","at":["retry:drawing","retry:waiting"],"name":"sleep"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const libraryCancel: Printed<'loop' | 'timeout' | 'limit' | 'giveUp' | 'sleep'> = {
  lines: [
    {"text":"export async function complete(question, signal) {"},
    {"text":"  for (let attempt = 1; ; attempt++) {","name":"loop"},
    {"text":"    try {"},
    {"text":"      const response = await fetch(MODEL_URL, {","at":["retry:trying"]},
    {"text":"        method: 'POST',"},
    {"text":"        body: question,"},
    {"text":"        signal: AbortSignal.any(["},
    {"text":"          signal,"},
    {"text":"          AbortSignal.timeout(1000),","name":"timeout"},
    {"text":"        ]),"},
    {"text":"      });"},
    {"text":"      return await readAnswer(response);"},
    {"text":"    } catch (error) {"},
    {"text":"      if (attempt === 3 || signal.aborted) {","name":"limit"},
    {"text":"        throw error;","at":["retry:idle"],"name":"giveUp"},
    {"text":"      }"},
    {"text":"      await sleep(1000 * 2 ** (attempt - 1), signal);","at":["retry:drawing","retry:waiting"],"name":"sleep"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const libraryJitter: Printed<'loop' | 'timeout' | 'limit' | 'giveUp' | 'sleep'> = {
  lines: [
    {"text":"export async function complete(question) {"},
    {"text":"  for (let attempt = 1; ; attempt++) {","name":"loop"},
    {"text":"    try {"},
    {"text":"      const response = await fetch(MODEL_URL, {","at":["retry:trying"]},
    {"text":"        method: 'POST',"},
    {"text":"        body: question,"},
    {"text":"        signal: AbortSignal.timeout(1000),","name":"timeout"},
    {"text":"      });"},
    {"text":"      return await readAnswer(response);"},
    {"text":"    } catch (error) {"},
    {"text":"      if (attempt === 3) {","name":"limit"},
    {"text":"        throw error;","at":["retry:idle"],"name":"giveUp"},
    {"text":"      }"},
    {"text":"      const longest = 2000 * 2 ** (attempt - 1);","name":"sleep"},
    {"text":"      await sleep(Math.random() * longest);","at":["retry:drawing","retry:waiting"]},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const library: Printed<'loop' | 'timeout' | 'limit' | 'giveUp' | 'sleep'> = {
  lines: [
    {"text":"export async function complete(question) {"},
    {"text":"  for (let attempt = 1; ; attempt++) {","name":"loop"},
    {"text":"    try {"},
    {"text":"      const response = await fetch(MODEL_URL, {","at":["retry:trying"]},
    {"text":"        method: 'POST',"},
    {"text":"        body: question,"},
    {"text":"        signal: AbortSignal.timeout(1000),","name":"timeout"},
    {"text":"      });"},
    {"text":"      return await readAnswer(response);"},
    {"text":"    } catch (error) {"},
    {"text":"      if (attempt === 3) {","name":"limit"},
    {"text":"        throw error;","at":["retry:idle"],"name":"giveUp"},
    {"text":"      }"},
    {"text":"      await sleep(1000 * 2 ** (attempt - 1));","at":["retry:drawing","retry:waiting"],"name":"sleep"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};
