import {
  claimAny,
  unclaimedTasks,
  watchFires,
  work,
  zk,
} from './app.js';

/** @type {import('zootrope/client').Lock | null} */
let lock = null; // held by the first in line
while (true) {
  // @at taskSeeker:seeking.listing taskSeeker:seeking.checking @name list
  const tasks = await unclaimedTasks({ watch: !!lock });
  // @at taskSeeker:seeking.claiming
  const task = await claimAny(tasks); // tries each
  if (task) {
    // @at taskSeeker:seeking.leavingLine
    await lock?.release();
    lock = null;
    // @at taskSeeker:working
    await work(task);
  } else if (lock) {
    // @at taskSeeker:watching
    await watchFires();
  } else {
    // @at taskSeeker:sleeping taskSeeker:queueing @name idle
    lock = await zk.lock('/tasks/idle');
  }
}
