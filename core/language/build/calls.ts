import { cockatielConsecutive, resilience4j } from '../../machines/breaker/libraries.ts';
import { breakerAsWritten, type BreakerRules } from '../../machines/breaker/rules.ts';
import { arrivalsMachine } from '../../machines/workload/arrivals.ts';
import { asWritten } from '../../machines/retry/policy.ts';
import { endpointLayer, retryLayer, timeoutLayer } from '../../machines/stack/layers.ts';
import { stack } from '../../machines/stack/stack.ts';
import { behindBreaker } from '../../cast/breaker.ts';
import { countsOfBreaker, breaker } from '../../lanes/breaker.ts';
import { harms, waitsOn } from '../../lanes/bands.ts';
import { calls, service } from '../../lanes/calls.ts';
import type { Action } from '../parse/actions.ts';
import { isLayered, type Participants } from './participants.ts';
import { layerStage } from './layers.ts';
import { served } from './served.ts';
import { called, actionOf, type Participant, type Setup } from './setup.ts';
import { triesOf } from './tries-of.ts';

/** Callers of a service that may fail or hang, with what they make of that: a timeout, tries, a breaker that they share. */
export function callStage(company: Participants): Setup {
  const { parts, things, forMs } = company;
  const [{ actions }] = parts as [Participant];
  const { target, everyMs } = actionOf(actions, 'call')!;
  const rules = rulesOf(things.flatMap((thing) => thing.actions));
  if (rules) return behindOne(parts, served(target, things), forMs, rules);
  if (isLayered(parts) || (parts.length === 1 && everyMs === undefined)) return layerStage(company);
  const { setup, actors } = served(target, things);
  const [limitMs, tries] = [actionOf(actions, 'giveUp')?.ms ?? 0, triesOf(actions)];
  const names = parts.map((part) => part.name);
  // Without a rate, each calls once.
  const gapMs = everyMs ?? 1;
  const count = everyMs === undefined ? 1 : Math.ceil(forMs / gapMs);
  const callsAtOnce = Math.min(count, Math.ceil(60_000 / gapMs));
  const clients = names.map((name) => {
    const input = { name: `${name}/calls`, gapMs, calls: count };
    const limited =
      limitMs > 0 ? timeoutLayer(endpointLayer('service'), { totalMs: limitMs }) : endpointLayer('service');
    const layers = tries.totalCalls > 1 ? retryLayer(limited, { ...asWritten, ...tries }) : limited;
    const below = stack(name, layers, { callsAtOnce, callers: [input.name] });
    return { [input.name]: { machine: arrivalsMachine, input, wires: { call: [Object.keys(below)[0]!] } }, ...below };
  });
  return {
    ...setup,
    names: [...names, target],
    actors: Object.assign({}, ...clients, actors) as Setup['actors'],
    starts: inTurns(parts, gapMs),
    lanes: [
      service(called(target, [...names, target]), 'service', limitMs),
      ...names.map((name) => calls(name, called(name, [...names, target]), `${name}/calls`)),
    ],
    bands: [],
  };
}

function behindOne(
  parts: readonly Participant[],
  { target, setup }: ReturnType<typeof served>,
  forMs: number,
  rules: BreakerRules,
): Setup {
  const [{ actions }] = parts as [Participant];
  const { everyMs = 1000 } = actionOf(actions, 'call')!;
  const limitMs = actionOf(actions, 'giveUp')?.ms ?? 0;
  const names = parts.map((part) => part.name);
  return {
    ...setup,
    names: [...names, target, 'breaker'],
    actors: behindBreaker(names, rules, { perSecond: (1000 * names.length) / everyMs, forMs, failing: 0, limitMs }),
    starts: inTurns(parts, everyMs),
    lanes: [
      service(called(target, [...names, target]), 'service', limitMs),
      breaker('The breaker', (found) => countsOfBreaker(found, rules), limitMs),
    ],
    bands: [
      harms(['service', 'breaker'], 'refuses calls to a healthy service', 'refuses calls'),
      waitsOn(['breaker', 'service'], 'callers wait', 'wait'),
    ],
  };
}

/** Several who call equally often do so evenly. */
function inTurns(parts: readonly Participant[], everyMs: number): Setup['starts'] {
  return Object.fromEntries(
    parts.map(({ name, atMs }, at) => [name, atMs ?? 200 + Math.round((at * everyMs) / parts.length)]),
  );
}

/** How the breaker is set, if there is one: like a simple one of one's own, cockatiel's or resilience4j's. */
function rulesOf(actions: readonly Action[]): BreakerRules | undefined {
  const [failures, share] = [actionOf(actions, 'open'), actionOf(actions, 'openAt')];
  if (failures?.inARow) return cockatielConsecutive({ threshold: failures.failures, halfOpenAfterMs: failures.forMs });
  if (failures)
    return breakerAsWritten({
      failureThreshold: failures.failures,
      recoveryTimeoutMs: failures.forMs,
      halfOpenRequests: 3,
    });
  if (!share) return undefined;
  const { percent, least, window, forMs } = share;
  return resilience4j({
    slidingWindow:
      'calls' in window
        ? { type: 'COUNT_BASED', size: window.calls }
        : { type: 'TIME_BASED', size: Math.max(1, Math.round(window.ms / 1000)) },
    minimumNumberOfCalls: least,
    failureRateThreshold: percent,
    waitDurationInOpenStateMs: forMs,
  });
}
