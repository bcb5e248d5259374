import type { EnsembleSettings } from '../../scenario/scenario.ts';
import { ensemble, type EnsembleOutput, type EnsembleEnvironment } from '../../sim/ensemble.ts';
import { processes } from '../../sim/processes.ts';
import type { ServerStatus } from '../../sim/quorum/status.ts';
import type { ClientMessage, ServerMessage } from '../../zk/messages.ts';
import { alarm, clock } from '../wire/clock.ts';

/** Where what the ensemble says to a client goes. */
export interface Outlet {
  send(message: ServerMessage): void;
  close(): void;
}

type PeerOutput = Extract<EnsembleOutput, { kind: 'peer' }>;

/**
 * The simulated ensemble, on the wall clock: a loop that decides nothing.
 *
 * Its time begins with it, on a clock that never steps back, and that is what it counts by; on znodes it stamps the date
 * at which it began, and as much later.
 *
 * What one server says to another arrives in the next turn of the event loop, so that a client may find that another
 * server does not know yet what this one has just done.
 *
 * @param outletOf the client's end of a connection, undefined when that is gone.
 * @param applied sees each transaction before clients are told of it.
 */
export function wallClockEnsemble(
  settings: Pick<EnsembleSettings, 'servers' | 'tickTimeMs'>,
  outletOf: (connection: string) => Outlet | undefined,
  applied?: EnsembleEnvironment['applied'],
) {
  const startedMs = Date.now();
  const nowMs = clock();
  const members = ensemble(settings, { startedMs, drawOf: () => Math.random, ...(applied && { applied }) });
  for (const server of members.servers) members.setClock(0, server, 1, startedMs);
  const outgoing: EnsembleOutput[] = [];
  let underway: PeerOutput[] = [];
  let carrying = false;
  let isOver = false;
  const running = processes<() => void>();
  const bell = alarm(ring);
  let nextMs: number | undefined;

  /** An answer may let its client's next request in, whose own outputs come after all that is still to go out. */
  function carry(outputs: readonly EnsembleOutput[]): void {
    for (const output of outputs) outgoing.push(output);
    if (carrying) return;
    carrying = true;
    for (const output of outgoing) {
      if (output.kind === 'send') outletOf(output.connection)?.send(output.message);
      else if (output.kind === 'close') outletOf(output.connection)?.close();
      else if (output.kind === 'peer') post(output);
    }
    outgoing.length = 0;
    carrying = false;
    setAlarm();
  }

  function reach(server: string, act: () => readonly EnsembleOutput[]): void {
    const happen = () => carry(act());
    if (!running.defer(server, happen)) happen();
  }

  function post(output: PeerOutput): void {
    if (underway.push(output) === 1) setImmediate(deliver);
  }

  function deliver(): void {
    const arrived = underway;
    underway = [];
    if (isOver) return;
    for (const { to, from, message } of arrived) reach(to, () => members.receiveFromPeer(nowMs(), to, from, message));
  }

  function setAlarm(): void {
    const next = isOver ? undefined : members.nextDeadlineMs();
    if (next === nextMs) return;
    nextMs = next;
    bell.set(next === undefined ? undefined : next - nowMs());
  }

  function ring(): void {
    // A little early, perhaps: then nothing is due, and the alarm is set again.
    nextMs = undefined;
    carry(members.wake(nowMs()));
  }

  setAlarm();
  return {
    servers: members.servers,
    /** @param address the client's own. */
    accepted: (server: string, connection: string, address: string) =>
      reach(server, () => members.accepted(nowMs(), server, connection, address)),
    receive: (server: string, connection: string, message: ClientMessage) =>
      reach(server, () => members.receive(nowMs(), server, connection, message)),
    disconnected: (server: string, connection: string) =>
      reach(server, () => members.disconnected(nowMs(), server, connection)),
    /** Ends a session as if it had not been heard from in time. @throws {Error} when no server leads. */
    expire: (session: string) => carry(members.expire(nowMs(), session)),
    /** A server's process stops; what reaches it meanwhile waits for it. */
    pause(server: string): void {
      if (!members.isUp(server)) return;
      running.pause(server);
      members.pause(server);
      setAlarm();
    },
    resume(server: string): void {
      const waiting = running.resume(server);
      carry(members.resume(nowMs(), server));
      for (const happen of waiting) happen();
    },
    kill(server: string): void {
      running.kill(server);
      carry(members.kill(nowMs(), server));
    },
    /** Starts a killed server again, with what was on its disk. */
    start(server: string): void {
      running.start(server);
      carry(members.start(nowMs(), server));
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
      isOver = true;
      setAlarm();
    },
  };
}

export type WallClockEnsemble = ReturnType<typeof wallClockEnsemble>;
