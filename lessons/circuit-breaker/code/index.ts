import { isSuccess } from '../../../core/analysis/facts/calls.ts';
import type { Step } from '../../../core/analysis/facts/steps.ts';
import { failureLimit } from '../../../core/machines/breaker/window.ts';
import { flawNotes } from '../../../core/pictures/stage/flaw-notes.ts';
import { addressOf, emits, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import {
  blameAt,
  type ChooseCode,
  ownSteps,
  type Program,
  valuesIn,
} from '../../../core/pictures/stage/read/code/listing.ts';
import { numberOf } from '../../../core/trace/fields.ts';
import { listing } from '../../kit/code/listing.ts';
import { byRate, cockatiel, counting, fallback, inARow, slowCalls } from './printed.ts';

const isFailure = ({ event }: Step) => event.type === 'settled' && !isSuccess(event);

export const code: ChooseCode = (program) => {
  const rules = inputOf(program.own, 'breaker')?.rules;
  if (!rules) return undefined;
  const { closes, reopens, extras } = rules.halfOpen;
  const limit = failureLimit(rules.trips) ?? 0;
  const countIn = ({ values }: Step) => numberOf(values, 'failures')?.toString().concat(` of ${limit}`);
  const trialCalls = 'completed' in closes ? closes.completed : closes.successes;
  // A breaker handles many calls at once, so its effects tell which line is current.
  const details = {
    request: { literals: [inputOf(program.own, 'callTimeout')?.totalMs ?? 0] },
    refuse: { when: ({ from, to }: Step) => from === to },
    trial: { literals: [trialCalls, (failureLimit(reopens) ?? 1) - 1] },
    call: { when: (step: Step) => emits(step, 'call') || (step.from !== step.to && !isFailure(step)) },
    fail: { when: isFailure },
    limit: { literals: [limit], values: valuesIn(program, 'breaker', countIn) },
    open: { literals: [rules.open.firstMs] },
  };
  if (rules.slowMs !== undefined) return listing('breaker', slowCalls, details);
  if (extras === 'queue') return listing('breaker', cockatiel, details);
  if (rules.window.kind === 'consecutive') return listing('breaker', inARow, details);
  if (rules.window.kind === 'cumulative') {
    const flaw = () => blameAt(needlessOpening(program), flawNotes.cumulativeCount);
    return listing('breaker', counting, { ...details, fail: { when: isFailure, flaw } });
  }
  const around = addressOf(program.own, 'fallback') === undefined ? [] : [{ text: '' }, ...fallback.lines];
  return listing('breaker', { lines: [...byRate.lines, ...around] }, details);
};

/** A service that answers this share of its calls is healthy. */
const healthyShare = 0.9;

/** @returns where the breaker first opens, if the service has been healthy, and has just answered a call. */
function needlessOpening(program: Program): Step | undefined {
  let [answers, successes, wasSuccess] = [0, 0, false];
  for (const step of ownSteps(program, 'breaker')) {
    if (step.to.startsWith('open')) return wasSuccess && successes >= healthyShare * answers ? step : undefined;
    if (step.event.type !== 'settled') continue;
    wasSuccess = isSuccess(step.event);
    answers++;
    if (wasSuccess) successes++;
  }
  return undefined;
}
