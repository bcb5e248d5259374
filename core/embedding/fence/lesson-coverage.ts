/** What a figure's run of a lesson leaves untested. */
import { isLesson } from '../../../lessons/kit/lesson.ts';
import type { Model } from '../../../lessons/kit/model.ts';
import { actorsIn, type Choices, play } from '../../../lessons/kit/run.ts';
import { recordsOfKind } from '../../analysis/facts/steps.ts';
import { shapeOf } from '../../analysis/search/attempts.ts';
import { activeTimes } from '../../authoring/language/judge/missed-faults.ts';
import type { Coverage, Untested } from '../../authoring/language/judge/untested.ts';
import type { LineWarning } from '../../authoring/language/parse/script.ts';
import { viewOf } from '../../pictures/frame/figure/run.ts';
import { wordsOf } from '../../pictures/lanes/words-of.ts';
import { type Decision, formatDecision } from '../../simulator/scenario/decision.ts';
import { type Fault, isServer, partiesOf } from '../../simulator/scenario/faults.ts';
import { messageNames } from '../../trace/message-names.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import type { Trace } from '../../trace/record.ts';

interface FigureLines {
  /** That of the setting `do`. */
  faults: number | undefined;
  /** Those of the claims that hold, unless the run does harm. */
  clear: readonly number[];
  /** Whether they are the author's `expect no harm`. A lesson's own claims may be about work that stays undone. */
  expectsNoHarm: boolean;
}

export function lessonCoverage(model: Model, choices: Choices, trace: Trace, lines: FigureLines): Coverage {
  const untested = lines.faults === undefined ? [] : missedDecisions(model, choices, trace, lines.faults);
  const isUndone = lines.expectsNoHarm && isLesson(model) && model.story.work(trace).verdict !== 'holds';
  const says = 'The lesson’s work isn’t done in this run, so the absence of harm says little.';
  const caveats = isUndone ? lines.clear.map((line): LineWarning => ({ line, code: 'not-at-risk', says })) : [];
  return { untested, undecided: untested.length > 0 ? lines.clear : [], caveats };
}

function missedDecisions(model: Model, choices: Choices, trace: Trace, line: number): Untested[] {
  const changesNothing = (decision: Decision): boolean => {
    const without = play(model, { ...choices, decisions: choices.decisions.filter((other) => other !== decision) });
    return shapeOf(without.records) === shapeOf(trace.records);
  };
  return choices.decisions.flatMap((decision): Untested[] => {
    const why = whyMissed(decision, model, trace);
    // A client with nothing to do may still own a znode that others wait for.
    if (why === undefined || !changesNothing(decision)) return [];
    return [{ line, code: 'fault-hits-nothing', says: `The fault ${formatDecision(decision)} hits nothing: ${why}.` }];
  });
}

function whyMissed(decision: Decision, model: Model, trace: Trace): string | undefined {
  if (decision.type === 'fault') return whyIdle(decision.fault, model, trace);
  if (!('message' in decision)) return undefined;
  const nameOf = messageNames();
  const isSent = recordsOfKind(trace, 'send').some((sent) => [nameOf(sent), sent.seq].includes(decision.message));
  return isSent ? undefined : 'no such message is sent';
}

function whyIdle(fault: Fault, model: Model, trace: Trace): string | undefined {
  const { fromMs, toMs } = fault;
  if (toMs === fromMs && (fault.type === 'pause' || fault.type === 'partition')) return 'it lasts no time';
  const actors = actorsIn(model, trace);
  const run = viewOf(trace, wordsOf(actors));
  if (fromMs > run.endMs) return `the run ends at ${run.instant(run.endMs)}`;
  const later = recordsOfKind(trace, 'send').filter(({ atMs }) => atMs >= fromMs);
  const ends = later.flatMap(({ actor, to }) => [actor, to]).filter((address) => machineOf(address) !== 'session');
  const isDone = (who: string): boolean =>
    !ends.some((address) => participantOf(address) === who) &&
    activeTimes(who, false, run, { starts: {} }).every((active) => active.toMs < fromMs);
  const targets = partiesOf(fault).filter((who) => !isServer(who));
  if (targets.length === 0)
    return Object.keys(actors).map(participantOf).every(isDone) ? 'the work is over' : undefined;
  const done = targets.find(isDone);
  return done === undefined ? undefined : `${run.whoIs(done)} has nothing left to do`;
}
