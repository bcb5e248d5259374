import { chargesOf } from '../../facts/charges.ts';
import { counted } from '../../text/count.ts';
import { describeExcess } from '../judge/excess-load.ts';
import { tallyOf } from '../judge/occurrences.ts';
import { coverageOf } from '../judge/untested.ts';
import type { TextRun } from '../run.ts';

export interface CallsVerdict {
  status: 'holds' | 'broken' | 'unknown';
  why: string;
}

export const untestedVerdict = (reason: string): CallsVerdict => ({ status: 'unknown', why: `Not tested: ${reason}` });

/** It holds only if every line was tested. A text without an expectation is judged by harm. */
export function verdictOfCalls(played: TextRun): CallsVerdict {
  const { script, run, setup, judged } = played as Required<TextRun>;
  const spoiled = run.trace.header.ownCode?.untested?.find(({ line }) => line === undefined);
  if (spoiled) return untestedVerdict(spoiled.says);
  const { untested, undecided } = coverageOf(played);
  const wrong = judged.find(({ holds, line }) => !holds && !undecided.includes(line));
  const failure = judged.length > 0 ? wrong && `“${wrong.text.trim()}” is not true. ${wrong.says}` : harmIn(played);
  if (failure !== undefined) return { status: 'broken', why: failure };
  if (untested[0]) return untestedVerdict(untested[0].says);
  const findings = judged.length > 0 ? judged.map(({ says }) => says) : ['Nothing goes wrong.'];
  return { status: 'holds', why: [...new Set(findings), describeExcess(script, run, setup) ?? []].flat().join(' ') };
}

/** A request that is throttled does no harm if its call succeeds in the end. */
function harmIn(played: TextRun): string | undefined {
  const { run, setup } = played as Required<TextRun>;
  const charges = chargesOf(run.trace);
  const repeat = charges.find(({ isRepeat }) => isRepeat);
  if (repeat) return `The same order is charged again at ${run.instant(repeat.step.atMs)}.`;
  const failed = tallyOf('failedCall', run, setup)!;
  const though = charges.length > 0 ? `, with ${counted(charges.length, 'charges')} made` : '';
  return failed.count > 0 ? `${run.capitalize(failed.says)}${though}.` : undefined;
}
