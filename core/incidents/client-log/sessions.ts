/**
 * Follows the sessions in one log by their ids. A line without an id is about the session that was named last.
 * Libraries log one failure in any number of lines, so nothing here counts attempts or clients.
 */
import type { ClientLog, Expiry, LogEntry, LogMessage, LostConnection, OwnSession } from './client-log.ts';
import { mergeLines } from './findings.ts';
import { withOwnTimeouts } from './own-timeouts.ts';
import { endsRun, extendRun, type FailureRun, isAttempt, longestRetryMs } from './same-outage.ts';

type Sessions = Pick<ClientLog, 'sessions' | 'losses' | 'entries' | 'problems' | 'isShared' | 'showsConnections'>;

/** @param hasDates whether the times put lines from different files in order. */
export function readSessions(all: readonly LogMessage[], hasDates: boolean): Sessions {
  const messages = withOwnTimeouts(withoutEchoes(withoutShutdowns(all)));
  const reader = new SessionReader(messages, hasDates);
  for (const message of messages) reader.read(message);
  const expiry = reader.found.losses.findLast((loss) => loss.expiry)?.expiry;
  const injections = pendingInjections(messages);
  if (expiry && injections.length > 1) expiry.injections = injections.reduce(mergeLines);
  return reader.found;
}

/** Curator injects an expiry once, and becomes LOST. One that is stuck keeps injecting. Source: CURATOR-405, CURATOR-627. */
function pendingInjections(messages: readonly LogMessage[]): LogMessage[] {
  const changedAt = messages.findLastIndex(({ text }) => text.includes('State change: '));
  // A log of warnings alone has no changes of state.
  const from =
    changedAt >= 0 ? changedAt : messages.findLastIndex(({ kind }) => kind === 'expired' || kind === 'connected');
  const all = messages.filter(({ kind }, at) => at > from && kind === 'gaveUp');
  // It injects once per session timeout, so one after a longer gap belongs to another outage.
  const start = all.findLastIndex(
    ({ atMs, suspendedMs = longestRetryMs }, at) => at === 0 || atMs - all[at - 1]!.atMs > 2 * suspendedMs,
  );
  return all.slice(start);
}

/** How long a program's threads may take to notice that it has closed its session. */
const shutdownMs = 10_000;
/** Lines this close together may describe the same event. */
const sameEventMs = 1000;
/** Linux gives up on a new connection after 127 s. */
const longestAttemptMs = 180_000;
/** How late a running client notices a timeout. */
const timerSlackMs = 60;

/** Closing a session breaks its connection and fails its pending requests, which libraries log like any failure. */
function withoutShutdowns(messages: readonly LogMessage[]): LogMessage[] {
  let close: LogMessage | undefined;
  return messages.filter((message) => {
    const { kind, session, atMs, isSecondhand } = message;
    if (kind === 'closing' || kind === 'closed') close = message;
    if (kind === 'clientCreated' || kind === 'connecting' || kind === 'connected') close = undefined;
    if (!close || atMs - close.atMs > shutdownMs || (session && close.session && session !== close.session))
      return true;
    return kind === 'failed' ? isAttempt(message) || message.why === 'silent' : !(kind === 'expired' && isSecondhand);
  });
}

/** Drops an application's reports of what the library logs itself. */
function withoutEchoes(messages: readonly LogMessage[]): LogMessage[] {
  const logged = new Set(messages.flatMap(({ kind, isSecondhand }) => (isSecondhand ? [] : [kind])));
  if (logged.has('timedOut')) logged.add('failed');
  if (logged.has('gaveUp')) logged.add('expired');
  return messages.filter((message) => {
    // A library that logs its connections also logs their loss, so vague words are about something else.
    const isUnrelated = !message.isCertain && logged.has('connected');
    return !message.isSecondhand || (!isUnrelated && (message.isAttempt ?? !logged.has(message.kind)));
  });
}

/** Whether a silence is too short for an established connection, or exactly one of the timeouts for connecting. */
const isConnectTimeout = (silentMs = NaN, timeoutMs = NaN): boolean =>
  silentMs < 0.95 * (2 / 3) * timeoutMs ||
  [timeoutMs, (4 / 3) * timeoutMs].some((limitMs) => silentMs >= limitMs && silentMs < limitMs + timerSlackMs);

