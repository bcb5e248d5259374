import {
  faultGridMs,
  faultInstantAfter,
  isTouched,
  isWaiting,
  openingPick,
  shownTries,
  timingOf,
  withDragged,
} from '../../lessons/kit/source/finished/pick.ts';
import type { RunMoment } from '../../lessons/kit/source/finished/picked-run.ts';
import type { Take } from '../../lessons/kit/source/finished/take.ts';
import type { FaultTiming, ReaderPick, StagedBeat } from '../../lessons/kit/story/story.ts';
import type { TakeSource } from '../run/takes.ts';
import type { BeatBookmark, BeatPress, BeatSource, BeatStatus } from './beat-source.ts';
import { type ComparedTry, comparisonsFor, isSpoiler } from './comparisons.ts';
import { isFaultActive, openingEndOf, type ShownTake, type TakeReason } from './figure-state.ts';
import { figureStatus, startOver } from './figure-status.ts';
import { FinishedRun } from './finished-run.ts';
import { LoadHistory } from './load-history.ts';
import { formatMoment, formatPick, type LinkedMoment, momentInLink, parsePick } from './pick-link.ts';
import type { RunChange, RunEvent, RunFrame } from './run-source.ts';
import { SerialQueue } from './serial-queue.ts';
import { linkToTake } from './take-link.ts';
import { awaitsChoice, findTry, isSolved, keyOfPick, nextMove, optionOf, type ReaderTry, withTry } from './tries.ts';

interface FigureOptions {
  lesson: string;
  takes: TakeSource;
  /** It opens on its proof frame, and doesn't play. */
  isAtRest: boolean;
  /** What follows the `?` in the address. */
  query: string;
}

/** On screen: the least time that a reader gets to start a fault, and the most that they wait for a verdict without sentences. */
const timeToPressMs = 4000;
const longestWaitMs = 7000;
/** How long the clock rests on an opening sentence that the fault is about to end. */
const openingMs = 2200;
/** A run without sentences is stepped through in this many parts. */
const partsOfRun = 10;

/**
 * A lesson's figure. Every press and drag gets another finished run, which has the same past. Until it is started, it rests on
 * its first frame.
 */
export class FigureSource implements BeatSource {
  onchange?: () => void;
  readonly #beat: StagedBeat;
  readonly #options: FigureOptions;
  /** What the reader wants. It is ahead of `#shown` while a run is being simulated. */
  #pick: ReaderPick;
  #reason: TakeReason = 'rest';
  #shown: ShownTake | undefined;
  #tries: readonly ReaderTry[] = [];
  #startValue: number | undefined;
  #rate = 1;
  /** The take whose comparisons are being simulated. */
  #comparing: ShownTake | undefined;
  #hasActed: boolean;
  #isDone = false;
  #isActive = false;
  #isConcluded = false;
  #hasBegun = false;
  /** Which sets of sentences the reader has been told. */
  readonly #told = new Set<string>();
  readonly #history = new LoadHistory();
  readonly #isLinkInvalid: boolean;
  readonly #simulations = new SerialQueue();

