/** The cards of a recording's stage. Each process has its own, unless there are too many. */
import type { GateWords } from '../../analysis/check/gate-story.ts';
import type { RecordingFacts } from '../../analysis/facts/recording.ts';
import type { RecordedTry } from '../../analysis/facts/recording/calls.ts';
import { gapsFor } from '../../analysis/facts/recording/gaps.ts';
import type { RecordedProcess } from '../../analysis/facts/recording/process.ts';
import { counted } from '../../text/count.ts';
import type { CardBox, StagePart, StageTry, Status, SwitchState } from '../stage/stage.ts';
import { type Instant, type Track, valueAt } from '../stage/track.ts';
import type { Narrative } from './narrative.ts';
import { runsMachine, type Standing, usesLock } from './standing.ts';
import { activeOf, computed } from './tracks.ts';
import { beliefStatus, partyIds, sessionStatuses } from './wording.ts';

/** More cards than this wouldn't have room for their names on a phone. */
const mostCards = 4;

export function cardsOf(narrative: Narrative): CardBox[] {
  const { processes } = narrative.facts;
  if (processes.length <= mostCards) return processes.map((process) => cardOf(narrative, process));
  const rankOf = troubleIn(narrative.facts);
  const own = processes.toSorted((a, b) => rankOf(b) - rankOf(a)).slice(0, mostCards - 1);
  const others = processes.filter((process) => !own.includes(process));
  return [
    ...processes.filter((process) => own.includes(process)).map((process) => cardOf(narrative, process)),
    othersCard(narrative, others),
  ];
}

/** Ranks those who were wrong about the lock first, then those who claimed it with them, and then those who were hit by a fault. */
function troubleIn({ account, expiries, end }: RecordingFacts): (process: RecordedProcess) => number {
  return ({ name, freezes, absences }) => {
    const wrongMs = account.falseBeliefs.findLast(({ who }) => who === name)?.fromMs;
    const claimMs = account.excesses.findLast(({ beliefs }) => beliefs.some(({ who }) => who === name))?.fromMs;
    const faults = [...freezes, ...absences.filter(({ how }) => how === 'killed')].map(({ fromMs }) => fromMs);
    const expiryMs = expiries.findLast(({ who }) => who === name)?.atMs;
    if (wrongMs !== undefined) return 3 * end.atMs + wrongMs;
    if (claimMs !== undefined) return 2 * end.atMs + claimMs;
    return expiryMs === undefined ? Math.max(-1, ...faults) : end.atMs + expiryMs;
  };
}

/** We don't have a process's code, so its card has no listing. */
const bareCard = {
  kind: 'card',
  tier: 'client',
  listing: { lines: [] },
  line: [],
  values: [],
  timer: [],
} satisfies Partial<CardBox>;

const conditions = { running: null, frozen: 'frozen', killed: 'dead', exited: null } as const;

function cardOf(narrative: Narrative, process: RecordedProcess): CardBox {
  const { facts, standings } = narrative;
  const { name } = process;
  const own = standings.get(process)!;
  return {
    ...bareCard,
    id: name,
    name,
    members: [name],
    condition: computed(facts.start, [own], (now) => conditions[valueAt(own, now)!.condition]),
    status: statusOf(narrative, process),
    parts: [...triesPart(facts, process), ...breakerPart(facts, process)],
  };
}

/** It says what the most telling of its members does, under that member's name. */
function othersCard(narrative: Narrative, others: readonly RecordedProcess[]): CardBox {
  const tracks = others.map((process) => statusOf(narrative, process));
  const weightOf = ({ isFalse, belief, tone }: Status): number =>
    isFalse ? 4 : belief ? 3 : tone === 'doubtful' ? 2 : Number(tone !== 'done');
  const status = computed(narrative.facts.start, tracks, (now): Status => {
    const all = tracks.map((track) => valueAt(track, now)!);
    const most = Math.max(...all.map(weightOf));
    const index = all.findIndex((own) => weightOf(own) === most);
    const [own, { name }] = [all[index]!, others[index]!];
    if (most > 1) return { ...own, text: `${name} ${own.text}`, short: name };
    const busy = all.filter(({ tone }) => tone !== 'done').length;
    return busy === 0
      ? { text: 'none is busy', tone: 'done' }
      : { text: `${busy} waiting or calling`, short: `${busy} busy`, tone: 'waits' };
  });
  const members = others.map(({ name }) => name);
  return {
    ...bareCard,
    id: partyIds.others,
    name: `${others.length} others`,
    members,
    condition: [],
    status,
    parts: [],
  };
}

