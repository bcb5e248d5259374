import type { Actors } from '../../kernel/actor.ts';
import {
  preludeMs,
  type DesignClaim,
  type DesignPlan,
  type Disturbance,
} from '../../machines/program/design-protocol.ts';
import type { TraceRecord } from '../../trace/record.ts';
import type { CanBeFalse } from '../sandbox/claim-results.ts';
import { ProgramError } from '../sandbox/program-error.ts';
import type { SourceNames } from '../sandbox/source-names.ts';
import { designActors, designSetup } from './actors.ts';
import { failedAssertions } from './failed-assertions.ts';
import { crashesIn } from './crashes.ts';
import type {
  ClaimResult,
  DesignCase,
  DesignCrash,
  DesignRun,
  FieldReader,
  UnjudgedDesignRun,
  Waiter,
} from './design.ts';
import { durableFields, fieldHistory, type FieldHistory } from './field-history.ts';
import { lengthOf } from './design-scenario.ts';
import { fieldReader } from './field-reader.ts';
import { hiddenHangs } from './hidden-hangs.ts';
import { isInvariant, judgeClaim, judgeWrittenClaim, type ClaimJudgement, type RunToJudge } from './judge-claims.ts';
import { livelockIn } from './livelock.ts';
import { misspelling, unreadMisspelling } from './misspelling.ts';
import { mistakeOf } from './mistake-of.ts';
import { simulateDesign } from './simulate-design.ts';
import type { TurnCache } from './turn-cache.ts';
import { hasLoss, waitersOf } from './waiters.ts';

/** What the cases of one design share. */
export interface LoadedCode {
  turns: TurnCache;
  names: SourceNames;
  canClaimBeFalse(line: number): CanBeFalse;
  claimCodeAt(line: number): string;
  /** Whether the code is from another version's trace, which must open even if this version would refuse a claim. */
  isLenient: boolean;
}

/** How far a sequel looks beyond the end. */
const sequelRecords = 800;

/** Simulates and judges the runs of one case. */
export class SandboxedCase implements DesignCase {
  readonly title: string | undefined;
  readonly plan: DesignPlan;
  readonly asWritten: DesignRun;
  readonly inspect: DesignCase['inspect'];
  readonly #turns: TurnCache;
  readonly #code: LoadedCode;
  readonly #index: number;
  readonly #actors: Actors;
  readonly #truthyClaims = new Map<number, string>();
  /** The claims that another version accepted, and today’s judge can’t. */
  readonly #refusedClaims = new Set<DesignClaim>();
  #written: RunToJudge | undefined;

