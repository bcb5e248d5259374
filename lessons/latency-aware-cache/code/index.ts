import { type Step, stepsOf } from '../../../core/analysis/facts/steps.ts';
import type { CacheInput } from '../../../core/machines/cache/cache.ts';
import { addressOf, emits, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import {
  blameAt,
  type ChooseCode,
  ownSteps,
  type Program,
  states,
} from '../../../core/pictures/stage/read/code/listing.ts';
import { numberOf } from '../../../core/trace/fields.ts';
import { listing, type Printed } from '../../kit/code/listing.ts';
import * as printed from './printed.ts';

type Lookup = Printed<
  'lookUp' | 'keep' | 'query' | 'limit' | 'skip' | 'skipped' | 'share' | 'recall' | 'refresh' | 'age'
>;

// A cache handles many calls at once, so its effects tell which line is current.
const asks = (address: string) => (step: Step) =>
  step.effects.some(({ type, to }) => type === 'call' && to === address);
const goesStraightTo = (address: string) => (step: Step) => step.event.type === 'call' && asks(address)(step);
const asksNobody = (step: Step) => step.event.type === 'call' && !emits(step, 'call');

export const code: ChooseCode = (program) => {
  const input = inputOf(program.own, 'cache');
  if (!input) return undefined;
  const { rules, store, source, warm } = input;
  const limit = numberOf(program.actors[source]?.input, 'maxConcurrent');
  const isUnguarded = limit === undefined && !rules.bypass?.consulted;
  const overload = () => blameAt(longQueue(program), warm && !rules.keeps.fallback ? 'never stored' : 'no limit');
  const wrappers = [...(rules.singleFlight ? [printed.shared] : []), ...(rules.staleMs > 0 ? [printed.lastKnown] : [])];
  const files: Lookup[] = [lookupOf(input, limit !== undefined), ...wrappers];
  const lines = files.flatMap((file, index) => (index === 0 ? file.lines : [{ text: '' }, ...file.lines]));
  return listing('cache', { lines } satisfies Lookup, {
    lookUp: { when: asks(store), literals: [rules.storeTimeoutMs] },
    keep: { literals: [rules.ttlMs] },
    query: { when: asks(source), ...(isUnguarded && { flaw: overload }) },
    limit: { literals: [limit ?? 0] },
    skip: { flaw: () => blameAt(skipAfterRecovery(program, source), 'never measured again') },
    skipped: { when: goesStraightTo(source) },
    // With a local cache, the calls overlap too much for a current line to be read.
    share: warm ? {} : { at: states('cache', 'quiet', 'timing'), when: (step) => asksNobody(step) && !rules.staleMs },
    recall: { when: asksNobody },
    refresh: { literals: [rules.absentTtlMs] },
    age: { literals: [rules.absentTtlMs + rules.staleMs] },
  });
};

function lookupOf({ warm, rules }: CacheInput, isLimited: boolean): Lookup {
  if (rules.bypass?.consulted) return warm ? printed.localSkipping : printed.directSkipping;
  if (!warm) return isLimited ? printed.directLimited : printed.direct;
  if (rules.keeps.fallback) return isLimited ? printed.localBoth : printed.localStored;
  return isLimited ? printed.localLimited : printed.local;
}

/** More calls than this in a queue are not a chance cluster. */
const longestBlip = 10;

function longQueue({ trace, actors }: Program): Step | undefined {
  const steps = stepsOf(trace, addressOf(actors, 'workerQueue'));
  return steps.find(({ values }) => (numberOf(values, 'waiting') ?? 0) > longestBlip);
}

function skipAfterRecovery(program: Program, source: string): Step | undefined {
  const recovery = stepsOf(program.trace, 'redis').find(({ event }) => event.type === 'recovered');
  return recovery && ownSteps(program, 'cache').find((step) => step.seq > recovery.seq && goesStraightTo(source)(step));
}
