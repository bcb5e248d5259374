/**
 * Times a finished run's messages for continuous playback. Real latency is too short to see, so a message sets out early and
 * arrives on time. Where it would then set out before its cause, such as an outage or a breaker that closes, the clock waits for it.
 */
import { bisect } from '../../collections/bisect.ts';
import { errorIn } from '../../facts/calls.ts';
import type { Transfer } from '../../facts/messages.ts';
import { type ScreenClock, screenMsOf } from '../../frame/stage/screen-clock.ts';
import type { Stage, StageFlight } from '../../frame/stage/stage.ts';
import { instantOf } from '../../frame/stage/track.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { boxFinder } from '../roles.ts';

/** Times on screen: of a flight, between two calls of one caller that are both drawn, and of what counts as all at once. */
const [flightMs, closestMs, burstMs] = [520, 30, 40];
const smallestBurst = 10;
/** The run's time that passes while the clock waits. */
const waitMs = 0.01;

/** A message and its answer. */
interface Exchange {
  first: StageFlight;
  reply: StageFlight | undefined;
  isLocal: boolean;
}

export function streamOf(
  stage: Stage,
  transfers: readonly Transfer[],
  speed: number,
): Pick<Stage, 'clock' | 'flights'> {
  const clock = clockOf(stage, speed);
  const exchanges = thinned(exchangesOf(stage, transfers), speed);
  for (const exchange of exchanges) schedule(exchange, clock);
  const flights = exchanges.flatMap(({ first, reply }) => (reply ? [first, reply] : [first]));
  return { clock, flights: flights.sort((a, b) => a.from.seq - b.from.seq) };
}

function exchangesOf({ boxes, wires, flights = [] }: Stage, transfers: readonly Transfer[]): Exchange[] {
  const bySeq = new Map(flights.map((flight) => [flight.from.seq, flight]));
  const boxOf = boxFinder(boxes);
  function flightOf({ from, to, body, sent, isLocal }: Transfer): StageFlight | undefined {
    if (!isLocal) return bySeq.get(sent.seq);
    const ends = [boxOf(from)?.id, boxOf(to)?.id];
    const wire = wires.findIndex(({ between }) => between.every((id) => ends.includes(id)));
    if (wire < 0) return undefined;
    const isReply = wires[wire]!.between[1] === ends[0];
    const [kind, at] = [isReply ? 'answer' : 'call', instantOf(sent)] as const;
    return { from: at, to: at, forMs: 0, wire, isReply, kind, label: kind, caller: participantOf(isReply ? to : from) };
  }
  return transfers.flatMap((transfer) => {
    const { request, answer, isLocal } = transfer;
    const first = request?.answer === transfer ? undefined : flightOf(transfer);
    if (!first) return [];
    const reply = answer && flightOf(answer);
    if (reply && errorIn(answer.body) !== undefined) reply.kind = 'error';
    return { first, reply, isLocal };
  });
}

/** Leaves out calls that would be drawn on top of the one before, unless they fail. */
function thinned(exchanges: readonly Exchange[], speed: number): Exchange[] {
  const latest = new Map<string, StageFlight>();
  return exchanges.filter(({ first, reply }) => {
    const lane = `${first.wire} ${first.caller} ${first.kind}`;
    const before = latest.get(lane);
    const isClose = before !== undefined && first.from.atMs - before.from.atMs < closestMs * speed;
    if (isClose && first.kind !== 'error' && reply?.kind !== 'error') return false;
    latest.set(lane, first);
    return true;
  });
}

function clockOf({ boxes, steps, flights = [] }: Stage, speed: number): ScreenClock {
  const calls = flights.filter(({ isReply, kind }) => !isReply && kind !== 'heartbeat');
  const waitAt = (fromMs: number, neededMs: number) => {
    const nextMs = calls[bisect(calls, ({ from }) => from.atMs >= fromMs)]?.from.atMs ?? Infinity;
    return { fromMs, toMs: fromMs + waitMs, extraMs: Math.max(0, neededMs - (nextMs - fromMs) / speed) };
  };
  const switches = boxes
    .flatMap((box) => (box.kind === 'card' ? box.parts : []))
    .flatMap((part) => (part.is === 'breaker' ? part.state : []));
  const wanted = [
    ...burstsOf(calls, speed),
    ...[0, ...switches.map(([atMs]) => atMs)].map((atMs) => waitAt(atMs, 2 * flightMs)),
    ...steps.filter(({ isFault }) => isFault).map(({ atMs }) => waitAt(atMs, flightMs)),
  ];
  const stretches: ScreenClock['stretches'] = [];
  for (const stretch of wanted.sort((a, b) => a.fromMs - b.fromMs))
    if (stretch.fromMs >= (stretches.at(-1)?.toMs ?? 0)) stretches.push(stretch);
  return { speed, stretches };
}

/** When many call at once after a lull, the clock waits for their calls, and is slow while the first answers return. */
function burstsOf(calls: readonly StageFlight[], speed: number): ScreenClock['stretches'] {
  return calls.flatMap(({ from: { atMs } }, index) => {
    if (atMs - (calls[index - 1]?.from.atMs ?? -Infinity) < 2 * burstMs * speed) return [];
    const burst = calls.slice(
      index,
      bisect(calls, ({ from }) => from.atMs > atMs + burstMs * speed),
    );
    const tookMs = Math.max(...burst.map(({ to }) => to?.atMs ?? Infinity)) - atMs;
    if (new Set(burst.map(({ caller }) => caller)).size < smallestBurst || tookMs > flightMs * speed) return [];
    return [
      { fromMs: atMs, toMs: atMs + waitMs, extraMs: flightMs },
      { fromMs: atMs + waitMs, toMs: atMs + 2 * (tookMs + waitMs), extraMs: flightMs },
    ];
  });
}

function schedule({ first, reply, isLocal }: Exchange, clock: ScreenClock): void {
  const arrivalOf = ({ to }: StageFlight) => screenMsOf(clock, to?.atMs ?? Infinity);
  const show = (flight: StageFlight, leavesMs: number): void => {
    flight.forMs = flightMs * clock.speed;
    // One that is held up on its way keeps its real times.
    if (flight.to && flight.to.atMs - flight.from.atMs < flight.forMs)
      flight.onScreenMs = [Math.round(leavesMs), Math.round(leavesMs) + flightMs];
  };
  const answeredMs = reply ? screenMsOf(clock, reply.from.atMs) : Infinity;
  // An answer doesn't leave before work that can be seen is done, or before the answer that it passes on has come.
  const isPrompt = reply && !isLocal && answeredMs - arrivalOf(first) < flightMs;
  const returnsMs = isPrompt ? Math.min(answeredMs, arrivalOf(reply) - flightMs) : answeredMs;
  const leavesMs = Math.max(0, Math.min(arrivalOf(first), returnsMs) - flightMs);
  show(first, leavesMs);
  if (reply) show(reply, Math.max(returnsMs, leavesMs + flightMs));
}
