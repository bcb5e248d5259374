/**
 * Times a finished run's messages for continuous playback. Real latency is too short to see. In a quiet run, the clock slows down
 * while a message that matters travels. In a busy one, a message sets out early and arrives on time; where it would then set out
 * before its cause, such as an outage or a breaker that closes, the clock waits for it.
 */
import { bisect } from '../../../../collections/bisect.ts';
import { memoizeByKey } from '../../../../collections/memoize-by-key.ts';
import { errorIn } from '../../../../analysis/facts/calls.ts';
import type { Transfer } from '../../../../analysis/facts/messages.ts';
import { closeUpOf } from '../../paint/close-up.ts';
import { type ScreenClock, screenMsOf } from '../../screen-clock.ts';
import type { Stage, StageFlight } from '../../stage.ts';
import { instantOf } from '../../track.ts';
import { operationOf, textOf } from '../../../../trace/fields.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import { boxFinder } from '../roles.ts';

/** Times on screen: of a flight, between two calls of one caller that are both drawn, and of what counts as all at once. */
const [flightMs, closestMs, burstMs] = [520, 45, 40];
const smallestBurst = 10;
/** A run with more requests than this on one wire is busy. */
const mostOnQuietWire = 20;
/** ZooKeeper's other operations only read. */
const changes = new Set(['create', 'create2', 'delete', 'setData', 'multi']);
/** The run's time that passes while the clock waits. */
const waitMs = 0.01;

/** A message and its answer. */
interface Exchange {
  first: StageFlight;
  reply: StageFlight | undefined;
  isLocal: boolean;
  /** It is neither a heartbeat nor routine talk with ZooKeeper. */
  matters: boolean;
}

export function streamOf(
  stage: Stage,
  transfers: readonly Transfer[],
  speed: number,
): Pick<Stage, 'clock' | 'flights'> {
  const sent = exchangesOf(stage, transfers);
  const paired = hasCache(stage) ? sent.map(withoutLateReply) : sent;
  const all = hasPool(stage) ? paired.map(upToQueue) : paired;
  const requests = all.map(({ first }) => first).filter(({ kind }) => kind !== 'heartbeat');
  const hasBusyWire = stage.wires.some(
    (_, index) => requests.filter(({ wire }) => wire === index).length > mostOnQuietWire,
  );
  // In a close-up, a request that set out early would be seen on a connection that doesn't exist yet.
  const isBusy = hasBusyWire && !closeUpOf(stage);
  const clock = clockOf(isBusy ? waitsOf(stage, all, speed) : nameFlights(stage, all).flatMap(slowdownFor), speed);
  const exchanges = isBusy ? thinned(all, speed, hasCache(stage)) : all;
  for (const exchange of exchanges) schedule(exchange, clock, isBusy);
  const flights: StageFlight[] = [];
  for (const { first, reply } of exchanges) {
    flights.push(first);
    if (reply) flights.push(reply);
  }
  return { clock, flights: flights.sort((a, b) => a.from.seq - b.from.seq) };
}

function exchangesOf({ boxes, wires, flights = [] }: Stage, transfers: readonly Transfer[]): Exchange[] {
  const bySeq: StageFlight[] = [];
  for (const flight of flights) bySeq[flight.from.seq] = flight;
  const boxOf = boxFinder(boxes);
  const jobs = boxes
    .flatMap((box) => (box.kind === 'panel' ? box.parts : []))
    .flatMap((part) => (part.is === 'slots' ? part.jobs : []));
  const abandonedMs = new Map(jobs.map(({ call, abandoned }) => [call, abandoned?.atMs]));
  function flightOf({ from, to, sent, isLocal }: Transfer): StageFlight | undefined {
    if (!isLocal) return bySeq[sent.seq];
    const sender = boxOf(from)?.id;
    const receiver = boxOf(to)?.id;
    const wire = wires.findIndex(({ between }) => between.every((id) => id === sender || id === receiver));
    if (wire < 0) return undefined;
    const isReply = wires[wire]!.between[1] === sender;
    const kind = isReply ? 'answer' : 'call';
    const at = instantOf(sent);
    return { from: at, to: at, forMs: 0, wire, isReply, kind, label: kind, caller: participantOf(isReply ? to : from) };
  }
  const exchanges: Exchange[] = [];
  for (const transfer of transfers) {
    const { request, answer, isLocal, body } = transfer;
    const first = request?.answer === transfer ? undefined : flightOf(transfer);
    if (!first) continue;
    const reply = answer && flightOf(answer);
    if (reply && isLocal) reply.abandonedMs = abandonedMs.get(textOf(body, 'call') ?? '');
    const error = answer && (answer.body.type === 'reply' ? textOf(answer.body, 'error') : errorIn(answer.body));
    if (reply?.kind === 'answer' && error !== undefined) {
      reply.kind = error === 'rejected' ? 'refusal' : 'error';
      reply.label = error;
    }
    if (reply && textOf(answer.body['outcome'], 'value') === 'cached') reply.kind = 'cached';
    const isRoutine = body.type === 'request' ? !changes.has(operationOf(body)) : body.type === 'connect';
    exchanges.push({ first, reply, isLocal, matters: !isRoutine && !isLocal && first.kind !== 'heartbeat' });
  }
  return exchanges;
}

