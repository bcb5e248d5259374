/** Opens the trace of a design's real run, and runs the design's code again to see whether it produces the trace's records. */

import type { Trace } from '../../../trace/record.ts';
import { AlteredTraceError, mustReplay, replayWarning } from '../../../trace/replay-rule.ts';
import { ProgramError } from '../../sandbox/program-error.ts';
import type { Design, DesignDiagnostic } from '../design.ts';
import { judgeRealDesign, type RealDesign } from './judge-real-design.ts';
import { firstAltered } from './replay-case.ts';

export interface OpenedRealDesign {
  /** Its simulation by this version. */
  design: Design;
  real: RealDesign;
}

export interface AlteredTrace {
  /** A clause that says what is wrong with it. */
  altered: string;
}

/** Loads the code in the trace's header. @param isLenient as for `loadDesign`. @throws {ProgramError} */
export type LoadDesign = (isLenient: boolean) => Promise<Design>;

/** @throws {ProgramError} if the design can't be loaded. */
export async function openRealDesign(load: LoadDesign, trace: Trace): Promise<OpenedRealDesign | AlteredTrace> {
  const { header, records } = trace;
  if (records.at(-1)?.kind !== 'end')
    return {
      altered: `it was cut short after ${records.length} records; a complete trace ends with a record of kind "end"`,
    };
  const design = await load(!mustReplay(header));
  let warning: string | undefined;
  try {
    warning = replayWarning(header, mismatchIn(design, trace));
  } catch (error) {
    if (error instanceof AlteredTraceError) return { altered: error.message };
    throw error;
  }
  const real = judgeRealDesign(design, trace, warning === undefined);
  const asRecorded: DesignDiagnostic[] = warning === undefined ? [] : [{ line: 1, message: `${warning}.` }];
  return { design, real: { ...real, warnings: [...asRecorded, ...real.warnings] } };
}

function mismatchIn(design: Design, trace: Trace): number | string | undefined {
  try {
    return firstAltered(design, trace);
  } catch (error) {
    if (error instanceof ProgramError) return `its replay was stopped (${error.message})`;
    throw error;
  }
}
