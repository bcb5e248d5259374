import { expiriesOf } from '../../../core/analysis/facts/sessions.ts';
import { flawNotes } from '../../../core/pictures/stage/flaw-notes.ts';
import { inputOf } from '../../../core/pictures/stage/read/actors.ts';
import { blameAt, type ChooseCode, ownSteps, type Program } from '../../../core/pictures/stage/read/code/listing.ts';
import type { Instant } from '../../../core/pictures/stage/track.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import { listing } from '../../kit/code/listing.ts';
import { queueDetails } from '../../kit/code/queue-details.ts';
import { linePolling, lineWatching, lookingOnce, racePolling, raceWatching } from './printed.ts';

export const code: ChooseCode = (program) => {
  const line = inputOf(program.own, 'homemadeLock');
  if (line) {
    const watching = line.assumesTurn ? lookingOnce : lineWatching;
    return listing('errand', line.pollMs === undefined ? watching : linePolling, queueDetails(program, line));
  }
  const race = inputOf(program.own, 'singleZnodeLock');
  if (!race) return undefined;
  const mode = {
    literals: [race.mode],
    ...(race.mode === 'persistent' && { flaw: () => blameAt(expiryAsHolder(program), flawNotes.persistentLock) }),
  };
  if (race.pollMs === undefined) return listing('errand', raceWatching, { mode });
  return listing('errand', racePolling, { mode, wait: { literals: [race.pollMs] } });
};

/** @returns where the session expires of a worker that never gave the lock back. */
function expiryAsHolder(program: Program): Instant | undefined {
  const last = ownSteps(program, 'singleZnodeLock').at(-1);
  if (last?.to !== 'held') return undefined;
  return expiriesOf(program.trace).find(({ who }) => who === participantOf(last.actor))?.record;
}
