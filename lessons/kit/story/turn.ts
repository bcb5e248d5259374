/**
 * What the reader can do to the run: the settings of "your turn", and of "break it", which does the same to a fix.
 *
 *     set: silenceMs 0 s             initial knobs, where they differ from the story's run
 *     press ana: Freeze Ana          an offer in a lane of the figure; the lines up to the next "press" belong to it
 *     set: silenceMs 5 s             what it does to the run: a knob and its value, or the name of a choice
 *     arrow ana: 2                   puts its button by the second arrow that leaves this lane
 *     drag ana: silenceMs from 1 s to 20 s after ana-freezes
 *                                    a handle that sets a knob to a time after an event, or after another knob.
 *                                    Without "after" the time is absolute; "from … to …" may be left out
 *     steps: workers 5, 20, 60       a slider under the text, or buttons for named choices
 *     plot: Bo waits {bo-takes-the-lock - ana-freezes}
 *                                    each try leaves a dot at this number, over the last handle or the slider
 *     fixes: polling, corrected      the variants that "break it" offers; by default, all remedies
 *
 * Without controls of its own, "break it" has the settings of "your turn".
 *
 * Settings above the first "press" apply from the start. A reply names an event of the run (`late-write`) or the offer
 * that was taken (`Freeze Ana`). `just` before either marks what the reader is asked to find. `rule` is what the tries
 * add up to, and appears with the curve. In "break it", `corrected/late-write` and `corrected/rule` are for one fix only.
 * `typo-ships ✗` marks a failure that the lesson's goal doesn't count.
 */

import type { Knobs, Trace } from '../../../core/trace/record.ts';
import {
  isWanted,
  type TurnReply,
  type KnobGrip,
  type Offer,
  type SteppedKnob,
  type ReaderTurn,
  type Turned,
} from './story.ts';
import type { Lesson } from '../lesson.ts';
import { type Attempt, type BeatSetting, type BeatText, settingOf } from './markdown.ts';
import { amountOf } from './amount-of.ts';
import { claimOf, fillIn, measure, momentOf } from './numbers.ts';
import { choose } from '../choose.ts';
import { timeIn } from '../../../core/trace/time-in.ts';
import { recordOf } from './events.ts';

/** A "break it" beat without controls of its own has those of "your turn". */
export function withControls(beat: BeatText, beats: readonly BeatText[]): BeatText {
  if (beat.kind !== 'break it' || beat.settings.some(({ key }) => ['press', 'drag', 'steps'].includes(key)))
    return beat;
  const inherited = beats.find(({ kind }) => kind === 'your turn')?.settings ?? [];
  const isOwn = ({ key }: BeatSetting) => key !== 'set' && settingOf(beat, key) !== undefined;
  return { ...beat, settings: [...beat.settings, ...inherited.filter((setting) => !isOwn(setting))] };
}

type TurnControls = Omit<ReaderTurn, 'answers' | 'rules'>;

/** @param trace the story's run. */
export function turnIn(
  settings: readonly BeatSetting[],
  lesson: Lesson,
  lanes: readonly string[],
  trace: Trace,
  attempt: Attempt,
): TurnControls {
  const turn: TurnControls = { knobs: {}, grips: [], offers: [] };
  let current: Turned = turn;
  const laneIn = ({ key, lane }: BeatSetting) => {
    if (lanes.includes(lane)) return lane;
    throw new RangeError(
      `"${key}" takes a lane of the figure: "${key} ${lanes[0]}: …"; the lanes are: ${lanes.join(', ')}`,
    );
  };
  function take(setting: BeatSetting): void {
    const { key, text } = setting;
    if (key === 'set') Object.assign(current.knobs, valueIn(text, lesson));
    if (key === 'steps') turn.stepped = steppedIn(text, lesson);
    if (key === 'plot') turn.plot = plotIn(text, lesson, trace);
    if (key === 'drag') current.grips.push(gripIn(text, laneIn(setting), lesson, trace));
    if (key === 'arrow') {
      const offer = turn.offers.at(-1);
      if (!offer || !/^[1-9]\d*$/.test(text))
        throw new RangeError('"arrow" belongs below "press", and takes a number from 1');
      offer.arrow = { from: laneIn(setting), nth: Number(text) };
    }
    if (key === 'press') {
      const offer = { lane: laneIn(setting), words: text, knobs: {}, grips: [] };
      turn.offers.push(offer);
      current = offer;
    }
  }
  for (const [at, setting] of settings.entries())
    attempt(setting.line, undefined, () => {
      take(setting);
      if (setting.key === 'press' && !['set', 'drag'].includes(settings[at + 1]?.key ?? ''))
        throw new RangeError('"press" needs "set:" or "drag" below it, or it does nothing');
    });
  const storyKnobs = trace.header.knobs;
  if (turn.stepped) turn.knobs[turn.stepped.knob] ??= turn.stepped.steps[0]!.value;
  for (const { knobs, grips } of [turn, ...turn.offers])
    for (const id of grips.flatMap(({ knob, after }) => [knob, after]))
      if (typeof id === 'string') knobs[id] ??= turn.knobs[id] ?? storyKnobs[id]!;
  for (const offer of turn.offers) {
    const header = { ...trace.header, knobs: { ...storyKnobs, ...turn.knobs, ...offer.knobs } };
    offer.words = fillIn(offer.words, lesson, { ...trace, header }, () => trace);
  }
  return turn;
}

