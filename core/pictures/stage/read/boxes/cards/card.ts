import { isSuccess } from '../../../../../analysis/facts/calls.ts';
import type { Step } from '../../../../../analysis/facts/steps.ts';
import type { CardBox, Status } from '../../../stage.ts';
import type { Track } from '../../../track.ts';
import type { ByMachine, MachineId } from '../../../../../machines/catalogue.ts';
import { counted } from '../../../../../text/count.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { textOf } from '../../../../../trace/fields.ts';
import { type Cast, type Member, membersOf } from '../../cast.ts';
import { inputOf } from '../../actors.ts';
import { derived, latest, merged, trackOf } from '../../open-tracks.ts';
import type { BoxRole, PartBuilder } from '../../roles.ts';
import { beliefOf, beliefWords } from '../belief.ts';
import { cacheParts } from './cache.ts';
import { callerOf } from './callers.ts';
import { clockParts } from './clocks.ts';
import { deathsOf } from '../condition.ts';
import { copyOf, parcelParts, writtenParts } from '../copies.ts';
import { leaseParts } from '../leases.ts';
import { harmsOf } from '../harmed.ts';
import { libraryParts, withTimeouts } from './library.ts';
import { sessionStatusOf } from './patience.ts';
import { priceParts, programStatus } from '../programs.ts';
import { readingParts, requestOf, voteParts } from '../quorum.ts';
import { draftParts } from '../report.ts';
import { scheduleParts } from './schedule.ts';
import { laneStatusOf, machineStatusOf, stateOf } from '../states.ts';
import { bookOf } from '../stores.ts';

export function cardStatusOf(feed: Feed, cast: Cast, role: BoxRole): Pick<CardBox, 'status' | 'parts' | 'book'> {
  const members = membersOf(feed, cast, role.members);
  const speakers = speakersOf(members.filter(({ machine }) => machine === (cast.speaker ?? machine)));
  const caller = callerOf(feed, cast, members);
  const holder = cast.hanging?.includes(role.id) && members.find(({ machine }) => machine === 'lockHolder');
  const plain = statusOf(feed, cast, role, speakers, caller.status);
  const spoken = holder ? withTimeouts(feed, holder, plain) : withFalseBelief(feed, cast, members, plain);
  const alive =
    cast.isStory && speakers[0]!.machine === 'program' ? programStatus(feed, cast, members, spoken) : spoken;
  const isDead = deathsOf(feed, speakers[0]!.steps, role.id);
  const status = derived(feed, [alive, isDead], ({ atMs }): Status | undefined => {
    if (!latest(isDead)) return latest(alive);
    return atMs > 0 ? { text: 'was killed', tone: 'done' } : { text: 'not started', tone: 'done' };
  });
  const [own] = members.flatMap((member) => partsByMachine[member.machine]?.(feed, cast, member, role) ?? []);
  const parts = own ? [own] : libraryParts(feed, cast, role.id, members);
  return { status, parts: parts.length > 0 ? parts : caller.parts, ...bookOf(feed, cast, speakers[0]!) };
}

/** The card of a caller under a lock tells of its call, unless the caller is wrong about that lock. */
function withFalseBelief(feed: Feed, cast: Cast, members: readonly Member[], status: Track<Status>): Track<Status> {
  const locks = members.filter(({ machine }) => machine in beliefWords);
  if (locks.length !== 1 || !members.some(({ machine }) => machine === 'gate')) return status;
  const belief = beliefOf(feed, cast, locks);
  return derived(feed, [status, belief], () => (latest(belief)?.isFalse ? latest(belief) : latest(status)));
}

/** A card shows the first part that its machines have. */
const partsByMachine: ByMachine<PartBuilder> = {
  appender: draftParts,
  scheduledJob: scheduleParts,
  follower: (feed, cast, member) => (cast.isStory ? [{ is: 'price', value: copyOf(feed, cast, member).belief }] : []),
  program: priceParts,
  cache: cacheParts,
  clock: clockParts,
  editor: clockParts,
  reader: parcelParts,
  writer: (feed, cast, member) => (inputOf(cast.actors, 'reader') ? writtenParts(feed, cast, member) : []),
  quorumAsWritten: voteParts,
  quorumReader: readingParts,
  register: voteParts,
  saga: voteParts,
  lease: leaseParts,
};

/** Machines that say more about a process than those around them, the most telling first. */
const speaking: readonly MachineId[] = [
  'program',
  'taskWorker',
  'taskSeeker',
  'follower',
  'breaker',
  'idempotency',
  'idempotencyAsWritten',
  'retry',
  'kazooRetry',
  'relay',
];

/** @returns the machines, all of one kind, whose states are the card's status. */
export function speakersOf(members: readonly Member[]): Member[] {
  const has = (id: MachineId) => members.some(({ machine }) => machine === id);
  const kind = [...speaking, ...(Object.keys(beliefWords) as MachineId[])].find(has) ?? members[0]!.machine;
  return members.filter(({ machine }) => machine === kind);
}

