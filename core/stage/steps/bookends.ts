/** The first and the last sentence of a run. */
import { deathOf } from '../../facts/faults.ts';
import { effectsIn, isComplete, stepsOf } from '../../facts/steps.ts';
import { writesOf } from '../../facts/writes.ts';
import { wordsFor } from '../../frame/reading/words.ts';
import type { StageBox } from '../../frame/stage/stage.ts';
import { counted } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import { formatList } from '../../text/sentence.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { nameOfBox, type StageCast } from './cast.ts';
import { countDeeds } from './summary.ts';
import type { Candidate } from './tell.ts';

/** By machine: what those who run it are there for. The first that fits is said. */
const purposes: readonly (readonly [machines: readonly string[], purpose: string])[] = [
  [['election'], 'elect a leader'],
  [['semaphore'], 'share the permits of a semaphore'],
  [['taskSeeker', 'taskWorker'], 'share a list of tasks'],
  [['lock', 'kazooLock', 'homemadeLock', 'lockClient'], 'take turns with a lock'],
  [['lease', 'leaseAsWritten', 'leaseZnode', 'naiveConsensus'], 'take turns with a lease'],
  [['follower', 'reader'], 'share a value'],
  [['registrar'], 'find each other through a list'],
  [['log'], 'keep one log together'],
];

export function openingOf(cast: StageCast): string {
  const { boxes, run } = cast;
  const inTier = (tier: StageBox['tier']) => boxes.filter((box) => box.tier === tier);
  const [above = '', code = '', below = ''] = (['above', 'code', 'below'] as const).map((tier) =>
    formatList(inTier(tier).map(nameOfBox)),
  );
  const areMany = inTier('code').length > 1 || inTier('code')[0]?.kind === 'crowd';
  const machines = new Set(Object.values(run.actors).map(({ machine }) => machine.id));
  const purpose = purposes.find(([ids]) => ids.some((id) => machines.has(id)))?.[1];
  const slots = boxes.flatMap((box) =>
    box.kind === 'panel'
      ? box.parts.flatMap((part) =>
          part.is === 'slots' && part.count > 0
            ? [` ${run.capitalize(nameOfBox(box))} serves ${counted(part.count, 'calls')} at a time.`]
            : [],
        )
      : [],
  );
  const limit = machines.has('model') || machines.has('workerQueue') ? (slots[0] ?? '') : '';
  if (purpose !== undefined && areMany) {
    const keepers = inTier('above').filter((box) => box.kind === 'zookeeper' || !machines.has('model'));
    const where =
      keepers.length === 0 ? '' : ` in ${formatList(keepers.map(nameOfBox))}`.replace(/^ in the /, ' from the ');
    const stake = below === '' || !machines.has('resource') ? '' : ` It is meant to protect ${below}.`;
    return `${code} ${purpose}${where}.${purpose.startsWith('take') ? stake : ''}${limit}`;
  }
  const isBetween = above !== '' && below !== '' && (machines.has('asker') || machines.has('arrivals'));
  if (isBetween) return `${code} ${areMany ? 'stand' : 'stands'} between ${below} and ${above}.${limit}`;
  const others = boxes.filter(({ tier }) => tier !== 'code').map(nameOfBox);
  if (others.length === 0) return `the run begins with ${code}.`;
  return `${code} ${areMany ? 'depend' : 'depends'} on ${formatList(others)}.${limit}`;
}

export function endingOf(cast: StageCast, candidates: readonly Candidate[]): string {
  if (!isComplete(cast.run.trace)) return 'the run is stopped here, before its end.';
  return `in the end, ${writeEnding(cast) ?? chargeEnding(cast) ?? callEnding(cast, candidates) ?? stateEnding(cast)}.`;
}

function writeEnding({ run, name, machineAt }: StageCast): string | undefined {
  for (const store of Object.keys(run.actors).filter((address) => machineAt(address) === 'resource')) {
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

function chargeEnding(cast: StageCast): string | undefined {
  const { run, name, machineAt } = cast;
  const bank = Object.keys(run.actors).find((address) => machineAt(address) === 'charge');
  if (bank === undefined) return undefined;
  const count = effectsIn(stepsOf(run.trace, bank), 'charged').length;
  const made = `${name(bank)} has made ${count === 0 ? 'no charge' : counted(count, 'charges')}`;
  const asker = Object.keys(run.actors).find((address) => machineAt(address) === 'asker');
  const state = asker === undefined ? undefined : stepsOf(run.trace, asker).at(-1)?.to;
  if (state !== 'failed' && state !== 'answered') return made;
  return `${made}, and ${name(asker!)} has been told that the payment ${state === 'failed' ? 'failed' : 'worked'}`;
}

/** For a stream of calls, and for callers of a model. */
function callEnding(cast: StageCast, candidates: readonly Candidate[]): string | undefined {
  const { run, machineAt } = cast;
  const runBy = (machine: string) => Object.keys(run.actors).filter((address) => machineAt(address) === machine);
  const outcomes = runBy('arrivals').flatMap((address) =>
    stepsOf(run.trace, address).filter(({ event }) => event.type === 'settled'),
  );
  if (outcomes.length > 0) {
    const failed = outcomes.filter(({ event }) => (event['outcome'] as { type: string }).type !== 'succeeded').length;
    return `${counted(outcomes.length - failed, 'calls')} ${outcomes.length - failed === 1 ? 'has' : 'have'} had an answer, and ${failed === 0 ? 'none' : counted(failed, '').trim()} an error`;
  }
  const [model] = runBy('model');
  if (model === undefined || runBy('caller').length === 0) return undefined;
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
    const isDead = deathOf(run.trace, who) !== undefined && mark !== 'done';
    return [
      {
        who,
        does: isDead ? 'is dead' : word.replace(/^waits/, 'still waits'),
        weight: mark === 'done' || mark === 'idle' ? 0 : 1,
      },
    ];
  });
  return countDeeds(cast, deeds, 3) || 'nothing more happens';
}
