/**
 * The settings and items of a beat on the stage. A moment is `EVENT`, `just before EVENT`, `2 s after EVENT`, `1.9 s` or `the end`.
 *
 *     run: crowd                         the variant
 *     set: silenceMs 0 s                 a knob
 *     from: MOMENT                       where playback starts
 *     until: MOMENT                      where it ends, if that is after the last stop
 *     speed: 4                           virtual seconds a second; without it, playback goes message by message
 *     axis: 30 s                         where the timeline ends
 *     lanes: ana bo                      the timeline's lanes
 *     ghost: as-written                  a variant to compare with
 *     slider: workers 5, 20, 60          values of a knob that the reader chooses from
 *     press ana: Freeze Ana              a button; "run", "set" and these two below it say what it does
 *                                        “Show me” presses the one that ends in ✓, or else the first
 *     hold: silenceMs from ana-freezes   sets this knob to the time from the event to the second press
 *     release: Wake her                  the label for the second press
 *
 *     - at MOMENT [BOXES]: SENTENCE      a stop: the sentence appears, and the run plays up to the moment
 *     - if EVENT OR CLAIM: REPLY         the first reply that fits is shown; `✗` marks a failure that isn't harm
 *     - else: REPLY
 *     - Freeze Ana/at …                  for one press or remedy only
 */
import { timeIn } from '../../../core/trace/time-in.ts';
import type { Lesson } from '../lesson.ts';
import { baseline, variantOf } from '../model.ts';
import { amountOf } from './amount-of.ts';
import type { Attempt, BeatSetting, Item } from './markdown.ts';
import { valueIn } from './replies.ts';
import type { BeatScript, ScriptStop, StoryOption, StorySlider, TurnReply } from './story.ts';

/** @returns a script without stops or replies. */
export function scriptIn(settings: readonly BeatSetting[], lesson: Lesson, attempt: Attempt): BeatScript {
  const script: BeatScript = {
    variant: baseline,
    knobs: {},
    fromMs: 0,
    options: [],
    stops: [],
    replies: [],
    shown: {},
  };
  for (const setting of settings) attempt(setting.line, undefined, () => apply(script, setting, lesson));
  const [first] = script.options;
  return {
    ...script,
    shown: first ? { option: first.id, ...script.shown } : { value: script.slider?.steps.at(-1)?.value },
  };
}

function apply(script: BeatScript, { key, text, box }: BeatSetting, lesson: Lesson): void {
  const run = script.options.at(-1) ?? script;
  if (key === 'run') run.variant = variantOf(lesson, text).id;
  if (key === 'set') Object.assign(run.knobs, valueIn(text, lesson));
  if (key === 'from' || key === 'until') script[key] = text;
  if (key === 'speed')
    script.speed = text === 'steps' ? undefined : positive(Number(text), '"speed: 4" or "speed: steps"');
  if (key === 'axis') script.axisMs = positive(timeIn(text), '"axis: 30 s"');
  if (key === 'lanes') script.lanes = text.split(' ');
  if (key === 'ghost') script.ghost = variantOf(lesson, text).id;
  if (key === 'slider') script.slider = sliderIn(text, lesson);
  if (key === 'press') addPress(script, text, box);
  if (key === 'release') lastPress(script, key).release = text;
  if (key === 'hold') {
    const [knob = '', from] = text.split(' from ');
    if (from === undefined) throw new RangeError('"hold" takes "KNOB from EVENT"');
    lastPress(script, key).hold = { knob: knobNamed(knob, lesson), from };
  }
}

function addPress(script: BeatScript, text: string, box: string): void {
  const label = text.replace(/ ✓$/, '');
  script.options.push({ id: label, label, box, variant: script.variant, knobs: {} });
  if (label !== text) script.shown = { option: label };
}

function positive(value: number | undefined, example: string): number {
  if (value !== undefined && value > 0) return value;
  throw new RangeError(`write it as in ${example}`);
}

function lastPress({ options }: BeatScript, key: string): StoryOption {
  if (options.length === 0) throw new RangeError(`"${key}" belongs below "press"`);
  return options.at(-1)!;
}

function knobNamed(id: string, { knobs }: Lesson): string {
  if (Object.hasOwn(knobs, id)) return id;
  throw new RangeError(`unknown knob "${id}"; expected one of: ${Object.keys(knobs).join(', ')}`);
}

function sliderIn(text: string, lesson: Lesson): StorySlider {
  const [, knob, values = ''] = /^(\w+) (.+, .+)$/.exec(text) ?? [];
  if (knob === undefined) throw new RangeError('"slider" takes "KNOB 1, 2, 3"');
  const { label, plainLabel = label, choices, min, unit } = lesson.knobs[knobNamed(knob, lesson)]!;
  const steps = values.split(', ').map((written) => {
    const value = valueIn(`${knob} ${written}`, lesson)[knob]!;
    return { value, name: choices?.[value - min] ?? amountOf(value, ['ms', '%'].includes(unit) ? unit : '') };
  });
  return { label: plainLabel, knob, steps };
}

/** @returns undefined for an item of another kind, such as a choice. */
export function stopOrReplyIn({ key }: Item, html: string): ScriptStop | TurnReply | undefined {
  const [, option, rest = key] = /^(.+?)\/((?:at |if |else).*)$/.exec(key) ?? [];
  const [, at, look] = /^at (.+?)(?: \[(.+)\])?$/.exec(rest) ?? [];
  if (at !== undefined) return { at, option, look: look?.split(' ') ?? [], html };
  const [found, when = 'else', cross] = /^(?:if (\S+)|else)( ✗)?$/.exec(rest) ?? [];
  return found === undefined ? undefined : { when, option, isAmiss: cross !== undefined, html };
}
