/** The value that a program has read from a znode, and when that value goes out of date. */

import { type Step, stepsWith } from '../../../core/analysis/facts/steps.ts';
import { znodeChanges } from '../../../core/analysis/facts/znodes.ts';
import { bisect } from '../../../core/collections/bisect.ts';
import type { MachineId } from '../../../core/machines/catalogue.ts';
import { addressOf, emits } from '../../../core/pictures/stage/read/actors.ts';
import { zxidOf } from '../../../core/pictures/stage/read/boxes/ensemble/tree.ts';
import {
  type LineValues,
  ownSteps,
  type Program,
  type ValueChange,
  valuesIn,
} from '../../../core/pictures/stage/read/code/listing.ts';
import { changesOf, Channel, latest } from '../../../core/pictures/stage/read/open-tracks.ts';
import type { Instant } from '../../../core/pictures/stage/track.ts';
import { numberOf, textOf } from '../../../core/trace/fields.ts';
import type { Typed } from '../../../core/trace/record.ts';

export function knowledgeIn({ effects }: Step): Typed | undefined {
  return effects.find(({ type }) => type === 'knows');
}

/** @returns a function that finds where the znode first has a newer value than the one that a step has learned. */
export function outdating({ trace }: Program, path: string): (step: Step) => Instant | undefined {
  const zxidIn = (step: Step) => numberOf(knowledgeIn(step), 'zxid') ?? Infinity;
  // A recording has only the confirmations that the writer gets.
  const changes = [
    ...znodeChanges(trace, path),
    ...stepsWith(trace, 'knows', 'writer').map((step) => ({ ...step, zxid: zxidIn(step) })),
  ];
  return (step) => changes.find(({ zxid }) => zxid > zxidIn(step));
}

/** A value that is out of date is false only if the program acts on it before it reads again. A finished run shows that in advance. */
export function knownValues(program: Program, machine: MachineId, path: string): LineValues {
  const acts = (step: Step) => emits(step, 'uses') || emits(step, 'acts');
  return (feed, cast) => {
    const readsAndActs = ownSteps(program, machine).filter((step) => knowledgeIn(step) ?? acts(step));
    const [changes, stored] = [new Channel<ValueChange>(), zxidOf(feed, cast, path)];
    let [known, isUsed] = [Infinity, false];
    const judge = (from: Instant, isActing = false) => {
      if ((latest(stored) ?? 0) <= known) return;
      const next = readsAndActs[bisect(readsAndActs, ({ seq }) => seq > from.seq)];
      isUsed ||= isActing || (next !== undefined && !knowledgeIn(next));
      changes.send({ from, value: { tone: 'waits', isFalse: isUsed } });
    };
    changesOf(stored).forEach(judge);
    feed.steps(addressOf(program.own, machine)!).forEach((step) => {
      const read = knowledgeIn(step);
      if (read) {
        [known, isUsed] = [numberOf(read, 'zxid') ?? Infinity, false];
        changes.send({ from: step, value: { text: textOf(read, 'value') ?? '', tone: 'calls' } });
      }
      judge(step, !read && acts(step));
    });
    return changes;
  };
}

export function writtenValues(program: Program): LineValues {
  return valuesIn(program, 'writer', ({ event }) => (event.type === 'change' ? textOf(event, 'value') : undefined));
}
