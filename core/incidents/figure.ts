/** Draws an incident in the same form as a lesson. What the logs don't show is left out or drawn as unknown. */
import { gateWords } from '../analysis/check/gate-story.ts';
import type { GateAccount } from '../analysis/facts/gate/account.ts';
import { gateBands } from '../pictures/timeline/gate-bands.ts';
import {
  type Band,
  emptyLane,
  type Timeline,
  type Lane,
  type Mark,
  type Span,
  type Wedge,
} from '../pictures/timeline/timeline.ts';
import { cutAt } from '../pictures/timeline/spans.ts';
import type { Ephemeral, EphemeralKind, TimeRange } from './ephemeral.ts';
import type { EphemeralHolding, Incident } from './incident.ts';
import type { Aftermath } from './aftermath.ts';
import { falseBeliefAfter } from './gate-evidence.ts';
import { capitalizeName, type NameOf } from './names.ts';
import type { ServerHistory } from './read-history.ts';

/** What to draw, and what is known about it. */
export interface FigureWindow
  extends TimeRange, Pick<ServerHistory, 'gaps' | 'unconfirmedFromMs' | 'outages' | 'source'> {
  nameOf: NameOf;
  aftermath?: Aftermath;
  account: GateAccount;
}

/** As many as a reader can follow. */
const maxClients = 5;

/** Its times are in milliseconds after `fromMs`, which is its `startedAtMs`. */
export function incidentFigure(incident: Incident, view: FigureWindow): Timeline {
  const { fromMs, toMs } = view;
  const isExclusive = incident.purpose === 'lock' || incident.purpose === 'election';
  const clients = clientsIn(incident, view).map((session) => clientLane(incident, view, session, isExclusive));
  const lanes = isExclusive ? [lockLane(incident, view), ...clients] : clients;
  return {
    startedAtMs: fromMs,
    endMs: toMs - fromMs,
    lanes: lanes.map((lane) => clipped(lane, view)),
    bands: bandsOf(incident, view),
    arrows: [],
    told: [],
  };
}

/** Sessions in order of appearance: those involved in the incident, then those present longest. */
function clientsIn({ queue, lost, successor, overlaps }: Incident, { fromMs, toMs }: FigureWindow): string[] {
  const lengths = new Map<string, number>();
  for (const { session, ...span } of queue.ephemerals) {
    const lengthMs = Math.min(span.toMs ?? toMs, toMs) - Math.max(span.fromMs, fromMs);
    if (lengthMs > 0) lengths.set(session, (lengths.get(session) ?? 0) + lengthMs);
  }
  for (const holding of [lost, successor]) if (holding) lengths.set(holding.ephemeral.session, Infinity);
  const overlap = lost ? undefined : overlaps.at(-1);
  if (overlap) for (const { session } of [overlap.reader, overlap.writer]) lengths.set(session, Infinity);
  const longest = [...lengths].sort(([, a], [, b]) => (a === b ? 0 : b - a)).slice(0, maxClients);
  const chosen = new Set(longest.map(([session]) => session));
  return [...lengths.keys()].filter((session) => chosen.has(session));
}

function lockLane({ holdings, purpose, lost }: Incident, view: FigureWindow): Lane {
  const gaps = view.gaps
    // A client that held it before and after a gap held it throughout.
    .filter((gap) => !holdings.some((holding) => holding.fromMs <= gap.fromMs && holding.toMs >= gap.toMs))
    .map((gap): Span => ({ ...gap, look: 'ghost', tone: 'doubtful', label: 'not in the log', says: 'unknown' }));
  const edges = gaps.flatMap(({ fromMs, toMs }) => [fromMs, toMs]);
  const held = holdings
    .flatMap((holding) => cutAt(heldSpan(holding, view), edges))
    .filter((part) => !gaps.some((gap) => part.fromMs >= gap.fromMs && part.toMs <= gap.toMs));
  const spans = [...held, ...gaps].sort((a, b) => a.fromMs - b.fromMs);
  const name = purpose === 'election' ? 'Leader' : 'Lock';
  return { ...emptyLane, id: 'lock', name, spans, wedges: lost ? countdownOf(lost) : [] };
}

function heldSpan({ ephemeral, ...held }: EphemeralHolding, view: FigureWindow): Span {
  const { session, token } = ephemeral;
  // The start of the holding may be unknown, but it can't precede the znode.
  const [fromMs, toMs] = [Math.max(held.fromMs, ephemeral.fromMs), held.toMs];
  const isCertain = fromMs < (view.unconfirmedFromMs ?? Infinity) && ephemeral.endKnownBy !== 'owner';
  const short = `${isCertain ? '' : 'perhaps '}${view.nameOf(session)}’s`;
  const label = token === 0 ? short : `${short}, token ${token}`;
  return { fromMs, toMs, look: 'ground', tone: isCertain ? 'holds' : 'doubtful', label, short, says: short };
}

