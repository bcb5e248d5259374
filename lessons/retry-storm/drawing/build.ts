/** Reads a cascade from a run. A call's id tells its tries: `ana/asker#1.3.2` is the second try of the third. */
import { errorIn, isAnswered, isSuccess, requestsIn } from '../../../core/analysis/facts/calls.ts';
import { stepsOf } from '../../../core/analysis/facts/steps.ts';
import { columnsOf } from '../../../core/pictures/stage/paint/plan-across.ts';
import type { Stage, StageBox } from '../../../core/pictures/stage/stage.ts';
import { setValue, type Track } from '../../../core/pictures/stage/track.ts';
import { applyToBudget, openingBalance, tokensLeft } from '../../../core/machines/retry/budget.ts';
import { emits } from '../../../core/pictures/stage/read/actors.ts';
import { ownedBy } from '../../../core/pictures/stage/read/actors.ts';
import type { DrawingBuilder } from '../../../core/pictures/stage/read/drawing-builder.ts';
import { latest } from '../../../core/pictures/stage/read/open-tracks.ts';
import type { Run } from '../../../core/pictures/stage/read/run.ts';
import type { InputOf } from '../../../core/machines/catalogue.ts';
import { numberOf, textOf } from '../../../core/trace/fields.ts';
import { type CascadeCall, type CascadeLayer, longestHopMs, type StageCascade } from './data.ts';
import { crowdSteps } from './crowd-steps.ts';

const builder: DrawingBuilder<StageCascade> = {
  needsOnlyPlayedPart: true,
  summarize: crowdSteps,
  stream(stage, run, _options, speed) {
    const data = cascadeOf(stage, run);
    // It draws its own calls.
    return data && { stage: { ...stage, flights: [], clock: { speed, stretches: [] } }, data };
  },
};
export default builder;

/** @returns undefined, unless the boxes form a chain: the callers, a card for each layer that retries, and a service with a queue. */
function cascadeOf(stage: Stage, run: Run): StageCascade | undefined {
  const [callers, ...cards] = columnsOf(stage).flat();
  const service = cards.pop();
  if (callers?.kind !== 'panel' || service?.kind !== 'panel') return undefined;
  const layers = cards.flatMap((card) => layerOf(run, card) ?? []);
  const hasQueue = service.parts.some((part) => part.is === 'slots' && part.queue);
  if (!hasQueue || layers.length === 0 || layers.length < cards.length) return undefined;
  // A call is drawn before it reaches the service.
  const untilMs = stage.steps.at(-1)!.atMs + longestHopMs * (layers.length + 1);
  const calls = callsAt(run, service.id, layers, untilMs);
  if (!calls) return undefined;
  const questions = Object.keys(ownedBy(callers.members, run.actors)).flatMap((address) => questionsOf(run, address));
  return {
    callers: callers.id,
    service: service.id,
    layers,
    questions,
    ...calls,
    capacity: capacityOf(run, service.id),
    waitingRoom: numberOf(run.actors[service.id]?.input, 'waitingRoom'),
  };
}

/** The question of a caller who leaves has timed out, whatever becomes of it later. */
function questionsOf({ trace }: Run, address: string): CascadeCall[] {
  const steps = stepsOf(trace, address);
  const leftMs = steps.find(({ to }) => to === 'gone')?.atMs ?? Infinity;
  return requestsIn(steps).map((call): CascadeCall => {
    const { fromMs, toMs } = call;
    if (leftMs !== Infinity) return { fromMs, toMs: leftMs, outcome: 'timedOut' };
    return { fromMs, toMs, outcome: isAnswered(call) ? 'answered' : 'failed' };
  });
}

/** Limitation: the service has one worker. */
function capacityOf({ trace, actors }: Run, service: string): Track<number> {
  const capacity: Track<number> = [];
  for (const step of stepsOf(trace, service)) {
    const serviceMs = numberOf(step.from === null ? actors[service]?.input : step.event, 'serviceMs');
    if (serviceMs !== undefined) setValue(capacity, step, 1000 / serviceMs);
  }
  return capacity;
}

function layerOf(run: Run, { id, kind, members }: StageBox): CascadeLayer | undefined {
  const retry = Object.values(ownedBy(members, run.actors)).find(({ machine }) => machine.id === 'retry');
  const limit = numberOf(retry?.input, 'totalCalls');
  if (kind !== 'card' || !retry || limit === undefined || limit === Infinity) return undefined;
  const below = retry.wires?.['call']?.[0] ?? '';
  const budget = run.actors[below]?.machine.id === 'retryBudget' ? budgetAt(run, below) : undefined;
  return { box: id, limit, timeoutMs: numberOf(retry.input, 'tryTimeoutMs'), budget };
}

/** Limitation: it follows only a budget that calls earn, not one that answers do. */
function budgetAt({ trace, actors }: Run, address: string): CascadeLayer['budget'] {
  const { budget } = actors[address]!.input as InputOf<'retryBudget'>;
  const retries: Track<number> = [];
  const denied: Track<number> = [];
  let balance = openingBalance(budget);
  for (const step of stepsOf(trace, address)) {
    const entry = (numberOf(step.event, 'attempt') ?? 1) > 1 ? 'retry' : 'request';
    if (emits(step, 'call')) balance = applyToBudget(budget, balance, entry, step.atMs);
    setValue(retries, step, tokensLeft(budget, balance, step.atMs) / budget.perRetry);
    if (step.effects.some((effect) => errorIn(effect) === 'overBudget'))
      setValue(denied, step, (latest(denied) ?? 0) + 1);
  }
  return { retries, denied };
}

/** @returns undefined if a call hasn't come through every layer. */
function callsAt(
  run: Run,
  service: string,
  layers: CascadeLayer[],
  untilMs: number,
): Pick<StageCascade, 'leaves' | 'mostCalls'> | undefined {
  const count = layers.reduce((product, { limit }) => product * limit, 1);
  const leaves = Array.from({ length: count }, (): CascadeCall[] => []);
  const mostCalls: Track<number> = [];
  const callsByQuestion = new Map<string, number>();
  const open = new Map<string | undefined, CascadeCall>();
  function end(id: string | undefined, toMs: number, outcome: CascadeCall['outcome']): void {
    const call = open.get(id);
    if (call) Object.assign(call, { toMs, outcome });
    open.delete(id);
  }
  for (const step of stepsOf(run.trace, service)) {
    const { atMs, event, effects } = step;
    if (atMs > untilMs) break;
    const id = textOf(event, 'call') ?? '';
    if (event.type === 'cancel') end(id, atMs, 'timedOut');
    if (event.type === 'call') {
      const [question = '', ...tries] = id.split('.');
      const call: CascadeCall = { fromMs: atMs, toMs: Infinity, outcome: 'timedOut' };
      const calls = leaves[layers.reduce((leaf, { limit }, depth) => leaf * limit + Number(tries[depth]) - 1, 0)];
      if (!calls) return undefined;
      calls.push(call);
      open.set(id, call);
      callsByQuestion.set(question, (callsByQuestion.get(question) ?? 0) + 1);
      setValue(mostCalls, step, Math.max(latest(mostCalls) ?? 0, callsByQuestion.get(question)!));
    }
    for (const settled of effects.filter(({ type }) => type === 'settled'))
      end(textOf(settled, 'call'), atMs, isSuccess(settled) ? 'answered' : 'failed');
  }
  return { leaves, mostCalls };
}