  /** @throws {ProgramError} if the top level has a mistake. */
  constructor(code: LoadedCode, index: number, inspect: DesignCase['inspect']) {
    this.inspect = inspect;
    this.#turns = code.turns;
    this.#code = code;
    this.#index = index;
    this.plan = this.#readPlan();
    this.title = this.plan.cases[index];
    this.#actors = this.#actorsOf(this.plan);
    const run = this.run([]);
    const waiting = hiddenHangs(run, this.#actors);
    const crashes = run.error ? [] : this.crashesIn(run);
    this.asWritten = { ...run, crashes, ...(waiting.length > 0 && { ending: 'hang', waiting }) };
  }

  run(disturbances: readonly Disturbance[], maxRecords?: number): DesignRun {
    this.#turns.beginRun();
    const run = this.judge(simulateDesign(this.plan, this.#actorsFor(disturbances), disturbances, { maxRecords }));
    const livelock = this.#isUnexpectedlyEndless(run, disturbances) ? livelockIn(run) : undefined;
    if (!livelock) return run;
    // Only the full limit tells a livelock from a long loop.
    if (maxRecords !== undefined) return this.run(disturbances);
    const shown = this.run([...disturbances, { kind: 'runUntil', atMs: livelock.shownUntilMs }]);
    return { ...shown, ending: 'hang', waiting: [], livelock };
  }

  /** A loop is meant to go on if there is a `runUntil`, or if it also does so without any disturbance. */
  #isUnexpectedlyEndless({ ending, claims }: DesignRun, disturbances: readonly Disturbance[]): boolean {
    if (ending !== 'endless' || claims.some(({ holds }) => !holds)) return false;
    if (lengthOf([...this.plan.disturbances, ...disturbances]) !== undefined) return false;
    if (disturbances.length > 0) return true;
    this.#turns.beginRun();
    const plan = { ...this.plan, disturbances: [] };
    return !simulateDesign(plan, this.#actorsOf(plan), [], { injectsFaults: false }).failure;
  }

  sequel(): DesignRun | undefined {
    const { ending, records } = this.asWritten;
    if (ending !== 'cutShort' || this.plan.claims.length === 0) return undefined;
    const plan = { ...this.plan, disturbances: this.plan.disturbances.filter(({ kind }) => kind !== 'runUntil') };
    const actors = designActors(plan, this.#index, this.#turns.runTurn, { isSequel: true });
    this.#turns.beginRun();
    try {
      return this.judge(simulateDesign(plan, actors, [], { maxRecords: records.length + sequelRecords }));
    } catch (error) {
      // What comes after the end can't be a reason to refuse the design.
      if (error instanceof ProgramError) return undefined;
      throw error;
    }
  }

  withoutFaults(): TraceRecord[] {
    const disturbances = this.plan.disturbances.filter(({ kind }) => kind === 'runUntil' || kind === 'seed');
    const plan = { ...this.plan, disturbances };
    this.#turns.beginRun();
    try {
      return simulateDesign(plan, this.#actorsOf(plan), [], { injectsFaults: false }).records;
    } catch (error) {
      // A run that the author didn't write can't be a reason to refuse the design.
      if (error instanceof ProgramError) return [];
      throw error;
    }
  }

  #actorsFor(extra: readonly Disturbance[]): Actors {
    if (!extra.some(({ kind }) => kind === 'seed')) return this.#actors;
    return this.#actorsOf(this.#planWith(extra));
  }

  #actorsOf(plan: DesignPlan): Actors {
    return designActors(plan, this.#index, this.#turns.runTurn);
  }

  #planWith(extra: readonly Disturbance[]): DesignPlan {
    return { ...this.plan, disturbances: [...this.plan.disturbances, ...extra.map((each) => ({ ...each, line: 0 }))] };
  }

  freshActors(): Actors {
    this.#turns.beginRun();
    return this.#actorsOf(this.plan);
  }

  fieldReader({ records }: DesignRun): FieldReader {
    this.#turns.beginRun();
    const setup = designSetup('judge', this.#index);
    return fieldReader(records, (history) => this.#turns.runTurn(setup, history));
  }

  judge({ failure, hasSetLength, isCutShort, ...run }: UnjudgedDesignRun): DesignRun {
    const { plan } = this;
    const { records } = run;
    const history = fieldHistory(records);
    const waiting = failure ? [] : waitersOf(records, hasSetLength, isCutShort);
    const ending =
      failure?.ending ??
      (isCutShort ? 'cutShort' : waiting.length === 0 ? 'finished' : hasLoss(records) ? 'stranded' : 'hang');
    const unjudged = Object.assign({ plan }, run, { ending, waiting, durableFields: durableFields(history) });
    // A design that fails as written is refused, and judging it would only delay that.
    if (failure && !this.#written) return { ...unjudged, ...failure, claims: [] };
    return Object.assign(unjudged, this.#judgeClaims(unjudged, history), failure);
  }

  hiddenHangs(run: DesignRun, extra: readonly Disturbance[]): Waiter[] {
    return hiddenHangs({ ...run, plan: this.#planWith(extra) }, this.#actorsFor(extra));
  }

  crashesIn({ records }: DesignRun): DesignCrash[] {
    const setup = designSetup('judge', this.#index);
    return crashesIn(records, (history) => this.#turns.runTurn(setup, history));
  }

  claimCodeAt(line: number): string {
    return this.#code.claimCodeAt(line);
  }

  invariants(): DesignClaim[] {
    return this.plan.claims.filter(({ kind }, index) => kind !== 'bug' && isInvariant(this.#written!, index));
  }

  #judgeClaims(
    { plan, records, endMs, ending }: Omit<DesignRun, 'claims'>,
    history: FieldHistory,
  ): Pick<DesignRun, 'claims'> & Partial<DesignRun> {
    const run = {
      runTurn: this.#turns.runTurn,
      setup: designSetup('judge', this.#index),
      claims: plan.claims,
      history,
      records,
      endMs: preludeMs + endMs,
      truthyClaims: this.#truthyClaims,
    };
    const written = (this.#written ??= run);
    const hasEnd = ending !== 'endless' && ending !== 'mistake';
    const judgements = plan.claims.flatMap(({ kind, line }, index) => {
      if (!hasEnd && kind !== 'always') return [];
      return run === written
        ? judgeWrittenClaim(run, index, () => this.#code.canClaimBeFalse(line))
        : judgeClaim(run, index);
    });
    if (this.#code.isLenient) return { claims: this.#recordedClaims(judgements, run === written, records) };
    const sources = { plan, names: this.#code.names, histories: [history, written.history] };
    const [misspelt] = judgements.flatMap(({ missing }) => missing.flatMap((name) => misspelling(name, sources) ?? []));
    // In a disturbed or stuck run, a claim may trip over a field that was never set. It then counts as false.
    const thrown = run === written && ending !== 'hang' ? judgements.find(({ error }) => error)?.error : undefined;
    const unread = run === written ? unreadMisspelling(sources) : undefined;
    const error = misspelt ?? unread ?? (thrown && mistakeOf(thrown));
    const claims = [...judgements.map(({ result }) => result), ...failedAssertions(records)];
    return { claims, ...(error && { ending: 'mistake', error }) };
  }

  /** A trace must open, so a claim that would be refused today is left unjudged instead. */
  #recordedClaims(judgements: readonly ClaimJudgement[], isWritten: boolean, records: TraceRecord[]): ClaimResult[] {
    for (const { result, error } of judgements) if (isWritten && error) this.#refusedClaims.add(result.claim);
    const judged = judgements.filter(({ result, error }) => !error || !this.#refusedClaims.has(result.claim));
    return [...judged.map(({ result }) => result), ...failedAssertions(records)];
  }

  #readPlan(): DesignPlan {
    const effects = this.#turns.runTurn(designSetup('judge', this.#index), {
      event: { type: 'describe', nowMs: preludeMs },
      earlier: null,
    });
    const threw = effects.find((effect) => effect.type === 'threw');
    if (threw) throw new ProgramError(mistakeOf(threw).message, 'code', threw.line);
    return effects.find((effect) => effect.type === 'planned')!.plan;
  }
}
