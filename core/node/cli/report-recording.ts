import { falseBeliefJson } from '../../analysis/check/gate-story.ts';
import { judgedLocksOf } from '../../analysis/check/judged-locks.ts';
import { claimsOfRecording } from '../../analysis/check/recording-claims.ts';
import { type RecordingFacts, recordingOf } from '../../analysis/facts/recording.ts';
import { counted } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import { formatFirst } from '../../text/sentence.ts';
import { UsageError } from '../../text/usage-error.ts';
import { exitStatusOf, wordsOf } from '../../text/verdict.ts';
import type { Trace } from '../../trace/record.ts';
import { writeOut } from '../wire/terminal.ts';
import type { Options } from './options.ts';
import { claimLine } from './report.ts';

/** Prints the verdict of `check` on a recording of running programs. @returns the exit status. */
export function reportRecording(trace: Trace, { json, path }: Options): number {
  const facts = recordingOf(trace);
  const paths = judgedLocksOf(trace).flatMap((lock) => lock.path ?? []);
  if (path !== undefined && !paths.includes(path))
    throw new UsageError(
      `the recording lists no lock ${path}${paths.length > 0 ? `; it has ${formatFirst(paths, 5)}` : ''}`,
    );
  const locks = judgedLocksOf(trace).flatMap((lock) =>
    path === undefined || lock.path === path ? (lock.facts ?? []) : [],
  );
  const judged = claimsOfRecording(trace, path);
  const claims = judged.map(({ id, statement, verdict }) => ({
    id,
    statement,
    verdict: verdict.status,
    why: wordsOf(verdict),
  }));
  const processes = [...new Set([facts, ...locks].flatMap((each) => each.processes.map(({ name }) => name)))];
  const notes = [...new Set(locks.flatMap(limitsOf))];
  if (json) {
    const about = {
      world: trace.header.world,
      records: trace.records.length,
      processes,
      lock: path ?? facts.lock?.path,
    };
    const falseBeliefs = locks.flatMap(({ account }) =>
      account.falseBeliefs.map((belief) => ({ path: account.gate.path, ...falseBeliefJson(belief, (atMs) => atMs) })),
    );
    writeOut(`${JSON.stringify({ ...about, claims, falseBeliefs, notes })}\n`);
  } else {
    const length = formatDuration(facts.end.atMs - (trace.header.recording?.judged ? 0 : facts.start.atMs));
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
function limitsOf({ lock, isObserved, znodes }: RecordingFacts): string[] {
  return [
    lock &&
      !isObserved &&
      'The server wasn’t observed, so only beliefs are judged. To observe it, record with watch --on HOST.',
    znodes.some(({ who }) => who === undefined) &&
      'Clients that weren’t recorded also stood in the line, and their beliefs aren’t judged.',
  ].filter((note) => typeof note === 'string');
}