/** How long the ensemble had heard nothing when it ended the session; it may have been longer. */
function countdownOf({ ephemeral: { timeoutMs, end, endKnownBy }, toMs }: EphemeralHolding): Wedge[] {
  if (timeoutMs === undefined || end === 'removed' || endKnownBy === 'owner') return [];
  return [{ fromMs: toMs - timeoutMs, toMs, label: 'time left without a heartbeat' }];
}

function clientLane(incident: Incident, view: FigureWindow, session: string, isExclusive: boolean): Lane {
  const { queue, holdings, lost } = incident;
  const held = holdings.filter(({ ephemeral }) => ephemeral.session === session);
  const waits = queue.ephemerals.flatMap((other): Span[] => {
    const toMs =
      held.find(({ ephemeral }) => ephemeral === other)?.fromMs ??
      Math.min(other.toMs ?? view.toMs, ...gapsIn(other, view).map((gap) => gap.fromMs));
    if (other.session !== session || toMs <= other.fromMs) return [];
    if (other.mayBeDowngrade) return perhapsReading({ fromMs: other.fromMs, toMs }, held);
    return [{ fromMs: other.fromMs, toMs, look: 'thin', tone: 'waits', says: 'waits' }];
  });
  const aftermath = view.aftermath?.session === session ? view.aftermath : undefined;
  const has = held.flatMap((holding): Span[] => {
    if (aftermath && holding === lost) return believed(lost, aftermath, view);
    const { label, short, ...held } = heldSpan(holding, view);
    const span: Omit<Span, 'says'> = view.source === 'clients' ? { ...held, look: 'bar' } : held;
    const says = words[holding.ephemeral.kind];
    return [isExclusive ? { ...span, says } : { ...span, label: says, says }];
  });
  const writes = aftermath?.writes ?? [];
  return {
    ...emptyLane,
    id: session,
    name: capitalizeName(view.nameOf(session)),
    spans: [...waits, ...has].sort((a, b) => a.fromMs - b.fromMs),
    marks: writes.map((atMs): Mark => ({ atMs, look: 'dot', tone: 'harm', says: 'a write without the lock' })),
    notes: writes.slice(0, 1).map((atMs) => ({ atMs, text: `${aftermath!.name} writes`, short: 'writes' })),
    wedges: isExclusive ? [] : held.filter(({ ephemeral }) => ephemeral.end === 'expired').flatMap(countdownOf),
  };
}

/** A possible downgrade, from when its client released the write lock. */
function perhapsReading({ fromMs: askedMs, toMs }: TimeRange, held: readonly EphemeralHolding[]): Span[] {
  const fromMs = held.findLast((holding) => holding.fromMs <= askedMs)?.toMs ?? askedMs;
  const says = 'perhaps reads';
  return fromMs < toMs ? [{ fromMs, toMs, look: 'ground', tone: 'doubtful', label: says, says }] : [];
}

/** The gaps during which it was queued. It may have reached the head of the queue in one of them. */
export function gapsIn({ fromMs, toMs = Infinity }: Ephemeral, { gaps }: FigureWindow): TimeRange[] {
  return gaps.filter((gap) => gap.fromMs >= fromMs && gap.fromMs < toMs);
}

const words = {
  exclusive: 'holds the lock',
  shared: 'reads',
  lease: 'holds a permit',
  entry: 'is registered',
  turn: 'waits',
} as const satisfies Record<EphemeralKind, string>;

/** What the client believed, according to its log. */
function believed(
  { fromMs, toMs }: EphemeralHolding,
  { believesUntilMs, silence }: Aftermath,
  { account }: FigureWindow,
): Span[] {
  const says = `believes it ${gateWords(account.gate.kind).holds}`;
  const whole: Span = { fromMs, toMs: believesUntilMs, look: 'bar', tone: 'holds', says };
  return cutAt(whole, [toMs, ...(silence ? [silence.fromMs, silence.toMs] : [])]).map((part) => {
    const isSilent = silence && part.fromMs >= silence.fromMs && part.toMs <= silence.toMs;
    return {
      ...part,
      ...(part.fromMs >= toMs && { wrong: true, says: 'still believes it' }),
      ...(isSilent && { look: 'hatched' as const }),
      ...(part.fromMs === fromMs && account.gate.kind === 'semaphore' && { label: words.lease }),
      ...(part.fromMs === silence?.fromMs && { label: 'its log is silent' }),
    };
  });
}

