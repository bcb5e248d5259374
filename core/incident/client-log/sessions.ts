import type { ClientLog, LogEntry, Expiry, ConnectionFailure, LostConnection, OwnSession } from './client-log.ts';
import type { LogMessage } from './messages.ts';

/** Puts together what libraries said line by line: the sessions that a process had, and how it lost its connections. */
export function reconstructSessions(
  all: readonly LogMessage[],
): Pick<ClientLog, 'sessions' | 'isShared' | 'losses' | 'entries' | 'pauses' | 'created'> {
  const records: Pick<ClientLog, 'sessions' | 'losses' | 'entries'> = { sessions: [], losses: [], entries: [] };
  const lives: ClientLife[] = [];
  let isShared = false;
  // Since 3.9.3, Java's client says "session timed out" only when it gives up its session.
  const isSince393 = all.some(({ text }) => /Client connection timed out|or SessionTimeoutException/.test(text));
  const kindOf = (kind: LogMessage['kind']): LogMessage['kind'] =>
    kind === 'timesOut' ? 'fails' : kind === 'gaveUp' ? 'expires' : kind;
  const firsthand = new Set(all.flatMap(({ kind, isSecondhand }) => (isSecondhand ? [] : [kindOf(kind)])));

  /** The session this line belongs to: the one with its id, or else the latest one it could apply to. */
  function whose({ kind, session }: LogMessage): ClientLife {
    const named = session !== undefined && session !== '0x0';
    const known = named ? lives.findLast((life) => life.has(session)) : undefined;
    if (known) return known;
    const isFree = (client: ClientLife) => (kind === 'connects' ? !client.isConnected() : client.isWithout());
    const opens = kind === 'begins' || kind === 'connects' || kind === 'dials' || kind === 'greets';
    const found =
      named || session === '0x0' || kind === 'begins'
        ? lives.findLast(isFree)
        : (lives.findLast((life) => !opens || !life.isConnected()) ?? lives.at(-1));
    if (found) return found;
    lives.push(beginLife(records));
    return lives.at(-1)!;
  }

  function timeOut(life: ClientLife, said: LogMessage): void {
    if (life.isRepeat(said)) return;
    const givesUp = said.session !== '0x0' && (isSince393 || life.isLong(said));
    if (!life.isLost() || !givesUp) life.fail({ ...said, why: 'silent' });
    if (givesUp) life.expire(said, 'client');
  }

  function hear(said: LogMessage): void {
    const life = whose(said);
    switch (said.kind) {
      case 'begins':
        return life.begin(said);
      case 'dials':
      case 'greets':
        return life.tryTo(said.kind === 'dials' ? 'dialling' : 'greeting');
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
        return life.expire(said, said.kind === 'gaveUp' ? 'client' : 'server');
      case 'closes':
        return life.close(said);
      default:
    }
  }

  for (const said of all) if (!said.isSecondhand || said.isAttempt || !firsthand.has(said.kind)) hear(said);
  return {
    ...records,
    isShared,
    pauses: all.flatMap(({ atMs, pausedMs, text }) =>
      pausedMs === undefined ? [] : [{ fromMs: atMs - pausedMs, toMs: atMs, text }],
    ),
    created: all.flatMap(({ kind, path }) => (kind === 'creates' ? [path!] : [])),
  };
}

/** Where the lives of a process's clients are written down. */
export interface Records {
  sessions: OwnSession[];
  losses: LostConnection[];
  entries: LogEntry[];
}

/** Lines this near to each other may be about the same failure. */
const momentMs = 1000;
/** How late a running client is to notice that its time is up. */
const exactMs = 60;
/** Of a long row of attempts, the first ones are kept, and the last. */
const mostAttempts = 30;

/** One client of a process: its sessions, and its connections until each was lost. */
export type ClientLife = ReturnType<typeof beginLife>;

