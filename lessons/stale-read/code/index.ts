import { flawNotes } from '../../../core/pictures/stage/flaw-notes.ts';
import { emits, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import { blameAt, type ChooseCode, ownSteps, type Program } from '../../../core/pictures/stage/read/code/listing.ts';
import type { Instant } from '../../../core/pictures/stage/track.ts';
import { knowledgeIn, knownValues, outdating, writtenValues } from '../../kit/code/known-values.ts';
import { listing } from '../../kit/code/listing.ts';
import { asWritten, marking, rereading, sleeping, syncing, writer } from './printed.ts';

const readers = { none: asWritten, waits: sleeping, syncs: syncing, readsUntilTold: rereading, marks: marking };

export const code: ChooseCode = (program) => {
  const ana = inputOf(program.own, 'writer');
  if (ana)
    return listing('writer', writer, {
      create: { literals: [ana.path, ana.value] },
      write: { values: writtenValues(program) },
      tell: { literals: [ana.tellAfterMs] },
    });
  const bo = inputOf(program.own, 'reader');
  if (!bo) return undefined;
  const { path, care, waitMs } = bo;
  return listing('reader', readers[care], {
    sleep: { literals: [waitMs] },
    read: {
      // His own mark would make what he has read look stale.
      ...(care !== 'marks' && { values: knownValues(program, 'reader', path) }),
      flaw: () => blameAt(outdatedAct(program, path, true), flawNotes.staleRead),
    },
    ship: { flaw: () => blameAt(outdatedAct(program, path, false), 'assumes no change') },
  });
};

/** @returns where a reader acts on a value that has been replaced. @param wasStale whether that was before its read. */
function outdatedAct(program: Program, path: string, wasStale: boolean): Instant | undefined {
  const steps = ownSteps(program, 'reader');
  const [read, act] = [steps.findLast(knowledgeIn), steps.find((step) => emits(step, 'acts'))];
  // ZooKeeper has accepted its mark, so only the mark itself is newer.
  if (!read || !act || act.from !== 'working') return undefined;
  const outdated = outdating(program, path)(read);
  return outdated && outdated.seq < act.seq && outdated.seq < read.seq === wasStale ? act : undefined;
}
