/** The code of the story's two replicas. */
import { replicatedWritesOf } from '../../../core/analysis/facts/replicated-writes.ts';
import type { Step } from '../../../core/analysis/facts/steps.ts';
import { addressesOf, addressOf, emits, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import { blameAt, type ChooseCode } from '../../../core/pictures/stage/read/code/listing.ts';
import { numberOf } from '../../../core/trace/fields.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { listing } from '../../kit/code/listing.ts';
import { hybridReplica, syncedReplica, vectorReplica, versionedReplica, wallReplica } from './printed.ts';

const send = { when: ({ event }: Step) => event.type === 'save' };
const compare = { when: ({ event }: Step) => event.type === 'copy' };

export const replicaCode: ChooseCode = ({ own, actors, trace }) => {
  if (addressOf(own, 'versioned-replica'))
    return listing('versioned-replica', versionedReplica, {
      send,
      answer: { when: ({ event }) => event.type === 'answer' },
      refuse: { when: (step) => emits(step, 'refused') },
      store: { when: (step) => step.event.type === 'forward' && emits(step, 'kept') },
    });
  const replica = inputOf(own, 'stamped-replica');
  if (!replica) return undefined;
  const { clock, isSynced } = replica;
  if (clock === 'vector') return listing('stamped-replica', vectorReplica, { send, compare });
  const note = clock === 'hybrid' ? 'hasn’t seen her write' : 'assumes clocks agree';
  const details = { send, compare, stamp: { flaw: () => blameAt(lostCorrection(trace), note) } };
  if (!isSynced) return listing('stamped-replica', clock === 'hybrid' ? hybridReplica : wallReplica, details);
  const errorsMs = addressesOf(actors, 'stamped-replica').map((at) =>
    Math.abs(numberOf(actors[at]!.input, 'offsetMs')!),
  );
  return listing('stamped-replica', syncedReplica, { ...details, skew: { literals: [Math.max(...errorsMs)] } });
};

/** @returns the step at which a replica gives up the last write for an earlier one. */
function lostCorrection(trace: Trace): Step | undefined {
  const { writes, decisions } = replicatedWritesOf(trace);
  const last = writes.at(-1);
  if (!last) return undefined;
  return decisions.find(
    ({ replica, stored, step }) =>
      !stored.includes(last.id) &&
      decisions.some((other) => other.replica === replica && other.id === last.id && other.step.seq <= step.seq),
  )?.step;
}
