/** A text's run of calls or payments, with a relay in place of each caller's policies. */
import type { Actors } from '../../../kernel/actor.ts';
import { requestsLane, withRequestArrows } from '../../../pictures/timeline/lanes/requests.ts';
import { endpointCallMachine } from '../../../machines/calls/endpoint-call.ts';
import { relayMachine } from '../../../machines/calls/relay.ts';
import { stack, type Layer } from '../../../machines/stack/stack.ts';
import { arrivalsMachine } from '../../../machines/workload/arrivals.ts';
import { askerMachine } from '../../../machines/workload/asker.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { OwnCode } from '../../../trace/record.ts';
import { calledService } from '../build/calls.ts';
import { overloadDefaults } from '../build/overload-defaults.ts';
import { overloadSetup, withQuota } from '../build/overload.ts';
import { runKindOf, type Participants } from '../build/participants.ts';
import { lostMessages, paymentSetup } from '../build/payments.ts';
import { mergeActors, type BuiltSetup } from '../build/setup.ts';

export const relayOf = (caller: string): string => `${caller}/code`;

export function relaySetup(participants: Participants, { onDemand, untilMs }: OwnCode): BuiltSetup {
  const { names } = participants;
  const pays = runKindOf(participants) === 'payments';
  const { calling, ...plain } = pays ? bankSetup(participants) : serviceSetup(participants);
  const service = participantOf(plain.served!);
  const sources = names.map((name, at) => (onDemand ? `${name}/client` : (plain.sources?.[at] ?? `${name}/asker`)));
  const sourceIn = (actors: Actors, name: string): Actors[string] =>
    onDemand
      ? { machine: arrivalsMachine, input: { name, gapMs: 0 } }
      : (actors[name] ?? { machine: askerMachine, input: { name, patienceMs: Infinity } });
  const withRelays = (actors: Actors) =>
    mergeActors([
      ...sources.map((source) => callerActors(source, sourceIn(actors, source), plain.served!)),
      serviceActors(actors, service),
    ]);
  const setup: BuiltSetup = { ...plain, sources, actors: withRelays(plain.actors) };
  if (pays || (names.length === 1 && !calling && !onDemand)) {
    const [, called, ...others] = plain.lanes;
    setup.lanes = [...names.map(requestsLane), withRequestArrows(called!, service), ...others];
  } else if (onDemand) {
    // Which requests make up a call is a guess over HTTP, so the lanes show requests.
    setup.lanes = [...names.map(requestsLane), ...plain.lanes.slice(1)];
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

/** Any caller can also lose a request or a reply. */
function serviceSetup(participants: Participants): BuiltSetup {
  const plain = overloadSetup(participants);
  return {
    ...plain,
    faultTypes: [...plain.faultTypes, 'loseReply', 'loseRequest'],
    inject: (fault, fromMs, all) =>
      lostMessages(fault, fromMs, fault.targets, plain.served!) ?? plain.inject!(fault, fromMs, all),
  };
}

/** Each client pays one order. The bank stands behind an ordinary service, which can fail and throttle. */
function bankSetup(participants: Participants): BuiltSetup {
  const { clients, resources, names } = participants;
  const plain = paymentSetup(participants);
  const [workers, bank] = [plain.served!, participantOf(plain.served!)];
  const served = `${bank}/service`;
  const beside: Layer['beside'] = () => ({ actors: {}, wires: { charged: [] } });
  const charges = { ...plain.actors[workers], name: 'charges', kind: 'shared', beside } as Layer;
  const top = withQuota(charges, resources);
  const { actors, setup } = calledService(bank, resources);
  const front = {
    input: { failing: 0, forwardsAs: served },
    wires: { call: [`${bank}/${top.name}`], slow: [workers] },
  };
  const failures = setup.cues!.filter(({ event }) => event.type !== 'slow');
  // The front needs the time for the calls that it fails, and passes it on.
  const times = plain.cues!.map((cue) => ({ ...cue, to: served }));
  return {
    ...plain,
    names: [...names, bank],
    served,
    workers,
    actors: { [served]: { ...actors['service']!, ...front }, ...stack(bank, top, { callers: [served] }) },
    starts: Object.fromEntries(clients.map(({ name, atMs = overloadDefaults.startMs }) => [name, atMs])),
    cues: [...times, ...failures.map((cue) => ({ ...cue, to: served }))],
    // The other faults are those of a single link.
    ...(names.length > 1 && { faultTypes: ['pause', 'kill'] }),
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
  // Real clients rely on these. A text without code gets them only if it asks.
  const serviceInputs: Partial<Record<string, object>> = {
    charge: { knowsKeys: true },
    flakyService: { retryAfterMs: 1000, isHttp: true },
  };
  const own = Object.entries(actors).filter(([address]) => participantOf(address) === service);
  return Object.fromEntries(
    own.map(([address, actor]) => [
      address,
      { ...actor, input: { ...actor.input, ...serviceInputs[actor.machine.id] } },
    ]),
  );
}
