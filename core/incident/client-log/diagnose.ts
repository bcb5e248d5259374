/** Says what went wrong according to logs alone. The site's search, `zootrope open` and the incident page all ask here. */
import { groupBy } from '../../collections/group-by.ts';
import type { ClientLog, LogFinding, LogFile, LossDiagnosis, LostConnection, ReadOptions } from './client-log.ts';
import { explainExpiry } from './explain-expiry.ts';
import { meanings } from './explain-finding.ts';
import { describePause, explainLoss } from './explain-loss.ts';
import { mergeFindings } from './findings.ts';
import { readClientLogs } from './read-client-logs.ts';

/** What the log of one process says. */
export interface DiagnosedClient extends Pick<ClientLog, 'name' | 'isRecognised' | 'excerpt'> {
  /** Absent if no line that we recognise reports a problem. */
  judgement?: LossDiagnosis;
}

/** @returns an entry for each process: those that lost a session first, and those without a diagnosis last. */
export function diagnoseLogs(files: readonly LogFile[], options?: ReadOptions): DiagnosedClient[] {
  const rank = ({ judgement }: DiagnosedClient): number => (judgement ? Number(judgement.expired) : -1);
  return readClientLogs(files, options)
    .map((log): DiagnosedClient => {
      const { name, isRecognised, excerpt } = log;
      const judgement = (isRecognised ? diagnoseLoss(log) : undefined) ?? diagnosePause(log);
      return { name, isRecognised, excerpt, ...(judgement && { judgement }) };
    })
    .sort((a, b) => rank(b) - rank(a));
}

/** A diagnosis, and the findings that it has already used. */
type Account = LossDiagnosis & { used?: LogFinding['kind'] };

/** More would bury the main answer. */
const mostAsides = 2;

/**
 * Explains the main problem in a log that is known to be ZooKeeper's, and mentions the others.
 *
 * @returns undefined if no line that we recognise reports one.
 */
export function diagnoseLoss(log: ClientLog): LossDiagnosis | undefined {
  const findings = summarise(log.findings);
  const serious = findings.filter(({ kind }) => meanings[kind].effect !== 'minor');
  const main =
    accountOfLosses(log) ??
    accountOfExpiries(log) ??
    accountOfFinding(serious[0], log) ??
    diagnosePause(log) ??
    accountOfFinding(findings[0], log);
  if (!main) return undefined;
  const { used, ...diagnosis }: Account = main;
  const asides = serious.filter(({ kind }) => kind !== used).slice(0, mostAsides);
  const also = asides.map((finding) => ` Also in this log: ${describeFinding(finding, log)}`);
  return { ...diagnosis, text: `${diagnosis.text}${also.join('')}` };
}

/** @returns one finding for each kind, the most telling first. */
function summarise(findings: readonly LogFinding[]): LogFinding[] {
  const byKind = groupBy(findings, ({ kind }): string => kind);
  for (const { kind } of findings) byKind.delete(meanings[kind].covers ?? '');
  return Object.keys(meanings).flatMap((kind) => byKind.get(kind)?.reduce(mergeFindings) ?? []);
}

/** Explains the last session that was lost, or else the longest disconnection. */
function accountOfLosses(log: ClientLog): Account | undefined {
  if (log.losses.length === 0) return undefined;
  const expired = log.losses.filter(({ expiry }) => expiry);
  const loss = expired.at(-1) ?? log.losses.reduce((a, b) => (goneMs(a) > goneMs(b) ? a : b));
  const facts = { expired: expired.length > 0, silentMs: loss.silentMs, timeoutMs: loss.session?.timeoutMs };
  const named = accountOfFinding(findingBehind(loss, log), log);
  if (named) return { ...named, ...facts, expired: named.expired || facts.expired };
  const { text, whose } = explainLoss(loss, log);
  const count =
    expired.length > 1
      ? describeCount(`the last of ${expired.length} sessions that were lost`, expired[0]!.atMs, log)
      : describeCount(log.losses.length > 1 && `one of ${log.losses.length} disconnections`, log.losses[0]!.atMs, log);
  return { ...facts, ...dated(loss.atMs), whose, text: `${text}${describeTime(loss.atMs, log)}${count}` };
}

