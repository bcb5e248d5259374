import { afterEach, expect, test, vi } from 'vitest';
import { inTime } from './in-time.ts';

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

/** Makes this process seem to get no processor time at the first look, and plenty later. @returns what is announced. */
function onBusyMachine(ci: string): () => string {
  vi.stubEnv('CI', ci);
  const [none, plenty] = [
    { user: 0, system: 0 },
    { user: 1e9, system: 0 },
  ];
  vi.spyOn(process, 'cpuUsage').mockReturnValue(plenty).mockReturnValueOnce(none).mockReturnValueOnce(none);
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  return () => write.mock.calls.map(([text]) => String(text)).join('');
}

/** Resolves to the number of the run that was accepted. */
function inTimeFrom(firstInTime: number): Promise<number> {
  let runs = 0;
  return inTime(
    () => Promise.resolve(++runs),
    (run) => expect(run).toBeGreaterThanOrEqual(firstInTime),
  );
}

test.for([
  ['pass', 'skip'],
  ['fail', 'fail'],
] as const)(
  'on a busy machine, a late test that would %s is reported as %s',
  async ([state, reported], { task, onTestFinished }) => {
    // These hooks run in reverse order, around that of `inTime`. The result is reset, so that this test itself counts.
    let own = task.result!;
    onTestFinished(() => {
      const { result } = task;
      Object.assign(task, { result: own });
      expect(result?.state).toBe(reported);
    });
    onBusyMachine('');
    expect(await inTimeFrom(2)).toBe(1);
    onTestFinished(() => {
      own = task.result!;
      Object.assign(task, { result: { state } });
    });
  },
);

test('CI skips nothing: one of five runs has to be in time', async () => {
  const announced = onBusyMachine('true');
  expect(await inTimeFrom(5)).toBe(5);
  expect(announced()).toContain('run 4 of at most 5 was late');
  await expect(inTimeFrom(6)).rejects.toThrow('expected 5 to be greater');
});
