import { isInState, type Step } from '../../facts/steps.ts';
import type { CardBox, StagePart, Status } from '../../frame/stage/stage.ts';
import { type Track, valueAt } from '../../frame/stage/track.ts';
import { counted } from '../../text/count.ts';
import { numberOf, textOf } from '../../trace/fields.ts';
import { isSuccess } from '../../facts/calls.ts';
import type { BoxRole } from '../roles.ts';
import type { Run } from '../run.ts';
import { beliefOf, beliefWords } from './belief.ts';
import { countdownPart, wallClockPart } from './clocks.ts';
import { deathsOf } from './condition.ts';
import { copyOf } from './copies.ts';
import { libraryParts } from './library.ts';
import type { Turns } from './line.ts';
import { type Member, membersOf } from './members.ts';
import { laneStatusOf, stateOf, machineStatusOf } from './states.ts';
import { derived, totalOf, trackOf } from './tracks.ts';

export function cardStatusOf(run: Run, role: BoxRole, turns: Turns): Pick<CardBox, 'status' | 'parts'> {
  const members = membersOf(run, role);
  const speakers = speakersOf(members);
  const alive = statusOf(run, role, speakers, turns);
  const isDead = deathsOf(run.trace, speakers[0]!.steps, role.id);
  const status = derived([alive, isDead], (now): Status | undefined =>
    valueAt(isDead, now) ? { text: 'was killed', tone: 'done' } : valueAt(alive, now),
  );
  const [own] = members.flatMap((member) => partsOf(member, role));
  return { status, parts: own ? [own] : libraryParts(run, role.id, members) };
}

function partsOf(member: Member, { name }: BoxRole): StagePart[] {
  if (member.machine === 'breaker') return failureGauge(member);
  if (member.machine === 'clock') return [wallClockPart(member, name)];
  return member.machine === 'lease' ? [countdownPart(member, 'restOfLease', name)] : [];
}

/** Machines that say more about a process than those around them, the most telling first. */
const speaking = [
  'program',
  'taskWorker',
  'taskSeeker',
  'follower',
  'breaker',
  'idempotency',
  'idempotencyAsWritten',
  'retry',
  'kazooRetry',
];

/** @returns the machines, all of one kind, whose states are the card's status. */
function speakersOf(members: readonly Member[]): Member[] {
  const has = (id: string) => members.some(({ machine }) => machine === id);
  const kind = [...speaking, ...Object.keys(beliefWords)].find(has) ?? members[0]!.machine;
  return members.filter(({ machine }) => machine === kind);
}

function statusOf(run: Run, role: BoxRole, speakers: readonly Member[], turns: Turns): Track<Status> {
  const speaker = speakers[0]!;
  const kind = speaker.machine;
  if (kind in beliefWords) return beliefOf(run, speakers, turns);
  if (kind === 'follower') return copyOf(run, speaker).belief;
  if (kind === 'cache') return cacheStatus(speaker);
  if (kind === 'writer') return trackOf(speaker.steps, (step) => writerStatus(run, step));
  if (kind.startsWith('idempotency')) return trackOf(speaker.steps, requestStatus, { text: 'is ready', tone: 'done' });
  if (speakers.length > 1) return callsInProgress(run, speakers);
  return laneStatusOf(run, role, speaker, machineStatusOf(run, speaker));
}

function writerStatus(run: Run, step: Step): Status | undefined {
  const written = textOf(
    step.effects.find(({ type }) => type === 'knows'),
    'value',
  );
  if (written !== undefined) return { text: `wrote ${written}`, tone: 'done' };
  const state = stateOf(run, step);
  return state.tone === 'holds' ? undefined : state;
}

/** A cache's states only time its store: it's `quiet` even while calls wait for the fallback. */
function cacheStatus({ steps }: Member): Track<Status> {
  const open = new Set<unknown>();
  return trackOf(steps, ({ event, effects }): Status => {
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
function requestStatus({ effects }: Step): Status | undefined {
  const last = effects.findLast(({ type }) => type === 'consult' || type === 'call' || type === 'settled');
  if (!last) return undefined;
  if (textOf(last['outcome'], 'error') === 'inProgress')
    return { text: 'says “in progress”', short: '“in progress”', tone: 'done' };
  if (last.type === 'settled') return { text: isSuccess(last) ? 'has answered' : 'has failed', tone: 'done' };
  const text = last.type === 'call' ? 'makes the call' : storeRequests[textOf(last['request'], 'op') ?? ''];
  return text === undefined ? undefined : { text, tone: 'calls' };
}

/** @param copies of a layer, each of which handles one call at a time. */
function callsInProgress(run: Run, copies: readonly Member[]): Track<Status> {
  const steps = copies
    .flatMap((copy) => copy.steps.filter(({ from, to }) => from !== to))
    .sort((a, b) => a.seq - b.seq);
  const busy = new Set<string>();
  const counts = totalOf(steps, (step) => {
    const before = busy.size;
    busy[stateOf(run, step).tone === 'done' ? 'delete' : 'add'](step.actor);
    return busy.size - before;
  });
  return counts.map(([atMs, seq, count]) => {
    return [
      atMs,
      seq,
      count === 0
        ? { text: 'is idle', tone: 'done' }
        : { text: `${counted(count, 'calls')} in progress`, short: counted(count, 'calls'), tone: 'calls' },
    ];
  });
}

/** A breaker that trips on a share of its calls has no limit to its count. An older trace has neither. */
function failureGauge({ steps }: Member): StagePart[] {
  const limit = numberOf(steps[0]?.values, 'limit');
  // Calls that fail after it has opened decide nothing, and would overfill the gauge.
  const counting = steps.filter(({ from, to }) => isInState(from ?? '', 'closed') || isInState(to, 'closed'));
  const recorded = trackOf(steps, ({ values }) => numberOf(values, 'failures'));
  const used = trackOf(counting, (step) => valueAt(recorded, step));
  if (used.length === 0) return [];
  if (limit === undefined) return [{ is: 'count', label: 'recent failures', tone: 'waits', count: used }];
  return [{ is: 'gauge', label: 'failures', limit, used }];
}
