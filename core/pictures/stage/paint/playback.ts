import { ease, moving, type Pace, still } from './pen.ts';
import type { Stage, StageStep } from '../stage.ts';
import { hasHappened, type Instant, instantAt } from '../track.ts';

/** A place in a stage. All movement is a function of it, so going back and scrubbing need no code of their own. */
export interface StagePosition {
  step: number;
  /** How far the step has played, from 0 to 1. It is at rest by default. */
  progress?: number;
  /** A time between this step and the next, to which the reader has dragged the cursor. */
  atMs?: number;
  /** The last record at that time that has happened; by default, all have. */
  seq?: number;
  /** In continuous time: nothing is drawn halfway through an animation. */
  isStill?: boolean;
  /** For a still picture in continuous time, where messages are dots: labels those of the step, where there is room. */
  isLabelled?: boolean;
}

/** A time in a run that is shown without steps, such as one that is still going. */
export interface LivePosition {
  atMs: number;
  /** For reduced motion: nothing is drawn halfway through an animation. */
  isStill?: boolean;
}

/** A position, resolved for drawing. */
export interface StageMoment {
  /** It has no words or messages in continuous time, or while only time passes. */
  step: StageStep;
  pace: Pace;
  now: Instant;
  /** Whether the step has finished playing. */
  rests: boolean;
  /** For each message of the step, how far it has travelled, from 0 to 1. Undefined if it isn't shown. */
  travelled: (number | undefined)[];
  /** In continuous time, the step whose messages get labels. */
  labelled?: StageStep;
  /** While a step plays: how far a message has travelled that was sent at a share of the step's time. It is under way between 0 and 1. */
  flown?: (share: number, isReply: boolean) => number;
  /** What ended after this instant is still drawn, as an outline. */
  since: Instant;
}

/** A stretch of a step's animation: time passes, or a message travels. */
interface Leg {
  from: Instant;
  to: Instant;
  onScreenMs: number;
  message?: number;
}

const onScreen = { flightMs: 520, shortestWaitMs: 200, longestWaitMs: 1300, settleMs: 300 };
/** A story's reader watches dials drain, and presses buttons meanwhile. */
const inStories = { flightMs: 480, shortestWaitMs: 400, longestWaitMs: 3600, settleMs: 300 };
/** The longest animation that follows a change. It plays while a step settles. */
const longestTweenMs = 600;

/** @returns the position at a time, or at one of its records: the last step up to then. */
export function positionAt({ steps }: { steps: readonly Instant[] }, atMs: number, seq = Infinity): StagePosition {
  const step = Math.max(
    0,
    steps.findLastIndex((candidate) => hasHappened(candidate, { atMs, seq })),
  );
  const isAtTime = steps[step]!.atMs === atMs;
  if (seq === Infinity) return isAtTime ? { step } : { step, atMs };
  return isAtTime && steps[step]!.seq === seq ? { step } : { step, atMs, seq };
}

/** @returns how long a step takes to play. */
export function playingMs(stage: Stage, step: number): number {
  return legsOf(stage, step).reduce((sum, leg) => sum + leg.onScreenMs, 0);
}

/** @returns how long a step has played when it reaches a time. */
export function playedMsAt(stage: Stage, step: number, atMs: number): number {
  return onScreenAt(legsOf(stage, step), atMs);
}

function onScreenAt(legs: readonly Leg[], atMs: number): number {
  const shareOf = ({ from, to }: Leg) =>
    atMs > from.atMs ? Math.min(1, (atMs - from.atMs) / (to.atMs - from.atMs)) : 0;
  return legs.reduce((sum, leg) => sum + leg.onScreenMs * shareOf(leg), 0);
}

function blankStep(now: Instant): StageStep {
  return { ...now, text: '', focus: '', messages: [] };
}

function restingAt(now: Instant, step: StageStep, pace: Pace): StageMoment {
  return { step, now, pace, rests: true, travelled: [], since: now };
}

