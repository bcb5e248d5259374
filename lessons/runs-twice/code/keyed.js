import { bill, customers, zk } from './app.js';

export async function nightlyJob(runDate) {
  // @at scheduledJob:waiting
  const lock = await zk.lock('/billing');
  try {
    for (const customer of customers) {
      const key = `${runDate}/${customer}`;
      // @at scheduledJob:working
      await bill(customer, { key });
    }
  } finally {
    // @at scheduledJob:lingering
    await lock.release();
  }
}
