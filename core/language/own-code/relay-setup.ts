/** A text's run of calls or payments, with a relay in place of each caller's policies. */
import type { LaneOf } from '../../frame/figure/run.ts';
import type { Actors } from '../../kernel/actor.ts';
import { callRows } from '../../lanes/overload.ts';
import { requestsLane, withRequestArrows } from '../../lanes/requests.ts';
import { endpointCallMachine } from '../../machines/calls/endpoint-call.ts';
import { relayMachine } from '../../machines/calls/relay.ts';
import { arrivalsMachine } from '../../machines/workload/arrivals.ts';
import { askerMachine } from '../../machines/workload/asker.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { OwnCode } from '../../trace/record.ts';
import { overloadSetup } from '../build/overload.ts';
import { runKindOf, type Participants } from '../build/participants.ts';
import { paymentSetup } from '../build/payments.ts';
import { mergeActors, type BuiltSetup } from '../build/setup.ts';

export const relayOf = (caller: string): string => `${caller}/code`;

/** Real clients rely on these, by machine. A text without code gets them only if it asks. */
const serviceInputs: Partial<Record<string, object>> = {
  charge: { knowsKeys: true },
  flakyService: { retryAfterMs: 1000 },
};

export function relaySetup(participants: Participants, { onDemand, untilMs }: OwnCode): BuiltSetup {
  const { names } = participants;
  const pays = runKindOf(participants) === 'payments';
  const { calling, ...plain } = (pays ? paymentSetup : overloadSetup)(participants);
  const service = participantOf(plain.served!);
  const sources = names.map((name, at) => (onDemand ? `${name}/client` : (plain.sources?.[at] ?? `${name}/asker`)));
  const sourceIn = (actors: Actors, name: string): Actors[string] =>
    onDemand
      ? { machine: arrivalsMachine, input: { name, gapMs: 0 } }
      : (actors[name] ?? { machine: askerMachine, input: { name, patienceMs: Infinity } });
  const withRelays = (actors: Actors) =>
    mergeActors([
      ...sources.map((source) => callerActors(source, sourceIn(actors, source), pays ? `${service}/api` : service)),
      serviceActors(actors, service),
    ]);
  const setup: BuiltSetup = {
    ...plain,
    sources,
    actors: withRelays(plain.actors),
    starts: pays ? { [names[0]!]: plain.starts['customer']! } : plain.starts,
  };
  if (pays || (names.length === 1 && !calling && !onDemand)) {
    const [, called, ...others] = plain.lanes;
    setup.lanes = [requestsLane(names[0]!), withRequestArrows(called!, service), ...others];
  } else if (onDemand) {
    const [rows, ...others] = plain.lanes;
    const fromOwnSources: LaneOf = (run) => {
      const { id, name } = rows!(run)!;
      return callRows(id, name, sources)(run);
    };
    setup.lanes = [fromOwnSources, ...others];
  }
  if (!calling || onDemand) return setup;
  const recorded = untilMs !== undefined && { forMs: untilMs, longestMs: untilMs };
  return {
    ...setup,
    calling: {
      planFor: (faults) => ({ ...calling.planFor(faults), ...recorded }),
      until: (forMs) => withRelays(calling.until(forMs)),
    },
  };
}

function callerActors(source: string, actor: Actors[string], endpoint: string): Actors {
  const [relay, network] = [relayOf(participantOf(source)), `${participantOf(source)}/call`];
  return {
    [source]: { ...actor, wires: { call: [relay], cancel: [] } },
    [relay]: {
      machine: relayMachine,
      input: { name: relay, source },
      wires: { call: [network], cancel: [network], settled: [source] },
    },
    [network]: { machine: endpointCallMachine, input: { name: network, endpoint }, wires: { settled: [relay] } },
  };
}

function serviceActors(actors: Actors, service: string): Actors {
  const own = Object.entries(actors).filter(([address]) => participantOf(address) === service);
  return Object.fromEntries(
    own.map(([address, actor]) => [
      address,
      { ...actor, input: { ...actor.input, ...serviceInputs[actor.machine.id] } },
    ]),
  );
}
