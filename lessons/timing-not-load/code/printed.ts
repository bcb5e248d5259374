// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const foreverBackoff: Printed<'sleep' | 'cap'> = {
  lines: [
    {"text":"export async function callModel() {"},
    {"text":"  let longest = 1000;","name":"sleep"},
    {"text":"  while (true) {"},
    {"text":"    try {"},
    {"text":"      return await model.call();","at":["caller:calling"]},
    {"text":"    } catch (error) {"},
    {"text":"      if (error.name !== 'Throttled') {"},
    {"text":"        throw error;"},
    {"text":"      }"},
    {"text":"      await sleep(Math.random() * longest);","at":["caller:drawing","caller:backingOff"]},
    {"text":"      longest = Math.min(2 * longest, 30_000);","name":"cap"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const forever: Printed<'sleep'> = {
  lines: [
    {"text":"export async function callModel() {"},
    {"text":"  while (true) {"},
    {"text":"    try {"},
    {"text":"      return await model.call();","at":["caller:calling"]},
    {"text":"    } catch (error) {"},
    {"text":"      if (error.name !== 'Throttled') {"},
    {"text":"        throw error;"},
    {"text":"      }"},
    {"text":"      await sleep(1000);","at":["caller:drawing","caller:backingOff"],"name":"sleep"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const limiter: Printed<'gate'> = {
  lines: [
    {"text":"await rateLimit('300 a minute');","at":["caller:waiting"],"name":"gate"},
    {"text":"await callModel();"},
  ],
};

export const local: Printed<'gate'> = {
  lines: [
    {"text":"const permit = await semaphoreOfThisProcess(5);","at":["caller:waiting"],"name":"gate"},
    {"text":"try {"},
    {"text":"  await callModel();"},
    {"text":"} finally {"},
    {"text":"  await permit.release();","at":["caller:leaving"]},
    {"text":"}"},
  ],
};

export const lock: Printed<'gate'> = {
  lines: [
    {"text":"const permit = await zk.lock('/model');","at":["caller:waiting"],"name":"gate"},
    {"text":"try {"},
    {"text":"  await callModel();"},
    {"text":"} finally {"},
    {"text":"  await permit.release();","at":["caller:leaving"]},
    {"text":"}"},
  ],
};

export const noGate: Printed = {
  lines: [
    {"text":"await callModel(); // Nothing limits the calls."},
  ],
};

export const semaphore: Printed<'gate'> = {
  lines: [
    {"text":"const permit = await zk.semaphore('/model', 5);","at":["caller:waiting"],"name":"gate"},
    {"text":"try {"},
    {"text":"  await callModel();"},
    {"text":"} finally {"},
    {"text":"  await permit.release();","at":["caller:leaving"]},
    {"text":"}"},
  ],
};

export const triesJitter: Printed<'limit' | 'sleep'> = {
  lines: [
    {"text":"export async function callModel() {"},
    {"text":"  for (let attempt = 1; ; attempt++) {"},
    {"text":"    try {"},
    {"text":"      return await model.call();","at":["caller:calling"]},
    {"text":"    } catch (error) {"},
    {"text":"      if (attempt === 3) {","name":"limit"},
    {"text":"        throw error;","at":["caller:refused"]},
    {"text":"      }"},
    {"text":"      await sleep(Math.random() * 2000);","at":["caller:drawing","caller:backingOff"],"name":"sleep"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const tries: Printed<'limit' | 'sleep'> = {
  lines: [
    {"text":"export async function callModel() {"},
    {"text":"  for (let attempt = 1; ; attempt++) {"},
    {"text":"    try {"},
    {"text":"      return await model.call();","at":["caller:calling"]},
    {"text":"    } catch (error) {"},
    {"text":"      if (attempt === 3) {","name":"limit"},
    {"text":"        throw error;","at":["caller:refused"]},
    {"text":"      }"},
    {"text":"      await sleep(1000);","at":["caller:drawing","caller:backingOff"],"name":"sleep"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"}"},
  ],
};
