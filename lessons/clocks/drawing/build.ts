import { faultIntervals } from '../../../core/analysis/facts/faults.ts';
import {
  type EnteredWrite,
  type ReplicaDecision,
  type ReplicaMessage,
  replicatedWritesOf,
} from '../../../core/analysis/facts/replicated-writes.ts';
import { stepsInto, stepsOf, stepsOn } from '../../../core/analysis/facts/steps.ts';
import type { ReplicaStamp } from '../../../core/machines/clock/stamped-replica.ts';
import { nameOf } from '../../../core/text/names.ts';
import { replicaStampText } from '../../../core/text/stamp.ts';
import { fieldOf, numberOf, textOf } from '../../../core/trace/fields.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import { addressesOf, addressOf, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import type { DrawingBuilder } from '../../../core/pictures/stage/read/drawing-builder.ts';
import type { Run } from '../../../core/pictures/stage/read/run.ts';
import {
  type Clerk,
  type ReplicaTraffic,
  never,
  type Parcel,
  type Site,
  type Slip,
  type StageReplicas,
  type WriteComparison,
} from './data.ts';

const builder: DrawingBuilder<StageReplicas> = {
  isForSomeRuns: true,
  stream(stage, run, _options, speed) {
    const data = replicasOf(run);
    // It draws its own messages, which are slow enough to follow.
    return data && { stage: { ...stage, flights: [], clock: { speed, stretches: [] } }, data };
  },
};
export default builder;

/** A run with two replicas, a write at each, and a warehouse. */
interface Reading {
  run: Run;
  replicas: string[];
  writes: EnteredWrite[];
  decisions: ReplicaDecision[];
}

function replicasOf(run: Run): StageReplicas | undefined {
  const { actors, trace } = run;
  const addresses = (['stamped-replica', 'versioned-replica'] as const).flatMap((machine) =>
    addressesOf(actors, machine),
  );
  const warehouse = addressOf(actors, 'warehouse');
  const { writes, decisions, messages } = replicatedWritesOf(trace);
  if (addresses.length !== 2 || writes.length !== 2 || warehouse === undefined) return undefined;
  const reading: Reading = { run, replicas: addresses.map(participantOf), writes, decisions };
  return {
    sites: [siteOf(reading, addresses[0]!), siteOf(reading, addresses[1]!)],
    messages: messages.map((message) => messageOf(reading, message)),
    lagMs: inputOf(actors, 'replication-lag')?.lagMs ?? 0,
    cuts: faultIntervals(trace, 'partition', reading.replicas[0]!).map(({ fromMs, toMs }) => ({
      fromMs,
      toMs: Math.min(toMs, never),
    })),
    parcel: parcelOf(reading, warehouse),
    order: (textOf(actors[addresses[0]!]!.input, 'clock') ?? 'version') as StageReplicas['order'],
  };
}

function writeOf({ writes }: Reading, id: string | undefined): EnteredWrite {
  return writes.find((write) => write.id === id)!;
}

function streetAddress({ run }: Reading, { who, id }: EnteredWrite): string {
  return run.scene?.writes?.[who] ?? id;
}

function siteOf(reading: Reading, address: string): Site {
  const { input, wires } = reading.run.actors[address]!;
  const id = participantOf(address);
  const write = reading.writes.find(({ entered }) => entered.actor === wires?.['saved']?.[0])!;
  const own = reading.decisions.filter(({ replica }) => replica === id);
  const taken = own.filter(({ is }) => is !== 'refused');
  return {
    id,
    name: nameOf(id),
    offsetMs: numberOf(input, 'offsetMs') ?? 0,
    isPrimary: fieldOf(input, 'isPrimary') === true,
    clerk: clerkOf(reading, write),
    slips: taken.map((decision, index) => slipOf(reading, decision, taken.slice(index), write)),
    comparisons: own.slice(1).flatMap((decision) => comparisonOf(reading, decision, own[0]!) ?? []),
  };
}

function clerkOf(reading: Reading, write: EnteredWrite): Clerk {
  const { who, entered, saved } = write;
  const { trace, harms } = reading.run;
  return {
    id: who,
    name: nameOf(who),
    address: streetAddress(reading, write),
    entersMs: entered.atMs,
    refusedMs: stepsOf(trace, entered.actor).find(({ event }) => event.type === 'conflict')?.atMs ?? never,
    savedMs: saved?.atMs ?? never,
    lostMs: harms.find(({ kind, victim }) => kind === 'lost-update' && victim === who)?.atMs ?? never,
  };
}

