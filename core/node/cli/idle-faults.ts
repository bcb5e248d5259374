/** Finds the faults of `--decide` that hit nothing, by simulating the lesson without each of them. */

import { formatDecision, type Decision } from '../../simulator/scenario/decision.ts';
import { isServer } from '../../simulator/scenario/faults.ts';
import { UnsentMessage } from '../../simulator/sim/message-faults.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Trace } from '../../trace/record.ts';

export interface IdleFault {
  code: 'fault-hits-nothing';
  says: string;
}

/** One `--decide`. A sentence can stand for several link forms, such as a partition from each server. */
export interface GivenDecision {
  text: string;
  decisions: readonly Decision[];
}

/** @param trace what `simulate` makes of all the given decisions. */
export function idleFaults(
  given: readonly GivenDecision[],
  trace: Trace,
  simulate: (decisions: readonly Decision[]) => Trace,
): IdleFault[] {
  function isNeeded({ decisions }: GivenDecision): boolean {
    const own = new Set(decisions.map(formatDecision));
    const others = given.flatMap((each) => each.decisions).filter((decision) => !own.has(formatDecision(decision)));
    try {
      return eventsOf(simulate(others)) !== eventsOf(trace);
    } catch (error) {
      // Another decision names a message that only this fault causes.
      if (error instanceof UnsentMessage) return true;
      throw error;
    }
  }
  const faults = given.filter(({ decisions }) => decisions.every(({ type }) => type === 'fault'));
  return faults
    .filter((fault) => !isNeeded(fault))
    .map(({ text, decisions }) => ({
      code: 'fault-hits-nothing',
      says: `“${text}” hits nothing: the run is the same without it.${adviceOn(decisions[0]!, trace)}`,
    }));
}

/** What happened, without the records of the faults themselves, which also shift the numbers of all others. */
function eventsOf({ records }: Trace): string {
  const events = records.filter(({ kind }) => kind !== 'fault' && kind !== 'end');
  return JSON.stringify(events.map(({ seq: _, cause: __, ...event }) => event));
}

/** A sentence cuts its target off from ZooKeeper, which a service may not use at all. */
function adviceOn(decision: Decision, { records }: Trace): string {
  if (decision.type !== 'fault' || decision.fault.type !== 'partition') return '';
  const [who, other] = decision.fault.between;
  const peers = records.flatMap((record) =>
    record.kind === 'send' && participantOf(record.actor) === who ? participantOf(record.to) : [],
  );
  if (!isServer(other) || peers.length === 0 || peers.some(isServer)) return '';
  const instead = formatDecision({ type: 'fault', fault: { ...decision.fault, between: [who, peers[0]!] } });
  return ` It cuts ${who} off from ZooKeeper, which ${who} doesn’t use. To cut it off from ${peers[0]}, write ${instead}`;
}
