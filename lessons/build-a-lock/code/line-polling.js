import { ahead, sleep, work, zk } from './app.js';

const mode = 'ephemeralSequential';
// @at errand:waiting @name join
const me = await zk.create('/locks/lock-', '', { mode });
try {
  // @at homemadeLock:queued.looking @name look
  while (await ahead(me)) {
    // @at homemadeLock:queued.watching homemadeLock:queued.waiting @name wait
    await sleep(500);
  }
  // @at errand:working errand:hanging
  await work();
} finally {
  // @at errand:leaving homemadeLock:withdrawing
  await zk.delete(me);
}
