/** Checks the names in a lesson's story. Playing it isn't enough: a reply is only read in the runs that it fits. */
import { oncePerTrace, stepsInto, stepsOf } from '../../../core/analysis/facts/steps.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { timeIn } from '../../../core/trace/time-in.ts';
import type { Lesson } from '../lesson.ts';
import { storyStage } from '../story-stage.ts';
import { commonEvents } from './events.ts';
import { placeholder, untilIn } from './numbers.ts';
import { knownName } from './problems.ts';
import type { BeatScript } from './story.ts';

export interface NameScope {
  lesson: Lesson;
  script: BeatScript;
  trace: Trace;
}

const participantsOf = oncePerTrace(({ records }) => [...new Set(records.map(({ actor }) => participantOf(actor)))]);

/** @param others the names that are allowed besides events. */
function checkEvent(kind: string, name: string, { lesson, trace }: NameScope, others: readonly string[]): void {
  const own = [...Object.keys(lesson.story.events), ...others];
  if (own.includes(name)) return;
  const endings = Object.keys(commonEvents).map((event) => `-${event}`);
  const ending = endings.find((each) => name.endsWith(each));
  const participants = participantsOf(trace);
  const subject = participants.find((participant) => name.startsWith(`${participant}-`));
  if (ending) knownName('participant', name.slice(0, -ending.length), participants);
  else knownName(kind, name, subject ? [...own, ...endings.map((each) => subject + each)] : own);
}

function faultNames(name: string, { script }: NameScope, names: string[]): string[] {
  if (script.fault) return names;
  if (names.includes(name)) throw new RangeError(`"${name}" needs a fault in this beat: "fault: NAME at 2 s for 20 s"`);
  return [];
}

export function checkMoment(moment: string, scope: NameScope): void {
  if (timeIn(moment) !== undefined) return;
  const { event } = untilIn(moment);
  checkEvent('event', event, scope, ['the end', ...faultNames(event, scope, ['fault-starts', 'fault-ends'])]);
}

export function checkState(actor: string, state: string, trace: Trace): void {
  knownName('actor', actor, [...new Set(stepsOf(trace).map((step) => step.actor))]);
  if (stepsInto(trace, actor, state).length === 0)
    knownName('state', state, [...new Set(stepsOf(trace, actor).map(({ to }) => to))]);
}

export function checkCondition(condition: string, scope: NameScope): void {
  const { story, variants } = scope.lesson;
  const runs = [...scope.script.options, ...variants].map(({ id }) => id);
  if (condition === 'else' || runs.includes(condition)) return;
  const known = ['harm', 'unfixed', ...Object.keys({ ...story.conditions, ...story.claims }), ...runs];
  for (const part of condition.split(' and ')) checkEvent('condition', part.replace(/^not /, ''), scope, known);
}

export function checkNumbers(text: string, scope: NameScope): void {
  const { story, knobs, variants } = scope.lesson;
  const known = Object.keys({ ...story.numbers, ...knobs, ...story.claims });
  for (const quoted of [...text.matchAll(placeholder)].flatMap(([, , names]) => names!.split(' - '))) {
    const [, run, name = ''] = /^(?:(.+)\/)?(?:(?:value|token) of )?(.*)$/.exec(quoted) ?? [];
    if (run) knownName('variant', run, ['ghost', ...variants.map(({ id }) => id)]);
    const ofFault = faultNames(name, scope, ['fault-starts', 'fault-ends', 'fault-length']);
    checkEvent('number', name, scope, [...known, ...ofFault]);
  }
}

/** Building a stage is slow, so each run's boxes are remembered. */
const boxesBySpeed = oncePerTrace(() => new Map<number | undefined, string[]>());

export function boxNames({ lesson, trace, script: { speed } }: NameScope): string[] {
  const remembered = boxesBySpeed(trace);
  if (!remembered.has(speed)) {
    const { boxes, drawing } = storyStage(lesson, trace, { speed });
    remembered.set(speed, [...boxes.map(({ id }) => id), ...(drawing?.areas ?? [])]);
  }
  return remembered.get(speed)!;
}
