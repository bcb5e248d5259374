import type { EnsembleSettings } from '../../simulator/scenario/scenario.ts';
import { ensemble, type EnsembleOutput, type EnsembleEnvironment } from '../../simulator/sim/ensemble.ts';
import { processes } from '../../simulator/sim/processes.ts';
import type { ServerStatus } from '../../simulator/sim/quorum/status.ts';
import type { ClientMessage, ServerMessage } from '../../zk/messages.ts';
import { alarm, clock, type Clock } from '../wire/clock.ts';
import type { Ports } from '../wire/socket-owners.ts';

/** The sending side of a client's connection. */
export interface Outlet {
  send(message: ServerMessage): void;
  close(): void;
}

/** @returns undefined once the connection is gone. */
export type OutletOf = (connection: string) => Outlet | undefined;
type PeerOutput = Extract<EnsembleOutput, { kind: 'peer' }>;

/**
 * Drives the simulated ensemble by the wall clock, and decides nothing itself.
 *
 * The ensemble's time starts at 0 and is monotonic. Timestamps on znodes are the start date plus that time.
 *
 * @param applied sees each transaction before clients are notified of it.
 */
export function wallClockEnsemble(
  settings: Pick<EnsembleSettings, 'servers' | 'tickTimeMs'>,
  outletOf: OutletOf,
  applied?: EnsembleEnvironment['applied'],
) {
  // In this order, because Node loads `performance` at its first use, which can take milliseconds.
  const nowMs = clock();
  const startedMs = Date.now();
  const members = ensemble(settings, { startedMs, drawOf: () => Math.random, applied });
  for (const server of members.servers) members.setClock(0, server, 1, startedMs);
  const running = processes<() => void>();
  const network = peerNetwork(deliverToPeer);
  let isStopped = false;
  const setAlarm = deadlineAlarm(
    nowMs,
    () => (isStopped ? undefined : members.nextDeadlineMs()),
    () => dispatch(members.wake(nowMs())),
  );
  const dispatch = outputDispatcher(outletOf, network.send, setAlarm);

  /** Runs a step on a server: now, or when it resumes if it is paused. */
  function onServer(server: string, step: () => readonly EnsembleOutput[]): void {
    const run = () => dispatch(step());
    if (!running.defer(server, run)) run();
  }

  function deliverToPeer({ to, from, message }: PeerOutput): void {
    if (!isStopped) onServer(to, () => members.receiveFromPeer(nowMs(), to, from, message));
  }

  const isLeader = (server: string): boolean => members.isUp(server) && members.status(server).mode === 'leader';

  setAlarm();
  return {
    servers: members.servers,
    /** @param address the client's own. @param _ports are for the network in front of the ensemble. */
    accepted: (server: string, connection: string, address: string, _ports?: Ports) =>
      onServer(server, () => members.accepted(nowMs(), server, connection, address)),
    receive: (server: string, connection: string, message: ClientMessage) =>
      onServer(server, () => members.receive(nowMs(), server, connection, message)),
    disconnected: (server: string, connection: string) =>
      onServer(server, () => members.disconnected(nowMs(), server, connection)),
    /** Ends a session as if it had not been heard from in time. @throws {Error} when no server leads, or the leader is cut off. */
    expire(session: string): void {
      if (members.servers.filter(network.isCutOff).some(isLeader)) throw new Error('the leader is cut off');
      dispatch(members.expire(nowMs(), session));
    },
    cutOff: network.cutOff,
    rejoin: network.rejoin,
    isCutOff: network.isCutOff,
    isLeader,
    /** A server's process stops; what reaches it meanwhile waits for it. */
    pause(server: string): void {
      if (!members.isUp(server)) return;
      running.pause(server);
      members.pause(server);
      setAlarm();
    },
    resume(server: string): void {
      const waiting = running.resume(server);
      dispatch(members.resume(nowMs(), server));
      for (const run of waiting) run();
    },
    kill(server: string): void {
      running.kill(server);
      dispatch(members.kill(nowMs(), server));
    },
    /** Starts a killed server again, with what was on its disk. */
    start(server: string): void {
      running.start(server);
      dispatch(members.start(nowMs(), server));
    },
    isUp: members.isUp,
    /** Instants in it are dates. */
    status(server: string): ServerStatus {
      const { sessions, servingSinceMs, ...status } = members.status(server);
      const dated = sessions.map((session) =>
        session.expiresMs === undefined ? session : { ...session, expiresMs: startedMs + session.expiresMs },
      );
      return { ...status, sessions: dated, servingSinceMs: startedMs + servingSinceMs };
    },
    /** In milliseconds since 1970, on a clock that never steps back. */
    dateMs: () => startedMs + nowMs(),
    stop(): void {
      isStopped = true;
      setAlarm();
    },
  };
}

export type WallClockEnsemble = ReturnType<typeof wallClockEnsemble>;

/** The links between servers. Messages to and from a server that is cut off wait until it rejoins, as with TCP retransmission. */
function peerNetwork(deliver: (output: PeerOutput) => void) {
  const isolated = new Set<string>();
  const held: PeerOutput[] = [];

  function send(outputs: readonly PeerOutput[]): void {
    for (const output of outputs) {
      if (isolated.has(output.from) || isolated.has(output.to)) held.push(output);
      else deliver(output);
    }
  }

  return {
    send,
    /** Its clients can still reach it. */
    cutOff: (server: string) => void isolated.add(server),
    rejoin(server: string): void {
      isolated.delete(server);
      send(held.splice(0));
    },
    isCutOff: (server: string): boolean => isolated.has(server),
  };
}

/**
 * Carries out the ensemble's outputs in order. A reply may let its client's next request in; the outputs of that request queue up
 * behind those that have yet to go out.
 *
 * Messages between servers arrive in the next turn of the event loop, so a client can find that one server doesn't know yet what
 * another has just done.
 */
function outputDispatcher(
  outletOf: OutletOf,
  deliverToPeers: (outputs: readonly PeerOutput[]) => void,
  onDrained: () => void,
): (outputs: readonly EnsembleOutput[]) => void {
  const queue: EnsembleOutput[] = [];
  const inFlight: PeerOutput[] = [];
  const arrive = () => deliverToPeers(inFlight.splice(0));
  let isDispatching = false;

  return (outputs) => {
    for (const output of outputs) queue.push(output);
    if (isDispatching) return;
    isDispatching = true;
    for (const output of queue) {
      if (output.kind === 'send') outletOf(output.connection)?.send(output.message);
      else if (output.kind === 'close') outletOf(output.connection)?.close();
      else if (output.kind === 'peer' && inFlight.push(output) === 1) setImmediate(arrive);
    }
    queue.length = 0;
    isDispatching = false;
    onDrained();
  };
}

/** @returns a function that sets the alarm to the next deadline, if that has changed. */
function deadlineAlarm(nowMs: Clock, nextDeadlineMs: () => number | undefined, wake: () => void): () => void {
  let setForMs: number | undefined;
  const timer = alarm(() => {
    // It may fire early. Then nothing is due, and it has to be set to the same deadline again.
    setForMs = undefined;
    wake();
  });
  return () => {
    const nextMs = nextDeadlineMs();
    if (nextMs === setForMs) return;
    setForMs = nextMs;
    timer.set(nextMs === undefined ? undefined : nextMs - nowMs());
  };
}
