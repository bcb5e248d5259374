import type { WorldRequest } from '../../kernel/actor.ts';
import { Agenda } from '../../kernel/agenda.ts';
import { Kernel, type Batch } from '../../kernel/kernel.ts';
import type { FaultChange } from '../scenario/fault-changes.ts';
import { requestQueue } from '../scenario/request-queue.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { successors } from '../scenario/successors.ts';
import { append, type Sink } from '../../trace/append.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Draft, Typed } from '../../trace/record.ts';
import type { ClientMessage } from '../../zk/messages.ts';
import { EnsembleLink, type LinkHost, type WireEvent } from './ensemble-link.ts';
import { ensemble, type Ensemble, type EnsembleOutput } from './ensemble.ts';
import { messageFaults, type MessageFaults } from './message-faults.ts';
import { simulatedNetwork, type Network } from './network.ts';
import { processes } from './processes.ts';
import { serverWires, type PeerEvent } from './server-wires.ts';
import { inRoles, streamPerActor, streams } from './server/streams.ts';
import { toUs } from './time.ts';

/** A scheduled event. `cause` is the `seq` of the record that led to it, and only a timer has a `dueMs`. */
export type SimEvent = { dueMs?: number | undefined } & (
  | WireEvent
  | PeerEvent
  | { type: 'event'; to: string; event: Typed; cause: number | null }
  | { type: 'hostEvent'; to: string; event: Typed }
  /** A copy is sent anew, so it also reaches a process that has restarted since the original. */
  | { type: 'delivery'; from: string; to: string; message: Typed; cause: number; isCopy?: boolean }
);

/**
 * The state of one simulated run: the clock, the machines, the ensemble and the network between them. It routes
 * messages and writes the trace, and leaves every decision to the machines and the servers.
 */
export class SimWorld implements LinkHost {
  nowMs = 0;
  readonly events = new Agenda<SimEvent | (FaultChange & { type: 'fault' })>();
  /** Messages between servers. They have their own queue because heartbeats must not keep a finished run going. */
  readonly peerEvents = new Agenda<PeerEvent>();
  readonly processes = processes<SimEvent>();
  readonly kernel: Kernel;
  readonly ensemble: Ensemble;
  readonly network: Network;
  readonly link: EnsembleLink;
  readonly messageFaults: MessageFaults;
  readonly successors: ReturnType<typeof successors>;
  /** Random numbers in [0, 1), with a separate stream for each purpose and actor. */
  readonly random: Record<'draws' | 'reconnect' | 'waking', (actor: string) => number>;
  readonly #serverWires: ReturnType<typeof serverWires>;
  readonly #trace: { records: Sink };
  readonly #isWorkTimer: boolean;

  constructor(records: Sink, seed: number, scenario: Scenario) {
    const streamOf = streams(seed);
    const roleOf = inRoles(scenario.roles);
    this.#trace = { records };
    this.#isWorkTimer = scenario.isWorkTimer === true;
    this.kernel = new Kernel(scenario.actors);
    this.ensemble = ensemble(scenario.ensemble ?? {}, { drawOf: (server) => streamOf(`election ${server}`) });
    this.network = simulatedNetwork(scenario.network, scenario.faults, streamOf, roleOf);
    this.messageFaults = messageFaults(scenario.messageFaults ?? [], scenario.timedMessageFaults);
    this.successors = successors(scenario.script);
    this.random = {
      draws: streamPerActor(streamOf, 'draws', roleOf),
      reconnect: streamPerActor(streamOf, 'reconnect', roleOf),
      waking: streamPerActor(streamOf, 'waking', roleOf),
    };
    this.link = new EnsembleLink(this, requestQueue(scenario.ensemble));
    this.#serverWires = serverWires(this, this.peerEvents, scenario.ensemble?.latencyMs);
  }

  record(draft: Draft, cause: number | null): number {
    const seq = append(this.#trace, [draft], cause);
    if (draft.kind === 'send') this.messageFaults.sent(seq, draft);
    return seq;
  }

  schedule(atMs: number, event: SimEvent): void {
    this.events.add(toUs(atMs), event);
  }

  deliver(actor: string, event: Typed, cause: number | null): void {
    this.applyBatch(this.kernel.deliver(this.nowMs, actor, event), cause);
  }

