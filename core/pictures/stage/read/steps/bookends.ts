/** The first and the last sentence of a run. */
import { ownRequestsOf } from '../../../../analysis/facts/requests.ts';
import { deathOf } from '../../../../analysis/facts/faults.ts';
import { effectsIn, isComplete, stepsOf } from '../../../../analysis/facts/steps.ts';
import { wordsFor } from '../../../words/state-words.ts';
import type { StageBox, StageWire } from '../../stage.ts';
import type { MachineId } from '../../../../machines/catalogue.ts';
import { counted, formatCount } from '../../../../text/count.ts';
import { formatDuration } from '../../../../text/duration.ts';
import { formatList } from '../../../../text/sentence.ts';
import { textOf } from '../../../../trace/fields.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import { leaseMachines } from '../boxes/states.ts';
import { nameOfBox, type StageCast } from './cast.ts';
import { countDeeds } from './summary.ts';
import { tellHarms } from './tell-harms.ts';
import type { StepCandidate } from './tell.ts';
import { quoted, storedAt } from './telling.ts';

const sharePermits = 'share the permits of a semaphore';

/** What the participants that run these machines are there for. The opening sentence uses the first row that fits. */
const purposes: readonly (readonly [machines: readonly MachineId[], purpose: string, guard?: string])[] = [
  [['election'], 'elect a leader'],
  [['semaphore'], sharePermits],
  [['taskSeeker', 'taskWorker'], 'share a list of tasks'],
  [['lock', 'kazooLock', 'homemadeLock', 'singleZnodeLock', 'lockClient'], 'take turns with a lock', 'lock'],
  [leaseMachines, 'take turns with a lease', 'lease'],
  [['follower', 'reader', 'writer'], 'share a value'],
  [['registrar', 'lookup'], 'find each other through a registry'],
  [['stamped-replica', 'versioned-replica'], 'each keep a copy of one value'],
  [['log'], 'keep one log together'],
];

/** The machines of services that answer calls. */
const callees: readonly MachineId[] = ['model', 'charge', 'flakyService', 'workerQueue'];

export function firstSentence(cast: StageCast, wires: readonly StageWire[]): string {
  const { boxes, run } = cast;
  const list = (some: readonly StageBox[]) => formatList(some.map((box) => nameOfBox(run, box)));
  const areMany = (some: readonly StageBox[]) => some.length > 1 || some[0]?.kind === 'crowd';
  const inTier = (tier: StageBox['tier']) => boxes.filter((box) => box.tier === tier && box.members.length > 0);
  const [services, clients, resources] = [inTier('service'), inTier('client'), inTier('resource')];
  const running = (...ids: readonly MachineId[]) =>
    boxes.filter((box) => ids.some((id) => cast.addressesOf(id).some((address) => cast.boxOf(address) === box)));
  const limit = limitOf(cast, running('model', 'workerQueue')[0]);
  if (run.trace.header.ownCode?.onDemand) return `${list([...services, ...resources])} waits for requests.${limit}`;
  const programs = running('program');
  if (programs.length > 0) return `${list(programs)} ${areMany(programs) ? 'each run' : 'runs'} your code.${limit}`;
  const [machines = [], usual, guard] = purposes.find(([ids]) => areMany(running(...ids))) ?? [];
  const purpose = machines.some((id) => cast.addressesOf(id).some(cast.hasPermits)) ? sharePermits : usual;
  if (purpose !== undefined) {
    const keepers = list(services.filter((box) => !running('model', 'flakyService').includes(box)));
    const where = keepers === '' ? '' : ` ${running('leaseGrantor').length > 0 ? 'from' : 'in'} ${keepers}`;
    const guarded = guard && purpose === usual ? list(running('resource')) : '';
    return `${list(running(...machines))} ${purpose}${where}.${guarded && ` The ${guard!} is meant to protect ${guarded}.`}${limit}`;
  }
  const callers = resources.filter((box) => running('asker', 'arrivals').includes(box));
  if (services.length > 0 && callers.length > 0)
    return `calls from ${list(callers)} go through ${list(clients)} to ${list(services)}.${limit}`;
  const relays = clients.filter(({ id }) => wires.some(({ between }) => between[1] === id));
  const origins = clients.filter((box) => !relays.includes(box));
  if (running(...callees).length > 0 && relays.length > 0 && origins.length > 0)
    return `calls from ${list(origins)} go through ${list(relays)} to ${list(running(...callees))}.${limit}`;
  // A warehouse reads the store, and has no dealings with those who write to it.
  const used = [...services, ...resources].filter((box) => !running('warehouse').includes(box));
  if (used.length === 0) return `the run begins with ${list(clients)}.`;
  const verb = (plural: string) => (areMany(clients) ? plural : `${plural}s`);
  const called = used.filter((box) => running(...callees).includes(box));
  const others = used.filter((box) => !called.includes(box));
  if (called.length === 0 || others.some((box) => !running('limiter', 'limiterPolicy').includes(box)))
    return `${list(clients)} ${verb('use')} ${list(used)}.${limit}`;
  const asks = others.length === 0 ? '' : `, and ${verb('ask')} ${list(others)} first`;
  return `${list(clients)} ${verb('call')} ${list(called)}${asks}.${limit}`;
}

