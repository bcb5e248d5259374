import { bill, customers, zk } from './app.js';

export async function nightlyJob() {
  // @at scheduledJob:waiting
  const lock = await zk.lock('/billing');
  try {
    for (const customer of customers) {
      // @at scheduledJob:working @name bill
      await bill(customer);
    }
  } finally {
    // @at scheduledJob:lingering
    await lock.release();
  }
}
