/** Compares the pictures of a recording with the truth, in both directions. */
import { recordingOf } from '../../core/analysis/facts/recording.ts';
import type { GapPeriod } from '../../core/analysis/facts/recording/gaps.ts';
import { recordedRun } from '../../core/embedding/fence/recorded-run.ts';
import type { Trace } from '../../core/trace/record.ts';
import { drawnInLanes, drawnOf, laneKinds } from './drawn.ts';
import { factsOf } from './facts.ts';
import { type Drawn, type Fact, match, type Matching } from './match.ts';
import type { Bracket, Truth } from './truth.ts';

export interface Judgement {
  agreed: Drawn[];
  /** The kind of each thing that happened, and that the picture leaves open. */
  unknown: string[];
  /** Whether the bound on the history has left something out. */
  isTrimmed: boolean;
  disagreements: string[];
}

/** What each kind of gap hides. */
const hidden: Record<GapPeriod['of'], readonly string[]> = {
  calls: ['try', 'breaker'],
  lock: ['holder', 'belief', 'false belief', 'overlap', 'expiry'],
  server: ['holder', 'false belief', 'expiry'],
  sessions: [],
  all: ['holder', 'belief', 'false belief', 'overlap', 'expiry', 'try', 'breaker', 'freeze'],
};

/** @param isLive whether it was taken during the run. It may then lack the latest facts, but may still invent nothing. */
export function judge(trace: Trace, truth: Truth, path: string, isLive: boolean): Judgement {
  const { zeroMs, pids } = trace.header.recording!;
  const { gaps, end } = recordingOf(trace);
  const nameOf = (shown: string | undefined): string => {
    const life = truth.lives.find(({ pid }) => pids[shown ?? '']?.includes(pid));
    // Only a session gives a process its name, and a live picture may be taken before the process has one.
    const hasBelieved = life?.log.some(
      ({ type, at }) => type === 'believes' && (!isLive || at[1] <= zeroMs + end.atMs),
    );
    const isNameless = life?.style === 'wrappers' || !hasBelieved;
    return life && (isNameless || shown!.replace(/ \(\d+\)$/, '') === life.name) ? life.name : (shown ?? 'unknown');
  };
  const holes = gaps.map(({ of, who, why, fromMs, toMs }): Hole => {
    return {
      kinds: hidden[of],
      who: who && nameOf(who),
      during: [zeroMs + fromMs, zeroMs + toMs],
      isTrimmed: why === 'trimmed',
    };
  });
  const facts = factsOf(truth, path)
    .flatMap((fact) => (isLive ? asOf(fact, zeroMs + end.atMs) : fact))
    .flatMap((fact) => cutBy(holes, fact));
  const inFacts = match(drawnOf(trace, nameOf), facts);

  // Where the history has a long gap, the timeline shows only one side of it.
  const { figure } = recordedRun(trace);
  const margins: Bracket[] = [
    [-Infinity, zeroMs + (figure.startMs ?? 0)],
    [zeroMs + figure.endMs, Infinity],
  ];
  const offAxis = holes.some(({ isTrimmed }) => isTrimmed)
    ? margins.map((during) => ({ kinds: laneKinds, who: undefined, during, isTrimmed: true }))
    : [];
  const bands = facts.filter(({ kind }) => kind === 'false belief').map((fact) => ({ ...fact, kind: 'band' }));
  const onAxis = [...facts, ...bands]
    .filter(({ kind }) => laneKinds.includes(kind))
    .flatMap((fact) => cutBy(offAxis, fact));
  const inLanes = match(drawnInLanes(figure, trace, nameOf), onAxis);

  const time = (ms: number | undefined): string => (ms === undefined ? '' : (ms - zeroMs).toFixed(1));
  const range = (bracket: Bracket | undefined): string => bracket?.map(time).join('…') ?? '';
  const complaints = ({ invented, missed }: Matching): string[] => [
    ...invented.map(
      ({ kind, what, fromMs, toMs }) => `invented ${kind}: ${what}, from ${time(fromMs)} to ${time(toMs)}`,
    ),
    ...missed.map(({ kind, what, from, to }) => `missed ${kind}: ${what[0]}, from ${range(from)} to ${range(to)}`),
  ];
  const isVague = ({ what }: Drawn): boolean => what.endsWith('unknown');
  return {
    agreed: inFacts.agreed.filter((item) => !isVague(item)),
    unknown: [...inFacts.unknown, ...inFacts.agreed.filter(isVague)].map(({ kind }) => kind),
    isTrimmed: offAxis.length > 0,
    disagreements: [...complaints(inFacts), ...complaints(inLanes).map((text) => `the timeline has ${text}`)],
  };
}

/** How long ago something may have happened, and a live picture still lack it, can't be bounded on a busy machine. */
function asOf(fact: Fact, nowMs: number): Fact[] {
  if (fact.from[0] > nowMs) return [];
  const what = fact.kind === 'try' ? [...fact.what, leftOpen(fact)] : fact.what;
  const to: Bracket | undefined = fact.to && [Math.min(fact.to[0], nowMs), Infinity];
  return [{ ...fact, what, ...(to && { to }), is: 'possible' }];
}

const leftOpen = ({ what }: Fact): string => what[0]!.replace(/\w+$/, 'unknown');

interface Hole {
  kinds: readonly string[];
  who: string | undefined;
  during: Bracket;
  /** It is left out to bound the history, and not for lack of evidence. */
  isTrimmed: boolean;
}

/** Where the picture admits a gap, it may show a fact in pieces or not at all. Each piece must still lie within the fact. */
function cutBy(holes: readonly Hole[], fact: Fact): Fact[] {
  const whole: Bracket = [fact.from[0], (fact.to ?? fact.from)[1]];
  const cuts = holes.filter(({ kinds, who, during }) => {
    const isConcerned =
      kinds.includes(fact.kind) && (who === undefined || fact.kind === 'overlap' || fact.what[0]!.includes(who));
    return isConcerned && during[0] <= whole[1] && whole[0] <= during[1];
  });
  if (cuts.length === 0) return [fact];
  const what = fact.kind === 'try' ? [...fact.what, leftOpen(fact)] : fact.what;
  const piece: Fact = { ...fact, what, from: whole, ...(fact.to && { to: whole }), is: 'possible' };
  const isUnknown = fact.is !== 'possible' && !cuts.some(({ isTrimmed }) => isTrimmed);
  return [{ ...piece, is: isUnknown ? 'unrecorded' : 'possible' }, ...cuts.map(() => ({ ...piece }))];
}