export function beginLife(records: Records) {
  let session: OwnSession | undefined;
  let loss: LostConnection | undefined;
  let state: 'unknown' | ConnectionFailure['phase'] = 'unknown';
  let asked: Pick<LogMessage, 'timeoutMs' | 'servers'> | undefined;
  /** It connects though nothing was lost: the program has been started again. */
  let isRestarted = false;
  /** The failure that further lines may be about. */
  let recent: ConnectionFailure | undefined;

  function enter({ atMs, text }: LogMessage, kind: LogEntry['kind']): void {
    records.entries.push({ atMs, kind, text, session });
  }

  function open({ session: id, atMs, timeoutMs }: LogMessage, opened: boolean): OwnSession {
    session = { id: id === '0x0' ? undefined : id, fromMs: atMs, opened, timeoutMs, toMs: undefined, end: undefined };
    records.sessions.push(session);
    return session;
  }

  /** Two thirds of the session timeout while connected, as all of them have it; in Java, each server then gets its share. */
  function limitIn(phase: ConnectionFailure['phase']): number | undefined {
    const timeoutMs = session?.timeoutMs ?? asked?.timeoutMs;
    if (timeoutMs === undefined) return undefined;
    if (phase === 'connected') return (2 / 3) * timeoutMs;
    return asked?.servers && timeoutMs / asked.servers;
  }

  function phaseOf({ silentMs = Infinity, session: id, why, isAttempt }: LogMessage): ConnectionFailure['phase'] {
    if (state === 'dialling' || state === 'greeting') return state;
    if (isAttempt || why === 'refused' || why === 'unreachable') return 'dialling';
    // Too short for a connection: the lines about its loss are missing.
    const isShort = silentMs < 0.95 * (limitIn('connected') ?? 0);
    // With one server, an attempt takes the whole timeout; since 3.9.3, a search takes 4/3 of it. Hardly a pause is as exact.
    const isExact = [1, 4 / 3].some((part) => {
      const overMs = silentMs - part * (session?.timeoutMs ?? 0);
      return overMs >= 0 && overMs < exactMs;
    });
    return isShort || isExact || id === '0x0' ? 'dialling' : 'connected';
  }

  function failureOf(
    { atMs, why, silentMs, lateMs, text, isSecondhand }: LogMessage,
    phase: ConnectionFailure['phase'],
  ): ConnectionFailure {
    return { atMs, phase, why, silentMs, limitMs: limitIn(phase), lateMs, text, isSecondhand };
  }

  function lose(failure: ConnectionFailure, said: LogMessage): void {
    if (session === undefined && failure.phase === 'connected') open(said, false);
    loss = { ...failure, session, attempts: [], tried: 0, backMs: undefined, backWith: undefined, expiry: undefined };
    records.losses.push(loss);
    recent = loss;
    if (failure.phase === 'connected') enter(said, 'disconnected');
  }

  return {
    /** Whether a line with this session's id is about this client. */
    has: (id: string) => session !== undefined && (session.id === id || session.id === undefined),
    isConnected: () => state === 'connected',
    isWithout: () => session === undefined || session.end !== undefined,

    begin(said: LogMessage): void {
      asked = said;
      state = 'dialling';
    },

    tryTo(phase: 'dialling' | 'greeting'): void {
      if (state === 'connected') {
        isRestarted = true;
        return;
      }
      state = phase;
      recent = undefined;
    },

    connect(said: LogMessage): void {
      const isNamed = said.session !== undefined && session?.id !== undefined;
      const isOther = isNamed ? said.session !== session!.id : isRestarted;
      isRestarted = false;
      if (!session || session.end || isOther) open(said, asked !== undefined || session !== undefined);
      else if (state === 'connected' && said.timeoutMs === undefined) return;
      session!.id ??= said.session;
      session!.timeoutMs ??= said.timeoutMs;
      if (loss) [loss.backMs, loss.backWith] = [said.atMs, session];
      [loss, recent, asked, state] = [undefined, undefined, asked && { ...asked, timeoutMs: undefined }, 'connected'];
      enter(said, 'connected');
    },

    /** It must be connected to write this. */
    speak(said: LogMessage): void {
      session ??= open(said, false);
      session.id ??= said.session;
      session.timeoutMs ??= said.timeoutMs;
      if (state === 'unknown') state = 'connected';
    },

    fail(said: LogMessage): void {
      const { why, silentMs, lateMs, session: id } = said;
      // What is said of a session that is over, or while its next one is being opened, is no news.
      if (session?.end && (loss ?? id === session.id)) return;
      if (session?.end) session = undefined;
      // An exception may be logged when it is no longer true.
      if (said.isSecondhand && said.isAttempt && state === 'connected') return;
      isRestarted = false;
      const phase = phaseOf(said);
      if (session && id !== '0x0') session.id ??= id;
      const failure = failureOf(said, phase);
      state = 'dialling';
      if (recent && isSame(recent, failure)) {
        if (recent.why === 'unsaid') recent.why = why;
        recent.silentMs ??= silentMs;
        recent.lateMs ??= lateMs;
        return;
      }
      if (!loss) return lose(failure, said);
      recent = failure;
      if (loss.attempts.length >= mostAttempts) loss.attempts.pop();
      loss.attempts.push(failure);
      loss.tried += 1 + said.more;
    },

    /** @param by who says that the session is over. */
    expire(said: LogMessage, by: Expiry['by']): void {
      if (session?.end) return;
      if (!loss) lose(failureOf({ ...said, why: 'unsaid', silentMs: undefined }, 'connected'), said);
      const ended = session ?? open(said, false);
      [ended.end, ended.toMs, state] = ['expired', said.atMs, 'dialling'];
      loss!.expiry = { atMs: said.atMs, by, silentMs: by === 'client' ? said.silentMs : undefined, text: said.text };
      // Curator waits for a share of the timeout, which is the whole one unless somebody has changed it.
      const share = (loss?.silentMs ?? 0) / (said.timeoutMs ?? Infinity);
      if (share > 0.66 && share < 0.7) ended.timeoutMs ??= said.timeoutMs;
      enter(said, 'expired');
    },

    /** Whether this silence is that of the last failure, told again. */
    isRepeat: ({ silentMs }: LogMessage) => recent?.silentMs !== undefined && recent.silentMs === silentMs,
    /** Whether it has been without a server for longer than any attempt takes. */
    isLong: ({ silentMs = 0 }: LogMessage) => loss !== undefined && silentMs > 1.2 * (session?.timeoutMs ?? Infinity),
    isLost: () => loss !== undefined,

    close({ atMs }: LogMessage): void {
      [loss, recent, state] = [undefined, undefined, 'dialling'];
      if (session && !session.end) [session.end, session.toMs] = ['closed', atMs];
    },
  };
}

function isSame(last: ConnectionFailure, next: ConnectionFailure): boolean {
  // Without times, only the lines between them tell failures apart.
  if (next.atMs - last.atMs > momentMs) return false;
  if (last.why === 'unsaid' || next.why === 'unsaid') return true;
  return (
    last.why === next.why &&
    next.why === 'silent' &&
    (last.silentMs ?? next.silentMs) === (next.silentMs ?? last.silentMs)
  );
}
