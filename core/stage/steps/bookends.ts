/** The first and the last sentence of a run. */
import { deathOf } from '../../facts/faults.ts';
import { isSuccess } from '../../facts/calls.ts';
import { effectsIn, isComplete, stepsOf, type TimedEffect } from '../../facts/steps.ts';
import { writesOf } from '../../facts/writes.ts';
import { wordsFor } from '../../frame/reading/words.ts';
import type { StageBox } from '../../frame/stage/stage.ts';
import { counted, formatCount } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import { formatList } from '../../text/sentence.ts';
import { numberOf, textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { nameOfBox, type StageCast } from './cast.ts';
import { countDeeds } from './summary.ts';
import type { StepCandidate } from './tell.ts';

const sharePermits = 'share the permits of a semaphore';

/** By machine: what those who run it are there for. The first that fits is said. */
const purposes: readonly (readonly [machines: readonly string[], purpose: string])[] = [
  [['election'], 'elect a leader'],
  [['semaphore'], sharePermits],
  [['taskSeeker', 'taskWorker'], 'share a list of tasks'],
  [['lock', 'kazooLock', 'homemadeLock', 'lockClient'], 'take turns with a lock'],
  [['lease', 'leaseAsWritten', 'leaseZnode', 'naiveConsensus'], 'take turns with a lease'],
  [['follower', 'reader', 'writer'], 'share a value'],
  [['registrar', 'lookup'], 'find each other through a list'],
  [['log'], 'keep one log together'],
];

export function firstSentence(cast: StageCast): string {
  const { boxes, run } = cast;
  const list = (some: readonly StageBox[]) => formatList(some.map((box) => nameOfBox(run, box)));
  const areMany = (some: readonly StageBox[]) => some.length > 1 || some[0]?.kind === 'crowd';
  const inTier = (tier: StageBox['tier']) => boxes.filter((box) => box.tier === tier && box.members.length > 0);
  const [above, code, below] = [inTier('above'), inTier('code'), inTier('below')];
  const running = (...ids: readonly string[]) =>
    boxes.filter((box) => ids.some((id) => addressesOf(cast, id).some((address) => cast.boxOf(address) === box)));
  const limit = limitOf(cast, running('model', 'workerQueue')[0]);
  const [machines = [], usual] = purposes.find(([ids]) => areMany(running(...ids))) ?? [];
  const hasPermits = (address: string) => (numberOf(run.actors[address]?.input, 'permits') ?? 1) > 1;
  const purpose = machines.some((id) => addressesOf(cast, id).some(hasPermits)) ? sharePermits : usual;
  if (purpose !== undefined) {
    const keepers = list(above.filter((box) => !running('model').includes(box)));
    const where = keepers === '' ? '' : ` ${keepers.startsWith('the ') ? 'from' : 'in'} ${keepers}`;
    const guarded = purpose.startsWith('take') ? list(running('resource')) : '';
    return `${list(running(...machines))} ${purpose}${where}.${guarded && ` It is meant to protect ${guarded}.`}${limit}`;
  }
  const s = areMany(code) ? '' : 's';
  if (above.length > 0 && below.some((box) => running('asker', 'arrivals').includes(box)))
    return `${list(code)} stand${s} between ${list(below)} and ${list(above)}.${limit}`;
  const others = list([...above, ...below]);
  return others === '' ? `the run begins with ${list(code)}.` : `${list(code)} depend${s} on ${others}.${limit}`;
}

function addressesOf({ run, machineAt }: StageCast, machine: string): string[] {
  return Object.keys(run.actors).filter((address) => machineAt(address) === machine);
}

/** @returns a sentence about the slots of a service, with a space before it; or nothing. */
function limitOf({ run }: StageCast, box: StageBox | undefined): string {
  const slots = box?.kind === 'panel' ? box.parts.find((part) => part.is === 'slots') : undefined;
  return box && slots
    ? ` ${run.capitalize(nameOfBox(run, box))} serves ${counted(slots.count, 'calls')} at a time.`
    : '';
}

export function lastSentence(cast: StageCast, candidates: readonly StepCandidate[]): string {
  if (!isComplete(cast.run.trace)) return 'the run is stopped here, before its end.';
  return `in the end, ${writeEnding(cast) ?? valueEnding(cast) ?? chargeEnding(cast) ?? callEnding(cast, candidates) ?? stateEnding(cast)}.`;
}

function writeEnding(cast: StageCast): string | undefined {
  const { run, name } = cast;
  for (const store of addressesOf(cast, 'resource')) {
    const accepted = writesOf(run.trace, store).filter(
      ({ isAccepted, isAnnouncement }) => isAccepted && !isAnnouncement,
    );
    const lost = accepted.findLast(({ overwrites }) => overwrites)?.overwrites;
    if (lost) return `${name(lost.who)}’s update to ${name(store)} is lost, and no error says so`;
    const last = accepted.at(-1);
    if (last?.lateAfter !== undefined)
      return `${name(store)} has ${name(last.who)}’s late write instead of ${name(last.lateAfter)}’s`;
  }
  return undefined;
}

function valueEnding(cast: StageCast): string | undefined {
  const known = (address: string) =>
    textOf(effectsIn(stepsOf(cast.run.trace, address), 'knows').at(-1)?.effect, 'value');
  const [writer, ...otherWriters] = addressesOf(cast, 'writer');
  const [reader] = [...addressesOf(cast, 'follower'), ...addressesOf(cast, 'reader')];
  if (writer === undefined || reader === undefined || otherWriters.length > 0) return undefined;
  const [written, read] = [known(writer), known(reader)];
  if (written === undefined || read === undefined) return undefined;
  const [writerName, readerName] = [cast.name(writer), cast.name(reader)];
  if (written === read) return `${readerName} and ${writerName} agree on the value: ${read}`;
  return `the value is ${read} for ${readerName}, and ${written} for ${writerName}`;
}

function chargeEnding(cast: StageCast): string | undefined {
  const { run, name } = cast;
  const [bank] = addressesOf(cast, 'charge');
  if (bank === undefined) return undefined;
  const count = effectsIn(stepsOf(run.trace, bank), 'charged').length;
  const made = `${name(bank)} has made ${count === 0 ? 'no charge' : counted(count, 'charges')}`;
  const [asker] = addressesOf(cast, 'asker');
  const state = asker === undefined ? undefined : stepsOf(run.trace, asker).at(-1)?.to;
  if (state !== 'failed' && state !== 'answered') return made;
  return `${made}, and ${name(asker!)} has been told that the payment ${state === 'failed' ? 'failed' : 'worked'}`;
}

/** For a stream of calls, and for callers of a model. */
function callEnding(cast: StageCast, candidates: readonly StepCandidate[]): string | undefined {
  const { run } = cast;
  const streams = new Set(addressesOf(cast, 'arrivals'));
  const made = [...streams].reduce((sum, address) => sum + effectsIn(stepsOf(run.trace, address), 'call').length, 0);
  if (made > 0) {
    const isForStream = ({ effect }: TimedEffect) => streams.has(textOf(effect, 'to') ?? '') && isSuccess(effect);
    const worked = effectsIn(stepsOf(run.trace), 'settled').filter(isForStream).length;
    return `${formatCount(worked)} of ${counted(made, 'calls')} ${worked === 1 ? 'has' : 'have'} succeeded`;
  }
  const [model] = addressesOf(cast, 'model');
  if (model === undefined || addressesOf(cast, 'caller').length === 0) return undefined;
  const steps = stepsOf(run.trace, model);
  const calls = steps.filter(({ event }) => event.type === 'call').length;
  const tookMs = (steps.at(-1)?.atMs ?? 0) - (candidates[0]?.episode.first.atMs ?? 0);
  return calls === 0
    ? undefined
    : `${stateEnding(cast)}. The model has had ${counted(calls, 'calls')} in ${formatDuration(tookMs)}`;
}

/** Says what the code is left doing. A process is described by its first machine, which drives the others. */
function stateEnding(cast: StageCast): string {
  const { run, boxOf } = cast;
  const drivers = new Map<string, string>();
  for (const address of Object.keys(run.actors))
    if (boxOf(address)?.tier === 'code' && !drivers.has(participantOf(address)))
      drivers.set(participantOf(address), address);
  const deeds = [...drivers].flatMap(([who, address]) => {
    const last = stepsOf(run.trace, address).findLast(({ actor }) => actor === address);
    const isOwn = boxOf(who)?.kind === 'crowd' || boxOf(who)?.members[0] === who;
    if (!last || !isOwn) return [];
    const { word, mark } = wordsFor(run.words, address, last.to);
    const box = boxOf(who);
    const isWrong = box?.kind === 'card' && box.status.at(-1)?.[2].isFalse === true;
    const doing = isWrong ? 'is left with a false belief' : word.replace(/^waits/, 'still waits');
    const isDead = deathOf(run.trace, who) !== undefined && mark !== 'done';
    return [
      {
        who,
        does: isDead ? 'is dead' : doing,
        weight: mark === 'done' || mark === 'idle' ? 0 : 1,
      },
    ];
  });
  return countDeeds(cast, deeds, 3) || 'nothing more happens';
}
