// region
import { http, retry } from 'zootrope/machines';
import { tryCalls } from 'zootrope/testing';
const text = `shop pays the bank
  drop the next message from the bank to shop
  expect 1 charge. expect shop succeeds`;
const result = await tryCalls(text, ({ url }) => {
  // Put your own client here.
  const send = retry(http(fetch), { whenUnsure: 'always' });
  const headers = { 'Idempotency-Key': 'order-17' };
  return () => send(url, { method: 'POST', headers });
});
result.assert();
// endregion
