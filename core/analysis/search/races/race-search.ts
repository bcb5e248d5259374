/**
 * The search for a subject with fixed latencies. It shares its faults, moments, sizes and shrinking with `../search.ts`, but can
 * compute from each run which other times would change it, so it needs no table of durations, and can move starts too.
 */

import { groupBy } from '../../../collections/group-by.ts';
import { sum } from '../../../collections/sum.ts';
import { bySize, searchKinds, shorterThan, type Candidate, type SearchKind } from '../candidates.ts';
import type { InjectionPoint } from '../moments.ts';
import { defaultLimits } from '../search.ts';
import { candidateAt, interleaved } from '../singles.ts';
import { fairly, type CostedSteps } from './fairly.ts';
import { rounderThan, Simplifier } from './simplify.ts';
import { slackOf } from './slack.ts';
import type { MovedStart, RaceSubject, StartRange, Variation, VariedRun } from './subject.ts';
import { sweep, unknownSlack, type SweepProbe } from './sweep.ts';

type ChangeKind = 'start' | SearchKind;

export interface RaceCounts {
  runs: number;
  tried: Record<ChangeKind | 'pair', number>;
  longestMs: number;
  /** The budget ran out while there was more to try. */
  isCutShort: boolean;
  areSinglesCutShort: boolean;
}

interface Varied<Subject> {
  subject: Subject;
  variation: Variation;
}

/** Adds a change of one of the kinds in `adds`: to the calm run, or to each run that a kind in `to` has changed. */
interface SearchStage {
  parts: { adds: readonly ChangeKind[]; to?: readonly ChangeKind[] }[];
  /** It ends once this share of the budget is spent, so what it leaves goes to the later ones. */
  until: number;
  /** If its counterexample needs an unusually long fault, the next stage may still find a better one. */
  yieldsIfLong?: boolean;
}

const failures = searchKinds.filter((kind) => kind !== 'delay');
const withStart = (kinds: readonly ChangeKind[]): SearchStage['parts'] => [
  { adds: kinds, to: ['start'] },
  { adds: ['start'], to: kinds },
];

/** The simplest first. */
const stages: SearchStage[] = [
  { parts: [{ adds: ['start'] }], until: 0.1 },
  { parts: [{ adds: ['delay'] }], until: 0.25 },
  { parts: [{ adds: failures }], until: 0.55 },
  { parts: [{ adds: ['start'], to: ['start'] }], until: 0.58 },
  { parts: withStart(['delay']), until: 0.68, yieldsIfLong: true },
  { parts: withStart(failures), until: 0.82 },
  { parts: [{ adds: searchKinds, to: searchKinds }], until: 1 },
];

/** The share of the budget for finding a shorter counterexample than the first. */
const improvingShare = 0.06;
/** In records, so that every computer gives the same verdict. Within the bounds, it pays for this many calm runs. */
const budget = { runs: 3000, least: 200_000, most: 600_000 };
/** Of each kind and subject, to bound the memory. */
const maxFirsts = 100;
const unchanged: Variation = { starts: [], faults: [] };

export class RaceSearch<Subject extends RaceSubject> {
  found: Varied<Subject> | undefined;
  readonly count: RaceCounts = {
    runs: 0,
    tried: { start: 0, delay: 0, drop: 0, pause: 0, partition: 0, kill: 0, pair: 0 },
    longestMs: 0,
    isCutShort: false,
    areSinglesCutShort: false,
  };
  /** One harmless change for each distinct shape: the candidates for the first of a pair. */
  readonly #firsts = new Map<Subject, Map<string, Variation>>();

  constructor(subjects: readonly Subject[]) {
    for (const subject of subjects) this.#firsts.set(subject, new Map());
  }

