import { wordsOf } from '../../../../core/pictures/timeline/lanes/words-of.ts';
import type { Harm } from '../../../../core/analysis/check/harm.ts';
import type { Stage } from '../../../../core/pictures/stage/stage.ts';
import type { DrawnStage } from '../../../../core/pictures/stage/paint/drawings.ts';
import { longestPlayMs, Play, type PlayAction, rewindMs } from '../../../../core/simulator/play/play.ts';
import {
  formatDecision,
  parseDecision,
  timeOf,
  type Decision,
  type TimedDecision,
} from '../../../../core/simulator/scenario/decision.ts';
import type { Scenario } from '../../../../core/simulator/scenario/scenario.ts';
import { openStage } from '../../../../core/pictures/stage/read/open-stage.ts';
import { openStrip } from '../../../../core/pictures/strip/open-strip.ts';
import { plainNaming } from '../../../../core/text/names.ts';
import type { Feed } from '../../../../core/trace/feed.ts';
import type { Knobs } from '../../../../core/trace/record.ts';
import { defaultKnobs } from '../../knobs.ts';
import { canMake, valueOf, type Press } from './controls.ts';
import type { BeatSetup, BeatMoment, Primer } from './primer.ts';
import { followCode } from './programs.ts';
import { quotedNumber } from './quoted-number.ts';
import { type GoalProgress, nextOnGrid, Referee } from './referee.ts';
import { patienceMs, playGoals, type TimedPress } from './show-me.ts';
import type { LiveBeat } from '../../story/live-beats.ts';

interface Options {
  seed?: number;
  /** By default, the play begins with its beat's `opening`. */
  decisions?: readonly Decision[] | undefined;
  /** Without a stage, a play is several times cheaper. */
  isDrawn?: boolean;
}

interface View {
  referee: Referee;
  drawing:
    | { stage: DrawnStage; strip: ReturnType<typeof openStrip>; pointersAt?: (atMs: number) => string[] }
    | undefined;
  /** Where steps stop, in ascending order. */
  stepsMs: number[];
  reply?: GoalProgress['reply'];
}

const stepLimitsMs = { shortest: 200, longest: 2000 };

/** A beat in a reader's hands: its run, its stage and its goals. It has no clock, so pages and tests drive it alike. */
export class BeatPlay {
  readonly primer: Primer;
  readonly beat: LiveBeat;
  readonly setup: BeatSetup;
  readonly seed: number;
  readonly knobs: Knobs;
  readonly scenario: Scenario;
  readonly startMs: number;
  /** The presses that “Show me” has yet to make. Undefined unless it is playing. */
  script: TimedPress[] | undefined;
  readonly #isDrawn: boolean;
  #play!: Play<View>;
  #ghost: BeatPlay | undefined;

  constructor(primer: Primer, beat: LiveBeat, { seed = primer.seed, decisions, isDrawn = true }: Options = {}) {
    this.primer = primer;
    this.beat = beat;
    this.seed = seed;
    this.setup = primer.beats[beat.id]!;
    this.knobs = defaultKnobs(primer, this.setup);
    this.scenario = this.setup.scenario(this.knobs);
    this.startMs = this.setup.startMs ?? 0;
    this.#isDrawn = isDrawn;
    this.#open(decisions);
  }

  get nowMs(): number {
    return this.#play.nowMs;
  }

  get headMs(): number {
    return this.#play.headMs;
  }

  get decisions(): readonly TimedDecision[] {
    return this.#play.decisions;
  }

  /** Those that weren't there when the reader arrived. */
  get ownDecisions(): readonly TimedDecision[] {
    const given = this.setup.opening?.decisions;
    return given ? this.decisions.filter((decision) => !given.includes(formatDecision(decision))) : this.decisions;
  }

  /** The run itself, for its link and its limits. */
  get run(): Pick<Play<unknown>, 'finished' | 'limit'> {
    return this.#play;
  }

  get stage(): Stage {
    return this.#play.view.drawing!.stage;
  }