class SessionReader {
  readonly found: Sessions = {
    sessions: [],
    losses: [],
    entries: [],
    problems: [],
    isShared: false,
    showsConnections: false,
  };
  readonly #byId = new Map<string, OwnSession>();
  readonly #connected = new Set<OwnSession | undefined>();
  /** The loss that each session has yet to recover from. */
  readonly #ongoing = new Map<OwnSession | undefined, LostConnection>();
  /** The losses whose client closed its session, until the next connection. */
  readonly #abandoned = new Set<LostConnection>();
  /** By session id, the losses that no line has yet proved it to have survived. */
  readonly #unproven = new Map<string, Set<LostConnection>>();
  readonly #hasDates: boolean;
  readonly #runs = new Map<LostConnection, FailureRun>();
  readonly #lastNamedMs: ReadonlyMap<string | undefined, number>;
  /** Since 3.9.3, the Java client logs "session timed out" only when it gives up its session. */
  readonly #isSince393: boolean;
  #latest: OwnSession | undefined;
  #isConnecting = false;
  #attemptMs = NaN;
  /** How many handles the log shows being created, and not yet getting a session. */
  #newHandles = 0;

  constructor(messages: readonly LogMessage[], hasDates: boolean) {
    this.#hasDates = hasDates;
    this.found.showsConnections = messages.some(({ kind, isSecondhand }) => kind === 'connected' && !isSecondhand);
    this.#lastNamedMs = new Map(messages.map(({ session, atMs }) => [session, atMs]));
    this.#isSince393 = messages.some(({ text }) => /Client connection timed out|or SessionTimeoutException/.test(text));
  }

