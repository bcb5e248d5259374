/** Keeps a participant apart from a part of the simulation that has the same name, such as ZooKeeper's `server-1`. */
import { canInject } from '../../../simulator/scenario/faults.ts';
import { namesakeMark } from '../../../text/names.ts';
import type { Action } from './actions.ts';
import type { ScriptEvent } from './events.ts';
import type { Assertion, ScheduledFault, Script } from './script.ts';

/** The addresses of servers and of the actors that a text only implies, and the one word that every object has as a key. */
const reserved =
  /^(?:server(?:-\d+)?|resource|service|lock-service|breaker|customer|the-shared-client|a-client(?:-of-.*)?|run|network|constructor)$/;

export const isReservedName = (name: string): boolean => reserved.test(name);

const ownActions: readonly Action['does'][] = ['take', 'read', 'stand', 'register', 'call', 'pay'];

/** @returns the script with a mark on each such participant, wherever it is named. */
export function withNamesakesMarked(script: Script): Script {
  const { declarations, faults, expects } = script;
  const actors = declarations.flatMap(({ names, actions }) => [
    ...(actions.some(({ does }) => ownActions.includes(does)) ? names : []),
    ...actions.flatMap((action) => (action.does === 'pay' ? [action.target] : [])),
  ]);
  const namesakes = actors.filter(isReservedName);
  if (namesakes.length === 0) return script;
  const mark: Mark = (name) => (namesakes.includes(name) ? name + namesakeMark : name);
  return {
    ...script,
    declarations: declarations.map((declaration) => ({
      ...declaration,
      names: declaration.names.map(mark),
      actions: declaration.actions.map((action) =>
        'target' in action ? { ...action, target: mark(action.target) } : action,
      ),
    })),
    faults: faults.map((fault) => inFault(fault, mark)),
    expects: expects.map((expectation) => ({ ...expectation, claim: inClaim(expectation.claim, mark) })),
  };
}

type Mark = (name: string) => string;

const inEvent = (event: ScriptEvent, mark: Mark): ScriptEvent => ({ ...event, who: mark(event.who) });

function inFault({ when, fault, ...source }: ScheduledFault, mark: Mark): ScheduledFault {
  // `restart the server` is about the service, whatever the participants are called.
  const targets = canInject('simulator', fault.type, 'service') ? fault.targets : fault.targets.map(mark);
  const trigger = 'after' in when ? { ...when, after: inEvent(when.after, mark) } : when;
  return { ...source, when: trigger, fault: { ...fault, targets } };
}

function inClaim(claim: Assertion, mark: Mark): Assertion {
  const { bound } = claim;
  return {
    ...claim,
    ...('event' in claim && { event: inEvent(claim.event, mark) }),
    ...(bound && 'after' in bound.than && { bound: { ...bound, than: { after: inEvent(bound.than.after, mark) } } }),
  };
}
