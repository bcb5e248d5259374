// region
import { bulkhead, http } from 'zootrope/machines';
import { tryCalls } from 'zootrope/testing';
const text = `50 callers call the model at once
  the model serves 5 calls at a time
  expect no throttled call. expect no failed call`;
const result = await tryCalls(text, ({ url }) => {
  // Put your own client here.
  const limits = { maxConcurrent: 5, queueLength: 50 };
  const ask = bulkhead(http(fetch), limits);
  return () => ask(url);
});
result.assert();
// endregion
