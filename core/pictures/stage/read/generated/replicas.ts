/** The code of two replicas that hold one value. */

import { replicatedWritesOf } from '../../../../analysis/facts/replicated-writes.ts';
import type { Step } from '../../../../analysis/facts/steps.ts';
import type { InputOf } from '../../../../machines/catalogue.ts';
import { formatDuration } from '../../../../text/duration.ts';
import { nameOf } from '../../../../text/names.ts';
import { fieldOf, textOf } from '../../../../trace/fields.ts';
import { addressesOf, emits, inputOf } from '../actors.ts';
import { type Blame, blameAt, type Lines, type Program, states } from './listing.ts';

const isSave = ({ event }: Step): boolean => event.type === 'save';

export function stampedReplicaCode(program: Program): Lines {
  const { clock } = inputOf(program.own, 'stamped-replica')!;
  const at = states('stamped-replica', 'open');
  const stamps = {
    wall: `stamp = now()${accuracyComment(program)}`,
    hybrid: '  stamp = now(), 0',
    vector: 'stamp = vector.next()',
  };
  const note = clock === 'hybrid' ? 'hasn’t seen her write' : 'assumes clocks agree';
  return [
    { text: 'def save(value):' },
    clock === 'hybrid' && { text: '  if now() > seen.time:' },
    { text: `  ${stamps[clock]}`, flaw: () => lostCorrection(program, note) },
    clock === 'hybrid' && { text: '  else:' },
    clock === 'hybrid' && { text: '    stamp = seen.time, seen.count + 1' },
    { text: '  send_to_both(value, stamp)', at, when: isSave },
    { text: 'def on_write(value, stamp):' },
    clock === 'hybrid' && { text: '  seen.update(stamp)  # count += 1' },
    clock === 'vector' && { text: '  vector.update(stamp)' },
    { text: '  if stamp > row.stamp: store()', at, when: ({ event }) => event.type === 'copy' },
    clock === 'vector' && { text: '  elif concurrent: keep_both()' },
    hasTie(program) && { text: '  elif tie: keep_higher_name()' },
  ];
}

/** Whether two writes get the same time, so that the replicas' names decide. */
function hasTie({ trace }: Program): boolean {
  const times = replicatedWritesOf(trace).decisions.flatMap(({ step, stamp }) =>
    isSave(step) && stamp && 'time' in stamp ? [`${stamp.time.l} ${stamp.time.c}`] : [],
  );
  return new Set(times).size < times.length;
}

/** @returns a comment with how far apart the clocks are, if somebody keeps them close. */
function accuracyComment({ actors }: Program): string {
  const inputs = addressesOf(actors, 'stamped-replica').map(
    (address) => actors[address]!.input as InputOf<'stamped-replica'>,
  );
  if (!inputs.some((input) => input.isSynced)) return '';
  const skewMs = Math.max(...inputs.map((input) => Math.abs(input.offsetMs)));
  return `  # within ${formatDuration(skewMs)}`;
}

/** Finds the step at which a replica gives up the last write for an earlier one. */
function lostCorrection({ trace }: Program, note: string): Blame | undefined {
  const { writes, decisions } = replicatedWritesOf(trace);
  const last = writes.at(-1);
  if (!last) return undefined;
  const lost = decisions.find(
    ({ replica, stored, step }) =>
      !stored.includes(last.id) &&
      decisions.some((other) => other.replica === replica && other.id === last.id && other.step.seq <= step.seq),
  );
  return blameAt(lost?.step, note);
}

export function versionedReplicaCode({ actors, nounOf }: Program): Lines {
  const at = states('versioned-replica', 'open');
  const inputs = addressesOf(actors, 'versioned-replica').map((address) => actors[address]!.input);
  const primary = nounOf(
    textOf(
      inputs.find((input) => !fieldOf(input, 'isPrimary')),
      'peer',
    )!,
  );
  return [
    { text: 'def save(value):' },
    { text: `  send_to_${primary}(value, version_read)`, at, when: isSave },
    { text: '  if refused: reread_and_decide()', at, when: (step) => emits(step, 'conflict') },
    { text: ['runs at ', ''].map((words) => `def on_write(value, version):  # ${words}${nameOf(primary)}`) },
    {
      text: '  if version == row.version: store()',
      at,
      when: (step) => step.event.type === 'forward' && emits(step, 'kept'),
    },
    { text: '  else: refuse()', at, when: (step) => emits(step, 'refused') },
  ];
}