function statusOf({ facts, standings, words }: Narrative, process: RecordedProcess): Track<Status> {
  const own = standings.get(process)!;
  const [calls, tries, gaps] = [
    activeOf(process.calls),
    activeOf(process.tries),
    activeOf(gapsFor(process.gaps, 'calls')),
  ];
  const firstSeq = Math.min(...process.machines.map(({ periods }) => periods[0]?.fromSeq ?? Infinity));
  const hasCalls = process.calls.length > 0 || runsMachine(process, 'retry') || runsMachine(process, 'breaker');
  return computed(facts.start, [own, calls, tries, gaps], (now): Status => {
    const standing = valueAt(own, now)!;
    const ofLock = lockStatus(standing, words);
    if (ofLock && (ofLock.tone !== 'done' || standing.condition !== 'running' || !valueAt(calls, now)?.length))
      return ofLock;
    if (hasCalls && valueAt(gaps, now)?.length) return unknown;
    const [running = [], open = []] = [valueAt(tries, now), valueAt(calls, now)];
    if (open.length > 1)
      return {
        text: `${counted(open.length, 'calls')} in progress`,
        short: counted(open.length, 'calls'),
        tone: 'calls',
      };
    if (running.length > 0) return { text: 'calls the service', short: 'calls', tone: 'calls' };
    if (open.length > 0) return { text: 'waits to try again', short: 'waits', tone: 'waits' };
    const session = sessionStatuses[standing.session ?? ''];
    if (session && (!usesLock(process) || session.tone !== 'holds')) return session;
    return { text: now.seq < firstSeq && !facts.isTrimmed ? 'not started' : 'is idle', tone: 'done' };
  });
}

const unknown: Status = { text: 'unknown: a gap', short: 'unknown', tone: 'doubtful' };

function lockStatus(standing: Standing, words: GateWords): Status | undefined {
  const { condition, belief, isFalse, isContested, isUnrecorded } = standing;
  if (condition === 'killed') return { text: 'was killed', tone: 'done' };
  if (condition === 'exited') return { text: 'has exited', tone: 'done' };
  if (isUnrecorded) return unknown;
  if (belief !== 'holding') return belief && beliefStatus(belief, words);
  const claim = `I ${words.holds.replace(/s\b/, '')}`;
  const short = claim.length > 14 ? 'I hold it' : claim;
  const tone = isFalse || isContested ? 'waits' : 'holds';
  return { text: `believes: ${claim}`, short, belief: claim, tone, ...(isFalse && { isFalse }) };
}

/** A dial for a process that makes one call at a time, or else a dot for each call. */
function triesPart({ start }: RecordingFacts, process: RecordedProcess): StagePart[] {
  const [calls, tries] = [activeOf(process.calls), activeOf(process.tries)];
  if (calls.length === 0) return [];
  const countOf = (track: Track<unknown[]>, now: Instant): number => valueAt(track, now)?.length ?? 0;
  if (calls.some(([, , open]) => open.length > 1)) {
    const calling = computed(start, [tries], (now) => countOf(tries, now));
    const sleeping = computed(start, [calls, tries], (now) => Math.max(0, countOf(calls, now) - countOf(tries, now)));
    return [{ is: 'retries', calling, sleeping }];
  }
  const phases: Track<StageTry> = process.tries.flatMap(phasesOf);
  const limits = new Set(process.tries.map(({ limit }) => limit));
  const [limit] = limits.size === 1 ? limits : [];
  const ends = activeOf(process.absences);
  const shown = computed(start, [phases, calls, ends], (now): StageTry => {
    const phase = valueAt(phases, now) ?? { phase: 'idle' };
    const isOver = countOf(ends, now) > 0 || (phase.phase === 'sleeping' && countOf(calls, now) === 0);
    return isOver ? { phase: 'idle' } : phase;
  });
  return [{ is: 'tries', ...(limit !== undefined && limit < 1e6 && { limit }), tries: shown }];
}

const phaseByOutcome = {
  ok: 'answered',
  failed: 'failed',
  refused: 'failed',
  timedOut: 'timedOut',
  cancelled: 'idle',
} as const;

function phasesOf({ attempt, fromMs, fromSeq, toMs, toSeq, dueMs, nextMs, outcome }: RecordedTry): Track<StageTry> {
  const numbered = attempt === undefined ? {} : { attempt };
  const timed = (sinceMs: number, untilMs: number | undefined) =>
    untilMs === undefined || untilMs > 1e12 ? {} : { dueMs: untilMs, forMs: untilMs - sinceMs };
  const calling: Track<StageTry> = [[fromMs, fromSeq, { phase: 'calling', ...numbered, ...timed(fromMs, dueMs) }]];
  if (toSeq === Infinity) return calling;
  const phase = outcome ? phaseByOutcome[outcome] : 'idle';
  const after: StageTry = nextMs === undefined || !outcome ? { phase } : { phase: 'sleeping', ...timed(toMs, nextMs) };
  return [...calling, [toMs, toSeq, { ...after, ...numbered }]];
}

/** A card has room for one switch, so of several breakers it shows the one that lets least through. */
function breakerPart({ start }: RecordingFacts, process: RecordedProcess): StagePart[] {
  if (process.breakers.length === 0) return [];
  const states = activeOf(process.breakers.flatMap((breaker) => breaker.states));
  const state = computed(start, [states], (now): SwitchState => {
    const all = (valueAt(states, now) ?? []).map((period) => period.state);
    if (all.includes('open') || all.includes('isolated')) return { position: 'open' };
    if (all.includes('half-open')) return { position: 'half-open' };
    return { position: 'closed', ...(all.length === 0 && { isUnknown: true }) };
  });
  return [{ is: 'breaker', state, failures: [], refused: [] }];
}
