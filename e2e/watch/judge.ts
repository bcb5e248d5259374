/** Compares the pictures of a recording with the truth, in both directions. */
import { recordingOf } from '../../core/analysis/facts/recording.ts';
import type { GapPeriod } from '../../core/analysis/facts/recording/gaps.ts';
import type { Trace } from '../../core/trace/record.ts';
import { drawnOf } from './drawn.ts';
import { factsOf } from './facts.ts';
import { type Drawn, type Fact, match } from './match.ts';
import type { Bracket, Truth } from './truth.ts';

export interface Judgement {
  agreed: Drawn[];
  /** The kind of each thing that happened, and that the picture leaves open. */
  unknown: string[];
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
    // Only a session gives a process its name.
    const isNameless = life?.style === 'wrappers' || !life?.log.some(({ type }) => type === 'believes');
    return life && (isNameless || shown!.replace(/ \(\d+\)$/, '') === life.name) ? life.name : (shown ?? 'unknown');
  };
  const holes = gaps.map(({ of, who, fromMs, toMs }): Hole => {
    return { kinds: hidden[of], who: who && nameOf(who), during: [zeroMs + fromMs, zeroMs + toMs] };
  });
  const facts = factsOf(truth, path)
    .flatMap((fact) => (isLive ? asOf(fact, zeroMs + end.atMs) : fact))
    .flatMap((fact) => cutBy(holes, fact));
  const { agreed, invented, missed, unknown } = match(drawnOf(trace, nameOf), facts);

  const time = (ms: number | undefined): string => (ms === undefined ? '' : (ms - zeroMs).toFixed(1));
  const range = (bracket: Bracket | undefined): string => bracket?.map(time).join('…') ?? '';
  const vague = agreed.filter(({ what }) => what.endsWith('unknown'));
  return {
    agreed: agreed.filter((item) => !vague.includes(item)),
    unknown: [...unknown, ...vague].map(({ kind }) => kind),
    disagreements: [
      ...invented.map(
        ({ kind, what, fromMs, toMs }) => `invented ${kind}: ${what}, from ${time(fromMs)} to ${time(toMs)}`,
      ),
      ...missed.map(({ kind, what, from, to }) => `missed ${kind}: ${what[0]}, from ${range(from)} to ${range(to)}`),
    ],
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
}

/** Where the picture admits a gap, it may show a fact in pieces or not at all. Each piece must still lie within the fact. */
function cutBy(holes: readonly Hole[], fact: Fact): Fact[] {
  const whole: Bracket = [fact.from[0], (fact.to ?? fact.from)[1]];
  const cuts = holes.filter(({ kinds, who, during }) => {
    const isConcerned = kinds.includes(fact.kind) && (who === undefined || fact.what[0]!.includes(who));
    return isConcerned && during[0] <= whole[1] && whole[0] <= during[1];
  });
  if (cuts.length === 0) return [fact];
  const what = fact.kind === 'try' ? [...fact.what, leftOpen(fact)] : fact.what;
  const piece: Fact = { ...fact, what, from: whole, ...(fact.to && { to: whole }), is: 'possible' };
  return [{ ...piece, is: fact.is === 'possible' ? 'possible' : 'unrecorded' }, ...cuts.map(() => ({ ...piece }))];
}
