import { bill, customers, sleep, zk } from './app.js';

export async function nightlyJob() {
  // @at scheduledJob:waiting
  const lock = await zk.lock('/billing');
  try {
    for (const customer of customers) {
      // @at scheduledJob:working @name bill
      await bill(customer);
    }
    // @at scheduledJob:lingering @name linger
    await sleep(30_000);
  } finally {
    // @at scheduledJob:lingering
    await lock.release();
  }
}
