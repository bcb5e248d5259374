import type { Comparison } from '../../../core/analysis/check/comparison.ts';
import { openRealDesign, type LoadDesign } from '../../../core/authoring/design/real/open-real-design.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { writtenReply, type MistakeReply, type WrittenReply } from './replies.ts';

export interface RealReply {
  is: 'real';
  real: WrittenReply;
  simulated: WrittenReply;
  comparison: Comparison;
}

export async function realReply(load: LoadDesign, trace: Trace): Promise<RealReply | MistakeReply> {
  const opened = await openRealDesign(load, trace);
  if ('altered' in opened) return { is: 'mistake', message: opened.altered };
  const { design, real } = opened;
  return { is: 'real', real: writtenReply(design, real), simulated: writtenReply(design), comparison: real.comparison };
}
