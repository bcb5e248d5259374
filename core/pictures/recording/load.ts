/** The load in a recording: the permits in use against their limit, the calls in flight, and why calls failed. It is plain data. */
import {
  gateHeadline,
  type GateWords,
  stranger,
  tellExcess,
  tellFalseBelief,
} from '../../analysis/check/gate-story.ts';
import { longestOf, unexplainedIn, worstOf } from '../../analysis/facts/gate/account.ts';
import type { RecordingFacts } from '../../analysis/facts/recording.ts';
import { type GapPeriod, gapsFor } from '../../analysis/facts/recording/gaps.ts';
import {
  commonPart,
  finishOf,
  outside,
  periodBetween,
  type RecordedPeriod,
  startOf,
} from '../../analysis/facts/recording/periods.ts';
import type { LockBelief } from '../../analysis/facts/recording/process.ts';
import type { Interval } from '../../analysis/facts/steps.ts';
import { groupBy } from '../../collections/group-by.ts';
import { failureOf } from './call-failure.ts';
import type { CallLoad, GateLoad, Load, LoadBar, LoadGap, LoadStory } from './load-data.ts';
import { type Narrative, openingOf } from './narrative.ts';
import { keptPartsOf } from './kept-parts.ts';
import { breakerStatuses, gapLabels } from './wording.ts';

type OwnedPeriod = RecordedPeriod & { who: string };

export function loadOf(narrative: Narrative): Load {
  const { facts, words, passages } = narrative;
  const hasCalls = facts.processes.some(({ calls }) => calls.length > 0) || facts.gaps.some(({ of }) => of === 'calls');
  return {
    parts: keptPartsOf(facts).map(({ fromMs, toMs }) => ({ fromMs, toMs })),
    isTrimmed: facts.isTrimmed,
    story: storyOf(narrative),
    gate: facts.lock && gateLoad(facts, facts.lock.permits, words),
    calls: hasCalls ? callLoad(facts, words) : undefined,
    // The first step only introduces the recording. Refusals are left out, because an open breaker's would bury the rest.
    troubles: passages.flatMap(({ happenings }, at) =>
      happenings.some(
        ({ weight, tally, reason }) => (weight ?? 'gap') !== 'gap' || reason !== undefined || tally === 'failed',
      )
        ? at + 1
        : [],
    ),
  };
}

/** What the account says beyond its headline. */
function storyOf(narrative: Narrative): LoadStory {
  const { account } = narrative.facts;
  const [belief, excess] = [worstOf(account.falseBeliefs), longestOf(account.excesses)];
  const period = belief ?? excess;
  if (!period) return { text: openingOf(narrative).split(/(?<=\.) /)[0]! };
  const told = belief ? tellFalseBelief(account, belief) : tellExcess(account, excess!);
  const text = belief ? told.replace(`${gateHeadline(account)}. `, '') : told.split(/(?<=\.) /).at(-1)!;
  return { text, period: timesOf(period) };
}

