import { bill, customers, zk } from './app.js';

export async function nightlyJob(runDate) {
  // @at scheduledJob:waiting
  const lock = await zk.lock('/billing');
  try {
    const note = `/billed-${runDate}`;
    // @at scheduledJob:checking
    if (await zk.exists(note)) {
      return;
    }
    // @at scheduledJob:noting
    await zk.create(note);
    for (const customer of customers) {
      // @at scheduledJob:working @name bill
      await bill(customer);
    }
  } finally {
    // @at scheduledJob:lingering
    await lock.release();
  }
}