/** @returns a sentence about the slots of a service, with a space before it; or nothing. */
function limitOf({ run }: StageCast, box: StageBox | undefined): string {
  const slots = box?.kind === 'panel' ? box.parts.find((part) => part.is === 'slots') : undefined;
  return box && slots?.count
    ? ` ${run.capitalize(nameOfBox(run, box))} serves ${counted(slots.count, 'calls')} at a time.`
    : '';
}

export function lastSentence(cast: StageCast, candidates: readonly StepCandidate[]): string {
  const { harms, verdict } = cast.run;
  if (harms.length > 0) return `the result: ${overwriteEnding(cast) ?? verdict ?? tellHarms(cast, harms).join(' ')}`;
  if (!isComplete(cast.run.trace)) return 'the run is stopped here, before its end.';
  if (cast.run.trace.header.ownCode?.onDemand)
    return `in the end, ${chargeEnding(cast) ?? `the service has been sent ${counted(ownRequestsOf(cast.run.trace).size, 'requests')}`}.`;
  const ofData = valueEnding(cast) ?? storeEnding(cast) ?? chargeEnding(cast) ?? replicaEnding(cast);
  return `in the end, ${ofData ?? streamEnding(cast) ?? modelEnding(cast, candidates) ?? stateEnding(cast)}.`;
}

/** If a single overwrite is all the harm, its step has told who did it. This tells what it costs. */
function overwriteEnding({ run: { harms }, name }: StageCast): string | undefined {
  const { seq, kind, victim, overwritten } = harms[0]!;
  if (overwritten === undefined || harms.some((harm) => harm.seq !== seq)) return undefined;
  const lost = kind === 'lost-update' ? 'update' : 'newer write';
  return `${name(overwritten)}’s ${lost} to ${name(victim)} is lost, and no error says so.`;
}

function valueEnding(cast: StageCast): string | undefined {
  const known = (address: string) =>
    textOf(effectsIn(stepsOf(cast.run.trace, address), 'knows').at(-1)?.effect, 'value');
  const [writer, ...otherWriters] = cast.addressesOf('writer');
  const [reader] = [...cast.addressesOf('follower'), ...cast.addressesOf('reader')];
  if (writer === undefined || reader === undefined || otherWriters.length > 0) return undefined;
  const [written, read] = [known(writer), known(reader)];
  if (written === undefined || read === undefined) return undefined;
  const [writerName, readerName] = [cast.name(writer), cast.name(reader)];
  if (written === read) return `${readerName} and ${writerName} agree on the value: ${quoted(read)}`;
  return `the value is ${quoted(read)} for ${readerName}, and ${quoted(written)} for ${writerName}`;
}

function storeEnding(cast: StageCast): string | undefined {
  const [store] = (['stamped-store', 'versioned-store', 'stamped-replica', 'versioned-replica'] as const).flatMap(
    (machine) => cast.addressesOf(machine),
  );
  const kept = store === undefined ? undefined : effectsIn(stepsOf(cast.run.trace, store), 'kept').at(-1)?.effect;
  if (!kept) return undefined;
  const values = Array.isArray(kept['stored']) ? kept['stored'] : [kept['id']];
  return `${cast.name(store!)} has the value${values.length > 1 ? 's' : ''} ${formatList(values.map(String).map(quoted))}`;
}

