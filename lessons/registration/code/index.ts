import { znodeChanges } from '../../../core/analysis/facts/znodes.ts';
import { flawNotes } from '../../../core/pictures/stage/flaw-notes.ts';
import { inputOf } from '../../../core/pictures/stage/read/actors.ts';
import { blameAt, type ChooseCode, ownSteps, type Program } from '../../../core/pictures/stage/read/code/listing.ts';
import type { Instant } from '../../../core/pictures/stage/track.ts';
import { listing } from '../../kit/code/listing.ts';
import { lostRegistration } from '../../kit/code/lost-registration.ts';
import { everySession, lookup, once, ownEntry, replacing, replacingEverySession } from './printed.ts';

export const code: ChooseCode = (program) => {
  if (inputOf(program.own, 'lookup')) return listing('lookup', lookup);
  const registrar = inputOf(program.own, 'registrar');
  if (!registrar) return undefined;
  const file = { once, everySession, replacing, replacingEverySession, ownEntry }[registrar.strategy];
  return listing('registrar', file, {
    taken: { flaw: () => blameAt(takesOldZnode(program, registrar.path), flawNotes.oldZnode) },
    start: { flaw: () => lostRegistration(program) },
  });
};

/** @returns where it is told that the znode exists, and that znode is from an earlier session. */
function takesOldZnode(program: Program, path: string): Instant | undefined {
  const steps = ownSteps(program, 'registrar');
  const created = znodeChanges(program.trace, path).filter(({ change }) => change === 'created');
  return steps.find(({ event, seq }) => {
    if (event['error'] !== 'NodeExists' || event['id'] !== 'register') return false;
    const session = steps.findLast((step) => step.seq < seq && step.event.type === 'connected')?.event['sessionId'];
    const znode = created.findLast((change) => change.seq < seq);
    return znode !== undefined && znode.owner !== session;
  });
}
