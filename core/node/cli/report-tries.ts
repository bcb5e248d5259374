import { styleText } from 'node:util';
import { counted } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import { readFault } from '../serve/trial/served-fault.ts';
import { attemptHarm, type ProgramRun } from '../serve/try/attempt.ts';

/** What several runs with the same fault came to. */
export interface Tried {
  fault: string;
  /** In how many runs it happened. */
  runs: number;
  /** … and something went wrong. */
  broken: number;
  why: string[];
  /** Why it did not happen in others. */
  missed?: string;
}

export function triedOf(fault: string, all: readonly ProgramRun[]): Tried {
  const planned = all.map(({ trial }) => trial.plan.all[0]!);
  const missed = planned.find(({ atMs }) => atMs === undefined);
  const runs = all.filter((_run, index) => planned[index]!.atMs !== undefined);
  const why = runs.flatMap((run) => attemptHarm(run) ?? []);
  return {
    fault,
    runs: runs.length,
    broken: why.length,
    why: [...new Set(why)],
    ...(missed && { missed: missed.failed ?? 'that moment did not come' }),
  };
}

export function triedLines({ fault, runs, broken, why, missed }: Tried, coloured: boolean): string[] {
  const share = `${broken} of ${runs} broken`;
  const [colour, head] =
    runs === 0
      ? (['yellow', '– did not happen'] as const)
      : broken > 0
        ? (['red', `✗ ${share}`] as const)
        : (['green', `✓ ${share}`] as const);
  const others = runs === 0 ? '' : 'in the other runs it did not happen: ';
  const notes = [...why.slice(0, 1), ...(missed === undefined ? [] : [`${others}${missed}`])];
  return [`${coloured ? styleText(colour, head) : head}  ${fault}`, ...notes.map((note) => `    ${note}`)];
}

/** @param untried faults that it was stopped before. */
export function summaryOf(all: readonly Tried[], untried: readonly string[]): string[] {
  if (all.length === 0) return ['Stopped before there was anything to report.'];
  const tried = all.filter(({ runs }) => runs > 0);
  const broke = tried.filter(({ broken }) => broken > 0).length;
  const runs = tried.reduce((sum, tried) => sum + tried.runs, 0);
  const faults = counted(tried.length, 'faults');
  const found =
    broke === 0 ? `No fault broke it: ${faults}, ${counted(runs, 'runs')}.` : `${broke} of ${faults} broke it.`;
  const rest =
    untried.length === 0
      ? ''
      : ` Stopped early: ${untried.length} more ${untried.length === 1 ? 'was' : 'were'} not tried.`;
  return [`${found}${rest}`, ...rangesIn(tried)];
}

/** Between which lengths a pause gets too long. Where exactly differs from run to run. */
function rangesIn(all: readonly Tried[]): string[] {
  const pauses = all
    .map((tried) => ({ ...tried, ...readFault(tried.fault, ['server-1']), moment: tried.fault.split(': ')[0] }))
    .filter(({ type }) => type === 'pause');
  return pauses.flatMap((harmful) => {
    const harmless = pauses.find((pause) => {
      return pause.moment === harmful.moment && pause.target === harmful.target && pause.broken === 0;
    });
    if (harmful.broken === 0 || !harmless || harmless.forMs! >= harmful.forMs!) return [];
    const [from, to] = [harmless, harmful].map(({ forMs }) => formatDuration(forMs!));
    return [`A pause gets too long somewhere between ${from} and ${to}.`];
  });
}
