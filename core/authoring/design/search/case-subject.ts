import {
  designLimits,
  latencyMs,
  narrator,
  preludeMs,
  type Disturbance,
} from '../../../machines/program/design-protocol.ts';
import { roundToMicros } from '../../../simulator/scenario/faults.ts';
import type { Candidate } from '../../../analysis/search/candidates.ts';
import { memoize } from '../../../collections/memoize.ts';
import { momentsIn, type InjectionPoint } from '../../../analysis/search/moments.ts';
import type {
  MovedStart,
  RaceSubject,
  StartRange,
  Variation,
  VariedRun,
} from '../../../analysis/search/races/subject.ts';
import { defaultLimits } from '../../../analysis/search/search.ts';
import type { TraceRecord } from '../../../trace/record.ts';
import type { DesignCase, DesignRun } from '../design.ts';
import { ampleRecords } from '../hidden-hangs.ts';
import {
  brokenAsWritten,
  isLoss,
  judgeRun,
  type BrokenRun,
  type CaseBaseline,
  type DisturbedRun,
  type UnjudgedReason,
} from './judge-run.ts';
import { numberedMessages, parseMessage, sendsBetween } from './messages.ts';
import { deadlinesOf, designShape, isCrash, isExpiry, turnOf, waitsIn } from './read-run.ts';

/** A TTL of an hour or more is meant to outlast any fault, so outwaiting it would prove nothing. */
const outlastsFaultsMs = 3_600_000;
/** Code that compares clock readings may have a limit that no run shows. */
const clockReachMs = 30 * 60_000;

/** Presents one case of a design to the search, and notes what a quiet search must disclose. */
export class CaseSubject implements RaceSubject {
  readonly originMs = preludeMs;
  readonly latencyMs = latencyMs;
  readonly deadlinesOf = deadlinesOf;
  readonly isExpiry = isExpiry;
  readonly designCase: DesignCase;
  readonly calm: VariedRun;
  readonly unjudged = new Map<UnjudgedReason, { count: number; example: DisturbedRun }>();
  /** By participant, over all runs. */
  readonly durableFields = new Map<string, Set<string>>();
  usesRandom = false;
  readsClock = false;
  /** The shortest timer that no disturbance outlasts. */
  unreachedMs = Infinity;
  /** Its `runUntil`. */
  readonly untilMs: number | undefined;
  #longestWaitMs: number;
  #cost = 0;
  readonly #baseline: CaseBaseline;
  readonly #hasAlwaysClaim: boolean;

  constructor(designCase: DesignCase) {
    const { plan, asWritten } = designCase;
    this.designCase = designCase;
    this.#baseline = {
      asWritten,
      invariants: designCase.invariants(),
      hiddenHangs: ({ run, disturbances }) => {
        this.#cost += run.ending === 'cutShort' ? ampleRecords : run.records.length;
        return designCase.hiddenHangs(run, disturbances);
      },
    };
    this.untilMs = plan.disturbances.some(({ kind }) => kind === 'runUntil') ? asWritten.endMs : undefined;
    this.#longestWaitMs = 2 * (plan.sessionMs ?? 0);
    this.#hasAlwaysClaim = plan.claims.some(({ kind }) => kind === 'always');
    this.#noteWaits(asWritten);
    this.calm = { ...this.#read(asWritten), harm: undefined, cost: asWritten.records.length };
  }

