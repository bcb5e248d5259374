import { bill, customers, isLeader } from './app.js';

export async function nightlyJob() {
  if (!isLeader()) {
    return;
  }
  for (const customer of customers) {
    // @at scheduledJob:working @name bill
    await bill(customer);
  }
}
