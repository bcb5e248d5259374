import { claimsOfRecording } from '../../analysis/check/recording-claims.ts';
import { type RecordingFacts, recordingOf } from '../../analysis/facts/recording.ts';
import { counted } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import { formatFirst } from '../../text/sentence.ts';
import { exitStatusOf, wordsOf } from '../../text/verdict.ts';
import type { Trace } from '../../trace/record.ts';
import { writeOut } from '../wire/terminal.ts';
import { claimLine } from './report.ts';

/** Prints the verdict of `check` on a recording of running programs. @returns the exit status. */
export function reportRecording(trace: Trace, json: boolean | undefined): number {
  const facts = recordingOf(trace);
  const judged = claimsOfRecording(facts);
  const claims = judged.map(({ id, statement, verdict }) => ({
    id,
    statement,
    verdict: verdict.status,
    why: wordsOf(verdict),
  }));
  const processes = facts.processes.map(({ name }) => name);
  const notes = limitsOf(trace, facts);
  if (json) {
    const about = { world: trace.header.world, records: trace.records.length, processes, lock: facts.lock?.path };
    writeOut(`${JSON.stringify({ ...about, claims, notes })}\n`);
  } else {
    const length = formatDuration(facts.end.atMs - facts.start.atMs);
    const lines = [
      `A recording of ${formatFirst(processes, 6) || 'no process'} · ${length} · ${counted(trace.records.length, 'records')}`,
      ...claims.flatMap(({ why, ...claim }) => [claimLine(claim, process.stdout.isTTY), `  ${why}`]),
      ...notes,
    ];
    writeOut(`${lines.join('\n')}\n`);
  }
  return Math.max(...judged.map(({ verdict }) => exitStatusOf(verdict)));
}

/** @returns what the claims don't cover, in sentences. */
function limitsOf({ header }: Trace, { lock, isObserved, znodes }: RecordingFacts): string[] {
  const others = (header.recording?.locks ?? []).map(({ path }) => path).filter((path) => path !== lock?.path);
  return [
    lock &&
      !isObserved &&
      'The server wasn’t observed, so only beliefs are judged. To observe it, record with watch --on HOST.',
    znodes.some(({ who }) => who === undefined) &&
      'Clients that weren’t recorded also stood in the line, and their beliefs aren’t judged.',
    others.length > 0 && `The programs also used ${formatFirst(others, 3)}, which this verdict doesn’t cover.`,
  ].filter((note) => typeof note === 'string');
}
