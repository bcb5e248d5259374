/** Reads from a run who stands in line, and what the leaders tell their receivers. */
import { faultIntervals, faultSpansWhere } from '../../../core/analysis/facts/faults.ts';
import { shownToken } from '../../../core/analysis/facts/fencing-numbers.ts';
import { queueOf } from '../../../core/analysis/facts/holdings.ts';
import { joinIntervals } from '../../../core/analysis/facts/intervals.ts';
import { recordsOfKind, sentMs, stepsOf } from '../../../core/analysis/facts/steps.ts';
import { checksTokens, writesOf } from '../../../core/analysis/facts/writes.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import type { Trace } from '../../../core/trace/record.ts';
import type { ScreenClock } from '../../../core/pictures/stage/screen-clock.ts';
import type { Stage, StageBox, StageSession, Status, Tier } from '../../../core/pictures/stage/stage.ts';
import { setValue, type Track } from '../../../core/pictures/stage/track.ts';
import { writtenValue } from '../../../core/pictures/stage/read/boxes/stores.ts';
import { addressesOf, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import type { DrawingBuilder } from '../../../core/pictures/stage/read/drawing-builder.ts';
import type { Run } from '../../../core/pictures/stage/read/run.ts';
import type { ElectionBoard, Minority, PriceOrder, Place, PlaceWatch, Restart, Trip } from './data.ts';

const builder: DrawingBuilder<ElectionBoard> = {
  stream(stage, run, _options, speed) {
    const data = electionOf(stage, run);
    if (!data) return undefined;
    // The tickets show the sessions, so a legend must not explain ZooKeeper's usual dials.
    const boxes = stage.boxes.map((box) =>
      box.kind === 'zookeeper' ? { ...box, sessions: [] } : withOwnWords(box, run),
    );
    // It draws its own messages.
    return { stage: { ...stage, boxes, flights: [], clock: clockOf(data, speed) }, data };
  },
};
export default builder;

/** @returns undefined, unless the run has leaders that give orders. */
function electionOf({ boxes }: Stage, run: Run): ElectionBoard | undefined {
  const { trace, actors } = run;
  const idsIn = (tier: Tier) => boxes.filter((box) => box.tier === tier).map(({ id }) => id);
  const [elector] = idsIn('service');
  const everyMs = inputOf(actors, 'orders')?.everyMs;
  if (elector === undefined || everyMs === undefined) return undefined;
  const sessions = boxes.flatMap((box) => (box.kind === 'zookeeper' ? box.sessions : []));
  const line = lineOf(trace, sessions);
  const candidates = [...new Set([...line.map(({ owner }) => owner), ...idsIn('client')])];
  return {
    elector,
    candidates,
    receivers: idsIn('resource'),
    line,
    minority: minorityOf(trace, sessions),
    watches: watchesOf(trace),
    wakeUps: wakeUpsOf(trace),
    orders: ordersOf(run),
    restarts: idsIn('resource').flatMap((receiver) => restartsOf(run, receiver)),
    isActive: Object.fromEntries(candidates.map((who) => [who, activityOf(run, who)])),
    everyMs,
  };
}

/** @param server whose copy of the line to read. By default, a change counts when the first server applies it. */
function lineOf(trace: Trace, sessions: readonly StageSession[], server?: string): Place[] {
  const changes = recordsOfKind(trace, 'znode').filter(({ actor }) => actor === server);
  return queueOf(trace).contenders.map(({ path, participant, sequence, createdMs, deletedMs }) => {
    const timeOf = (change: string) =>
      changes.find((record) => record.path === path && record.change === change)?.atMs ?? Infinity;
    const fromMs = server ? timeOf('created') : createdMs;
    const toMs = server ? timeOf('deleted') : deletedMs;
    const session = sessions.findLast(({ owner, from }) => owner === participant && from.atMs <= createdMs);
    return { owner: participant, number: sequence + 1, fromMs, toMs, session };
  });
}

function minorityOf(trace: Trace, sessions: readonly StageSession[]): Minority | undefined {
  const cuts = faultSpansWhere(
    trace,
    'partition',
    (parties) => parties.includes('server-1') && parties.includes('server-3'),
  );
  if (cuts.length === 0) return undefined;
  return {
    line: lineOf(trace, sessions, 'server-1'),
    isCut: cuts.flatMap(({ begins, ends }): Minority['isCut'] => {
      const start: Minority['isCut'] = [[begins.atMs, begins.seq, true]];
      return ends ? [...start, [ends.atMs, ends.seq, false]] : start;
    }),
  };
}

/** Leaves out the watch that a leader has on its own znode. */
function watchesOf(trace: Trace): PlaceWatch[] {
  const { contenders, watches } = queueOf(trace);
  return watches.flatMap(({ participant, path, setMs, firedMs }) => {
    const watched = contenders.find((contender) => contender.path === path);
    if (!watched || watched.participant === participant) return [];
    return {
      owner: participant,
      number: watched.sequence + 1,
      fromMs: setMs,
      toMs: Math.min(firedMs, watched.deletedMs),
    };
  });
}

/** A wake-up lasts until its candidate has looked at the line again, and leads. */
function wakeUpsOf(trace: Trace): Trip[] {
  return watchesOf(trace).flatMap(({ owner, toMs }) => {
    const next = stepsOf(trace, `${owner}/election`).find(({ atMs, from, to }) => atMs >= toMs && from !== to);
    const isPrompt = next?.to === 'leading' && next.atMs - toMs < longestWakeUpMs;
    return isPrompt ? { who: owner, sentMs: toMs, atMs: next.atMs } : [];
  });
}

/** A candidate that takes longer to lead was frozen or cut off. */
const longestWakeUpMs = 1000;

function ordersOf(run: Run): PriceOrder[] {
  const { trace, harms } = run;
  return writesOf(trace, () => true).map(({ step, who, token, isAccepted, isAnnouncement }) => {
    const taken = harms.some(({ seq }) => seq === step.seq) ? 'harmful' : 'taken';
    return {
      who,
      receiver: step.actor,
      sentMs: sentMs(trace, step),
      atMs: step.atMs,
      seq: step.seq,
      price: isAnnouncement ? undefined : (writtenValue(run, step, who) ?? `${run.nameOf(who)}’s`),
      token: checksTokens(trace, step.actor) ? shownToken(trace, token) : undefined,
      fate: isAccepted ? taken : 'refused',
    };
  });
}

function restartsOf({ trace, actors }: Run, receiver: string): Restart[] {
  const keepsToken = actors[receiver]?.disk?.includes('latest') ?? false;
  return faultIntervals(trace, 'kill', receiver).map((interval) => ({ ...interval, receiver, keepsToken }));
}

/** A candidate may have given orders before the election too, from a machine of its own. */
function activityOf({ trace, actors }: Run, who: string): Track<boolean> {
  const own = addressesOf(actors, 'orders').filter((address) => participantOf(address) === who);
  const isActive: Track<boolean> = [];
  for (const step of stepsOf(trace).filter(({ actor, from, to }) => own.includes(actor) && from !== to))
    setValue(isActive, step, step.to === 'ordering' || step.to === 'announcing');
  return isActive;
}

const working: Status = { text: 'sets prices', tone: 'calls' };
const idle: Status = { text: 'idle', tone: 'done' };
const resigned: Status = { text: 'has resigned', short: 'resigned', tone: 'done' };
const refused: Status = { text: 'refused, so quit', short: 'refused', tone: 'done' };
const unanswered: Status = { text: 'waits for an answer', short: 'waits', tone: 'waits' };

/** A card's status is its election's, which knows nothing of its orders, or of the time before and after it is a candidate. */
function withOwnWords(box: StageBox, run: Run): StageBox {
  if (box.kind !== 'card') return box;
  const { trace } = run;
  const steps = stepsOf(trace, `${box.id}/election`);
  const standsSeq = steps.find(({ to }) => to === 'standing')?.seq ?? 0;
  const resignsSeq = steps.find(({ to }) => to === 'leaving')?.seq ?? Infinity;
  const orders = stepsOf(trace, `${box.id}/orders`);
  const gone = orders.some(({ event, seq }) => event.type === 'refused' && seq < resignsSeq) ? refused : resigned;
  const before = activityOf(run, box.id)
    .filter(([, seq]) => seq < standsSeq)
    .map(([atMs, seq, isActive]): Track<Status>[number] => [atMs, seq, isActive ? working : idle]);
  const since = box.status
    .filter(([, seq]) => seq >= standsSeq)
    .map(([atMs, seq, status]): Track<Status>[number] => [atMs, seq, seq >= resignsSeq ? gone : status]);
  const last = orders.findLast(({ from, to }) => from !== to);
  if (last?.to !== 'announcing') return { ...box, status: [...before, ...since] };
  const untilStuck = since.filter(([, seq]) => seq < last.seq);
  return { ...box, status: [...before, ...untilStuck, [last.atMs, last.seq, unanswered]] };
}

/** How long a message takes on screen. */
const screenMs = { order: 380, wakeUp: 1100, lateOrder: 1100 };
/** An order that takes longer was held up by a cut, and the clock doesn't wait for it. */
const longestOrderMs = 500;

/** The clock slows down while a message travels, since the real delay is too short to see. */
function clockOf({ orders, wakeUps }: ElectionBoard, speed: number): ScreenClock {
  const trips = [...orders.filter((order) => order.atMs - order.sentMs < longestOrderMs), ...wakeUps];
  const intervals = trips.map((trip) => ({ fromMs: trip.sentMs, toMs: trip.atMs }));
  const separate = joinIntervals(
    intervals.filter(({ fromMs, toMs }) => fromMs < toMs).sort((a, b) => a.fromMs - b.fromMs),
  );
  const late = orders.find(({ fate }) => fate !== 'taken');
  const stretches = separate.map(({ fromMs, toMs }) => {
    const hasWakeUp = wakeUps.some((trip) => fromMs <= trip.sentMs && trip.sentMs < toMs);
    const isFirstLate = late !== undefined && fromMs <= late.sentMs && late.sentMs < toMs;
    const orderMs = isFirstLate ? screenMs.lateOrder : screenMs.order;
    return { fromMs, toMs, extraMs: hasWakeUp ? screenMs.wakeUp + orderMs : orderMs };
  });
  return { speed, stretches };
}
