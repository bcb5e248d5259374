import type { HomemadeLockInput } from '../../../core/machines/lock/homemade-lock.ts';
import type { Program } from '../../../core/pictures/stage/read/code/listing.ts';
import type { LineDetail } from './listing.ts';
import { ownZnodes, trespass, watchedZnodes } from './lock-facts.ts';

/** What a run adds to the lines of a homemade lock, which joins a line, looks who is ahead, and waits. */
export function queueDetails(
  program: Program,
  { pollMs }: HomemadeLockInput,
): Record<'join' | 'look' | 'wait', LineDetail> {
  return {
    join: { values: ownZnodes(program) },
    look: { flaw: () => trespass(program) },
    wait: pollMs === undefined ? { values: watchedZnodes(program) } : { literals: [pollMs] },
  };
}