/** @param fromThen the replica's decisions, beginning with this one. @param own the write of the replica's clerk. */
function slipOf(reading: Reading, decision: ReplicaDecision, fromThen: ReplicaDecision[], own: EnteredWrite): Slip {
  const write = writeOf(reading, decision.id);
  return {
    address: streetAddress(reading, write),
    who: nameOf(write.who),
    what: write.id,
    mark: markOf(reading, decision),
    isOwn: write === own,
    isLatest: write === reading.writes.at(-1),
    fromMs: decision.step.atMs,
    goneMs: fromThen.find(({ stored }) => !stored.includes(write.id))?.step.atMs ?? never,
  };
}

function markOf({ replicas }: Reading, { stamp, replaces = 0 }: ReplicaDecision): string {
  return stamp ? replicaStampText(stamp, replicas) : `v${replaces + 1}`;
}

/** @param first the write that the replica already has. */
function comparisonOf(
  reading: Reading,
  decision: ReplicaDecision,
  first: ReplicaDecision,
): WriteComparison | undefined {
  const { step, is, stored, stamp } = decision;
  const { atMs } = step;
  if (!stamp) return versionCheckOf(reading, decision);
  if (stored.length > 1) return { atMs, texts: ['neither is higher', 'conflict'], tone: 'waits' };
  const [winner, loser] = (is === 'kept' ? [decision, first] : [first, decision]).map((own) => markOf(reading, own));
  const beats = `${winner} beats ${loser}`;
  const texts = winner === loser ? ['a tie: by name', 'a tie'] : [`stamp ${beats}`, beats, `${winner} > ${loser}`];
  return { atMs, texts, tone: stored.includes(reading.writes.at(-1)!.id) ? 'holds' : 'harm' };
}

/** Only the primary checks. A retry's wording keeps the refusal in view. */
function versionCheckOf(reading: Reading, { id, step, is, replaces }: ReplicaDecision): WriteComparison | undefined {
  if (step.event.type === 'answer' || step.event.type === 'copy') return undefined;
  const { atMs } = step;
  const version = `v${replaces}`;
  const read = `${nameOf(writeOf(reading, id).who)} read ${version}`;
  if (is === 'refused') return { atMs, texts: [`${read}: refused`, `${version} refused`], tone: 'waits' };
  const refused = reading.decisions.find((other) => other.id === id && other.is === 'refused');
  if (!refused) return { atMs, texts: [`${read}: still current`, `${version}: still current`], tone: 'holds' };
  const refusal = `v${refused.replaces} refused`;
  return { atMs, texts: [`${refusal}, then ${version} accepted`, `${refusal}, ${version} OK`], tone: 'holds' };
}

function messageOf(reading: Reading, { from, body, sentMs, passedMs, arrivedMs }: ReplicaMessage): ReplicaTraffic {
  const address = streetAddress(reading, writeOf(reading, textOf(body, 'id')));
  const number = address.split(' ')[0]!;
  const stamp = body['stamp'] as ReplicaStamp | undefined;
  const isRefusal = body['isKept'] === false;
  const version = `v${numberOf(body['row'], 'version')}`;
  const mark = stamp ? replicaStampText(stamp, reading.replicas) : version;
  const wordings: Record<string, string[]> = {
    copy: [`${address}, ${mark}`, address, number],
    forward: [`${address} if v${numberOf(body, 'replaces')}`, address, number],
    answer: isRefusal ? [`No, it’s ${version}`, 'No'] : [`OK, ${version}`, 'OK'],
  };
  return {
    from: reading.replicas.indexOf(from),
    texts: wordings[body.type]!,
    isRefusal,
    sentMs,
    leavesMs: Math.min(passedMs, never),
    arrivesMs: Math.min(arrivedMs, never),
  };
}

function parcelOf(reading: Reading, id: string): Parcel {
  const { run, writes } = reading;
  const [shipped] = stepsInto(run.trace, id, 'shipped');
  const [wrong, right] = writes.map((write) => streetAddress(reading, write));
  return {
    id,
    houses: [right!, wrong!],
    house: shipped?.event['id'] === writes[0]!.id ? 1 : 0,
    heldMs: stepsInto(run.trace, id, 'undecided')[0]?.atMs ?? never,
    leavesMs: shipped?.atMs ?? never,
    arrivesMs: stepsOn(run.trace, 'delivered')[0]?.atMs ?? never,
  };
}
