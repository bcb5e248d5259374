/** The code of the variants in which two app servers write to one database. */
import { sentMs, type Step, stepsOf } from '../../../core/analysis/facts/steps.ts';
import type { DecidingClock } from '../../../core/machines/clock/stamped-store.ts';
import { addressesOf, addressOf, emits, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import {
  blameAt,
  type ChooseCode,
  type Program,
  type ProgramCode,
  valuesIn,
} from '../../../core/pictures/stage/read/code/listing.ts';
import { stampText } from '../../../core/text/stamp.ts';
import { fieldOf, numberOf } from '../../../core/trace/fields.ts';
import { listing } from '../../kit/code/listing.ts';
import {
  editor,
  hybridServer,
  hybridStore,
  lamportServer,
  stampedStore,
  strictServer,
  syncedServer,
  vectorServer,
  vectorStore,
  versionedStore,
  wallServer,
} from './printed.ts';

const stores = { wall: stampedStore, lamport: stampedStore, hybrid: hybridStore, vector: vectorStore };
const put = { when: (step: Step) => emits(step, 'post') };
/** Wall clocks that differ by less than this count as synchronized, and only then does the listing mention their accuracy. */
const synchronizedMs = 1000;

export const databaseCode: ChooseCode = (program) => {
  const { own, actors } = program;
  if (addressOf(own, 'versioned-store')) return listing('versioned-store', versionedStore);
  if (addressOf(own, 'editor')) {
    const values = valuesIn(program, 'editor', ({ event }) => numberOf(event, 'version')?.toString());
    return listing('editor', editor, { put, version: { values } });
  }
  const clock = inputOf(actors, 'stamped-store')?.clock;
  if (!clock) return undefined;
  if (addressOf(own, 'clock')) return serverCode(program, clock);
  const compare = { flaw: () => blameAt(lostWrites(program)[0], 'trusts the stamps') };
  return addressOf(own, 'stamped-store') ? listing('stamped-store', stores[clock], { compare }) : undefined;
};

function serverCode(program: Program, clock: DecidingClock): ProgramCode {
  const read = { when: ({ event }: Step) => event.type === 'heard' };
  const stamp = { when: ({ event }: Step) => event.type === 'write' };
  if (clock === 'vector') return listing('clock', vectorServer, { read, stamp, put });
  if (clock === 'hybrid') {
    const { maxOffsetMs } = inputOf(program.own, 'clock')!.rules;
    if (maxOffsetMs === Infinity) return listing('clock', hybridServer, { read, stamp, put });
    const limit = { literals: [maxOffsetMs], when: (step: Step) => emits(step, 'refused') };
    return listing('clock', strictServer, { limit, read, stamp, put });
  }
  const values = valuesIn(program, 'clock', (step) =>
    emits(step, 'post') ? stampText(clock, step.effects[0]!['stamp']) : undefined,
  );
  if (clock === 'lamport') return listing('clock', lamportServer, { read, stamp: { ...stamp, values }, put });
  const isOwn = ({ event }: Step) => event['from'] === addressOf(program.own, 'clock');
  const flaw = () => blameAt(lostWrites(program).find(isOwn), 'assumes clocks agree');
  const details = { stamp: { ...stamp, values, flaw }, put };
  const skewMs = skewMsOf(program);
  if (skewMs === 0 || skewMs >= synchronizedMs) return listing('clock', wallServer, details);
  return listing('clock', syncedServer, { ...details, skew: { literals: [skewMs] } });
}

function skewMsOf({ actors }: Program): number {
  const offsetsMs = addressesOf(actors, 'clock').map((at) => numberOf(fieldOf(actors[at]!.input, 'wall'), 'offsetMs')!);
  return Math.max(...offsetsMs) - Math.min(...offsetsMs);
}

/** @returns the steps at which the database drops a write that was made after every write that it has kept. */
function lostWrites({ actors, trace }: Program): Step[] {
  const steps = stepsOf(trace, addressOf(actors, 'stamped-store'));
  const kept = steps.filter((step) => emits(step, 'kept'));
  return steps.filter(
    (step) =>
      emits(step, 'dropped') &&
      kept.every((other) => other.seq > step.seq || sentMs(trace, other) < sentMs(trace, step)),
  );
}
