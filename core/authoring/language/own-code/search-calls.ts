/** Sets the search for faults on somebody's own code. */
import { callsTo } from '../../../analysis/facts/calls.ts';
import { httpStatusOf, connectionErrorOf, ownRequestsOf } from '../../../analysis/facts/requests.ts';
import type { RunEnding } from '../../../analysis/search/attempts.ts';
import type { Candidate } from '../../../analysis/search/candidates.ts';
import type { InjectionPoint, SearchLimits } from '../../../analysis/search/moments.ts';
import { numberOf, textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { SendRecord, Trace } from '../../../trace/record.ts';
import { shortestKillMs } from '../build/check-overload.ts';
import { participantsOf } from '../build/participants.ts';
import { calledName } from '../judge/event-times.ts';
import { spellingOf, type PlayedText } from '../offer-faults.ts';
import type { FaultSentence } from '../parse/faults.ts';
import { isAboutRecovery } from '../parse/script.ts';
import type { TextRun } from '../run.ts';
import { breakingWith } from '../search-faults.ts';
import { isSpoiled, verdictOfCalls } from './calls-verdict.ts';
import { CallsTextError } from './parse-calls.ts';
import { withAnswers } from './with-answers.ts';

/** Real libraries are far slower than machines, and a test has a few seconds. */
function limitsFor({ run, setup }: PlayedText): Partial<SearchLimits> {
  const isReply = ({ targets }: InjectionPoint) => Number(targets[0] === participantOf(setup.served!));
  const ifLarge = run.trace.records.length > 200 && { longestMs: 20_000, isQuick: true };
  // A lost reply hides work that was done, so it is the likelier to do harm.
  return {
    ...ifLarge,
    records: 12_000,
    recordsWithPairs: 12_000,
    pairs: 16,
    maxMoments: 4,
    order: (a, b) => isReply(b) - isReply(a),
  };
}

export interface CallsSearch {
  /** The smallest faults that break the code; or else some under which it doesn't finish, or can't be judged. */
  lines: readonly string[] | undefined;
  /** The faults of each run that could be judged. */
  judged: { type: FaultSentence['type'] | 'fail' | 'reset' | 'stall' | 'cut'; forMs?: number | undefined }[][];
  unjudged: number;
  /** The budget ran out before the fault was as short as it can be. */
  mayBeShorter?: boolean | undefined;
}

export async function searchFaults(
  calm: PlayedText,
  runText: (text: string) => Promise<TextRun>,
): Promise<CallsSearch> {
  const found: CallsSearch = { lines: undefined, judged: [], unjudged: 0 };
  const endings = new Map<string, RunEnding>([
    [calm.text.trimEnd(), { verdict: 'holds', records: calm.run.trace.records }],
  ]);
  const latestMs = latestFaultEndMs(calm);
  const probes = [withError(calm, calm, latestMs), refusedConnection(calm, latestMs)];

  async function attempt(text: string): Promise<RunEnding> {
    const played = await runText(text).catch((error: unknown) => {
      // A fault can take a text beyond a limit.
      if (!(error instanceof CallsTextError)) throw error;
    });
    if (!played) return { verdict: 'unknown', records: [] };
    const result = verdictOfCalls(played, { isInSearch: true });
    const verdict = result.status;
    const failures = played.script.declarations.slice(calm.script.declarations.length).map(asFailure);
    const added = [...played.script.faults.slice(calm.script.faults.length), ...failures];
    if (added.length === 1 && added[0]!.fault.type === 'drop' && !calm.setup.calling)
      probes.push(withError(played, calm, latestMs));
    const { trace } = played.run!;
    if (verdict !== 'unknown') found.judged.push(added.map(({ fault }) => fault));
    else if (played.cut) found.unjudged++;
    if (isSpoiled(trace) || (verdict === 'unknown' && played.cut?.limit === 'time' && added.length === 1))
      found.lines ??= added.map((fault) => fault.text);
    return { verdict, ...(result.status === 'broken' && { why: result.says }), records: trace.records };
  }

  const rules = {
    limits: limitsFor(calm),
    isFrugal: true,
    sentenceOf: (fault: Candidate) => fairFault(calm, fault, latestMs),
  };
  const { lines = found.lines, isDone } = await withAnswers(
    (endingOf: (text: string) => RunEnding) => breakingWith(calm, { ...rules, endingOf }).next().value,
    async (text) => endings.get(text) ?? endings.set(text, await attempt(text)).get(text)!,
  );
  for (const added of lines ? [] : probes.filter((probe) => probe !== undefined)) {
    const { verdict } = await attempt([calm.text.trimEnd(), ...added].join('\n'));
    if (verdict === 'broken' || found.lines) return { ...found, lines: added };
  }
  const mayBeShorter = !isDone && found.judged.at(-1)?.some(({ forMs }) => forMs !== undefined);
  // A fault without a time begins with callers that have none.
  const needsTime = calm.script.declarations.some(({ atMs }) => atMs !== undefined);
  const untimed = lines?.map((line) => line.replace(/^0 s: (?=drop)/, ''));
  return { ...found, mayBeShorter, lines: needsTime ? lines : untimed };
}

const asFailure = ({ text = '' }) => ({ text, fault: { type: 'fail' as const } });

/**
 * A text that expects calm from some time on allows a recovery between its last fault and that time, so added faults end no later
 * than its own. If it has none, they may use half of the time.
 */
export function latestFaultEndMs({ script, injected = [] }: PlayedText & Pick<TextRun, 'injected'>): number {
  const deadlines = script.expects.flatMap(({ claim }) => {
    const { bound } = claim;
    return bound && 'atMs' in bound.than && (bound.is === 'after' || isAboutRecovery(claim)) ? bound.than.atMs : [];
  });
  if (deadlines.length === 0) return Infinity;
  const calmMs = Math.min(...deadlines);
  const changes = script.declarations.flatMap(({ atMs = 0, actions }) =>
    actions.flatMap((action) =>
      (action.does === 'last' || action.does === 'fail') && action.forMs ? atMs + action.forMs : [],
    ),
  );
  const faults = injected.map(({ fromMs, scheduled }) => fromMs + (scheduled.fault.forMs ?? 0));
  const ends = [...faults, ...changes].filter((endMs) => endMs <= calmMs);
  return ends.length > 0 ? Math.max(...ends) : calmMs / 2;
}

export const serviceIn = (calm: PlayedText): string =>
  spellingOf(calm, participantOf(calm.setup.served!), 'first') ?? calledName(calm.setup)!;

/** @returns the faults added to a run, and a 503 for the last request that the service could answer. */
function withError({ script, run }: TextRun | PlayedText, calm: PlayedText, latestMs: number): string[] | undefined {
  const last = callsTo(run!.trace, calm.setup.served).findLast(({ atMs, from }) => atMs < latestMs && from !== 'down');
  const added = script.faults.slice(calm.script.faults.length).map(({ text }) => text);
  return last && [...added, errorAt(calm, last.atMs)];
}

const errorAt = (calm: PlayedText, atMs: number): string =>
  `${Math.floor(atMs)} ms: ${serviceIn(calm)} fails 100 % of calls for 1 ms`;

export function repliesIn({ records }: Trace, calm: PlayedText): SendRecord[] {
  const service = participantOf(calm.setup.served!);
  return records.filter(
    (record): record is SendRecord => record.kind === 'send' && participantOf(record.actor) === service,
  );
}

/** The records that the runs of `lostReplies` may have in all. */
const lostReplyRecords = 3000;

/**
 * @returns sets of lines that each lose one reply. Code may read each reply of a call in another place, and errors in yet another,
 * so there is one for each position and status, and one for an added 503. An empty set stands for the text's own losses.
 */
export function lostReplies(calm: PlayedText): string[][] {
  const { trace } = calm.run;
  const latestMs = latestFaultEndMs(calm);
  const replies = repliesIn(trace, calm).filter(({ atMs }) => atMs < latestMs);
  const byKind = new Map<string, string[]>();
  for (const reply of replies) {
    const { sent, ended } = ownRequestsOf(trace).get(textOf(reply.message, 'call')!)!;
    if (ended && connectionErrorOf(ended.event)) continue;
    const kind = `${numberOf(sent.event, 'attempt')} ${ended?.event.type} ${httpStatusOf(ended?.event['outcome'])}`;
    if (byKind.has(kind)) continue;
    const nth = replies.filter(({ to, seq }) => to === reply.to && seq <= reply.seq).length;
    const isLost = trace.records.some((record) => record.kind === 'lost' && record.cause === reply.seq);
    byKind.set(kind, isLost ? [] : [dropReply(calm, participantOf(reply.to), nth)]);
  }
  const probes = [...byKind.values()];
  const [first] = callsTo(trace, calm.setup.served);
  if (first && first.atMs < latestMs)
    probes.push([errorAt(calm, first.atMs), dropReply(calm, participantOf(textOf(first.event, 'call')!))]);
  return probes.slice(0, Math.ceil(lostReplyRecords / trace.records.length));
}

export function dropReply(calm: PlayedText, caller = calm.setup.names[0]!, nth = 1): string {
  const message = nth === 1 ? 'the next message' : `message ${nth}`;
  return `0 s: drop ${message} from ${serviceIn(calm)} to ${spellingOf(calm, caller, 'first') ?? caller}`;
}

/** @returns a kill that refuses the first request. A bank has no keys to forget yet. */
function refusedConnection(calm: PlayedText, latestMs: number): string[] | undefined {
  const [first] = callsTo(calm.run.trace, calm.setup.served);
  const forMs = Math.max(2, shortestKillMs(participantsOf(calm.script).resources));
  if (!first || first.atMs + forMs > latestMs) return undefined;
  return [`${Math.max(0, Math.floor(first.atMs) - 1)} ms: kill ${serviceIn(calm)} for ${forMs} ms`];
}

/**
 * Only what a client can be expected to survive. A bank that is killed forgets its keys, which no client can make up for.
 * To the client, a delay or a partition is a pause.
 */
function fairFault(
  played: PlayedText,
  { kind, targets, first, fromMs, lastsMs }: Candidate,
  latestMs: number,
): FaultSentence | undefined {
  const { served, partitionable } = played.setup;
  const isService = (who: string) => who === participantOf(served!);
  const isFair =
    kind === 'drop' ||
    (isService(targets[0]!) && (kind === 'kill' ? partitionable : kind === 'pause' && first !== 'news'));
  if (!isFair || fromMs + 1 > latestMs) return undefined;
  const forMs = Math.min(lastsMs, Math.floor(latestMs - fromMs));
  const names = targets.map(
    (who) => spellingOf(played, who, 'first') ?? (isService(who) ? calledName(played.setup)! : who),
  );
  return { type: kind, targets: names, ...(kind !== 'drop' && { forMs }) };
}