/** @returns the knobs that identify a run in which an offer was taken: those it sets, except any that can be dragged further. */
export function setBy(offer: Offer | undefined): Knobs | undefined {
  const set = Object.entries(offer?.knobs ?? {}).filter(([id]) => !offer!.grips.some(({ knob }) => knob === id));
  return set.length > 0 ? Object.fromEntries(set) : undefined;
}

function gripIn(text: string, lane: string, lesson: Lesson, trace: Trace): KnobGrip {
  const [, knob = '', from, to, after] = /^(\w+)(?: from (.+?) to (.+?))?(?: after (\S+))?$/.exec(text) ?? [];
  const times = Object.keys(lesson.knobs).filter((id) => lesson.knobs[id]!.unit === 'ms');
  if (!times.includes(knob))
    throw new RangeError(`"drag" takes "KNOB from 1 s to 9 s after EVENT"; knobs are: ${times.join(', ')}`);
  const { label, plainLabel = label, min, max, step = 1 } = lesson.knobs[knob]!;
  const limit = (time: string | undefined, own: number) => (time ? valueIn(`${knob} ${time}`, lesson)[knob]! : own);
  const isKnob = after === undefined || times.includes(after);
  const start = isKnob ? (after ?? 0) : momentOf(after, lesson, trace);
  const [minMs, maxMs] = [limit(from, min), limit(to, max)];
  return { lane, knob, label: minMs > 0 ? plainLabel : label, after: start, minMs, maxMs, stepMs: step };
}

/** @param text `perSecond 10, 50, 100`. @throws {RangeError} when the text is not in that form. */
function steppedIn(text: string, lesson: Lesson): SteppedKnob {
  const [, knob = '', values = ''] = /^(\w+) (.+, .+)$/.exec(text) ?? [];
  const found = Object.hasOwn(lesson.knobs, knob) ? lesson.knobs[knob] : undefined;
  if (!found) throw new RangeError(`"steps:" takes "KNOB 1, 2, 3"; knobs are: ${Object.keys(lesson.knobs).join(', ')}`);
  const steps = values.split(', ').map((text) => {
    const value = valueIn(`${knob} ${text}`, lesson)[knob]!;
    return { value, name: found.choices?.[value - found.min] ?? amountOf(value, found.unit) };
  });
  return { label: found.label, knob, unit: found.unit, isChoice: found.choices !== undefined, steps };
}

/** @param text `Bo waits {bo-takes-the-lock}`. @throws {RangeError} when the text is not in that form, or names nothing. */
function plotIn(text: string, lesson: Lesson, trace: Trace): NonNullable<ReaderTurn['plot']> {
  const [, label, quantity] = /^(.+?) \{([^{}]+)\}$/.exec(text) ?? [];
  if (!label || !quantity) throw new RangeError('"plot:" takes a label and a number: "Bo waits {bo-takes-the-lock}"');
  measure(quantity, lesson, trace);
  return { label, quantity };
}

/**
 * @param text `silenceMs 5 s`, `workers 20`, or the name of a choice: `outage goes down`.
 * @returns that knob with its value. @throws {RangeError} when the lesson has no such knob, or the value is out of
 * range.
 */
export function valueIn(text: string, lesson: Lesson): Knobs {
  const [, id = text, value = ''] = /^(\w+) (.+)$/.exec(text) ?? [];
  const { knobs } = choose(lesson, { knobs: [[id, String(timeIn(value) ?? value)]] });
  return { [id]: knobs[id]! };
}

/**
 * The reply to a reader's try: the first answer that fits its run, as HTML, and whether that's what they were asked to find.
 *
 * @param oneLess simulates the run with the dragged knob one step lower, which "just" compares with.
 */
export function replyToTry(
  lesson: Lesson,
  answers: readonly TurnReply[],
  trace: Trace,
  oneLess: () => Trace,
): { html: string; isSought: boolean } {
  const answer = answers.find((answer) => {
    if (!isCalledFor(answer, lesson, trace)) return false;
    return !isWanted(answer) || answer.knobs !== undefined || !isCalledFor(answer, lesson, oneLess());
  });
  if (!answer) return { html: '', isSought: false };
  return { html: fillIn(answer.html, lesson, trace, () => trace), isSought: isWanted(answer) };
}

/** Whether the offer was taken, the event happens, or the claim holds. @throws {RangeError} when it is none of these. */
export function isCalledFor({ when, knobs, variant }: TurnReply, lesson: Lesson, trace: Trace): boolean {
  if (variant !== undefined && variant !== trace.header.variant) return false;
  if (knobs) return Object.entries(knobs).every(([id, value]) => trace.header.knobs[id] === value);
  const what = when.replace(/^just /, '');
  if (what === 'else') return true;
  const claim = claimOf(what, lesson);
  if (claim) return claim.check(trace.header.knobs)(trace).verdict === 'holds';
  return recordOf(what, lesson.story.events, trace) !== undefined;
}
