/** Decides which candidates are steps of their own, which are counted together, and which are passed over. */
import { isAct } from '../../../../analysis/check/harm.ts';
import { memoizeByKey } from '../../../../collections/memoize-by-key.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import type { StageCast } from './cast.ts';
import type { StepCandidate } from './tell.ts';
import type { TellingRank } from './telling.ts';

/** What becomes one step. */
export interface Passage {
  /** `burst`: many of a crowd act at nearly the same time. `sweep`: more of what has been shown. */
  is: 'single' | 'burst' | 'sweep';
  candidates: StepCandidate[];
  rank: TellingRank;
  /** For a sweep over bursts that are all alike: how many. */
  rounds?: number;
}

/** A passage, with what makes it a repeat of another. */
interface Keyed extends Passage {
  keys: string[];
  detail: string;
}

interface Strictness {
  /** Whether passages that differ only in their details count as different. */
  keepsDetails: boolean;
  /** How often the same change is a step. */
  changes: number;
  /** Whether everything is new again after a fault. */
  forgets: boolean;
  /** Up to this many repeats in a row are steps, as a sweep would save little. */
  spared: number;
}

/** The first that gives few enough steps is taken. */
const strictnesses: readonly Strictness[] = [
  { keepsDetails: true, changes: Infinity, forgets: true, spared: 2 },
  { keepsDetails: true, changes: 2, forgets: true, spared: 1 },
  { keepsDetails: false, changes: 2, forgets: true, spared: 1 },
  { keepsDetails: false, changes: 1, forgets: false, spared: 1 },
];

const fewEnough = 42;
/** Beyond this, steps are swept even if they are new. */
const mostPassages = 58;
/** Beyond this, faults and expiries are swept too. */
export const mostSteps = 120;

export function fold(cast: StageCast, candidates: readonly StepCandidate[]): Passage[] {
  const passages = inBursts(cast, candidates);
  let folded: Passage[] = [];
  for (const strictness of strictnesses) {
    folded = withoutRepeats(passages, strictness);
    if (folded.length <= fewEnough) break;
  }
  return bounded(
    folded.flatMap((passage) => (passage.is === 'burst' ? inPhases(passage).flatMap(withOpening) : [passage])),
  );
}

const isHarm = ({ harms }: StepCandidate): boolean => harms.length > 0;

const [burstGapMs, longestBurstMs, smallestBurst] = [100, 1000, 4];

function inBursts(cast: StageCast, candidates: readonly StepCandidate[]): Keyed[] {
  const crowdMemberAt = memoizeByKey((who: string | undefined) =>
    who !== undefined && cast.boxOf(who)?.kind === 'crowd' ? participantOf(who) : undefined,
  );
  const crowdMemberOf = ({ told }: StepCandidate) => crowdMemberAt(told.deeds[0]?.who);
  const keyOf = ({ told: { deeds, text }, harms }: StepCandidate) => {
    const deed = deeds[0];
    return deed
      ? `${deed.who === undefined ? '' : cast.boxOf(deed.who)?.id} ${deed.does}${harms.some(isAct) ? '!' : ''}`
      : (harms[0]?.kind ?? text);
  };
  const single = (candidate: StepCandidate): Keyed => {
    const { rank, detail, text } = candidate.told;
    const isOfMany = crowdMemberOf(candidate) !== undefined || candidate.told.deeds[0]?.who === undefined;
    const own = isOfMany && rank === 'change' ? 'plain' : rank;
    return {
      is: 'single',
      candidates: [candidate],
      rank: own,
      keys: [keyOf(candidate)],
      detail: detail ?? (isOfMany ? '' : text),
    };
  };
  if (!cast.boxes.some(({ kind }) => kind === 'crowd')) return candidates.map(single);
  const standsAlone = (candidate: StepCandidate) =>
    candidate.episode.first.kind === 'fault' ||
    ((candidate.told.rank === 'change' || candidate.told.rank === 'always') &&
      crowdMemberOf(candidate) === undefined &&
      !isHarm(candidate));
  return runsOf(candidates, standsAlone).flatMap((run): Keyed[] => {
    if (new Set(run.map(crowdMemberOf).filter((who) => who !== undefined)).size < smallestBurst) return run.map(single);
    const keys = [...new Set(run.map(keyOf))].sort();
    const rank = run.some(({ told }) => told.rank === 'always') ? 'always' : 'plain';
    // A crowd that is busy all the time has no rounds to compare.
    const isRound = run.at(-1)!.episode.last.atMs - run[0]!.episode.last.atMs < longestBurstMs / 2;
    return [{ is: 'burst', candidates: run, rank, keys, detail: isRound ? keys.join() : '' }];
  });
}

/** Groups candidates that follow each other closely. */
function runsOf(
  candidates: readonly StepCandidate[],
  standsAlone: (candidate: StepCandidate) => boolean,
): StepCandidate[][] {
  const runs: StepCandidate[][] = [];
  for (const candidate of candidates) {
    const run = runs.at(-1);
    const sinceMs = (other: StepCandidate) => candidate.episode.last.atMs - other.episode.last.atMs;
    const isClose = run && sinceMs(run.at(-1)!) <= burstGapMs && sinceMs(run[0]!) <= longestBurstMs;
    if (isClose && !standsAlone(candidate) && !standsAlone(run[0]!)) run.push(candidate);
    else runs.push([candidate]);
  }
  return runs;
}