  /** Records the machines' steps and carries out their requests. */
  applyBatch(batch: Batch, cause: number | null): void {
    const first = append(this.#trace, batch.records, cause);
    for (const { actor, request, cause: offset } of batch.requests) this.#execute(actor, request, first + offset);
    batch.withheld?.forEach((effect) => this.handle({ ...effect, type: 'event', cause: first + effect.cause }));
  }

  applyOutputs(outputs: readonly EnsembleOutput[], cause: number | null): void {
    for (const output of outputs) {
      if (output.kind === 'record') this.record(output.record, cause);
      else if (output.kind === 'peer') this.#serverWires.send(output, cause);
      else this.link.sendToClient(output, cause);
    }
  }

  /** Handles an event that is due, or defers it if its process is paused. */
  handle(event: SimEvent): void {
    if (!this.processes.allRunning() && this.processes.defer(processOf(event), event)) return;
    switch (event.type) {
      case 'event':
        if (this.successors.misses(event.to, event.cause)) return;
        return this.deliver(event.to, event.event, event.cause);
      case 'hostEvent':
        return this.deliver(event.to, event.event, null);
      case 'delivery': {
        const { from, to, message, cause, isCopy } = event;
        if (this.successors.misses(to, isCopy ? null : cause))
          return void this.record({ atMs: this.nowMs, actor: to, kind: 'lost', cause: null, why: 'closed' }, cause);
        const arrival = this.record({ atMs: this.nowMs, actor: to, kind: 'arrive', cause: null, from }, cause);
        return this.deliver(to, Object.assign({}, message, { from }), arrival);
      }
      case 'toPeer':
        return this.#serverWires.handle(event);
      default:
        return this.link.handle(event);
    }
  }

  #execute(actor: string, request: WorldRequest, cause: number): void {
    switch (request.type) {
      case 'connect':
        return this.link.connect(actor, request.server, cause);
      case 'send':
        return this.link.sendToServer(actor, request.message as unknown as ClientMessage, cause);
      case 'disconnect':
        return this.link.disconnect(actor, cause);
      case 'post': {
        const { to, message } = request;
        const sent = this.record({ atMs: this.nowMs, actor, kind: 'send', cause: null, to, message }, cause);
        return this.#post(actor, to, message, sent);
      }
      case 'work': {
        const event = { type: 'worked', id: request.id };
        const atMs = this.nowMs + request.forMs;
        const dueMs = this.#isWorkTimer ? atMs : undefined;
        return this.schedule(atMs, { type: 'event', to: actor, cause, event, dueMs });
      }
      case 'draw':
        return this.deliver(actor, { type: 'drawn', draw: this.random.draws(actor) }, cause);
    }
  }

  /** Sends a message between two actors. Unlike on a connection, it can be reordered or duplicated. */
  #post(from: string, to: string, message: Typed, cause: number): void {
    const queue = this.network.queueBetween(from, to);
    if (queue) return void queue.push(() => this.#post(from, to, message, cause));
    const atMs = this.nowMs;
    const arrivalsMs = this.messageFaults.arrivalsMs(cause, atMs, this.network.pathBetween(from, to)(atMs));
    for (const arrivesMs of arrivalsMs) this.schedule(arrivesMs, { type: 'delivery', from, to, message, cause });
    if (arrivalsMs.length === 0)
      return void this.record({ atMs, actor: to, kind: 'lost', cause: null, why: 'loss' }, cause);
    for (const delayMs of this.messageFaults.copyDelaysMs(cause))
      this.schedule(arrivalsMs[0]! + delayMs, { type: 'delivery', from, to, message, cause, isCopy: true });
  }
}

/** The process that must be running to handle an event. The operating system completes a TCP handshake by itself. */
function processOf(event: SimEvent): string | undefined {
  switch (event.type) {
    case 'event':
    case 'delivery':
      return participantOf(event.to);
    case 'toPeer':
      return event.to;
    case 'accepted':
    case 'toServer':
      return event.connection.server;
    case 'opened':
    case 'toClient':
      return participantOf(event.connection.client);
    case 'ended':
      return participantOf(event.connection[event.end]);
    case 'dialled':
    case 'hostEvent':
      return undefined;
  }
}
