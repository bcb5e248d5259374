import { faultIntervals } from '../../../core/analysis/facts/faults.ts';
import { expiriesOf } from '../../../core/analysis/facts/sessions.ts';
import { flawNotes } from '../../../core/pictures/stage/flaw-notes.ts';
import { type Blame, blameAt, ownSteps, type Program } from '../../../core/pictures/stage/read/code/listing.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';

/** The session in which a process has registered expires, and the process is never restarted. */
export function lostRegistration(program: Program): Blame | undefined {
  const registered = ownSteps(program, 'registrar').find(({ to }) => to === 'registered');
  if (!registered) return undefined;
  const who = participantOf(registered.actor);
  if (faultIntervals(program.trace, 'kill', who).length > 0) return undefined;
  const expiry = expiriesOf(program.trace).find((each) => each.who === who && each.record.seq > registered.seq);
  return blameAt(expiry?.record, flawNotes.registersOnce);
}