function withoutRepeats(passages: readonly Keyed[], { keepsDetails, changes, forgets, spared }: Strictness): Passage[] {
  const kept: Passage[] = [];
  const seen = new Map<string, number>();
  let repeats: Keyed[] = [];
  for (const passage of passages) {
    const { rank, detail } = passage;
    const keys = keepsDetails && detail !== '' ? [`${passage.keys[0]} ${detail}`] : passage.keys;
    const allowed = rank === 'change' ? changes : 1;
    if (rank === 'silent' || (rank !== 'always' && keys.every((key) => (seen.get(key) ?? 0) >= allowed))) {
      repeats.push(passage);
      continue;
    }
    kept.push(...swept(repeats, spared), passage);
    repeats = [];
    if (forgets && rank === 'always' && !passage.candidates.some(isHarm)) seen.clear();
    for (const key of keys) seen.set(key, (seen.get(key) ?? 0) + 1);
  }
  return [...kept, ...swept(repeats, spared)];
}

function swept(repeats: readonly Keyed[], spared: number): Passage[] {
  const matters = ({ rank }: Passage) => rank !== 'silent' && rank !== 'routine';
  const notable = repeats.filter(matters);
  if (notable.length <= spared) return notable;
  const stretch = repeats.slice(0, repeats.findLastIndex(matters) + 1);
  const areRounds = stretch.every(({ is, detail }) => is === 'burst' && detail !== '' && detail === stretch[0]!.detail);
  return [{ ...sweepOf(stretch), ...(areRounds && { rounds: stretch.length }) }];
}

function sweepOf(passages: readonly Passage[]): Passage {
  if (passages.length === 1) return passages[0]!;
  const candidates: StepCandidate[] = [];
  for (const passage of passages) for (const candidate of passage.candidates) candidates.push(candidate);
  return { is: 'sweep', candidates, rank: 'plain' };
}

/** Cuts a burst wherever all that came before is over: first everybody starts, and then they call. */
function inPhases({ candidates, rank }: Passage): Passage[] {
  const lasts = new Map(candidates.map((candidate, index) => [doesOf(candidate), index]));
  const phases: Passage[] = [];
  let [from, until] = [0, 0];
  for (const [index, candidate] of candidates.entries()) {
    // Harm is done before its victims hear of it, and only they are counted.
    until = isHarm(candidate) ? candidates.length : Math.max(until, lasts.get(doesOf(candidate))!);
    const isLast = index === candidates.length - 1;
    if (!isLast && (until > index || index + 1 - from < smallestBurst)) continue;
    phases.push({ is: index === from ? 'single' : 'burst', candidates: candidates.slice(from, index + 1), rank });
    from = index + 1;
  }
  return phases;
}

/** The share of a burst's later events that may overtake its opening. */
const mostEarly = 0.2;

/**
 * In a rush that a service refuses, the phases overlap. Its first deed gets a step of its own even if the quickest are already
 * further, and the next step counts those.
 */
function withOpening(passage: Passage): Passage[] {
  const { candidates } = passage;
  if (!candidates.some(({ told }) => told.deeds[0]?.verdict?.verb === 'refuses')) return [passage];
  const opens = (candidate: StepCandidate) => doesOf(candidate) === doesOf(candidates[0]!);
  const [opening, rest] = [candidates.filter(opens), candidates.filter((candidate) => !opens(candidate))];
  const meanwhile = candidates.slice(0, candidates.findLastIndex(opens) + 1);
  const isDistinct = meanwhile.length - opening.length <= mostEarly * rest.length && !meanwhile.some(isHarm);
  if (!isDistinct || Math.min(opening.length, rest.length) < smallestBurst) return [passage];
  return [opening, rest].map((part) => ({ ...passage, candidates: part }));
}

/** Calls to one service count as the same deed, whether it accepts or refuses them. */
function doesOf({ told: { deeds } }: StepCandidate): string | undefined {
  return deeds[0]?.verdict?.by ?? deeds[0]?.does;
}

/** Sweeps neighbours together, as few at a time as will do. */
function bounded(passages: readonly Passage[]): Passage[] {
  let result = [...passages];
  for (let size = 2; result.length > mostPassages && size < 2 * passages.length; size = Math.ceil(size * 1.4))
    result = inChunks(passages, size, ({ rank }) => rank === 'always');
  const room = mostSteps - 2;
  return result.length > room ? inChunks(result, Math.ceil(result.length / room), () => false) : result;
}

function inChunks(passages: readonly Passage[], size: number, standsAlone: (passage: Passage) => boolean): Passage[] {
  const chunks: Passage[][] = [];
  for (const passage of passages) {
    const chunk = chunks.at(-1);
    if (chunk && chunk.length < size && !standsAlone(passage) && !standsAlone(chunk[0]!)) chunk.push(passage);
    else chunks.push([passage]);
  }
  return chunks.map(sweepOf);
}
