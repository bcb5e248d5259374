import type { Comparison } from '../../../core/analysis/check/comparison.ts';
import type { Design } from '../../../core/authoring/design/design.ts';
import { judgeRealDesign } from '../../../core/authoring/design/real/judge-real-design.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { writtenReply, type MistakeReply, type WrittenReply } from './replies.ts';

export interface RealReply {
  is: 'real';
  real: WrittenReply;
  simulated: WrittenReply;
  comparison: Comparison;
}

export function realReply(design: Design, trace: Trace): RealReply | MistakeReply {
  const real = judgeRealDesign(design, trace);
  if ('altered' in real) return { is: 'mistake', message: real.altered };
  return { is: 'real', real: writtenReply(design, real), simulated: writtenReply(design), comparison: real.comparison };
}
