import type { Step } from '../../facts/steps.ts';
import type { CardBox, StagePart, Status } from '../../frame/stage/stage.ts';
import { setValue, type Track, valueAt } from '../../frame/stage/track.ts';
import { counted } from '../../text/count.ts';
import { textOf } from '../../trace/fields.ts';
import { isSuccess } from '../../facts/calls.ts';
import { type BoxRole, processesOf, type StagedRun } from '../roles.ts';
import { beliefOf, beliefWords } from './belief.ts';
import { conditionOf } from './condition.ts';
import { copyOf } from './copies.ts';
import type { Turns } from './line.ts';
import { type Member, membersOf } from './members.ts';
import { laneStatusOf, stateOf, statesOf } from './states.ts';
import { laneOf, recordAt } from './timeline.ts';
import { derived, startingWith, totalOf, trackOf } from './tracks.ts';

export function cardOf(run: StagedRun, role: BoxRole, turns: Turns): Pick<CardBox, 'status' | 'parts'> {
  const members = membersOf(run, role);
  const [alive, condition] = [statusOf(run, role, members, turns), conditionOf(run.trace, processesOf(role))];
  const status = derived([alive, condition], (now): Status | undefined =>
    valueAt(condition, now) === 'dead' ? { text: 'was killed', tone: 'done' } : valueAt(alive, now),
  );
  const breaker = members.find(({ machine }) => machine === 'breaker');
  return { status, parts: breaker ? failureGauge(run, role, breaker) : [] };
}

/** Machines that say more about a process than those around them, the most telling first. */
const telling = [
  'taskWorker',
  'taskSeeker',
  'follower',
  'breaker',
  'idempotency',
  'idempotencyAsWritten',
  'retry',
  'kazooRetry',
];

function statusOf(run: StagedRun, role: BoxRole, members: readonly Member[], turns: Turns): Track<Status> {
  const has = (id: string) => members.some(({ machine }) => machine === id);
  const kind = [...telling, ...Object.keys(beliefWords)].find(has) ?? members[0]!.machine;
  const speakers = members.filter(({ machine }) => machine === kind);
  const speaker = speakers[0]!;
  if (kind in beliefWords) return beliefOf(run, speakers, turns);
  if (kind === 'follower') return copyOf(run, speaker).belief;
  if (kind === 'writer') return trackOf(speaker.steps, (step) => writerStatus(run, step));
  if (kind.startsWith('idempotency')) return trackOf(speaker.steps, requestStatus, { text: 'is ready', tone: 'done' });
  if (speakers.length > 1) return callsInProgress(run, speakers);
  return laneStatusOf(run, role, speaker, statesOf(run, speaker));
}

function writerStatus(run: StagedRun, step: Step): Status | undefined {
  const written = textOf(
    step.effects.find(({ type }) => type === 'knows'),
    'value',
  );
  if (written !== undefined) return { text: `wrote ${written}`, tone: 'done' };
  const state = stateOf(run, step);
  return state.tone === 'holds' ? undefined : state;
}

const storeRequests: Readonly<Record<string, string>> = {
  get: 'looks the key up',
  claim: 'claims the key',
  set: 'saves the result',
  finish: 'saves the result',
  release: 'frees the key',
};

/** These machines handle many requests in one state, so their effects say what they do. */
function requestStatus({ effects }: Step): Status | undefined {
  const last = effects.findLast(({ type }) => type === 'consult' || type === 'call' || type === 'settled');
  if (!last) return undefined;
  if (last.type === 'settled')
    return { text: isSuccess(last) ? 'has answered' : 'answered with an error', tone: 'done' };
  const text = last.type === 'call' ? 'asks the bank' : storeRequests[textOf(last['request'], 'op') ?? ''];
  return text === undefined ? undefined : { text, tone: 'calls' };
}

/** @param copies of a layer, each of which handles one call at a time. */
function callsInProgress(run: StagedRun, copies: readonly Member[]): Track<Status> {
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
        : { text: `${counted(count, 'calls')} in progress`, tone: 'calls' },
    ];
  });
}

function failureGauge(run: StagedRun, role: BoxRole, { steps }: Member): StagePart[] {
  const { limit, counts, stairs = [] } = laneOf(run, role.id) ?? {};
  if (!limit || counts === undefined) return [];
  const used = startingWith(0);
  for (const { atMs, count } of stairs) {
    const record = recordAt(run, steps, atMs);
    if (record) setValue(used, record, count);
  }
  return [{ is: 'gauge', label: counts, limit: limit.count, used }];
}
