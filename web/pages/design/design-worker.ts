import { createWorker } from '../../worker.ts';
import type { RealReply } from './real-reply.ts';
import type { DesignJob, DesignReply } from './replies.ts';

export const designWorker = createWorker<DesignJob, DesignReply | RealReply>(
  () => new Worker(new URL('./design.worker.ts', import.meta.url), { type: 'module' }),
);
