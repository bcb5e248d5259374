// region
import { http, retry, retryBudget } from 'zootrope/machines';
import { tryCalls } from 'zootrope/testing';
const text = `web calls the model 4 times a second
  the model serves 5 calls at a time, queues the rest
  10 s: pause the model for 5 s
  expect the model recovers before 90 s`;
const result = await tryCalls(text, ({ url }) => {
  const once = retryBudget(http(fetch)); // Or your client.
  const ask = retry(once, { tryTimeoutMs: 2000 });
  return () => ask(url);
});
result.assert();
// endregion
