/**
 * Tells a failed test's story from three witnesses: the service saw the requests, the ensemble knows who held each lock, and
 * the recordings say who sent a request and why its sender hung up. What none of them shows is left unsaid.
 */
import { ownRequestsOf } from '../../analysis/facts/requests.ts';
import {
  seenSteps,
  serviceColumn,
  serviceNamesOf,
  type RequestFacts,
  type SeenRun,
  type SeenStep,
} from '../../authoring/language/own-code/seen-steps.ts';
import { seenStory } from '../../authoring/language/own-code/seen-story.ts';
import type { NoteRow } from '../../pictures/sequence/sequence.ts';
import { formatDuration } from '../../text/duration.ts';
import { capitalize } from '../../text/sentence.ts';
import type { CallsStory } from '../calls/calls-pictures.ts';
import type { CallSender, LockHolding, TestContext, TrialHistory } from '../serve/trial/test-context.ts';
import { clockSlackMs, recordedSenders, type ProcessEvent, type RecordedRequest } from './recorded-senders.ts';

/** What the test's fixtures learned of a request when it arrived. */
export interface Arrival {
  /** On the test's clock. */
  atMs: number;
  /** The same instant on the host's monotonic clock, which the recordings share. */
  hostMs: number;
  /** The remote port of its connection. */
  port: number | undefined;
  /** Set if a check of requests has identified its sender. */
  sender?: CallSender | undefined;
}

export interface TestStory extends CallsStory {
  played: SeenRun;
  /** For the test's error. */
  text: string;
  /** For ZooKeeper's pictures. */
  service: NonNullable<TestContext['service']>;
}

/** @param arrivals by the request's id. @param startedAtMs zero on the test's clock, in milliseconds since 1970. */
export function testStory(
  seen: SeenRun,
  arrivals: ReadonlyMap<string, Arrival>,
  { holdings, notes }: TrialHistory,
  startedAtMs: number,
): TestStory {
  const folder = process.env['ZOOTROPE_RECORD'];
  const recorded = folder && arrivals.size > 0 ? recordedSenders(folder, startedAtMs) : undefined;
  const facts = new Map(seen.facts);
  /** By recorded process: what the story calls it. */
  const names = new Map<string, string>();
  const backoffs = new Map<number, SeenStep>();
  /** By the request's id: when its sender recorded it. */
  const sentMs = new Map<string | undefined, number>();
  for (const { id, ended } of ownRequestsOf(seen.run!.trace).values()) {
    const arrival = arrivals.get(id);
    if (!arrival) continue;
    const request = recorded?.find(arrival.port, arrival.hostMs);
    if (request) sentMs.set(id, request.atMs);
    const { process } = request ?? {};
    const own = holdings.findLast(
      ({ session, fromMs }) => process && recorded!.sessions.get(session) === process && fromMs <= arrival.atMs,
    );
    const sender = facts.get(id)?.sender ?? arrival.sender?.name ?? own?.who ?? process;
    if (process !== undefined) names.set(process, sender!);
    const held = holdings.filter(({ who }) => who === (arrival.sender?.name ?? own?.who ?? sender));
    const events = recorded?.events.filter((event) => event.process === process) ?? [];
    const endMs = (ended?.atMs ?? Infinity) + seen.setup!.offsetMs!;
    facts.set(id, {
      ...facts.get(id),
      sender,
      locks: arrival.sender?.locks ?? locksAt(held, arrival.atMs),
      attempt: request?.attempt,
      reason: reasonOf(request, events, held, endMs),
    });
    const { backoff } = request ?? {};
    if (backoff && sender !== undefined) {
      const text = `backs off for ${formatDuration(backoff.toMs - backoff.fromMs)}`;
      backoffs.set(backoff.fromMs, noteOn(sender, backoff.fromMs, 'wait', text));
    }
  }
  const played = { ...seen, facts };
  const own = seenSteps(played);
  const shown = holdings.filter((holding) => holding.loss !== undefined || isUsed(holding, facts));
  const faults = (recorded?.events ?? []).flatMap((event) => {
    const who = names.get(event.process) ?? shown.find(({ who }) => who === event.process)?.who;
    return who !== undefined && (event.toMs ?? Infinity) > 0 ? [{ ...event, process: who }] : [];
  });
  const steps = [
    ...own,
    ...[...backoffs.values()].map((step) => afterHangUp(step, own)),
    ...notes.map(({ atMs, text }): SeenStep => ({ text, row: noteRow(serviceColumn, atMs, 'remark', text) })),
    ...shown.flatMap(holdingSteps),
    ...faults.flatMap((fault) => faultSteps(fault, startOf(fault, own, sentMs))),
  ].sort((a, b) => a.row.atMs - b.row.atMs);
  const spans: CallsStory['spans'] = [
    ...shown.map(({ who, fromMs, toMs = Infinity }) => ({ column: who, look: 'holds' as const, fromMs, toMs })),
    ...faults.flatMap(({ type, process, fromMs, toMs = Infinity }) =>
      type === 'pause' ? { column: process, look: 'outage' as const, fromMs, toMs } : [],
    ),
  ];
  return { played, steps, spans, text: seenStory(played, steps), service: serviceEvents(played, own) };
}

/** @param held the holdings of a request's sender. @returns undefined if there are none, or one begins or ends too close to tell. */
function locksAt(held: readonly LockHolding[], atMs: number): string[] | undefined {
  const edges = held.flatMap(({ fromMs, toMs = Infinity }) => [fromMs, toMs]);
  if (held.length === 0 || edges.some((edgeMs) => Math.abs(edgeMs - atMs) < clockSlackMs)) return undefined;
  return held.filter(({ fromMs, toMs = Infinity }) => fromMs < atMs && atMs < toMs).map(({ lock }) => lock);
}

