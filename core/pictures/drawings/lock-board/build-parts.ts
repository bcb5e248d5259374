/** What every lock board reads from a run. */
import { type ResourceWrite, writesOf } from '../../../analysis/facts/writes.ts';
import type { PartOf, Stage } from '../../stage/stage.ts';
import type { Run } from '../../stage/read/run.ts';
import type { BoardWrite } from './data.ts';

/** @param id of a box that grants or holds a lock with a term. */
export function countdownIn({ boxes }: Stage, id: string): PartOf<'countdown'> {
  const parts = boxes.flatMap((box) => (box.id === id && 'parts' in box ? box.parts : []));
  return parts.find((part) => part.is === 'countdown')!;
}

export function boardWriteOf({ harms }: Run, { step: { atMs, seq }, who, isAccepted }: ResourceWrite): BoardWrite {
  const taken = harms.some((harm) => harm.seq === seq) ? 'harmful' : 'taken';
  return { atMs, seq, who, fate: isAccepted ? taken : 'refused' };
}

/** @param store its address. */
export function boardWritesOf(run: Run, store: string): BoardWrite[] {
  return writesOf(run.trace, store).map((write) => boardWriteOf(run, write));
}
