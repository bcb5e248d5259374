import type { Trace } from '../../../core/trace/record.ts';
import { askSandbox } from '../../sandbox/ask-sandbox.ts';
import { designWorker } from './design-worker.ts';
import DesignTrace from './DesignTrace.svelte';
import type { RealReply } from './real-reply.ts';

export interface OpenedDesign {
  View: typeof DesignTrace;
  code: string;
  runs: RealReply;
}

/** @throws with a clause that says why a design's trace can't be shown. */
export async function openDesignTrace(trace: Trace, signal: AbortSignal): Promise<OpenedDesign | undefined> {
  const { code } = trace.header.design!;
  try {
    for await (const reply of askSandbox(designWorker, { is: 'draw', code, trace }, signal)) {
      if (reply.is === 'real') return { View: DesignTrace, code, runs: reply };
      if (reply.is === 'mistake') throw new Error(reply.message.replace(/\.$/, ''));
    }
    return undefined;
  } finally {
    designWorker.stop();
  }
}
