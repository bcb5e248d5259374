import { isUnpaired, type Comparison } from '../../analysis/check/comparison.ts';
import { formatClock } from '../../text/duration.ts';
import { isStandardOutput } from './out-file.ts';

const answers = { holds: 'true', broken: 'false', unknown: 'not tested' };
const mostEvents = 12;

/** @returns a summary, a table in which `≠` marks what differs, and the likely reasons. */
export function comparisonLines({ says, claims, events, reasons }: Comparison): string[] {
  const shown = new Set(
    [...events.filter(isUnpaired), ...events.filter((event) => !isUnpaired(event))].slice(0, mostEvents),
  );
  const time = (atMs: number | null) => (atMs === null ? '–' : formatClock(atMs));
  const rows = [
    ...claims.map(({ simulated, real, text }) =>
      row(answers[simulated], answers[real], text, real !== 'unknown' && real !== simulated),
    ),
    ...events
      .filter((event) => shown.has(event))
      .map((event) => row(time(event.simulatedMs), time(event.realMs), event.text, isUnpaired(event))),
    ...(events.length > shown.size
      ? [row('', '', `… and ${events.length - shown.size} more, which --json lists`)]
      : []),
  ];
  return [says, ...(rows.length > 0 ? [row('simulated', 'real', ''), ...rows] : []), ...reasons];
}

function row(simulated: string, real: string, text: string, differs = false): string {
  return `${differs ? '≠' : ' '} ${simulated.padStart(10)}  ${real.padStart(10)}  ${text}`.trimEnd();
}

/** @returns what to do with the trace of a real run, if `--out` has saved one. */
export function traceHint(out: string | undefined): string[] {
  if (out === undefined || isStandardOutput(out)) return [];
  return [
    `To step through both runs, start "zootrope site" and drop ${out} on the page. "zootrope figure ${out}" draws the real one.`,
  ];
}
