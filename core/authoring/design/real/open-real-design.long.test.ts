/** `e2e/fixtures/kept` has traces that the releases themselves recorded. */
import { expect, test } from 'vitest';
import type { Trace } from '../../../trace/record.ts';
import { openTrace, simulatedTrace } from '../fixtures/simulated-trace.ts';

const design = (code: string, claim = 'app.isDone') => `const app = participant('App');
const kv = store('KV', { v: 5 });
at(0, app, async (me) => { ${code}; me.isDone = true; });
claim('It ends.', () => ${claim});`;

/** A trace whose code no longer gives its records, as happens when the rules for designs change. */
async function traceWith(code: string, writtenBy?: string): Promise<Trace> {
  const { header, records } = await simulatedTrace(design("await kv.set('v', 6)"), writtenBy);
  return { header: { ...header, design: { code } }, records };
}

const asRecorded = { message: expect.stringContaining('shown and judged as recorded') };
const otherRuns = ["await kv.set('v', 7)", "await kv.set('v', 6, { ttl: '1s' }, 'NX')", 'console.assert(false)'];

test('another version’s trace that replays gets no warning', async () => {
  const opened = await openTrace(await traceWith(design("await kv.set('v', 6)"), '0.1.0'));
  expect(opened).toMatchObject({ real: { findings: [], warnings: [] } });
});

test.each(otherRuns)(
  'another version’s trace is judged as recorded if %j gives another run',
  { tags: 'nightly' },
  async (code) => {
    expect(await openTrace(await traceWith(design(code), '0.1.0'))).toMatchObject({
      real: { findings: [], warnings: [asRecorded], cases: [{ asWritten: { claims: [{ holds: true }] } }] },
    });
  },
);

test('this version’s trace is refused if it doesn’t replay', async () => {
  expect(await openTrace(await traceWith(design(otherRuns[0]!)))).toEqual({
    altered: expect.stringMatching(/record \d+; the trace was altered$/),
  });
});

test('in another version’s trace, a claim that is refused today is left unjudged, and a false one still fails', async () => {
  const refused = design("await kv.set('v', 6)", "app.isDone ? 'done' : 'stuck'");
  expect(
    await openTrace(await traceWith(`${refused}\nclaim('It doesn’t.', () => !app.isDone);`, '0.1.0')),
  ).toMatchObject({
    real: { cases: [{ asWritten: { claims: [{ claim: { line: 5 }, holds: false }] } }] },
  });
});