  /** Yields its progress, from 0 to 1, after every run. */
  *steps(): Generator<number, void> {
    const subjects = [...this.#firsts.keys()];
    const wanted = sum(subjects.map(({ calm }) => Math.max(budget.least, budget.runs * calm.cost)));
    const total = Math.min(budget.most, wanted);
    let spent = 0;
    for (const [index, stage] of stages.entries()) {
      const isPairs = stage.parts[0]!.to !== undefined;
      const before = stages[index - 1]?.until ?? 0;
      // Single changes may use all that is left over. The stages of pairs share it.
      const share = ((total - spent) * (stage.until - before)) / (1 - before);
      let limit = isPairs ? spent + share : total * stage.until;
      for (const cost of fairly(subjects.map((subject) => this.#runStage(subject, stage)))) {
        spent += cost;
        yield Math.min(1, spent / total);
        if (this.found) limit = Math.min(limit, spent + improvingShare * total);
        if (spent < limit) continue;
        this.count.isCutShort = true;
        this.count.areSinglesCutShort ||= !isPairs;
        break;
      }
      if (!this.found) continue;
      yield* this.#simplify(this.found, Math.min(1, spent / total));
      if (!stage.yieldsIfLong || lengthOf(this.found.variation) <= defaultLimits.longestMs) return;
    }
  }

  *#simplify({ subject, variation }: Varied<Subject>, part: number): Generator<number, void> {
    const simplifier = new Simplifier(subject, variation);
    const steps = simplifier.steps();
    while (!steps.next().done) {
      this.count.runs++;
      yield part;
    }
    this.found = { subject, variation: simplifier.best };
  }

  #runStage(subject: Subject, { parts }: SearchStage): CostedSteps {
    const firsts = groupBy(this.#firsts.get(subject)!.values(), kindOf);
    return fairly(
      parts.flatMap(({ adds, to }) => {
        const groups = to?.map((kind) => firsts.get(kind) ?? []) ?? [[unchanged]];
        return groups.map((group) => fairly(group.map((variation) => this.#extend({ subject, variation }, adds))));
      }),
    );
  }

  *#extend(base: Varied<Subject>, kinds: readonly ChangeKind[]): CostedSteps {
    const { moments, cost } = momentsAfter(base, kinds);
    yield cost;
    // A story usually introduces the intruder last, so that is the start to move.
    const starts = base.subject.starts(base.variation).reverse();
    const sweepsOf = (kind: ChangeKind) =>
      kind === 'start'
        ? starts.map((range) => this.#moveStart(base, range))
        : interleaved(moments.filter((moment) => moment.kind === kind)).map((moment) => this.#inject(base, moment));
    yield* fairly(kinds.map((kind) => fairly(sweepsOf(kind))));
  }

  #moveStart(base: Varied<Subject>, { start, minMs, maxMs }: StartRange): CostedSteps {
    const latestMs = Math.min(maxMs, base.subject.reachMs(base.variation));
    return sweep({
      minMs,
      maxMs: () => (lengthOf(base.variation) > this.#toBeatMs() ? 0 : latestMs),
      firstMs: minMs,
      includesTies: base.variation === unchanged,
      probe: (atMs) => this.#probe(base, { start, atMs }),
    });
  }

  *#inject(base: Varied<Subject>, moment: InjectionPoint & { restMs: number }): CostedSteps {
    const { restMs, ...point } = moment;
    if (point.kind === 'drop') return yield this.#probe(base, candidateAt(point, 0)).cost;
    const reachMs = base.subject.reachMs(base.variation);
    yield* sweep({
      minMs: 0,
      maxMs: () => Math.min(reachMs, this.#toBeatMs() - lengthOf(base.variation)),
      firstMs: point.kind === 'kill' ? 1 : Math.ceil(restMs) + 1,
      includesTies: base.variation === unchanged,
      probe: (lastsMs) => this.#probe(base, candidateAt(point, lastsMs)),
    });
  }

  #toBeatMs(): number {
    return this.found?.variation.faults.length ? shorterThan(lengthOf(this.found.variation)) : Infinity;
  }

  #probe({ subject, variation: base }: Varied<Subject>, change: MovedStart | Candidate): SweepProbe {
    const variation =
      'start' in change ? { ...base, starts: [...base.starts, change] } : { ...base, faults: [...base.faults, change] };
    const run = subject.run(variation);
    this.count.runs++;
    this.count.tried[base === unchanged ? kindOf(variation) : 'pair']++;
    if ('lastsMs' in change) this.count.longestMs = Math.max(this.count.longestMs, change.lastsMs);
    if (run.harm !== undefined) {
      if (!this.found || bySimplicity(variation, this.found.variation) < 0) this.found = { subject, variation };
    } else if (base === unchanged && !run.isEndless) this.#keepAsFirst({ subject, variation }, run);

    const { records, shape, cost, hasHiddenDeadlines } = run;
    const moved = run.isEndless ? undefined : subject.recordOf(change, records);
    const cues = subject.cues(variation).filter((_, start) => !('start' in change) || start !== change.start);
    if (moved) return { ...slackOf(records, moved, subject, cues), shape, cost, hasHiddenDeadlines };
    return { ...unknownSlack, shape, cost };
  }

  #keepAsFirst({ subject, variation }: Varied<Subject>, { shape, hasHiddenDeadlines }: VariedRun): void {
    const firsts = this.#firsts.get(subject)!;
    const [fault] = variation.faults;
    // The longest delay may have passed a deadline that only a second change reveals.
    const isLongest = hasHiddenDeadlines && fault?.kind === 'delay' && fault.lastsMs >= subject.reachMs(unchanged) - 1;
    const key = isLongest ? fault.message! : String(shape);
    if (firsts.has(key) || key === String(subject.calm.shape)) return;
    const alike = [...firsts.values()].filter((first) => kindOf(first) === kindOf(variation));
    if (alike.length < maxFirsts) firsts.set(key, variation);
    else this.count.isCutShort = true;
  }
}

/** @returns where another fault can begin, and how much of the run is left there. The records aren't kept. */
function momentsAfter({ subject, variation }: Varied<RaceSubject>, kinds: readonly ChangeKind[]) {
  const { records, cost } = variation === unchanged ? subject.calm : subject.run(variation);
  const [first] = variation.faults;
  const moments = subject
    .moments(records)
    .filter(({ kind, fromMs }) => kinds.includes(kind) && fromMs >= (first?.fromMs ?? 0))
    .filter(({ message }) => message === undefined || message !== first?.message)
    .map((moment) => ({ ...moment, restMs: Math.max(0, records.at(-1)!.atMs - moment.fromMs) }));
  return { moments, cost };
}

function kindOf({ faults }: Variation): ChangeKind {
  return faults[0]?.kind ?? 'start';
}

function lengthOf({ faults }: Variation): number {
  return sum(faults.map(({ lastsMs }) => lastsMs));
}

/** Compares two counterexamples of one stage. */
function bySimplicity(a: Variation, b: Variation): number {
  if (a.faults.length > 0) return a.starts.length - b.starts.length || bySize(a.faults, b.faults);
  const [one, other] = [a.starts[0]!, b.starts[0]!];
  return (
    other.start - one.start || rounderThan(one.atMs).length - rounderThan(other.atMs).length || one.atMs - other.atMs
  );
}
