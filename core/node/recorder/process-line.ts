import type { ProcessLine } from '../../trace/recording/line.ts';

/** The first line of a recording of this thread. */
export function processLine(at: number, isPrompt: boolean): ProcessLine {
  const thread = process.getBuiltinModule('node:worker_threads').threadId;
  return { at, kind: 'process', pid: process.pid, thread, task: thread === 0 ? undefined : taskId(), isPrompt };
}

function taskId(): number | undefined {
  try {
    return Number(process.getBuiltinModule('node:fs').readlinkSync('/proc/thread-self').split('/').pop());
  } catch {
    return undefined;
  }
}
