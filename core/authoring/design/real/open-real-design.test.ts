/** `e2e/fixtures/kept` has traces that the releases themselves recorded. These cover each rule that has changed. */
import { describe, expect, test } from 'vitest';
import type { Trace } from '../../../trace/record.ts';
import { openTrace, simulatedTrace } from '../fixtures/simulated-trace.ts';

const design = (code: string, claim = 'app.isDone') => `const app = participant('App');
const kv = store('KV', { v: 5 });
const api = participant('API', { fail() { throw new Error('down'); } });
at(0, app, async (me) => { ${code}; me.isDone = true; });
claim('It ends.', () => ${claim});`;

const breakerCalls = `const guard = breaker({ failures: 1, openFor: 100 });
  await guard(() => api.fail()).catch(() => {}); await sleep(100); await guard(() => api.fail()).catch(() => {})`;

describe.each([
  ['0.6.0', "await kv.set('v', 6, { ifValue: '5' })", 'give another run'],
  ['0.6.0', "await kv.set('v', 6, { ttl: '1s' }, 'NX')", 'refuse the design: set takes nothing after its options'],
  ['0.6.0', breakerCalls, 'give another run'],
  ['0.6.0', 'console.assert(false)', 'give another run'],
  [
    '0.7.0',
    'await retry({ wait: (n, isFast = false) => (isFast ? 1 : 9) }, () => api.fail()).catch(() => {})',
    'give another run',
  ],
] as const)('a trace of %s with %j', (release, code, why) => {
  test('opens as it was recorded, and says that the rules have changed', async () => {
    const warnings = [{ message: expect.stringContaining(`weren’t judged again under today’s rules, which ${why}`) }];
    const opened = await openTrace(await simulatedTrace(design(code), release));
    expect(opened).toMatchObject({
      real: { findings: [], warnings, cases: [{ asWritten: { claims: [{ holds: true }] } }] },
    });
  });

  test('is refused once it is altered', async () => {
    const text = JSON.stringify(await simulatedTrace(design(code), release));
    const altered = JSON.parse(text.replace('["isDone","true"]', '["isDone","1"]')) as Trace;
    expect(await openTrace(altered)).toEqual({ altered: expect.stringMatching(/record \d+; the trace was altered$/) });
  });
});

test('a claim that is refused today is left unjudged, and a false one still fails', async () => {
  const source = `${design('', "app.isDone ? 'done' : 'stuck'")}\nclaim('It doesn’t.', () => !app.isDone);`;
  expect(await openTrace(await simulatedTrace(source, '0.6.0'))).toMatchObject({
    real: {
      cases: [{ asWritten: { claims: [{ claim: { line: 6 }, holds: false }] } }],
      findings: [{ line: 6, kind: 'claim' }],
      warnings: [{ line: 5, message: expect.stringContaining('refuse the design: A claim must be true or false') }],
    },
  });
});
