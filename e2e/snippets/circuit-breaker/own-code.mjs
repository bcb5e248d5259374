// region
import { circuitBreaker, http } from 'zootrope/machines';
import { tryCalls } from 'zootrope/testing';
const text = `web calls payments 10 times a second
  payments fails 2 % of calls. 30 s: kill payments
  expect at least 290 calls before 30 s
  expect at most 20 calls after 40 s`;
const result = await tryCalls(text, ({ url }) => {
  // Put your own client here.
  const call = circuitBreaker(http(fetch));
  return () => call(url);
});
result.assert();
// endregion
