import { bill, customers, tryLock } from './app.js';

export async function nightlyJob() {
  // @at scheduledJob:waiting
  const lock = await tryLock('/billing');
  if (!lock) {
    return;
  }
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
