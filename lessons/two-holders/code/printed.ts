// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const asWritten: Printed<'lock' | 'write'> = {
  lines: [
    {"text":"const lock = await zk.lock('/report');","at":["lockHolder:waiting"],"name":"lock"},
    {"text":"try {"},
    {"text":"  const text = await work();","at":["lockHolder:calling.working","lockHolder:calling.hanging"]},
    {"text":"  await report.write(text);","at":["lockHolder:calling.writing"],"name":"write"},
    {"text":"} finally {"},
    {"text":"  await lock.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};

export const careful: Printed<'lock' | 'write'> = {
  lines: [
    {"text":"const lock = await zk.lock('/report');","at":["lockHolder:waiting"],"name":"lock"},
    {"text":"zk.on('suspended', stopWork);","at":["lockHolder:stopped"]},
    {"text":"zk.on('connected', restartWork);"},
    {"text":"try {"},
    {"text":"  const text = await work();","at":["lockHolder:calling.working","lockHolder:calling.hanging"]},
    {"text":"  await report.write(text);","at":["lockHolder:calling.writing"],"name":"write"},
    {"text":"} finally {"},
    {"text":"  await lock.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};

export const fenced: Printed<'lock' | 'write'> = {
  lines: [
    {"text":"const lock = await zk.lock('/report');","at":["lockHolder:waiting"],"name":"lock"},
    {"text":"try {"},
    {"text":"  const text = await work();","at":["lockHolder:calling.working","lockHolder:calling.hanging"]},
    {"text":"  await report.write(text, lock.token);","at":["lockHolder:calling.writing"],"name":"write"},
    {"text":"} finally {"},
    {"text":"  await lock.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};

export const repeating: Printed<'lock' | 'write'> = {
  lines: [
    {"text":"const lock = await zk.lock('/report');","at":["lockHolder:waiting"],"name":"lock"},
    {"text":"zk.on('expired', stopWork);"},
    {"text":"try {"},
    {"text":"  for (let n = 0; n < 4; n++) {"},
    {"text":"    const text = await work();","at":["lockHolder:calling.working","lockHolder:calling.hanging"]},
    {"text":"    await report.write(text);","at":["lockHolder:calling.writing"],"name":"write"},
    {"text":"  }"},
    {"text":"} finally {"},
    {"text":"  await lock.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};

export const stopping: Printed<'lock' | 'write'> = {
  lines: [
    {"text":"const lock = await zk.lock('/report');","at":["lockHolder:waiting"],"name":"lock"},
    {"text":"zk.on('expired', stopWork);"},
    {"text":"try {"},
    {"text":"  const text = await work();","at":["lockHolder:calling.working","lockHolder:calling.hanging"]},
    {"text":"  await report.write(text);","at":["lockHolder:calling.writing"],"name":"write"},
    {"text":"} finally {"},
    {"text":"  await lock.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};

export const storage: Printed = {
  lines: [
    {"text":"export function accepts(token) {"},
    {"text":"  if (token < memory.highest) {"},
    {"text":"    return false;"},
    {"text":"  }"},
    {"text":"  memory.highest = token;"},
    {"text":"  return true;"},
    {"text":"}"},
  ],
};
