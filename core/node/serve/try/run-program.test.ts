import { expect, onTestFinished, test, vi } from 'vitest';
import { runProgram } from './run-program.ts';

test('a late program is ended where there are no process groups', async () => {
  const killGroup = vi.spyOn(process, 'kill').mockImplementation(() => {
    throw new Error('kill ESRCH');
  });
  onTestFinished(() => killGroup.mockRestore());
  const limits = { env: {}, limitMs: 1, stop: new AbortController().signal };
  const ended = await runProgram([process.execPath, '-e', 'setTimeout(() => {}, 4000)'], limits);
  expect(ended).toMatchObject({ isLate: true, signal: 'SIGTERM' });
});
