import type { ServiceTrial } from '../../lessons/extras/services/trials.ts';
import { presetOf } from './cases.ts';
import { agreementOf, machineRuns } from './compare.ts';
import type { RealRun } from './real-trials.ts';

/** Least to most, in seconds. */
function rangeOf(all: (number | null)[]): string {
  const times = all.map((ms) => ms ?? Infinity);
  const ends = [Math.min(...times), Math.max(...times)].map((ms) => (ms === Infinity ? '-' : (ms / 1000).toFixed(1)));
  return [...new Set(ends)].join(' to ');
}

function describeEvents(times: (number | null)[], isAtRelease: boolean): string {
  return `${rangeOf(times)}${isAtRelease ? ' at release' : ''}`;
}

function rowOf(runs: RealRun[]): string[] {
  const { client, trouble } = runs[0]!;
  const trials: ServiceTrial[] = [...machineRuns(presetOf(client), trouble)];
  const agreed = runs.map(agreementOf);
  const verdict = agreed.every(({ order }) => order)
    ? agreed.every(({ times }) => times)
      ? ''
      : 'OTHER TIMES'
    : 'OTHER EVENTS';
  const told =
    client === 'etcd-command'
      ? [trials[0]!.isLate ? 'writes late' : '-', `writes at ${rangeOf(runs.map(({ wroteMs }) => wroteMs))}`]
      : [
          describeEvents(
            trials.map(({ toldMs }) => toldMs),
            trials.some(({ how }) => how === 'release'),
          ),
          describeEvents(
            runs.map(({ toldMs }) => toldMs),
            runs.some(({ isToldAtRelease }) => isToldAtRelease),
          ),
        ];
  const next = [trials, runs].map((all) => rangeOf(all.map(({ nextMs }) => nextMs)));
  return [client, trouble, ...next, ...told, runs.find(({ failure }) => failure)?.failure ?? verdict];
}

/** The machine beside the real servers. @param trials the runs of each trial. */
export function tableOf(trials: RealRun[][]): string {
  const head = ['client', 'trouble', 'Bo has it: machine', 'real', 'Ana hears: machine', 'real', ''];
  const rows = [head, ...trials.map(rowOf)];
  const widths = head.map((_, at) => Math.max(...rows.map((row) => row[at]!.length)));
  return rows
    .map((row) =>
      row
        .map((cell, at) => cell.padEnd(widths[at]!))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}
