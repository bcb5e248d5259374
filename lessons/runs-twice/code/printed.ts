// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const asWritten: Printed<'bill'> = {
  lines: [
    {"text":"export async function nightlyJob() {"},
    {"text":"  const lock = await zk.lock('/billing');","at":["scheduledJob:waiting"]},
    {"text":"  try {"},
    {"text":"    for (const customer of customers) {"},
    {"text":"      await bill(customer);","at":["scheduledJob:working"],"name":"bill"},
    {"text":"    }"},
    {"text":"  } finally {"},
    {"text":"    await lock.release();","at":["scheduledJob:lingering"]},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const keyed: Printed = {
  lines: [
    {"text":"export async function nightlyJob(runDate) {"},
    {"text":"  const lock = await zk.lock('/billing');","at":["scheduledJob:waiting"]},
    {"text":"  try {"},
    {"text":"    for (const customer of customers) {"},
    {"text":"      const key = `${runDate}/${customer}`;"},
    {"text":"      await bill(customer, { key });","at":["scheduledJob:working"]},
    {"text":"    }"},
    {"text":"  } finally {"},
    {"text":"    await lock.release();","at":["scheduledJob:lingering"]},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const leading: Printed<'bill'> = {
  lines: [
    {"text":"export async function nightlyJob() {"},
    {"text":"  if (!isLeader()) {"},
    {"text":"    return;"},
    {"text":"  }"},
    {"text":"  for (const customer of customers) {"},
    {"text":"    await bill(customer);","at":["scheduledJob:working"],"name":"bill"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const lingering: Printed<'bill' | 'linger'> = {
  lines: [
    {"text":"export async function nightlyJob() {"},
    {"text":"  const lock = await zk.lock('/billing');","at":["scheduledJob:waiting"]},
    {"text":"  try {"},
    {"text":"    for (const customer of customers) {"},
    {"text":"      await bill(customer);","at":["scheduledJob:working"],"name":"bill"},
    {"text":"    }"},
    {"text":"    await sleep(30_000);","at":["scheduledJob:lingering"],"name":"linger"},
    {"text":"  } finally {"},
    {"text":"    await lock.release();","at":["scheduledJob:lingering"]},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const noteFirst: Printed<'bill'> = {
  lines: [
    {"text":"export async function nightlyJob(runDate) {"},
    {"text":"  const lock = await zk.lock('/billing');","at":["scheduledJob:waiting"]},
    {"text":"  try {"},
    {"text":"    const note = `/billed-${runDate}`;"},
    {"text":"    if (await zk.exists(note)) {","at":["scheduledJob:checking"]},
    {"text":"      return;"},
    {"text":"    }"},
    {"text":"    await zk.create(note);","at":["scheduledJob:noting"]},
    {"text":"    for (const customer of customers) {"},
    {"text":"      await bill(customer);","at":["scheduledJob:working"],"name":"bill"},
    {"text":"    }"},
    {"text":"  } finally {"},
    {"text":"    await lock.release();","at":["scheduledJob:lingering"]},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const noteLast: Printed<'bill'> = {
  lines: [
    {"text":"export async function nightlyJob(runDate) {"},
    {"text":"  const lock = await zk.lock('/billing');","at":["scheduledJob:waiting"]},
    {"text":"  try {"},
    {"text":"    const note = `/billed-${runDate}`;"},
    {"text":"    if (await zk.exists(note)) {","at":["scheduledJob:checking"]},
    {"text":"      return;"},
    {"text":"    }"},
    {"text":"    for (const customer of customers) {"},
    {"text":"      await bill(customer);","at":["scheduledJob:working"],"name":"bill"},
    {"text":"    }"},
    {"text":"    await zk.create(note);","at":["scheduledJob:noting"]},
    {"text":"  } finally {"},
    {"text":"    await lock.release();","at":["scheduledJob:lingering"]},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const skipping: Printed<'bill'> = {
  lines: [
    {"text":"export async function nightlyJob() {"},
    {"text":"  const lock = await tryLock('/billing');","at":["scheduledJob:waiting"]},
    {"text":"  if (!lock) {"},
    {"text":"    return;"},
    {"text":"  }"},
    {"text":"  try {"},
    {"text":"    for (const customer of customers) {"},
    {"text":"      await bill(customer);","at":["scheduledJob:working"],"name":"bill"},
    {"text":"    }"},
    {"text":"  } finally {"},
    {"text":"    await lock.release();","at":["scheduledJob:lingering"]},
    {"text":"  }"},
    {"text":"}"},
  ],
};
