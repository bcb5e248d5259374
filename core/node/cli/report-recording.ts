import { claimsOfRecording, type RecordingClaim } from '../../analysis/check/recording-claims.ts';
import { type RecordingFacts, recordingOf } from '../../analysis/facts/recording.ts';
import { counted } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import { formatFirst } from '../../text/sentence.ts';
import { exitStatusOf, holdsUnless, wordsOf } from '../../text/verdict.ts';
import type { Trace } from '../../trace/record.ts';
import { writeOut } from '../wire/terminal.ts';
import { claimLine } from './report.ts';

/** Prints the verdict of `check` on a recording of running programs. @returns the exit status. */
export function reportRecording(trace: Trace, json: boolean | undefined): number {
  const facts = recordingOf(trace);
  const judged = [...claimsOfRecording(facts), ...otherLocksClaim(trace, facts)];
  const claims = judged.map(({ id, statement, verdict }) => ({
    id,
    statement,
    verdict: verdict.status,
    why: wordsOf(verdict),
  }));
  const processes = facts.processes.map(({ name }) => name);
  const notes = limitsOf(facts);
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

/** Only one lock of a recording is judged. Another may have had two holders, so the recording as a whole must not pass. */
function otherLocksClaim({ header }: Trace, { lock }: RecordingFacts): RecordingClaim[] {
  const others = (header.recording?.locks ?? []).map(({ path }) => path).filter((path) => path !== lock?.path);
  if (others.length === 0) return [];
  const gap = {
    code: 'other-locks',
    says: `The programs also used ${formatFirst(others, 3)}, and only one lock of a recording is judged.`,
    advice: 'To judge another, record it with watch --path LOCK.',
  };
  return [{ id: 'other-locks', statement: 'the other locks work too', verdict: holdsUnless([gap], '') }];
}

/** @returns what the claims don't cover, in sentences. */
function limitsOf({ lock, isObserved, znodes }: RecordingFacts): string[] {
  return [
    lock &&
      !isObserved &&
      'The server wasn’t observed, so only beliefs are judged. To observe it, record with watch --on HOST.',
    znodes.some(({ who }) => who === undefined) &&
      'Clients that weren’t recorded also stood in the line, and their beliefs aren’t judged.',
  ].filter((note) => typeof note === 'string');
}
