import { claimAny, sleep, work, zk } from './app.js';

while (true) {
  // @at taskSeeker:seeking.listing taskSeeker:seeking.checking @name list
  const tasks = await zk.getChildren('/tasks/open');
  // @at taskSeeker:seeking.claiming
  const task = await claimAny(tasks); // tries each
  if (task) {
    // @at taskSeeker:working
    await work(task);
  } else {
    // @at taskSeeker:sleeping taskSeeker:watching @name idle
    await sleep(Math.random() * 2000);
  }
}
