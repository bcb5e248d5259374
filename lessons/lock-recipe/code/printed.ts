// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const asWritten: Printed<'join' | 'look' | 'wait' | 'read'> = {
  lines: [
    {"text":"const mode = 'ephemeralSequential';"},
    {"text":"const me = await zk.create('/lock/lock-', '', { mode });","at":["errand:waiting"],"name":"join"},
    {"text":"try {"},
    {"text":"  let prev;"},
    {"text":"  if ((prev = await ahead(me))) {","at":["homemadeLock:queued.looking"],"name":"look"},
    {"text":"    await gone(prev);","at":["homemadeLock:queued.watching","homemadeLock:queued.waiting"],"name":"wait"},
    {"text":"  }"},
    {"text":"  const count = await stock.read();","at":["errand:reading"],"name":"read"},
    {"text":"  await work();","at":["errand:working","errand:hanging"]},
    {"text":"  await stock.write(count - 1);","at":["errand:writing"]},
    {"text":"} finally {"},
    {"text":"  await zk.delete(me);","at":["errand:leaving","homemadeLock:withdrawing"]},
    {"text":"}"},
  ],
};

export const corrected: Printed<'join' | 'look' | 'wait' | 'read'> = {
  lines: [
    {"text":"const mode = 'ephemeralSequential';"},
    {"text":"const me = await zk.create('/lock/lock-', '', { mode });","at":["errand:waiting"],"name":"join"},
    {"text":"try {"},
    {"text":"  let prev;"},
    {"text":"  while ((prev = await ahead(me))) {","at":["homemadeLock:queued.looking"],"name":"look"},
    {"text":"    await gone(prev);","at":["homemadeLock:queued.watching","homemadeLock:queued.waiting"],"name":"wait"},
    {"text":"  }"},
    {"text":"  const count = await stock.read();","at":["errand:reading"],"name":"read"},
    {"text":"  await work();","at":["errand:working","errand:hanging"]},
    {"text":"  await stock.write(count - 1);","at":["errand:writing"]},
    {"text":"} finally {"},
    {"text":"  await zk.delete(me);","at":["errand:leaving","homemadeLock:withdrawing"]},
    {"text":"}"},
  ],
};

export const herd: Printed<'join' | 'look' | 'wait' | 'read'> = {
  lines: [
    {"text":"const mode = 'ephemeralSequential';"},
    {"text":"const me = await zk.create('/lock/lock-', '', { mode });","at":["errand:waiting"],"name":"join"},
    {"text":"try {"},
    {"text":"  let prev;"},
    {"text":"  while ((prev = await firstAhead(me))) {","at":["homemadeLock:queued.looking"],"name":"look"},
    {"text":"    await gone(prev);","at":["homemadeLock:queued.watching","homemadeLock:queued.waiting"],"name":"wait"},
    {"text":"  }"},
    {"text":"  const count = await stock.read();","at":["errand:reading"],"name":"read"},
    {"text":"  await work();","at":["errand:working","errand:hanging"]},
    {"text":"  await stock.write(count - 1);","at":["errand:writing"]},
    {"text":"} finally {"},
    {"text":"  await zk.delete(me);","at":["errand:leaving","homemadeLock:withdrawing"]},
    {"text":"}"},
  ],
};

export const holder: Printed<'join' | 'look' | 'wait' | 'read'> = {
  lines: [
    {"text":"const mode = 'ephemeralSequential';"},
    {"text":"const me = await zk.create('/lock/lock-', '', { mode });","at":["errand:waiting"],"name":"join"},
    {"text":"try {"},
    {"text":"  let prev;"},
    {"text":"  if ((prev = await firstAhead(me))) {","at":["homemadeLock:queued.looking"],"name":"look"},
    {"text":"    await gone(prev);","at":["homemadeLock:queued.watching","homemadeLock:queued.waiting"],"name":"wait"},
    {"text":"  }"},
    {"text":"  const count = await stock.read();","at":["errand:reading"],"name":"read"},
    {"text":"  await work();","at":["errand:working","errand:hanging"]},
    {"text":"  await stock.write(count - 1);","at":["errand:writing"]},
    {"text":"} finally {"},
    {"text":"  await zk.delete(me);","at":["errand:leaving","homemadeLock:withdrawing"]},
    {"text":"}"},
  ],
};

export const polling: Printed<'join' | 'look' | 'wait' | 'read'> = {
  lines: [
    {"text":"const mode = 'ephemeralSequential';"},
    {"text":"const me = await zk.create('/lock/lock-', '', { mode });","at":["errand:waiting"],"name":"join"},
    {"text":"try {"},
    {"text":"  while (await ahead(me)) {","at":["homemadeLock:queued.looking"],"name":"look"},
    {"text":"    await sleep(2000);","at":["homemadeLock:queued.watching","homemadeLock:queued.waiting"],"name":"wait"},
    {"text":"  }"},
    {"text":"  const count = await stock.read();","at":["errand:reading"],"name":"read"},
    {"text":"  await work();","at":["errand:working","errand:hanging"]},
    {"text":"  await stock.write(count - 1);","at":["errand:writing"]},
    {"text":"} finally {"},
    {"text":"  await zk.delete(me);","at":["errand:leaving","homemadeLock:withdrawing"]},
    {"text":"}"},
  ],
};
