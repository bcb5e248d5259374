import type { Step } from '../../../core/analysis/facts/steps.ts';
import { flawNotes } from '../../../core/pictures/stage/flaw-notes.ts';
import { emits, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import { blameAt, type ChooseCode, ownSteps, type Program } from '../../../core/pictures/stage/read/code/listing.ts';
import type { Instant } from '../../../core/pictures/stage/track.ts';
import { knowledgeIn, knownValues, outdating, writtenValues } from '../../kit/code/known-values.ts';
import { listing } from '../../kit/code/listing.ts';
import { asWritten, persistent, polling, readingAgain, watchingAgain, writer } from './printed.ts';

export const code: ChooseCode = (program) => {
  if (inputOf(program.own, 'writer')) return listing('writer', writer, { write: { values: writtenValues(program) } });
  const follower = inputOf(program.own, 'follower');
  if (!follower) return undefined;
  const { path, inNewSession, isPersistent, pollMs } = follower;
  const show = { values: knownValues(program, 'follower', path) };
  const blamed = (note: string) => ({
    show,
    watch: { flaw: () => blameAt(missedChange(program, path, inNewSession === 'watches'), note) },
  });
  if (pollMs !== undefined) return listing('follower', polling, { show, poll: { literals: [pollMs] } });
  if (isPersistent) return listing('follower', persistent, blamed('goes with the session'));
  if (inNewSession === 'reads') return listing('follower', readingAgain, { show });
  if (inNewSession === 'watches') return listing('follower', watchingAgain, blamed(flawNotes.noReread));
  return listing('follower', asWritten, blamed(flawNotes.lostWatch));
};

/**
 * @param watchesAgain then only a change from before the new session is missed.
 * @returns the first use of an old value in a new session that hasn't read it, and isn't about to.
 */
function missedChange(program: Program, path: string, watchesAgain: boolean): Instant | undefined {
  const outdatedAt = outdating(program, path);
  let session: unknown;
  let newSession: Step | undefined;
  let outdated: Instant | undefined;
  for (const step of ownSteps(program, 'follower')) {
    if (step.from === null) session = newSession = outdated = undefined;
    if (step.event.type === 'connected') {
      if (session !== undefined && session !== step.event['sessionId']) newSession = step;
      session = step.event['sessionId'];
    }
    if (knowledgeIn(step)) [newSession, outdated] = [undefined, outdatedAt(step)];
    if (!newSession || !outdated || step.to !== 'following' || !emits(step, 'uses')) continue;
    if (outdated.seq < (watchesAgain ? newSession : step).seq) return step;
  }
  return undefined;
}
