import { randomInt } from 'node:crypto';
import { expect, test } from 'zootrope/playwright';

// Znodes outlive a test, so each test and each retry books a new seat.
test.beforeEach(({ page }) => page.goto(`/seats/${randomInt(1_000_000)}`));

test('a shop that loses its lock does not retry the payment', async ({ page, zoo, zooService }) => {
  await zooService.fault('the bank takes 3 s. the bank fails the next call with 503');
  await zoo.fault('1 s after shop holds the lock: expire shop');
  await page.getByRole('button', { name: 'Book' }).click();
  await expect(page.getByRole('status')).toContainText('Not booked');
});

test('a shop that loses its lock books nothing', async ({ page, zoo, zooService }) => {
  await zooService.fault('the bank takes 3 s');
  await zoo.fault('1 s after shop holds the lock: expire shop');
  await page.getByRole('button', { name: 'Book' }).click();
  await expect(page.getByRole('status')).toHaveText('Not booked: the lock was lost.');
});

test('a seat is sold only once', async ({ page, zooService }) => {
  await page.getByRole('button', { name: 'Book' }).click();
  await expect(page.getByRole('status')).toHaveText('Booked.');
  await page.getByRole('button', { name: 'Book' }).click();
  await expect(page.getByRole('status')).toHaveText('Not booked: the seat is taken.');
  expect(zooService.requests()).toHaveLength(1);
});

test('nothing is booked while the bank is down', async ({ page, zooService }) => {
  await zooService.fault('kill the bank');
  await page.getByRole('button', { name: 'Book' }).click();
  await expect(page.getByRole('status')).toHaveText('Not booked: the payment failed.');
});