const hasPool = ({ boxes }: Pick<Stage, 'boxes'>): boolean => boxes.some((box) => box.kind === 'zookeeper' && box.pool);

/** A request's flight ends at the queue that is drawn, and takes as long as its answer. The answers would hide the requests. */
function upToQueue(exchange: Exchange): Exchange {
  const { first, reply } = exchange;
  if (first.to && reply?.to) first.to.atMs = Math.min(first.to.atMs, first.from.atMs + reply.to.atMs - reply.from.atMs);
  return { ...exchange, reply: undefined };
}

/** In slow motion, the clock waits for a watch's news, and again for the request that it prompts. */
function wakeUpsOf(flights: readonly StageFlight[]): Slowdown[] {
  const news = flights.filter(({ isReply, to }) => isReply && to);
  const longestMs = Math.max(0, ...news.map(({ from, to }) => to!.atMs - from.atMs));
  return news.map(({ from: { atMs } }) => ({ fromMs: atMs, toMs: atMs + 2 * longestMs, lastsMs: 5 * flightMs }));
}

const hasCache = ({ boxes }: Stage): boolean =>
  boxes.some((box) => box.kind === 'card' && box.parts[0]?.is === 'cache');

/** A store that has hung answers all its abandoned lookups at once, which would be one blot. */
function withoutLateReply(exchange: Exchange): Exchange {
  return exchange.reply?.abandonedMs === undefined ? exchange : { ...exchange, reply: undefined };
}

/**
 * Leaves out calls that would be drawn on top of the one before, unless they fail.
 *
 * @param isSampled the stage shows its rates in another way, so a few calls are enough, whatever their outcome.
 */
function thinned(exchanges: readonly Exchange[], speed: number, isSampled: boolean): Exchange[] {
  const gapMs = closestMs * speed * (isSampled ? 2 : 1);
  /** A caller's latest flight of each kind on each wire. */
  const latestOf = memoizeByKey((_caller: string): StageFlight[] => []);
  return exchanges.filter(({ first, reply }) => {
    const latest = latestOf(first.caller);
    const lane = latest.findIndex(({ wire, kind }) => wire === first.wire && kind === first.kind);
    const before = lane < 0 ? undefined : latest[lane];
    const isClose = before !== undefined && first.from.atMs - before.from.atMs < gapMs;
    const hasFailed = first.kind === 'error' || reply?.kind === 'error';
    if (isClose && (isSampled || !hasFailed)) return false;
    if (before) latest[lane] = first;
    else latest.push(first);
    return true;
  });
}

/** Gives the flights that matter their steps' labels. A plain acknowledgement isn't one of them. */
function nameFlights({ steps, wires, boxes }: Stage, exchanges: readonly Exchange[]): StageFlight[] {
  const countsAnswers = boxes.some((box) => box.kind === 'card' && box.parts[0]?.is === 'votes');
  const told = new Map(steps.flatMap(({ messages }) => messages.map((message) => [message.sent.seq, message])));
  const named = exchanges.flatMap(({ first, reply, matters }) => [
    ...(matters ? [first] : []),
    ...(reply && (countsAnswers || reply.kind === 'error' || reply.isLost || reply.call !== undefined) ? [reply] : []),
  ]);
  for (const flight of named) {
    const message = wires[flight.wire]!.between[1] === 'zookeeper' ? undefined : told.get(flight.from.seq);
    flight.isNamed = true;
    // A refused write's label tells its fate, and a group's its size.
    if (message?.name !== undefined && !message.isRefused) flight.label = message.short ?? message.label;
    else if (flight.kind === 'write') flight.label = 'write';
  }
  return named;
}

/** A stretch of the run that has to last at least this long on screen. */
interface Slowdown {
  fromMs: number;
  toMs: number;
  lastsMs: number;
}

function slowdownFor({ from, to }: StageFlight): Slowdown[] {
  return to ? [{ fromMs: from.atMs, toMs: Math.max(to.atMs, from.atMs + waitMs), lastsMs: flightMs }] : [];
}

function clockOf(slowdowns: Slowdown[], speed: number): ScreenClock {
  const clock: ScreenClock = { speed, stretches: [] };
  for (const { fromMs, toMs, lastsMs } of slowdowns.sort((a, b) => a.toMs - b.toMs)) {
    const extraMs = Math.max(0, lastsMs - (screenMsOf(clock, toMs) - screenMsOf(clock, fromMs)));
    const freeMs = Math.max(fromMs, clock.stretches.at(-1)?.toMs ?? 0);
    if (freeMs < toMs) clock.stretches.push({ fromMs: freeMs, toMs, extraMs });
  }
  return clock;
}