function replicaEnding(cast: StageCast): string | undefined {
  const replicas = (['quorumReplica', 'sagaReplica', 'registerReplica'] as const).flatMap((machine) =>
    cast.addressesOf(machine),
  );
  const values = replicas.flatMap((replica) => storedAt(cast, replica, cast.run.trace.records.at(-1)!) ?? []);
  return values.length > 0 ? `the replicas have ${formatList(values.map(quoted))}` : undefined;
}

function chargeEnding(cast: StageCast): string | undefined {
  const { run, name } = cast;
  const [bank] = cast.addressesOf('charge');
  if (bank === undefined) return undefined;
  const count = effectsIn(stepsOf(run.trace, bank), 'charged').length;
  const { noun } = cast.bankWords;
  const made = `${name(bank)} has made ${count === 0 ? `no ${noun}` : counted(count, `${noun}s`)}`;
  const [asker] = cast.addressesOf('asker');
  const state = asker === undefined ? undefined : stepsOf(run.trace, asker).at(-1)?.to;
  if (state !== 'failed' && state !== 'answered') return made;
  return `${made}, and ${name(asker!)} has been told that the payment ${state === 'failed' ? 'failed' : 'worked'}`;
}

/** Adds up the counts on the boxes of those who make a stream of calls. */
function streamEnding({ addressesOf, boxOf }: StageCast): string | undefined {
  const boxes = [...new Set(addressesOf('arrivals').map(boxOf))];
  const counts = boxes.flatMap((box) => (box?.kind === 'panel' ? box.parts.filter((part) => part.is === 'count') : []));
  const total = (parts: typeof counts) => parts.reduce((sum, { count }) => sum + (count.at(-1)?.[2] ?? 0), 0);
  const [made, worked] = [total(counts), total(counts.filter(({ tone }) => tone === 'done'))];
  if (made === 0) return undefined;
  return `${formatCount(worked)} of ${counted(made, 'calls')} ${worked === 1 ? 'has' : 'have'} succeeded`;
}

function modelEnding(cast: StageCast, candidates: readonly StepCandidate[]): string | undefined {
  const { run } = cast;
  const [model] = cast.addressesOf('model');
  if (model === undefined || cast.addressesOf('caller').length === 0) return undefined;
  const steps = stepsOf(run.trace, model);
  const calls = steps.filter(({ event }) => event.type === 'call').length;
  const tookMs = (steps.at(-1)?.atMs ?? 0) - (candidates[0]?.episode.first.atMs ?? 0);
  return calls === 0
    ? undefined
    : `${stateEnding(cast)}. ${run.capitalize(cast.name(model))} has received ${counted(calls, 'calls')} in ${formatDuration(tookMs)}`;
}

/** Says what the code is left doing. A process is described by its first machine, which drives the others. */
function stateEnding(cast: StageCast): string {
  const { run, boxOf } = cast;
  const drivers = new Map<string, string>();
  for (const address of Object.keys(run.actors))
    if (boxOf(address)?.tier === 'client' && !drivers.has(participantOf(address)))
      drivers.set(participantOf(address), address);
  const deeds = [...drivers].flatMap(([who, address]) => {
    const last = stepsOf(run.trace, address).findLast(({ actor }) => actor === address);
    const isOwn = boxOf(who)?.kind === 'crowd' || boxOf(who)?.members[0] === who;
    if (!last || !isOwn) return [];
    const { word, mark } = wordsFor(run.words, address, last.to);
    const box = boxOf(who);
    const status = box?.kind === 'card' ? box.status.at(-1)?.[2] : undefined;
    const belief = status?.isFalse && `is left with a false belief (“${status.belief ?? status.text}”)`;
    const doing = belief || word;
    const isDead = deathOf(run.trace, who) !== undefined && mark !== 'done';
    return [
      {
        who,
        does: isDead ? 'is dead' : doing,
        weight: mark === 'done' || mark === 'idle' ? 0 : 1,
      },
    ];
  });
  return countDeeds(cast, deeds) || 'nothing more happens';
}
