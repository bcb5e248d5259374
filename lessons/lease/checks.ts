import { type Check, holdsSoFar } from '../../core/analysis/check/verdict.ts';
import { stepsWith } from '../../core/analysis/facts/steps.ts';
import { checksTokens, writesOf } from '../../core/analysis/facts/writes.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { Trace } from '../../core/trace/record.ts';
import { who } from '../kit/outcome/note.ts';
import { overstayMs } from './readings.ts';

/** The report gets written, and no worker gives up before its first write. */
export const everyHolderWrites: Check = (trace) => {
  const writers = writesOf(trace).map((write) => write.who);
  const idle = stepsWith(trace, 'close', 'caller').find(({ actor }) => !writers.includes(participantOf(actor)));
  if (idle) return { verdict: 'broken', why: `${who(idle.actor)} stops without writing`, records: [idle.seq] };
  return writers.length > 0 ? holdsSoFar(trace) : { verdict: 'broken', why: 'the report is never written' };
};

/** If Ana overstays and the report checks nothing, only the timing of her writes spares Bo's. */
export function whyLucky(trace: Trace): string | undefined {
  if (overstayMs(trace) === 0 || checksTokens(trace)) return undefined;
  return 'Ana overstays, but none of her writes lands after Bo’s';
}
