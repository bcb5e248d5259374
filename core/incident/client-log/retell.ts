import type { ClientLog } from './client-log.ts';
import { beginLife, type ClientLife } from './life.ts';
import type { LogMessage } from './said.ts';

/** Puts together what libraries said line by line: the sessions that a process had, and how it lost its connections. */
export function retell(
  all: readonly LogMessage[],
): Pick<ClientLog, 'sessions' | 'isShared' | 'losses' | 'entries' | 'pauses' | 'created'> {
  const records: Pick<ClientLog, 'sessions' | 'losses' | 'entries'> = { sessions: [], losses: [], entries: [] };
  const lives: ClientLife[] = [];
  let isShared = false;
  // Since 3.9.3, Java's client says "session timed out" only when it gives up its session.
  const isSince393 = all.some(({ text }) => /Client connection timed out|or SessionTimeoutException/.test(text));
  const kindOf = (is: LogMessage['is']): LogMessage['is'] =>
    is === 'timesOut' ? 'fails' : is === 'gaveUp' ? 'expires' : is;
  const firsthand = new Set(all.flatMap(({ is, isHearsay }) => (isHearsay ? [] : [kindOf(is)])));

  /** The session this line belongs to: the one with its id, or else the latest one it could apply to. */
  function whose({ is, session }: LogMessage): ClientLife {
    const named = session !== undefined && session !== '0x0';
    const known = named ? lives.findLast((life) => life.has(session)) : undefined;
    if (known) return known;
    const isFree = (client: ClientLife) => (is === 'connects' ? !client.isConnected() : client.isWithout());
    const opens = is === 'begins' || is === 'connects' || is === 'dials' || is === 'greets';
    const found =
      named || session === '0x0' || is === 'begins'
        ? lives.findLast(isFree)
        : (lives.findLast((life) => !opens || !life.isConnected()) ?? lives.at(-1));
    if (found) return found;
    lives.push(beginLife(records));
    return lives.at(-1)!;
  }

  function timeOut(life: ClientLife, said: LogMessage): void {
    if (life.isTold(said)) return;
    const givesUp = said.session !== '0x0' && (isSince393 || life.isLong(said));
    if (!life.isLost() || !givesUp) life.fail({ ...said, why: 'silent' });
    if (givesUp) life.expire(said, 'client');
  }

  function hear(said: LogMessage): void {
    const life = whose(said);
    switch (said.is) {
      case 'begins':
        return life.begin(said);
      case 'dials':
      case 'greets':
        return life.tryTo(said.is === 'dials' ? 'dialling' : 'greeting');
      case 'connects':
        life.connect(said);
        isShared ||= lives.filter((life) => life.isConnected()).length > 1;
        return;
      case 'speaks':
        return life.speak(said);
      case 'timesOut':
        return timeOut(life, said);
      case 'fails':
        return life.fail(said);
      case 'gaveUp':
      case 'expires':
        return life.expire(said, said.is === 'gaveUp' ? 'client' : 'server');
      case 'closes':
        return life.close(said);
      default:
    }
  }

  for (const said of all) if (!said.isHearsay || said.isAttempt || !firsthand.has(said.is)) hear(said);
  return {
    ...records,
    isShared,
    pauses: all.flatMap(({ atMs, pausedMs, text }) =>
      pausedMs === undefined ? [] : [{ fromMs: atMs - pausedMs, toMs: atMs, text }],
    ),
    created: all.flatMap(({ is, path }) => (is === 'creates' ? [path!] : [])),
  };
}
