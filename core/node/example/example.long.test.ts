/** `zootrope watch --example` as it is installed, driven through the requests that its page makes. */
import { expect, onTestFinished, test } from 'vitest';
import { failureRows } from '../../pictures/recording/load-data.ts';
import { loadOf } from '../../pictures/recording/load.ts';
import { narrativeOf } from '../../pictures/recording/narrative.ts';
import type { ExampleControls } from '../../text/example-controls.ts';
import { readTrace } from '../../trace/ndjson.ts';
import type { Trace } from '../../trace/record.ts';
import { tracePath } from '../../trace/recording/watch-protocol.ts';
import { startWatch } from '../watch/fixtures/watched.ts';

async function startExample(...name: string[]) {
  const { child, done, printed, address } = startWatch('--example', ...name);
  onTestFinished(async () => {
    child.kill('SIGTERM');
    await done;
  });
  const { origin } = new URL(await address());
  const trace = async (): Promise<Trace> => readTrace(await (await fetch(origin + tracePath)).text());
  const pids = async (): Promise<Record<string, number[]>> => (await trace()).header.recording!.pids;
  await expect.poll(async () => Object.keys(await pids()), { interval: 250 }).toHaveLength(3);
  const post = (id: string, headers: Record<string, string> = { origin }): Promise<Response> =>
    fetch(`${origin}/watch/example/${id}`, { method: 'POST', headers });
  const press = async (id: string) => (await (await post(id)).json()) as ExampleControls;
  async function freeze(): Promise<string> {
    await expect.poll(async () => (await press('freeze')).buttons[0]!.id).toBe('wake');
    return (await press('freeze')).buttons[0]!.label.replace('Wake ', '');
  }
  return { child, done, origin, trace, post, press, freeze, printed };
}

test('the lock passes on from a frozen replica, and the breakers open while the service is broken', async () => {
  const { trace, press, freeze, printed } = await startExample();
  /** Each machine's states, as `billing-1/lock held`, and each expiry on the server, in order. */
  const story = async (): Promise<string> =>
    (await trace()).records
      .flatMap((record) => {
        if (record.kind === 'znode') return record.why === 'expired' ? 'expiry' : [];
        return record.kind === 'step' && record.from !== record.to ? `${record.actor} ${record.to}` : [];
      })
      .join('\n');
  const slowly = { interval: 500 };

  const frozen = await freeze();
  await expect.poll(story, slowly).toMatch(new RegExp(`expiry[^]*^(?!${frozen})billing-\\d/lock held`, 'm'));
  await press('wake');
  await printed('stdout', new RegExp(`${frozen}: lost`));

  await press('break');
  await expect.poll(story, slowly).toMatch(/breaker open/);
});

test('the gate’s load has a false holder above the limit, and tells a 429 from a 503', async () => {
  const { trace, press, freeze } = await startExample('gate');
  const load = async () => loadOf(narrativeOf(await trace(), true));
  const reasons = async () =>
    failureRows((await load()).calls?.endings ?? []).map((row) => `${row.reason} ${row.detail}`);
  const slowly = { interval: 500 };

  const frozen = await freeze();
  await press('throttle');
  await expect.poll(async () => (await load()).gate!.mistaken, slowly).toMatchObject([{ who: frozen, row: 2 }]);
  await press('wake');
  await expect.poll(reasons, slowly).toEqual(expect.arrayContaining(['throttled Retry-After 2 s', 'unavailable ']));
});

test.for([
  ['SIGINT', 0],
  ['SIGKILL', null],
] as const)('%s leaves no replica behind, not even a frozen one', async ([signal, exit]) => {
  const { child, done, freeze } = await startExample();
  await freeze();
  child.kill(signal);
  // The replicas share the command's output, which therefore closes only when all of them have ended.
  expect(await done).toMatchObject({ exit });
});

test('only the example’s own page can press its buttons', async () => {
  const { origin, post } = await startExample();
  const refused = [
    await post('break', { origin: 'http://localhost:1' }),
    await post('break', {}),
    await fetch(`${origin}/watch/example/break`),
    await post('constructor'),
  ];
  expect(refused.map(({ status }) => status)).toEqual([403, 403, 405, 404]);
  const { buttons } = (await (await fetch(`${origin}/watch/example`)).json()) as ExampleControls;
  expect(buttons.map(({ id }) => id)).toEqual(['freeze', 'break']);
});