function statusOf(
  feed: Feed,
  cast: Cast,
  role: BoxRole,
  speakers: readonly Member[],
  ofCalls?: Track<Status>,
): Track<Status> {
  const speaker = speakers[0]!;
  const kind = speaker.machine;
  const request = requestOf(feed, cast, speaker);
  if (request) return request;
  if (kind in beliefWords) return beliefOf(feed, cast, speakers);
  if (kind === 'session') return sessionStatusOf(feed, cast, speaker);
  if (kind === 'follower') return copyOf(feed, cast, speaker).belief;
  if (kind === 'cache') return cast.isStory ? [] : cacheStatus(feed, speaker);
  if (kind === 'writer') return trackOf(feed, speaker.steps, (step) => writerStatus(cast, step));
  if (kind.startsWith('idempotency'))
    return trackOf(feed, speaker.steps, requestStatus, { text: 'is ready', tone: 'done' });
  if (speakers.length > 1) return (cast.isStory && ofCalls) || callsInProgress(feed, cast, speakers);
  const status = laneStatusOf(feed, cast, role, speaker, ofCalls ?? machineStatusOf(feed, cast, speaker));
  return kind === 'breaker' && cast.isStory ? breakerStatus(feed, cast, status) : status;
}

/** A closed breaker normally looks healthy, so its status is replaced once the judge finds that it should have opened. */
function breakerStatus(feed: Feed, cast: Cast, status: Track<Status>): Track<Status> {
  const missed: Status = { text: 'misses the outage', short: 'still closed', tone: 'harm' };
  const isLate = trackOf(feed, harmsOf(feed, cast), ({ kind }) => kind === 'too-late');
  return derived(feed, [status, isLate], (): Status | undefined => {
    const own = latest(status);
    // The timeline draws a trial as a call, but the card has the colour of doubt.
    if (own?.tone === 'calls') return { ...own, tone: 'doubtful' };
    return latest(isLate) && own?.tone === 'holds' ? missed : own;
  });
}

function writerStatus(cast: Cast, step: Step): Status | undefined {
  const written = textOf(
    step.effects.find(({ type }) => type === 'knows'),
    'value',
  );
  if (written !== undefined) return { text: `wrote ${written}`, tone: 'done' };
  if (step.event['error'] === 'BadVersion') return { text: 'is refused', tone: 'waits' };
  const state = stateOf(cast, step);
  return state.tone === 'holds' ? undefined : state;
}

/** A cache's states only time its store: it's `quiet` even while calls wait for the fallback. */
function cacheStatus(feed: Feed, { steps }: Member): Track<Status> {
  const open = new Set<unknown>();
  return trackOf(feed, steps, ({ event, effects }): Status => {
    if (event.type === 'call') open.add(event['call']);
    if (event.type === 'cancel') open.delete(event['call']);
    for (const { type, call } of effects) if (type === 'settled') open.delete(call);
    return open.size > 0 ? { text: 'waits for answers', tone: 'calls' } : { text: 'is idle', tone: 'done' };
  });
}

const storeRequests: Readonly<Record<string, string>> = {
  get: 'looks up the key',
  claim: 'claims the key',
  set: 'saves the result',
  finish: 'saves the result',
  release: 'frees the key',
};

/** These machines handle many requests in one state, so their effects say what they do. */
function requestStatus({ event, effects }: Step): Status | undefined {
  const last = effects.findLast(({ type }) => type === 'consult' || type === 'call' || type === 'settled');
  if (!last) return undefined;
  if (textOf(last['outcome'], 'error') === 'inProgress')
    return { text: 'says “in progress”', short: '“in progress”', tone: 'done' };
  if (textOf(event['result'], 'type') === 'found' && isSuccess(last)) return { text: 'found the key', tone: 'done' };
  if (last.type === 'settled') return { text: isSuccess(last) ? 'has answered' : 'has failed', tone: 'done' };
  const text = last.type === 'call' ? 'makes the call' : storeRequests[textOf(last['request'], 'op') ?? ''];
  return text === undefined ? undefined : { text, tone: 'calls' };
}

/** @param copies of a layer, each of which handles one call at a time. */
function callsInProgress(feed: Feed, cast: Cast, copies: readonly Member[]): Track<Status> {
  const busy = new Set<string>();
  const idle: Status = { text: 'is idle', tone: 'done' };
  const statusAfter = (step: Step): Status | undefined => {
    if (step.from === step.to) return undefined;
    busy[stateOf(cast, step).tone === 'done' ? 'delete' : 'add'](step.actor);
    const short = counted(busy.size, 'calls');
    return busy.size === 0 ? idle : { text: `${short} in progress`, short, tone: 'calls' };
  };
  return trackOf(feed, merged(...copies.map(({ steps }) => steps)), statusAfter, idle);
}