  run(variation: Variation): VariedRun {
    this.#cost = 0;
    const disturbed = this.#play(variation, this.#laterEndMs(variation), this.#maxRecords(variation));
    const judgement = this.#judge(variation, disturbed);
    if (typeof judgement === 'string') {
      const { count = 0, example = disturbed } = this.unjudged.get(judgement) ?? {};
      this.unjudged.set(judgement, { count: count + 1, example });
    }
    const harm = typeof judgement === 'object' ? judgement.failure.message : undefined;
    const cost =
      disturbed.run.ending === 'endless' ? Math.min(this.#cost, this.#maxRecords(variation) ?? Infinity) : this.#cost;
    return { ...this.#read(disturbed.run), harm, cost };
  }

  /** Keeps the run's own length, if that is enough to show the harm. */
  reproduce(harmful: Variation): BrokenRun {
    const judgement = this.#judge(harmful, this.#play(harmful));
    if (typeof judgement !== 'object')
      return this.#judge(harmful, this.#play(harmful, this.#laterEndMs(harmful))) as BrokenRun;
    const { ending, records, claims } = judgement.run;
    if (ending !== 'endless') return judgement;
    // An endless design would be refused, so the run ends soon after its claim.always fails.
    const failedAtMs = (claims[0]!.atMs ?? records[claims[0]!.seq ?? 0]!.atMs) - preludeMs;
    return this.#judge(harmful, this.#play(harmful, Math.floor(Math.max(0, failedAtMs) / 100 + 1) * 100)) as BrokenRun;
  }

  /** A few endless runs would use up the budget, so after the first, similar ones are stopped early. */
  #maxRecords({ faults }: Variation): number | undefined {
    const isSuspect = this.unjudged.has('livelock') || (faults.some(isLoss) && this.unjudged.has('endless'));
    return isSuspect ? Math.min(designLimits.records, 1000 + 10 * this.calm.cost) : undefined;
  }

  reachMs(variation: Variation): number {
    const { plan, asWritten } = this.designCase;
    const pastWaitsMs = asWritten.endMs + this.#longestWaitMs + 1000;
    // Loops and heartbeats make long runs costly.
    if (asWritten.ending === 'cutShort') return Math.max(asWritten.endMs, this.#longestWaitMs + 1000);
    if (plan.sessionMs !== undefined) return endOf(variation) + pastWaitsMs;
    return endOf(variation) + Math.max(pastWaitsMs, this.readsClock ? clockReachMs : defaultLimits.longestMs);
  }

  cues({ starts: moved }: Variation): { who: string; atMs: number }[] {
    const { starts, disturbances } = this.designCase.plan;
    const moves = [...disturbances.filter((each) => each.kind === 'start'), ...moved];
    return starts.map(({ who, atMs }, index) => ({
      who,
      atMs: preludeMs + (moves.findLast(({ start }) => start === index)?.atMs ?? atMs),
    }));
  }

  /** One participant's starts keep their order. */
  starts(variation: Variation): StartRange[] {
    const starts = this.cues(variation);
    const timeOf = (start: number) => starts[start]!.atMs - preludeMs;
    const inOrder = [...starts.keys()].sort((a, b) => timeOf(a) - timeOf(b));
    return inOrder.flatMap((start) => {
      const { who } = starts[start]!;
      if (who === narrator || variation.starts.some((move) => move.start === start)) return [];
      const own = inOrder.filter((other) => starts[other]!.who === who);
      const previous = own[own.indexOf(start) - 1];
      const next = own[own.indexOf(start) + 1];
      // Starts at one instant run in the order written.
      const minMs = previous === undefined ? 0 : timeOf(previous) + Number(previous > start);
      const maxMs = next === undefined ? Infinity : timeOf(next) - Number(next < start);
      return { start, minMs, maxMs };
    });
  }

  moments(records: readonly TraceRecord[]): InjectionPoint[] {
    const participants = this.designCase.plan.columns.map(({ id }) => id);
    const limits = { maxMoments: Infinity, exemptActors: [narrator], participants, naming: numberedMessages };
    const instants = new Set(records.map(({ atMs }) => atMs));
    return (
      momentsIn(records, limits, preludeMs)
        // A design can't choose a wake order. A partition does all that a fault at a heartbeat can.
        .filter(({ kind, first, isIdle }) => first !== 'timers' && (!isIdle || kind === 'partition'))
        // A crash just after a step gets a time that is easier to read.
        .map((moment) =>
          instants.has(moment.fromMs) ? moment : { ...moment, fromMs: roundToMicros(moment.fromMs + 0.499) },
        )
    );
  }

  recordOf(change: MovedStart | Candidate, records: readonly TraceRecord[]): TraceRecord | undefined {
    if ('start' in change)
      return records.find(
        (record) =>
          record.kind === 'step' && record.event['start'] === change.start && record.atMs === preludeMs + change.atMs,
      );
    if (change.kind === 'drop') return undefined;
    if (change.message !== undefined) {
      const { who, other, nth } = parseMessage(change.message);
      const sent = sendsBetween(records, who, other)[nth - 1];
      return records.find(({ kind, cause }) => (kind === 'arrive' || kind === 'lost') && cause === sent?.seq);
    }
    const endMs = change.fromMs + change.lastsMs;
    return records.findLast(
      (record) => record.kind === 'fault' && record.change === 'ends' && Math.abs(record.atMs - endMs) < 0.01,
    );
  }

  /** `claim.always` sees the fields of all participants at once. */
  readonly isWatched = (record: TraceRecord): boolean =>
    this.#hasAlwaysClaim && (isCrash(record) || Boolean(turnOf(record)?.changes.length));

  #play({ starts, faults }: Variation, untilMs?: number, maxRecords?: number): DisturbedRun {
    const disturbances = [
      ...starts.map((start): Disturbance => ({ kind: 'start', ...start })),
      ...faults.map(disturbanceOf),
    ];
    if (untilMs !== undefined) disturbances.push({ kind: 'runUntil', atMs: untilMs });
    const run = this.designCase.run(disturbances, maxRecords);
    this.#cost += run.records.length;
    return { run, disturbances };
  }

  #judge(variation: Variation, disturbed: DisturbedRun) {
    return judgeRun(this.#baseline, disturbed, () => {
      if (this.untilMs === undefined) return undefined;
      const recoveryMs = 2 * Math.max(this.untilMs, this.#longestWaitMs, longestTimerIn(disturbed.run));
      const ampleMs = this.#usableEndMs(Math.max(endOf(variation), disturbed.run.endMs) + recoveryMs);
      return ampleMs === undefined ? undefined : this.#play(variation, ampleMs);
    });
  }