function gateLoad(facts: RecordingFacts, limit: number, words: GateWords): GateLoad {
  const { account, processes, isObserved } = facts;
  const believing = (state: LockBelief) =>
    processes.flatMap(({ name: who, beliefs }) =>
      beliefs.flatMap((belief) => (belief.state === state ? { ...belief, who, key: belief.znode } : [])),
    );
  const falseParts = (key: string | undefined) => account.falseBeliefs.filter((belief) => belief.key === key);
  const turns = isObserved
    ? facts.holdings.map((turn) => ({ ...turn, who: turn.who ?? stranger }))
    : believing('holding').flatMap((belief) => outside([belief], falseParts(belief.key)));
  const turnsByPath = groupBy(facts.holdings, ({ path }): string | undefined => path);
  const rows = new Rows();
  const holders = turns.toSorted(byStart).flatMap((turn) => withFreezes(facts, turn, rows.place(turn)));
  // Only the readers of a read/write lock may rightly be more than the limit.
  const isShared = rows.count > limit && account.excesses.length === 0;
  const firstAbove = Math.max(limit, rows.count);
  const mistaken = account.falseBeliefs.map((belief) => ({
    ...barOf(belief, rows.place(belief, belief.isOverLimit ? firstAbove : 0)),
    isOverLimit: belief.isOverLimit,
    isExpired: facts.znodes.some(({ path, why }) => path === belief.key && why === 'expired'),
  }));
  return {
    gate: account.gate,
    words,
    limit: isShared ? undefined : limit,
    isObserved,
    holders,
    mistaken,
    excesses: unexplainedIn(account).map(timesOf),
    // The server grants a permit a moment before its new holder hears of it.
    waiters: believing('waiting')
      .filter(({ isBehind }) => isBehind)
      .flatMap((belief) => outside([belief], turnsByPath.get(belief.key) ?? []))
      .map((belief) => barOf(belief, 0)),
    gaps: gapsOf(isObserved ? facts.serverGaps : gapsFor(facts.gaps, 'lock')),
  };
}

function callLoad(facts: RecordingFacts, words: GateWords): CallLoad {
  const tries = facts.processes.flatMap(({ name: who, tries: own }) => own.map((made) => ({ ...made, who })));
  const rows = new Rows();
  const open = facts.processes.flatMap(({ name: who, breakers }) =>
    breakers.flatMap(({ states }) =>
      states.flatMap((period) => (breakerStatuses[period.state]?.tone === 'waits' ? { ...period, who } : [])),
    ),
  );
  return {
    flights: tries
      .filter(({ fromSeq, toSeq }) => fromSeq < toSeq)
      .flatMap((made) =>
        withFreezes(facts, { ...made, ...periodBetween(startOf(made), made.releasing ?? finishOf(made)) }, 0),
      ),
    endings: tries
      .filter(({ outcome }) => outcome !== undefined)
      .map((made) => ({ atMs: made.toMs, failure: failureOf(made, words) }))
      .sort((a, b) => a.atMs - b.atMs),
    openBreakers: open.toSorted(byStart).map((period) => barOf(period, rows.place(period))),
    gaps: gapsOf(gapsFor(facts.gaps, 'calls')),
  };
}

/** Gives each period the lowest row that is free throughout. */
class Rows {
  readonly #rows: RecordedPeriod[][] = [];

  get count(): number {
    return this.#rows.length;
  }

  place(period: RecordedPeriod, lowest = 0): number {
    let row = lowest;
    while (this.#rows[row]?.findLast((other) => commonPart(other, period))) row++;
    (this.#rows[row] ??= []).push(period);
    return row;
  }
}

/** @returns the period in pieces, in each of which its process is either frozen or not. */
function withFreezes({ processes }: RecordingFacts, period: OwnedPeriod, row: number): LoadBar[] {
  const freezes = processes.find(({ name }) => name === period.who)?.freezes ?? [];
  const frozen = freezes.flatMap((freeze) => commonPart(period, freeze) ?? []);
  return [
    ...outside([period], freezes).map((part) => barOf(part, row)),
    ...frozen.map((part) => ({ ...barOf({ ...part, who: period.who }, row), isFrozen: true })),
  ];
}

const byStart = (a: RecordedPeriod, b: RecordedPeriod): number => a.fromSeq - b.fromSeq;

const timesOf = ({ fromMs, toMs, toSeq }: RecordedPeriod): Interval => ({
  fromMs,
  toMs: toSeq === Infinity ? Infinity : toMs,
});

const barOf = (period: OwnedPeriod, row: number): LoadBar => ({ ...timesOf(period), who: period.who, row });

function gapsOf(gaps: readonly GapPeriod[]): LoadGap[] {
  return gaps.map((gap) => ({ ...timesOf(gap), label: gapLabels[gap.why], who: gap.who }));
}