  get strip(): ReturnType<typeof openStrip> {
    return this.#play.view.drawing!.strip;
  }

  /** The other run, under the same presses. */
  get ghost(): BeatPlay | undefined {
    this.#keepGhostInStep();
    return this.#ghost;
  }

  get isOver(): boolean {
    return this.nowMs >= longestPlayMs;
  }

  get progress(): GoalProgress {
    const { view, nowMs } = this.#play;
    const metMs = view.referee.metMs.filter((atMs) => atMs <= nowMs);
    const { ending } = view.referee;
    const reply = ending && ending.atMs <= nowMs ? (view.reply ??= this.#fillIn(ending)) : undefined;
    return { met: metMs.length, sinceMs: metMs.at(-1) ?? this.startMs, reply };
  }

  /** For each line of the beat's code, who is there at the cursor. */
  get pointers(): string[] {
    return this.#play.view.drawing?.pointersAt?.(this.nowMs) ?? [];
  }

  /** Whether the clock should wait for the reader at this very instant. */
  get isAtStop(): boolean {
    const { met, sinceMs, reply } = this.progress;
    if (reply) return reply.atMs === this.nowMs && this.setup.holdsAtReply === true;
    if (met === 0 || sinceMs !== this.nowMs) return false;
    return this.beat.ask?.after === met || (this.setup.waitsAfter ?? []).includes(this.beat.goals[met - 1]!.when);
  }

  /** Whether nothing has been on its way, and nothing has been pressed, for long enough for the picture to settle. */
  get isAtRest(): boolean {
    const { nowMs, view } = this.#play;
    const quietMs = nowMs - 1500;
    return (
      !this.script &&
      nowMs === this.headMs &&
      [quietMs, nowMs].every((atMs) => view.referee.held(this.setup.restsWhen, atMs)) &&
      this.decisions.every((decision) => timeOf(decision) < quietMs)
    );
  }

  valueOf(control: string, atMs = this.nowMs): number {
    return valueOf(this.primer.controls[control]!, this, atMs);
  }

  /** @returns when a control has been pressed. */
  pressesOf(control: string, untilMs = this.nowMs): number[] {
    const own = this.decisions.filter((decision) => canMake(this.primer.controls[control]!, decision));
    return own.map(timeOf).filter((atMs) => atMs <= untilMs);
  }

  isDisabled(id: string): boolean {
    const control = this.primer.controls[id]!;
    if (this.#play.limit) return true;
    if (control.is === 'fault' && this.valueOf(id)) return control.undo === undefined;
    return this.#play.view.referee.held(control.disabledWhen, this.nowMs);
  }

  /** Evaluates a condition as far as the run has got. */
  holds(condition: string): boolean {
    return this.#play.view.referee.holds(condition, this.headMs);
  }

  /** Evaluates a number as far as the run has got. @param quote as in a reply: `stuck`, `ghost/stuck` or `ghost-end/stuck`. */
  number(quote: string): number | string {
    if (quote.includes('/')) return this.#ghostNumber(quote, this.headMs);
    return this.#play.view.referee.number(quote, this.headMs);
  }

  /** Moves the cursor, and makes the presses of “Show me” on the way. Going back ends “Show me”. */
  seek(toMs: number): void {
    if (toMs < this.nowMs) this.script = undefined;
    while (this.script?.[0] && this.script[0].atMs < toMs) {
      const press = this.script.shift()!;
      this.#play.seek(press.atMs);
      this.#act(press);
    }
    this.#play.seek(toMs);
    if (this.script && this.progress.reply) this.script = undefined;
  }

  /** Does one slice of a long `seek`. @returns whether it has arrived. */
  approach(toMs: number): boolean {
    const hasArrived = this.#play.approach(toMs);
    // The ghost keeps pace, so that it needn't catch up all at once.
    this.#keepGhostInStep();
    return hasArrived;
  }

  /** Does one slice of the work that makes a press after a rewind fast. @returns false if there was none. */
  prepare(): boolean {
    return this.#play.prepare() || (this.#ghost?.prepare() ?? false);
  }

  /** Lets “Show me” reach the next goal at once. */
  skipToGoal(): void {
    const [{ met }, limitMs] = [this.progress, Math.min(longestPlayMs, this.nowMs + patienceMs)];
    while (this.script && this.progress.met === met && this.nowMs < limitMs) this.seek(nextOnGrid(this.nowMs));
  }

  /** Like `seek`, but goes no further than the next stop. */
  advance(byMs: number): void {
    const toMs = Math.min(longestPlayMs, this.nowMs + Math.round(byMs));
    do this.seek(Math.min(toMs, nextOnGrid(this.nowMs)));
    while (this.nowMs < toMs && !this.isAtStop);
  }

  /** Goes to the next or the previous message or change of state. */
  step(by: 1 | -1 = 1): void {
    const fromMs = this.nowMs;
    const limitMs = Math.min(longestPlayMs, fromMs + by * (this.setup.stepMs ?? stepLimitsMs.longest));
    const { stepsMs } = this.#play.view;
    if (by < 0) return this.seek(Math.max(limitMs, stepsMs.findLast((atMs) => atMs < fromMs) ?? 0));
    const leftMs = () => Math.min(limitMs, stepsMs.find((atMs) => atMs > fromMs) ?? limitMs) - this.nowMs;
    do this.advance(Math.min(leftMs(), stepLimitsMs.shortest));
    while (leftMs() > 0 && !this.isAtStop);
  }

  /** The reader takes over from “Show me”. A press that would change nothing is ignored. */
  press(press: Press): void {
    this.script = undefined;
    this.#act(press);
  }

  restart(): void {
    this.script = this.#ghost = undefined;
    this.#open(undefined);
  }

  /**
   * Schedules the presses that meet the remaining goals. It rehearses them first, and starts again from the beginning if they
   * wouldn't work from here.
   * @param isFresh it has just started again.
   */
  showMe(isFresh = false): void {
    if (this.beat.goals.length === 0) return;
    if (this.progress.reply) this.restart();
    const rehearsal = new BeatPlay(this.primer, this.beat, {
      seed: this.seed,
      decisions: this.decisions,
      isDrawn: false,
    });
    rehearsal.seek(this.nowMs);
    this.script = playGoals(rehearsal);
    if (rehearsal.progress.met === this.beat.goals.length || isFresh) return;
    this.restart();
    this.showMe(true);
  }

  #act({ control: id, value: wanted }: Press): void {
    const [control, current] = [this.primer.controls[id]!, this.valueOf(id)];
    const value = wanted ?? (control.is === 'fault' ? 1 - current : 1);
    // After a rewind, choosing what is already chosen means “stay like this”.
    const dropsFuture = control.is === 'choice' && this.decisions.some((decision) => timeOf(decision) > this.nowMs);
    if ((value === current && !dropsFuture) || this.isDisabled(id)) return;
    const action: PlayAction =
      control.is === 'fault'
        ? { type: value ? 'begin' : 'end', fault: control.fault }
        : { type: 'turn', knob: control.knob, value: control.is === 'slider' ? value : control.value };
    if (this.setup.ghostLeadMs) this.#ghost = undefined;
    if (this.#ghost) this.ghost!.#play.act(action);
    this.#play.act(action);
  }

  #open(given: readonly Decision[] | undefined): void {
    const { seed, scenario, startMs, primer } = this;
    const opening = given ? undefined : this.setup.opening;
    const decisions = given ?? opening?.decisions.map((text) => parseDecision(text));
    const observe = (feed: Feed): View => {
      const referee = new Referee(feed, this, (nowMs, sinceMs) => this.#momentAt(nowMs, sinceMs));
      const drawing = this.#isDrawn ? drawingOn(feed, this, referee.facts) : undefined;
      return { referee, drawing, stepsMs: this.setup.stepMs ? [] : stepsOn(feed, scenario) };
    };
    const onTick = ({ referee }: View, atMs: number) => referee.judge(atMs);
    this.#play = new Play({ seed, scenario, turns: primer.turns, decisions, startMs, observe, onTick });
    if (opening) this.#play.seek(opening.atMs);
  }

  #momentAt(nowMs: number, sinceMs: number): BeatMoment {
    return {
      nowMs,
      sinceMs,
      isOn: (control) => this.valueOf(control, nowMs) > 0,
      valueOf: (control) => this.valueOf(control, nowMs),
      ageMs: (control) => nowMs - Math.max(...this.pressesOf(control, nowMs)),
    };
  }

  #keepGhostInStep(): void {
    const { ghost, ghostLeadMs = 0 } = this.setup;
    if (!ghost) return;
    this.#ghost ??= this.#openGhost(true, ghostLeadMs > 0 && this.decisions.length === 0 ? undefined : this.decisions);
    this.#ghost.seek(this.nowMs + ghostLeadMs);
  }