/** Whether its holder has sent a request with that lock, or without any. */
function isUsed({ who, lock }: LockHolding, facts: ReadonlyMap<string, RequestFacts>): boolean {
  return [...facts.values()].some(
    ({ sender, locks }) => sender === who && (locks?.length === 0 || locks?.includes(lock)),
  );
}

/**
 * It says “because” only if the recording names the cause, and otherwise what came first.
 *
 * @param events those of the request's process. @param endMs when the service saw its sender hang up.
 */
function reasonOf(
  request: RecordedRequest | undefined,
  events: readonly ProcessEvent[],
  held: readonly LockHolding[],
  endMs: number,
): string {
  const unknown = 'for an unknown reason';
  if (!request) return unknown;
  const isInTime = (atMs: number): boolean => atMs <= endMs + clockSlackMs;
  const hasLost = held.some(
    ({ loss, toMs = Infinity }) => loss !== undefined && toMs >= request.atMs && isInTime(toMs),
  );
  const share = held.at(-1)?.kind === 'semaphore' ? 'its permit' : 'the lock';
  const lost = `${hasLost ? 'has' : 'may have'} lost ${share}`;
  const { abandoned } = request;
  const why = abandoned && isInTime(abandoned.atMs) ? abandoned.why : undefined;
  // A process that is killed may have written its last line before the request's.
  const during = events.filter(({ fromMs }) => fromMs >= request.atMs - clockSlackMs && isInTime(fromMs));
  const has = (...types: ProcessEvent['type'][]): boolean => during.some(({ type }) => types.includes(type));
  if (why === 'lockLost') return `because it ${lost}`;
  if (why === 'timeout') return 'because it has timed out';
  if (why === 'policy') return 'because it has no more use for this try';
  // Code that stops when it loses a lock cancels its calls itself.
  if (has('doubt')) return `on learning that it ${lost}`;
  if (why === 'caller') return 'because its code has cancelled the call';
  if (has('kill', 'exit')) return 'and its process has ended';
  return has('pause') ? 'having been frozen' : unknown;
}

function noteRow(column: string, atMs: number, look: NoteRow['look'], text: string): NoteRow {
  return { is: 'note', atMs: Math.max(0, atMs), seqs: [0, 0], column, look, text };
}

function noteOn(who: string, atMs: number, look: NoteRow['look'], does: string): SeenStep {
  return { text: `${who} ${does}`, row: noteRow(who, atMs, look, capitalize(does)) };
}

/** A retry begins to wait an instant before the service sees it hang up, but the hanging up is what the reader expects first. */
function afterHangUp(step: SeenStep, own: readonly SeenStep[]): SeenStep {
  const { atMs, column } = step.row as NoteRow;
  const next = own.find(({ row }) => row.atMs >= atMs && (row.is === 'note' ? row.column : row.from) === column)?.row;
  return next?.is === 'note' ? { ...step, row: { ...step.row, atMs: next.atMs } } : step;
}

function holdingSteps({ who, lock: path, kind, fromMs, toMs, loss }: LockHolding): SeenStep[] {
  const lock = kind === 'semaphore' ? `a permit of ${path}` : path;
  const start = noteOn(who, fromMs, 'plain', fromMs <= 0 ? `holds ${lock} from before the test` : `gets ${lock}`);
  if (toMs === undefined) return [start];
  return [start, noteOn(who, toMs, loss ? 'risk' : 'plain', loss ? `loses ${lock}: ${loss}` : `releases ${lock}`)];
}

/**
 * A recording dates a kill or a freeze by the process's last line. That may be the line of a request, which the service
 * sees a moment later, and the story must not have a dead or frozen process send it.
 */
function startOf(
  { process, fromMs, toMs = Infinity }: ProcessEvent,
  own: readonly SeenStep[],
  sentMs: ReadonlyMap<string | undefined, number>,
): number {
  const earlier = own.filter(
    ({ request, row }) =>
      row.is === 'message' &&
      row.from === process &&
      row.atMs < toMs &&
      (sentMs.get(request) ?? Infinity) <= fromMs + clockSlackMs,
  );
  return Math.max(fromMs, earlier.at(-1)?.row.atMs ?? fromMs);
}

function faultSteps({ type, process, fromMs, toMs = Infinity }: ProcessEvent, atMs: number): SeenStep[] {
  if (type === 'kill' && fromMs > 0) return [noteOn(process, atMs, 'fault', 'is killed')];
  if (type !== 'pause') return [];
  const length = toMs === Infinity ? 'until the test ends' : `for ${formatDuration(toMs - fromMs)}`;
  return [noteOn(process, atMs, 'fault', `is frozen ${length}`)];
}

/** They may be sent to another process, which limits their size. */
const mostSent = { events: 1500, characters: 120 };

function serviceEvents(played: SeenRun, steps: readonly SeenStep[]): TestStory['service'] {
  const short = (text: string): string =>
    text.length > mostSent.characters ? `${text.slice(0, mostSent.characters)}…` : text;
  const events = steps.flatMap(({ request, text, row }) => {
    if (request === undefined) return [];
    const caller = row.is === 'note' ? row.column : row.isReply ? row.to : row.from;
    return {
      atMs: row.atMs,
      request,
      text: short(text),
      label: short(row.text),
      kind: row.is === 'note' ? ('note' as const) : row.isReply ? ('reply' as const) : ('request' as const),
      caller: caller === serviceColumn ? undefined : caller,
      isLost: row.is === 'message' && row.course === 'lost',
      isHarm: row.look === 'harm',
    };
  });
  return { name: serviceNamesOf(played).alone, events: events.slice(-mostSent.events) };
}
