import type { Step } from '../../../../analysis/facts/steps.ts';
import type { CardBox, Stage, StageBox } from '../../stage.ts';
import type { Track } from '../../track.ts';
import type { MachineId } from '../../../../machines/catalogue.ts';
import type { Feed } from '../../../../trace/feed.ts';
import { fieldOf, numberOf, textOf } from '../../../../trace/fields.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import { type Cast, membersOf } from '../cast.ts';
import { derived, latest, trackOf } from '../open-tracks.ts';
import { isUnder, turnsOf, usesSemaphore } from './line.ts';
import { leaseMachines } from './states.ts';
import { holderAfter, tokenNumbersOf } from './stores.ts';
import { treeOf, type ZnodeLife } from './ensemble/tree.ts';

const lockMachines: readonly MachineId[] = [
  'lock',
  'kazooLock',
  'homemadeLock',
  'singleZnodeLock',
  'lockClient',
  ...leaseMachines,
];

type Holder = Track<string | null>;

/** @returns the lock, if the run has exactly one, only cards contend for it, and it admits one at a time. */
export function lockIn(feed: Feed, cast: Cast, boxes: readonly StageBox[]): Pick<Stage, 'lock'> {
  const members = membersOf(feed, cast);
  const locks = members.filter(
    ({ machine, address }) => lockMachines.includes(machine) && !cast.scene?.hides?.includes(participantOf(address)),
  );
  const contenders = locks.map(({ address }) => participantOf(address));
  const cards = boxes.filter((box): box is CardBox => box.kind === 'card' && contenders.includes(box.id));
  const [name, another] = new Set(locks.map(({ input }) => textOf(input, 'path') ?? textOf(input, 'service') ?? ''));
  const isShared =
    contenders.some((who) => usesSemaphore(cast, who)) || locks.some(({ input }) => fieldOf(input, 'waitsFor'));
  if (name === undefined || another !== undefined || cards.length < locks.length || isShared) return {};
  const sources = [
    firstInLine(feed, cast, name),
    trackOf(feed, feed.records('step'), holderAfter),
    trueBeliever(feed, cast, cards, textOf(locks[0]!.input, 'znode')),
  ];
  const holder = derived(feed, sources, () => sources.map(latest).find((who) => who !== undefined));
  const isLead = members.some(({ machine }) => machine === 'election');
  const numbered = tokenNumbersOf(feed, cast);
  const tokenAfter = ({ effects }: Step) =>
    numbered(
      numberOf(
        effects.find(({ type }) => type === 'held'),
        'token',
      ),
    );
  const isFenced = members.some(({ input }) => fieldOf(input, 'checks') === true);
  const tokens = isFenced && { tokens: locks.map(({ steps }) => trackOf(feed, steps, tokenAfter)) };
  return { lock: { holder, contenders, ...tokens, ...(isLead && { isLead }) } };
}

function firstInLine(feed: Feed, cast: Cast, path: string): Holder {
  let first: ZnodeLife | undefined;
  return trackOf(feed, turnsOf(feed, cast), ({ life }) => {
    if (!path.startsWith('/') || !isUnder(life.path, path)) return undefined;
    if (!life.to && life.turn !== 'waits') first = life;
    return first?.to ? null : first?.owner;
  });
}

/**
 * Finds the holder from the clients' beliefs, for a lock whose holder no server records. A holder that dies keeps the
 * lock for as long as `znode` exists.
 */
function trueBeliever(feed: Feed, cast: Cast, cards: readonly CardBox[], znode: string | undefined): Holder {
  const exists = trackOf(feed, treeOf(feed, cast), ({ path, life }) => (path === znode ? !life.to : undefined));
  const isRight = ({ status }: CardBox) => latest(status)?.belief !== undefined && !latest(status)?.isFalse;
  const statuses = cards.map(({ status }) => status);
  let holder: CardBox | undefined;
  return derived(feed, [...statuses, exists], () => {
    const isStuck = latest(exists) && holder !== undefined && latest(holder.condition) === 'dead';
    holder = cards.find(isRight) ?? (isStuck ? holder : undefined);
    return holder?.id ?? null;
  });
}