  constructor(beat: StagedBeat, options: FigureOptions) {
    this.#beat = beat;
    this.#options = options;
    const picked = parsePick(beat.script, options.query);
    // Without a moment, the link is to a slide that the question has replaced, and mustn't answer it.
    const linked = beat.kind === 'ask' && !(picked && momentInLink(options.query)) ? {} : picked;
    this.#isLinkInvalid = linked === undefined;
    this.#pick = linked ?? {};
    this.#hasActed = isTouched(this.#pick);
    if (!this.#hasActed) this.#pick = options.isAtRest ? this.#finalPick : openingPick(beat);
  }

  /** A choice of fixes opens on the damage, which the reader has just watched. */
  async open(): Promise<RunEvent | undefined> {
    const moment = this.#isLinkInvalid ? undefined : momentInLink(this.#options.query);
    if (moment) return this.#openAt(moment);
    const showsResult = this.#beat.kind === 'remedies' && !isWaiting(this.#beat.script, this.#pick);
    const rests = this.#options.isAtRest || this.#hasActed || showsResult;
    const event = await this.#load(this.#pick, rests ? 'rest' : 'play');
    return event?.type === 'started' ? { type: 'moved' } : event;
  }

  setActive(isActive: boolean): void {
    this.#isActive = isActive;
    const shown = this.#shown;
    if (isActive && this.#hasActed && (shown?.isJudged || shown?.triesBefore) && shown.pick === this.#pick)
      void this.#compare(shown);
  }

  frame(isStill: boolean): RunFrame | undefined {
    return this.#shown?.run.frame(isStill);
  }

  /** No run rests where its fault starts, which would make the reader's press seem to do nothing. */
  advance(screenMs: number): RunEvent | undefined {
    if (this.#lingersOnOpening()) return { type: 'sentenceReached', readingMs: openingMs };
    const event = this.#play(screenMs * this.#rate);
    if (event?.type !== 'sentenceReached') return event;
    const shown = this.#shown!;
    const isAtFault = shown.take.stops[shown.run.currentStop]?.at === 'fault-starts';
    return isAtFault || !this.#restsAtSentences(shown) ? undefined : event;
  }

  settle(): RunEvent {
    const { run, take } = this.#shown!;
    if (take.wait) return run.screenMsUntil(take.wait) > 0 ? this.#play(Infinity)! : { type: 'moved' };
    return this.#judge(run.settle());
  }

  skip(): RunEvent {
    return this.#restsAtSentences(this.#shown!) && this.#shown!.reason !== 'replay'
      ? this.#play(Infinity)!
      : this.settle();
  }

  /** Goes from sentence to sentence, so that every step has something to say. */
  step(by: 1 | -1): RunEvent {
    const { run, take } = this.#shown!;
    if (take.stops.length === 0 && !take.stage.clock) return this.#judge(run.step(by));
    const distanceTo = (moment: RunMoment): number => run.screenMsUntil(moment) * by;
    const moments: RunMoment[] = [...take.stops, ...(take.wait ? [take.wait] : [])];
    const [next] = moments.filter((each) => distanceTo(each) > 1).sort((a, b) => distanceTo(a) - distanceTo(b));
    if (take.stops.length > 0) return this.#judge(next ? run.goTo(next) : run.seek(by * Infinity));
    const event = run.scrub(Math.max(0, Math.round(run.frame(true).progress! * partsOfRun + by) / partsOfRun));
    return this.#judge(next && distanceTo(next) < 0 ? run.goTo(next) : event);
  }

  seek(atMs: number): RunEvent {
    return this.#judge(this.#shown!.run.seek(atMs));
  }

  /** The tries stay, and so does a remedy under attack. */
  restart(): RunChange {
    return this.#load(this.#beat.script.switch ? { option: this.#pick.option } : {}, 'play');
  }

  status(): BeatStatus {
    const shown = this.#shown;
    const tries = (shown?.isJudged === false && shown.triesBefore) || this.#tries;
    const state = { pick: this.#pick, reason: this.#reason, tries, shown };
    const status = figureStatus(this.#beat, state, this.#hasActed);
    this.#isDone ||= status.isDone;
    if (this.#isLinkInvalid && !this.#hasActed)
      status.prompt = 'This link has a choice or a value that this part doesn’t offer. Make your own.';
    const isHurried = shown && !this.#restsAtSentences(shown);
    return { ...status, isDone: this.#isDone, isHurried, isComparing: this.#comparing !== undefined };
  }

  press(press: BeatPress): RunChange {
    const { script } = this.#beat;
    this.#hasActed ||= press.is !== 'scrub';
    switch (press.is) {
      case 'scrub':
        return this.#shown && this.#judge(this.#shown.run.scrub(press.progress));
      case 'conclude':
        return this.#conclude();
      case 'answer':
        return this.#playOn(script.shown);
      case 'showMe':
        return this.#playOn(this.#nextPick);
      case 'control':
        if (press.id === startOver) return this.restart();
        return script.switch ? this.#toggleFault() : this.#playOn({ ...this.#pick, option: press.id });
      case 'option': {
        const { id, knobs } = script.options[press.index]!;
        if (id === this.#pick.option) return this.#load(this.#pick, 'play');
        const setsValue = (script.values?.knob ?? '') in knobs;
        return this.#try({ ...this.#pick, option: id, value: setsValue ? undefined : this.#pick.value });
      }
      case 'value':
        return this.#try({ ...this.#pressedPick, value: script.values!.steps[press.index]!.value });
      case 'drag': {
        const pick = withDragged(script, this.#pressedPick, press.value);
        return this.#load(pick, press.isReleased ? 'replay' : 'drag');
      }
    }
  }

  /** The link names the run and the instant that are on screen, however the figure came to them. */
  bookmark(): BeatBookmark {
    const { id, script } = this.#beat;
    const { take, run, reason, isJudged } = this.#shown ?? {};
    const pick = formatPick(this.#pick);
    const settings = this.#hasActed || pick !== formatPick(openingPick(this.#beat)) ? pick : '';
    const parts = [settings, reason === 'hold' && !isJudged && 'held', run && formatMoment(run.moment)];
    const explore = linkToTake(this.#options.lesson, take ?? script, run?.atMs ?? 0, id);
    return { hash: `#${id}?${settings}`, link: `#${id}?${parts.filter(Boolean).join('&')}`, explore };
  }

  /** The run is played only as far as the link's moment, so nothing that comes later is given away. */
  async #openAt(moment: LinkedMoment): Promise<RunEvent | undefined> {
    const { kind, script } = this.#beat;
    const isHeld = script.switch && this.#pick.timing && new URLSearchParams(this.#options.query).has('held');
    const opened = await this.#load(this.#pick, isHeld ? 'hold' : 'play');
    if (!opened) return undefined;
    const { run, take } = this.#shown!;
    // Links to an answered question used to have only their moment.
    const isPastQuestion = Number.isFinite(moment.atMs) && moment.atMs > Math.ceil(take.until.atMs) + 1;
    if (kind === 'ask' && !this.#hasActed && isPastQuestion) {
      this.#pick = script.shown;
      this.#hasActed = true;
      return this.#openAt(moment);
    }
    // Any move of the cursor would count as a choice of this run.
    if (formatMoment(run.moment) === formatMoment(moment))
      return opened.type === 'started' ? { type: 'moved' } : opened;
    return this.#judge(run.goToLinked(moment));
  }

  /** Dragging or choosing a value also makes the figure's only press. */
  get #pressedPick(): ReaderPick {
    const [first] = this.#beat.script.options;
    return first?.box === undefined ? this.#pick : { option: first.id, ...this.#pick };
  }

  /** The run that the words after the beat explain. */
  get #finalPick(): ReaderPick {
    const { script } = this.#beat;
    return shownTries(script).flat().at(-1) ?? script.shown;
  }

  get #nextPick(): ReaderPick {
    const { script, kind } = this.#beat;
    if (kind === 'ask' && !isTouched(this.#pick)) return script.shown;
    if (script.goals.length === 0 && script.drag) return withDragged(script, this.#pick, script.drag.max);
    if (script.goals.length === 0 || isSolved(script, this.#tries)) return this.#finalPick;
    return nextMove(script, this.#tries, this.#pick);
  }

  /** Plays no further than where the clock waits for the reader. */
  #play(screenMs: number): RunEvent | undefined {
    const { run, take } = this.#shown!;
    const untilWaitMs = take.wait ? run.screenMsUntil(take.wait) : 0;
    if (untilWaitMs <= 0 || screenMs < untilWaitMs) return this.#judge(run.advance(screenMs));
    run.goTo(take.wait!);
    this.#rate = 1;
    return this.#judge<RunEvent>({ type: 'blocked' });
  }

  #lingersOnOpening(): boolean {
    const { html, script } = this.#beat;
    const isFirst = !this.#hasBegun && !this.#hasActed && this.#shown!.run.frame(true).progress === 0;
    this.#hasBegun = true;
    return isFirst && Boolean(html) && timingOf(script, this.#pick) !== undefined;
  }

  /** Fixes are compared one after another, and a dragged run doesn't dwell on sentences that the reader knows. */
  #restsAtSentences(shown: ShownTake): boolean {
    const isCompared = this.#beat.kind === 'remedies' && !this.#beat.script.switch;
    return !isCompared && !shown.isRetold && shown.take.stops.length > 0;
  }

  /** A run that has been seen comes back at once, so that the reader can flip between two. */
  #try(pick: ReaderPick): RunChange {
    return this.#load(pick, findTry(this.#beat.script, this.#tries, pick) ? 'rest' : 'play');
  }

  /** The first press simulates the longest fault, and the second shortens it. */
  #toggleFault(): RunChange {
    const { script } = this.#beat;
    const { drag, fault } = script;
    const pick = this.#pick;
    const timing = timingOf(script, pick);
    const nowMs = faultInstantAfter(this.#shown?.run.atMs ?? script.fromMs);
    if (timing && isFaultActive(script, { pick, reason: this.#reason, shown: this.#shown })) {
      const forMs = Math.max(faultGridMs, this.#shown?.pick === pick ? nowMs - timing.fromMs : 0);
      return this.#load({ ...pick, timing: { ...timing, forMs } }, 'play', timing.fromMs + forMs - faultGridMs);
    }
    // After an earlier fault, the run goes back to where that began.
    const fromMs = Math.max(Math.ceil(script.fromMs), Math.min(nowMs, timing?.fromMs ?? Infinity));
    const canEnd = script.switch!.undo !== undefined;
    const forMs = canEnd && drag?.target === 'length' ? drag.max : fault!.timing.forMs;
    return this.#load({ ...pick, timing: { fromMs, forMs } }, canEnd ? 'hold' : 'play', fromMs + 1);
  }

  /** A run that has been waiting for the reader goes on from where it stands. Any other starts afresh. */
  #playOn(pick: ReaderPick): RunChange {
    const shown = this.#shown;
    const isHeld = shown?.reason === 'hold' && !shown.isJudged;
    if (!shown || !(isHeld || isWaiting(this.#beat.script, shown.pick))) return this.#load(pick, 'play');
    const isSame = isHeld && keyOfPick(this.#beat.script, pick) === keyOfPick(this.#beat.script, shown.pick);
    return this.#load(pick, 'play', Math.min(shown.run.atMs, isSame ? Infinity : (pick.timing?.fromMs ?? Infinity)));
  }

  /** A run of the reader's own stays, if it makes the point. The tries that they skipped still leave their marks. */
  async #conclude(): Promise<RunEvent | undefined> {
    const { script } = this.#beat;
    const verdict = this.#shown?.pick === this.#pick ? this.#shown.take.verdict : undefined;
    if (this.#isDone && verdict && verdict.goals.at(-1) !== false) return this.seek(Infinity);
    const event = await this.#load(this.#finalPick, 'rest');
    if (this.#isConcluded) return event;
    this.#isConcluded = true;
    for (const pick of shownTries(script).flat().slice(0, -1)) void this.#remember(pick);
    return event;
  }

  /** A failure only leaves a mark out. */
  async #remember(pick: ReaderPick): Promise<void> {
    const { script } = this.#beat;
    const { verdict, value } = (await this.#options.takes.judge?.(script, pick).catch(() => undefined)) ?? {};
    if (verdict) this.#tries = withTry(script, this.#tries, { pick, value, verdict, isTrail: false });
    this.onchange?.();
  }

  /** One run is simulated at a time, and the next is for whatever the reader wants by then. */
  #load(wanted: ReaderPick, reason: TakeReason, atMs?: number): Promise<RunEvent | undefined> {
    const pick = { ...wanted };
    this.#pick = pick;
    this.#reason = reason;
    return this.#simulations.add(async () => {
      if (this.#pick !== pick) return undefined;
      const { takes } = this.#options;
      const take = await this.#takeFor(pick, reason);
      // The worker starts on the next run while this one is drawn. That run's own turn reports a failure.
      if (this.#pick !== pick) takes(this.#beat.script, this.#pick).catch(() => undefined);
      return this.#show(take, { pick, reason }, atMs);
    });
  }

  async #takeFor(pick: ReaderPick, reason: TakeReason): Promise<Take> {
    const { kind, script } = this.#beat;
    const isAsking = kind === 'ask' && !isTouched(pick);
    // Playing the beat's own run chooses it, so that run needs its sentences from the start.
    const played = awaitsChoice(script, pick) ? { option: script.variant } : pick;
    const take = await this.#options.takes(script, isAsking ? script.shown : played);
    this.#history.add(keyOfPick(script, pick), take, reason === 'drag' || isAsking);
    if (reason === 'hold') return { ...take, wait: await this.#whereToEnd(take, pick, pick.timing!) };
    if (!isAsking) return take;
    const until = take.pressAt ?? take.from;
    return { ...take, until, verdict: undefined, stops: take.stops.filter(({ atMs }) => atMs <= until.atMs) };
  }

  /** @returns where the clock waits for the reader to end a fault: at its last sentence, if that is late enough for the goals. */
  async #whereToEnd(take: Take, pick: ReaderPick, { fromMs, forMs }: FaultTiming): Promise<RunMoment | undefined> {
    const latest = { atMs: fromMs + forMs - faultGridMs / 2 };
    if (take.until.atMs <= latest.atMs) return undefined;
    const stop = take.stops.findLast(({ atMs }) => atMs > fromMs + faultGridMs && atMs < latest.atMs);
    if (!stop) return latest;
    const timing = { fromMs, forMs: faultInstantAfter(stop.atMs) - fromMs };
    const { verdict } = await this.#options.takes(this.#beat.script, { ...pick, timing });
    return String(verdict?.goals) === String(take.verdict?.goals) ? stop : latest;
  }

  /** Once the reader has found the failure that a goal asks for, the rest of the slider gives nothing away. */
  #comparisons(pick: ReaderPick): ComparedTry[] {
    if (!this.#isActive) return [];
    const { grade, goals = [] } = this.#shown?.take.verdict ?? {};
    const { script } = this.#beat;
    const isFound = grade !== 'well' && script.goals.some(({ moves }, goal) => goals[goal] && moves.length === 1);
    const isRevealed = isFound || script.goals.length === 0;
    return comparisonsFor(script, this.#tries, pick, { startValue: this.#startValue, isRevealed });
  }

  /** Runs in the background, until the reader picks something else. A failure only leaves the rail less exact. */
  async #compare(shown: ShownTake): Promise<void> {
    const { script } = this.#beat;
    const { takes } = this.#options;
    const { judge } = takes;
    const made = new Set<string>();
    const next = (): ComparedTry | undefined =>
      this.#comparisons(shown.pick).find(({ pick }) => !made.has(keyOfPick(script, pick)));
    if (!judge || !next()) return;
    this.#comparing = shown;
    for (let wanted = next(); wanted && this.#pick === shown.pick; wanted = next()) {
      made.add(keyOfPick(script, wanted.pick));
      // The runs along the reader's own slider are drawn too, so that the next drag finds them in the cache.
      const isOnSlider = optionOf(script, wanted.pick) === optionOf(script, shown.pick);
      const result = await (isOnSlider ? takes : judge)(script, wanted.pick).catch(() => undefined);
      // The reader may by now be watching this very run.
      if (!result?.verdict || this.#pick !== shown.pick) break;
      const added = { ...wanted, value: result.value, verdict: result.verdict };
      // Goals and options don't wait for the rest of the rails.
      const isUrgent = !added.isTrail || !isSolved(script, this.#tries) || script.plot !== undefined;
      if (!isSpoiler(script, this.#tries, shown.pick, added)) this.#tries = withTry(script, this.#tries, added);
      if (isUrgent) this.onchange?.();
    }
    if (this.#comparing === shown) this.#comparing = undefined;
    this.onchange?.();
  }

  #show(take: Take, { pick, reason }: Pick<ShownTake, 'pick' | 'reason'>, atMs: number | undefined): RunEvent {
    const { kind, script } = this.#beat;
    // A run that just stops at its last sentence may go on in the next figure, so its timeline must not give that away.
    const isConcluded = kind === 'your-turn' || kind === 'remedies' || (script.rest ?? script.fault) !== undefined;
    const showsAftermath = isConcluded && take.verdict !== undefined;
    const opening = this.#hasActed ? undefined : openingEndOf(script, { take, pick });
    const run = new FinishedRun({ ...take, showsAftermath, opening, amendStrip: this.#history.amender() });
    this.#startValue ??= take.value;
    const sentences = take.stops.map(({ at }) => at).join();
    const isRetold = reason === 'replay' && this.#told.has(sentences);
    if (this.#hasActed && reason !== 'drag' && reason !== 'rest') this.#told.add(sentences);
    this.#shown = { take, run, pick, reason, isRetold, sentencesSeen: 0, isJudged: false };
    // The runs along the slider are simulated while this one plays, so that the next drag finds them.
    if (reason === 'replay' && take.verdict) {
      const own = findTry(script, this.#tries, pick);
      this.#shown.triesBefore = this.#tries.filter((each) => each !== own || !own.isTrail);
      this.#count(this.#shown);
    }
    if (atMs !== undefined) run.seek(atMs);
    this.#rate = rateOf(this.#shown, this.#restsAtSentences(this.#shown));
    if (awaitsChoice(script, pick)) return { type: 'blocked' };
    if (reason !== 'rest' && reason !== 'drag') return this.#judge({ type: run.isAtEnd ? 'finished' : 'started' });
    return take.verdict ? this.#judge(run.settle()) : { type: 'blocked' };
  }

  /** Follows every move of the cursor. A run becomes a try once its proof frame is reached. */
  #judge<Event extends RunEvent | undefined>(event: Event): Event | RunEvent {
    const shown = this.#shown!;
    // Playing the beat's own run chooses it.
    if (awaitsChoice(this.#beat.script, this.#pick)) this.#pick = shown.pick = { option: this.#beat.script.variant };
    const { run, take } = shown;
    shown.sentencesSeen = Math.max(shown.sentencesSeen, run.currentStop + 1);
    if (!run.isAtEnd) return event;
    if (!take.verdict) return this.#beat.script.switch ? event : { type: 'blocked' };
    if (shown.isJudged) return event;
    shown.isJudged = true;
    if (!shown.triesBefore) this.#count(shown);
    return event;
  }

  #count(shown: ShownTake): void {
    const { take, pick, reason } = shown;
    const added = { pick, value: take.value, verdict: take.verdict!, isTrail: reason === 'drag' };
    this.#tries = withTry(this.#beat.script, this.#tries, added);
    if (reason !== 'drag' && isTouched(pick)) void this.#compare(shown);
  }
}

function rateOf({ take, run, reason }: ShownTake, restsAtSentences: boolean): number {
  const untilWaitMs = take.wait ? run.screenMsUntil(take.wait) : 0;
  if (untilWaitMs > 0) return Math.min(1, untilWaitMs / timeToPressMs);
  const needsTime = !take.verdict || restsAtSentences || reason === 'hold';
  return needsTime ? 1 : Math.max(1, run.screenMsUntil(take.until) / longestWaitMs);
}