  /** A disturbance near the end of the run needs more time to have its effect. */
  #laterEndMs(variation: Variation): number | undefined {
    if (this.untilMs === undefined || endOf(variation) <= 0.75 * this.untilMs) return undefined;
    return this.#usableEndMs(endOf(variation) + this.untilMs / 4);
  }

  /** @returns a multiple of the run's length, unless the undisturbed run fails when it lasts that long. */
  #usableEndMs(leastMs: number): number | undefined {
    const unitMs = Math.max(1, this.untilMs!);
    const endMs = Math.ceil(leastMs / unitMs) * unitMs;
    return this.#holdsUntil(endMs) ? endMs : undefined;
  }

  readonly #holdsUntil = memoize((untilMs: number): boolean => {
    const { run } = this.#play({ starts: [], faults: [] }, untilMs);
    return run.ending !== 'endless' && !brokenAsWritten(run);
  });

  #read({ plan, records, ending, usesRandom, durableFields }: DesignRun): Omit<VariedRun, 'harm' | 'cost'> {
    const readsClock = records.some((record) => turnOf(record)?.hasReadClock);
    this.readsClock ||= readsClock;
    this.usesRandom ||= usesRandom;
    for (const [who, fields] of Object.entries(durableFields)) {
      const known = this.durableFields.get(who) ?? new Set();
      for (const field of fields) this.durableFields.set(who, known.add(field));
    }
    const isEndless = ending === 'endless';
    const shape = isEndless ? 0 : designShape(records, readsClock, this.isWatched);
    return { records, shape, isEndless, hasHiddenDeadlines: readsClock || plan.sessionMs !== undefined };
  }

  #noteWaits({ records, endMs }: DesignRun): void {
    const { timersMs, storedMs } = waitsIn(records);
    const isReached = (ms: number) => ms < outlastsFaultsMs || ms <= endMs;
    this.#longestWaitMs = Math.max(this.#longestWaitMs, ...new Set([...timersMs, ...storedMs].filter(isReached)));
    this.unreachedMs = Math.min(...timersMs.filter((ms) => !isReached(ms)));
  }
}

function longestTimerIn({ records }: DesignRun): number {
  return Math.max(0, ...waitsIn(records).timersMs.filter((ms) => ms < outlastsFaultsMs));
}

/** When the last disturbance is over, in the author's time. */
function endOf({ starts, faults }: Variation): number {
  return Math.max(
    0,
    ...starts.map(({ atMs }) => atMs),
    ...faults.map(({ fromMs, lastsMs }) => fromMs + lastsMs - preludeMs),
  );
}

function disturbanceOf({ kind, targets, message = '', fromMs, lastsMs: forMs }: Candidate): Disturbance {
  if (kind === 'drop') return { kind, ...parseMessage(message) };
  if (kind === 'delay') return { kind, ...parseMessage(message), forMs };
  const [who = '', other = ''] = targets;
  const atMs = roundToMicros(fromMs - preludeMs);
  return kind === 'partition' ? { kind, who, other, atMs, forMs } : { kind, who, atMs, forMs };
}