/** The band of the false belief that the headline tells. */
function bandsOf({ lost, successor }: Incident, { account, aftermath, fromMs }: FigureWindow): Band[] {
  const belief = falseBeliefAfter(account, lost);
  if (!belief) return [];
  const harmMs = aftermath?.writes?.find((atMs) => successor && atMs >= successor.fromMs);
  return gateBands({ ...account, falseBeliefs: [belief], excesses: [] }, () => lost!.ephemeral.session).map((band) => ({
    ...band,
    fromMs: band.fromMs - fromMs,
    toMs: band.toMs - fromMs,
    ...(harmMs !== undefined && { harmsFromMs: harmMs - fromMs }),
  }));
}

/** Clips a lane to the window, and makes its times relative to the window's start. */
function clipped(lane: Lane, { fromMs, toMs }: FigureWindow): Lane {
  const isSeen = (range: TimeRange) => range.fromMs < toMs && range.toMs > fromMs;
  const at = <T extends { atMs: number }>(all: readonly T[]): T[] =>
    all.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs).map((mark) => ({ ...mark, atMs: mark.atMs - fromMs }));
  return {
    ...lane,
    spans: lane.spans.filter(isSeen).map((span) => ({
      ...span,
      fromMs: Math.max(span.fromMs, fromMs) - fromMs,
      toMs: Math.min(span.toMs, toMs) - fromMs,
      ...((span.fromMs < fromMs || span.toMs > toMs) && {
        isTorn: { from: span.fromMs < fromMs, to: span.toMs > toMs },
      }),
    })),
    wedges: lane.wedges
      .filter(isSeen)
      .map((wedge) => ({ ...wedge, fromMs: wedge.fromMs - fromMs, toMs: wedge.toMs - fromMs })),
    marks: at(lane.marks),
    notes: at(lane.notes ?? []),
  };
}

/** Shown on either side of a loss that is not known to have done harm, in session timeouts. */
const reach = 2;
/** The most that is shown before a harmful loss, as a multiple of the time after it. */
const maxBefore = 1.5;
/** How many holders are shown if there was no loss. */
const lastHolders = 6;
const marginPart = 0.04;

/** @param log the time that the log covers. @returns the time to draw. */
export function incidentWindow(
  { lost, successor, holdings, queue, overlaps }: Incident,
  log: TimeRange,
  aftermath?: Aftermath,
  instants: readonly number[] = [],
): TimeRange {
  const range = lost ? aroundLoss() : latestHoldings();
  const [fromMs, toMs] = [Math.min(range.fromMs, ...instants), Math.max(range.toMs, ...instants)];
  const marginMs = Math.max(200, (toMs - fromMs) * marginPart);
  return { fromMs: Math.floor(fromMs - marginMs), toMs: Math.ceil(toMs + marginMs) };

  function aroundLoss(): TimeRange {
    const { ephemeral, fromMs, toMs } = lost!;
    const timeoutMs = ephemeral.timeoutMs ?? 10_000;
    const heldMs = Math.max(fromMs, ephemeral.fromMs);
    if (aftermath && aftermath.believesUntilMs > (successor?.fromMs ?? toMs)) {
      const silentMs = Math.min(toMs - timeoutMs, aftermath.silence?.fromMs ?? toMs);
      const harmMs = aftermath.believesUntilMs - toMs;
      return { fromMs: Math.max(heldMs, silentMs, toMs - maxBefore * harmMs), toMs: aftermath.believesUntilMs };
    }
    const nextMs = successor ? Math.min(successor.toMs, successor.fromMs + reach * timeoutMs) : toMs + timeoutMs;
    return {
      fromMs: Math.max(heldMs, toMs - reach * timeoutMs),
      toMs: Math.max(toMs, Math.min(nextMs, log.toMs), aftermath?.believesUntilMs ?? toMs),
    };
  }

  function latestHoldings(): TimeRange {
    const untilMs = overlaps.at(-1)?.toMs ?? Infinity;
    const shown = holdings.filter(({ fromMs }) => fromMs <= untilMs).slice(-lastHolders);
    const first = shown[0]?.fromMs ?? Math.min(...queue.ephemerals.map((ephemeral) => ephemeral.fromMs));
    const last = shown.length > 0 ? Math.max(...shown.map(({ toMs }) => toMs)) : log.toMs;
    return { fromMs: Math.max(first, log.fromMs), toMs: Math.min(last, log.toMs) };
  }
}
