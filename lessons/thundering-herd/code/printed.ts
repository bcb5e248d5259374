// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const inLine: Printed<'list' | 'idle'> = {
  lines: [
    {"text":"let lock = null; // held by the first in line"},
    {"text":"while (true) {"},
    {"text":"  const tasks = await unclaimedTasks({ watch: !!lock });","at":["taskSeeker:seeking.listing","taskSeeker:seeking.checking"],"name":"list"},
    {"text":"  const task = await claimAny(tasks); // tries each","at":["taskSeeker:seeking.claiming"]},
    {"text":"  if (task) {"},
    {"text":"    await lock?.release();","at":["taskSeeker:seeking.leavingLine"]},
    {"text":"    lock = null;"},
    {"text":"    await work(task);","at":["taskSeeker:working"]},
    {"text":"  } else if (lock) {"},
    {"text":"    await watchFires();","at":["taskSeeker:watching"]},
    {"text":"  } else {"},
    {"text":"    lock = await zk.lock('/tasks/idle');","at":["taskSeeker:sleeping","taskSeeker:queueing"],"name":"idle"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const jitter: Printed<'list' | 'idle'> = {
  lines: [
    {"text":"while (true) {"},
    {"text":"  const tasks = await zk.getChildren('/tasks/open');","at":["taskSeeker:seeking.listing","taskSeeker:seeking.checking"],"name":"list"},
    {"text":"  const task = await claimAny(tasks); // tries each","at":["taskSeeker:seeking.claiming"]},
    {"text":"  if (task) {"},
    {"text":"    await work(task);","at":["taskSeeker:working"]},
    {"text":"  } else {"},
    {"text":"    await sleep(Math.random() * 2000);","at":["taskSeeker:sleeping","taskSeeker:watching"],"name":"idle"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const polling: Printed<'list' | 'idle'> = {
  lines: [
    {"text":"while (true) {"},
    {"text":"  const tasks = await zk.getChildren('/tasks/open');","at":["taskSeeker:seeking.listing","taskSeeker:seeking.checking"],"name":"list"},
    {"text":"  const task = await claimAny(tasks); // tries each","at":["taskSeeker:seeking.claiming"]},
    {"text":"  if (task) {"},
    {"text":"    await work(task);","at":["taskSeeker:working"]},
    {"text":"  } else {"},
    {"text":"    await sleep(1000);","at":["taskSeeker:sleeping","taskSeeker:watching"],"name":"idle"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const skipping: Printed<'list' | 'idle'> = {
  lines: [
    {"text":"while (true) {"},
    {"text":"  const tasks = await unclaimedTasks();","at":["taskSeeker:seeking.listing","taskSeeker:seeking.checking"],"name":"list"},
    {"text":"  const task = await claimAny(tasks); // tries each","at":["taskSeeker:seeking.claiming"]},
    {"text":"  if (task) {"},
    {"text":"    await work(task);","at":["taskSeeker:working"]},
    {"text":"  } else {"},
    {"text":"    await sleep(1000);","at":["taskSeeker:sleeping","taskSeeker:watching"],"name":"idle"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const watching: Printed<'list' | 'idle'> = {
  lines: [
    {"text":"while (true) {"},
    {"text":"  const tasks = await unclaimedTasks({ watch: true });","at":["taskSeeker:seeking.listing","taskSeeker:seeking.checking"],"name":"list"},
    {"text":"  const task = await claimAny(tasks); // tries each","at":["taskSeeker:seeking.claiming"]},
    {"text":"  if (task) {"},
    {"text":"    await work(task);","at":["taskSeeker:working"]},
    {"text":"  } else {"},
    {"text":"    await watchFires();","at":["taskSeeker:sleeping","taskSeeker:watching"],"name":"idle"},
    {"text":"  }"},
    {"text":"}"},
  ],
};
