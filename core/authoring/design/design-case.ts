import type { Actors } from '../../kernel/actor.ts';
import {
  preludeMs,
  type DesignClaim,
  type DesignPlan,
  type Disturbance,
} from '../../machines/program/design-protocol.ts';
import { ProgramError } from '../sandbox/program-error.ts';
import type { SourceNames } from '../sandbox/source-names.ts';
import type { TraceRecord } from '../../trace/record.ts';
import { designActors, designSetup } from './actors.ts';
import type { DesignCase, DesignRun, UnjudgedDesignRun, Waiter } from './design.ts';
import { failedAssertions } from './failed-assertions.ts';
import { durableFields, fieldHistory, type FieldHistory } from './field-history.ts';
import { hiddenHangs } from './hidden-hangs.ts';
import { isInvariant, judgeClaim, type RunToJudge } from './judge-claims.ts';
import { misspelling, unreadMisspelling } from './misspelling.ts';
import { mistakeOf } from './mistake-of.ts';
import { simulateDesign } from './simulate-design.ts';
import type { TurnCache } from './turn-cache.ts';
import { hasLoss, waitersOf } from './waiters.ts';

/** Simulates and judges the runs of one case. */
export class SandboxedCase implements DesignCase {
  readonly title: string | undefined;
  readonly plan: DesignPlan;
  readonly asWritten: DesignRun;
  readonly #turns: TurnCache;
  readonly #names: SourceNames;
  readonly #index: number;
  readonly #actors: Actors;
  #written: RunToJudge | undefined;

  /** @throws {ProgramError} if the top level has a mistake. */
  constructor(turns: TurnCache, names: SourceNames, index: number) {
    this.#turns = turns;
    this.#names = names;
    this.#index = index;
    this.plan = this.#readPlan();
    this.title = this.plan.cases[index];
    this.#actors = designActors(this.plan, index, turns.runTurn);
    const run = this.run([]);
    const waiting = hiddenHangs(run, this.#actors);
    this.asWritten = waiting.length > 0 ? { ...run, ending: 'hang', waiting } : run;
  }

  run(disturbances: readonly Disturbance[], maxRecords?: number): DesignRun {
    this.#turns.beginRun();
    return this.judge(simulateDesign(this.plan, this.#actors, disturbances, { maxRecords }));
  }

  freshActors(isLegacyReplay: boolean): Actors {
    this.#turns.beginRun();
    return designActors(this.plan, this.#index, this.#turns.runTurn, isLegacyReplay);
  }

  judge({ failure, hasSetLength, isCutShort, ...run }: UnjudgedDesignRun): DesignRun {
    const { plan } = this;
    const { records } = run;
    const history = fieldHistory(records);
    const waiting = failure ? [] : waitersOf(records, hasSetLength, isCutShort);
    const ending =
      failure?.ending ??
      (isCutShort ? 'cutShort' : waiting.length === 0 ? 'finished' : hasLoss(records) ? 'stranded' : 'hang');
    const unjudged = {
      plan,
      ...run,
      ending,
      waiting,
      durableFields: durableFields(history),
      usesRandom: records.some(drawsRandom),
    };
    // A design that fails as written is refused, and judging it would only delay that.
    if (failure && !this.#written) return { ...unjudged, ...failure, claims: [] };
    return { ...unjudged, ...this.#judgeClaims(unjudged, history), ...failure };
  }

  hiddenHangs(run: DesignRun, extra: readonly Disturbance[]): Waiter[] {
    const disturbances = [...this.plan.disturbances, ...extra.map((each) => ({ ...each, line: 0 }))];
    return hiddenHangs({ ...run, plan: { ...this.plan, disturbances } }, this.#actors);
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
    };
    const written = (this.#written ??= run);
    const hasEnd = ending !== 'endless' && ending !== 'mistake';
    const judgements = plan.claims.flatMap(({ kind }, index) =>
      hasEnd || kind === 'always' ? judgeClaim(run, index) : [],
    );
    const sources = { plan, names: this.#names, histories: [history, written.history] };
    const [misspelt] = judgements.flatMap(({ missing }) => missing.flatMap((name) => misspelling(name, sources) ?? []));
    // In a disturbed or stuck run, a claim may trip over a field that was never set. It then counts as false.
    const thrown = run === written && ending !== 'hang' ? judgements.find(({ error }) => error)?.error : undefined;
    const unread = run === written ? unreadMisspelling(sources) : undefined;
    const error = misspelt ?? unread ?? (thrown && mistakeOf(thrown));
    const claims = [...judgements.map(({ result }) => result), ...failedAssertions(records)];
    return { claims, ...(error && { ending: 'mistake', error }) };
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

function drawsRandom(record: TraceRecord): boolean {
  if (record.kind !== 'step') return false;
  // A draw with a recipient is the result of a `wait` function.
  if (record.event.type === 'drawn') return record.actor.includes('/retry') && record.event['to'] === undefined;
  return record.effects.some(({ type }) => type === 'usedRandom');
}