export function momentOf(stage: Stage, position: StagePosition | LivePosition): StageMoment {
  if (!('step' in position)) {
    const now = instantAt(position.atMs);
    return restingAt(now, blankStep(now), position.isStill ? still : moving);
  }
  const { step: index, progress = 1, atMs, seq = Infinity } = position;
  const step = stage.steps[index]!;
  if (stage.clock) {
    const now = { atMs: atMs ?? step.atMs, seq };
    // Playback may stop at a step or where the clock waits, so what changes there isn't left half drawn.
    const stopMs = Math.max(step.atMs, stage.clock.stretches.findLast(({ fromMs }) => fromMs <= now.atMs)?.fromMs ?? 0);
    const pace = position.isStill ? still : { settledMs: now.atMs - stopMs, aheadMs: 0 };
    const moment = restingAt(now, blankStep(now), pace);
    return position.isLabelled ? { ...moment, labelled: step } : moment;
  }
  // The step's sentence is still shown, so its messages stay too.
  if (atMs !== undefined)
    return { ...restingAt({ atMs, seq }, step, still), travelled: momentOf(stage, { step: index }).travelled };
  const legs = legsOf(stage, index);
  let leftMs = progress * playingMs(stage, index);
  const parts = legs.map(({ onScreenMs }) => {
    leftMs -= onScreenMs;
    return progress >= 1 ? 1 : 1 + leftMs / onScreenMs;
  });
  const current = Math.max(
    0,
    parts.findLastIndex((part) => part >= 0),
  );
  const { from, to } = legs[current]!;
  const part = Math.min(1, parts[current]!);
  const now = part === 1 ? to : { atMs: from.atMs + (to.atMs - from.atMs) * part, seq: from.seq };
  const travelled = step.messages.map(({ ended, sent }, message) => {
    if (!ended) return hasHappened(sent, now) ? 0 : undefined;
    const flown = parts[legs.findIndex((leg) => leg.message === message)]!;
    return flown < 0 ? undefined : ease(flown);
  });
  const settledMs = progress >= 1 ? 0 : now.atMs - (stage.steps[index - 1] ?? step).atMs;
  const pace = { settledMs, aheadMs: Math.max(0, parts.at(-1)!) * longestTweenMs };
  const isWaiting = stage.isStory && current === 0 && legs.length > 1 && legs[0]!.message === undefined;
  return {
    step: isWaiting ? { ...step, text: '', focus: '', isHarm: false } : step,
    now,
    pace,
    rests: progress >= 1,
    ...(progress < 1 && { flown: trafficClock(legs, progress) }),
    travelled,
    since: sinceOf(stage, index),
  };
}

/** Real latency is too short to see, so a request sets out early to arrive at its time, and a reply leaves then. */
function trafficClock(legs: readonly Leg[], progress: number): NonNullable<StageMoment['flown']> {
  const [startMs, endMs, totalMs] = [legs[0]!.from.atMs, legs.at(-1)!.to.atMs, onScreenAt(legs, Infinity)];
  const flightMs = Math.min(onScreen.flightMs, totalMs / 3);
  return (share, isReply) => {
    const turnsMs =
      flightMs + (onScreenAt(legs, startMs + (endMs - startMs) * share) / totalMs) * (totalMs - 2 * flightMs);
    return (progress * totalMs - turnsMs) / flightMs + Number(!isReply);
  };
}

/** A deleted znode stays until the news of it has arrived, and that message may have left in an earlier step. */
function sinceOf({ steps }: Stage, index: number): Instant {
  const { messages } = steps[index]!;
  const before = steps.slice(Math.max(0, index - 2), index);
  return before.findLast((step) => messages.every(({ sent }) => !hasHappened(sent, step))) ?? before[0] ?? steps[0]!;
}

function legsOf({ steps, isStory }: Stage, index: number): Leg[] {
  const { flightMs, shortestWaitMs, longestWaitMs, settleMs } = isStory ? inStories : onScreen;
  const step = steps[index]!;
  const legs: Leg[] = [];
  let from: Instant = steps[index - 1] ?? step;
  /** The messages of a crowd overlap, so keep the clock from running backwards or past the step. */
  const within = (wanted: Instant): Instant => {
    const later = hasHappened(wanted, from) ? from : wanted;
    return hasHappened(later, step) ? later : step;
  };
  const advance = (wanted: Instant, onScreenMs: number, message?: number): void => {
    const to = within(wanted);
    legs.push({ from, to, onScreenMs, message });
    from = to;
  };
  const wait = (until: Instant): void => {
    const gapMs = Math.min(until.atMs, step.atMs) - from.atMs;
    if (gapMs >= 50) advance(until, Math.min(longestWaitMs, shortestWaitMs + gapMs / 4));
  };
  for (const [message, { sent, ended }] of step.messages.entries()) {
    if (!ended) continue;
    wait(sent);
    from = within(sent);
    advance(ended, flightMs, message);
  }
  wait(step);
  from = step;
  // Without a message to watch, a story's step still needs time to be noticed.
  advance(step, settleMs + (isStory && step.messages.length === 0 ? flightMs : 0));
  return legs;
}