  #openGhost(isDrawn: boolean, decisions: Options['decisions']): BeatPlay {
    const beat = { ...this.beat, id: this.setup.ghost!, goals: [], code: [] };
    return new BeatPlay(this.primer, beat, { seed: this.seed, decisions, isDrawn });
  }

  #ghostNumber(quote: string, atMs: number): number | string {
    const [run, name] = quote.split('/') as [string, string];
    const { sinceMs } = this.#play.view.referee;
    const ghost = this.#openGhost(
      false,
      this.decisions.filter((decision) => timeOf(decision) <= atMs),
    );
    const { referee } = ghost.#play.view;
    const isThere = () => referee.holds(this.beat.goals.at(-1)!.when, ghost.nowMs, sinceMs);
    ghost.seek(run === 'ghost' ? atMs : nextOnGrid(sinceMs));
    if (run !== 'ghost')
      while (!isThere() && ghost.nowMs < atMs + patienceMs && !ghost.isOver) ghost.seek(nextOnGrid(ghost.nowMs));
    // The timeline shows the ghost as far as it has run, which should include what the reply quotes.
    this.#ghost?.seek(Math.min(ghost.nowMs, atMs + rewindMs));
    return referee.number(name, ghost.nowMs, sinceMs);
  }

  #fillIn({ reply, atMs, numbers }: NonNullable<Referee['ending']>): GoalProgress['reply'] {
    const html = reply.html.replace(/\{([^}]+)\}/g, (_, quote: string) =>
      quotedNumber(quote, numbers.get(quote) ?? this.#ghostNumber(quote, atMs)),
    );
    return { ...reply, html, atMs, isMiss: reply.tone === 'miss' };
  }
}