function waitsOf({ boxes, steps, flights = [] }: Stage, exchanges: readonly Exchange[], speed: number): Slowdown[] {
  const calls = exchanges
    .filter(({ first, isLocal }) => !isLocal && first.kind !== 'heartbeat')
    .map(({ first }) => first);
  const waitAt = (fromMs: number, neededMs: number) => {
    const nextMs = calls[bisect(calls, ({ from }) => from.atMs >= fromMs)]?.from.atMs ?? Infinity;
    return { fromMs, toMs: fromMs + waitMs, lastsMs: neededMs - (nextMs - fromMs) / speed };
  };
  const switches = boxes
    .flatMap((box) => (box.kind === 'card' ? box.parts : []))
    .flatMap((part) => (part.is === 'breaker' ? part.state : []));
  return [
    ...(speed < 1 && hasPool({ boxes })
      ? wakeUpsOf(calls)
      : burstsOf(
          flights.filter(({ kind }) => kind !== 'heartbeat'),
          speed,
        )),
    ...[0, ...switches.map(([atMs]) => atMs)].map((atMs) => waitAt(atMs, 2 * flightMs)),
    ...steps.filter(({ isFault }) => isFault).map(({ atMs }) => waitAt(atMs, flightMs)),
  ];
}

/** When many send at once after a lull, the clock slows down until their real flights can be followed. */
function burstsOf(flights: readonly StageFlight[], speed: number): Slowdown[] {
  const bursts = flights.flatMap(({ from: { atMs: fromMs } }, index) => {
    if (fromMs - (flights[index - 1]?.from.atMs ?? -Infinity) < burstMs * speed) return [];
    const burst = flights.slice(
      index,
      bisect(flights, ({ from }) => from.atMs > fromMs + burstMs * speed),
    );
    if (new Set(burst.map(({ caller }) => caller)).size < smallestBurst) return [];
    const toMs = Math.max(...burst.map(({ to }) => to?.atMs ?? Infinity));
    if (toMs === fromMs || toMs - fromMs > flightMs * speed) return [];
    const meanMs = burst.reduce((sum, { from, to }) => sum + to!.atMs - from.atMs, 0) / burst.length;
    return { fromMs, toMs, lastsMs: flightMs * Math.min(4, (toMs - fromMs) / meanMs / 2) };
  });
  // By the third, the reader knows how it goes.
  return bursts.map((burst, index) => (index < 2 ? burst : { ...burst, lastsMs: burst.lastsMs / 2 }));
}

const departureOf = ({ from }: StageFlight, clock: ScreenClock): number => screenMsOf(clock, from.atMs);
const arrivalOf = ({ to }: StageFlight, clock: ScreenClock): number => screenMsOf(clock, to?.atMs ?? Infinity);

function schedule({ first, reply, isLocal }: Exchange, clock: ScreenClock, isBusy: boolean): void {
  const arrivesMs = arrivalOf(first, clock);
  const answeredMs = reply ? departureOf(reply, clock) : Infinity;
  // An answer doesn't leave before work that can be seen is done, or before the answer that it passes on has come.
  const isPrompt = reply && isBusy && !isLocal && answeredMs - arrivesMs < flightMs;
  const returnsMs = isPrompt ? Math.min(answeredMs, arrivalOf(reply, clock) - flightMs) : answeredMs;
  const leavesMs = isBusy ? Math.max(0, Math.min(arrivesMs, returnsMs) - flightMs) : departureOf(first, clock);
  show(first, leavesMs, clock, isBusy);
  if (reply) show(reply, Math.max(returnsMs, first.onScreenMs?.[1] ?? 0), clock, isBusy);
}

/** @param leavesMs when it sets out on screen, if its real flight is too short to see. */
function show(flight: StageFlight, leavesMs: number, clock: ScreenClock, isBusy: boolean): void {
  flight.forMs = flightMs * clock.speed;
  // One that is held up on its way is drawn by its real times.
  if (!flight.to || flight.to.atMs - flight.from.atMs > 3 * flight.forMs) return;
  const sentMs = flight.from.atMs;
  const endedMs = flight.to.atMs;
  const realMs = arrivalOf(flight, clock) - departureOf(flight, clock);
  const isSlowed = isBusy
    ? clock.stretches.some(({ fromMs, toMs }) => fromMs <= sentMs && endedMs <= toMs)
    : flight.isNamed;
  const isVisible = isSlowed ? realMs > 0 : endedMs - sentMs > flight.forMs;
  const fromMs = isVisible ? departureOf(flight, clock) : leavesMs;
  flight.onScreenMs = [Math.ceil(fromMs), Math.ceil(fromMs + (isVisible ? realMs : flightMs))];
}