  read(message: LogMessage): void {
    const { kind } = message;
    if (kind === 'failed' || kind === 'timedOut' || kind === 'expired') this.#endQuietOutages(message);
    if (kind === 'connected' || kind === 'active' || kind === 'znodeCreated') this.#proveSurvival(message);
    if (kind === 'clientCreated') this.#newHandles++;
    // The line about the attempt's success is missing.
    if (message.atMs - (message.silentMs ?? 0) - this.#attemptMs > longestAttemptMs) this.#isConnecting = false;
    if (kind === 'clientCreated' || kind === 'connecting') this.#attempt(message);
    else if (kind === 'connected') this.#connect(message);
    else if (kind === 'active') this.#confirm(message);
    else if (kind === 'failed') this.#fail(message);
    else if (kind === 'timedOut') this.#timeOut(message);
    else if (kind === 'expired' || kind === 'gaveUp') this.#expire(message, kind === 'gaveUp' ? 'client' : 'server');
    else if (kind === 'closed') this.#close(message);
  }

  /** Ends the outages that this line comes too late to be part of. */
  #endQuietOutages(message: LogMessage): void {
    const { showsConnections } = this.found;
    for (const [session, loss] of this.#ongoing) {
      const run = this.#runs.get(loss)!;
      const isOver =
        message.kind === 'expired'
          ? !showsConnections && !loss.expiry && message.atMs - run.lastMs > longestRetryMs
          : endsRun(run, message, showsConnections, session?.timeoutMs);
      const isOfOther = session?.id && message.session && session.id !== message.session;
      const hasOwnLines = isOfOther && !isAttempt(message) && this.#lastNamedMs.get(session.id)! > message.atMs;
      if (!isOver || hasOwnLines) continue;
      loss.wentQuiet = true;
      this.#ongoing.delete(session);
      // The session that replaced an expired one wasn't logged either.
      if (session?.end && session === this.#latest && !showsConnections && !message.isSecondhand)
        this.#latest = undefined;
    }
  }

  #sessionOf(message: LogMessage): OwnSession | undefined {
    const { session: id } = message;
    const latest = this.#latest;
    if (id === '0x0') return undefined;
    if (id === undefined) return latest?.end === 'closed' ? [...this.#connected].at(-1) : latest;
    const session = this.#byId.get(id) ?? (latest && !latest.id && !latest.end ? latest : this.#open(message));
    session.id = id;
    this.#byId.set(id, session);
    return (this.#latest = session);
  }

  #open({ atMs, kind, timeoutMs }: LogMessage): OwnSession {
    const isReplacement = this.#latest !== undefined && !this.#connected.has(this.#latest);
    const opened = kind === 'connected' && (this.#newHandles > 0 || isReplacement);
    if (opened && this.#newHandles > 0) this.#newHandles--;
    this.#latest = { fromMs: atMs, opened, timeoutMs, end: undefined };
    this.found.sessions.push(this.#latest);
    return this.#latest;
  }

  #attempt({ lastMs }: LogMessage): void {
    this.#isConnecting = true;
    this.#attemptMs = lastMs;
  }

  /** Files may overlap or lack dates, and lines may be in reverse order, so a line further down needn't be later. */
  #isAfter({ atMs, file }: LogMessage, loss: LostConnection): boolean {
    return file === loss.file ? !(atMs < loss.atMs) : this.#hasDates && atMs > loss.atMs;
  }

  /** @param message a line that only a connected client logs. */
  #proveSurvival(message: LogMessage): void {
    const { session: id, atMs } = message;
    if (id === undefined) return;
    const losses = this.#unproven.get(id);
    for (const loss of losses ?? []) {
      if (!this.#isAfter(message, loss)) continue;
      losses!.delete(loss);
      if (loss.expiry?.text.includes('State change: LOST') && !this.found.isShared) this.#retractExpiry(loss);
      if (loss.expiry) continue;
      loss.resumed = { id, atMs };
      // Its own reconnection is missing, so the failure may have been another client's.
      loss.mayBeOfOther ||= loss.wentQuiet === true && !loss.namesSession;
    }
  }

  /** Curator 2 reports LOST when it runs out of retries, although the session may still be alive. */
  #retractExpiry(loss: LostConnection): void {
    const report = this.found.problems.findLast(({ kind, text }) => kind === 'expired' && text === loss.expiry!.text);
    if (report) report.kind = 'failed';
    delete loss.expiry;
    delete loss.session!.toMs;
    loss.session!.end = undefined;
  }

  #connect(message: LogMessage): void {
    const isResumed = message.session !== undefined && this.#byId.has(message.session);
    const known = this.#sessionOf(message);
    // It connects although no connection was lost, so the program was restarted.
    const isRestart = !known?.id && this.#isConnecting && this.#connected.delete(known);
    const session = !known || known.end || isRestart ? this.#open(message) : known;
    const isRepeat = this.#connected.has(session) && message.timeoutMs === undefined;
    for (const loss of [...this.#ongoing.values(), ...this.#abandoned]) {
      if (isRepeat && loss.session && !(session.fromMs > loss.atMs)) continue;
      if (isResumed && loss.mayBeOfOther && !loss.expiry && this.#connected.has(session))
        loss.resumed ??= { id: message.session!, atMs: message.atMs };
      else if (this.#isOfOtherClient(loss, session, message, isResumed)) continue;
      this.#endOutage(loss, session, message);
    }
    if (isRepeat) return;
    session.timeoutMs ??= message.timeoutMs;
    this.#isConnecting = false;
    this.#connected.add(session);
    this.found.isShared ||= this.#connected.size > 1;
    this.#addEntry(message, 'connected', session);
  }

  /** Whether the lost session and the one that connects were in use at the same time. */
  #isOfOtherClient(
    { session: lost }: LostConnection,
    session: OwnSession,
    { atMs }: LogMessage,
    isResumed: boolean,
  ): boolean {
    if (lost === session || !lost?.id || lost.end) return false;
    return isResumed || this.#lastNamedMs.get(lost.id)! > atMs;
  }

  #endOutage(loss: LostConnection, session: OwnSession, message: LogMessage): void {
    if (this.#isAfter(message, loss)) {
      loss.backMs = message.atMs;
      loss.backWith = session;
      loss.backBy = message.madeBy;
    }
    if (this.#abandoned.delete(loss)) return;
    for (const [lost, ongoing] of this.#ongoing) if (ongoing === loss) this.#ongoing.delete(lost);
  }

  #confirm(message: LogMessage): void {
    const session = this.#sessionOf(message) ?? this.#open(message);
    const loss = this.#ongoing.get(session);
    session.timeoutMs ??= message.timeoutMs;
    if (loss?.resumed) this.#endOutage(loss, session, message);
    else if (!this.#isConnecting && !session.end && !loss) this.#connected.add(session);
  }

  #timeOut(message: LogMessage): void {
    const session = this.#sessionOf(message);
    const loss = this.#ongoing.get(session);
    if (loss && loss.silentMs === message.silentMs && !this.#isConnecting) return;
    const outlastsAnyAttempt = loss && message.silentMs! > 1.2 * (session?.timeoutMs ?? Infinity);
    const givesUp = message.session !== '0x0' && (this.#isSince393 || outlastsAnyAttempt);
    const why = message.why === 'ownTimeout' ? message.why : 'silent';
    if (!loss || !givesUp) this.#fail({ ...message, kind: 'failed', why });
    if (givesUp) this.#expire(message, 'client');
  }

  #fail(message: LogMessage): void {
    const session = this.#sessionOf(message);
    const isConnected = this.#connected.has(session);
    // An application may log an exception after the client has reconnected, or fail to reach something else.
    if (isConnected && message.isAttempt && (message.isSecondhand || !message.isCertain)) return;
    const isRetry = isAttempt(message) || (this.#isConnecting && !isConnected);
    if (session?.end && !isRetry) return;
    const loss = this.#ongoing.get(session) ?? (isRetry ? [...this.#ongoing.values()].at(-1) : undefined);
    if (loss) this.#runs.set(loss, extendRun(this.#runs.get(loss), message));
    // A wrapper's line without the id may come just before the library's.
    if (loss && loss.session === session && !(message.atMs - loss.atMs > sameEventMs)) this.#name(loss, session?.id);
    // Netty reports a lost channel after every failed attempt, whatever the reason.
    if (loss && isRetry && /channel for session/.test(message.text))
      return addFailure(loss, { ...message, why: 'unknown' }, true);
    if (!loss || isRetry || message.why !== 'unknown') this.found.problems.push(message);
    if (loss) addFailure(loss, message, isRetry);
    else if (isRetry || isConnectTimeout(message.silentMs, session?.timeoutMs))
      this.#lose(message, 'connecting', session);
    else this.#lose(message, 'connected', session ?? this.#open(message));
  }

  #expire(message: LogMessage, by: Expiry['by']): void {
    const session = this.#sessionOf(message) ?? this.#open(message);
    if (session.end) return;
    const { atMs, silentMs, suspendedMs, timeoutMs, text } = message;
    const loss =
      this.#ongoing.get(session) ??
      this.#ongoing.get(undefined) ??
      this.#lose({ ...message, why: 'unknown', silentMs: undefined }, 'connected', session);
    [session.end, session.toMs] = ['expired', atMs];
    loss.expiry = { atMs, by, silentMs, suspendedMs, text };
    // Curator logs a configurable share of the session timeout. It is the whole if the silence was two thirds of it.
    const share = (loss.silentMs ?? 0) / (timeoutMs ?? Infinity);
    if (share > 0.66 && share < 0.7) session.timeoutMs ??= timeoutMs;
    this.#connected.delete(session);
    this.found.problems.push({ ...message, kind: 'expired' });
    this.#addEntry(message, 'expired', session);
  }

  #close(message: LogMessage): void {
    const session = this.#sessionOf(message);
    const loss = this.#ongoing.get(session);
    // The Java client, which names its session in a failure, has other words for one during a shutdown.
    if (loss && message.atMs - loss.atMs <= sameEventMs && !/session\W*(?:id )?0x/i.test(loss.text))
      loss.isAlsoOnClose = true;
    if (session && !session.end) [session.end, session.toMs] = ['closed', message.atMs];
    if (loss) {
      if (session) loss.closedMs = message.atMs;
      this.#abandoned.add(loss);
    }
    this.#ongoing.delete(session);
    this.#connected.delete(session);
    this.#isConnecting = false;
  }

  #lose(message: LogMessage, phase: LostConnection['phase'], session: OwnSession | undefined): LostConnection {
    // An attempt to connect isn't made by a client that is connected.
    const hasNewcomer = phase === 'connecting' || (this.#isConnecting && this.#newHandles > 0);
    const candidates = this.#connected.size + Number(hasNewcomer);
    const namesSession = message.session !== undefined;
    const mayBeOfOther = !namesSession && (this.found.isShared || candidates > 1);
    const wasConnected = this.#connected.delete(session);
    const facts = { phase, session, sessionId: undefined, namesSession, mayBeOfOther, wasConnected };
    const loss: LostConnection = { ...message, ...facts, retries: new Set() };
    if (!session?.end) this.#name(loss, session?.id);
    this.found.losses.push(loss);
    this.#ongoing.set(session, loss);
    this.#runs.set(loss, extendRun(undefined, message));
    if (phase === 'connected') this.#addEntry(message, 'disconnected', session);
    return loss;
  }

  #name(loss: LostConnection, id: string | undefined): void {
    if (id === undefined || loss.sessionId !== undefined) return;
    loss.sessionId = id;
    this.#unproven.set(id, (this.#unproven.get(id) ?? new Set<LostConnection>()).add(loss));
  }

  #addEntry({ atMs, text }: LogMessage, kind: LogEntry['kind'], session: OwnSession | undefined): void {
    this.found.entries.push({ atMs, kind, text, session });
  }
}

/** A further line either adds details to the first failure, or shows that the client was still failing. */
function addFailure(loss: LostConnection, message: LogMessage, isRetry: boolean): void {
  // An application that repeats the news hasn't tried again.
  if (loss.expiry || message.isAlsoOnClose || (message.isSecondhand && !message.isAttempt)) return;
  if (message.atMs - loss.atMs > sameEventMs || (isRetry && loss.phase === 'connected')) {
    loss.retries.add(message.why);
    loss.hasFailedAttempt ||= isRetry;
    // After what may have been a shutdown, a later failure is more likely another client's.
    const soonMs = loss.isAlsoOnClose || loss.mayBeOfOther ? shutdownMs : longestRetryMs;
    loss.failedAgainSoon ||= !(message.atMs - loss.atMs > soonMs);
    loss.lastMs = Math.max(loss.lastMs, message.lastMs);
    return;
  }
  if (loss.why === 'unknown') loss.why = message.why;
  if (loss.why !== message.why) return;
  loss.silentMs ??= message.silentMs;
  loss.lateMs ??= message.lateMs;
  loss.unresolvedHost ??= message.unresolvedHost;
}
