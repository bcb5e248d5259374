// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const linePolling: Printed<'join' | 'look' | 'wait'> = {
  lines: [
    {"text":"const mode = 'ephemeralSequential';"},
    {"text":"const me = await zk.create('/locks/lock-', '', { mode });","at":["errand:waiting"],"name":"join"},
    {"text":"try {"},
    {"text":"  while (await ahead(me)) {","at":["homemadeLock:queued.looking"],"name":"look"},
    {"text":"    await sleep(500);","at":["homemadeLock:queued.watching","homemadeLock:queued.waiting"],"name":"wait"},
    {"text":"  }"},
    {"text":"  await work();","at":["errand:working","errand:hanging"]},
    {"text":"} finally {"},
    {"text":"  await zk.delete(me);","at":["errand:leaving","homemadeLock:withdrawing"]},
    {"text":"}"},
  ],
};

export const lineWatching: Printed<'join' | 'look' | 'wait'> = {
  lines: [
    {"text":"const mode = 'ephemeralSequential';"},
    {"text":"const me = await zk.create('/locks/lock-', '', { mode });","at":["errand:waiting"],"name":"join"},
    {"text":"try {"},
    {"text":"  let prev;"},
    {"text":"  while ((prev = await ahead(me))) {","at":["homemadeLock:queued.looking"],"name":"look"},
    {"text":"    await gone(prev);","at":["homemadeLock:queued.watching","homemadeLock:queued.waiting"],"name":"wait"},
    {"text":"  }"},
    {"text":"  await work();","at":["errand:working","errand:hanging"]},
    {"text":"} finally {"},
    {"text":"  await zk.delete(me);","at":["errand:leaving","homemadeLock:withdrawing"]},
    {"text":"}"},
  ],
};

export const lookingOnce: Printed<'join' | 'look' | 'wait'> = {
  lines: [
    {"text":"const mode = 'ephemeralSequential';"},
    {"text":"const me = await zk.create('/locks/lock-', '', { mode });","at":["errand:waiting"],"name":"join"},
    {"text":"try {"},
    {"text":"  let prev;"},
    {"text":"  if ((prev = await ahead(me))) {","at":["homemadeLock:queued.looking"],"name":"look"},
    {"text":"    await gone(prev);","at":["homemadeLock:queued.watching","homemadeLock:queued.waiting"],"name":"wait"},
    {"text":"  }"},
    {"text":"  await work();","at":["errand:working","errand:hanging"]},
    {"text":"} finally {"},
    {"text":"  await zk.delete(me);","at":["errand:leaving","homemadeLock:withdrawing"]},
    {"text":"}"},
  ],
};

export const racePolling: Printed<'mode' | 'wait'> = {
  lines: [
    {"text":"const lock = '/job';"},
    {"text":"const mode = 'persistent';","name":"mode"},
    {"text":"while (!(await tryCreate(lock, mode))) {","at":["errand:waiting"]},
    {"text":"  await sleep(500);","at":["singleZnodeLock:trying.watching","singleZnodeLock:trying.waiting"],"name":"wait"},
    {"text":"}"},
    {"text":"await work();","at":["errand:working","errand:hanging"]},
    {"text":"await zk.delete(lock);","at":["errand:leaving"]},
  ],
};

export const raceWatching: Printed<'mode'> = {
  lines: [
    {"text":"const lock = '/job';"},
    {"text":"const mode = 'ephemeral';","name":"mode"},
    {"text":"while (!(await tryCreate(lock, mode))) {","at":["errand:waiting"]},
    {"text":"  await gone(lock);","at":["singleZnodeLock:trying.watching","singleZnodeLock:trying.waiting"]},
    {"text":"}"},
    {"text":"await work();","at":["errand:working","errand:hanging"]},
    {"text":"await zk.delete(lock);","at":["errand:leaving"]},
  ],
};
