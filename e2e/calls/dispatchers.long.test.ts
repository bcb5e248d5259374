import { Agent, getGlobalDispatcher, interceptors, RetryAgent, setGlobalDispatcher } from 'undici';
import { expect, onTestFinished, test } from 'vitest';
import { tryCalls } from '../../core/node/testing.ts';

test.each([
  ['a default agent', new Agent(), 'Nothing goes wrong'],
  ['a RetryAgent', new RetryAgent(new Agent()), 'a global dispatcher'],
  ['an agent with a timeout', new Agent({ headersTimeout: 1 }), 'a global dispatcher'],
  ['an interceptor', new Agent().compose(interceptors.retry()), 'a global dispatcher'],
])('with %s as the global dispatcher, the verdict is true or withheld', async (_, dispatcher, why) => {
  const before = getGlobalDispatcher();
  onTestFinished(() => setGlobalDispatcher(before));
  setGlobalDispatcher(dispatcher);
  expect(
    (
      await tryCalls(
        'web calls api',
        ({ url }) =>
          () =>
            fetch(url),
      )
    ).why,
  ).toContain(why);
});