function drawingOn(
  feed: Feed,
  { primer, beat, setup, scenario: { actors, network } }: BeatPlay,
  facts: unknown,
): View['drawing'] {
  const harms: Harm[] = [];
  primer.judge?.(feed, (harm) => harms.push(harm));
  const boxes = Object.entries(primer.names ?? {}).map(([id, name]) => ({ id, name }));
  const cast = { ...plainNaming, actors, words: wordsOf(actors), harms, boxes, latencyMs: network.latencyMs };
  const stage = openStage(feed, { ...cast, ...primer.cast, ...setup.cast });
  return {
    stage: { ...stage, ownDrawing: primer.drawing?.(stage, facts) },
    strip: openStrip(feed, actors, stage, harms),
    ...(beat.code.length > 0 && { pointersAt: followCode(feed, primer, beat.id, actors) }),
  };
}

/** A step stops a little after its event, so that a message rests halfway along its wire. */
function stepsOn(feed: Feed, { network }: Scenario): number[] {
  const stepsMs: number[] = [];
  feed.all.forEach((record) => {
    const atMs = Math.round(record.atMs + Math.max(stepLimitsMs.shortest, network.latencyMs[0] / 2));
    const isNews = record.kind !== 'step' || record.from !== record.to;
    if (isNews && atMs >= (stepsMs.at(-1) ?? 0) + stepLimitsMs.shortest) stepsMs.push(atMs);
  });
  return stepsMs;
}
