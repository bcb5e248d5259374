import {
  claimAny,
  unclaimedTasks,
  watchFires,
  work,
} from './app.js';

while (true) {
  // @at taskSeeker:seeking.listing taskSeeker:seeking.checking @name list
  const tasks = await unclaimedTasks({ watch: true });
  // @at taskSeeker:seeking.claiming
  const task = await claimAny(tasks); // tries each
  if (task) {
    // @at taskSeeker:working
    await work(task);
  } else {
    // @at taskSeeker:sleeping taskSeeker:watching @name idle
    await watchFires();
  }
}