const goneMs = ({ silentMs = 0, atMs, backMs = Infinity }: LostConnection): number => silentMs + (backMs - atMs || 0);

/** The line that names a cause may come a little before or after the one about the connection. */
const nearMs = 5000;

/** @returns the finding that names why the connection was closed. A silence or an expiry has causes of its own. */
function findingBehind(loss: LostConnection, { findings }: ClientLog): LogFinding | undefined {
  const isClosed = (loss.why === 'hungUp' || loss.why === 'unknown') && !loss.expiry;
  const endMs = loss.attempts.at(-1)?.atMs ?? loss.atMs;
  const near = findings.filter(({ kind, fromMs, toMs }) => {
    const isElsewhere = toMs < loss.atMs - nearMs || fromMs > endMs + nearMs;
    return !isElsewhere && (kind === 'xidOverflow' || (isClosed && meanings[kind].effect === 'closes'));
  });
  const [first] = summarise(near);
  return summarise(findings.filter(({ kind }) => kind === first?.kind))[0];
}

/** Explains the last session that a server expired. */
function accountOfExpiries(log: ClientLog): Account | undefined {
  const ended = log.served.filter(({ expiredMs }) => expiredMs !== undefined);
  const last = ended.sort((a, b) => a.expiredMs! - b.expiredMs!).at(-1);
  if (!last) return undefined;
  const { timeoutMs, expiredMs = NaN } = last;
  const { whose, text } = explainExpiry(last, log);
  const among = ended.length > 1 && `the last of ${ended.length} sessions that expired`;
  return {
    text: `${text}${describeTime(expiredMs, log)}${describeCount(among, ended[0]!.expiredMs!, log)}`,
    whose,
    expired: true,
    ...dated(expiredMs),
    silentMs: timeoutMs,
    timeoutMs,
  };
}

function accountOfFinding(finding: LogFinding | undefined, log: ClientLog): Account | undefined {
  if (!finding) return undefined;
  const { kind, toMs } = finding;
  const expired = kind === 'xidOverflow';
  const whose = expired || meanings[kind].effect === 'minor' ? 'unknown' : 'ensemble';
  return { text: describeFinding(finding, log), whose, expired, ...dated(toMs), used: kind };
}

function describeFinding(finding: LogFinding, log: ClientLog): string {
  const { kind, count, fromMs, toMs } = finding;
  const [first, last] = [log.writtenTimes.get(fromMs), log.writtenTimes.get(toMs)];
  const span = first !== undefined && last !== undefined ? `, from ${first} to ${last}` : '';
  return `${meanings[kind].says(finding)}${count > 1 ? ` Logged ${count} times${span}.` : describeTime(toMs, log)}`;
}

/** The shortest session timeout that a server grants by default. */
const longPauseMs = 4000;

/** A long pause is an answer by itself, whatever the program uses for its locks. */
function diagnosePause(log: ClientLog): LossDiagnosis | undefined {
  const long = log.pauses.filter(({ lengthMs }) => lengthMs >= longPauseMs);
  if (long.length === 0) return undefined;
  const pause = long.reduce((a, b) => (b.lengthMs > a.lengthMs ? b : a));
  const risk = 'Any session, lease or lock with a shorter timeout may have expired meanwhile.';
  const count = describeCount(long.length > 1 && `the longest of ${long.length} reported pauses`, long[0]!.toMs, log);
  const text = `${describePause(pause)} ${risk}${describeTime(pause.toMs, log)}${count}`;
  return { text, whose: 'client', expired: false, ...dated(pause.toMs), silentMs: pause.lengthMs };
}

const dated = (atMs: number): Pick<LossDiagnosis, 'atMs'> => ({ atMs: Number.isNaN(atMs) ? undefined : atMs });

function describeTime(atMs: number, { writtenTimes }: ClientLog): string {
  const time = writtenTimes.get(atMs);
  return time === undefined ? '' : ` Logged at ${time}.`;
}

/** @param among such as `one of 3 disconnections`; false if there is only one. */
function describeCount(among: string | false, firstMs: number, { writtenTimes }: ClientLog): string {
  if (among === false) return '';
  const first = writtenTimes.get(firstMs);
  return ` It’s ${among}${first === undefined ? '' : `, starting at ${first}`}.`;
}
